import type { InstantUs } from '../engine/kernel/units.ts';
import type { Command } from '../engine/world/command.ts';
import type { Readings } from '../runtime/expressions/readings.ts';
import { isAllReached, noneReached, reachedAfter, type Reached } from './goals.ts';
import type { Lesson } from './format/lesson.ts';
import type { SharedCommand, SharedRun } from '../scenario/links/shared-run.ts';
import type { Value } from '../runtime/expressions/value.ts';
import { solutionExpressions, nextMove, NO_PROGRESS, type Progress } from './solution.ts';
import { phaseOfStep, stepsOf, type LessonPhase, type Step } from './steps.ts';
import { textExpressions, textsOf } from './texts.ts';
import { READ_ONLY_COMMANDS } from '../runtime/api/read-only-commands.ts';
import { includesCommand, toSharedCommand } from '../runtime/api/script.ts';
import { actionsOf, countMoves, type LearnerAction } from './actions.ts';

/** A lesson in progress. */
export interface OpenLesson {
  readonly lesson: Lesson;
  readonly seed: number;
  readonly openedUs: InstantUs;
  readonly steps: readonly Step[];
  /** The current index in `steps`. */
  readonly at: number;
  /** The index of the chosen answer, if any. */
  readonly chosen: number | null;
  /** The current values of the lesson's expressions. */
  readonly values: Readonly<Record<string, Value>>;
  readonly reached: Reached;
  /** The lesson's own commands, which are not the learner's. */
  readonly script: readonly SharedCommand[];
  readonly actions: readonly LearnerAction[];
  /** The values when the last goal was reached, so that the explanation stays true while the run continues. */
  readonly end: Readonly<Record<string, Value>> | null;
  /** The number of hints shown, from 0 to 2. */
  readonly hints: number;
  /** How much of the solution has been demonstrated. */
  readonly progress: Progress;
  /** True if the next move of the solution should be issued once it is due. */
  readonly isShowing: boolean;
}

export function openLesson(lesson: Lesson, { scenario, seed, momentUs }: SharedRun): OpenLesson {
  return {
    lesson,
    seed,
    openedUs: momentUs,
    steps: stepsOf(lesson),
    at: 0,
    chosen: null,
    values: {},
    reached: noneReached(lesson.task),
    script: scenario.commands.map(toSharedCommand),
    actions: [],
    end: null,
    hints: 0,
    progress: NO_PROGRESS,
    isShowing: false,
  };
}

export function currentPhase({ steps, at }: OpenLesson): LessonPhase {
  return phaseOfStep(steps[at] ?? { kind: 'task' });
}

export function firstStepOf({ steps }: OpenLesson, part: LessonPhase): number {
  return steps.findIndex((step) => phaseOfStep(step) === part);
}

/** Returns the values used by the current step's texts. */
export function valuesAt(open: OpenLesson): OpenLesson['values'] {
  return currentPhase(open) === 'after' ? (open.end ?? open.values) : open.values;
}

export function atPrediction(open: OpenLesson): OpenLesson {
  return { ...open, at: firstStepOf(open, 'doing') - 1 };
}

/** Returns all expressions that a lesson evaluates. */
export function expressionsOf(lesson: Lesson): readonly string[] {
  const { prediction, task } = lesson;
  const conditions = [
    ...prediction.answers.map(({ holds }) => holds),
    ...[...task.goals, ...(task.deadEnds ?? [])].map(({ when }) => when),
  ];
  return [...new Set([...textsOf(lesson).flatMap(textExpressions), ...conditions, ...solutionExpressions(lesson)])];
}

/**
 * Applies new readings and returns the updated lesson with any command to issue. Goals do not count before the
 * prediction.
 */
export function withReadings(
  open: OpenLesson,
  readings: Readings,
): { readonly open: OpenLesson; readonly command: Command | null } {
  const { lesson } = open;
  const { values, atUs } = readings;
  if (atUs === open.openedUs) return { open: { ...resetProgress(open), values }, command: null };
  if (currentPhase(open) === 'before') return { open: { ...atPrediction(open), values }, command: null };
  if (open.end !== null) return { open: { ...open, values }, command: null };
  if (readings.isPast) return { open, command: null };
  const current = withActions(open, readings);
  const reached = reachedAfter(current.reached, lesson.task, values, atUs);
  if (isAllReached(reached))
    return {
      open: { ...current, values, reached, end: values, isShowing: false, at: firstStepOf(open, 'after') },
      command: null,
    };
  return withNextMove({ ...current, values, reached }, atUs);
}

/** Records the learner's new commands. On another branch, it first forgets the goals and moves that the branch lacks. */
function withActions(open: OpenLesson, { commands, atUs }: Readings): OpenLesson {
  const own = commands.filter((one) => !changesNothing(one.command) && !includesCommand(open.script, one));
  const isDue = open.progress.given > countMoves(open.actions);
  const actions = actionsOf(open.lesson, open.actions, own, { values: open.values, isDue });
  const undone = open.actions.find((action, i) => actions[i] !== action);
  const forkUs = Math.min(atUs, undone?.atUs ?? Infinity);
  const given = countMoves(actions);
  return {
    ...open,
    actions,
    reached: open.reached.map((reachedUs) => (reachedUs !== null && reachedUs <= forkUs ? reachedUs : null)),
    progress: undone !== undefined || given > open.progress.given ? { given, readyUs: null } : open.progress,
  };
}

function changesNothing(command: Command): boolean {
  return READ_ONLY_COMMANDS.has(command.type) || ('validateOnly' in command && command.validateOnly);
}

/** Resets the progress for a run that is back at its opening time. */
function resetProgress(open: OpenLesson): OpenLesson {
  const at = currentPhase(open) === 'before' ? open.at : atPrediction(open).at;
  return {
    ...open,
    at,
    reached: noneReached(open.lesson.task),
    actions: [],
    end: null,
    progress: NO_PROGRESS,
    isShowing: false,
  };
}

/** Returns the next move of the solution if it was requested and is due. */
export function withNextMove(
  open: OpenLesson,
  atUs: InstantUs,
): { readonly open: OpenLesson; readonly command: Command | null } {
  if (!open.isShowing) return { open, command: null };
  const { progress, command } = nextMove(open.lesson, open.progress, open.values, atUs);
  return { open: { ...open, progress, isShowing: command === null }, command };
}

/** Returns the index of the correct answer once it is known. */
export function correctAnswerIndex({ lesson, end }: OpenLesson): number | null {
  if (end === null) return null;
  const index = lesson.prediction.answers.findIndex(({ holds }) => end[holds] === true);
  return index < 0 ? null : index;
}
