import { readStored, writeStored } from './local-storage.ts';

/** The lists that could not be stored. They last as long as the page. */
const unsaved = new Map<string, readonly string[]>();

/** Reads a list with one entry on each line, in which a damaged or newer entry spoils no other and is kept. */
export function readLines(key: string): readonly string[] {
  return unsaved.get(key) ?? (readStored(key) ?? '').split('\n').filter((line) => line !== '');
}

/** Stores each different line once. Returns false if storage is denied or full. */
export function writeLines(key: string, lines: readonly string[]): boolean {
  const distinct = [...new Set(lines)];
  const isSaved = writeStored(key, distinct.join('\n'));
  if (isSaved) unsaved.delete(key);
  else unsaved.set(key, distinct);
  return isSaved;
}
