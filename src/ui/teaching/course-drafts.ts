import { COURSE_LIMITS } from '../../lessons/own-course.ts';
import { list, object, oneOf, text, type ParsedBy } from '../../scenario/format/schema.ts';
import { readStored, readStoredList, writeStored } from '../lessons/local-storage.ts';
import { parseLine, readLines, writeLines } from '../lessons/stored-lines.ts';

const KEY = 'highwater.course-drafts';

/** Earlier releases stored a single course under these keys. */
const SINGLE = { title: 'highwater.course-draft.title', lessons: 'highwater.course-draft.lessons' } as const;

const draftParser = object({
  format: oneOf(1),
  id: text({ min: 1, max: 60 }),
  title: text({ max: COURSE_LIMITS.titleChars }),
  lessonIds: list(text({ min: 1, max: 60 }), COURSE_LIMITS.lessons),
});

export type CourseDraft = ParsedBy<typeof draftParser>;

/** Returns the teacher's courses, with the last edited first. */
export function listCourseDrafts(): readonly CourseDraft[] {
  return allLines().flatMap((line) => parseLine(draftParser, line) ?? []);
}

/** Saves a course, or deletes it for null. Returns false if the browser did not store the change. */
export function saveCourseDraft(id: string, draft: CourseDraft | null): boolean {
  const others = allLines().filter((line) => parseLine(draftParser, line)?.id !== id);
  const isSaved = writeLines(KEY, [...(draft === null ? [] : [JSON.stringify(draft)]), ...others]);
  if (isSaved) for (const key of Object.values(SINGLE)) writeStored(key, null);
  return isSaved;
}

function allLines(): readonly string[] {
  const lines = readLines(KEY);
  const single: CourseDraft = {
    format: 1,
    id: 'single',
    title: readStored(SINGLE.title) ?? '',
    lessonIds: readStoredList(SINGLE.lessons),
  };
  return lines.length > 0 || (single.title === '' && single.lessonIds.length === 0) ? lines : [JSON.stringify(single)];
}
