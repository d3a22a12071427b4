import type { Playground } from '../playground.ts';
import { isObject, parseWith } from '../../scenario/format/schema.ts';
import { embedCommandParser, type FromEmbedded, type ToEmbedded } from './embed-messages.ts';

const MIN_STATE_INTERVAL_MS = 250;

/** The parts of `window` that embedding uses. */
export interface EmbeddedWindow {
  readonly parent: { postMessage(message: unknown, targetOrigin: string): void };
  addEventListener(type: 'message', listener: (event: MessageEvent) => void): void;
  setTimeout(work: () => void, ms: number): unknown;
}

/**
 * Lets the host page control and observe the embedded page. A null `origin` accepts any parent; otherwise only that
 * origin is accepted. Returns a function that posts further messages.
 */
export function serveEmbedding(
  playground: Playground,
  window: EmbeddedWindow,
  origin: string | null,
): (message: FromEmbedded) => void {
  const { store, session } = playground;
  const post = (message: FromEmbedded): void => window.parent.postMessage(message, origin ?? '*');
  let lastPosted = '';
  let isReady = false;
  let isWaiting = false;
  const postState = (): void => {
    const { phase, view, time } = store.getState();
    if (phase === 'loading' || phase === 'failed') return;
    if (!isReady) post({ highwater: 1, type: 'ready', scenario: view.run.scenario });
    isReady = true;
    const state = { type: 'state', atUs: view.nowUs, playing: phase === 'playing', standing: time.mode } as const;
    const text = JSON.stringify(state);
    if (text !== lastPosted) post({ highwater: 1, ...state });
    lastPosted = text;
  };
  const scheduleState = (): void => {
    if (isWaiting) return;
    isWaiting = true;
    window.setTimeout(() => {
      isWaiting = false;
      postState();
    }, MIN_STATE_INTERVAL_MS);
  };
  store.subscribe(scheduleState);
  // A paused run may be open already, and then the store does not change again.
  scheduleState();
  const execute = (message: ToEmbedded): void => {
    switch (message.type) {
      case 'play':
        // Host pages rely on this: after a seek into the past, the run goes live without its later commands.
        return session.play('branch');
      case 'pause':
        return session.pause();
      case 'seek':
        return session.reach(message.atUs);
      case 'command': {
        const { id } = message;
        void session
          .send(message.command)
          .then((outcome) => post({ highwater: 1, type: 'answer', id, ...(outcome.ok ? { ok: true } : outcome) }));
      }
    }
  };
  window.addEventListener('message', (event) => {
    if (event.source !== window.parent || (origin !== null && event.origin !== origin)) return;
    const data: unknown = event.data;
    // Other scripts also use postMessage.
    if (!isObject(data) || !('highwater' in data)) return;
    const parsed = parseWith(embedCommandParser, data);
    if (parsed.ok) execute(parsed.value);
    else post({ highwater: 1, type: 'refused', reason: `${parsed.path} ${parsed.reason}`.trim() });
  });
  return post;
}
