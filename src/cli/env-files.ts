import { existsSync, realpathSync, statSync } from 'node:fs';
import { dirname, isAbsolute, relative, resolve, sep } from 'node:path';
import { UsageError } from '../kafka-tools/output.ts';
import { readTextFile } from './text-file.ts';

/**
 * Returns the text of an `env_file`, or null unless it is a text file within the Compose file's folder. A Compose file may
 * come from a stranger, so neither its paths nor symbolic links may lead out of that folder.
 */
export function readEnvFile(composePath: string, reference: string): string | null {
  if (composePath === '-') return null;
  const folder = dirname(resolve(composePath));
  const path = resolve(folder, reference);
  if (!isWithin(folder, path) || !existsSync(path)) return null;
  const target = realpathSync(path);
  if (!isWithin(realpathSync(folder), target) || !statSync(target).isFile()) return null;
  try {
    return readTextFile(target);
  } catch (error) {
    // The file may belong to a service that is not imported. If it is needed, the import names it as missing.
    if (error instanceof UsageError) return null;
    throw error;
  }
}

function isWithin(folder: string, path: string): boolean {
  const route = relative(folder, path);
  return !isAbsolute(route) && route.split(sep)[0] !== '..';
}
