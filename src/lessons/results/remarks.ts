import type { Lesson } from '../format/lesson.ts';
import type { ClassResults, ResultRow } from './class-results.ts';
import type { Marks } from './marks.ts';
import type { TableWords } from './table-words.ts';

const MAX_QUOTED_CHARS = 100;

/** Says why a link, or a part of it, does not count for these lessons. */
export function remarksOnLink(
  { handIn, repeatsLine }: ResultRow,
  lessons: readonly Lesson[],
  words: TableWords,
): readonly string[] {
  if (handIn === null) return [words.notResult];
  if (!handIn.ok) return [handIn.path === '' ? words.damaged : words.unreadable(`${handIn.path} ${handIn.reason}`)];
  const { name, studentNumber, course, results } = handIn.value;
  if (repeatsLine !== null) return [words.repeated(repeatsLine, name || studentNumber)];
  const ids = [...new Set(results.map(({ lesson }) => lesson))];
  const others = ids.filter((id) => !lessons.some((lesson) => lesson.id === id));
  if (others.length === 0) return [];
  if (others.length < ids.length) return [words.someOtherLessons(others.length)];
  return [course === undefined ? words.otherLesson(others.join(', ')) : words.onlyOtherLessons(course)];
}

/** Returns what a teacher should know about an attempt. */
export function remarksOnAttempt(
  { attempt, points, maxPoints }: Marks,
  { verdicts }: ClassResults,
  words: TableWords,
): readonly string[] {
  const verdict = verdicts.get(attempt);
  if (verdict === undefined) return [words.notVerified];
  if (verdict.kind !== 'replayed')
    return [verdict.kind === 'failed' ? words.failed(verdict.message) : words.changedLesson];
  return [
    ...{ assigned: [], corrected: [words.correctedAnswers], other: [words.otherVersion(points, maxPoints)] }[
      attempt.version
    ],
    ...verdict.remarks.map((remark) => words[remark]),
  ];
}

export function quoteOtherLines({ otherLines }: ClassResults): readonly string[] {
  return otherLines.map(({ line, text }) => `${line}: ${text.slice(0, MAX_QUOTED_CHARS)}`);
}
