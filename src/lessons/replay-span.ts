import type { InstantUs } from '../engine/kernel/units.ts';
import type { Value } from '../runtime/expressions/value.ts';
import type { Replay } from './format/lesson.ts';

export interface TimeSpan {
  readonly fromUs: InstantUs;
  readonly untilUs: InstantUs;
}

const DEFAULT_S = 2;
/** A learner may have waited for minutes between two events. */
const LONGEST_S = 12;

/** Returns the part of the task that a statement replays, or null if its moment is not in this run. */
export function replaySpan(
  { from, until }: Replay,
  values: Readonly<Record<string, Value>>,
  task: TimeSpan,
): TimeSpan | null {
  const [fromS, untilS] = [from === undefined ? null : values[from], values[until]];
  if (typeof untilS !== 'number') return null;
  // A run that is back at its opening restarts the task. An event is visible from the instant after it.
  const within = (seconds: number): InstantUs =>
    Math.min(task.untilUs, task.fromUs + 1 + Math.max(0, Math.round(seconds * 1_000_000)));
  const lengthS = typeof fromS === 'number' && fromS <= untilS ? Math.min(untilS - fromS, LONGEST_S) : DEFAULT_S;
  // `now()` is rounded, so it can be just before the event that reached the last goal.
  return { fromUs: within(untilS - lengthS), untilUs: until === 'now()' ? task.untilUs : within(untilS) };
}
