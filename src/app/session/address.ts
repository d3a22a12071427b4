import type { BrowserEnvironment } from './live-session.ts';
import { ATTACH_FRAGMENT } from '../../runtime/api/control.ts';
import type { RunId } from '../../runtime/storage/runs-contract.ts';
import type { SharedRun } from '../../scenario/links/shared-run.ts';
import { download } from '../../downloads/download.ts';

export type Address = Pick<BrowserEnvironment, 'runId' | 'clearLink' | 'pushAddress' | 'fillAddress' | 'rememberRun'>;

/** Returns the stored run that a history entry shows. A link that was just opened has none yet. */
function runIdOf(state: unknown): RunId | null {
  return typeof state === 'object' && state !== null && 'runId' in state && typeof state.runId === 'number'
    ? state.runId
    : null;
}

function entryOf(state: unknown): { readonly visit?: unknown } {
  return typeof state === 'object' && state !== null ? state : {};
}

/** Returns a value that the history entries of one run share, also if that run is not stored. */
function newVisit(): unknown {
  return Math.random();
}

/**
 * Keeps the address bar in step with the open run. The URL holds a link, which makes bookmarks work. The history entry
 * holds the id of the stored run, so that a reload or Back returns to that run with everything the user did in it.
 * The page reloads when the user goes back or forward to another run, or pastes a link into the address bar.
 */
export function browserAddress(window: Window): Address {
  const { history, location } = window;
  let isReloading = false;
  let visit = entryOf(history.state).visit ?? newVisit();
  window.addEventListener('popstate', ({ state }) => {
    // The entries of one visit differ only in their level.
    if (entryOf(state).visit === visit) return;
    if (state === null && !['#/', ATTACH_FRAGMENT].some((start) => location.hash.startsWith(start))) return;
    isReloading = true;
    location.reload();
  });
  // Until the reload happens, the current entry belongs to the next run and must not be changed.
  const replace = (state: unknown, url?: string): void =>
    isReloading ? undefined : history.replaceState(state, '', url);
  const withoutLink = (): string => location.pathname + location.search;
  let latest: SharedRun | string | null = null;
  const showLink = (run: SharedRun): void => {
    latest = run;
    // The link encoder is loaded lazily. A run that is too large for a link keeps the plain address.
    download(() => import('../../scenario/links/link.ts')).then(({ encodeLink }) => {
      const encoded = encodeLink(run);
      if (encoded.ok && latest === run) replace(history.state, encoded.link);
    }, reportError);
  };
  return {
    runId: runIdOf(history.state),
    clearLink: () => replace(history.state, withoutLink()),
    rememberRun: (runId) => replace({ ...entryOf(history.state), visit, runId: runId ?? runIdOf(history.state) }),
    fillAddress: (run) => (latest === null && location.hash === '' ? showLink(run) : undefined),
    pushAddress(target) {
      latest = target;
      visit = newVisit();
      history.pushState({ runId: null, visit }, '', typeof target === 'string' ? target : withoutLink());
      if (typeof target !== 'string') showLink(target);
    },
  };
}
