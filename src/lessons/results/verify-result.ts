import { EvaluatedRun } from '../../runtime/expressions/evaluated-run.ts';
import type { Value } from '../../runtime/expressions/value.ts';
import { ENGINE_VERSION } from '../../scenario/engine-version.ts';
import type { SharedCommand, SharedRun } from '../../scenario/links/shared-run.ts';
import type { VerdictOutcome } from '../../scenario/verdict.ts';
import { clicksOf } from '../actions.ts';
import { trueAnswers } from '../check-lesson.ts';
import { isAllowed } from '../format/action-kinds.ts';
import type { AlertName, Lesson } from '../format/lesson.ts';
import { isAllReached, noneReached, reachedAfter, type Reached } from '../goals.ts';
import { runOfLesson, type ResolvedLesson } from '../lesson-run.ts';
import { inMode } from '../modes.ts';
import { resolveLesson } from '../resolve-lesson.ts';
import { textExpressions, textsOf } from '../texts.ts';
import { type LessonResult } from './result-link.ts';
import { lessonOf } from '../course/course.ts';
import { CLASS_SEEDS } from '../lesson-link.ts';
import { errorMessage } from '../../engine/kernel/error-message.ts';
import { checkCode } from '../code/check-code.ts';
import { runWithCode, validateCode } from '../code/exercise-code.ts';
import type { CodeExercise } from '../format/code-exercise.ts';
import { isSameDiagnosis } from '../on-call/diagnoses.ts';
import { OnCallRun } from '../on-call/on-call-run.ts';
import { concludeRun } from '../on-call/outcome.ts';
import { planCase } from '../on-call/plan-case.ts';
import { isFingerprintOf } from './fingerprint.ts';

/** What a teacher should know about a result, besides its goals. */
export type Remark =
  | 'changedLesson'
  | 'otherEngine'
  | 'otherSeed'
  | 'notAllowed'
  | 'rejected'
  | 'notConfirmed'
  | 'replaysDifferently'
  | 'undecided';

export type Verdict =
  | Replayed
  /** The code was written for another version of the exercise, and does not fit this one. */
  | { readonly kind: 'otherVersion' }
  | { readonly kind: 'failed'; readonly message: string };

export interface Replayed {
  readonly kind: 'replayed';
  /** Whether each goal was reached, or null if that cannot be verified. */
  readonly goals: readonly (boolean | null)[];
  readonly moves: number;
  /** The answer to the prediction that came true in this run, if the goals were reached and it can be verified. */
  readonly truePrediction: number | null;
  readonly remarks: readonly Remark[];
  /** The values that the lesson's goals and answers mention. */
  readonly values: Readonly<Record<string, Value>>;
  readonly run: SharedRun;
}

const POLL_US = 1_000_000;

/** On another engine or lesson, the same commands may take longer to reach a goal. */
const EXTRA_US = 10_000_000;

type Origin = Readonly<Record<'changedLesson' | 'otherEngine' | 'otherSeed', boolean>>;

interface Opening {
  readonly resolved: ResolvedLesson;
  readonly run: EvaluatedRun;
  readonly values: Replayed['values'];
}

/** Returns a function that replays a result on the teacher's lesson. The lesson's opening is played only once. */
export function resultVerifier(original: Lesson): (result: LessonResult) => Verdict {
  const openings = new Map<string, Opening>();
  return (result) => {
    const lesson = inMode(original, result.mode);
    const key = `${result.mode} ${result.seed}`;
    try {
      if (lesson.onCall !== undefined) return verifyCase(lesson, lesson.onCall, result);
      const opening = openings.get(key) ?? openingOf(lesson, result.seed);
      openings.set(key, opening);
      return lesson.code === undefined
        ? verify(lesson, opening, result)
        : verifyCode(lesson, lesson.code, opening, result);
    } catch (error) {
      // One result must not spoil the others.
      return { kind: 'failed', message: errorMessage(error) };
    }
  };
}

function openingOf(lesson: Lesson, seed: number): Opening {
  const resolved = resolveLesson(lesson, seed);
  if (!resolved.ok) throw new Error(`${resolved.path} ${resolved.reason}`);
  const run = EvaluatedRun.start(resolved.value.scenario, seed, resolved.value.openedUs);
  const texts = textsOf(lesson).filter(({ refersTo }) => refersTo === 'opening');
  return { resolved: resolved.value, run, values: run.read(texts.flatMap(textExpressions)) };
}

function verify(lesson: Lesson, opening: Opening, result: LessonResult): Replayed {
  const run = opening.run.fork();
  const origin = remarksOnOrigin(lesson, result);
  const allowed = result.commands.filter(({ command }) => isAllowed(lesson.task, command));
  const mayDiffer = origin.changedLesson || origin.otherEngine;
  const reached = replay(lesson, run, { ...result, commands: allowed }, mayDiffer ? EXTRA_US : 0);
  const surplus = reached.filter((atUs) => atUs !== null).length - result.goalsUs.length;
  // A run that may not be the learner's own proves neither that they failed, nor that they did better than they say.
  const doubts = { reached: mayDiffer && surplus > 0, missed: origin.changedLesson || (mayDiffer && surplus < 0) };
  const goals = reached.map((atUs) => (doubts[atUs === null ? 'missed' : 'reached'] ? null : atUs !== null));
  const cameTrue = goals.every(Boolean) ? (trueAnswers(lesson, run)[0] ?? null) : null;
  const hasOtherOutcome = mayDiffer && result.truePrediction !== undefined && result.truePrediction !== cameTrue;
  const replaysDifferently = goals.includes(null) || hasOtherOutcome;
  const commands = allowed.map(({ atUs, command }): SharedCommand => ({ atUs: run.openedUs + atUs, command }));
  const remarks = listRemarks({
    ...origin,
    notAllowed: allowed.length < result.commands.length,
    replaysDifferently,
    rejected:
      !replaysDifferently && run.rejections.some(({ command }) => allowed.some((one) => one.command === command)),
    notConfirmed: !mayDiffer && surplus < 0,
  });
  return {
    kind: 'replayed',
    goals,
    moves: clicksOf(result.commands).length,
    truePrediction: hasOtherOutcome ? null : cameTrue,
    remarks,
    values: opening.values,
    run: { ...opening.resolved, commands, momentUs: run.nowUs },
  };
}

/** Checks a learner's code again. The verdict's run is its shortest failure, if it has one. */
function verifyCode(lesson: Lesson, exercise: CodeExercise, { resolved }: Opening, result: LessonResult): Verdict {
  const { code } = result;
  if (code === undefined) return { kind: 'failed', message: 'The result has no code.' };
  const invalid = validateCode(exercise, code);
  if (invalid !== null && remarksOnOrigin(lesson, result).changedLesson) return { kind: 'otherVersion' };
  if (invalid !== null) return { kind: 'failed', message: `${invalid.path}: ${invalid.reason}` };
  const { outcome, example } = checkCode({ exercise, code, run: resolved });
  const run = runWithCode(resolved, exercise, code);
  const origin = remarksOnOrigin(lesson, result);
  return {
    kind: 'replayed',
    goals: practiceGoals([outcome], origin),
    moves: 0,
    truePrediction: null,
    remarks: listRemarks({ ...origin, undecided: outcome === 'inconclusive' }),
    values: {},
    run: example === null ? run : { ...run, commands: example.commands, momentUs: example.endUs },
  };
}

/** Replays an attempt at an on-call case. Every seed is a fair case. */
function verifyCase(lesson: Lesson, alert: AlertName, result: LessonResult): Verdict {
  const { attempt, seed } = result;
  if (attempt === undefined) return { kind: 'failed', message: 'The result has no attempt.' };
  const run = new OnCallRun(planCase({ alert, seed }));
  const rejectedCount = run.open(attempt);
  const { verdict, changes, scenario, endMs } = concludeRun(run);
  const isNamed = isSameDiagnosis(attempt.diagnosis, run.plan.cause.diagnosis);
  const origin = remarksOnOrigin(lesson, result);
  return {
    kind: 'replayed',
    goals: practiceGoals([isNamed ? 'passed' : 'failed', verdict.outcome], origin),
    moves: changes.length,
    truePrediction: null,
    remarks: listRemarks({
      ...origin,
      otherSeed: false,
      rejected: rejectedCount > 0,
      undecided: verdict.outcome === 'inconclusive',
    }),
    values: {},
    run: runOfLesson(lesson, seed, { ...scenario, openMs: endMs }),
  };
}

/** The result of an exercise or a case claims no goals, so on another version no missed goal is certain. */
function practiceGoals(outcomes: readonly VerdictOutcome[], { changedLesson, otherEngine }: Origin): Replayed['goals'] {
  const goalOf = { passed: true, failed: changedLesson || otherEngine ? null : false, inconclusive: null };
  return outcomes.map((outcome) => goalOf[outcome]);
}

function remarksOnOrigin(lesson: Lesson, result: LessonResult): Origin {
  return {
    changedLesson: !isFingerprintOf(lesson, result.fingerprint),
    otherEngine: result.engineVersion !== ENGINE_VERSION,
    // The link chooses the seed, and on an unchecked one a goal may be reached by doing nothing.
    otherSeed: ![lesson.run.seed, ...(lessonOf(lesson.id) === undefined ? [] : CLASS_SEEDS)].includes(result.seed),
  };
}

function listRemarks(applies: Readonly<Partial<Record<Remark, boolean>>>): readonly Remark[] {
  return (Object.keys(applies) as Remark[]).filter((remark) => applies[remark] === true);
}

function replay(
  { task }: Lesson,
  run: EvaluatedRun,
  { commands, goalsUs, endUs }: LessonResult,
  extraUs: number,
): Reached {
  const polls = Array.from({ length: Math.floor((endUs + extraUs) / POLL_US) }, (_, i) => (i + 1) * POLL_US);
  const looks = [...polls, ...goalsUs, endUs].map((atUs) => ({ atUs, command: null }));
  let reached = noneReached(task);
  for (const { atUs, command } of [...commands, ...looks].sort((a, b) => a.atUs - b.atUs)) {
    const isConfirmed = reached.filter((one) => one !== null).length >= goalsUs.length;
    if (isAllReached(reached) || (atUs > endUs && isConfirmed)) break;
    run.runTo(run.openedUs + atUs);
    if (command !== null) run.give(command);
    else reached = reachedAfter(reached, task, run.read(task.goals.map(({ when }) => when)), run.nowUs);
  }
  return reached;
}
