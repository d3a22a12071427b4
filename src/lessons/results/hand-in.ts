import {
  isObject,
  list,
  object,
  oneOf,
  optional,
  parseWith,
  text,
  type Parsed,
  type ParsedBy,
} from '../../scenario/format/schema.ts';
import { packJson, parsePacked } from '../../scenario/links/packed-link.ts';
import { COURSE_LIMITS } from '../own-course.ts';
import { encodeResultLink, MAX_NAME_CHARS, RESULT_HEAD, resultParser } from './result-link.ts';

const MAX_ATTEMPTS = 1000;

const handInParser = object({
  format: oneOf(1),
  name: text({ max: MAX_NAME_CHARS }),
  studentNumber: text({ max: MAX_NAME_CHARS }),
  /** The title of the course. */
  course: optional(text({ min: 1, max: COURSE_LIMITS.titleChars })),
  results: list(resultParser, MAX_ATTEMPTS, 1),
});

/** What a learner sends to the teacher: every attempt at a lesson, or at the lessons of a course. */
export type HandIn = ParsedBy<typeof handInParser>;

/** One attempt with only a name is written as a plain result, which is shorter. */
export function encodeHandIn(handIn: HandIn): string {
  const { name, studentNumber, course, results } = handIn;
  const [only] = results.length === 1 && studentNumber === '' && course === undefined ? results : [];
  return only === undefined ? RESULT_HEAD + packJson(handIn) : encodeResultLink({ ...only, name });
}

export function decodeHandIn(link: string): Parsed<HandIn> {
  const json = parsePacked(link.slice(RESULT_HEAD.length));
  if (!json.ok) return json;
  if (isObject(json.value) && 'results' in json.value) return parseWith(handInParser, json.value);
  const result = parseWith(resultParser, json.value);
  if (!result.ok) return result;
  const { name } = result.value;
  return { ok: true, value: { format: 1, name, studentNumber: '', results: [{ ...result.value, name: '' }] } };
}
