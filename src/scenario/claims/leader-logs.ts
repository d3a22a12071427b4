import type { Partition } from '../../engine/broker/partition/partition.ts';
import { mapGet } from '../../engine/kernel/persistent-map.ts';
import type { LogState } from '../../engine/log/log-state.ts';
import { batchesBetween } from '../../engine/log/read.ts';
import { brokerInProcess } from '../../engine/machine/process-kinds.ts';
import type { PartitionImage } from '../../engine/metadata/cluster-image.ts';
import { brokerHost } from '../../engine/metadata/hosts.ts';
import { readControlRecord } from '../../engine/protocol/control-batch.ts';
import { isControlBatch, isTransactional, lastOffset, producerId } from '../../engine/protocol/record-batch.ts';
import { runnerOf, type World } from '../../engine/world/world-state.ts';
import { recordsOfBatch } from '../../projection/world-queries.ts';

/** Returns a broker's replica if the broker has a process and knows the current leader epoch. */
export function currentReplica(world: World, { key, leaderEpoch }: PartitionImage, brokerId: number): Partition | null {
  const broker = brokerInProcess(runnerOf(world, brokerHost(brokerId))?.state.process.state);
  const replica = broker === null ? undefined : mapGet(broker.partitions, key);
  return replica !== undefined && replica.leaderEpoch >= leaderEpoch ? replica : null;
}

/** Returns the log of a partition's leader, or null if no leader is serving. */
export function servingLog(world: World, image: PartitionImage): LogState | null {
  const replica = image.leader === null ? null : currentReplica(world, image, image.leader);
  return replica?.role.kind === 'leader' ? replica.log : null;
}

export interface LiveRecord {
  readonly offset: number;
  readonly value: string;
  readonly producerId: number;
  /** Whether the record, and the commit marker of its transaction if it has one, are below the high watermark. */
  readonly isCommitted: boolean;
}

/** Returns a log's records that are neither aborted nor tombstones, ascending. */
export function liveRecordsOf({ codecs }: World, log: LogState): readonly LiveRecord[] {
  const nextMarkers = new Map<number, { readonly isAbort: boolean; readonly offset: number }>();
  const records: LiveRecord[] = [];
  for (const batch of batchesBetween(log, log.logStartOffset, log.logEndOffset).toReversed()) {
    const id = producerId(batch);
    if (isControlBatch(batch)) {
      const control = readControlRecord(batch);
      nextMarkers.set(id, { isAbort: 'type' in control && control.type === 'ABORT', offset: lastOffset(batch) });
    }
    const end = isTransactional(batch) ? nextMarkers.get(id) : { isAbort: false, offset: lastOffset(batch) };
    if (end?.isAbort === true) continue;
    const isCommitted = end !== undefined && end.offset < log.highWatermark;
    for (const { offset, value } of recordsOfBatch(batch, codecs))
      if (value !== null) records.push({ offset, value, producerId: id, isCommitted });
  }
  return records.sort((a, b) => a.offset - b.offset);
}
