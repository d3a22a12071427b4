import type { TraceRecord } from '../engine/machine/contract.ts';
import type { Player } from '../runtime/in-process/player.ts';
import { clusterImage } from '../engine/world/cluster-image.ts';
import { STABLE_TOPIC } from './operator.ts';
import type { PartitionView } from '../projection/view.ts';
import { currentPartitionKey } from '../engine/invariants/topic-identities.ts';
import { runnerOf } from '../engine/world/world-state.ts';
import { TRANSACTIONAL_PRODUCER } from './producers.ts';
import { GROUP } from './members.ts';
import { brokerHost } from '../engine/metadata/hosts.ts';
import { brokerInProcess } from '../engine/machine/process-kinds.ts';
import { mapGet } from '../engine/kernel/persistent-map.ts';
import { uuidToBase64 } from '../engine/log/partition-metadata.ts';
import type { CheckerState } from '../engine/invariants/invariant.ts';
import { TRANSACTION_STATE_TOPIC } from '../engine/broker/metadata/internal-topics.ts';
import { cleanedBelow } from '../engine/invariants/cleaned-below.ts';
import { isRewritten } from '../engine/invariants/lost-tails.ts';
import { type ShadowBatch, batchAt, firstWithin } from '../engine/invariants/shadow-logs.ts';
import { outcomeOf } from '../engine/invariants/read-committed.ts';
import { recordsOfReplica } from '../projection/world-queries.ts';
import { batchesBetween } from '../engine/log/read.ts';
import { baseOffset, lastOffset, partitionLeaderEpoch, storedCrc } from '../engine/protocol/record-batch.ts';
import { exemptProcessors, isSwarmProcessor, PROCESSOR_GROUP } from './processors.ts';
import { exempt } from '../engine/invariants/exemptions.ts';
import { type ShareProgress, trackShareProgress, unfinishedShares } from './share-workers.ts';

/** When each partition was last written with acks=all, and last read. */
export interface Progress {
  readonly written: Map<string, number>;
  readonly read: Map<string, number>;
  /** The time of the last read by a group member, per partition. */
  readonly readInGroup: Map<string, number>;
  readonly shares: ShareProgress;
  /** When a transaction was last committed. */
  committedUs: number;
  /** When the processors last committed input offsets. */
  processedUs: number;
  /** When the group last committed offsets. */
  groupCommittedUs: number;
  /** The last closed session that owned each ephemeral znode. */
  readonly lastOwners: Map<string, string>;
  /** The log start offsets that any replica has had, each as `topic-partition@offset`. */
  readonly logStarts: Set<string>;
}

export function newProgress(): Progress {
  return {
    written: new Map(),
    read: new Map(),
    readInGroup: new Map(),
    shares: new Map(),
    committedUs: 0,
    processedUs: 0,
    groupCommittedUs: 0,
    lastOwners: new Map(),
    logStarts: new Set(),
  };
}

export function trackProgress(last: Progress, record: TraceRecord): void {
  const { event, id, host } = record;
  trackShareProgress(last.shares, record);
  if (isSwarmProcessor(host)) return;
  if (event.type === 'OffsetsCommitted' && event.groupId === PROCESSOR_GROUP) last.processedUs = id.atUs;
  if (event.type === 'OffsetsCommitted' && event.groupId === GROUP) last.groupCommittedUs = id.atUs;
  if (event.type === 'ZooKeeperSessionClosed')
    for (const path of event.ephemerals) last.lastOwners.set(path, event.sessionId);
  if (event.type === 'RecordsAcknowledged' && event.acks === -1)
    last.written.set(`${event.topic}-${event.partition}`, id.atUs);
  if (event.type === 'LogStartOffsetIncremented')
    last.logStarts.add(`${event.topic}-${event.partition}@${event.logStartOffset}`);
  if (event.type === 'TransactionCommitted') last.committedUs = id.atUs;
  if (event.type === 'RecordsConsumed')
    (event.client.startsWith('member-') ? last.readInGroup : last.read).set(
      `${event.topic}-${event.partition}`,
      id.atUs,
    );
}

/**
 * Checks that after healing all partitions have leaders, replicas are in sync with the same acknowledged records, and
 * writes, reads and transactions have made progress since the given time.
 */
export function livenessFailures(player: Player, last: Progress, sinceUs: number): string[] {
  const { partitions, pendingDeletions: deletions } = clusterImage(player.world);
  const stable = partitions.filter((part) => part.topic === STABLE_TOPIC);
  const expectedCount = player.world.scenario.cluster.topics[0]?.partitionCount ?? 1;
  if (stable.length < expectedCount)
    return [`expected ${expectedCount} partitions of ${STABLE_TOPIC} or more, the cluster has ${stable.length}`];
  const hasStalled =
    player.world.topology.hosts.some(isSwarmProcessor) &&
    last.processedUs < sinceUs &&
    !exemptProcessors(player.checker.checkerState);
  return [
    ...deletions.map((topic) => `${topic} is still to be deleted after healing`),
    ...partitions.flatMap((part) => partitionLivenessFailures(player, last, part, sinceUs)),
    ...transactionLivenessFailures(player, last.committedUs >= sinceUs, stable),
    ...unfinishedShares(player, last.shares, sinceUs),
    ...(hasStalled ? [`group ${PROCESSOR_GROUP} no longer commits after healing`] : []),
  ];
}

function transactionLivenessFailures(
  { world, checker: { checkerState } }: Player,
  hasCommitted: boolean,
  stable: readonly PartitionView[],
): string[] {
  if (hasCommitted || runnerOf(world, TRANSACTIONAL_PRODUCER) === undefined) return [];
  // A partition whose followers failed permanently cannot commit a marker, which blocks the next transaction.
  const isBlocked = stable.some(
    (part) => part.isr.length === 1 && checkerState.lostTails.rewritten.has(currentPartitionKey(checkerState, part)),
  );
  return exempt(checkerState, { 'lost-commits': hasLostTransactionState(checkerState), 'rewritten-epoch': isBlocked })
    ? []
    : [`${TRANSACTIONAL_PRODUCER} no longer commits transactions after healing`];
}

/**
 * Returns whether the transaction log has lost committed records. The coordinator may then have forgotten an open
 * transaction, or have an older producer epoch than the partitions, which reject its markers
 * (ProducerAppendInfo.checkProducerEpoch). As in Kafka, the transaction hangs and blocks read_committed consumers.
 */
function hasLostTransactionState({ lostCommitted }: CheckerState): boolean {
  return [...lostCommitted].some((key) => key.startsWith(TRANSACTION_STATE_TOPIC));
}

function partitionLivenessFailures(player: Player, last: Progress, part: PartitionView, sinceUs: number): string[] {
  const { key, isr, leader, replicas } = part;
  const { checkerState } = player.checker;
  if (leader === null || leader < 0) return [`${key} has no leader after healing`];
  const problems: string[] = [];
  const able = replicas.filter(
    (id) =>
      !exempt(checkerState, {
        'stale-topic-id': hasLogOfDeletedTopic(player, id, part),
        'hidden-divergence': hasHiddenDivergence(player, last, id, part),
      }),
  );
  if (able.length === replicas.length && part.adding.length + part.removing.length > 0)
    problems.push(`${key} is still being reassigned after healing`);
  if (!able.every((id) => isr.includes(id)))
    problems.push(`${key} has ISR ${isr.join(' ')} of ${replicas.join(' ')} after healing`);
  if (part.topic === STABLE_TOPIC && (last.written.get(key) ?? 0) < sinceUs)
    problems.push(`${key} receives no writes after healing`);
  if (
    part.topic === STABLE_TOPIC &&
    (last.read.get(key) ?? 0) < sinceUs &&
    !exempt(checkerState, { 'lost-commits': hasLostTransactionState(checkerState) })
  )
    problems.push(`${key} is no longer read after healing`);
  if (part.topic === STABLE_TOPIC && (last.readInGroup.get(key) ?? 0) < sinceUs)
    problems.push(`${key} is no longer read by group ${GROUP} after healing`);
  // A follower fails permanently if its log is longer than the leader's rewritten epoch. Kafka needs an operator in
  // that case.
  const isRewrittenEpoch = checkerState.lostTails.rewritten.has(currentPartitionKey(checkerState, part));
  return [
    ...(problems.length > 0 && exempt(checkerState, { 'rewritten-epoch': isRewrittenEpoch }) ? [] : problems),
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
  return (
    topicId !== null && uuidToBase64(topicId) !== player.checker.checkerState.topics.ids.get(topic)?.at(-1)?.topicId
  );
}

/**
 * Returns whether a follower has failed because its log ends inside a committed batch, at a log start offset. The leader
 * has forgotten the earlier epochs, so it sees no divergence below that offset and sends the whole batch. As in Kafka,
 * only an empty log accepts that (Partition.appendRecordsToFollowerOrFutureReplica).
 */
function hasHiddenDivergence(player: Player, { logStarts }: Progress, brokerId: number, part: PartitionView): boolean {
  const broker = brokerInProcess(runnerOf(player.world, brokerHost(brokerId))?.state.process.state);
  const log = broker?.failedPartitions.includes(part.key) ? mapGet(broker.partitions, part.key)?.log : undefined;
  if (log === undefined || log.logStartOffset === log.logEndOffset) return false;
  const { checkerState } = player.checker;
  const next = batchAt(checkerState.committed.get(currentPartitionKey(checkerState, part)) ?? [], log.logEndOffset);
  return next !== null && next.baseOffset < log.logEndOffset && logStarts.has(`${part.key}@${log.logEndOffset}`);
}

/** Checks that in-sync replicas agree on their common committed range, except in a rewritten epoch. */
function replicaDifferences(player: Player, part: PartitionView): string[] {
  const { checkerState } = player.checker;
  const logs = part.isr.map((id) => batchesOf(player, id, part.key));
  if (part.topic === STABLE_TOPIC && logs[0]?.length === 0)
    return [`${part.key} holds no committed record after healing`];
  const key = currentPartitionKey(checkerState, part);
  const [first = [], ...others] = logs;
  const differs = others.some((log) => {
    const byOffset = new Map(log.map((batch) => [batch.baseOffset, batch]));
    const end = log.at(-1)?.endOffset ?? 0;
    return first.some(
      (batch) =>
        batch.endOffset <= end &&
        byOffset.get(batch.baseOffset)?.crc !== batch.crc &&
        !exemptBatch(checkerState, key, batch) &&
        !exemptBatch(checkerState, key, batchAt(log, batch.baseOffset) ?? batch),
    );
  });
  return differs ? [`the replicas of ${part.key} differ after healing`] : [];
}

function exemptBatch(checkerState: CheckerState, key: string, batch: ShadowBatch): boolean {
  return exempt(checkerState, {
    'cleaned-offsets': batch.baseOffset < cleanedBelow(checkerState, key),
    'rewritten-epoch': isRewritten(checkerState.lostTails, key, batch),
  });
}

/** Checks the leader's actual log, rather than the trace, for missing acknowledged records. */
function missingAcknowledged(
  checker: Player['checker'],
  part: PartitionView,
  leader: readonly ShadowBatch[],
): string[] {
  const key = currentPartitionKey(checker.checkerState, part);
  const held = new Map(leader.map((batch) => [batch.baseOffset, batch.crc]));
  const missing = (checker.checkerState.acknowledged.get(key) ?? []).find(
    (batch) => held.get(batch.baseOffset) !== batch.crc && !exemptBatch(checker.checkerState, key, batch),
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
  if (cleanedBelow(checkerState, own) === 0) return [];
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
  return newest.every((one) => one === newest[0]) ||
    exempt(checkerState, { 'rewritten-epoch': checkerState.lostTails.rewritten.has(own) })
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
