import { decodeLessonLink } from '../../lessons/lesson-link.ts';
import { runOfLesson } from '../../lessons/lesson-run.ts';
import type { Playground } from '../../app/playground.ts';
import type { DecodedLink } from '../../scenario/links/shared-run.ts';
import { guideOf } from './guide.ts';

/** What a link to a lesson opens: its run, for the session to begin with, and the lesson itself once there is a page. */
export function openLessonAddress(hash: string): {
  readonly link: DecodedLink;
  readonly begin: (playground: Playground) => void;
} {
  const decoded = decodeLessonLink(hash);
  if (!decoded.ok) return { link: decoded, begin: () => undefined };
  const { lesson, seed } = decoded;
  return {
    link: { ok: true, run: runOfLesson(lesson, seed) },
    begin: (playground) => guideOf(playground).open(lesson, seed, true),
  };
}
