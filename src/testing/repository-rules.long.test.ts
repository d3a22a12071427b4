import { readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, extname, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { engineFindings } from './source-rules.ts';

/** Repository rules that the linter cannot express. Each test first shows that its rule can fail. */

const ROOT = join(dirname(fileURLToPath(import.meta.url)), '../..');
const THIS = relative(ROOT, fileURLToPath(import.meta.url));
/** Generated or recorded files. */
const GENERATED = [
  'src/engine/protocol/generated',
  'src/engine/configs/generated',
  'src/testing/goldens',
  'src/testing/goldens-kraft',
  'src/testing/released/c74dcc64',
  'src/testing/released/9c408ad2',
  'src/testing/released/cb820da6',
  'src/testing/released/f7a3ddf0',
  'src/engine/protocol/spec',
];

function filesUnder(folder: string): string[] {
  const found: string[] = [];
  for (const name of readdirSync(join(ROOT, folder)).toSorted()) {
    const path = `${folder}/${name}`;
    if (GENERATED.includes(path)) continue;
    if (statSync(join(ROOT, path)).isDirectory()) found.push(...filesUnder(path));
    else found.push(path);
  }
  return found;
}

const FILES = ['src', 'e2e', 'bench', 'scripts', '.ci'].flatMap(filesUnder).filter((path) => path !== THIS);
const SOURCES = FILES.filter((path) => ['.ts', '.tsx', '.mjs', '.cjs'].includes(extname(path)));
const TEXTS = FILES.filter((path) =>
  ['.ts', '.tsx', '.mjs', '.cjs', '.md', '.css', '.html', '.json', ''].includes(extname(path)),
);
const read = (path: string): string => readFileSync(join(ROOT, path), 'utf8');
const isTest = (path: string): boolean => /\.test(-support)?\.tsx?$/.test(path);

/** Markers of unfinished work or disabled checks. */
const UNFINISHED = /\b(TODO|FIXME|XXX|HACK)\b|@ts-(ignore|expect-error|nocheck)|(eslint|oxlint)-disable/;
/** Machine-specific paths. The exceptions are paths that Kafka and its Docker images define. */
const MACHINE_PATH =
  /(?<![\w.*])\/(work|home|root|Users|mnt(?!\/shared\/config))\/[\w.-]|(?<![\w.])\/tmp\/(?!kafka-logs|kraft-combined-logs|zookeeper)/;

function linesMatching(paths: readonly string[], pattern: RegExp): string[] {
  return paths.flatMap((path) =>
    read(path)
      .split('\n')
      .flatMap((line, i) => (pattern.test(line) ? [`${path}:${i + 1}: ${line.trim().slice(0, 120)}`] : [])),
  );
}

describe('every file', () => {
  test('there are files to check', () => {
    expect(SOURCES.length).toBeGreaterThan(100);
    expect(SOURCES.filter((path) => path.startsWith('src/engine/')).length).toBeGreaterThan(50);
  });

  test('has no marker of unfinished work and disables no check', () => {
    for (const bad of ['// TODO: later', '// @ts-ignore', '/* oxlint-disable */', 'FIXME'])
      expect(bad).toMatch(UNFINISHED);
    expect(linesMatching(TEXTS, UNFINISHED)).toEqual([]);
  });

  test('contains no machine-specific path', () => {
    for (const bad of ['see /mnt/disk', "'/home/me/x'", '/tmp/out.json', '(/root/.npm)'])
      expect(bad).toMatch(MACHINE_PATH);
    for (const good of ['/tmp/kafka-logs', '/brokers/ids', 'src/runtime/workers/x.ts', '/usr/bin/chromium'])
      expect(good).not.toMatch(MACHINE_PATH);
    expect(linesMatching(TEXTS, MACHINE_PATH)).toEqual([]);
  });

  test('has a name in kebab case, or PascalCase for a component', () => {
    const odd = SOURCES.filter((path) => {
      const name = basename(path).replace(/(\.(long\.test|long\.spec|test|spec|test-support|config|d))?\.[a-z]+$/, '');
      return !/^[a-z0-9]+(-[a-z0-9]+)*$/.test(name) && !(path.endsWith('.tsx') && /^[A-Z][A-Za-z0-9]*$/.test(name));
    });
    expect(odd).toEqual([]);
  });
});

describe('the lock file', () => {
  test('lists the optional packages of every platform, so that a fresh clone installs anywhere', () => {
    const { packages } = JSON.parse(read('package-lock.json')) as {
      packages: Record<string, { optionalDependencies?: Record<string, string> }>;
    };
    const lacking = Object.entries(packages).flatMap(([path, one]) =>
      Object.keys(one.optionalDependencies ?? {}).flatMap((name) =>
        Object.keys(packages).some((other) => other.endsWith(`node_modules/${name}`)) ? [] : [`${path}: ${name}`],
      ),
    );
    expect(Object.keys(packages).length).toBeGreaterThan(100);
    expect(lacking).toEqual([]);
  });
});

describe('the engine', () => {
  const engine = SOURCES.filter(
    (path) => path.startsWith('src/engine/') && !isTest(path) && !path.startsWith('src/engine/protocol/generate/'),
  );

  test.each([
    ['for (const key in table) use(key);', 'for-in: the order is not chosen'],
    ['export const x = 2 ** 3;', 'the operator **'],
    ['export const x = Math.random();', 'Math.random'],
    ['export const x = Math.sqrt(2);', 'Math.sqrt'],
    ['export const x = Date.now();', 'Date'],
    ['export const x = new Date(0);', 'Date'],
    ['export function f(): number { return performance.now(); }', 'performance'],
    ['export async function f() { return 1; }', 'asynchrony'],
    ['export const x = names.sort();', 'a sort without comparator'],
    ["export const x = 'a'.localeCompare('b');", 'localeCompare'],
    ['export const x = (1).toLocaleString();', 'toLocaleString'],
    ['let count = 0; export const next = () => count;', 'a variable of the module that can change'],
    ['export default 1;', 'a default export'],
    ["export * from './x.ts';", 'a barrel: export * from'],
    ['export const later = (f: () => void) => setTimeout(f, 1);', 'setTimeout'],
  ])('flags a source that contains %j', (source, error) => {
    expect(engineFindings(source).map((finding) => finding.problem)).toEqual([error]);
  });

  test('does not flag harmless look-alikes', () => {
    const source =
      'interface A { readonly process: ProcessState }\nexport function f(fetch: A): A { return fetch; }\nexport const x = (a: A) => [a.process, { process: 1 }, Math.floor(1), [2].sort((p, q) => p - q)];\nswitch (1) { default: break; }';
    expect(engineFindings(source)).toEqual([]);
  });

  test('is pure and synchronous, with no unspecified iteration order', () => {
    expect(engine.length).toBeGreaterThan(50);
    expect(findingsIn(engine, engineFindings)).toEqual([]);
  });
});

test('docs/reference/fidelity.md lists exactly the sources and READMEs that note a simplification', () => {
  const simplified = TEXTS.filter((path) => path.startsWith('src/') && read(path).includes('Simplified:'));
  const listed = [...read('docs/reference/fidelity.md').matchAll(/`(src\/[^`]+(?:\.tsx?|\/README\.md))`/g)].map(
    (match) => match[1] ?? '',
  );
  expect(simplified.length).toBeGreaterThan(10);
  expect([...new Set(listed)].toSorted()).toEqual(simplified.toSorted());
});

function findingsIn(
  paths: readonly string[],
  check: (source: string) => { readonly line: number; readonly problem: string }[],
): string[] {
  return paths.flatMap((path) => check(read(path)).map((finding) => `${path}:${finding.line}: ${finding.problem}`));
}

test('outside lessons and scenarios, only a catalog or a scenario’s title names a language other than English', () => {
  const namesLanguage = /^(?!.*(catalog\(|title: )).*(\bko: |\.ko\b|'ko')/;
  for (const bad of ["language === 'ko'", "{ en: 'a', ko: 'b' }", 'text.ko']) expect(bad).toMatch(namesLanguage);
  const content =
    /^src\/(testing|lessons\/(course|class-plan|format|on-call\/(alerts|diagnoses|plan-case|scenes|\w+-causes))|scenario\/built-in)|\bko\.ts$/;
  const declarations = /\/(kernel\/language|i18n\/dictionary|i18n\/terms|glossary\/mark-terms)\.ts$/;
  const logic = SOURCES.filter(
    (path) => path.startsWith('src/') && !isTest(path) && !content.test(path) && !declarations.test(path),
  );
  expect(linesMatching(logic, namesLanguage)).toEqual([]);
});
