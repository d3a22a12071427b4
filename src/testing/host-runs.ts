import { codecs } from '../runtime/compression/loaded-codecs.ts';
import type { TraceHashState } from '../engine/kernel/hash.ts';
import { combinedHash } from '../engine/kernel/hash.ts';
import { drawAt, streamKey } from '../engine/kernel/random.ts';
import type { InstantUs } from '../engine/kernel/units.ts';
import type { Command } from '../engine/world/command.ts';
import type { Scenario } from '../engine/world/scenario.ts';
import {
  checkpointWorld,
  issueCommand,
  newWorld,
  restoreWorld,
  runUntil,
  type WorldSink,
} from '../engine/world/world.ts';
import { runnerOf, type World } from '../engine/world/world-state.ts';
import { nextFault, faultScenario } from '../simulation/fault-generator.ts';
import { STABLE_TOPIC, nextOperation } from '../simulation/operator.ts';
import { worldDigest } from './world-digest.ts';
import { createPrng, type Prng } from '../simulation/prng.ts';

/**
 * A run that every host must reproduce exactly: a small cluster from virtual time zero, and timed commands. It depends
 * only on the seed, so Node can generate it for a browser to play.
 */
export interface HostRun {
  readonly seed: number;
  readonly scenario: Scenario;
  readonly commands: readonly { readonly atUs: InstantUs; readonly command: Command }[];
  /** The sync points at which hashes are compared. The last one ends the run. */
  readonly marksUs: readonly InstantUs[];
}

/** A host's hashes at one sync point. */
export interface SyncPointReport {
  readonly atUs: InstantUs;
  readonly hash: string;
  /** Indexed by machine rank. */
  readonly lanes: readonly TraceHashState[];
  /** A hash of all machines' full state. Null if the host does not hold them in one thread. */
  readonly digest: string | null;
}

export interface HostReport {
  readonly marks: readonly SyncPointReport[];
  /** The number of commands that were accepted. */
  readonly taken: number;
}

export const HOST_SEEDS: readonly number[] = Array.from({ length: 24 }, (_, i) => i + 1);
const SYNC_INTERVAL_US = 4_000_000;

/**
 * With Kafka's timing, link latency is 0.5 ms and a live run needs hundreds of windows per virtual second, so such runs
 * are kept short.
 */
function lengthOf(scenario: Scenario): {
  readonly faultsFromUs: number;
  readonly untilUs: number;
  readonly pauseUs: number;
} {
  return scenario.cluster.timing === 'kafka'
    ? { faultsFromUs: 9_000_000, untilUs: 24_000_000, pauseUs: 900_000 }
    : { faultsFromUs: 11_000_000, untilUs: 44_000_000, pauseUs: 2_200_000 };
}

/**
 * Generates a run by playing it once in this thread to pick valid commands. Every run has a kill, a power cut and a
 * restart.
 */
export function hostRunOf(seed: number): HostRun {
  const scenario = faultScenario(seed);
  const { faultsFromUs, untilUs, pauseUs } = lengthOf(scenario);
  const prng = createPrng(seed);
  const operator = createPrng(seed, 'operator');
  const world = newWorld(scenario, scenario.seed, { codecs });
  const commands: { atUs: InstantUs; command: Command }[] = [];
  const issue = (command: Command): void => {
    if (issueCommand(world, command).ok) commands.push({ atUs: world.nowUs, command });
  };
  let atUs = faultsFromUs + prng.below(pauseUs);
  for (let round = 0; atUs < untilUs - pauseUs; round++) {
    runUntil(world, atUs);
    for (const command of round % 4 === 1
      ? powerCycleCommands(world, prng)
      : [nextFault(world, prng), nextOperation(world, operator)])
      if (command !== null) issue(command);
    atUs += 1 + prng.below(2 * pauseUs);
  }
  const marksUs: InstantUs[] = [];
  for (let markUs = SYNC_INTERVAL_US; markUs < untilUs; markUs += SYNC_INTERVAL_US) marksUs.push(markUs);
  return { seed, scenario, commands, marksUs: [...marksUs, untilUs] };
}

/**
 * Returns a run with twelve brokers, the size that the page is designed for. One is killed and restarted while another
 * joins.
 */
export function wideRun(): HostRun {
  const { cluster, ...scenario } = faultScenario(1000);
  const brokers = Array.from({ length: 11 }, (_, i) => ({ brokerId: i + 1 }));
  const topics = [
    { topic: STABLE_TOPIC, partitionCount: 24, replicationFactor: 3, configs: { 'min.insync.replicas': '2' } },
  ];
  const marksUs = Array.from({ length: 12 }, (_, i) => (i + 1) * SYNC_INTERVAL_US);
  return {
    seed: 1000,
    scenario: { ...scenario, name: 'wide-run', cluster: { ...cluster, timing: 'classroom', brokers, topics } },
    commands: [
      { atUs: 20_000_000, command: { type: 'killProcess', machine: 'b5' } },
      { atUs: 24_500_000, command: { type: 'addBroker', brokerId: 12 } },
      { atUs: 34_000_000, command: { type: 'start', machine: 'b5' } },
    ],
    marksUs,
  };
}

/** Starts all powered-off machines, or else powers one off, usually a broker. */
function powerCycleCommands(world: World, prng: Prng): Command[] {
  const poweredOff = ['b1', 'b2', 'b3', 'zk1', 'zk2', 'zk3'].filter(
    (host) => runnerOf(world, host)?.state.power === 'off',
  );
  if (poweredOff.length > 0) return poweredOff.map((machine) => ({ type: 'start', machine }));
  return [{ type: 'powerOff', machine: prng.below(3) === 0 ? `zk${1 + prng.below(3)}` : `b${1 + prng.below(3)}` }];
}

export interface PlayHostRunOptions {
  /** Ends each window at a random time, using this number as the seed. */
  readonly cuts?: number;
  readonly eventByEvent?: boolean;
  /** Takes a checkpoint at the middle sync point, clones it and continues from the clone. */
  readonly restored?: boolean;
  /** Also hashes the full state at each sync point. */
  readonly digests?: boolean;
}

/** Plays a run in this thread. */
export function playHostRun(run: HostRun, options: PlayHostRunOptions = {}): HostReport {
  let world = newWorld(run.scenario, run.scenario.seed, { codecs });
  const pending = run.commands.slice();
  const sink: WorldSink = options.eventByEvent === true ? { afterStep: () => undefined } : {};
  const cut = options.cuts === undefined ? undefined : randomWindowEnds(run.seed, options.cuts);
  const marks: SyncPointReport[] = [];
  let taken = 0;
  const middleUs = run.marksUs[run.marksUs.length >> 1];
  for (const markUs of run.marksUs) {
    for (let next = pending[0]; next !== undefined && next.atUs < markUs; next = pending[0]) {
      runUntil(world, next.atUs, sink, cut);
      if (issueCommand(world, next.command).ok) taken += 1;
      pending.shift();
    }
    runUntil(world, markUs, sink, cut);
    if (options.restored === true && markUs === middleUs)
      world = restoreWorld(world, structuredClone(checkpointWorld(world)));
    const lanes = world.runners.map((runner) => runner.state.lanes);
    marks.push({
      atUs: markUs,
      hash: combinedHash(lanes),
      lanes,
      digest: options.digests === true ? worldDigest(world) : null,
    });
  }
  return { marks, taken };
}

/** Returns a function that picks random window ends. Some windows are only one microsecond long. */
export function randomWindowEnds(seed: number, which: number): (from: InstantUs, to: InstantUs) => InstantUs {
  const key = streamKey({ seed, owner: `cuts-${which}`, purpose: 'cuts' });
  let n = 0;
  return (from, to) => {
    const chance = drawAt(key, n++);
    return chance % 8 === 0 ? from + 1 : from + 1 + (chance % Math.max(1, to - from));
  };
}

/** Describes the first divergence between two hosts' reports, or returns null. */
export function describeHostDivergence(run: HostRun, expected: HostReport, actual: HostReport): string | null {
  for (const [i, mark] of expected.marks.entries()) {
    const other = actual.marks[i];
    const when = `at the mark ${mark.atUs / 1e6} s`;
    if (other === undefined || other.atUs !== mark.atUs) return `seed ${run.seed}: no report ${when}`;
    const rank = mark.lanes.findIndex((lanes, at) => lanes.a !== other.lanes[at]?.a || lanes.b !== other.lanes[at]?.b);
    if (rank >= 0) return `seed ${run.seed}: ${hostsOf(run)[rank] ?? `machine ${rank}`} differs first, ${when}`;
    if (mark.hash !== other.hash) return `seed ${run.seed}: the hash ${other.hash} instead of ${mark.hash} ${when}`;
    if (mark.digest !== null && other.digest !== null && mark.digest !== other.digest)
      return `seed ${run.seed}: equal hashes over different states ${when}: ${digestDifference(mark.digest, other.digest, hostsOf(run))}`;
  }
  return expected.taken === actual.taken
    ? null
    : `seed ${run.seed}: ${actual.taken} commands taken instead of ${expected.taken}`;
}

function digestDifference(expected: string, actual: string, hosts: readonly string[]): string {
  const others = actual.split(' ');
  return expected
    .split(' ')
    .flatMap((part, rank) => (part === others[rank] ? [] : [hosts[rank] ?? `machine ${rank}`]))
    .join(', ');
}

function hostsOf(run: HostRun): readonly string[] {
  return newWorld(run.scenario, run.scenario.seed, { codecs }).topology.hosts;
}
