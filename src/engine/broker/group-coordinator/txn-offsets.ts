import { mapDelete, mapGet, mapSet, mapValues, emptyMap, mapHas } from '../../kernel/persistent-map.ts';
import type { PartitionId, Offset } from '../../kernel/units.ts';
import type { EndTxnResult } from '../../protocol/control-batch.ts';
import { partitionKey, type BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { changeGroup, traceCommit, type GroupWork } from './group-work.ts';
import type { OffsetWrite } from '../state/group-writes.ts';
import type { StoredOffset } from '../groups/group.ts';
import { required } from '../../kernel/assert.ts';

/**
 * Makes transactional offsets pending as soon as they are in the log (OffsetMetadataManager.replay). Only a marker ends
 * that, because a write that times out stays in the log.
 *
 * `Simplified:` Kafka 3.9 forgets the partition's pending offset when a write fails, even if a retry has replaced it
 * (GroupMetadata.failPendingTxnOffsetCommit). The transaction then commits without its offsets.
 */
export function onTxnOffsetsAppended({ group }: GroupWork, write: OffsetWrite, appendedBatchOffset: Offset): void {
  const producer = String(write.producerId);
  let pending = mapGet(group.pendingTxnOffsets, producer) ?? emptyMap<StoredOffset>();
  for (const offset of write.offsets)
    pending = mapSet(pending, partitionKey(offset.topic, offset.partition), { ...offset, appendedBatchOffset });
  group.pendingTxnOffsets = mapSet(group.pendingTxnOffsets, producer, pending);
}

/** A transaction marker that is committed in a `__consumer_offsets` partition. */
interface CommittedMarker {
  readonly producerId: number;
  readonly partition: PartitionId;
  readonly baseOffset: Offset;
  readonly result: EndTxnResult;
}

/** Applies or discards a producer's pending offsets in every group (GroupCoordinator.onTransactionCompleted). */
export function onTransactionCompleted(state: BrokerState, marker: CommittedMarker, scope: BrokerScope): BrokerState {
  let next = state;
  for (const group of mapValues(state.groupCoordinator.groups))
    if (group.partition === marker.partition && mapHas(group.pendingTxnOffsets, String(marker.producerId)))
      next = changeGroup(next, group, scope, (work) => completeTxnOffsets(work, marker));
  return next;
}

/** Ends the pending offsets that precede a marker. Those after a repeated marker belong to the next transaction. */
function completeTxnOffsets(work: GroupWork, { producerId, baseOffset, result }: CommittedMarker): void {
  const { group } = work;
  const producer = String(producerId);
  const pending = required(mapGet(group.pendingTxnOffsets, producer), 'pending offsets');
  const ended = mapValues(pending).filter((offset) => offset.appendedBatchOffset < baseOffset);
  const left = ended.reduce((rest, { topic, partition }) => mapDelete(rest, partitionKey(topic, partition)), pending);
  group.pendingTxnOffsets =
    left.size === 0 ? mapDelete(group.pendingTxnOffsets, producer) : mapSet(group.pendingTxnOffsets, producer, left);
  if (result === 'ABORT' || ended.length === 0) return;
  for (const offset of ended) {
    const key = partitionKey(offset.topic, offset.partition);
    const before = mapGet(group.offsets, key);
    if (before === undefined || before.appendedBatchOffset < offset.appendedBatchOffset)
      group.offsets = mapSet(group.offsets, key, offset);
  }
  traceCommit(work, { memberId: '', generationId: -1 }, ended);
}
