import { EvaluatedRun } from '../runtime/expressions/evaluated-run.ts';
import type { SharedCommand } from '../scenario/links/shared-run.ts';
import { clicksOf } from './actions.ts';
import { cached } from './cached.ts';
import { checkGuided, trueAnswers } from './check-guided.ts';
import { isAllowed } from './format/action-kinds.ts';
import type { Lesson } from './format/lesson.ts';
import { isAllReached, noneReached, reachedAfter, type Reached } from './goals.ts';
import type { ResolvedLesson } from './lesson-run.ts';
import type { KindPlayer } from './playable-kind.ts';
import { resolveOrThrow } from './resolve-lesson.ts';
import { textExpressions, textsOf } from './texts.ts';
import {
  isExactReplay,
  listRemarks,
  type GoalMark,
  type Origin,
  type Replayed,
  type SubmittedWork,
} from './verdict.ts';

const POLL_US = 1_000_000;

/** On another engine or lesson, the same commands may take longer to reach a goal. */
const EXTRA_US = 10_000_000;

interface Opening {
  readonly resolved: ResolvedLesson;
  readonly run: EvaluatedRun;
  readonly values: Replayed['values'];
}

/** How many goals the replay reaches, compared with the number that the link claims. */
type GoalCount = 'fewer' | 'asClaimed' | 'more';

type GoalMarks = Readonly<Record<'reached' | 'missed', GoalMark>>;

/**
 * The mark of a goal that the replay reaches or misses. A replay that may not be the learner's own run proves neither
 * that they failed, nor that they did better than they say.
 *
 * For example, a link from another engine claims both of two goals, and the replay reaches only the first. The row is
 * `otherEngine` and `fewer`: the first goal counts, and the second cannot be verified.
 */
const GOAL_MARKS: Readonly<Record<'exact' | 'otherEngine' | 'changedLesson', Readonly<Record<GoalCount, GoalMarks>>>> =
  {
    exact: {
      fewer: { reached: true, missed: false },
      asClaimed: { reached: true, missed: false },
      more: { reached: true, missed: false },
    },
    otherEngine: {
      fewer: { reached: true, missed: null },
      asClaimed: { reached: true, missed: false },
      more: { reached: null, missed: false },
    },
    // The learner's version may not have had the goal that is missed.
    changedLesson: {
      fewer: { reached: true, missed: null },
      asClaimed: { reached: true, missed: null },
      more: { reached: null, missed: null },
    },
  };

/** Checks and verifies a guided lesson or a challenge. Its opening is played once for all results with the same seed. */
export function guidedKind(lesson: Lesson): KindPlayer {
  const openings = new Map<number, Opening>();
  return {
    check: (seed, depth) => checkGuided(lesson, seed, depth),
    verify: (work, origin) => {
      const opening = cached(openings, work.seed, () => openingOf(lesson, work.seed));
      return verifyCommands(lesson, opening, work, origin);
    },
  };
}

function openingOf(lesson: Lesson, seed: number): Opening {
  const resolved = resolveOrThrow(lesson, seed);
  const run = EvaluatedRun.start(resolved.scenario, seed, resolved.openedUs);
  const texts = textsOf(lesson).filter(({ refersTo }) => refersTo === 'opening');
  return { resolved, run, values: run.read(texts.flatMap(textExpressions)) };
}

function verifyCommands(lesson: Lesson, opening: Opening, work: SubmittedWork, origin: Origin): Replayed {
  const run = opening.run.fork();
  const isExact = isExactReplay(origin);
  const allowed = work.commands.filter(({ command }) => isAllowed(lesson.task, command));
  const reached = replay(lesson, run, { ...work, commands: allowed }, isExact ? 0 : EXTRA_US);

  const goalCount = compareGoalCount(reached, work);
  const marks = goalMarksFor(origin)[goalCount];
  const goals = reached.map((atUs) => (atUs === null ? marks.missed : marks.reached));

  const cameTrue = goals.every(Boolean) ? (trueAnswers(lesson, run)[0] ?? null) : null;
  const learnerSawOtherOutcome = !isExact && work.truePrediction !== undefined && work.truePrediction !== cameTrue;
  const replaysDifferently = goals.includes(null) || learnerSawOtherOutcome;
  const hasRejection = run.rejections.some((rejection) => allowed.some(({ command }) => command === rejection.command));

  const commands = allowed.map(({ atUs, command }): SharedCommand => ({ atUs: run.openedUs + atUs, command }));
  return {
    kind: 'replayed',
    goals,
    moves: clicksOf(work.commands).length,
    truePrediction: learnerSawOtherOutcome ? null : cameTrue,
    remarks: listRemarks({
      ...origin,
      notAllowed: allowed.length < work.commands.length,
      replaysDifferently,
      rejected: hasRejection && !replaysDifferently,
      notConfirmed: isExact && goalCount === 'fewer',
    }),
    values: opening.values,
    run: { ...opening.resolved, commands, momentUs: run.nowUs },
  };
}

function goalMarksFor({ changedLesson, otherEngine }: Origin): Readonly<Record<GoalCount, GoalMarks>> {
  if (changedLesson) return GOAL_MARKS.changedLesson;
  return otherEngine ? GOAL_MARKS.otherEngine : GOAL_MARKS.exact;
}

function compareGoalCount(reached: Reached, { goalsUs }: SubmittedWork): GoalCount {
  const count = reached.filter((atUs) => atUs !== null).length;
  if (count === goalsUs.length) return 'asClaimed';
  return count < goalsUs.length ? 'fewer' : 'more';
}

/** Issues the learner's commands, and looks at the goals in between. It plays `extraUs` longer if a claimed goal is missing. */
function replay({ task }: Lesson, run: EvaluatedRun, work: SubmittedWork, extraUs: number): Reached {
  const { commands, goalsUs, endUs } = work;
  const polls = Array.from({ length: Math.floor((endUs + extraUs) / POLL_US) }, (_, i) => (i + 1) * POLL_US);
  const looks = [...polls, ...goalsUs, endUs].map((atUs) => ({ atUs, command: null }));
  let reached = noneReached(task);
  for (const { atUs, command } of [...commands, ...looks].sort((a, b) => a.atUs - b.atUs)) {
    const isConfirmed = compareGoalCount(reached, work) !== 'fewer';
    if (isAllReached(reached) || (atUs > endUs && isConfirmed)) break;
    run.runTo(run.openedUs + atUs);
    if (command !== null) run.give(command);
    else reached = reachedAfter(reached, task, run.read(task.goals.map(({ when }) => when)), run.nowUs);
  }
  return reached;
}
