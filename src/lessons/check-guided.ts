import type { InstantUs } from '../engine/kernel/units.ts';
import type { View } from '../projection/view.ts';
import { isAllReached, noneReached, reachedAfter, type Reached } from './goals.ts';
import type { Lesson } from './format/lesson.ts';
import { isSolvedBy, OUTAGES } from './outages.ts';
import { resolveLesson } from './resolve-lesson.ts';
import type { Value } from '../runtime/expressions/value.ts';
import { anchorIn, eventsShown, realAnchorOf, withSecondRecording } from './recorded/anchor.ts';
import { solutionExpressions, nextMove, NO_PROGRESS, MAX_SOLUTION_S, countSolutionMoves } from './solution.ts';
import { resolveTarget } from './target.ts';
import { textExpressions, renderTarget, renderLessonText, textsOf, type LessonText, type TextTime } from './texts.ts';
import { EvaluatedRun } from '../runtime/expressions/evaluated-run.ts';
import { isAllowed } from './format/action-kinds.ts';
import { hasPrediction } from './format/lesson-json.ts';
import { LANGUAGES } from '../engine/kernel/language.ts';
import type { CheckDepth, CheckedLesson, LessonError } from './check-lesson.ts';
import { replaySpan } from './replay-span.ts';
import type { Command } from '../engine/world/command.ts';

export const NOT_REACHED = `the solution does not reach it within ${MAX_SOLUTION_S} seconds of playback`;

/** The interval in the learner's time at which goals are checked and the solution's commands are issued. */
const STEP_US = 100_000;
/** The time that a slow learner spends reading the task while the cluster runs. */
const READING_S = 20;
/** Matches an unresolved Korean particle or a non-finite number. */
const UNFILLED = /\([이은을과으가는를와]\)[가-힣]|\bNaN\b|\bInfinity\b/;

/** Plays a lesson's solution and verifies its statements against the run, then checks that doing nothing reaches no goal. */
export function checkGuided(lesson: Lesson, seed: number, depth: CheckDepth): CheckedLesson {
  const run = resolveLesson(lesson, seed);
  if (!run.ok) return { problems: [{ place: run.path, reason: run.reason }], solvedS: null };
  const player = EvaluatedRun.start(run.value.scenario, seed, run.value.openedUs);
  const idle = player.fork();
  const slow = depth === 'full' ? player.fork() : null;
  const forOutages = depth === 'full' ? player.fork() : null;
  const solved = checkSolution(lesson, player);
  if (solved.solvedS === null) return solved;
  const problems = [...solved.problems, ...checkIdleRun(lesson, idle, player.nowUs)];
  // Skip the variants after an error, since they would only repeat it.
  if (slow !== null && problems.length === 0)
    problems.push(...checkSlowLearner(lesson, slow, trueAnswers(lesson, player)));
  if (forOutages !== null && hasPrediction(lesson) && problems.length === 0)
    problems.push(...checkOutages(lesson, forOutages, trueAnswers(lesson, player)));
  return { ...solved, problems };
}

interface SolveOptions {
  /** The time at which to give up. */
  readonly untilUs?: InstantUs;
  readonly onMove?: (command: Command) => void;
}

/** Plays the solution on a run that is at the lesson's opening, and verifies the lesson's statements against it. */
export function checkSolution(lesson: Lesson, player: EvaluatedRun, options: SolveOptions = {}): CheckedLesson {
  const texts = textsOf(lesson);
  const problems = [...rejectionErrors(player, 'run.commands'), ...checkTexts(texts, player, 'opening')];
  const missed = missedGoals(solve(lesson, player, 0, options));
  problems.push(...rejectionErrors(player, 'solution'), ...checkRules(lesson), ...missed);
  if (missed.length > 0) return { problems, solvedS: null };
  problems.push(
    ...checkTexts(texts, player, 'end'),
    ...checkReplays(texts, player),
    ...checkAnswers(lesson, player),
    ...checkAnchor(lesson, player),
  );
  return { problems, solvedS: (player.nowUs - player.openedUs) / 1_000_000 };
}

/** Plays the solution until the last goal is reached, starting after `lateS` real seconds. */
export function solve(
  lesson: Lesson,
  player: EvaluatedRun,
  lateS = 0,
  { untilUs = Infinity, onMove }: SolveOptions = {},
): Reached {
  const secondUs = 1_000_000 * (lesson.run.speed ?? 1);
  const beginUs = player.openedUs + lateS * secondUs;
  // A recorded solution also takes the time that its author spent between the moves.
  const pausesMs = lesson.solution.reduce((sum, { when, afterMs = 0 }) => sum + (when === undefined ? afterMs : 0), 0);
  const deadlineUs = Math.min(untilUs, beginUs + pausesMs * 1000 + MAX_SOLUTION_S * secondUs);
  const asked = [...lesson.task.goals.map(({ when }) => when), ...solutionExpressions(lesson)];
  let reached = noneReached(lesson.task);
  let progress = NO_PROGRESS;
  for (;;) {
    const values = player.read(asked);
    reached = reachedAfter(reached, lesson.task, values, player.nowUs);
    if (isAllReached(reached) || player.nowUs >= deadlineUs) return reached;
    const next =
      player.nowUs < beginUs ? { progress, command: null } : nextMove(lesson, progress, values, player.nowUs);
    progress = next.progress;
    if (next.command === null) player.runTo(player.nowUs + stepUsOf(lesson));
    else {
      player.give(next.command);
      onMove?.(next.command);
    }
  }
}

function checkRules({ task, solution }: Lesson): readonly LessonError[] {
  const moves = countSolutionMoves(solution);
  return [
    ...solution.flatMap(({ command }, i) =>
      isAllowed(task, command)
        ? []
        : [{ place: 'task.allowed', reason: `does not allow solution[${i}], ${command.type}` }],
    ),
    ...(moves > (task.par ?? moves)
      ? [{ place: 'task.par', reason: `is below the ${moves} moves of the solution` }]
      : []),
  ];
}

function missedGoals(reached: Reached): readonly LessonError[] {
  return reached.flatMap((one, i) => (one === null ? [{ place: `task.goals[${i}]`, reason: NOT_REACHED }] : []));
}

function checkSlowLearner(lesson: Lesson, player: EvaluatedRun, expected: readonly number[]): readonly LessonError[] {
  const problems = [...missedGoals(solve(lesson, player, READING_S))];
  if (problems.length === 0) {
    problems.push(...checkTexts(textsOf(lesson), player, 'end'));
    if (trueAnswers(lesson, player).join() !== expected.join())
      problems.push({ place: 'prediction.answers', reason: 'a different answer is correct' });
  }
  return problems.map(({ place, reason }) => ({
    place,
    reason: `when the first move comes ${READING_S} seconds late, ${reason}`,
  }));
}

/** An outage may reach the goals only if it makes the same answer and reply true as the solution does. */
function checkOutages(lesson: Lesson, opened: EvaluatedRun, expected: readonly number[]): readonly LessonError[] {
  const replies = textsOf(lesson).filter(({ place }) =>
    expected.some((i) => place === `prediction.answers[${i}].reply`),
  );
  return OUTAGES.flatMap((outage) => {
    const player = opened.fork();
    if (!isSolvedBy(outage, lesson.task, player)) return [];
    const isTrue =
      trueAnswers(lesson, player).join() === expected.join() && checkTexts(replies, player, 'end').length === 0;
    return isTrue
      ? []
      : [
          {
            place: 'task.goals',
            reason: `are reached when ${outage.name}, but then the correct answer or its reply does not hold`,
          },
        ];
  });
}

function rejectionErrors({ rejections: given }: EvaluatedRun, place: string): LessonError[] {
  return given
    .splice(0)
    .map(({ command, reason }) => ({ place, reason: `${JSON.stringify(command)} is rejected: ${reason}` }));
}

/** Returns errors for the texts of one phase that are false or refer to something missing. */
function checkTexts(texts: readonly LessonText[], player: EvaluatedRun, refersTo: TextTime): readonly LessonError[] {
  const those = texts.filter((text) => text.refersTo === refersTo);
  const values = player.read(those.flatMap(textExpressions));
  const view = player.view();
  return those.flatMap((text) => checkText(text, values, view));
}

function checkText(text: LessonText, values: Readonly<Record<string, Value>>, view: View): readonly LessonError[] {
  const { place } = text;
  if (renderLessonText(text, 'en', values) === null)
    return [{ place: `${place}.holds`, reason: `does not hold: ${text.holds}` }];
  const unknown = textExpressions(text).filter((source) => values[source] === null);
  const target = renderTarget(text, values);
  return [
    ...unknown.map((source) => ({ place, reason: `has an expression with no value in this run: ${source}` })),
    ...LANGUAGES.flatMap((language) => {
      const left = UNFILLED.exec(renderLessonText(text, language, values) ?? '')?.[0];
      return left === undefined ? [] : [{ place: `${place}.${language}`, reason: `contains ${left} after rendering` }];
    }),
    ...(target === null || resolveTarget(target, view) !== null
      ? []
      : [{ place: `${place}.at`, reason: `there is no ${target}` }]),
  ];
}

/** Returns errors for the replays that stop at a moment that does not show what they claim. */
function checkReplays(texts: readonly LessonText[], player: EvaluatedRun): readonly LessonError[] {
  return texts.flatMap(({ place, replay }) => {
    if (replay?.shows === undefined) return [];
    const span = replaySpan(replay, player.read([replay.until]), { fromUs: player.openedUs, untilUs: player.nowUs });
    return span !== null && player.fork(span.untilUs).read([replay.shows])[replay.shows] === true
      ? []
      : [{ place: `${place}.replay.shows`, reason: `does not hold where the replay stops: ${replay.shows}` }];
  });
}

/** Returns the indexes of the answers that hold. */
export function trueAnswers({ prediction: { answers } }: Lesson, player: EvaluatedRun): readonly number[] {
  const values = player.read(answers.map(({ holds }) => holds));
  return answers.flatMap(({ holds }, i) => (values[holds] === true ? [i] : []));
}

function checkAnswers(lesson: Lesson, player: EvaluatedRun): readonly LessonError[] {
  const { expects } = lesson.prediction;
  if (expects !== undefined && player.read([expects])[expects] !== true)
    return [{ place: 'prediction.expects', reason: `does not hold: ${expects}` }];
  const came = trueAnswers(lesson, player);
  if (came.length === 1 || !hasPrediction(lesson)) return [];
  return [
    {
      place: 'prediction.answers',
      reason:
        came.length === 0
          ? 'no answer is correct'
          : `more than one answer is correct: ${came.join(', ')} (counting from 0)`,
    },
  ];
}

function checkAnchor(lesson: Lesson, player: EvaluatedRun): readonly LessonError[] {
  if (lesson.run.cluster.mode !== 'zookeeper') return [];
  const loose = (place: string, shown: Lesson): readonly LessonError[] => {
    if (shown.anchor === undefined) return [];
    if (realAnchorOf(shown) === undefined)
      return [{ place: `${place}.real`, reason: 'is not an action in the recorded timeline' }];
    return anchorIn(shown, eventsShown(shown, player.view().events, player.openedUs)) === undefined
      ? [{ place: `${place}.here`, reason: 'does not happen in the solution' }]
      : [];
  };
  const second = withSecondRecording(lesson);
  return [...loose('anchor', lesson), ...(second === null ? [] : loose('alsoRecorded.anchor', second))];
}

/** Returns errors for the goals that doing nothing reaches in twice the time of a solution that ends at `solvedUs`. */
export function checkIdleRun(lesson: Lesson, player: EvaluatedRun, solvedUs: InstantUs): readonly LessonError[] {
  const { task } = lesson;
  // A task with rules is an assignment, in which a learner may well try waiting.
  const minIdleUs = task.allowed === undefined ? 1 : MAX_SOLUTION_S * 1_000_000;
  const untilUs = player.openedUs + Math.max(minIdleUs, 2 * (solvedUs - player.openedUs));
  let reached = noneReached(task);
  while (player.nowUs < untilUs) {
    player.runTo(player.nowUs + stepUsOf(lesson));
    const values = player.read(task.goals.map(({ when }) => when));
    reached = reachedAfter(reached, task, values, player.nowUs);
  }
  return reached.flatMap((one, i) =>
    one === null ? [] : [{ place: `task.goals[${i}].when`, reason: 'is reached by doing nothing' }],
  );
}

function stepUsOf({ run }: Lesson): number {
  return STEP_US * (run.speed ?? 1);
}
