import { readdirSync, readFileSync } from 'node:fs';

const ROOT = new URL('../../', import.meta.url);

export interface TestFile {
  /** The path from the project's folder. */
  readonly path: string;
  readonly source: string;
}

/** Reads all unit test files. */
export function testFiles(): readonly TestFile[] {
  return ['src', 'examples']
    .flatMap((folder) =>
      readdirSync(new URL(folder, ROOT), { recursive: true, encoding: 'utf8' })
        .filter((path) => /\.test\.tsx?$/.test(path))
        .map((path) => `${folder}/${path.replaceAll('\\', '/')}`),
    )
    .map((path) => ({ path, source: readFileSync(new URL(path, ROOT), 'utf8') }));
}

/** Returns the paths of the test files that match a pattern, or that import a `.test-support` file which does. */
export function testFilesWith(pattern: RegExp): readonly string[] {
  return testFiles()
    .filter((file) => [file.source, ...helpersOf(file)].some((source) => pattern.test(source)))
    .map(({ path }) => path);
}

function helpersOf({ path, source }: TestFile): readonly string[] {
  const imported = source.match(/(?<=from ')\.[^']*\.test-support\.tsx?(?=';)/g) ?? [];
  return imported.map((helper) => readFileSync(new URL(helper, new URL(path, ROOT)), 'utf8'));
}
