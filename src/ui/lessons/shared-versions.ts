import { finishedLesson } from '../../lessons/authoring/edit-task.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import { decodeLessonLink, encodeLessonLink, isBuiltIn } from '../../lessons/lesson-link.ts';
import { integer, nullable, object, oneOf, text, type ParsedBy } from '../../scenario/format/schema.ts';
import { parseLine, readLines, writeLines } from './stored-lines.ts';

/** Versions outlast their draft, so that its results can still be marked. */
const KEY = 'highwater.shared-versions';

const entryParser = object({
  format: oneOf(1),
  id: text({ min: 1, max: 60 }),
  /** Null for the version that the editor first opened. */
  sharedMs: nullable(integer({ min: 0, max: Number.MAX_SAFE_INTEGER })),
  link: text({ max: 1_000_000 }),
});

export interface SharedVersion {
  readonly lesson: Lesson;
  readonly sharedMs: number | null;
}

/** Returns the kept versions of one lesson or of all, newest first. */
export function sharedVersions(id?: string): readonly SharedVersion[] {
  return entriesOf(id)
    .toReversed()
    .flatMap(({ link, sharedMs }) => {
      const decoded = decodeLessonLink(link);
      return decoded.ok ? [{ lesson: decoded.lesson, sharedMs }] : [];
    });
}

/** Keeps these lessons as they are now, except unchanged built-in ones. Returns false if the browser did not store them. */
export function keepVersions(lessons: readonly Lesson[], sharedMs: number | null = Date.now()): boolean {
  const kept = new Set(entriesOf().flatMap((entry) => (entry.sharedMs === null ? [] : [entry.link])));
  const own = lessons
    .filter((lesson) => !isBuiltIn(lesson))
    .map((lesson) => ({ format: 1, id: lesson.id, sharedMs, link: encodeLessonLink(lesson, lesson.run.seed) }))
    .filter(({ link }) => decodeLessonLink(link).ok);
  const added = own.filter(({ link }) => !kept.has(link)).map((entry) => JSON.stringify(entry));
  return own.length === 0 || writeLines(KEY, [...readLines(KEY), ...added]);
}

/** Keeps a lesson before its first edit, because an earlier release or another browser may have shared it. */
export function keepFirstVersion(draft: Lesson): void {
  if (entriesOf(draft.id).length === 0) keepVersions([finishedLesson(draft)], null);
}

function entriesOf(id?: string): readonly ParsedBy<typeof entryParser>[] {
  return readLines(KEY)
    .flatMap((line) => parseLine(entryParser, line) ?? [])
    .filter((entry) => id === undefined || entry.id === id);
}
