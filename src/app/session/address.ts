import type { BrowserEnvironment } from './live-session.ts';
import type { RunId } from '../../runtime/storage/runs-contract.ts';
import type { SharedRun } from '../../scenario/links/shared-run.ts';

export type Address = Pick<BrowserEnvironment, 'runId' | 'clearLink' | 'pushAddress' | 'fillAddress' | 'rememberRun'>;

/** Returns the stored run that a history entry shows. A link that was just opened has none yet. */
function runIdOf(state: unknown): RunId | null {
  return typeof state === 'object' && state !== null && 'runId' in state && typeof state.runId === 'number'
    ? state.runId
    : null;
}

/**
 * Keeps the address bar in step with the open run. The URL holds a link, which makes bookmarks work. The history entry
 * holds the id of the stored run, so that a reload or Back returns to that run with everything the user did in it.
 */
export function browserAddress({ history, location }: Window): Address {
  const withoutLink = (): string => location.pathname + location.search;
  let latest: SharedRun | string | null = null;
  const showLink = (run: SharedRun): void => {
    latest = run;
    // The link encoder is loaded lazily. A run that is too large for a link keeps the plain address.
    import('../../scenario/links/link.ts').then(({ encodeLink }) => {
      const encoded = encodeLink(run);
      if (encoded.ok && latest === run) history.replaceState(history.state, '', encoded.link);
    }, reportError);
  };
  return {
    runId: runIdOf(history.state),
    clearLink: () => history.replaceState(history.state, '', withoutLink()),
    rememberRun: (runId) => history.replaceState({ runId: runId ?? runIdOf(history.state) }, ''),
    fillAddress: (run) => (latest === null && location.hash === '' ? showLink(run) : undefined),
    pushAddress(target) {
      latest = target;
      history.pushState({ runId: null }, '', typeof target === 'string' ? target : withoutLink());
      if (typeof target !== 'string') showLink(target);
    },
  };
}

/** Reloads the page when the user goes back or forward to another run, or pastes a link into the address bar. */
export function reloadOnNavigation(window: Window): void {
  window.addEventListener('popstate', ({ state }) => {
    if (state !== null || window.location.hash.startsWith('#/')) window.location.reload();
  });
}
