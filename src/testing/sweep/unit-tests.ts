import { runVitest } from '../../../scripts/test-suites.mjs';
import { printLine } from '../kafka/report.ts';
import { testFilesWith } from '../test-files.ts';
import type { SweepResult } from './report.ts';

/** Runs the tests that play more seeds in the sweep than in CI. */
export function sweepRepeatedSeeds(): Promise<SweepResult> {
  return sweepTests('repeated seeds', testFilesWith(/\/sweep\/seeds\.ts';/), { mode: 'sweep', env: {} });
}

/** Runs the files with fast-check properties, with another seed than CI's. */
export function sweepProperties(seed: number): Promise<SweepResult> {
  const env = { HIGHWATER_PROPERTY_SEED: String(seed) };
  return sweepTests(`properties with seed ${seed}`, testFilesWith(/from 'fast-check';/), { mode: 'test', env });
}

async function sweepTests(
  name: string,
  files: readonly string[],
  { mode, env }: { readonly mode: string; readonly env: Record<string, string> },
): Promise<SweepResult> {
  printLine(`\n== ${name}`);
  const { passed, failures } = await runVitest([`--mode=${mode}`, ...files], env);
  const command = [...Object.entries(env).map((entry) => entry.join('=')), `npx vitest run --mode=${mode}`];
  return {
    summary: [`${name}: ${passed + failures.length} tests in ${files.length} files`],
    passed,
    failures: failures.map(({ source, title, message }) => {
      // The tests of a file may build on each other, so the whole file is replayed.
      const replay = [...command, ...(source === null ? files : [source])].join(' ');
      return { kind: source ?? name, detail: title === null ? message : `${title}: ${message}`, replay };
    }),
  };
}
