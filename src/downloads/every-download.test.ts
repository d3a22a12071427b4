import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

/** The page's source without white space, so that the patterns do not depend on line breaks. */
const SOURCES = globSync(['src/*.{ts,tsx}', 'src/{runtime,lessons,kafka-tools,app,ui}/**/*.{ts,tsx}'])
  .map((path) => path.replaceAll('\\', '/'))
  .filter((path) => !/\.test(-support)?\.tsx?$/.test(path))
  .map((path) => ({ path, code: readFileSync(path, 'utf8').replaceAll(/\s/g, '') }));

const RETRIED_IMPORT = /(download\(\(\)=>|lazy(Component|Code)(<[^(]*>)?\(async\(\)=>\(await)import\(/g;

/** These files have imports that offer Retry in another way, or whose failure the user need not know of. */
const EXCEPTIONS = {
  'src/open-page.tsx': 'The scenario catalog calls download.',
  'src/runtime/run-worker/serve-run.ts': 'It preloads, and reports a failed run even without its link.',
  'src/ui/app/mount.tsx': 'The page prints as it is without the print sheet.',
  'src/ui/code/lazy-chunks.ts': 'Several lazy components share the import.',
  'src/ui/i18n/dictionary.ts': 'loadStrings and the lazy components call download.',
  'src/ui/on-call/lazy-chunks.ts': 'Several lazy components share the import.',
};

test('every lazy import of the page offers Retry', () => {
  const others = SOURCES.filter(({ code }) => /import\('/.test(code.replaceAll(RETRIED_IMPORT, '')));
  expect(others.map(({ path }) => path).toSorted()).toEqual(Object.keys(EXCEPTIONS));
});

test('every Worker of the page offers Retry', () => {
  const spawns = SOURCES.flatMap(({ path, code }) =>
    Array.from(code.matchAll(/(newRetriedWorker\(\(\)=>)?newWorker\(/g), ([, retried]) => ({ path, retried })),
  );
  expect(spawns.length).toBeGreaterThan(5);
  expect(spawns.filter(({ retried }) => retried === undefined)).toEqual([]);
});
