import { hasPrediction } from '../format/lesson-json.ts';
import { currentPhase, type OpenLesson } from '../open-lesson.ts';
import { decodeResultLink, encodeResultLink, resultOf, type LessonResult } from '../results/result-link.ts';
import type { Content, ContentOf } from './entries.ts';
import { answerEntries } from './first-answers.ts';

export function isFinished(open: OpenLesson): boolean {
  return open.end !== null || currentPhase(open) === 'after';
}

/** Returns a text that changes whenever a guided lesson has something new to save. */
export function progressOf(open: OpenLesson): string {
  const { watched, reached, commands, hints, shownMoves } = open;
  return JSON.stringify([currentPhase(open), watched, reached, commands.length, hints, shownMoves]);
}

/** Returns the entries that save a guided lesson as it is now. An answer counts once the learner has gone on from it. */
export function guidedEntries(open: OpenLesson): readonly Content[] {
  const current = resultOf(open, '', open.openedUs);
  const hasBegunTask = isFinished(open) || currentPhase(open) === 'doing';
  const watchedQuestions = (open.lesson.script ?? []).slice(0, open.watched).filter(({ kind }) => kind === 'question');
  const finalCount = watchedQuestions.length + (hasBegunTask && hasPrediction(open.lesson) ? 1 : 0);
  const firstAnswers = answerEntries(current).slice(0, finalCount);
  if (isFinished(open))
    return [
      ...firstAnswers,
      { kind: 'result', link: encodeResultLink(current) },
      { kind: 'finished', id: open.lesson.id },
    ];
  if (!hasBegunTask && finalCount === 0) return [];
  const unfinished = unfinishedEntry({
    ...current,
    answers: current.answers.map((answer, position) => (position < finalCount ? answer : null)),
  });
  // A run that has outgrown a link must not replace the attempt that still fits in one.
  return decodeResultLink(unfinished.link).ok ? [...firstAnswers, unfinished] : firstAnswers;
}

export function unfinishedEntry(result: LessonResult): ContentOf<'unfinished'> {
  return {
    kind: 'unfinished',
    lesson: result.lesson,
    link: encodeResultLink(result),
    goalCount: result.goalsUs.length,
    answerCount: result.answers.filter((answer) => answer !== null).length,
  };
}
