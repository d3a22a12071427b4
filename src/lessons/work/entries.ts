import { unreachable } from '../../engine/kernel/assert.ts';
import { hashString } from '../../engine/kernel/hash.ts';
import {
  integer,
  nullable,
  object,
  oneOf,
  optional,
  parseWith,
  tagged,
  text,
  type ParsedBy,
} from '../../scenario/format/schema.ts';
import { sortedJson } from '../format/lesson-json.ts';
import { ALERT_NAMES } from '../format/lesson.ts';
import { attemptParser, HINT_COUNT } from '../on-call/attempt.ts';
import { codeParser } from '../parse-exercise.ts';
import { identityParser } from './identity.ts';

const unsigned = integer({ min: 0, max: 4_294_967_295 });
const timeMs = integer({ min: 0, max: Number.MAX_SAFE_INTEGER });
const lesson = text({ min: 1, max: 60 });
const mode = oneOf('zookeeper', 'kraft');
const anyText = text({ max: Infinity });

const contentParser = tagged(
  'a kind of work',
  {
    /** The learner to whom the record belongs. */
    owner: object({ kind: oneOf('owner'), identity: identityParser }),
    /** The record with the newest of these entries is the open one. */
    opened: object({ kind: oneOf('opened') }),
    /** A tick on the course map. `id` names a lesson, or a solved cause of an on-call case. */
    finished: object({ kind: oneOf('finished'), id: lesson }),
    /** A finished attempt. Its link is decoded only when it is used, so that one from a later release is kept. */
    result: object({ kind: oneOf('result'), link: anyText }),
    /** The furthest attempt at a guided lesson before its end. */
    unfinished: object({
      kind: oneOf('unfinished'),
      lesson,
      link: anyText,
      goalCount: unsigned,
      answerCount: unsigned,
    }),
    /** The first answer to a question or prediction, or null if it was skipped. */
    firstAnswer: object({
      kind: oneOf('firstAnswer'),
      lesson,
      fingerprint: unsigned,
      mode,
      /** The index in a result's `answers`. */
      position: unsigned,
      questionHash: optional(unsigned),
      answer: nullable(unsigned),
    }),
    code: object({
      kind: oneOf('code'),
      lesson,
      code: codeParser,
      /** The version and run of the exercise. Migrated code lacks it, and has no true time, so none replaces another. */
      origin: optional(object({ fingerprint: unsigned, seed: unsigned, mode })),
    }),
    /** The hints of an exercise are apart from its code, so that asking for one never replaces code. */
    hints: object({ kind: oneOf('hints'), lesson, count: unsigned }),
    case: object({
      kind: oneOf('case'),
      lesson,
      alert: oneOf(...ALERT_NAMES),
      seed: unsigned,
      /** Tells the attempts at one seed apart, so that one never replaces another. */
      attemptId: timeMs,
      engineVersion: unsigned,
      fingerprint: optional(unsigned),
      hints: integer({ min: 0, max: HINT_COUNT }),
      attempt: attemptParser,
    }),
    /** Stored text that is damaged or from a later release. `source` is where it was found. */
    unreadable: object({ kind: oneOf('unreadable'), source: anyText, text: anyText }),
  },
  'kind',
);

const entryParser = object({ format: oneOf(1), atMs: timeMs, content: contentParser });

/** One piece of a learner's work. */
export type Content = ParsedBy<typeof contentParser>;
export type ContentOf<Kind extends Content['kind']> = Extract<Content, { readonly kind: Kind }>;

/** A piece of work with the time at which it was saved, as storage and the progress file hold it. */
export type Entry = ParsedBy<typeof entryParser>;

export function entryOf(content: Content, atMs: number): Entry {
  return { format: 1, atMs, content };
}

/** Reads an entry. Anything else becomes an `unreadable` entry, which a later release tries to read again. */
export function parseEntry(json: string, source: string): Entry {
  const entry = tryParseEntry(json) ?? entryOf({ kind: 'unreadable', source, text: json }, 0);
  return entry.content.kind === 'unreadable' ? (tryParseEntry(entry.content.text) ?? entry) : entry;
}

function tryParseEntry(json: string): Entry | null {
  const parsed = parseWith(entryParser, parseJsonOrNull(json));
  return parsed.ok ? parsed.value : null;
}

export function parseJsonOrNull(json: string): unknown {
  try {
    return JSON.parse(json);
  } catch {
    // The callers keep such a text as an `unreadable` entry.
    return null;
  }
}

/** Returns an entry's place in a record. Entries in different slots never replace each other. */
export function slotOf(content: Content): string {
  switch (content.kind) {
    case 'owner':
    case 'opened':
      return content.kind;
    case 'finished':
      return `finished.${content.id}`;
    case 'result':
      return `result.${digestOf(content.link)}`;
    case 'unfinished':
    case 'hints':
      return `${content.kind}.${content.lesson}`;
    case 'firstAnswer':
      return `firstAnswer.${content.lesson}.${content.fingerprint}.${content.position}`;
    case 'code':
      return `code.${content.lesson}.${content.origin?.fingerprint ?? digestOf(sortedJson(content.code))}`;
    case 'case':
      return `case.${content.lesson}.${content.alert}.${content.seed}.${content.attemptId}`;
    case 'unreadable':
      return `unreadable.${digestOf(content.source + content.text)}`;
    default:
      return unreachable(content);
  }
}

/** Returns whether an entry replaces the one in its slot. Tabs, imports and the migration all merge by this rule. */
export function replaces(incoming: Entry, existing: Entry): boolean {
  const [newRank, oldRank] = [rankOf(incoming), rankOf(existing)];
  const differing = newRank.findIndex((value, i) => value !== oldRank[i]);
  return differing >= 0 && (newRank[differing] ?? 0) > (oldRank[differing] ?? 0);
}

/** Returns the numbers by which the entries of one slot are compared, most significant first. The greater one stays. */
function rankOf({ content, atMs }: Entry): readonly number[] {
  switch (content.kind) {
    case 'owner':
    case 'opened':
    case 'code':
      return [atMs];
    case 'case':
      return [Number(content.attempt.isOver), content.attempt.steps.length, atMs];
    case 'finished':
    case 'result':
    case 'firstAnswer':
    case 'unreadable':
      return [-atMs];
    case 'unfinished':
      return [content.goalCount, content.answerCount, atMs];
    case 'hints':
      return [content.count];
    default:
      return unreachable(content);
  }
}

/** Returns a short name for a text. It joins two hashes, because a collision would drop an entry. */
export function digestOf(source: string): string {
  return [source, `${source.length} ${source}`].map((part) => (hashString(part) >>> 0).toString(36)).join('-');
}
