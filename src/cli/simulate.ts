import { accessSync, constants, statSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { dirname, resolve } from 'node:path';
import { type ExitStatus, type Io, printable, UsageError } from '../kafka-tools/output.ts';
import {
  type SimulationResult,
  resultAsJson,
  resultAsText,
  type FailedSeed,
  failureSummary,
} from './simulate-report.ts';
import { scenarioText } from '../scenario/links/exported-scenario.ts';
import { type Job, type SeedOutcome, orCrash, prepareJob } from './simulate-job.ts';
import { DEFAULT_FAULT_KINDS, faultsFor } from '../simulation/fault-kinds.ts';
import { findScenarioInMode } from './scenario-file.ts';
import { LOG_GUARANTEES } from '../engine/world/claim.ts';
import { rarePathsOf } from '../simulation/rare-paths.ts';
import { playAll, PROGRESS_EVERY_MS } from './simulate-pool.ts';
import { SearchError } from '../simulation/search.ts';
import type { Counterexample } from '../simulation/counterexample.ts';
import { type SwarmFailure, shrinkSwarmFailure } from '../simulation/swarm.ts';
import { type Failure, smallest } from '../simulation/shrink-scenario.ts';
import { shrink } from '../simulation/shrink.ts';
import { suggestFix } from '../simulation/fixes.ts';
import type { ConfigChange } from '../simulation/fixes-apply.ts';
import { type SimulateOptions, DEFAULT_LAST_SEED } from './arguments.ts';
import { scenarioWarnings } from '../scenario/config-warnings.ts';
import { EXEMPTIONS } from '../engine/invariants/exemptions.ts';
import { racksOf } from '../engine/world/zones.ts';
import { errorMessage } from '../engine/kernel/error-message.ts';

const MAX_SEED = 4_294_967_295;

/** Runs `highwater simulate`. Returns 1 if a seed violates a guarantee or shows a bug in the engine. */
export async function simulate(argument: string | undefined, options: SimulateOptions, io: Io): Promise<ExitStatus> {
  const job = jobOf(argument, options);
  if (job.kind === 'search') for (const { en } of scenarioWarnings(job.request.scenario)) io.err(en);
  if (options.out !== undefined) checkWritable(options.out);
  const startMs = performance.now();
  const played = await playJob(job, options, io);
  const seconds = (performance.now() - startMs) / 1000;
  const [first] = played.failures;
  const found =
    first === undefined
      ? null
      : { seed: first.seed, original: first.failure, shrunk: shrinkAndSave(first, options, io) };
  const fix = found !== null && options.shrink ? fixOf(found.shrunk, found.original, io) : null;
  const result: SimulationResult = { ...played, job, seconds, found, fix, out: options.out ?? null };
  const hasSeeds = seedsOf(job, options).count > 0;
  if (!hasSeeds) io[options.json ? 'err' : 'out']('This shard has no seeds, so no schedule was tried.');
  if (options.json) io.out(JSON.stringify(resultAsJson(result), null, 2));
  else if (hasSeeds) for (const line of resultAsText(result)) io.out(printable(line));
  return found === null ? 0 : 1;
}

function jobOf(argument: string | undefined, { guarantee, faults, powerCuts, mode, hardware }: SimulateOptions): Job {
  if (argument === undefined) {
    if (guarantee !== undefined || faults !== undefined || powerCuts !== undefined)
      throw new UsageError(
        '--guarantee, --faults and --power-cuts need a scenario, such as default-cluster; without one, each seed draws its own cluster and faults',
      );
    return { kind: 'swarm', mode: mode ?? null, needsHardware: hardware === true };
  }
  if (hardware !== undefined)
    throw new UsageError('--hardware is only for the swarm; a scenario sets its own in cluster.hardware');
  const kinds = new Set([...(faults ?? DEFAULT_FAULT_KINDS), ...(powerCuts === undefined ? [] : ['power' as const])]);
  const scenario = findScenarioInMode(argument, mode);
  const guarantees = guarantee === undefined ? LOG_GUARANTEES : [guarantee];
  if (kinds.has('zone') && racksOf(scenario.cluster).size === 0)
    throw new UsageError('the zone fault needs machines that have a rack');
  if (faults !== undefined && faultsFor(guarantees, faults).length < faults.length)
    throw new UsageError('the client fault needs --guarantee processed-at-least-once or processed-exactly-once');
  return {
    kind: 'search',
    request: { scenario, guarantees, faults: faultsFor(guarantees, [...kinds]), powerCuts: powerCuts ?? 1 },
  };
}

/** Fails now rather than after a long search. */
function checkWritable(path: string): void {
  try {
    const stats = statSync(path, { throwIfNoEntry: false });
    if (stats?.isDirectory() === true) throw new Error('it is a folder');
    accessSync(stats === undefined ? dirname(resolve(path)) : path, constants.W_OK);
  } catch (error) {
    const reason = errorMessage(error);
    throw new UsageError(`${path}: cannot be written: ${reason}`, { cause: error });
  }
}

/** Returns the first seed of this shard, the distance between its seeds, and their number. */
function seedsOf(job: Job, { seeds, shard, seconds }: SimulateOptions): { first: number; step: number; count: number } {
  const { index, count: step } = shard ?? { index: 1, count: 1 };
  const defaultLast = seconds === undefined ? DEFAULT_LAST_SEED[job.kind] : MAX_SEED;
  const last = seeds === undefined ? defaultLast : (seeds.last ?? seeds.seed);
  const first = (seeds?.seed ?? 1) + index - 1;
  return { first, step, count: Math.max(0, Math.floor((last - first) / step) + 1) };
}

async function playJob(
  job: Job,
  options: SimulateOptions,
  io: Io,
): Promise<Pick<SimulationResult, 'topics' | 'seedCount' | 'paths' | 'exemptions' | 'failures'>> {
  const { first, step, count } = seedsOf(job, options);
  const paths = new Map(job.kind === 'swarm' ? rarePathsOf(job.mode).map(({ name }) => [name, 0]) : []);
  const exemptions = new Map<string, number>(EXEMPTIONS.map((name) => [name, 0]));
  const failures: FailedSeed[] = [];
  const startMs = performance.now();
  let [startedCount, seedCount, reportedMs] = [0, 0, 0];
  const nextSeed = (): number | null => {
    const isLate = performance.now() - startMs >= (options.seconds ?? Infinity) * 1000;
    const hasFailed = failures.length > 0 && options.keepGoing !== true;
    return isLate || hasFailed || startedCount === count ? null : first + step * startedCount++;
  };
  const onOutcome = ({ seed, paths: reached, exemptions: needed = [], failure }: SeedOutcome): void => {
    seedCount += 1;
    for (const name of reached) paths.set(name, (paths.get(name) ?? 0) + 1);
    for (const name of needed) exemptions.set(name, (exemptions.get(name) ?? 0) + 1);
    if (failure !== null) failures.push({ seed, failure });
    if (failure !== null && options.keepGoing) io.err(printable(`Seed ${seed}: ${failureSummary(failure)}`));
    const elapsedMs = performance.now() - startMs;
    if (elapsedMs < reportedMs + PROGRESS_EVERY_MS) return;
    reportedMs = elapsedMs;
    const total = options.seconds === undefined ? ` of ${count}` : '';
    io.err(`${seedCount}${total} schedules tried, ${((1000 * seedCount) / elapsedMs).toFixed(1)} per second`);
  };
  try {
    // A cluster that cannot be searched is reported before any process starts.
    const { topics, play } = prepareJob(job);
    await playAll(
      { job, play, processCount: Math.min(count, options.jobs ?? availableParallelism()) },
      nextSeed,
      onOutcome,
    );
    return { topics, seedCount, paths, exemptions, failures: failures.sort((a, b) => a.seed - b.seed) };
  } catch (error) {
    throw error instanceof SearchError ? new UsageError(error.message, { cause: error }) : error;
  }
}

/** Shrinking can take minutes, so `--out` always has the smallest failure so far in case the user interrupts it. */
function shrinkAndSave({ seed, failure }: FailedSeed, options: SimulateOptions, io: Io): Counterexample | SwarmFailure {
  const { out } = options;
  let saved: Failure | null = null;
  const save = (best: Failure): void => {
    if (out !== undefined && best !== saved) writeFileSync(out, scenarioText(best.scenario));
    saved = best;
  };
  // A pipe cannot be rewritten, so it gets only the result.
  const isFile = out !== undefined && statSync(out, { throwIfNoEntry: false })?.isFile() !== false;
  if (isFile || !options.shrink) save(failure);
  if (!options.shrink) return failure;
  io.err(`Seed ${seed} fails. Shrinking its schedule.`);
  let reportedMs = performance.now();
  const onReplay = (best: Failure): void => {
    if (isFile) save(best);
    if (performance.now() < reportedMs + PROGRESS_EVERY_MS) return;
    reportedMs = performance.now();
    io.err(`Shrinking. Commands left: ${best.scenario.commands.length}`);
  };
  const shrunk =
    'violation' in failure
      ? orCrash(() => smallest(shrink(failure), onReplay))
      : smallest(shrinkSwarmFailure(failure), onReplay);
  save(shrunk);
  return shrunk;
}

/** Returns the changes that prevent a violation. An exception in a rerun is printed, so that the violation is still reported. */
function fixOf(failure: Counterexample | SwarmFailure, original: Failure, io: Io): readonly ConfigChange[] | null {
  try {
    return 'violation' in failure ? (suggestFix(failure, original.scenario)?.changes ?? null) : null;
  } catch (error) {
    io.err(printable(`Config changes could not be tested: ${errorMessage(error)}`));
    return null;
  }
}
