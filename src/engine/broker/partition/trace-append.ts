import type { BrokerId } from '../../kernel/units.ts';
import type { AppendInfo } from '../../log/append.ts';
import { readControlRecord, type EndTxnResult } from '../../protocol/control-batch.ts';
import {
  baseOffset,
  baseSequence,
  isControlBatch,
  isTransactional,
  lastOffset,
  partitionLeaderEpoch,
  producerEpoch,
  producerId,
  storedCrc,
} from '../../protocol/record-batch.ts';
import type { BrokerScope } from '../contract/contract.ts';
import type { BatchProducer } from '../contract/trace.ts';
import { replicaTraceFields, type Partition } from './partition.ts';

/**
 * Traces one event per batch, because replicas group the same batches into different appends. `sent` is the original
 * batch of a Produce request.
 */
export function traceAppend(
  partition: Partition,
  info: AppendInfo,
  brokerId: BrokerId,
  scope: BrokerScope,
  sent?: Uint8Array,
): void {
  const role = partition.role.kind === 'leader' ? 'leader' : 'follower';
  if (info.rolledTo !== null)
    scope.effects.push({
      type: 'trace',
      event: { type: 'SegmentRolled', ...replicaTraceFields(partition, brokerId), baseOffset: info.rolledTo },
    });
  for (const batch of info.batches) {
    const batchCrc = storedCrc(batch);
    scope.effects.push({
      type: 'trace',
      event: {
        type: 'RecordsAppended',
        brokerId,
        topic: partition.topic,
        partition: partition.partition,
        role,
        leaderEpoch: partitionLeaderEpoch(batch),
        baseOffset: baseOffset(batch),
        logEndOffset: lastOffset(batch) + 1,
        sizeBytes: batch.length,
        batchCrc,
        sentCrc: sent === undefined ? batchCrc : storedCrc(sent),
        producer: producerOf(batch),
      },
    });
  }
}

function producerOf(batch: Uint8Array): BatchProducer | null {
  const id = producerId(batch);
  if (id < 0) return null;
  return {
    producerId: id,
    producerEpoch: producerEpoch(batch),
    baseSequence: baseSequence(batch),
    isTransactional: isTransactional(batch),
    marker: isControlBatch(batch) ? markerOf(batch) : null,
  };
}

function markerOf(batch: Uint8Array): EndTxnResult | null {
  const control = readControlRecord(batch);
  return control.ok && (control.type === 'COMMIT' || control.type === 'ABORT') ? control.type : null;
}
