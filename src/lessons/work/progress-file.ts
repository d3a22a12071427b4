import * as v from 'valibot';
import { MAX_PROGRESS_CHARS, parseScenarioJson } from '../../scenario/format/parse-scenario.ts';
import {
  isObject,
  list,
  object,
  oneOf,
  optional,
  parseFailure,
  parseWith,
  text,
  type Parsed,
} from '../../scenario/format/schema.ts';
import { lessonsIn } from '../assignment.ts';
import { lessonOf } from '../course/course.ts';
import { kindOf } from '../kind.ts';
import { courseJson, parseCourse, type OwnCourse } from '../own-course.ts';
import type { LessonResult } from '../results/result-link.ts';
import { entryOf, parseEntry, type Content, type Entry } from './entries.ts';
import { answerEntries } from './first-answers.ts';
import { identityParser, isUnnamed, UNNAMED, type Identity } from './identity.ts';
import { ownLessonThatSolved } from './saved-cases.ts';
import { contentsOf, finishedIds, isWork, resultIn, type Work } from './work.ts';

/** What a learner takes to another browser. */
export interface ProgressFile {
  readonly learner: Identity;
  readonly courses: readonly OwnCourse[];
  readonly work: Work;
}

const MAX_ITEMS = 100_000;

/** A later time in a file is taken as this one, which leaves room to save newer work. It is in the year 2100. */
const MAX_TIME_MS = 4_102_444_800_000;

const progressParser = object({
  format: oneOf(1),
  learner: optional(identityParser),
  finished: list(text({ min: 1, max: 60 }), MAX_ITEMS),
  courses: list(v.unknown(), 1000),
  results: v.optional(list(text({ min: 1, max: 1_000_000 }), MAX_ITEMS), []),
  /** The other entries. They are read one by one, so that one from a later release spoils no other. */
  work: v.optional(list(v.unknown(), MAX_ITEMS), []),
});

export function progressJson({ learner, courses, work }: ProgressFile): object {
  const results = contentsOf(work, 'result').map(({ link }) => link);
  const others = work.filter(({ content }) => content.kind !== 'finished' && content.kind !== 'result');
  return {
    format: 1,
    ...(isUnnamed(learner) ? {} : { learner }),
    finished: finishedIds(work),
    courses: courses.map(courseJson),
    ...(results.length === 0 ? {} : { results }),
    ...(others.length === 0 ? {} : { work: others }),
  };
}

/** Reads a progress file. A course file counts as one without work. Ticks and results are dated from `nowMs` on. */
export function parseProgressText(source: string, nowMs: number): Parsed<ProgressFile> {
  const json = parseScenarioJson(source, MAX_PROGRESS_CHARS);
  if (!json.ok) return json;
  if (isObject(json.value) && 'lessons' in json.value) {
    const course = parseCourse(json.value);
    return course.ok ? { ok: true, value: { learner: UNNAMED, courses: [course.value], work: [] } } : course;
  }
  const progress = parseWith(progressParser, json.value);
  if (!progress.ok) return progress;
  const courses: OwnCourse[] = [];
  for (const [i, course] of progress.value.courses.map(parseCourse).entries()) {
    if (!course.ok) return parseFailure(`courses[${i}].${course.path}`, course.reason);
    courses.push(course.value);
  }
  const { learner = UNNAMED, finished, results, work } = progress.value;
  const attempts = results.map((link) => ({ kind: 'result', link }) as const);
  const undated: readonly Content[] = [...finished.map((id) => ({ kind: 'finished', id }) as const), ...attempts];
  const readable = work.length > 0 ? [] : attempts.flatMap((attempt) => resultIn(attempt) ?? []);
  const entries = [
    ...work.map(parseFileEntry).filter(isWork),
    ...undated.map((content, i) => entryOf(content, nowMs + i)),
    ...impliedWork(readable, finished, courses).map((content, i) => entryOf(content, i)),
  ];
  return { ok: true, value: { learner, courses, work: entries } };
}

/** Returns what a file without `work` implies: the first answers, and the ticks of a teacher's own solved cases. */
function impliedWork(
  results: readonly LessonResult[],
  finished: readonly string[],
  courses: readonly OwnCourse[],
): readonly Content[] {
  const lessons = courses.flatMap(lessonsIn);
  const finishedCases = results.flatMap(({ lesson: id, seed }) => {
    const lesson = lessons.find((known) => known.id === id) ?? lessonOf(id);
    const kind = lesson === undefined ? null : kindOf(lesson);
    return kind?.name === 'case' ? [{ lesson: id, alert: kind.alert, seed }] : [];
  });
  const solved = finished.flatMap((id) => ownLessonThatSolved(id, finishedCases) ?? []);
  return [...results.flatMap(answerEntries), ...solved.map((id) => ({ kind: 'finished', id }) as const)];
}

function parseFileEntry(value: unknown): Entry {
  const entry = parseEntry(JSON.stringify(value), 'progress file');
  // The time of migrated code says nothing, so that from a file does not take the place of this browser's.
  const isMigratedCode = entry.content.kind === 'code' && entry.content.origin === undefined;
  return { ...entry, atMs: isMigratedCode ? 0 : Math.min(entry.atMs, MAX_TIME_MS) };
}
