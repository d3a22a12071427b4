import { RUNS_DATABASE } from '../../runtime/storage/runs-contract.ts';
import type { WatchRunsLock } from './storage-wait.ts';

export const POLL_INTERVAL_MS = 1000;
/** A tab that reloads or opens another run releases the lock for a moment, and must get it back. */
export const FREE_POLLS = 4;

/** The user presses these to leave the tab, for example to close the other one. */
const MODIFIER_KEYS: ReadonlySet<string> = new Set(['Control', 'Meta', 'Alt', 'Shift']);

/**
 * Implements `WatchRunsLock` by polling. A queued request would be granted ahead of the tab that the user works in, so
 * a hidden tab does not compete either.
 */
export function watchRunsLock(page: Window, onFree: Parameters<WatchRunsLock>[0]): () => void {
  const watching = new AbortController();
  let isUsed = false;
  const onInput = (event: Event): void => {
    isUsed ||= !('key' in event && MODIFIER_KEYS.has(String(event.key)));
  };
  for (const type of ['pointerdown', 'click', 'keydown', 'drop'])
    page.addEventListener(type, onInput, { capture: true, signal: watching.signal });
  let freePolls = 0;
  const poll = async (): Promise<void> => {
    const { held = [] } = await page.navigator.locks.query();
    freePolls = held.some(({ name }) => name === RUNS_DATABASE) ? 0 : freePolls + 1;
    if (freePolls >= FREE_POLLS && !page.document.hidden && !watching.signal.aborted)
      onFree(isUsed ? 'used' : 'untouched');
  };
  const timer = setInterval(() => void poll().catch((error: unknown) => reportError(error)), POLL_INTERVAL_MS);
  return () => {
    watching.abort();
    clearInterval(timer);
  };
}
