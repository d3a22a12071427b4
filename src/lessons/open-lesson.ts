import type { InstantUs } from '../engine/kernel/units.ts';
import type { Command } from '../engine/world/command.ts';
import type { Readings } from '../runtime/expressions/readings.ts';
import { isAllReached, noneReached, reachedAfter, type Reached } from './goals.ts';
import type { Lesson } from './format/lesson.ts';
import type { SharedCommand } from '../scenario/links/shared-run.ts';
import type { Value } from '../runtime/expressions/value.ts';
import { solutionExpressions, nextMove, NO_PROGRESS, type Progress } from './solution.ts';
import { phaseOfStep, stepsOf, type LessonPhase, type Step } from './steps.ts';
import { isShowable, textExpressions, textsOf, type LessonText } from './texts.ts';
import { includesCommand, toSharedCommand } from '../runtime/api/script.ts';
import { actionsOf, countMoves, type LearnerAction } from './actions.ts';
import { changesNothing } from '../projection/read-only-commands.ts';
import { hasTask } from './format/lesson-json.ts';
import type { ResolvedLesson } from './lesson-run.ts';
import { replaySpan, type TimeSpan } from './replay-span.ts';

/** A lesson in progress. */
export interface OpenLesson {
  readonly lesson: Lesson;
  readonly seed: number;
  /** The time at which the script starts. */
  readonly startUs: InstantUs;
  readonly openedUs: InstantUs;
  readonly stepsUs: ResolvedLesson['stepsUs'];
  /** The learner's answers to the script's questions, by the index of the step. */
  readonly answers: Readonly<Record<number, number>>;
  /** The number of the script's steps that the learner has continued from. Their answers are final. */
  readonly watched: number;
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
  /** All commands of the learner, including those that change nothing, which a replay needs too. */
  readonly commands: readonly SharedCommand[];
  readonly actions: readonly LearnerAction[];
  /** The values when the last goal was reached, so that the explanation stays true while the run continues. */
  readonly end: Readonly<Record<string, Value>> | null;
  /** The branch on which the goals were reached, whose moments the explanation replays. */
  readonly solvedBranch?: number;
  /** The step after the task at which the learner last acted on the cluster, until the page is turned. */
  readonly actedAt?: number | undefined;
  /** The number of hints shown, from 0 to 2. */
  readonly hints: number;
  /** How often the learner has asked for the next move. */
  readonly shownMoves: number;
  /** How much of the solution has been demonstrated. */
  readonly progress: Progress;
  /** True if the next move of the solution should be issued once it is due. */
  readonly isShowing: boolean;
}

export function openLesson(
  lesson: Lesson,
  { scenario, seed, momentUs, openedUs, stepsUs }: ResolvedLesson,
): OpenLesson {
  return {
    lesson,
    seed,
    startUs: momentUs,
    openedUs,
    stepsUs,
    answers: {},
    watched: 0,
    commands: [],
    shownMoves: 0,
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
  return hasTask(open.lesson) ? { ...open, at: firstStepOf(open, 'doing') - 1 } : open;
}

/** Returns all expressions that a lesson evaluates. */
export function expressionsOf(lesson: Lesson): readonly string[] {
  const { prediction, task } = lesson;
  const conditions = [
    ...prediction.answers.map(({ holds }) => holds),
    ...[...task.goals, ...(task.deadEnds ?? [])].map(({ when }) => when),
  ];
  const shown = [...textsOf(lesson).flatMap(textExpressions), ...[lesson.production?.recipe ?? []].flat()];
  return [...new Set([...shown, ...conditions, ...solutionExpressions(lesson)])];
}

/** Returns the lines to copy that "In production" takes from the learner's solution. */
export function recipeOf(open: OpenLesson): readonly string[] {
  const source = open.lesson.production?.recipe;
  const value = source === undefined ? null : (valuesAt(open)[source] ?? null);
  return value === null ? [] : [value].flat().map(String);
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
  if (currentPhase(open) === 'watching')
    return { open: { ...resetProgress(open), at: open.at, values }, command: null };
  if (!hasTask(lesson)) return { open: { ...open, values }, command: null };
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
  const issued = commands.filter((one) => !includesCommand(open.script, one));
  const own = issued.filter(({ command }) => !changesNothing(command));
  const isDue = open.progress.given > countMoves(open.actions);
  const actions = actionsOf(open.lesson, open.actions, own, { values: open.values, isDue });
  const undone = open.actions.find((action, i) => actions[i] !== action);
  const forkUs = Math.min(atUs, undone?.atUs ?? Infinity);
  const given = countMoves(actions);
  return {
    ...open,
    commands: issued.map((one) => ({ atUs: one.atUs, command: one.command })),
    actions,
    reached: open.reached.map((reachedUs) => (reachedUs !== null && reachedUs <= forkUs ? reachedUs : null)),
    progress: undone !== undefined || given > open.progress.given ? { given, readyUs: null } : open.progress,
  };
}

/** Resets the progress for a run that is back at its opening time. */
function resetProgress(open: OpenLesson): OpenLesson {
  const at = currentPhase(open) === 'before' ? open.at : atPrediction(open).at;
  return {
    ...open,
    at,
    reached: noneReached(open.lesson.task),
    commands: [],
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
  const isSameClick = open.lesson.solution[progress.given]?.afterMs === 0;
  return { open: { ...open, progress, isShowing: command === null || isSameClick }, command };
}

/** Returns the index of the correct answer once it is known. */
export function correctAnswerIndex({ lesson, end }: OpenLesson): number | null {
  if (end === null) return null;
  const index = lesson.prediction.answers.findIndex(({ holds }) => end[holds] === true);
  return index < 0 ? null : index;
}

/** Returns the number of the script's steps that the learner can see at a time. An open question hides those after it. */
export function countVisibleSteps({ lesson, stepsUs, watched }: OpenLesson, nowUs: InstantUs): number {
  const due = stepsUs.filter((atUs) => (atUs ?? 0) <= nowUs).length;
  const question = (lesson.script ?? []).findIndex(({ kind }, i) => kind === 'question' && i >= watched);
  return question < 0 ? due : Math.min(due, question + 1);
}

/** Returns the index of the script's question that the learner is being asked, or null. */
export function openQuestionOf(open: OpenLesson, nowUs: InstantUs): number | null {
  const last = countVisibleSteps(open, nowUs) - 1;
  return last >= open.watched && open.lesson.script?.[last]?.kind === 'question' ? last : null;
}

/** Returns whether the page shows a question or a prediction for which no answer is chosen. */
export function awaitsAnswer(open: OpenLesson, nowUs: InstantUs): boolean {
  const question = openQuestionOf(open, nowUs);
  if (question !== null) return open.answers[question] === undefined;
  return open.steps[open.at]?.kind === 'prediction' && open.chosen === null;
}

/** Returns the time to which Back leads in the script, or null at its start. */
export function previousStepUs({ startUs, stepsUs, openedUs }: OpenLesson, nowUs: InstantUs): InstantUs | null {
  // The opening is a microsecond after the last step, and looks the same.
  const beforeUs = Math.min(nowUs, openedUs - 1);
  return [startUs, ...stepsUs].findLast((atUs) => atUs !== null && atUs < beforeUs) ?? null;
}

/** Returns the part of the learner's run that a text replays, or null if it has none. */
export function replayOf(
  { end, openedUs, reached }: OpenLesson,
  { replay }: Pick<LessonText, 'replay'>,
): TimeSpan | null {
  if (replay === undefined || end === null) return null;
  return replaySpan(replay, end, { fromUs: openedUs, untilUs: Math.max(...reached.map((atUs) => atUs ?? 0)) });
}

/** Returns whether the page is the last, and leaves out the outcome to make room for "In production". */
export function showsOnlyTakeaway(open: OpenLesson): boolean {
  return (
    open.at === open.steps.length - 1 && open.lesson.production !== undefined && firstStepOf(open, 'after') < open.at
  );
}

/** Returns the numbered statements of the current part, up to the current step, that apply to this run. */
export function textsAt(open: OpenLesson): readonly LessonText[] {
  if (showsOnlyTakeaway(open)) return [];
  return open.steps
    .slice(firstStepOf(open, currentPhase(open)), open.at + 1)
    .flatMap((step) => ('text' in step && appliesToRun(open, step.text) ? [step.text] : []));
}

/** Returns the feedback on the learner's answer, once the goals are reached and if it applies to this run. */
export function replyAt(open: OpenLesson): LessonText | undefined {
  if (currentPhase(open) !== 'after') return undefined;
  const place = `prediction.answers[${open.chosen}].reply`;
  return textsOf(open.lesson).find((text) => text.place === place && appliesToRun(open, text));
}

export function appliesToRun(open: OpenLesson, text: LessonText): boolean {
  return isShowable(text, valuesAt(open));
}
