import { mapGet, mapSet } from '../../kernel/persistent-map.ts';
import { msToUs } from '../../kernel/units.ts';
import { partitionForKey } from '../../protocol/murmur2.ts';
import { partitionOf } from '../shared/metadata.ts';
import { estimatedBytes } from './compression.ts';
import { queueKey } from './partition-names.ts';
import type { OutgoingRecord, Work } from './producer-state.ts';

/** Where records without a key go now, and how much went there since (BuiltInPartitioner.StickyPartitionInfo, KIP-794). */
export interface StickyPartition {
  readonly partition: number;
  readonly producedBytes: number;
}

export interface Topic {
  readonly name: string;
  readonly partitionCount: number;
}

/**
 * KafkaProducer.partition: the record's own, else by the hash of its key over all partitions, with or without a leader; null where the sticky one is meant,
 * or the next in turn: a `partitioner.class` is asked before any key is looked at.
 */
export function ownPartition(work: Work, record: OutgoingRecord, partitionCount: number): number | null {
  const { key } = record.record;
  if (record.partition !== null) return record.partition;
  const { ignoresKeys, isRoundRobin } = work.state.settings.partitioner;
  return key === null || ignoresKeys || isRoundRobin ? null : partitionForKey(key, partitionCount);
}

/**
 * BuiltInPartitioner.peekCurrentPartitionInfo, and RecordAccumulator.partitionChanged: a partition that has had its batch's worth is left as soon as no half full batch
 * stands there, be it that the Sender has taken it.
 */
export function stickyPartition(work: Work, topic: Topic): number {
  const known = mapGet(work.state.sticky, topic.name);
  if (
    known !== undefined &&
    (known.producedBytes < work.state.settings.batchSizeBytes || !areAllFull(work, topic, known.partition))
  )
    return known.partition;
  const partition = nextPartition(work, topic);
  work.state.sticky = mapSet(work.state.sticky, topic.name, { partition, producedBytes: 0 });
  return partition;
}

/** RecordAccumulator.allBatchesFull: only the last one may have room. */
function areAllFull(work: Work, topic: Topic, partition: number): boolean {
  const last = mapGet(work.state.queues, queueKey(topic.name, partition))?.at(-1);
  return last === undefined || last.closed || estimatedBytes(work, last) >= last.bufferBytes;
}

/**
 * RoundRobinPartitioner, which counts its calls: Kafka 3.9 calls it a second time where the first partition has no batch with room, and takes what
 * it says then (`abortOnNewBatch`), so that half of the partitions may never get a record (KAFKA-9965).
 */
export function partitionInTurn(
  work: Work,
  topic: Topic,
  hasRoom: (partition: number) => boolean,
): { readonly partition: number; readonly callCount: number } {
  const { callCount } = mapGet(work.state.turns, topic.name) ?? { callCount: 0 };
  const from = availablePartitions(work, topic);
  const first = from[callCount % from.length] ?? 0;
  if (hasRoom(first)) return { partition: first, callCount: callCount + 1 };
  return { partition: from[(callCount + 1) % from.length] ?? 0, callCount: callCount + 2 };
}

/**
 * After a batch's worth the next partition is chosen, as soon as the batch in hand is full, and at the latest after two (updatePartitionInfo):
 * leaving a batch half full would make small ones.
 */
export function noteProduced(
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
    ? { partition: nextPartition(work, topic), producedBytes: 0 }
    : { partition: known.partition, producedBytes };
  work.state.sticky = mapSet(work.state.sticky, topic.name, next);
}

/** Evenly drawn, or in favour of partitions with short queues where queues differ. */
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

/** Those with a leader, or all if there is none. */
function availablePartitions(work: Work, topic: Topic): readonly number[] {
  const led: number[] = [];
  for (let i = 0; i < topic.partitionCount; i++)
    if ((partitionOf(work.state.metadata, topic.name, i)?.leader ?? -1) >= 0) led.push(i);
  return led.length > 0 ? led : Array.from({ length: topic.partitionCount }, (_, i) => i);
}

interface Weights {
  readonly partitions: readonly number[];
  /** Running sums: partition i is meant by draws below `upTo[i]` that are not below the one before. */
  readonly upTo: readonly number[];
}

/**
 * BuiltInPartitioner.updatePartitionLoadStats: the longest queue weighs 1, an empty one as much more as it is shorter. Null while some partition
 * has had no batch yet, or where all queues are alike.
 */
function weightsOf(work: Work, topic: Topic): Weights | null {
  const { queues, metadata, settings, unreadySinceUs } = work.state;
  const limitUs = msToUs(settings.partitioner.availabilityTimeoutMs);
  const partitions: number[] = [];
  const sizes: number[] = [];
  if (topic.partitionCount < 2) return null;
  for (let i = 0; i < topic.partitionCount; i++) {
    const queue = mapGet(queues, queueKey(topic.name, i));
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
  const most = Math.max(...sizes) + 1;
  let sum = 0;
  return { partitions, upTo: sizes.map((size) => (sum += most - size)) };
}
