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
  readonly replicas: Map<string, ShadowBatch[]>;
}

export function newShadowLogs(): ShadowLogs {
  return { replicas: new Map() };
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
  return logs.replicas.get(replicaKey(brokerId, topic, partition)) ?? [];
}

/** Applies an event, ignoring those that do not affect a log. */
export function applyToShadowLogs(logs: ShadowLogs, event: TraceRecord['event']): void {
  switch (event.type) {
    case 'RecordsAppended': {
      const key = replicaKey(event.brokerId, event.topic, event.partition);
      const log = logs.replicas.get(key) ?? [];
      const { baseOffset, logEndOffset: endOffset, leaderEpoch, batchCrc: crc, sentCrc, producer } = event;
      log.push({ baseOffset, endOffset, leaderEpoch, crc, sentCrc, producer });
      logs.replicas.set(key, log);
      return;
    }
    case 'LogTruncated':
      return truncateShadowLog(logs, replicaKey(event.brokerId, event.topic, event.partition), event.to);
    case 'LogRecovered':
      return truncateShadowLog(logs, replicaKey(event.brokerId, event.topic, event.partition), event.logEndOffset);
    case 'ReplicaStopped':
      if (event.deleted) logs.replicas.delete(replicaKey(event.brokerId, event.topic, event.partition));
      return;
    default:
      return;
  }
}

/** Removes the batches at or beyond `endOffset`. */
function truncateShadowLog(logs: ShadowLogs, key: string, endOffset: number): void {
  const log = logs.replicas.get(key);
  if (log === undefined) return;
  while (log.length > 0 && (log[log.length - 1]?.endOffset ?? 0) > endOffset) log.pop();
}

/** Finds the batch that contains `offset` by binary search. */
export function batchAt(log: readonly ShadowBatch[], offset: number): ShadowBatch | null {
  let low = 0;
  let high = log.length - 1;
  while (low <= high) {
    const middle = (low + high) >> 1;
    const batch = log[middle] as ShadowBatch;
    if (offset < batch.baseOffset) high = middle - 1;
    else if (offset >= batch.endOffset) low = middle + 1;
    else return batch;
  }
  return null;
}

/** Returns the index of the first batch that ends above `offset`. */
export function firstWithin(log: readonly ShadowBatch[], offset: number): number {
  let low = 0;
  let high = log.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((log[middle] as ShadowBatch).endOffset > offset) high = middle;
    else low = middle + 1;
  }
  return low;
}
