import { decodeResultLink, encodeResultLink, type LessonResult } from '../../lessons/results/result-link.ts';
import { readLines, writeLines } from './stored-lines.ts';
import { readStored, writeStored } from './local-storage.ts';

/** Results are stored as their links, which every later version opens. */
const KEY = 'highwater.results';
const UNFINISHED_PREFIX = 'highwater.unfinished.';

/** Returns the links of all finished attempts, oldest first, including any that cannot be read. */
export function storedResultLinks(): readonly string[] {
  return readLines(KEY);
}

export function storedResults(): { readonly results: readonly LessonResult[]; readonly unreadableCount: number } {
  const decoded = storedResultLinks().map(decodeResultLink);
  const results = decoded.flatMap((result) => (result.ok ? [result.value] : []));
  return { results, unreadableCount: decoded.length - results.length };
}

/** Returns false if the results last only as long as the page. */
export function storeResults(links: readonly string[]): boolean {
  return writeLines(KEY, [...storedResultLinks(), ...links]);
}

export function deleteResults(lessonIds: readonly string[]): void {
  const isKept = (link: string): boolean => {
    const result = decodeResultLink(link);
    return !result.ok || !lessonIds.includes(result.value.lesson);
  };
  writeLines(KEY, storedResultLinks().filter(isKept));
  for (const id of lessonIds) writeStored(UNFINISHED_PREFIX + id, null);
}

/** Returns the furthest that the learner has come in a task without finishing it. */
export function unfinishedResult(lessonId: string): LessonResult | null {
  const result = decodeResultLink(readStored(UNFINISHED_PREFIX + lessonId) ?? '');
  return result.ok ? result.value : null;
}

export function storeUnfinished(result: LessonResult): void {
  if (result.goalsUs.length >= (unfinishedResult(result.lesson)?.goalsUs.length ?? 0))
    writeStored(UNFINISHED_PREFIX + result.lesson, encodeResultLink(result));
}
