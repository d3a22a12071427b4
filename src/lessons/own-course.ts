import * as v from 'valibot';
import {
  list,
  object,
  oneOf,
  parseFailure,
  parseWith,
  text,
  type Parsed,
  isObject,
} from '../scenario/format/schema.ts';
import { packJson, parsePacked } from '../scenario/links/packed-link.ts';
import { lessonOf } from './course/course.ts';
import type { CoursePath } from './course/paths.ts';
import { lessonJson, NO_TEXT } from './format/lesson-json.ts';
import type { Lesson } from './format/lesson.ts';
import { parseLesson } from './parse-lesson.ts';
import { inOneLanguage } from '../engine/kernel/language.ts';
import { parseScenarioJson } from '../scenario/format/parse-scenario.ts';

/** A teacher's ordered list of lessons. A string is the id of a built-in one. */
export interface OwnCourse {
  readonly title: string;
  readonly lessons: readonly (string | Lesson)[];
}

export const COURSE_HEAD = '#/1/course/';
export const COURSE_LIMITS = { titleChars: 100, lessons: 100 } as const;

const courseParser = object({
  format: oneOf(1),
  title: text({ min: 1, max: COURSE_LIMITS.titleChars }),
  lessons: list(v.unknown(), COURSE_LIMITS.lessons, 1),
});

export function courseJson({ title, lessons }: OwnCourse): object {
  return { format: 1, title, lessons: lessons.map((one) => (typeof one === 'string' ? one : lessonJson(one))) };
}

export function parseCourse(value: unknown): Parsed<OwnCourse> {
  const course = parseWith(courseParser, value);
  if (!course.ok) return course;
  const lessons: (string | Lesson)[] = [];
  for (const [i, entry] of course.value.lessons.entries()) {
    const parsed = typeof entry === 'string' ? { ok: true as const, lesson: entry } : parseLesson(entry);
    if (!parsed.ok)
      return parseFailure(`lessons[${i}]`, parsed.problems.map(({ place, reason }) => `${place} ${reason}`).join('; '));
    if (typeof entry === 'string' && lessonOf(entry) === undefined)
      return parseFailure(`lessons[${i}]`, `there is no lesson named ${JSON.stringify(entry.slice(0, 60))}`);
    if (lessons.map(idOf).includes(idOf(parsed.lesson)))
      return parseFailure(`lessons[${i}]`, 'has the id of an earlier lesson');
    lessons.push(parsed.lesson);
  }
  return { ok: true, value: { title: course.value.title, lessons } };
}

/** Parses a course file, or returns null for a text that is not meant as one. */
export function parseCourseText(source: string): Parsed<OwnCourse> | null {
  const json = parseScenarioJson(source);
  return json.ok && isObject(json.value) && 'lessons' in json.value ? parseCourse(json.value) : null;
}

export function encodeCourseLink(course: OwnCourse): string {
  return COURSE_HEAD + packJson(courseJson(course));
}

export function decodeCourseLink(link: string): Parsed<OwnCourse> {
  const json = parsePacked(link.slice(COURSE_HEAD.length));
  return json.ok ? parseCourse(json.value) : json;
}

/** Returns the course as a path. A newer link with the same title replaces it. */
export function pathOfCourse({ title, lessons }: OwnCourse): CoursePath {
  return {
    id: `own:${title}`,
    title: inOneLanguage(title),
    kind: 'lesson',
    chapters: [],
    summary: NO_TEXT,
    lessonIds: lessons.map(idOf),
    own: lessons.filter((one) => typeof one !== 'string'),
  };
}

function idOf(entry: string | Lesson): string {
  return typeof entry === 'string' ? entry : entry.id;
}
