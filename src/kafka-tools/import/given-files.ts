import type { ConfigTexts } from '../../engine/configs/config-def.ts';
import type { YamlDocument } from './read-yaml.ts';
import type { SplitInput } from './split-input.ts';

/** Returns the text of an `env_file` by its path in a Compose file, or null if it cannot be read. */
export type EnvFileReader = (reference: string) => string | null;

/** A file, or pasted text with an empty path. */
export interface GivenFile extends Omit<SplitInput, 'yaml'> {
  readonly path: string;
  readonly text: string;
  /** The readers number the lines of all files in one sequence. */
  readonly firstLine: number;
  readonly documents: readonly YamlDocument[];
  readonly isScript: boolean;
  readonly readEnvFile: EnvFileReader | undefined;
}

/** The files of one import, as a Compose file refers to them. */
export class GivenFiles {
  readonly all: readonly GivenFile[];
  readonly #byReference = new Map<string, GivenFile>();

  constructor(all: readonly GivenFile[]) {
    this.all = all;
  }

  /**
   * Returns the file whose path ends most like this one. The page knows no folders, so files with one name are handed
   * out in their order, and each of them answers to one path only.
   */
  find(reference: string): GivenFile | undefined {
    const wanted = segmentsOf(reference);
    const key = wanted.join('/');
    const [found] = this.all
      .filter((file) => this.#byReference.get(key) === file || !(this.#byReference.has(key) || this.isReferredTo(file)))
      .map((file) => ({ file, length: commonLength(segmentsOf(file.path), wanted) }))
      .filter(({ length }) => length > 0)
      .sort((a, b) => b.length - a.length);
    if (found !== undefined) this.#byReference.set(key, found.file);
    return found?.file;
  }

  /** Returns whether a file of this name was given, which is then read on its own. */
  has(reference: string): boolean {
    return this.all.some(({ path }) => baseName(path) === baseName(reference));
  }

  /** If the file that a Compose file means by this path was given, keeps `find` from handing it out for another path. */
  reserve(reference: string, from: GivenFile): void {
    const wanted = normalized(reference.startsWith('/') ? reference : `${from.path}/../${reference}`);
    const file = this.all.find(({ path }) => normalized(path) === wanted);
    if (file !== undefined) this.#byReference.set(segmentsOf(reference).join('/'), file);
  }

  isReferredTo(file: GivenFile): boolean {
    return [...this.#byReference.values()].includes(file);
  }

  /** Returns the file that has this line. */
  at(line: number): GivenFile | undefined {
    return this.all.findLast(({ firstLine }) => firstLine <= line);
  }

  /** Returns the path of the file that has this line. */
  pathAt(line: number): string {
    return this.at(line)?.path ?? '';
  }
}

export function propertiesOf({ settings }: GivenFile): ConfigTexts {
  return Object.fromEntries(settings.map(({ name, value }) => [name, value]));
}

export function baseName(path: string): string {
  return path.split(/[/\\]/).at(-1) ?? path;
}

/** Returns the parts of a path, from the last to the first. */
function segmentsOf(path: string): readonly string[] {
  return path
    .split(/[/\\]/)
    .filter((segment) => segment !== '' && segment !== '.')
    .toReversed();
}

function normalized(path: string): string {
  const segments: string[] = [];
  for (const segment of segmentsOf(path).toReversed()) {
    if (segment === '..' && segments.length > 0 && segments.at(-1) !== '..') segments.pop();
    else segments.push(segment);
  }
  return segments.join('/');
}

function commonLength(a: readonly string[], b: readonly string[]): number {
  const index = a.findIndex((segment, i) => segment !== b[i]);
  return index < 0 ? a.length : index;
}
