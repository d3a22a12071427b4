import type { OnCallRun } from './on-call-run.ts';

/**
 * How long a recovery must last. Moving a leader hides some causes until the controller moves it back, which takes up to
 * five minutes, and sends then need two more to expire.
 */
const WATCH_MS = 8 * 60_000;
const MAX_WATCH_MS = 90 * 60_000;
/** After a learner gives up, the latest action gets this long to take effect. */
export const SETTLE_MS = 240_000;

/** Plays on while no alert fires, for at least `WATCH_MS` and until the backlog is gone. Returns whether none did. */
export function watchRecovery(run: OnCallRun): boolean {
  const { monitor, nowMs } = run;
  const isFiring = (): boolean => monitor.quietSinceMs === null;
  run.runUntil(nowMs + WATCH_MS, isFiring);
  run.runUntil(nowMs + MAX_WATCH_MS, () => isFiring() || !monitor.hasBacklog);
  return !isFiring();
}

/** Lets the latest action take effect, and returns whether the alerts then clear for good. */
export function awaitRecovery(run: OnCallRun): boolean {
  const settledMs = run.changes.length === 0 ? run.nowMs : run.nowMs + SETTLE_MS;
  while (!watchRecovery(run)) {
    if (run.nowMs >= settledMs) return false;
    run.runUntil(settledMs, () => run.monitor.quietSinceMs !== null);
  }
  return true;
}
