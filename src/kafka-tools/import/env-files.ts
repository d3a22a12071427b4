import type { ConfigTexts } from '../../engine/configs/config-def.ts';
import { splitLines } from '../../scenario/format/saved-text.ts';
import type { GivenFiles } from './given-files.ts';
import { textAt, valueAt, type YamlDocument } from './read-yaml.ts';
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
 * file of that name replaces the one in the Compose file's folder. The values are not yet interpolated.
 */
export function envFileVariables(files: GivenFiles, path: string, line: number): ConfigTexts | null {
  const text = files.find(path)?.text ?? files.at(line)?.readEnvFile?.(path) ?? null;
  if (text === null) return null;
  const lines = splitLines(text);
  return Object.fromEntries(
    splitInput(text, 0).settings.map(({ name, value, line: index }) => {
      const isLiteral = /^[^=]*=\s*'/.test(lines[index] ?? '');
      return [name, isLiteral ? value.replaceAll('$', () => '$$') : value];
    }),
  );
}

/**
 * Matches the given files to the `env_file` entries, and returns the variables of `.env` if it is one of them. Compose
 * also uses those in the Compose file itself.
 */
export function prepareEnvFiles(services: readonly YamlDocument[], files: GivenFiles): Variables {
  const entries = services.flatMap(({ value, line }) =>
    envFileEntries(valueAt(value, 'env_file')).map(({ path }) => ({ path, line })),
  );
  for (const { path, line } of entries) {
    const from = files.at(line);
    // Only the command knows the folders of its files.
    if (from?.readEnvFile !== undefined) files.reserve(path, from);
  }
  const dotEnv = entries.find(({ path }) => path === '.env' || path === './.env');
  if (dotEnv === undefined || files.at(dotEnv.line)?.readEnvFile === undefined) return new Map();
  return interpolatedInOrder(Object.entries(envFileVariables(files, dotEnv.path, dotEnv.line) ?? {}), new Map());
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
