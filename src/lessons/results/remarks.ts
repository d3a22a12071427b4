import type { Lesson } from '../format/lesson.ts';
import { isCorrected, type KeyOutcome } from './answer-key.ts';
import type { ClassResults, ResultRow } from './class-results.ts';
import type { Marks } from './marks.ts';
import { roundedNumberIn } from './student-number.ts';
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

/** Says which student numbers of a row were rounded by a spreadsheet. */
export function remarksOnNumber({ handIn, sender }: ResultRow, words: TableWords): readonly string[] {
  const inLink = handIn?.ok === true ? roundedNumberIn(handIn.value.studentNumber) : '';
  return [
    ...(sender.roundedNumber === '' ? [] : [words.roundedBeside(sender.roundedNumber)]),
    ...(inLink === '' ? [] : [words.roundedInLink(inLink)]),
  ];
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
    ...(attempt.version === 'other' ? [words.otherVersion(points, maxPoints)] : []),
    ...remarksOnKeys(attempt.keys, words),
    ...verdict.remarks.map((remark) => words[remark]),
  ];
}

function remarksOnKeys(keys: readonly KeyOutcome[], words: TableWords): readonly string[] {
  const numbersWith = (wanted: KeyOutcome): readonly number[] =>
    keys.flatMap((key, i) => (key === wanted ? [i + 1] : []));
  const [doubtful, kept] = [numbersWith('correctedInDoubt'), numbersWith('kept')];
  return [
    ...(keys.some(isCorrected) ? [words.correctedAnswers] : []),
    ...(doubtful.length === 0 ? [] : [words.doubtfulCorrections(doubtful)]),
    ...(kept.length === 0 ? [] : [words.keptAnswers(kept)]),
  ];
}

export function quoteOtherLines({ otherLines }: ClassResults): readonly string[] {
  return otherLines.map(({ line, text }) => `${line}: ${text.slice(0, MAX_QUOTED_CHARS)}`);
}
