import type { Lesson } from '../format/lesson.ts';
import type { Attempt, ClassResults, ResultRow } from './class-results.ts';
import { maxPointsOf, positionsIn, questionsOf } from './marked-parts.ts';
import type { Replayed } from '../verdict.ts';

export interface MarkedAnswer {
  readonly chosen: number | null;
  /** `undecided` is a prediction whose task was not finished. `unverified` may be right or wrong. */
  readonly mark: 'correct' | 'wrong' | 'undecided' | 'unverified';
}

/** The marks of an attempt, on the version of the lesson that it was replayed on. */
export interface Marks {
  readonly attempt: Attempt;
  readonly replay: Replayed | null;
  readonly answers: readonly MarkedAnswer[];
  readonly points: number;
  /** The points that the attempt has if everything that cannot be verified is right. */
  readonly possiblePoints: number;
  readonly maxPoints: number;
}

export function marksOf(attempt: Attempt, { verdicts }: ClassResults): Marks {
  const replay = verdicts.get(attempt);
  const maxPoints = maxPointsOf(attempt.lesson);
  if (replay?.kind !== 'replayed')
    return { attempt, replay: null, answers: [], points: 0, possiblePoints: maxPoints, maxPoints };
  const answers = markAnswers(attempt, replay);
  const count = (goal: boolean | null, answer: MarkedAnswer['mark']): number =>
    replay.goals.filter((mark) => mark === goal).length + answers.filter(({ mark }) => mark === answer).length;
  const points = count(true, 'correct');
  return { attempt, replay, answers, points, possiblePoints: points + count(null, 'unverified'), maxPoints };
}

/** Returns the marks of each different attempt at a lesson in these rows, best first. */
export function rankedMarks(rows: readonly ResultRow[], { id }: Lesson, results: ClassResults): readonly Marks[] {
  return [...new Set(rows.flatMap(({ attempts }) => attempts))]
    .filter(({ lesson }) => lesson.id === id)
    .map((attempt) => marksOf(attempt, results))
    .sort(
      (a, b) =>
        shareOf(b, 'points') - shareOf(a, 'points') || shareOf(b, 'possiblePoints') - shareOf(a, 'possiblePoints'),
    );
}

/** Returns points as a share from 0 to 1, because versions of a lesson can differ in what they are worth. */
export function shareOf(marks: Marks, which: 'points' | 'possiblePoints'): number {
  return marks.maxPoints === 0 ? 1 : marks[which] / marks.maxPoints;
}

/** What a learner answered the first time that they were asked. */
export interface FirstAnswers {
  /** Their earliest attempt. */
  readonly attempt: Attempt;
  /** For each question of its lesson: the answer, null if they skipped it, or undefined if their version lacked it. */
  readonly chosen: readonly (number | null | undefined)[];
}

/** Returns the first answers in the rows of one learner, or null if those have no attempt at the lesson. */
export function firstAnswersOf(rows: readonly ResultRow[], { id }: Lesson): FirstAnswers | null {
  const attempt = rows.flatMap(({ attempts }) => attempts).find(({ lesson }) => lesson.id === id);
  if (attempt === undefined) return null;
  // The attempt may have been handed in several times, and not always with its first answers.
  const stated = rows.find(({ firstAnswers }) => firstAnswers.has(attempt))?.firstAnswers.get(attempt);
  const answers = stated ?? attempt.result.answers;
  return { attempt, chosen: answerPositions(attempt).map((i) => (i < 0 ? undefined : (answers[i] ?? null))) };
}

/**
 * Returns where a result has the answer to each question of the lesson that marks it, or -1. Without the learner's
 * version, only a question that has not changed at all is found.
 */
function answerPositions({ version, lesson, result }: Attempt): readonly number[] {
  const hashes = questionsOf(lesson).map(({ hash }) => hash);
  return version === 'missing' ? positionsIn(result.questions ?? [], hashes) : [...hashes.keys()];
}

/**
 * | The question              | Its right answer                                  | Mark                 |
 * | ------------------------- | ------------------------------------------------- | -------------------- |
 * | is not in the result      |                                                   | `unverified`         |
 * | is in the result          | is given by the script, or came true in the replay | `correct` or `wrong` |
 * | is the prediction         | is unknown, since the replay ends differently     | `unverified`         |
 * | is the prediction         | is unknown, since the task was not finished       | `undecided`          |
 */
function markAnswers(attempt: Attempt, { remarks, truePrediction }: Replayed): readonly MarkedAnswer[] {
  const { answers } = attempt.result;
  const positions = answerPositions(attempt);
  return questionsOf(attempt.lesson).map((question, i) => {
    const position = positions[i] ?? -1;
    if (position < 0) {
      // The answer in the same place is shown without a mark, unless it belongs to another question.
      const isTaken = positions.includes(i);
      return { chosen: isTaken ? null : (answers[i] ?? null), mark: 'unverified' };
    }
    const chosen = answers[position] ?? null;
    const rightAnswer = question.correct ?? truePrediction;
    if (rightAnswer !== null) return { chosen, mark: chosen === rightAnswer ? 'correct' : 'wrong' };
    return { chosen, mark: remarks.includes('replaysDifferently') ? 'unverified' : 'undecided' };
  });
}
