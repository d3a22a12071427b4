import { innerMap } from './inner-map.ts';
import { partitionName } from '../kernel/partition-name.ts';
import type { BatchProducer } from '../broker/contract/trace.ts';
import type { TraceRecord } from '../machine/contract.ts';

/**
 * A batch in a replica's log, rebuilt from the trace. `crc` identifies its records, because it excludes the offset and
 * epoch.
 */
export interface ShadowBatch {
  readonly baseOffset: number;
  readonly endOffset: number;
  readonly leaderEpoch: number;
  readonly crc: number;
  /** The CRC as the replica received it. On the leader that wrote the batch, it matches the producer's. */
  readonly sentCrc: number;
  readonly producer: BatchProducer | null;
}

/** The contents of each replica's log, rebuilt from traced appends, truncations, recoveries and deletions. */
export interface ShadowLogs {
  /** The logs by partition name, and then by broker id. */
  readonly partitions: Map<string, Map<number, ShadowBatch[]>>;
}

export function newShadowLogs(): ShadowLogs {
  return { partitions: new Map() };
}

export function replicaKey(brokerId: number, topic: string, partition: number): string {
  return `${brokerId}/${topic}-${partition}`;
}

export function shadowLog(
  logs: ShadowLogs,
  brokerId: number,
  topic: string,
  partition: number,
): readonly ShadowBatch[] {
  return logs.partitions.get(partitionName(topic, partition))?.get(brokerId) ?? [];
}

/** Applies an event, ignoring those that do not affect a log. */
export function applyToShadowLogs(logs: ShadowLogs, event: TraceRecord['event']): void {
  switch (event.type) {
    case 'RecordsAppended': {
      const { baseOffset, logEndOffset: endOffset, leaderEpoch, batchCrc: crc, sentCrc, producer } = event;
      const batch: ShadowBatch = { baseOffset, endOffset, leaderEpoch, crc, sentCrc, producer };
      const replicas = replicasOf(logs, event);
      const log = replicas.get(event.brokerId);
      if (log === undefined) replicas.set(event.brokerId, [batch]);
      else log.push(batch);
      return;
    }
    case 'LogTruncated':
      return truncateShadowLog(replicasOf(logs, event).get(event.brokerId) ?? [], event.to);
    case 'LogRecovered':
      return truncateShadowLog(replicasOf(logs, event).get(event.brokerId) ?? [], event.logEndOffset);
    case 'ReplicaStopped':
      if (event.deleted) replicasOf(logs, event).delete(event.brokerId);
      return;
    default:
      return;
  }
}

function replicasOf(
  logs: ShadowLogs,
  { topic, partition }: { readonly topic: string; readonly partition: number },
): Map<number, ShadowBatch[]> {
  return innerMap(logs.partitions, partitionName(topic, partition));
}

/** Removes the batches at or beyond `endOffset`. */
function truncateShadowLog(log: ShadowBatch[], endOffset: number): void {
  while (log.length > 0 && (log[log.length - 1]?.endOffset ?? 0) > endOffset) log.pop();
}

/** Returns the batch that contains `offset`, or null. */
export function batchAt(log: readonly ShadowBatch[], offset: number): ShadowBatch | null {
  const batch = log[firstWithin(log, offset)];
  return batch !== undefined && batch.baseOffset <= offset ? batch : null;
}

/** Returns whether two batches have the same records at the same offsets. A retry has the same CRC at other offsets. */
export function isSameBatch(a: ShadowBatch, b: ShadowBatch): boolean {
  return a.crc === b.crc && a.baseOffset === b.baseOffset;
}

/** Returns a log's own copy of a batch, or null if it has none at the same offsets. */
export function copyOfBatch(log: readonly ShadowBatch[], batch: ShadowBatch): ShadowBatch | null {
  const own = batchAt(log, batch.baseOffset);
  return own !== null && isSameBatch(own, batch) ? own : null;
}

/**
 * Returns the index of the first batch that ends above `offset`. Most offsets are recent, so this is an exponential
 * search from the end.
 */
export function firstWithin(log: readonly ShadowBatch[], offset: number): number {
  let distance = 1;
  while (distance <= log.length && (log[log.length - distance] as ShadowBatch).endOffset > offset) distance *= 2;
  let low = Math.max(0, log.length - distance);
  let high = log.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((log[middle] as ShadowBatch).endOffset > offset) high = middle;
    else low = middle + 1;
  }
  return low;
}
