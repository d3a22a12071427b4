import { decodeResultLink, type LessonResult } from '../../lessons/results/result-link.ts';
import { readLines, writeLines } from './stored-lines.ts';

/** Results are stored as their links, which every later version opens. */
const KEY = 'highwater.results';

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
}
