import { defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { bindImports } from '../bind-imports.ts';

/** Runs the engine's own tests first, because they are the cheapest. */
class EngineFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification): number =>
      moduleId.includes('.long.') ? 2 : moduleId.includes('/src/engine/') ? 0 : 1;
    return files.toSorted((a, b) => rank(a) - rank(b) || a.moduleId.localeCompare(b.moduleId));
  }
}

/** Builds the swarm and selects the tests for the random guards. None of these tests compares a golden trace hash. */
export default defineConfig({
  publicDir: false,
  cacheDir: 'cache',
  plugins: process.env.VITEST === undefined ? [] : [bindImports()],
  build: {
    ssr: 'src/testing/mutants/trial-seeds.ts',
    outDir: 'lib',
    rolldownOptions: { output: { topLevelVar: false } },
  },
  test: {
    include: [
      'src/engine/{broker,control-plane,process,world}/**/*.test.ts',
      'src/testing/{*-requests,*-requests.long,kafka/differential/*}.test.ts',
      'src/simulation/{regressions*,replaced-disk.long}.test.ts',
      'src/cli/conformance-{kraft,tools}.long.test.ts',
    ],
    setupFiles: 'src/testing/mutants/trial-setup.ts',
    sequence: { sequencer: EngineFirst },
    isolate: false,
    maxWorkers: 1,
    // A thread ends with the process, even if a disabled guard has made it loop forever.
    pool: 'threads',
    testTimeout: 0,
    fsModuleCache: true,
    fsModuleCachePath: 'cache/modules',
  },
});
