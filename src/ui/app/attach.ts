import { attachedSession } from '../../app/session/attached-session.ts';
import { browserFrames } from '../../app/session/frame-scheduler.ts';
import { ATTACH_FRAGMENT, CONTROL_PATH } from '../../runtime/api/control.ts';
import type { Session } from '../../runtime/api/session.ts';

/** Returns a session that attaches to the process that served the page, with the token in the page's address. */
export function sessionOfServedCluster({ href, hash }: Location): Session {
  const url = new URL(CONTROL_PATH, href.replace(/^http/, 'ws'));
  url.searchParams.set('token', hash.slice(ATTACH_FRAGMENT.length));
  return attachedSession({ openSocket: () => new WebSocket(url), frames: browserFrames() });
}
