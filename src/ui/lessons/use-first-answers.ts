import type { OpenLesson } from '../../lessons/open-lesson.ts';
import { resultOf, type LessonResult } from '../../lessons/results/result-link.ts';
import { firstAnswersTo } from '../../lessons/work/first-answers.ts';
import { useLearners } from './page-work.ts';

/** Returns the learner's first answers in any attempt: those to the script's questions, then the prediction. */
export function useFirstAnswers(open: OpenLesson): LessonResult['answers'] {
  return useLearners((learners) => firstAnswersTo(learners.open.work, resultOf(open, '', open.openedUs)));
}
