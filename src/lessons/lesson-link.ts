import { packJson, unpackJson } from '../scenario/links/packed-link.ts';
import { LinkParseError } from '../scenario/links/shared-run.ts';
import { lessonOf } from './course/course.ts';
import type { Lesson } from './format/lesson.ts';
import { inMode, modesOf } from './modes.ts';
import { parseLesson, parseLessonText, type ParsedLesson } from './parse-lesson.ts';
import { lessonJson } from './format/lesson-json.ts';

/** `open-page.tsx` also checks for this prefix to decide whether to load this module. */
const HEAD = '#/1/lesson/';
const MAX_SEED = 4_294_967_295;

/** Seeds to hand out in class. Every course lesson is verified on them as well as on its own. */
export const CLASS_SEEDS: readonly number[] = [1, 2, 3, 4];

export type DecodedLessonLink =
  | { readonly ok: true; readonly lesson: Lesson; readonly seed: number }
  /** `position` is the index of the first invalid character in the link. */
  | { readonly ok: false; readonly position: number; readonly reason: string };

/** Returns the URL fragment for a lesson and seed. Course lessons are referenced by id and others are embedded. */
export function encodeLessonLink(lesson: Lesson, seed: number): string {
  const { mode } = lesson.run.cluster;
  const shipped = lessonOf(lesson.id);
  const isShipped = shipped !== undefined && isBuiltIn(lesson);
  const query = [
    ...(seed === lesson.run.seed ? [] : [`seed=${seed}`]),
    ...(isShipped && mode !== shipped.run.cluster.mode ? [`mode=${mode}`] : []),
  ].join('&');
  return `${HEAD}${isShipped ? lesson.id : `~${packJson(lessonJson(lesson))}`}${query === '' ? '' : `?${query}`}`;
}

/** Returns whether a lesson is one of the course, unchanged but for its mode. */
export function isBuiltIn(lesson: Lesson): boolean {
  const shipped = lessonOf(lesson.id);
  return shipped !== undefined && JSON.stringify(inMode(shipped, lesson.run.cluster.mode)) === JSON.stringify(lesson);
}

/** Decodes a lesson link, or returns an error with its position. */
export function decodeLessonLink(link: string): DecodedLessonLink {
  const [which = '', ...query] = link.slice(HEAD.length).split('?');
  try {
    const lesson = which.startsWith('~') ? unpackLesson(which.slice(1)) : lessonOf(which);
    if (lesson === undefined)
      throw new LinkParseError(HEAD.length, `there is no lesson named ${JSON.stringify(which.slice(0, 60))}`);
    const [, seed = '', mode] = /^(.*?)(?:(?:^|&)mode=(.*))?$/s.exec(query.join('?')) ?? [];
    return {
      ok: true,
      seed: seedIn(seed, HEAD.length + which.length + 1) ?? lesson.run.seed,
      lesson: mode === undefined ? lesson : withMode(lesson, mode, link.length - mode.length),
    };
  } catch (error) {
    if (error instanceof LinkParseError) return { ok: false, position: error.position, reason: error.message };
    throw error;
  }
}

/** Reads a lesson from the text of its file, or from its link. */
export function parseLessonOrLink(source: string): ParsedLesson {
  const [link] = source.includes('{') ? [] : (/#\/1\/lesson\/\S*/.exec(source) ?? []);
  if (link === undefined) return parseLessonText(source);
  const decoded = decodeLessonLink(link);
  return decoded.ok ? decoded : { ok: false, problems: [{ place: '', reason: decoded.reason }] };
}

function unpackLesson(packed: string): Lesson {
  const start = HEAD.length + 1;
  const parsed = parseLesson(unpackJson(packed, start));
  if (parsed.ok) return parsed.lesson;
  throw new LinkParseError(start, parsed.problems.map(({ place, reason }) => `${place} ${reason}`).join('; '));
}

function withMode(lesson: Lesson, name: string, start: number): Lesson {
  const mode = modesOf(lesson).find((one) => one === name);
  if (mode === undefined)
    throw new LinkParseError(start, `this lesson runs only with mode=${modesOf(lesson).join(' or mode=')}`);
  return inMode(lesson, mode);
}

function seedIn(query: string, start: number): number | null {
  if (query === '') return null;
  const digits = /^seed=(\d{1,10})$/.exec(query)?.[1];
  if (digits === undefined || Number(digits) > MAX_SEED)
    throw new LinkParseError(start, `expected seed= followed by an integer up to ${MAX_SEED}`);
  return Number(digits);
}
