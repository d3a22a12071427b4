import { violationsOf, lossesOf, type Checker } from '../engine/invariants/checker.ts';
import { cleanedBelow } from '../engine/invariants/cleaned-below.ts';
import { isRewritten } from '../engine/invariants/lost-tails.ts';
import { outcomeOf } from '../engine/invariants/read-committed.ts';
import { firstWithin, type ShadowBatch } from '../engine/invariants/shadow-logs.ts';
import { currentPartitionKey } from '../engine/invariants/topic-identities.ts';
import { mapGet } from '../engine/kernel/persistent-map.ts';
import { uuidToBase64 } from '../engine/log/partition-metadata.ts';
import { batchesBetween } from '../engine/log/read.ts';
import type { TraceRecord } from '../engine/machine/contract.ts';
import type { FeatureSwitches } from '../engine/protocol/features.ts';
import { baseOffset, lastOffset, partitionLeaderEpoch, storedCrc } from '../engine/protocol/record-batch.ts';
import type { Command } from '../engine/world/command.ts';
import { runnerOf, type World } from '../engine/world/world-state.ts';
import {
  issueCommandNow,
  hashOf,
  newPlayer,
  playUntil,
  type Player,
  type PlayerOptions,
} from '../runtime/in-process/player.ts';
import { recordsOfReplica } from '../projection/world-queries.ts';
import type { PartitionView } from '../projection/view.ts';
import { createSeedPlayer, trackCopiedOffsets, abortedButCommitted, type CopiedOffsets } from './copied-offsets.ts';
import {
  healAll,
  isAwaitingShutdown,
  isTransactional,
  nextFault,
  FAULTS_START_MS,
  faultScenario,
} from './fault-generator.ts';
import { staleStaticLeader, formerCoordinator, GROUP, healMembers, nextMemberFault } from './members.ts';
import {
  STABLE_TOPIC,
  nextOperation,
  recreateChurnedTopic,
  stuckDeletion,
  electionsWithoutCandidate,
} from './operator.ts';
import {
  healProducers,
  isProducerClosing,
  nextProducerFault,
  TRANSACTIONAL_PRODUCER,
  transactionStateOf,
} from './producers.ts';
import { SEEDS_WITHOUT_PRODUCER_FAULTS } from './regression-seeds.ts';
import { clusterImage } from '../engine/world/cluster-image.ts';
import { brokerHost } from '../engine/metadata/hosts.ts';
import { brokerInProcess } from '../engine/machine/process-kinds.ts';
import type { ClusterMode } from '../engine/world/scenario.ts';
import { createPrng } from './prng.ts';

const ROUNDS = 14;
const SHUTDOWN_MS = 40_000;
/** This is enough for a producer that takes `delivery.timeout.ms` to close. */
const MAX_PASSES = 8;
const RESTART_MS = 1000;
const HEAL_MS = 75_000;
/** This is longer than any member's session timeout. */
const SESSION_MS = 60_000;
/** Every partition must have been written and read within this time before the end. */
const RECENT_US = 20_000_000;
const LAST_LINES = 25;

export interface SeedReport {
  readonly seed: number;
  readonly mode: ClusterMode;
  readonly hash: string;
  readonly commands: readonly Command[];
  /** The invariant violations, followed by the liveness failures after healing. */
  readonly problems: readonly string[];
  /** Losses that faults explain, by kind. */
  readonly losses: readonly string[];
  /** Partitions whose replicas may differ, because a leader wrote one epoch twice. */
  readonly rewritten: readonly string[];
  /** Whether a topic was recreated under the same name. */
  readonly remade: boolean;
  readonly copied: CopiedOffsets;
  readonly lastLines: readonly string[];
}

export interface SeedOptions extends Pick<PlayerOptions, 'cut' | 'sink' | 'onTrace'> {
  readonly lineCount?: number;
  readonly features?: FeatureSwitches;
  readonly mode?: ClusterMode;
}

/** Runs one seed through setup, fault injection and healing, and reports all failures. */
export function playSeed(seed: number, options: SeedOptions = {}): SeedReport {
  const { lineCount = LAST_LINES, features = {}, mode = 'zookeeper', ...playing } = options;
  const lines: TraceRecord[] = [];
  const copied: CopiedOffsets = { open: [], aborted: [], counted: [] };
  const last: Progress = { written: new Map(), read: new Map(), readInGroup: new Map(), committedUs: 0 };
  const onTrace = (record: TraceRecord, world: World): void => {
    trackProgress(last, record);
    trackCopiedOffsets(copied, record);
    options.onTrace?.(record, world);
    lines.push(record);
    if (lines.length > 4 * lineCount) lines.splice(0, lines.length - lineCount);
  };
  const player = newPlayer(faultScenario(seed, features, mode), { ...playing, onTrace });
  const commands = injectFaultsAndHeal(player, seed);
  const problems = [
    ...violationsOf(player.checker).map((violation) => `${violation.invariant}: ${violation.detail}`),
    ...abortedButCommitted(copied),
    ...livenessFailures(player, last),
  ];
  return {
    seed,
    mode,
    hash: hashOf(player),
    commands,
    problems,
    losses: lossesOf(player.checker).map((loss) => loss.kind),
    rewritten: [...player.checker.checkerState.lostTails.rewritten.keys()],
    remade: [...player.checker.checkerState.topics.ids.values()].some((ids) => ids.length > 1),
    copied,
    lastLines: lines
      .slice(-lineCount)
      .map(({ id, host, event }) => `${(id.atUs / 1e6).toFixed(3)} ${host} ${JSON.stringify(event)}`),
  };
}

/** Runs a seed's faults and healing on a new player and returns the accepted commands. */
function injectFaultsAndHeal(player: Player, seed: number): Command[] {
  const prng = createPrng(seed);
  const operator = createPrng(seed, 'operator');
  const members = createPrng(seed, 'members');
  const producers = createPrng(seed, 'producers');
  const commands: Command[] = [];
  const take = (command: Command | null): void => {
    if (command !== null && issueCommandNow(player, command) === null) commands.push(command);
  };
  const resumePlayback = createSeedPlayer(player, seed);
  let atMs = FAULTS_START_MS;
  playUntil(player, atMs);
  for (let round = 0; round < ROUNDS; round++) {
    take(nextFault(player.world, prng));
    if (members.below(2) === 0) take(nextMemberFault(player.world, members));
    if (!SEEDS_WITHOUT_PRODUCER_FAULTS.has(seed) && producers.below(2) === 0)
      take(nextProducerFault(player.world, producers));
    const pauseMs = 200 + prng.below(5000);
    if (operator.below(3) > 0) {
      resumePlayback(atMs + operator.below(pauseMs));
      take(nextOperation(player.world, operator));
    }
    resumePlayback((atMs += pauseMs));
  }
  // Repeat the healing, because a process that is still shutting down, or must restart to regain a disk, can only be
  // started later.
  for (let pass = 0, stops = true; pass < 2 || (stops && pass < MAX_PASSES); pass++) {
    if (pass > 0) playUntil(player, (atMs += SHUTDOWN_MS));
    const repairs = [...healAll(player.world), ...healMembers(player.world), ...healProducers(player.world)];
    for (const command of repairs) issueCommandNow(player, command);
    stops =
      repairs.some((command) => command.type === 'stopProcess' || command.type === 'killProcess') ||
      isProducerClosing(player.world) ||
      isAwaitingShutdown(player.world);
  }
  if (player.world.scenario.cluster.mode === 'kraft') electionsWithoutCandidate(player.world).forEach(take);
  take(recreateChurnedTopic(player.world, operator));
  // Under KIP-848, a member whose first response is lost rejoins with a new id, and the old id's partitions are unread
  // until its session expires. KIP-1082 fixes this in 4.0.
  const hasLostMembers = player.world.scenario.cluster.features?.consumerGroupProtocol === true;
  resumePlayback((atMs += HEAL_MS + (hasLostMembers ? SESSION_MS : 0)));
  // The producer may only now discover that its transaction timed out during the faults.
  if (transactionStateOf(player.world, TRANSACTIONAL_PRODUCER) === 'FATAL_ERROR') {
    issueCommandNow(player, { type: 'killProcess', machine: TRANSACTIONAL_PRODUCER });
    playUntil(player, (atMs += RESTART_MS));
    issueCommandNow(player, { type: 'start', machine: TRANSACTIONAL_PRODUCER });
    playUntil(player, (atMs += SHUTDOWN_MS));
  }
  const leader = staleStaticLeader(player.world);
  const stuck = stuckDeletion(player.world) ?? formerCoordinator(player.world) ?? leader;
  if (stuck === null) return commands;
  issueCommandNow(player, { type: 'stopProcess', machine: stuck });
  playUntil(player, (atMs += stuck === leader ? SESSION_MS : SHUTDOWN_MS));
  issueCommandNow(player, { type: 'start', machine: stuck });
  playUntil(player, atMs + SHUTDOWN_MS);
  return commands;
}

interface Progress {
  readonly written: Map<string, number>;
  readonly read: Map<string, number>;
  /** The time of the last read by a group member, per partition. */
  readonly readInGroup: Map<string, number>;
  /** When a transaction was last committed. */
  committedUs: number;
}

function trackProgress(last: Progress, { event, id }: TraceRecord): void {
  if (event.type === 'RecordsAcknowledged' && event.acks === -1)
    last.written.set(`${event.topic}-${event.partition}`, id.atUs);
  if (event.type === 'TransactionCommitted') last.committedUs = id.atUs;
  if (event.type === 'RecordsConsumed')
    (event.client.startsWith('member-') ? last.readInGroup : last.read).set(
      `${event.topic}-${event.partition}`,
      id.atUs,
    );
}

/**
 * Checks that after healing all partitions have leaders, replicas are in sync with the same acknowledged records, and
 * writes, reads and transactions make progress.
 */
function livenessFailures(player: Player, last: Progress): string[] {
  const { partitions, pendingDeletions: deletions } = clusterImage(player.world);
  const stable = partitions.filter((part) => part.topic === STABLE_TOPIC);
  if (stable.length < 3) return [`expected 3 partitions of ${STABLE_TOPIC} or more, the cluster has ${stable.length}`];
  return [
    ...deletions.map((topic) => `${topic} is still to be deleted after healing`),
    ...partitions.flatMap((part) => partitionLivenessFailures(player, last, part)),
    ...transactionLivenessFailures(player, last, stable),
  ];
}

function transactionLivenessFailures(
  { world, checker: { checkerState } }: Player,
  last: Progress,
  stable: readonly PartitionView[],
): string[] {
  // A partition whose followers failed permanently cannot commit a marker, which blocks the next transaction.
  if (
    stable.some(
      (part) => part.isr.length === 1 && checkerState.lostTails.rewritten.has(currentPartitionKey(checkerState, part)),
    )
  )
    return [];
  return isTransactional(world.scenario.seed) && last.committedUs < world.nowUs - RECENT_US
    ? [`${TRANSACTIONAL_PRODUCER} no longer commits transactions after healing`]
    : [];
}

function partitionLivenessFailures(player: Player, last: Progress, part: PartitionView): string[] {
  const { key, isr, leader, replicas } = part;
  const { checkerState } = player.checker;
  if (leader === null || leader < 0) return [`${key} has no leader after healing`];
  const since = player.world.nowUs - RECENT_US;
  const problems: string[] = [];
  // A follower fails permanently if its log is longer than the leader's rewritten epoch. Kafka needs an operator in
  // that case.
  if (!checkerState.lostTails.rewritten.has(currentPartitionKey(checkerState, part))) {
    const able = replicas.filter((id) => !hasLogOfDeletedTopic(player, id, part));
    if (able.length === replicas.length && part.adding.length + part.removing.length > 0)
      problems.push(`${key} is still being reassigned after healing`);
    if (!able.every((id) => isr.includes(id)))
      problems.push(`${key} has ISR ${isr.join(' ')} of ${replicas.join(' ')} after healing`);
    if (part.topic === STABLE_TOPIC && (last.written.get(key) ?? 0) < since)
      problems.push(`${key} receives no writes after healing`);
    if (part.topic === STABLE_TOPIC && (last.read.get(key) ?? 0) < since)
      problems.push(`${key} is no longer read after healing`);
    if (part.topic === STABLE_TOPIC && (last.readInGroup.get(key) ?? 0) < since)
      problems.push(`${key} is no longer read by group ${GROUP} after healing`);
  }
  return [
    ...problems,
    ...replicaDifferences(player, part),
    ...missingAcknowledged(player.checker, part, batchesOf(player, leader, key)),
    ...compactionDifferences(player, part),
  ];
}

/**
 * Returns whether a broker still has the log of a deleted topic that was recreated. It returns INCONSISTENT_TOPIC_ID
 * until an operator removes the directory (KIP-516).
 */
function hasLogOfDeletedTopic(player: Player, brokerId: number, { key, topic }: PartitionView): boolean {
  const process = runnerOf(player.world, brokerHost(brokerId))?.state.process.state;
  const broker = brokerInProcess(process);
  const topicId =
    broker === null ? null : ((mapGet(broker.partitions, key)?.log ?? mapGet(broker.idleLogs, key))?.topicId ?? null);
  return topicId !== null && uuidToBase64(topicId) !== player.checker.checkerState.topics.ids.get(topic)?.at(-1);
}

/** Checks that in-sync replicas agree on their common committed range, except in a rewritten epoch. */
function replicaDifferences(player: Player, part: PartitionView): string[] {
  const { checkerState } = player.checker;
  const logs = part.isr.map((id) => batchesOf(player, id, part.key));
  if (part.topic === STABLE_TOPIC && logs[0]?.length === 0)
    return [`${part.key} holds no committed record after healing`];
  const key = currentPartitionKey(checkerState, part);
  const from = cleanedBelow(checkerState, key);
  const [first = [], ...others] = logs.map((log) =>
    log.filter((batch) => batch.baseOffset >= from && !isRewritten(checkerState.lostTails, key, batch)),
  );
  const differs = others.some((log) => {
    const byOffset = new Map(log.map((batch) => [batch.baseOffset, batch]));
    const end = log.at(-1)?.endOffset ?? 0;
    return first.some((batch) => batch.endOffset <= end && byOffset.get(batch.baseOffset)?.crc !== batch.crc);
  });
  return differs ? [`the replicas of ${part.key} differ after healing`] : [];
}

/** Checks the leader's actual log, rather than the trace, for missing acknowledged records. */
function missingAcknowledged(checker: Checker, part: PartitionView, leader: readonly ShadowBatch[]): string[] {
  const key = currentPartitionKey(checker.checkerState, part);
  const held = new Map(leader.map((batch) => [batch.baseOffset, batch.crc]));
  const from = cleanedBelow(checker.checkerState, key);
  const missing = (checker.checkerState.acknowledged.get(key) ?? []).find(
    (batch) =>
      batch.baseOffset >= from &&
      held.get(batch.baseOffset) !== batch.crc &&
      !isRewritten(checker.checkerState.lostTails, key, batch),
  );
  return missing === undefined
    ? []
    : [`the leader of ${part.key} lacks the acknowledged record at offset ${missing.baseOffset} after healing`];
}

/**
 * Checks that replicas have the same latest committed record for each key, regardless of cleaner progress. Aborted
 * records may already have been removed.
 */
function compactionDifferences(player: Player, part: PartitionView): string[] {
  const { key, isr } = part;
  const { checkerState } = player.checker;
  const own = currentPartitionKey(checkerState, part);
  if (cleanedBelow(checkerState, own) === 0 || checkerState.lostTails.rewritten.has(own)) return [];
  const ends = isr.map((id) => batchesOf(player, id, key).at(-1)?.endOffset ?? 0);
  const end = Math.min(...ends);
  const committed = checkerState.committed.get(own) ?? [];
  const isAborted = (offset: number): boolean => {
    const at = firstWithin(committed, offset);
    return committed[at]?.producer?.isTransactional === true && outcomeOf(committed, at) === 'ABORT';
  };
  const newest = isr.map((id) => {
    const byKey = new Map<string, string>();
    for (const record of recordsOfReplica(player.world, id, key) ?? [])
      if (record.offset < end && !isAborted(record.offset))
        byKey.set(record.key ?? '', `${record.offset} ${record.value ?? ''}`);
    return JSON.stringify([...byKey].sort(([a], [b]) => (a < b ? -1 : 1)));
  });
  return newest.every((one) => one === newest[0])
    ? []
    : [`the replicas of ${key} have different latest records after healing: ${newest.join(' | ')}`];
}

/** Returns the committed batches in a broker's log. */
function batchesOf(player: Player, brokerId: number, key: string): ShadowBatch[] {
  const process = runnerOf(player.world, brokerHost(brokerId))?.state.process.state;
  const broker = brokerInProcess(process);
  const partition = broker === null ? undefined : mapGet(broker.partitions, key);
  if (partition === undefined) return [];
  return batchesBetween(partition.log, partition.log.logStartOffset, partition.log.highWatermark).map((slice) => ({
    baseOffset: baseOffset(slice),
    endOffset: lastOffset(slice) + 1,
    leaderEpoch: partitionLeaderEpoch(slice),
    crc: storedCrc(slice),
    sentCrc: storedCrc(slice),
    producer: null,
  }));
}
