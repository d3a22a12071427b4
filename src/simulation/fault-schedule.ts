import type { PartitionImage } from '../engine/metadata/cluster-image.ts';
import { violationsOf } from '../engine/invariants/checker.ts';
import { FAULT_SOURCES, type Fault, type FaultSource, isPowerCut } from './faults.ts';
import type { TraceEvent } from '../projection/view.ts';
import type { Player } from '../runtime/in-process/player.ts';
import type { TraceRecord } from '../engine/machine/contract.ts';
import type { World } from '../engine/world/world-state.ts';
import { type Prng, pick, oneIn } from './prng.ts';
import type { TimedCommand } from '../engine/world/scenario.ts';
import { clusterImage } from '../engine/world/cluster-image.ts';
import { issueCommand, nextWorldEventUs } from '../engine/world/world.ts';
import { numberConfig } from '../engine/configs/effective-configs.ts';
import { kraftServersOf } from '../engine/world/quorum-image.ts';

/** What a random schedule may contain. The schedule itself is drawn while it plays, so that it can react to the run. */
export interface SchedulePlan {
  /** One is picked for each fault. */
  readonly sources: readonly FaultSource[];
  readonly faultCount: number;
  readonly maxPowerCuts: number;
  /** The topics whose replicas are preferred as targets. */
  readonly topics: readonly string[];
  /** The events that a fault may wait for. */
  readonly moments: readonly EventType[];
}

export type EventType = TraceEvent['type'];

/** The events after which a partition is briefly in a delicate state. */
export const REPLICATION_MOMENTS: readonly EventType[] = [
  'LeaderElected',
  'BecameLeader',
  'LogTruncated',
  'IsrChangeRequested',
  'IsrShrunk',
  'IsrExpanded',
  'RecordsAcknowledged',
  'ProduceRetried',
];

/** A player whose trace the schedule can watch. */
export interface ScheduleHost {
  readonly player: Player;
  /** Advances the run, which is `playUntil` unless the caller has more to do meanwhile. */
  advance(untilMs: number): void;
  /** The host passes every trace record to this function while it is set. */
  watcher: ((record: TraceRecord) => void) | null;
}

/** Returns how long the control plane takes to notice a dead broker. A schedule's times are multiples of it. */
export function sessionTimeoutMs({ scenario, profile }: World): number {
  const isKRaft = scenario.cluster.mode === 'kraft';
  const name = isKRaft ? 'broker.session.timeout.ms' : 'zookeeper.session.timeout.ms';
  return Number(scenario.cluster.brokerConfigs[name] ?? profile.brokerConfigs[name] ?? (isKRaft ? 9000 : 18_000));
}

/** Raft's random timeouts make no number of split votes impossible, but more than this many mean a bug. */
const MAX_SPLIT_VOTES = 20;

/**
 * Returns a function that gives the time allowed for a failover that begins now. It allows for the quorum to miss its
 * leader and hold an election, and then for the expiry of a broker's session, twice. Each split vote adds an election.
 */
export function failoverBound(world: World): () => number {
  const { brokerConfigs, zookeeper } = world.profile;
  const quorumMs = (name: string): number =>
    numberConfig('broker', `controller.quorum.${name}.timeout.ms`, {
      ...brokerConfigs,
      ...world.scenario.cluster.brokerConfigs,
    });
  const electionMs =
    world.scenario.cluster.mode === 'kraft'
      ? quorumMs('fetch') + 2 * quorumMs('election')
      : (zookeeper.syncLimit + zookeeper.initLimit) * zookeeper.tickTime;
  const quorumEpoch = (): number => Math.max(0, ...kraftServersOf(world).map(({ raft }) => raft.epoch));
  const nextEpoch = quorumEpoch() + 1;
  return () => {
    const splitVotes = Math.min(MAX_SPLIT_VOTES, Math.max(0, quorumEpoch() - nextEpoch));
    return 2 * (electionMs + sessionTimeoutMs(world) + splitVotes * quorumMs('election'));
  };
}

/** The ranges of a gap between faults and of a fault's duration, in percent of the session timeout. */
const GAPS: readonly Range[] = [
  [0, 0],
  [0, 15],
  [15, 100],
  [120, 260],
];
const DURATIONS: readonly Range[] = [
  [1, 20],
  [20, 100],
  [120, 250],
  [250, 600],
  [250, 600],
];
const MAX_WAIT_PERCENT = 260;

type Range = readonly [from: number, to: number];

/** In a cascade, each new leader fails as soon as it is elected. Attrition takes the followers first, then the leader. */
type Pattern = 'random' | 'cascade' | 'attrition';

interface Schedule {
  readonly host: ScheduleHost;
  readonly prng: Prng;
  readonly unitMs: number;
  /** The commands that end the current faults, in time order. */
  readonly undos: TimedCommand[];
}

/** Plays a random schedule of overlapping faults until the last one has been undone. A violated invariant ends it early. */
export function playSchedule(host: ScheduleHost, prng: Prng, plan: SchedulePlan): void {
  const { world } = host.player;
  const schedule: Schedule = { host, prng, unitMs: sessionTimeoutMs(world), undos: [] };
  const targets = clusterImage(world).partitions.filter(({ topic }) => plan.topics.includes(topic));
  const key = targets.length === 0 ? null : pick(prng, targets).key;
  const pattern = pick<Pattern>(prng, ['random', 'random', 'cascade', 'attrition']);
  const durations = pattern !== 'attrition' && oneIn(prng, 2) ? DURATIONS : DURATIONS.slice(-1);
  // A power cut does the most harm to a cluster that other faults have weakened.
  const weakening = plan.sources.filter((source) => source !== FAULT_SOURCES.power);
  const endsWithPowerCut = weakening.length > 0 && weakening.length < plan.sources.length && oneIn(prng, 2);
  let powerCuts = 0;
  for (let i = 0; i < plan.faultCount && violationsOf(host.player.checker).length === 0; i++) {
    let aimedAt: string | null = null;
    if (i > 0 && pattern === 'cascade') waitForMoment(schedule, ['LeaderElected', 'BecameLeader'], key);
    else if (i > 0 && pattern === 'random' && oneIn(prng, 2)) aimedAt = waitForMoment(schedule, plan.moments, key);
    else advanceBy(schedule, drawMs(schedule, i === 0 ? [0, 100] : pick(prng, GAPS)));
    const partition = clusterImage(world).partitions.find((one) => one.key === key);
    const isLast = i === plan.faultCount - 1;
    const source =
      endsWithPowerCut && isLast ? FAULT_SOURCES.power : pick(prng, endsWithPowerCut ? weakening : plan.sources);
    for (const victim of victimsOf(prng, partition, pattern === 'attrition' && isLast ? 'cascade' : pattern)) {
      const fault = source({ world, prng, partition, host: aimedAt, victim });
      if (fault.commands.some(isPowerCut) && ++powerCuts > plan.maxPowerCuts) continue;
      strike(schedule, fault, { key, durations });
    }
  }
  advanceBy(schedule, (schedule.undos.at(-1)?.atMs ?? nowMs(world)) - nowMs(world));
}

/** Issues a fault and its sequels, and schedules their ends. */
function strike(
  schedule: Schedule,
  { commands, undo, sequel }: Fault,
  target: { readonly key: string | null; readonly durations: readonly Range[] },
): void {
  const { prng, undos } = schedule;
  const { world } = schedule.host.player;
  if (commands.filter((command) => issueCommand(world, command).ok).length === 0) return;
  const atMs = nowMs(world) + 1 + drawMs(schedule, pick(prng, target.durations));
  undos.push(...undo.map((command) => ({ atMs, command })));
  undos.sort((a, b) => a.atMs - b.atMs);
  if (sequel === undefined) return;
  const host = waitFor(schedule, sequel.after);
  const partition = clusterImage(world).partitions.find(({ key }) => key === target.key);
  if (host !== null) strike(schedule, sequel.source({ world, prng, partition, host, victim: null }), target);
}

/** Returns the brokers that a fault strikes at once. Null leaves the choice to the fault. */
function victimsOf(prng: Prng, partition: PartitionImage | undefined, pattern: Pattern): readonly (number | null)[] {
  const leader = partition?.leader ?? -1;
  const followers = partition?.isr.filter((id) => id !== leader) ?? [];
  if (leader < 0) return [null];
  if (pattern === 'random') return followers.length > 1 && oneIn(prng, 4) ? followers : [null];
  if (pattern === 'cascade' || followers.length === 0) return [leader];
  return oneIn(prng, 2) ? followers : [pick(prng, followers)];
}

export function nowMs(world: World): number {
  return world.nowUs / 1000;
}

function drawMs({ prng, unitMs }: Schedule, [from, to]: Range): number {
  return Math.floor((unitMs * from) / 100) + prng.below(1 + Math.floor((unitMs * (to - from)) / 100));
}

function advanceBy({ host, undos }: Schedule, durationMs: number): void {
  const untilMs = nowMs(host.player.world) + durationMs;
  for (let next = undos[0]; next !== undefined && next.atMs <= untilMs; next = undos[0]) {
    host.advance(next.atMs);
    issueCommand(host.player.world, next.command);
    undos.shift();
  }
  host.advance(untilMs);
}

/** Waits for one of a few randomly chosen kinds of event. */
function waitForMoment(schedule: Schedule, moments: readonly EventType[], key: string | null): string | null {
  const wanted = [pick(schedule.prng, moments), pick(schedule.prng, moments)];
  return waitFor(
    schedule,
    ({ event }) =>
      wanted.includes(event.type) &&
      (!('topic' in event && 'partition' in event) || `${event.topic}-${event.partition}` === key),
  );
}

/**
 * Plays until a matching event occurs, and up to one round trip longer. Returns the machine
 * on which it occurred, or null if none did in time.
 */
function waitFor(schedule: Schedule, matches: (record: TraceRecord) => boolean): string | null {
  const { host, prng, unitMs } = schedule;
  const { world } = host.player;
  const deadlineMs = nowMs(world) + Math.floor((unitMs * MAX_WAIT_PERCENT) / 100);
  const hosts: string[] = [];
  host.watcher = (record) => {
    if (matches(record)) hosts.push(record.host);
  };
  while (hosts.length === 0 && nowMs(world) < deadlineMs) {
    const nextMs = Math.min(deadlineMs, Math.floor(nextWorldEventUs(world) / 1000) + 1);
    advanceBy(schedule, Math.max(1, nextMs - nowMs(world)));
  }
  host.watcher = null;
  if (oneIn(prng, 2))
    advanceBy(schedule, prng.below(1 + Math.ceil(world.profile.links.brokerToBroker.latencyUs / 500)));
  return hosts[0] ?? null;
}

/** Returns the commands that the world accepted, as those of a scenario. */
export function acceptedCommands(world: World): TimedCommand[] {
  return world.commands.map(({ atUs, command }) => ({ atMs: atUs / 1000, command }));
}
