import { mapDelete, mapGet, mapSet, mapValues } from '../../kernel/persistent-map.ts';
import type { PartitionId } from '../../kernel/units.ts';
import type { EndTxnResult } from '../../protocol/control-batch.ts';
import { partitionKey, type BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { changeGroup, traceCommit, type GroupWork } from './group-work.ts';
import type { OffsetWrite } from '../state/group-writes.ts';

/**
 * Records the log position of transactional offsets, which stay pending until the marker
 * (GroupMetadata.onTxnOffsetCommitAppend).
 */
export function onTxnOffsetsAppended({ group }: GroupWork, write: OffsetWrite, appendedBatchOffset: number): void {
  const producer = String(write.producerId);
  let pending = mapGet(group.pendingTxnOffsets, producer);
  if (pending === undefined) return;
  for (const offset of write.offsets) {
    const key = partitionKey(offset.topic, offset.partition);
    if (mapGet(pending, key)?.offset === offset.offset)
      pending = mapSet(pending, key, { ...offset, appendedBatchOffset });
  }
  group.pendingTxnOffsets = mapSet(group.pendingTxnOffsets, producer, pending);
}

/**
 * Discards transactional offsets whose write failed. The client resends them
 * (GroupMetadata.failPendingTxnOffsetCommit).
 */
export function discardTxnOffsets({ group }: GroupWork, write: OffsetWrite): void {
  const producer = String(write.producerId);
  let pending = mapGet(group.pendingTxnOffsets, producer);
  if (pending === undefined) return;
  for (const { topic, partition } of write.offsets) pending = mapDelete(pending, partitionKey(topic, partition));
  group.pendingTxnOffsets =
    pending.size === 0
      ? mapDelete(group.pendingTxnOffsets, producer)
      : mapSet(group.pendingTxnOffsets, producer, pending);
}

/**
 * Applies or discards a producer's pending offsets in the given `__consumer_offsets` partitions. Call it once
 * WriteTxnMarkers has committed the marker there (GroupCoordinator.onTransactionCompleted).
 */
export function onTransactionCompleted(
  state: BrokerState,
  completed: {
    readonly producerId: number;
    readonly partitions: readonly PartitionId[];
    readonly result: EndTxnResult;
  },
  scope: BrokerScope,
): BrokerState {
  const producer = String(completed.producerId);
  let next = state;
  for (const group of mapValues(state.groupCoordinator.groups)) {
    if (!completed.partitions.includes(group.partition) || mapGet(group.pendingTxnOffsets, producer) === undefined)
      continue;
    next = changeGroup(next, group, scope, (work) => completeTxnOffsets(work, producer, completed.result));
  }
  return next;
}

/**
 * Applies a producer's pending offsets on commit and discards them on abort
 * (GroupMetadata.completePendingTxnOffsetCommit).
 */
function completeTxnOffsets(work: GroupWork, producer: string, result: EndTxnResult): void {
  const { group } = work;
  const pending = mapGet(group.pendingTxnOffsets, producer);
  if (pending === undefined) return;
  group.pendingTxnOffsets = mapDelete(group.pendingTxnOffsets, producer);
  if (result === 'ABORT') return;
  const committed = mapValues(pending);
  for (const offset of committed) {
    const key = partitionKey(offset.topic, offset.partition);
    const before = mapGet(group.offsets, key);
    if (before === undefined || before.appendedBatchOffset < offset.appendedBatchOffset)
      group.offsets = mapSet(group.offsets, key, offset);
  }
  traceCommit(work, { memberId: '', generationId: -1 }, committed);
}
