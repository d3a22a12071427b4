import { assignFields } from '../../kernel/mutable.ts';
import type { Offset } from '../../kernel/units.ts';
import { errorCode } from '../../protocol/errors.ts';
import {
  deleteRecordsResponse,
  deleteRecordsResponseDeleteRecordsPartitionResult,
} from '../../protocol/generated/delete-records-response.ts';
import { copyBroker, getPartition, notHostedError, type BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { hasAliveBroker } from '../metadata/metadata-cache.ts';
import type { Partition } from '../partition/partition.ts';
import type { DelayedDeleteRecords, DeleteRecordsStatus } from '../state/delayed-operations.ts';
import { findOperation, replaceOperation, unpark, watchersOf } from '../state/purgatory.ts';

/** Updates one partition's status in a delayed DeleteRecords request (DelayedDeleteRecords.tryComplete). */
export function checkLowWatermark(state: BrokerState, status: DeleteRecordsStatus): DeleteRecordsStatus {
  if (!status.pending) return status;
  const partition = getPartition(state, status.key);
  if (partition === null)
    return { ...status, pending: false, error: notHostedError(state, status.topic, status.partition) };
  const lowWatermark = lowWatermarkOf(state, partition);
  if (lowWatermark === null) return { ...status, pending: false, error: 'NOT_LEADER_OR_FOLLOWER' };
  return lowWatermark < status.requestedOffset
    ? { ...status, lowWatermark }
    : { ...status, pending: false, lowWatermark, error: 'NONE' };
}

/** Returns the lowest log start offset of the live replicas, or null on a follower (Partition.lowWatermarkIfLeader). */
function lowWatermarkOf(state: BrokerState, { role, log }: Partition): Offset | null {
  if (role.kind !== 'leader') return null;
  let min = log.logStartOffset;
  for (const follower of role.followers)
    if (hasAliveBroker(state.metadata, follower.brokerId)) min = Math.min(min, follower.logStartOffset);
  return min;
}

/** Completes the delayed deletions on this partition that no longer wait for any replica. */
export function completeDeletions(state: BrokerState, key: string, scope: BrokerScope): BrokerState {
  if (state.delayedDelete.operations.length === 0) return state;
  let next = state;
  for (const requestId of watchersOf(state.delayedDelete, key)) {
    const operation = findOperation(next.delayedDelete, requestId);
    if (operation === null) continue;
    const checked: DelayedDeleteRecords = {
      ...operation,
      partitions: operation.partitions.map((status) => checkLowWatermark(next, status)),
    };
    if (checked.partitions.some((status) => status.pending))
      next = assignFields(copyBroker(next), { delayedDelete: replaceOperation(next.delayedDelete, checked) });
    else next = completeDeletion(next, checked, scope);
  }
  return next;
}

/** Removes a delayed deletion and responds. Partitions that are still pending get REQUEST_TIMED_OUT. */
export function completeDeletion(state: BrokerState, operation: DelayedDeleteRecords, scope: BrokerScope): BrokerState {
  const next = assignFields(copyBroker(state), { delayedDelete: unpark(state.delayedDelete, operation, scope) });
  respondToDeletion(operation, scope);
  return next;
}

/** Responds to a DeleteRecords request with each partition's current status. */
export function respondToDeletion({ requestId, partitions }: DelayedDeleteRecords, scope: BrokerScope): void {
  const names = [...new Set(partitions.map((status) => status.topic))];
  const topics = names.map((name) => ({
    name,
    partitions: partitions
      .filter((status) => status.topic === name)
      .map(({ partition, lowWatermark, error }) =>
        deleteRecordsResponseDeleteRecordsPartitionResult({
          partitionIndex: partition,
          lowWatermark,
          errorCode: errorCode(error),
        }),
      ),
  }));
  scope.effects.push({ type: 'respond', requestId, api: 'DeleteRecords', body: deleteRecordsResponse({ topics }) });
}
