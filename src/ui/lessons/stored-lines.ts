import { readStored, writeStored } from './local-storage.ts';
import { parseWith, type Parser } from '../../scenario/format/schema.ts';
import { parseScenarioJson } from '../../scenario/format/parse-scenario.ts';

/** The lists that could not be stored. They last as long as the page. */
const unsaved = new Map<string, { readonly lines: readonly string[]; readonly replaced: readonly string[] }>();

/** Reads a list with one entry on each line, in which a damaged or newer entry spoils no other and is kept. */
export function readLines(key: string): readonly string[] {
  const { lines = [], replaced = [] } = unsaved.get(key) ?? {};
  return [...lines, ...linesInStorage(key).filter((line) => !replaced.includes(line))];
}

/** Stores each different line once. Returns false if storage is denied or full. */
export function writeLines(key: string, lines: readonly string[]): boolean {
  const distinct = [...new Set(lines)];
  const isSaved = writeStored(key, distinct.join('\n'));
  if (isSaved) unsaved.delete(key);
  else unsaved.set(key, { lines: distinct, replaced: linesInStorage(key) });
  return isSaved;
}

function linesInStorage(key: string): readonly string[] {
  return (readStored(key) ?? '').split('\n').filter((line) => line !== '');
}

/** Returns the value on a line of JSON, or null if this version cannot read it. */
export function parseLine<T>(parser: Parser<T>, line: string): T | null {
  const json = parseScenarioJson(line);
  const parsed = json.ok ? parseWith(parser, json.value) : json;
  return parsed.ok ? parsed.value : null;
}
