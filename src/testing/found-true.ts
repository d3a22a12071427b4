import { createHash } from 'node:crypto';
import { ENGINE_VERSION } from '../scenario/engine-version.ts';
import { ALL_LESSONS } from '../lessons/course/course.ts';
import recorded from '../lessons/found-true.json' with { type: 'json' };
import type { Lesson } from '../lessons/lesson.ts';

/** Stands for a lesson together with the engine that plays it. */
export function digestOf(lesson: Lesson): string {
  return createHash('sha256')
    .update(JSON.stringify([ENGINE_VERSION, lesson]))
    .digest('hex')
    .slice(0, 16);
}

/** Lessons that changed, or whose engine did, since all that they say was last found true on five seeds (`npm run lessons`). Nothing is built while there are any. */
export function notFoundTrue(lessons: readonly Lesson[] = ALL_LESSONS): readonly string[] {
  const digests: Readonly<Record<string, string>> = recorded;
  return lessons.filter((lesson) => digests[lesson.id] !== digestOf(lesson)).map(({ id }) => id);
}
