import { bytesBetween } from '../../log/read.ts';
import { errorCode, type ErrorName } from '../../protocol/errors.ts';
import {
  getPartition,
  notHostedError,
  withDelayedFetch,
  withDelayedProduce,
  type BrokerState,
  enqueueCoordinatorEvent,
} from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import type { FetchedPartition } from '../fetch-sessions/fetch-session.ts';
import { shouldLeaderThrottle } from '../quotas/throttling.ts';
import { checkAccess, effectiveMinIsr, maximalIsr } from '../partition/partition.ts';
import { compareEpochs, upperBound } from '../responses/read-partition.ts';
import { readAll } from '../responses/fetch-response-builder.ts';
import { finishProduce } from '../responses/produce-response.ts';
import { respondToFetch } from '../responses/respond-to-fetch.ts';
import { completeDeletions } from './delayed-deletion.ts';
import {
  NO_FETCHED_EPOCH,
  type DelayedFetch,
  type DelayedProduce,
  type ProduceStatus,
} from '../state/delayed-operations.ts';
import { findOperation, replaceOperation, unpark, watchersOf } from '../state/purgatory.ts';

/**
 * Completes the delayed operations on a partition after its high watermark moves
 * (DelayedOperations.checkAndCompleteAll).
 */
export function completeAllOperations(state: BrokerState, key: string, scope: BrokerScope): BrokerState {
  return completeDeletions(
    completeProduces(completeFetches(notifyShareGroups(state, key), key, scope), key, scope),
    key,
    scope,
  );
}

/**
 * Completes delayed produces and then fetches after a replica loses leadership or is removed
 * (completeDelayedFetchOrProduceRequests).
 */
export function completeAfterRoleChange(state: BrokerState, key: string, scope: BrokerScope): BrokerState {
  return completeFetches(completeProduces(notifyShareGroups(state, key), key, scope), key, scope);
}

function notifyShareGroups(state: BrokerState, key: string): BrokerState {
  return state.share.partitions.size === 0 ? state : enqueueCoordinatorEvent(state, { type: 'replicaChanged', key });
}

/** Completes the satisfiable delayed fetches that watch this partition. */
export function completeFetches(state: BrokerState, key: string, scope: BrokerScope): BrokerState {
  let next = state;
  for (const requestId of watchersOf(state.delayedFetch, key)) {
    const operation = findOperation(next.delayedFetch, requestId);
    if (operation !== null && canCompleteFetch(next, operation, key, scope))
      next = completeFetch(next, operation, scope);
  }
  return next;
}

/** Removes a delayed fetch and responds with the data available now, without updating the follower's state again. */
export function completeFetch(state: BrokerState, operation: DelayedFetch, scope: BrokerScope): BrokerState {
  const next = withDelayedFetch(state, unpark(state.delayedFetch, operation, scope));
  return respondToFetch(next, operation, readAll(next, operation.partitions, operation.params, scope), scope);
}

/**
 * Checks a delayed fetch after one partition changed (DelayedFetch.tryComplete). If that partition has no data, the
 * others need no check, because they were checked when they changed.
 */
function canCompleteFetch(
  state: BrokerState,
  operation: DelayedFetch,
  changedKey: string,
  scope: BrokerScope,
): boolean {
  const requested = operation.partitions.find((each) => each.key === changedKey);
  const available = requested === undefined ? 0 : availableInPartition(state, operation, requested, scope);
  if (available === 0) return false;
  return (
    available >= Math.max(1, operation.params.minBytes) || canComplete(state, operation, operation.partitions, scope)
  );
}

/** Returns whether the partitions have enough data for a fetch, or the fetch must complete for another reason. */
export function canComplete(
  state: BrokerState,
  operation: DelayedFetch,
  partitions: readonly FetchedPartition[],
  scope: BrokerScope,
): boolean {
  let sizeBytes = 0;
  for (const requested of partitions) sizeBytes += availableInPartition(state, operation, requested, scope);
  return sizeBytes >= operation.params.minBytes;
}

/** Returns the bytes available to a fetch in one partition, or Infinity if the fetch must complete regardless. */
function availableInPartition(
  state: BrokerState,
  operation: DelayedFetch,
  requested: FetchedPartition,
  scope: BrokerScope,
): number {
  const { fetch } = requested;
  const partition = getPartition(state, requested.key);
  if (
    partition === null ||
    checkAccess(partition, {
      currentLeaderEpoch: fetch.currentLeaderEpoch,
      onlyLeader: operation.params.onlyLeader,
    }) !== null
  )
    return Infinity;
  const end = upperBound(partition.log, operation.params.isolation);
  if (fetch.fetchOffset > end) return Infinity;
  if (fetch.lastFetchedEpoch !== NO_FETCHED_EPOCH && compareEpochs(partition.log, fetch) !== null) return Infinity;
  if (
    fetch.fetchOffset === end ||
    shouldLeaderThrottle(state, partition, operation.params.replicaId, scope.context.nowMs)
  )
    return 0;
  const { sizeBytes, olderSegment } = bytesBetween(partition.log, fetch.fetchOffset, end);
  return olderSegment ? Infinity : Math.min(sizeBytes, fetch.partitionMaxBytes);
}

/** Completes the delayed produces on this partition that have no pending acks. */
function completeProduces(state: BrokerState, key: string, scope: BrokerScope): BrokerState {
  let next = state;
  for (const requestId of watchersOf(state.delayedProduce, key)) {
    const operation = findOperation(next.delayedProduce, requestId);
    if (operation !== null) next = checkProduce(next, operation, scope);
  }
  return next;
}

function checkProduce(state: BrokerState, operation: DelayedProduce, scope: BrokerScope): BrokerState {
  const { requestId, parkedUs, expiresUs, keys, requester } = operation;
  const checked: DelayedProduce = {
    requestId,
    parkedUs,
    expiresUs,
    keys,
    requester,
    partitions: operation.partitions.map((status) => checkAcks(state, status)),
  };
  if (checked.partitions.some((status) => status.acksPending))
    return withDelayedProduce(state, replaceOperation(state.delayedProduce, checked));
  return completeProduce(state, checked, scope);
}

/** Removes a delayed produce and responds. Partitions that are still pending get REQUEST_TIMED_OUT. */
export function completeProduce(state: BrokerState, operation: DelayedProduce, scope: BrokerScope): BrokerState {
  const next = withDelayedProduce(state, unpark(state.delayedProduce, operation, scope));
  return finishProduce(next, { requester: operation.requester, acks: -1, statuses: operation.partitions }, scope);
}

/** Updates one partition's status in an acks=all produce (DelayedProduce.tryComplete). */
export function checkAcks(state: BrokerState, status: ProduceStatus): ProduceStatus {
  if (!status.acksPending) return status;
  const outcome = acksOutcome(state, status);
  return outcome === null
    ? status
    : { ...status, acksPending: false, response: { ...status.response, errorCode: errorCode(outcome) } };
}

/** Returns the result of an acks=all produce, or null while it must wait (Partition.checkEnoughReplicasReachOffset). */
function acksOutcome(state: BrokerState, status: ProduceStatus): ErrorName | null {
  const partition = getPartition(state, status.key);
  if (partition === null) return notHostedError(state, status.topic, status.partition);
  if (partition.role.kind !== 'leader') return 'NOT_LEADER_OR_FOLLOWER';
  if (partition.log.highWatermark < status.requiredOffset) return null;
  return effectiveMinIsr(partition, state.features) <= maximalIsr(partition.role).length
    ? 'NONE'
    : 'NOT_ENOUGH_REPLICAS_AFTER_APPEND';
}
