import { lessonGuide, type LessonGuide } from '../../app/lessons/lesson-guide.ts';
import type { Playground } from '../../app/playground.ts';

const guides = new WeakMap<Playground, LessonGuide>();

/** Returns the page's single lesson guide. */
export function guideOf(playground: Playground): LessonGuide {
  const guide = guides.get(playground) ?? lessonGuide(playground);
  guides.set(playground, guide);
  return guide;
}
