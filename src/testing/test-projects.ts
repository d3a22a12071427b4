import type { TestProjectConfiguration } from 'vitest/config';
import { bindImports } from './bind-imports.ts';
import { testFiles } from './test-files.ts';

/** A test file that mocks a module or installs IndexedDB would affect the files after it. */
const NEEDS_ISOLATION = /\bvi\.mock\(|fake-indexeddb\/auto/;
const NODE_FLAGS = [
  // Node's own localStorage would hide that of happy-dom.
  '--no-experimental-webstorage',
  // KafkaJS sets timers with negative delays.
  '--disable-warning=TimeoutNegativeWarning',
];
/** Tests run much code briefly. By default, V8 spends a third of their time on optimizing it and on collecting garbage. */
const V8_FLAGS = [
  '--no-turbo-inlining',
  '--no-flush-bytecode',
  '--initial-old-space-size=1024',
  '--max-semi-space-size=32',
  '--single-threaded-gc',
];

/**
 * Groups the unit tests by how they run. Loading the engine takes longer than most tests do, so files share their
 * process and its modules where they can. A project does not inherit `--mode`.
 */
export function testProjects(mode: string): TestProjectConfiguration[] {
  const files = testFiles().map(({ path, source }) => ({ path, project: projectOf(source) }));
  return ['node', 'dom', 'isolated', 'built'].map((name) => ({
    extends: true,
    mode,
    plugins: [bindImports()],
    test: {
      name,
      include: files.filter(({ project }) => project === name).map(({ path }) => path),
      globalSetup: name === 'built' ? ['scripts/build.mjs'] : [],
      setupFiles: ['src/testing/sweep/property-seed.ts', ...(name === 'dom' ? ['src/testing/dom-setup.ts'] : [])],
      isolate: name === 'isolated',
      execArgv: [...NODE_FLAGS, ...V8_FLAGS],
    },
  }));
}

function projectOf(source: string): string {
  if (source.includes('/built-command.ts') || /^import \{.*\bstartCluster\b/m.test(source)) return 'built';
  if (NEEDS_ISOLATION.test(source)) return 'isolated';
  return source.includes('@vitest-environment') ? 'dom' : 'node';
}
