import { mapGet, mapSet } from '../../kernel/persistent-map.ts';
import { msToUs } from '../../kernel/units.ts';
import { partitionForKey } from '../../protocol/murmur2.ts';
import { partitionOf } from '../shared/metadata.ts';
import { estimatedBytes } from './compression.ts';
import { featuresOf, type OutgoingRecord, type Work } from './producer-state.ts';
import { partitionName } from '../../kernel/partition-name.ts';

/**
 * The current partition for records without a key, and the bytes produced to it
 * (BuiltInPartitioner.StickyPartitionInfo, KIP-794).
 */
export interface StickyPartition {
  readonly partition: number;
  readonly producedBytes: number;
  /** How many turns each partition is owed. It is empty unless the workload is `repeatable`. */
  readonly credits: readonly number[];
}

const NO_CREDITS: readonly number[] = [];

export interface Topic {
  readonly name: string;
  readonly partitionCount: number;
}

/**
 * Returns the record's explicit partition, or hashes its key over all partitions including leaderless ones
 * (KafkaProducer.partition). Returns null for sticky or round-robin partitioning, because `partitioner.class` takes
 * precedence over the key.
 */
export function fixedPartition(work: Work, record: OutgoingRecord, partitionCount: number): number | null {
  const { key } = record.record;
  if (record.partition !== null) return record.partition;
  const { ignoresKeys, isRoundRobin } = work.state.settings.partitioner;
  return key === null || ignoresKeys || isRoundRobin ? null : partitionForKey(key, partitionCount);
}

/**
 * Returns the sticky partition. It switches once `batch.size` bytes were produced and no partial batch is queued there
 * (BuiltInPartitioner.peekCurrentPartitionInfo, RecordAccumulator.partitionChanged).
 */
export function stickyPartition(work: Work, topic: Topic): number {
  const known = mapGet(work.state.sticky, topic.name);
  if (
    known !== undefined &&
    (known.producedBytes < work.state.settings.batchSizeBytes || !areAllFull(work, topic, known.partition))
  )
    return known.partition;
  const next = nextSticky(work, topic, known?.credits ?? NO_CREDITS);
  work.state.sticky = mapSet(work.state.sticky, topic.name, next);
  return next.partition;
}

/** Returns whether all queued batches are full, which depends only on the last (RecordAccumulator.allBatchesFull). */
function areAllFull(work: Work, topic: Topic, partition: number): boolean {
  const last = mapGet(work.state.queues, partitionName(topic.name, partition))?.at(-1);
  return last === undefined || last.closed || estimatedBytes(work, last) >= last.bufferBytes;
}

/**
 * Implements RoundRobinPartitioner, which counts its calls. Kafka 3.9 calls it again when a record needs a new batch
 * (`abortOnNewBatch`), so half of the partitions may never get a record (KAFKA-9965).
 */
export function roundRobinPartition(
  work: Work,
  topic: Topic,
  hasRoom: (partition: number) => boolean,
): { readonly partition: number; readonly callCount: number } {
  const { callCount } = mapGet(work.state.turns, topic.name) ?? { callCount: 0 };
  const from = availablePartitions(work, topic);
  const first = from[callCount % from.length] ?? 0;
  if (!featuresOf(work).repartitionsOnNewBatch || hasRoom(first)) return { partition: first, callCount: callCount + 1 };
  return { partition: from[(callCount + 1) % from.length] ?? 0, callCount: callCount + 2 };
}

/**
 * Counts produced bytes and switches the sticky partition after `batch.size` bytes if the batch is full, or after twice
 * that at the latest (updatePartitionInfo). Switching earlier would create small batches.
 */
export function updateStickyPartition(
  work: Work,
  topic: Topic,
  produced: { readonly bytes: number; readonly batchIsFull: boolean },
): void {
  const known = mapGet(work.state.sticky, topic.name);
  if (known === undefined) return;
  const { batchSizeBytes } = work.state.settings;
  const producedBytes = known.producedBytes + produced.bytes;
  const moves = (producedBytes >= batchSizeBytes && produced.batchIsFull) || producedBytes >= batchSizeBytes * 2;
  const next = moves
    ? nextSticky(work, topic, known.credits)
    : { partition: known.partition, producedBytes, credits: known.credits };
  work.state.sticky = mapSet(work.state.sticky, topic.name, next);
}

/**
 * Switches to a random partition. A `repeatable` workload gives each partition the same share without chance, by smooth
 * weighted round-robin: every partition is credited with its probability, and the one that is owed most takes the turn.
 */
function nextSticky(work: Work, topic: Topic, before: readonly number[]): StickyPartition {
  if (work.state.config.workload.repeatable !== true)
    return { partition: nextPartition(work, topic), producedBytes: 0, credits: NO_CREDITS };
  const weighted = work.state.settings.partitioner.isAdaptive ? weightsOf(work, topic) : null;
  const partitions = weighted?.partitions ?? availablePartitions(work, topic);
  const upTo = weighted?.upTo ?? partitions.map((_, i) => i + 1);
  const credits = Array.from({ length: topic.partitionCount }, (_, i) => before[i] ?? 0);
  const creditOf = (partition: number): number => credits[partition] ?? 0;
  for (const [i, partition] of partitions.entries())
    credits[partition] = creditOf(partition) + ((upTo[i] ?? 0) - (upTo[i - 1] ?? 0)) / (upTo.at(-1) ?? 1);
  const partition = partitions.reduce((best, each) => (creditOf(each) > creditOf(best) ? each : best));
  credits[partition] = creditOf(partition) - 1;
  return { partition, producedBytes: 0, credits };
}

/** Picks a random partition, favouring those with short queues if the queues differ. */
function nextPartition(work: Work, topic: Topic): number {
  const draw = work.scope.context.draw('partitioner');
  const weighted = work.state.settings.partitioner.isAdaptive ? weightsOf(work, topic) : null;
  if (weighted === null) {
    const from = availablePartitions(work, topic);
    return from[draw % from.length] ?? 0;
  }
  const { partitions, upTo } = weighted;
  const at = draw % (upTo[upTo.length - 1] ?? 1);
  return partitions[upTo.findIndex((end) => end > at)] ?? 0;
}

/** Returns the partitions that have a leader, or all partitions if none has. */
function availablePartitions(work: Work, topic: Topic): readonly number[] {
  const led: number[] = [];
  for (let i = 0; i < topic.partitionCount; i++)
    if ((partitionOf(work.state.metadata, topic.name, i)?.leader ?? -1) >= 0) led.push(i);
  return led.length > 0 ? led : Array.from({ length: topic.partitionCount }, (_, i) => i);
}

interface Weights {
  readonly partitions: readonly number[];
  /** The cumulative weights. A draw selects the first partition whose value exceeds it. */
  readonly upTo: readonly number[];
}

/**
 * Weights partitions so that the longest queue has weight 1 and shorter queues have more
 * (BuiltInPartitioner.updatePartitionLoadStats). Returns null if all queues are equal or some partition has had no
 * batch yet.
 */
function weightsOf(work: Work, topic: Topic): Weights | null {
  const { queues, metadata, settings, unreadySinceUs } = work.state;
  const limitUs = msToUs(settings.partitioner.availabilityTimeoutMs);
  const partitions: number[] = [];
  const sizes: number[] = [];
  if (topic.partitionCount < 2) return null;
  for (let i = 0; i < topic.partitionCount; i++) {
    const queue = mapGet(queues, partitionName(topic.name, i));
    if (queue === undefined) return null;
    const leader = partitionOf(metadata, topic.name, i)?.leader ?? -1;
    if (leader < 0) continue;
    const sinceUs = limitUs > 0 && queue.length > 0 ? mapGet(unreadySinceUs, String(leader)) : undefined;
    if (sinceUs !== undefined && work.scope.context.nowUs - sinceUs > limitUs) continue;
    partitions.push(i);
    sizes.push(queue.length);
  }
  if (partitions.length === 0) return null;
  if (partitions.length === topic.partitionCount && sizes.every((size) => size === sizes[0])) return null;
  const max = Math.max(...sizes) + 1;
  let sum = 0;
  return { partitions, upTo: sizes.map((size) => (sum += max - size)) };
}
