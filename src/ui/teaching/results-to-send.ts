import type { LessonResult } from '../../lessons/results/result-link.ts';
import { unfinishedResult } from '../lessons/stored-results.ts';

/**
 * Returns the finished attempts at each lesson, or else the furthest unfinished one. Merely reopening a finished lesson
 * is no further attempt. `isOwn` leaves out the results of another learner at this computer.
 */
export function resultsToSend(
  lessonIds: readonly string[],
  finished: readonly LessonResult[],
  open: LessonResult | null,
  isOwn: (result: LessonResult) => boolean,
): readonly LessonResult[] {
  return lessonIds.flatMap((id) => {
    const all = finished.filter(({ lesson }) => lesson === id);
    if (all.some(isOwn)) return all.filter(isOwn);
    const begun = [open?.lesson === id ? open : null, all.length === 0 ? unfinishedResult(id) : null];
    return begun
      .filter((one) => one !== null)
      .filter(isOwn)
      .sort((a, b) => b.goalsUs.length - a.goalsUs.length)
      .slice(0, 1);
  });
}
