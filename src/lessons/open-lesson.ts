import type { InstantUs } from '../engine/kernel/units.ts';
import type { Command } from '../engine/world/command.ts';
import type { Readings } from '../runtime/expressions/readings.ts';
import { isAllReached, noneReached, reachedAfter, type Reached } from './goals.ts';
import type { Lesson } from './format/lesson.ts';
import { openedUsOf } from './lesson-run.ts';
import type { Value } from '../runtime/expressions/value.ts';
import { neededForSolution, nextMove, NOTHING_GIVEN, type Progress } from './solution.ts';
import { partOf, stepsOf, type Part, type Step } from './steps.ts';
import { neededFor, textsOf } from './texts.ts';

/** A lesson that somebody plays, and how far. */
export interface OpenLesson {
  readonly lesson: Lesson;
  readonly seed: number;
  readonly steps: readonly Step[];
  /** Index in `steps`. */
  readonly at: number;
  /** Index of the answer that was chosen; null: none yet. */
  readonly chosen: number | null;
  /** What the run answers now. */
  readonly values: Readonly<Record<string, Value>>;
  readonly reached: Reached;
  /** What the run answered when the last goal was reached: what is said of it stays true while the run goes on. */
  readonly end: Readonly<Record<string, Value>> | null;
  /** Hints that are shown, 0 to 2. */
  readonly hints: number;
  /** Of the solution, as far as the learner had it shown. */
  readonly progress: Progress;
  /** The next move of the solution is to be given as soon as its time has come. */
  readonly isShowing: boolean;
}

export function openLesson(lesson: Lesson, seed: number): OpenLesson {
  return {
    lesson,
    seed,
    steps: stepsOf(lesson),
    at: 0,
    chosen: null,
    values: {},
    reached: noneReached(lesson.task),
    end: null,
    hints: 0,
    progress: NOTHING_GIVEN,
    isShowing: false,
  };
}

export function partAt({ steps, at }: OpenLesson): Part {
  return partOf(steps[at] ?? { kind: 'task' });
}

export function firstStepOf({ steps }: OpenLesson, part: Part): number {
  return steps.findIndex((step) => partOf(step) === part);
}

/** What the texts of this step go by. */
export function valuesAt(open: OpenLesson): OpenLesson['values'] {
  return partAt(open) === 'after' ? (open.end ?? open.values) : open.values;
}

export function atPrediction(open: OpenLesson): OpenLesson {
  return { ...open, at: firstStepOf(open, 'doing') - 1 };
}

/** Everything that a lesson asks of its run. */
export function expressionsOf(lesson: Lesson): readonly string[] {
  const { prediction, task } = lesson;
  const conditions = [...prediction.answers.map(({ holds }) => holds), ...task.goals.map(({ when }) => when)];
  return [...new Set([...textsOf(lesson).flatMap(neededFor), ...conditions, ...neededForSolution(lesson)])];
}

/** The lesson after the run has answered, and the command that is to be given for it. Before the prediction no goal counts (R15). */
export function withReadings(
  open: OpenLesson,
  { values, atUs }: Readings,
): { readonly open: OpenLesson; readonly command: Command | null } {
  const { lesson } = open;
  if (atUs === openedUsOf(lesson)) return { open: { ...begunAgain(open), values }, command: null };
  if (partAt(open) === 'before') return { open: { ...atPrediction(open), values }, command: null };
  if (open.end !== null) return { open: { ...open, values }, command: null };
  const reached = reachedAfter(open.reached, lesson.task, values, atUs);
  if (isAllReached(reached))
    return {
      open: { ...open, values, reached, end: values, isShowing: false, at: firstStepOf(open, 'after') },
      command: null,
    };
  return withNextMove({ ...open, values, reached }, atUs);
}

/** At the moment at which it opens nothing has happened yet. */
function begunAgain(open: OpenLesson): OpenLesson {
  const at = partAt(open) === 'before' ? open.at : atPrediction(open).at;
  return { ...open, at, reached: noneReached(open.lesson.task), end: null, progress: NOTHING_GIVEN, isShowing: false };
}

/** The next move of the solution, when it is to be shown and its time has come. */
export function withNextMove(
  open: OpenLesson,
  atUs: InstantUs,
): { readonly open: OpenLesson; readonly command: Command | null } {
  if (!open.isShowing) return { open, command: null };
  const { progress, command } = nextMove(open.lesson, open.progress, open.values, atUs);
  return { open: { ...open, progress, isShowing: command === null }, command };
}

/** The answer that came true, once there is one. */
export function cameTrue({ lesson, end }: OpenLesson): number | null {
  if (end === null) return null;
  const index = lesson.prediction.answers.findIndex(({ holds }) => end[holds] === true);
  return index < 0 ? null : index;
}
