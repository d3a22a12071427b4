import { hashString } from '../engine/kernel/hash.ts';
import { lessonOf } from './course/course.ts';
import type { OpenLesson } from './open-lesson.ts';

/**
 * Returns the indexes of a question's answers in the order of display, which is the same for all who share a link.
 * A teacher's answers keep their order, because one may be "None of the above".
 */
export function answerOrder({ lesson, seed }: Pick<OpenLesson, 'lesson' | 'seed'>, count: number): readonly number[] {
  const indexes = Array.from({ length: count }, (_, i) => i);
  const rank = (i: number): number => hashString(String(hashString(`${i} ${lesson.id} ${seed}`)));
  return lessonOf(lesson.id) === undefined ? indexes : indexes.sort((a, b) => rank(a) - rank(b));
}
