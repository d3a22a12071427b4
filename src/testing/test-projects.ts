import { build, type Plugin } from 'vite';
import type { TestProjectConfiguration } from 'vitest/config';

/** Tests that mock modules, the DOM or IndexedDB. */
const ISOLATED = [
  'src/cli/simulate-crash.test.ts',
  'src/simulation/counterexample.test.ts',
  'src/runtime/{compression,storage,workers}/**/*.test.ts',
  'src/runtime/{run-worker,history-worker}/*.test.ts',
  'src/app/lessons/*.test.ts',
  'src/testing/released/next-engine.test.ts',
  'src/ui/{app,palette,shortcuts,panels/files}/*.test.ts',
  'src/**/*.test.tsx',
];

/** The suites whose cases are split into tiers. The `.long.` files belong to the long tier alone. */
const TIERED = ['src/simulation/seeds-*.test.ts', 'src/testing/host-runs.test.ts', 'src/lessons/course/*/*.test.ts'];

/** The suites that simulate hours of virtual time. They run against a bundle of `PLAYERS`. */
const SIMULATIONS = [...TIERED, 'src/simulation/regression-seeds.test.ts'];

const PLAYERS = /\/(play-seed|check-lesson|play-variant\.test-support|host-runs)\.ts$/;

/**
 * Groups the unit tests by how they run. Loading the engine takes longer than most tests do, so files share a module
 * cache where they can. A project does not inherit `--mode`.
 */
export function testProjects(mode: string): TestProjectConfiguration[] {
  const tier = process.env['HIGHWATER_TIER'];
  const simulations: TestProjectConfiguration = {
    extends: true,
    mode,
    test: {
      name: 'simulations',
      include: tier === 'long' ? TIERED : SIMULATIONS,
      exclude: tier === 'quick' ? ['**/*.long.test.ts'] : [],
      isolate: false,
    },
    plugins: [bundled(PLAYERS)],
  };
  if (tier === 'long') return [simulations];
  return [
    {
      extends: true,
      mode,
      test: {
        name: 'shared',
        include: ['src/**/*.test.ts', 'examples/*.test.ts'],
        exclude: [...ISOLATED, ...SIMULATIONS],
        isolate: false,
      },
    },
    { extends: true, mode, test: { name: 'isolated', include: ISOLATED } },
    simulations,
  ];
}

/**
 * Serves matching modules bundled with their imports, as in the page. The test runner otherwise turns every use of an
 * import into a call.
 */
function bundled(entries: RegExp): Plugin {
  return {
    name: 'bundled',
    enforce: 'pre',
    async load(id) {
      if (!entries.test(id)) return null;
      const output = { topLevelVar: false, codeSplitting: false };
      const built = await build({
        configFile: false,
        logLevel: 'error',
        build: { ssr: id, write: false, target: 'es2022', rolldownOptions: { output } },
      });
      if (!('output' in built)) throw new Error(`expected one bundle of ${id}`);
      return built.output[0].code;
    },
  };
}
