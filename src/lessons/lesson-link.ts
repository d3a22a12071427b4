import { packJson, unpackJson } from '../scenario/links/packed-link.ts';
import { LinkProblem } from '../scenario/links/shared-run.ts';
import { lessonOf } from './course/course.ts';
import type { Lesson } from './format/lesson.ts';
import { parseLesson } from './parse-lesson.ts';

/** `open-page.tsx` looks for it too, to know that this script is needed. */
const HEAD = '#/1/lesson/';
const GREATEST_SEED = 4_294_967_295;

/** Seeds to hand out: every lesson of the course is found true on them, besides its own. */
export const CLASS_SEEDS: readonly number[] = [1, 2, 3, 4];

export type DecodedLessonLink =
  | { readonly ok: true; readonly lesson: Lesson; readonly seed: number }
  /** `position` is the index in the link of the first character that cannot be read. */
  | { readonly ok: false; readonly position: number; readonly reason: string };

/** The fragment of a link that opens a lesson: by its id when it is one of the course, else whole. A class gets the same lesson with a `seed` of its own. */
export function encodeLessonLink(lesson: Lesson, seed: number): string {
  const which = lessonOf(lesson.id) === lesson ? lesson.id : `~${packJson(lesson)}`;
  return `${HEAD}${which}${seed === lesson.run.seed ? '' : `?seed=${seed}`}`;
}

/** Reads such a link; what cannot be read whole is refused. */
export function decodeLessonLink(link: string): DecodedLessonLink {
  const [which = '', ...query] = link.slice(HEAD.length).split('?');
  try {
    const lesson = which.startsWith('~') ? ownLesson(which.slice(1)) : lessonOf(which);
    if (lesson === undefined)
      throw new LinkProblem(HEAD.length, `there is no lesson named ${JSON.stringify(which.slice(0, 60))}`);
    return { ok: true, lesson, seed: seedIn(query.join('?'), HEAD.length + which.length + 1) ?? lesson.run.seed };
  } catch (error) {
    if (error instanceof LinkProblem) return { ok: false, position: error.position, reason: error.message };
    throw error;
  }
}

function ownLesson(packed: string): Lesson {
  const start = HEAD.length + 1;
  const parsed = parseLesson(unpackJson(packed, start));
  if (parsed.ok) return parsed.lesson;
  throw new LinkProblem(start, parsed.problems.map(({ place, reason }) => `${place} ${reason}`).join('; '));
}

function seedIn(query: string, start: number): number | null {
  if (query === '') return null;
  const digits = /^seed=(\d{1,10})$/.exec(query)?.[1];
  if (digits === undefined || Number(digits) > GREATEST_SEED)
    throw new LinkProblem(start, `expected seed= and a number up to ${GREATEST_SEED}`);
  return Number(digits);
}
