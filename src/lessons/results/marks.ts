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
    replay.goals.filter((one) => one === goal).length + answers.filter(({ mark }) => mark === answer).length;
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

/** Without the learner's version of the lesson, only the questions that have not changed are judged. */
function markAnswers({ lesson, result }: Attempt, { remarks, truePrediction }: Replayed): readonly MarkedAnswer[] {
  const questions = questionsOf(lesson);
  const isChanged = remarks.includes('changedLesson');
  const positions = positionsIn(
    result.questions ?? [],
    questions.map(({ hash }) => hash),
  );
  return questions.map((question, i) => {
    const position = isChanged ? (positions[i] ?? -1) : i;
    if (position < 0) return { chosen: positions.includes(i) ? null : (result.answers[i] ?? null), mark: 'unverified' };
    const chosen = result.answers[position] ?? null;
    const correct = question.correct ?? truePrediction;
    if (correct !== null) return { chosen, mark: chosen === correct ? 'correct' : 'wrong' };
    return { chosen, mark: remarks.includes('replaysDifferently') ? 'unverified' : 'undecided' };
  });
}
