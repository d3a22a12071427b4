import type { Step } from './attempt.ts';
import { OnCallRun, SAME_COMMAND_MS, type Change } from './on-call-run.ts';
import { planCase } from './plan-case.ts';
import { awaitRecovery } from './recovery.ts';
import type { CaseKey } from './seeds.ts';

interface PlayedCase {
  readonly key: CaseKey;
  readonly steps: readonly Step[];
  readonly changes: readonly Change[];
}

/**
 * Returns the index of the first change after which the alerts would have cleared for good, or -1 without changes. They must
 * clear after the whole attempt. Each earlier change costs a replay, and changes in quick succession are tried together.
 */
export function findClearingChange(played: PlayedCase): number {
  const { key, steps, changes } = played;
  return changes.findIndex((change, i) => {
    const next = changes[i + 1];
    if (next === undefined) return true;
    if (next.atMs - change.atMs < SAME_COMMAND_MS) return false;
    const run = new OnCallRun(planCase(key));
    run.open({ steps: steps.slice(0, next.steps[0]), elapsedMs: 0 });
    return awaitRecovery(run);
  });
}
