import { ClusterError, type WaitOptions } from './run/api.ts';
import type { ServedRun } from './run/served-run.ts';

const DEFAULT_TIMEOUT_MS = 60_000;

/**
 * Resolves to the first truthy result of `check`, which is called whenever the run has advanced. Rejects if `check`
 * throws, the time is up or the run ends. `what` completes "waiting for".
 */
export function waitUntil<T>(
  run: ServedRun,
  check: () => T | Promise<T>,
  { what, timeoutMs = DEFAULT_TIMEOUT_MS }: { readonly what: string } & WaitOptions,
): Promise<NonNullable<Exclude<T, false>>> {
  if (run.stopReason !== null) return Promise.reject(new ClusterError(run.stopReason));
  if (!(timeoutMs >= 0)) return Promise.reject(new ClusterError(`timeoutMs: expected 0 or more, got ${timeoutMs}`));
  let cleanUp = (): void => undefined;
  return new Promise<NonNullable<Exclude<T, false>>>((resolve, reject) => {
    let isChecking = false;
    let hasMissedAdvance = false;
    const attempt = async (): Promise<void> => {
      isChecking = true;
      const result = await check();
      isChecking = false;
      if (result) resolve(result as NonNullable<Exclude<T, false>>);
      else if (hasMissedAdvance) run.wake();
    };
    const unsubscribe = run.subscribe({
      advanced: () => {
        hasMissedAdvance = isChecking;
        if (!isChecking) attempt().catch(reject);
      },
      stopped: () => reject(new ClusterError(run.stopReason ?? undefined)),
    });
    const cancelTimeout = run.setTimeout(
      () => reject(new ClusterError(`Timed out after ${timeoutMs} ms waiting for ${what}.`)),
      timeoutMs,
    );
    cleanUp = () => {
      unsubscribe();
      cancelTimeout();
    };
    run.wake();
  }).finally(() => cleanUp());
}
