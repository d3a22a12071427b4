import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { swarmSettingsOf } from '../../simulation/swarm-scenario.ts';
import { printLine } from '../kafka/report.ts';
import type { Trial } from './guard-switch.ts';
import { drawGuards, findGuards, type Guard, withSwitches } from './guards.ts';

const GUARDS_PER_DRAW = 40;
const SEEDS_PER_MODE = 40;
const SEEDS_PER_GUARD = 8;
const FILES_PER_GUARD = 10;
const CONFIG = ['--config', 'src/testing/mutants/trial.config.ts', '--configLoader', 'runner'];
const SWARM = ['--max-semi-space-size=64', '--max-old-space-size=1024', '--single-threaded-gc', 'lib/trial-seeds.js'];
const TESTS = ['node_modules/vitest/vitest.mjs', 'run', ...CONFIG];
const SLOW_TESTS = /\/(regressions.*|conformance.*|replay|chaos|power-cuts|application|log-dirs|zones)\.long\./;
const HANG_MS = 240_000;

interface Verdict {
  readonly caughtBy: 'swarm' | 'test' | null;
  readonly detail: string;
}

/**
 * Disables the guards of a draw one at a time in `copy`, and prints what catches each. A first pass records where each
 * guard fires, because no other seed or test can notice that it is gone.
 */
export function measureGuards(copy: string, draw: number): void {
  const guards = findGuards(copy);
  const drawn = drawGuards(guards, { draw, count: GUARDS_PER_DRAW });
  if (drawn.length === 0) throw new Error(`There are ${guards.length} guards, which are too few for draw ${draw}.`);
  build(copy, guards);
  const tests = baseline(copy, TESTS);
  const seeds = baseline(copy, [...SWARM, ...seedNames()]);
  const unreached = guards.filter(({ id }) => ![...seeds, ...tests].some(({ fired }) => id in fired));
  printLine(
    `${unreached.length} of ${guards.length} guards fire in none of ${seeds.length} seeds and ${tests.length} test files:`,
  );
  for (const { id, condition } of unreached) printLine(`  ${id}  ${condition}`);
  printLine(`Draw ${draw}:`);
  const catchers = drawn.map(({ id, condition }) => {
    const { caughtBy, detail } = verdictOf(copy, id, { seeds, tests });
    printLine(`${(caughtBy ?? 'SURVIVED').padEnd(9)}${id}  ${condition}\n         ${detail}`);
    return caughtBy;
  });
  const bySwarm = catchers.filter((one) => one === 'swarm').length;
  printLine(
    `Of ${drawn.length} disabled guards, the swarm caught ${bySwarm}, and the swarm or a test ${catchers.filter(Boolean).length}.`,
  );
}

function build(copy: string, guards: readonly Guard[]): void {
  for (const file of new Set(guards.map((guard) => guard.file))) {
    const path = join(copy, 'src/engine', file);
    writeFileSync(
      path,
      withSwitches(
        readFileSync(path, 'utf8'),
        guards.filter((guard) => guard.file === file),
      ),
    );
  }
  baseline(copy, ['node_modules/vite/bin/vite.js', 'build', ...CONFIG]);
}

/** Leaves out the seeds with Kafka's timing, which cost ten times as much. */
function seedNames(): string[] {
  const seeds = Array.from({ length: SEEDS_PER_MODE }, (_, i) => i + 1).filter(
    (seed) => swarmSettingsOf(seed, 'kraft').timing === 'classroom',
  );
  return seeds.flatMap((seed) => [`kraft:${seed}`, `zookeeper:${seed}`]);
}

function baseline(copy: string, args: readonly string[]): readonly Trial[] {
  const { trials, failure, output } = run(copy, args, null);
  const failed = trials.filter((trial) => trial.failure !== null);
  if (failure !== null && failed.length === 0) throw new Error(`With every guard in place, ${failure}\n${output}`);
  for (const { name } of failed) printLine(`${name} also fails with every guard in place, and is left out.`);
  return trials.filter((trial) => !failed.includes(trial));
}

function verdictOf(copy: string, id: string, before: Readonly<Record<'seeds' | 'tests', readonly Trial[]>>): Verdict {
  const firing = (trials: readonly Trial[]): string[] =>
    trials
      .filter(({ fired }) => id in fired)
      .sort((a, b) => (b.fired[id] ?? 0) - (a.fired[id] ?? 0))
      .map(({ name }) => name);
  const seeds = firing(before.seeds).slice(0, SEEDS_PER_GUARD);
  const { trials, failure } = seeds.length === 0 ? { trials: [], failure: null } : run(copy, [...SWARM, ...seeds], id);
  if (failure !== null) return { caughtBy: 'swarm', detail: failure };
  const files = firing(before.tests)
    .sort((a, b) => distance(id, a) - distance(id, b))
    .slice(0, FILES_PER_GUARD);
  const failedTest = files.length === 0 ? null : run(copy, [...TESTS, '--bail=1', ...files], id).failure;
  if (failedTest !== null) return { caughtBy: 'test', detail: failedTest };
  const changed = trials.filter(({ hash }) => !before.seeds.some((seed) => seed.hash === hash));
  return {
    caughtBy: null,
    detail: `It passes ${files.length} test files, and changes the trace of ${changed.length} of ${seeds.length} seeds.`,
  };
}

/** Prefers the tests beside a guard, then those of requests, and puts the slow ones last. */
function distance(id: string, testFile: string): number {
  if (testFile.includes(dirname(id))) return 0;
  return SLOW_TESTS.test(testFile) ? 3 : testFile.startsWith('src/testing/') ? 1 : 2;
}

function run(
  copy: string,
  args: readonly string[],
  disabled: string | null,
): { readonly trials: readonly Trial[]; readonly failure: string | null; readonly output: string } {
  const path = join(copy, 'trials.jsonl');
  writeFileSync(path, '');
  const { status, stderr } = spawnSync(process.execPath, args, {
    cwd: copy,
    env: { ...process.env, TRIALS_FILE: path, DISABLED_GUARD: disabled ?? '' },
    encoding: 'utf8',
    ...(disabled === null ? {} : { timeout: HANG_MS, killSignal: 'SIGKILL' }),
  });
  const trials = readFileSync(path, 'utf8')
    .split('\n')
    .slice(0, -1)
    .map((line) => JSON.parse(line) as Trial);
  const failed = trials.find(({ failure }) => failure !== null);
  const ending =
    status === 0 ? null : `the process ${status === null ? 'did not finish' : 'failed'} after ${trials.length} runs`;
  return { trials, failure: failed === undefined ? ending : `${failed.name} fails: ${failed.failure}`, output: stderr };
}
