import type { InstantUs } from '../engine/kernel/units.ts';
import type { Task } from './format/lesson.ts';
import type { Value } from '../runtime/expressions/value.ts';

/** The time at which each goal was reached, or null if it has not been. */
export type Reached = readonly (InstantUs | null)[];

export function noneReached({ goals }: Task): Reached {
  return goals.map(() => null);
}

/** Updates the reached goals. A goal stays reached, and with `inOrder` it counts only after all earlier ones. */
export function reachedAfter(
  before: Reached,
  { goals, inOrder }: Task,
  values: Readonly<Record<string, Value>>,
  nowUs: InstantUs,
): Reached {
  const reached = before.slice();
  for (const [i, { when }] of goals.entries()) {
    if (reached[i] !== null) continue;
    if (values[when] === true) reached[i] = nowUs;
    else if (inOrder === true) break;
  }
  return reached.some((one, i) => one !== before[i]) ? reached : before;
}

export function isAllReached(reached: Reached): boolean {
  return reached.every((one) => one !== null);
}
