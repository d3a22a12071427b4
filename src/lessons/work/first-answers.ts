import type { LessonResult } from '../results/result-link.ts';
import type { ContentOf } from './entries.ts';
import { contentsOf, type Work } from './work.ts';

/** Returns an attempt's answers as entries. Of all the entries for a question, a record keeps the earliest. */
export function answerEntries(result: LessonResult): readonly ContentOf<'firstAnswer'>[] {
  const { lesson, fingerprint, mode, questions = [] } = result;
  return (result.firstAnswers ?? result.answers).map((answer, position) => {
    const questionHash = questions[position];
    const known = questionHash === undefined ? {} : { questionHash };
    return { kind: 'firstAnswer', lesson, fingerprint, mode, position, ...known, answer };
  });
}

/** Returns what the learner first answered to each question of an attempt. */
export function firstAnswersTo(work: Work, result: LessonResult): LessonResult['answers'] {
  // The other mode may have another outcome, so a prediction for it is another prediction.
  const given = contentsOf(work, 'firstAnswer').filter(
    ({ lesson, mode }) => lesson === result.lesson && mode === result.mode,
  );
  return result.answers.map((answer, position) => {
    // In another version of the lesson, a question is recognized by its hash.
    const first = given.find((entry) =>
      entry.fingerprint === result.fingerprint
        ? entry.position === position
        : entry.questionHash !== undefined && entry.questionHash === result.questions?.[position],
    );
    return first === undefined ? answer : first.answer;
  });
}

/** Adds the learner's first answers to an attempt, unless it has the same ones. */
export function withFirstAnswers(work: Work, result: LessonResult): LessonResult {
  const firstAnswers = firstAnswersTo(work, result);
  return firstAnswers.every((answer, i) => answer === result.answers[i]) ? result : { ...result, firstAnswers };
}
