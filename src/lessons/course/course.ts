import type { Chapter, Lesson } from '../format/lesson.ts';
import { hasPrediction } from '../format/lesson-json.ts';
import { APPLICATION_CHAPTERS } from './applications/chapters.ts';
import { challenges } from './challenges/chapter.ts';
import { codeExercises } from './code/chapter.ts';
import { FIRST_STEPS_CHAPTERS } from './first-steps/chapters.ts';
import { FURTHER_CHAPTERS } from './further/chapters.ts';
import { incidents } from './incidents/chapter.ts';
import { onCall } from './on-call.ts';
import { OPERATIONS_CHAPTERS } from './operations/chapters.ts';

/** The chapters of the three paths, in teaching order. */
export const COURSE: readonly Chapter[] = [...FIRST_STEPS_CHAPTERS, ...APPLICATION_CHAPTERS, ...OPERATIONS_CHAPTERS];

/** Every built-in lesson is in exactly one of these chapters. */
export const ALL_CHAPTERS: readonly Chapter[] = [
  ...COURSE,
  ...FURTHER_CHAPTERS,
  incidents,
  onCall,
  challenges,
  codeExercises,
];

export const BUILT_IN_LESSONS: readonly Lesson[] = ALL_CHAPTERS.flatMap(({ lessons }) => lessons);

/** The lessons whose task decides a prediction. */
export const PREDICTION_LESSONS: readonly Lesson[] = BUILT_IN_LESSONS.filter(hasPrediction);

export function lessonOf(id: string): Lesson | undefined {
  return BUILT_IN_LESSONS.find((one) => one.id === id);
}
