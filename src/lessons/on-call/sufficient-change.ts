import type { Step } from './attempt.ts';
import { OnCallRun, SAME_COMMAND_MS, type Change } from './on-call-run.ts';
import { planCase } from './plan-case.ts';
import type { CaseKey } from './seeds.ts';

interface PlayedCase {
  readonly key: CaseKey;
  readonly steps: readonly Step[];
  readonly changes: readonly Change[];
}

/**
 * Returns the index of the first change after which the learner could have stopped, or -1 without changes. `isEnough` judges
 * a replay that ends with that change, and must hold for the whole attempt. Changes in quick succession are tried together.
 */
export function findFirstSufficientChange(played: PlayedCase, isEnough: (run: OnCallRun) => boolean): number {
  const { key, steps, changes } = played;
  return changes.findIndex((change, i) => {
    const next = changes[i + 1];
    if (next === undefined) return true;
    if (next.atMs - change.atMs < SAME_COMMAND_MS) return false;
    const run = new OnCallRun(planCase(key));
    run.open({ steps: steps.slice(0, next.steps[0]), elapsedMs: 0 });
    return isEnough(run);
  });
}
