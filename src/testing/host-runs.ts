import { codecs } from '../runtime/compression/loaded-codecs.ts';
import { type TraceHashState, combinedHash } from '../engine/kernel/hash.ts';
import { drawAt, streamKey } from '../engine/kernel/random.ts';
import type { InstantUs } from '../engine/kernel/units.ts';
import type { Command } from '../engine/world/command.ts';
import type { Scenario } from '../engine/world/scenario.ts';
import { checkpointWorld, issueCommand, restoreWorld, runUntil } from '../engine/world/world.ts';
import { newWorld } from '../engine/world/new-world.ts';
import { clusterImage } from '../engine/world/cluster-image.ts';
import { STABLE_TOPIC } from '../simulation/operator.ts';
import { SWARM_SOURCES } from '../simulation/swarm-faults.ts';
import { swarmScenario, swarmSettingsOf } from '../simulation/swarm-scenario.ts';
import { SWARM_FAULTS } from '../simulation/swarm-settings.ts';
import { burst } from '../simulation/bulk-load.ts';
import { quotaChange } from '../simulation/quota-faults.ts';
import { withLimits, type SwarmLimits } from '../simulation/swarm-limits.ts';
import { worldDigest } from './world-digest.ts';
import { createPrng } from '../simulation/prng.ts';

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
  /** The removed clients that have closed, after which their machines are powered off. Only one thread can count them. */
  readonly closedClients?: number;
}

/** Odd seeds run in KRaft mode and even seeds with ZooKeeper. Seeds 11 and 12 have Kafka's timing, and 13 and 14 hardware. */
export const HOST_SEEDS: readonly number[] = Array.from({ length: 14 }, (_, i) => i + 1);
/** These cover both modes, both timings, hardware, and faults of processes, disks, links and clients. */
export const CI_HOST_SEEDS: readonly number[] = [8, 9, 12, 13];
const SYNC_INTERVAL_US = 4_000_000;
const FAULTS_FROM_US = 12_000_000;
const FAULTS_PER_RUN = 6;
const SMALL_MACHINES: SwarmLimits = {
  flushesEveryRecord: true,
  hasQuotas: true,
  hardware: {
    networkBytesPerSecond: 100_000,
    diskBytesPerSecond: 200_000,
    diskSeekMs: 8,
    diskFlushMs: 5,
    pageCacheBytes: 65_536,
    requestMs: 2,
    requestNsPerByte: 1000,
    compressionNsPerByte: { gzip: 2000, snappy: 200, lz4: 200, zstd: 500 },
  },
};

/**
 * Generates a run by playing it once in this thread to pick valid commands. Its first fault is a power cut, and the
 * others take turns among the swarm's kinds. Each fault ends when the next one begins. With hardware, each
 * also changes a quota, and the first ones start a burst of records.
 */
export function hostRunOf(seed: number): HostRun {
  const timing = seed === 11 || seed === 12 ? 'kafka' : 'classroom';
  const settings = swarmSettingsOf(seed, seed % 2 === 1 ? 'kraft' : 'zookeeper');
  const unlimited = swarmScenario(seed, { ...settings, timing, brokerCount: 3, quorumSize: 3 });
  const hasHardware = seed > 12;
  const scenario = hasHardware ? withLimits(unlimited, settings, SMALL_MACHINES) : unlimited;
  // With Kafka's timing, a live run needs hundreds of windows per virtual second, so such runs are kept short.
  const untilUs = timing === 'kafka' ? 20_000_000 : 44_000_000;
  const roundUs = Math.floor((untilUs - FAULTS_FROM_US) / FAULTS_PER_RUN);
  const prng = createPrng(seed, 'host-faults');
  const world = newWorld(scenario, scenario.seed, { codecs });
  let undo: readonly Command[] = [];
  for (let round = 0; round < FAULTS_PER_RUN; round++) {
    runUntil(world, FAULTS_FROM_US + round * roundUs + prng.below(roundUs));
    for (const command of undo) issueCommand(world, command);
    for (const source of hasHardware ? [quotaChange, burst] : [])
      for (const command of source({ world, prng }).commands) issueCommand(world, command);
    const turn = (Math.ceil(seed / 2) * (FAULTS_PER_RUN - 1) + round) % SWARM_FAULTS.length;
    const partition = clusterImage(world).partitions.find(({ topic }) => topic === STABLE_TOPIC);
    const source = SWARM_SOURCES[round === 0 ? 'power' : (SWARM_FAULTS[turn] ?? 'kill')];
    const fault = source({ world, prng, partition, host: null, victim: null });
    for (const command of fault.commands) issueCommand(world, command);
    undo = fault.undo;
  }
  const commands = world.commands.map(({ atUs, command }) => ({ atUs, command }));
  const marksUs = Array.from({ length: untilUs / SYNC_INTERVAL_US }, (_, i) => (i + 1) * SYNC_INTERVAL_US);
  return { seed, scenario, commands, marksUs };
}

/**
 * Returns a run with twelve brokers, the size that the page is designed for. One is killed and restarted while another
 * joins.
 */
export function wideRun(): HostRun {
  const settings = { ...swarmSettingsOf(1000, 'kraft'), quorumSize: 3, isCombined: false, hasChurnedTopic: false };
  const { cluster, ...scenario } = swarmScenario(1000, settings);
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

export interface PlayHostRunOptions {
  /** Ends each window at a random time, using this number as the seed. */
  readonly cuts?: number;
  /** Takes a checkpoint at the middle sync point, clones it and continues from the clone. */
  readonly restored?: boolean;
  /** Also hashes the full state at each sync point. */
  readonly digests?: boolean;
}

/** Plays a run in this thread. */
export function playHostRun(run: HostRun, options: PlayHostRunOptions = {}): HostReport {
  let world = newWorld(run.scenario, run.scenario.seed, { codecs });
  const pending = run.commands.slice();
  const cut = options.cuts === undefined ? undefined : randomWindowEnds(run.seed, options.cuts);
  const marks: SyncPointReport[] = [];
  let taken = 0;
  const middleUs = run.marksUs[run.marksUs.length >> 1];
  for (const markUs of run.marksUs) {
    for (let next = pending[0]; next !== undefined && next.atUs < markUs; next = pending[0]) {
      runUntil(world, next.atUs, {}, cut);
      if (issueCommand(world, next.command).ok) taken += 1;
      pending.shift();
    }
    runUntil(world, markUs, {}, cut);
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
  const closedClients = world.runners.filter(({ state }) => state.isRetired && state.power === 'off').length;
  return { marks, taken, closedClients };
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
