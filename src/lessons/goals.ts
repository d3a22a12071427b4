import type { InstantUs } from '../engine/kernel/units.ts';
import type { Task } from './format/lesson.ts';
import type { Value } from '../runtime/expressions/value.ts';

/** When each goal was reached; null: not yet. */
export type Reached = readonly (InstantUs | null)[];

export function noneReached({ goals }: Task): Reached {
  return goals.map(() => null);
}

/** A goal stays reached, whatever comes later. With `inOrder` one counts only after all before it. */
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
