import { breachesOf, lossesOf, type Checker } from '../engine/invariants/checker.ts';
import { cleanedBelow } from '../engine/invariants/cleaned-below.ts';
import { isRewritten } from '../engine/invariants/lost-tails.ts';
import { outcomeOf } from '../engine/invariants/read-committed.ts';
import { firstWithin, type ShadowBatch } from '../engine/invariants/shadow-logs.ts';
import { presentKey } from '../engine/invariants/own-topics.ts';
import { mapGet } from '../engine/kernel/persistent-map.ts';
import { uuidToBase64 } from '../engine/log/partition-metadata.ts';
import { batchesBetween } from '../engine/log/read.ts';
import type { TraceRecord } from '../engine/machine/contract.ts';
import type { FeatureSwitches } from '../engine/protocol/features.ts';
import { baseOffset, lastOffset, partitionLeaderEpoch, storedCrc } from '../engine/protocol/record-batch.ts';
import type { Command } from '../engine/world/command.ts';
import { runnerOf, type World } from '../engine/world/world-state.ts';
import { give, hashOf, newPlayer, playUntil, type Player, type PlayerOptions } from '../runtime/in-process/player.ts';
import { recordsOfReplica } from '../projection/facts.ts';
import type { PartitionView } from '../projection/view.ts';
import { copyingPlay, noteCopiedOffsets, wronglyCounted, type CopiedOffsets } from './copied-offsets.ts';
import { healing, isTransactional, nextTrouble, TROUBLE_STARTS_MS, troubledScenario } from './fault-generator.ts';
import { forgetfulLeader, formerCoordinator, GROUP, healMembers, nextMemberTrouble } from './members.ts';
import { diceOf, LASTING, nextOperation, revival, stuckDeletion } from './operator.ts';
import { healProducers, isProducerClosing, nextProducerTrouble, PAYER, transactionStateOf } from './producers.ts';
import { SPARES_PRODUCERS } from './regression-seeds.ts';
import { clusterImage } from '../engine/world/cluster-image.ts';
import { brokerHost } from '../engine/metadata/hosts.ts';

const ROUNDS = 14;
const SHUTDOWN_MS = 40_000;
/** This is enough for a producer that takes `delivery.timeout.ms` to close. */
const MOST_PASSES = 8;
const RESTART_MS = 1000;
const HEAL_MS = 75_000;
/** This is longer than any member's session timeout. */
const SESSION_MS = 60_000;
/** Every partition must have been written and read within this time before the end. */
const LATELY_US = 20_000_000;
const LAST_LINES = 25;

export interface SeedReport {
  readonly seed: number;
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
}

/** Runs one seed through setup, fault injection and healing, and reports all failures. */
export function playSeed(seed: number, options: SeedOptions = {}): SeedReport {
  const { lineCount = LAST_LINES, features = {}, ...playing } = options;
  const lines: TraceRecord[] = [];
  const copied: CopiedOffsets = { open: [], aborted: [], counted: [] };
  const last: Progress = { written: new Map(), read: new Map(), readInGroup: new Map(), committedUs: 0 };
  const onTrace = (record: TraceRecord, world: World): void => {
    noteProgress(last, record);
    noteCopiedOffsets(copied, record);
    options.onTrace?.(record, world);
    lines.push(record);
    if (lines.length > 4 * lineCount) lines.splice(0, lines.length - lineCount);
  };
  const player = newPlayer(troubledScenario(seed, features), { ...playing, onTrace });
  const commands = trouble(player, seed);
  const problems = [
    ...breachesOf(player.checker).map((breach) => `${breach.invariant}: ${breach.detail}`),
    ...wronglyCounted(copied),
    ...unhealed(player, last),
  ];
  return {
    seed,
    hash: hashOf(player),
    commands,
    problems,
    losses: lossesOf(player.checker).map((loss) => loss.kind),
    rewritten: [...player.checker.ghosts.lostTails.rewritten.keys()],
    remade: [...player.checker.ghosts.topics.ids.values()].some((ids) => ids.length > 1),
    copied,
    lastLines: lines
      .slice(-lineCount)
      .map(({ id, host, event }) => `${(id.atUs / 1e6).toFixed(3)} ${host} ${JSON.stringify(event)}`),
  };
}

/** Runs a seed's faults and healing on a new player and returns the accepted commands. */
function trouble(player: Player, seed: number): Command[] {
  const dice = diceOf(seed);
  const operator = diceOf(seed, 'operator');
  const members = diceOf(seed, 'members');
  const producers = diceOf(seed, 'producers');
  const commands: Command[] = [];
  const take = (command: Command | null): void => {
    if (command !== null && give(player, command) === null) commands.push(command);
  };
  const playOn = copyingPlay(player, seed);
  let atMs = TROUBLE_STARTS_MS;
  playUntil(player, atMs);
  for (let round = 0; round < ROUNDS; round++) {
    take(nextTrouble(player.world, dice));
    if (members.below(2) === 0) take(nextMemberTrouble(player.world, members));
    if (!SPARES_PRODUCERS.has(seed) && producers.below(2) === 0) take(nextProducerTrouble(player.world, producers));
    const pauseMs = 200 + dice.below(5000);
    if (operator.below(3) > 0) {
      playOn(atMs + operator.below(pauseMs));
      take(nextOperation(player.world, operator));
    }
    playOn((atMs += pauseMs));
  }
  // Repeat the healing, because a process that is still shutting down, or must restart to regain a disk, can only be
  // started later.
  for (let pass = 0, stops = true; pass < 2 || (stops && pass < MOST_PASSES); pass++) {
    if (pass > 0) playUntil(player, (atMs += SHUTDOWN_MS));
    const cures = [...healing(player.world), ...healMembers(player.world), ...healProducers(player.world)];
    for (const command of cures) give(player, command);
    stops =
      cures.some((command) => command.type === 'stopProcess' || command.type === 'killProcess') ||
      isProducerClosing(player.world);
  }
  take(revival(player.world, operator));
  // Under KIP-848, a member whose first response is lost rejoins with a new id, and the old id's partitions are unread
  // until its session expires. KIP-1082 fixes this in 4.0.
  const hasLostMembers = player.world.scenario.cluster.features?.consumerGroupProtocol === true;
  playOn((atMs += HEAL_MS + (hasLostMembers ? SESSION_MS : 0)));
  // The producer may only now discover that its transaction timed out during the faults.
  if (transactionStateOf(player.world, PAYER) === 'FATAL_ERROR') {
    give(player, { type: 'killProcess', machine: PAYER });
    playUntil(player, (atMs += RESTART_MS));
    give(player, { type: 'start', machine: PAYER });
    playUntil(player, (atMs += SHUTDOWN_MS));
  }
  const leader = forgetfulLeader(player.world);
  const stuck = stuckDeletion(player.world) ?? formerCoordinator(player.world) ?? leader;
  if (stuck === null) return commands;
  give(player, { type: 'stopProcess', machine: stuck });
  playUntil(player, (atMs += stuck === leader ? SESSION_MS : SHUTDOWN_MS));
  give(player, { type: 'start', machine: stuck });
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

function noteProgress(last: Progress, { event, id }: TraceRecord): void {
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
function unhealed(player: Player, last: Progress): string[] {
  const { partitions, pendingDeletions: deletions } = clusterImage(player.world);
  const lasting = partitions.filter((part) => part.topic === LASTING);
  if (lasting.length < 3) return [`expected 3 partitions of ${LASTING} or more, the cluster has ${lasting.length}`];
  return [
    ...deletions.map((topic) => `${topic} is still to be deleted after healing`),
    ...partitions.flatMap((part) => unhealedPartition(player, last, part)),
    ...unhealedPayer(player, last, lasting),
  ];
}

function unhealedPayer(
  { world, checker: { ghosts } }: Player,
  last: Progress,
  lasting: readonly PartitionView[],
): string[] {
  // A partition whose followers failed permanently cannot commit a marker, which blocks the next transaction.
  if (lasting.some((part) => part.isr.length === 1 && ghosts.lostTails.rewritten.has(presentKey(ghosts, part))))
    return [];
  return isTransactional(world.scenario.seed) && last.committedUs < world.nowUs - LATELY_US
    ? [`${PAYER} commits no transaction any more after healing`]
    : [];
}

function unhealedPartition(player: Player, last: Progress, part: PartitionView): string[] {
  const { key, isr, leader, replicas } = part;
  const { ghosts } = player.checker;
  if (leader === null || leader < 0) return [`${key} has no leader after healing`];
  const since = player.world.nowUs - LATELY_US;
  const problems: string[] = [];
  // A follower fails permanently if its log is longer than the leader's rewritten epoch. Kafka needs an operator in
  // that case.
  if (!ghosts.lostTails.rewritten.has(presentKey(ghosts, part))) {
    const able = replicas.filter((id) => !hasLogOfDeletedTopic(player, id, part));
    if (able.length === replicas.length && part.adding.length + part.removing.length > 0)
      problems.push(`${key} is still being reassigned after healing`);
    if (!able.every((id) => isr.includes(id)))
      problems.push(`${key} has ISR ${isr.join(' ')} of ${replicas.join(' ')} after healing`);
    if (part.topic === LASTING && (last.written.get(key) ?? 0) < since)
      problems.push(`${key} is not written any more after healing`);
    if (part.topic === LASTING && (last.read.get(key) ?? 0) < since)
      problems.push(`${key} is not read any more after healing`);
    if (part.topic === LASTING && (last.readInGroup.get(key) ?? 0) < since)
      problems.push(`${key} is not read any more by group ${GROUP} after healing`);
  }
  return [
    ...problems,
    ...differing(player, part),
    ...lackingPromised(player.checker, part, batchesOf(player, leader, key)),
    ...differentlyCleaned(player, part),
  ];
}

/**
 * Returns whether a broker still has the log of a deleted topic that was recreated. It returns INCONSISTENT_TOPIC_ID
 * until an operator removes the directory (KIP-516).
 */
function hasLogOfDeletedTopic(player: Player, brokerId: number, { key, topic }: PartitionView): boolean {
  const process = runnerOf(player.world, brokerHost(brokerId))?.state.process.state;
  const broker = process?.kind === 'kafka' ? process.state.broker : null;
  const topicId =
    broker === null ? null : ((mapGet(broker.partitions, key)?.log ?? mapGet(broker.idleLogs, key))?.topicId ?? null);
  return topicId !== null && uuidToBase64(topicId) !== player.checker.ghosts.topics.ids.get(topic)?.at(-1);
}

/** Checks that in-sync replicas agree on their common committed range, except in a rewritten epoch. */
function differing(player: Player, part: PartitionView): string[] {
  const { ghosts } = player.checker;
  const logs = part.isr.map((id) => batchesOf(player, id, part.key));
  if (part.topic === LASTING && logs[0]?.length === 0) return [`${part.key} holds no committed record after healing`];
  const key = presentKey(ghosts, part);
  const from = cleanedBelow(ghosts, key);
  const [first = [], ...others] = logs.map((log) =>
    log.filter((batch) => batch.baseOffset >= from && !isRewritten(ghosts.lostTails, key, batch)),
  );
  const differs = others.some((log) => {
    const byOffset = new Map(log.map((batch) => [batch.baseOffset, batch]));
    const end = log.at(-1)?.endOffset ?? 0;
    return first.some((batch) => batch.endOffset <= end && byOffset.get(batch.baseOffset)?.crc !== batch.crc);
  });
  return differs ? [`the replicas of ${part.key} differ after healing`] : [];
}

/** Checks the leader's actual log, rather than the trace, for missing acknowledged records. */
function lackingPromised(checker: Checker, part: PartitionView, leader: readonly ShadowBatch[]): string[] {
  const key = presentKey(checker.ghosts, part);
  const held = new Map(leader.map((batch) => [batch.baseOffset, batch.crc]));
  const from = cleanedBelow(checker.ghosts, key);
  const missing = (checker.ghosts.acknowledged.get(key) ?? []).find(
    (batch) =>
      batch.baseOffset >= from &&
      held.get(batch.baseOffset) !== batch.crc &&
      !isRewritten(checker.ghosts.lostTails, key, batch),
  );
  return missing === undefined
    ? []
    : [`the leader of ${part.key} lacks the acknowledged record at offset ${missing.baseOffset} after healing`];
}

/**
 * Checks that replicas have the same latest committed record for each key, regardless of cleaner progress. Aborted
 * records may already have been removed.
 */
function differentlyCleaned(player: Player, part: PartitionView): string[] {
  const { key, isr } = part;
  const { ghosts } = player.checker;
  const own = presentKey(ghosts, part);
  if (cleanedBelow(ghosts, own) === 0 || ghosts.lostTails.rewritten.has(own)) return [];
  const ends = isr.map((id) => batchesOf(player, id, key).at(-1)?.endOffset ?? 0);
  const end = Math.min(...ends);
  const committed = ghosts.committed.get(own) ?? [];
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
    : [`the replicas of ${key} hold other newest records after healing: ${newest.join(' | ')}`];
}

/** Returns the committed batches in a broker's log. */
function batchesOf(player: Player, brokerId: number, key: string): ShadowBatch[] {
  const process = runnerOf(player.world, brokerHost(brokerId))?.state.process.state;
  const partition =
    process?.kind === 'kafka' && process.state.broker !== null
      ? mapGet(process.state.broker.partitions, key)
      : undefined;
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
