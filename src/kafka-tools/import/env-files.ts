import type { ConfigTexts } from '../../engine/configs/config-def.ts';
import { propertiesOf, type GivenFiles } from './given-files.ts';
import { textAt } from './read-yaml.ts';
import { splitInput } from './split-input.ts';
import { interpolate, type Variables } from './variables.ts';

export interface EnvFileEntry {
  readonly path: string;
  readonly isOptional: boolean;
}

/** Parses a service's `env_file`: a path, or a list of paths and of objects with a path. */
export function envFileEntries(value: unknown): readonly EnvFileEntry[] {
  return [value ?? []].flat().map((entry) => ({
    path: textAt(entry) || textAt(entry, 'path'),
    isOptional: textAt(entry, 'required') === 'false',
  }));
}

/**
 * Returns the variables of an `env_file` that the Compose file with this line names, or null if it is missing. A given
 * file with that path comes first, then the file in the Compose file's folder, and then a given file with the same name.
 */
export function envFileVariables(files: GivenFiles, path: string, line: number): ConfigTexts | null {
  const given = files.hasPath(path) ? files.find(path) : undefined;
  if (given !== undefined) return propertiesOf(given);
  const text = files.at(line)?.readEnvFile?.(path) ?? null;
  const file = text === null ? files.find(path) : splitInput(text, line);
  return file === undefined ? null : propertiesOf(file);
}

/** Replaces the variables in the entries of env files. An entry may use those before it. */
export function interpolatedInOrder(entries: readonly (readonly [string, string])[], outer: Variables): Variables {
  const [known, own] = [new Map(outer), new Map<string, string>()];
  for (const [name, text] of entries) {
    // A given file is among the outer variables too, but an entry cannot be its own source.
    if (known.get(name) === text) known.delete(name);
    const value = interpolate(text, known, 'compose');
    known.set(name, value);
    own.set(name, value);
  }
  return own;
}
