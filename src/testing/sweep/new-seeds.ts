import { availableParallelism } from 'node:os';
import { bundleProgram } from '../../../scripts/bundle-program.mjs';
import { printLine } from '../kafka/report.ts';
import { visitKindOf } from '../learners/visits.ts';
import { describeFailure, type SweepFailure, type SweepResult } from './report.ts';
import { playSeeds, type SeedResult } from './seed-pool.ts';

/** The slowest seeds take under a minute. */
const SEED_TIMEOUT_MS = 600_000;
const PROGRESS_EVERY = 100;
/** Every core plays seeds, so none is free for the garbage collector's threads. */
const NODE_OPTIONS = ['--max-semi-space-size=64', '--single-threaded-gc'];

const SUITES = {
  swarm: {
    entry: 'src/testing/sweep/swarm-worker.ts',
    nodeOptions: NODE_OPTIONS,
    replayOf: (seed: number): string => `npm run -s highwater -- simulate --seeds ${seed}`,
  },
  learners: {
    entry: 'src/testing/sweep/learner-worker.ts',
    nodeOptions: [...NODE_OPTIONS, `--import=${new URL('../../../scripts/dom-globals.mjs', import.meta.url).href}`],
    replayOf: (seed: number): string => `npm run test:learners -- --${visitKindOf(seed)} ${seed}`,
  },
};

export interface SeedBudget {
  readonly firstSeed: number;
  readonly count: number;
  readonly minutes: number;
  /** The options of `highwater simulate` that the swarm's seeds are played with. */
  readonly swarmOptions: readonly string[];
}

/** Plays consecutive seeds until the count or the time is used up, and prints each failure at once. */
export async function sweepNewSeeds(
  name: keyof typeof SUITES,
  { firstSeed, count, minutes, swarmOptions }: SeedBudget,
): Promise<SweepResult> {
  const { entry, nodeOptions, replayOf } = SUITES[name];
  const programArguments = name === 'swarm' ? swarmOptions : [];
  process.env['NODE_ENV'] = 'production';
  const program = await bundleProgram(entry);
  const deadlineMs = performance.now() + 60_000 * minutes;
  const failures: SweepFailure[] = [];
  const labelCounts = new Map<string, number>();
  let [startedCount, playedCount] = [0, 0];
  const nextSeed = (): number | null =>
    startedCount < count && performance.now() < deadlineMs ? firstSeed + startedCount++ : null;
  const onResult = (seed: number, result: SeedResult): void => {
    for (const label of result.labels) labelCounts.set(label, (labelCounts.get(label) ?? 0) + 1);
    if (++playedCount % PROGRESS_EVERY === 0) printLine(`${playedCount} seeds played`);
    if (result.failure === null) return;
    const replay = [replayOf(seed), ...programArguments].join(' ');
    const failure = { kind: `${name}: ${result.failure.kind}`, detail: result.failure.detail, replay };
    failures.push(failure);
    printLine(`FAILED ${failure.kind}\n${describeFailure(failure)}`);
  };
  printLine(`\n== ${name}, from seed ${firstSeed}`);
  const pool = {
    program,
    programArguments,
    nodeOptions,
    processCount: availableParallelism(),
    seedTimeoutMs: SEED_TIMEOUT_MS,
  };
  await playSeeds(pool, nextSeed, onResult);
  const labels = [...labelCounts.keys()].sort().map((label) => `  ${label}: ${labelCounts.get(label)}`);
  return {
    summary: [`${name}: ${playedCount} seeds, ${firstSeed}..${firstSeed + playedCount - 1}`, ...labels],
    passed: playedCount - failures.length,
    failures,
  };
}
