import { parseImport } from '../../app/files/parse-import.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import { readDescription, type DescriptionResult } from './read-description.ts';
import { noteStrings } from './note-strings.ts';

export function readText(text: string): DescriptionResult {
  return readDescription([{ name: '', text }]);
}

/** Imports a paste, or texts by file name. Returns the scenario with its English notes, or throws the error. */
export function importTexts(input: string | Readonly<Record<string, string>>): Scenario & { readonly notes: string } {
  const sources = typeof input === 'string' ? input : Object.entries(input).map(([name, text]) => ({ name, text }));
  const result = parseImport(sources, { withProducers: true });
  if (!result.ok)
    throw new Error(`${result.file ?? ''}:${result.place?.kind === 'line' ? result.place.line : ''}: ${result.reason}`);
  return { ...result.run.scenario, notes: result.notes.map((note) => noteStrings(note).en).join('\n') };
}
