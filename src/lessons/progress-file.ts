import * as v from 'valibot';
import { parseScenarioJson } from '../scenario/format/parse-scenario.ts';
import {
  isObject,
  list,
  object,
  oneOf,
  parseFailure,
  parseWith,
  text,
  type Parsed,
} from '../scenario/format/schema.ts';
import { courseJson, parseCourse, type OwnCourse } from './own-course.ts';

/** What a learner takes to another browser. */
export interface LearnerProgress {
  readonly finished: readonly string[];
  readonly courses: readonly OwnCourse[];
  /** The link of each finished attempt. They are validated when they are used, so that one that cannot be read is kept. */
  readonly results: readonly string[];
}

const progressParser = object({
  format: oneOf(1),
  finished: list(text({ min: 1, max: 60 }), 10_000),
  courses: list(v.unknown(), 1000),
  results: v.optional(list(text({ min: 1, max: 1_000_000 }), 10_000), []),
});

export function progressJson({ finished, courses, results }: LearnerProgress): object {
  return { format: 1, finished, courses: courses.map(courseJson), ...(results.length === 0 ? {} : { results }) };
}

/** Reads a progress file. A course file counts as one in which nothing is finished. */
export function parseProgressText(source: string): Parsed<LearnerProgress> {
  const json = parseScenarioJson(source);
  if (!json.ok) return json;
  if (isObject(json.value) && 'lessons' in json.value) {
    const course = parseCourse(json.value);
    return course.ok ? { ok: true, value: { finished: [], courses: [course.value], results: [] } } : course;
  }
  const progress = parseWith(progressParser, json.value);
  if (!progress.ok) return progress;
  const courses: OwnCourse[] = [];
  for (const [i, course] of progress.value.courses.map(parseCourse).entries()) {
    if (!course.ok) return parseFailure(`courses[${i}].${course.path}`, course.reason);
    courses.push(course.value);
  }
  return { ok: true, value: { finished: progress.value.finished, courses, results: progress.value.results } };
}
