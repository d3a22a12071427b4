import { mapDelete, mapGet, mapSet } from '../../kernel/persistent-map.ts';
import { buildEndTxnMarker } from '../../protocol/control-batch.ts';
import { errorCode, type ErrorName } from '../../protocol/errors.ts';
import type { WriteTxnMarkersRequestWritableTxnMarker } from '../../protocol/generated/write-txn-markers-request.ts';
import type { RequestFrameOf } from '../../protocol/wire.ts';
import { getPartition, partitionKey, type BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { appendAsCoordinator } from '../coordinators/coordinator-log.ts';
import type { CoordinatorAppendResult } from '../state/inbox.ts';
import { GROUP_METADATA_TOPIC } from '../metadata/internal-topics.ts';
import { onTransactionCompleted } from '../group-coordinator/txn-offsets.ts';
import { withTransactions } from './coordinator-state.ts';
import type { TransactionWrite } from '../transactions/transaction-writes.ts';
import { endVerifications } from './verification.ts';
import type { MarkerRequest } from '../state/transaction-coordinator-state.ts';
import { findProducer } from '../../log/producer-state.ts';
import type { Partition } from '../partition/partition.ts';
import { MAX_EPOCH } from '../transactions/transaction.ts';

/**
 * Writes markers to the partitions that this broker leads and returns errors for the others
 * (KafkaApis.handleWriteTxnMarkersRequest).
 */
export function onWriteTxnMarkers(
  state: BrokerState,
  requestId: number,
  { body }: RequestFrameOf<'WriteTxnMarkers'>,
  scope: BrokerScope,
): BrokerState {
  let next = putRequest(state, requestId, { waitingCount: body.markers.length, results: [] });
  for (const marker of body.markers) next = writeMarkers(next, requestId, marker, scope);
  return respondWhenDone(next, requestId, scope);
}

function writeMarkers(
  state: BrokerState,
  requestId: number,
  marker: WriteTxnMarkersRequestWritableTxnMarker,
  scope: BrokerScope,
): BrokerState {
  const { producerId, producerEpoch, coordinatorEpoch } = marker;
  const result = marker.transactionResult ? 'COMMIT' : 'ABORT';
  const timestampMs = scope.context.nowMs;
  const entries = [];
  const rejected: CoordinatorAppendResult[] = [];
  for (const { name, partitionIndexes } of marker.topics) {
    for (const partition of partitionIndexes) {
      const error = markerError(getPartition(state, partitionKey(name, partition)), marker);
      if (error !== null) rejected.push({ topic: name, partition, error, baseOffset: -1 });
      else {
        const batch = buildEndTxnMarker(
          { result, coordinatorEpoch, producerId, producerEpoch, timestampMs },
          (sizeBytes) => scope.context.allocate(sizeBytes),
        );
        entries.push({ topic: name, partition, batch });
      }
    }
  }
  const write: TransactionWrite = { type: 'markers', requestId, producerId, result };
  const ended = endVerifications(
    state,
    producerId,
    entries.map((entry) => partitionKey(entry.topic, entry.partition)),
  );
  const noted = addResults(ended, write, rejected, entries.length === 0 ? 1 : 0);
  if (entries.length === 0) return noted;
  return appendAsCoordinator(
    noted,
    { entries, timeoutMs: state.config.requestTimeoutMs, write: { coordinator: 'transaction', write } },
    scope,
  );
}

/**
 * Checks a marker before the log does. With transactions version 2, one that does not raise the epoch is a late
 * duplicate, which must not end the next transaction (KIP-1228).
 */
function markerError(partition: Partition | null, marker: WriteTxnMarkersRequestWritableTxnMarker): ErrorName | null {
  if (partition === null) return 'UNKNOWN_TOPIC_OR_PARTITION';
  if (partition.role.kind !== 'leader' || marker.transactionVersion < 2 || marker.producerEpoch === MAX_EPOCH)
    return null;
  const known = findProducer(partition.log.producers.producers, marker.producerId);
  return known?.producerEpoch === marker.producerEpoch && known.currentTxnFirstOffset >= 0
    ? 'INVALID_PRODUCER_EPOCH'
    : null;
}

/** Handles the append results for one producer's markers, and applies or discards its transactional group offsets. */
export function onMarkersAppended(
  state: BrokerState,
  write: Extract<TransactionWrite, { type: 'markers' }>,
  results: readonly CoordinatorAppendResult[],
  scope: BrokerScope,
): BrokerState {
  const { producerId, result, requestId } = write;
  let completed = state;
  for (const { topic, partition, error, baseOffset } of results)
    if (topic === GROUP_METADATA_TOPIC && error === 'NONE')
      completed = onTransactionCompleted(completed, { producerId, partition, baseOffset, result }, scope);
  return respondWhenDone(addResults(completed, write, results, 1), requestId, scope);
}

function addResults(
  state: BrokerState,
  { requestId, producerId }: Extract<TransactionWrite, { type: 'markers' }>,
  results: readonly CoordinatorAppendResult[],
  doneCount: 0 | 1,
): BrokerState {
  const request = mapGet(state.transactionCoordinator.markerRequests, String(requestId));
  if (request === undefined) return state;
  const topics = [...new Set(results.map((each) => each.topic))].map((name) => ({
    name,
    partitions: results
      .filter((each) => each.topic === name)
      .map(({ partition, error }) => ({ partitionIndex: partition, errorCode: errorCode(error) })),
  }));
  return putRequest(state, requestId, {
    waitingCount: request.waitingCount - doneCount,
    results: topics.length === 0 ? request.results : [...request.results, { producerId, topics }],
  });
}

function putRequest(state: BrokerState, requestId: number, request: MarkerRequest): BrokerState {
  return withTransactions(
    state,
    (coordinator) => (coordinator.markerRequests = mapSet(coordinator.markerRequests, String(requestId), request)),
  );
}

function respondWhenDone(state: BrokerState, requestId: number, scope: BrokerScope): BrokerState {
  const request = mapGet(state.transactionCoordinator.markerRequests, String(requestId));
  if (request === undefined || request.waitingCount > 0) return state;
  scope.effects.push({ type: 'respond', requestId, api: 'WriteTxnMarkers', body: { markers: request.results } });
  return withTransactions(
    state,
    (coordinator) => (coordinator.markerRequests = mapDelete(coordinator.markerRequests, String(requestId))),
  );
}
