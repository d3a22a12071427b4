import { errorName, isRetriable, type ErrorName } from '../../protocol/errors.ts';
import type { FindCoordinatorResponse } from '../../protocol/generated/find-coordinator-response.ts';
import type { InitProducerIdResponse } from '../../protocol/generated/init-producer-id-response.ts';
import type { ResponseFrame } from '../../protocol/wire.ts';
import { errorMessage } from '../shared/error-messages.ts';
import { featuresOf, type Work } from './producer-state.ts';
import { lookUpCoordinator } from './txn-requests.ts';
import {
  abortableError,
  completeTransaction,
  enqueue,
  fatalError,
  managerOf,
  reenqueue,
  transitionTo,
} from './txn-state.ts';
import { copyManager, type OffsetToCommit, type ProducerException, type TxnRequest } from './transaction-manager.ts';
import { emptyMap } from '../../kernel/persistent-map.ts';
import { usesTopicIds } from '../../protocol/api-versions.ts';
import { topicNameOf, requestUpdate } from '../shared/metadata.ts';
import type { EndTxnResponse } from '../../protocol/generated/end-txn-response.ts';
import { partitionName } from '../../kernel/partition-name.ts';

/** This module implements TransactionManager's response handlers. */

/** The next transaction's first AddPartitionsToTxn is retried after this backoff while the previous one completes. */
const ADD_PARTITIONS_RETRY_BACKOFF_MS = 20;

export function onTransactionalResponse(work: Work, frame: ResponseFrame): void {
  const request = takeInFlightRequest(work);
  if (request === null) return;
  switch (frame.api) {
    case 'FindCoordinator':
      return onFoundCoordinator(work, request, frame.body);
    case 'InitProducerId':
      return onInitProducerId(work, request, frame.body);
    case 'AddPartitionsToTxn': {
      const results = frame.body.resultsByTopicV3AndBelow.flatMap((topic) =>
        topic.resultsByPartition.map((part) => ({
          key: partitionName(topic.name, part.partitionIndex),
          error: errorName(part.partitionErrorCode),
        })),
      );
      return onAddedPartitions(work, request, results);
    }
    case 'AddOffsetsToTxn':
      return onAddedOffsets(work, request, errorName(frame.body.errorCode));
    case 'TxnOffsetCommit': {
      const errors = frame.body.topics.flatMap((topic) =>
        topic.partitions.map((part) => ({
          topic: usesTopicIds(frame) ? topicNameOf(work.state.metadata, topic.topicId) : topic.name,
          partition: part.partitionIndex,
          error: errorName(part.errorCode),
        })),
      );
      return onCommittedOffsets(work, request, errors);
    }
    case 'EndTxn':
      return onEnded(work, request, frame.body);
    default:
      return;
  }
}

/** Retries a request after a lost connection and rediscovers the coordinator, which may have moved. */
export function onTransactionalRequestLost(work: Work): void {
  const request = takeInFlightRequest(work);
  if (request === null) return;
  if (request.kind === 'TxnOffsetCommit') lookUpCoordinator(work, 'group', request);
  else if (request.kind !== 'FindCoordinator' && managerOf(work).transactionalId !== null)
    lookUpCoordinator(work, 'transaction', request);
  reenqueue(work, request);
}

function takeInFlightRequest(work: Work): TxnRequest | null {
  const before = work.state.transactionManager;
  if (before === null || before.inFlight === null) return null;
  const manager = copyManager(before);
  manager.inFlight = null;
  work.state.transactionManager = manager;
  return before.inFlight;
}

function onFoundCoordinator(work: Work, request: TxnRequest, response: FindCoordinatorResponse): void {
  if (request.kind !== 'FindCoordinator') return;
  const found = response.coordinators[0];
  const error = found === undefined ? 'UNKNOWN_SERVER_ERROR' : errorName(found.errorCode);
  if (error === 'NONE' && found !== undefined) {
    const manager = copyManager(managerOf(work));
    const node = { nodeId: found.nodeId, host: found.host, port: found.port };
    if (request.keyType === 'group') manager.groupCoordinator = node;
    else manager.coordinator = node;
    work.state.transactionManager = manager;
  } else if (isRetriable(error)) reenqueue(work, request);
  else
    fatalError(work, {
      error: 'KafkaException',
      message: `Could not find a coordinator with type ${request.keyType.toUpperCase()} with key ${request.key} due to unexpected error: ${found?.errorMessage ?? errorMessage(error)}`,
    });
}

function onInitProducerId(work: Work, request: TxnRequest, response: InitProducerIdResponse): void {
  const error = errorName(response.errorCode);
  if (error !== 'NONE') return onErrorResponse(work, request, error, 'Unexpected error in InitProducerIdResponse; ');
  const { producerId, producerEpoch } = response;
  const manager = copyManager(managerOf(work));
  manager.producerId = producerId;
  manager.producerEpoch = producerEpoch;
  if (request.kind === 'InitProducerId' && request.isEpochBump) {
    manager.partitions = emptyMap();
    manager.unresolved = emptyMap();
  }
  work.state.transactionManager = manager;
  transitionTo(work, 'READY');
  const { transactionalId } = manager;
  work.scope.effects.push({
    type: 'trace',
    event: {
      type: 'ProducerIdAssigned',
      client: work.state.config.clientId,
      transactionalId,
      producerId,
      producerEpoch,
    },
  });
}

function onAddedPartitions(
  work: Work,
  request: TxnRequest,
  results: readonly { readonly key: string; readonly error: ErrorName }[],
): void {
  const rejected = results.find((each) => each.error !== 'NONE' && each.error !== 'OPERATION_NOT_ATTEMPTED');
  if (rejected?.error === 'CONCURRENT_TRANSACTIONS')
    return reenqueue(
      work,
      request,
      managerOf(work).addedPartitions.length === 0 ? ADD_PARTITIONS_RETRY_BACKOFF_MS : null,
    );
  if (rejected !== undefined && isRequestLevelError(rejected.error))
    return onErrorResponse(work, request, rejected.error, 'Unexpected error in AddPartitionsToTxnResponse: ');
  const manager = copyManager(managerOf(work));
  const keys = results.map((each) => each.key);
  manager.pendingPartitions = manager.pendingPartitions.filter((key) => !keys.includes(key));
  work.state.transactionManager = manager;
  if (results.some((each) => each.error !== 'NONE')) {
    const errors = results.map((each) => `${each.key}=${each.error}`).join(', ');
    return abortableError(work, {
      error: 'KafkaException',
      message: `Could not add partitions to transaction due to errors: {${errors}}`,
    });
  }
  manager.addedPartitions = [
    ...manager.addedPartitions,
    ...keys.filter((key) => !manager.addedPartitions.includes(key)),
  ];
  manager.transactionStarted = true;
}

/** Returns whether an error applies to the entire request rather than to individual partitions. */
function isRequestLevelError(error: ErrorName): boolean {
  return isRetriable(error) || isKnown(error);
}

function isKnown(error: ErrorName): boolean {
  return [
    'INVALID_PRODUCER_EPOCH',
    'PRODUCER_FENCED',
    'INVALID_TXN_STATE',
    'UNKNOWN_PRODUCER_ID',
    'INVALID_PRODUCER_ID_MAPPING',
    'TRANSACTION_ABORTABLE',
  ].includes(error);
}

function onAddedOffsets(work: Work, request: TxnRequest, error: ErrorName): void {
  if (error !== 'NONE') return onErrorResponse(work, request, error, 'Unexpected error in AddOffsetsToTxnResponse: ');
  if (request.kind !== 'AddOffsetsToTxn') return;
  const manager = copyManager(managerOf(work));
  manager.transactionStarted = true;
  work.state.transactionManager = manager;
  enqueue(work, { kind: 'TxnOffsetCommit', group: request.group, offsets: request.offsets });
}

function onCommittedOffsets(
  work: Work,
  request: TxnRequest,
  errors: readonly { readonly topic: string | null; readonly partition: number; readonly error: ErrorName }[],
): void {
  if (request.kind !== 'TxnOffsetCommit') return;
  const left = (offset: OffsetToCommit): boolean =>
    errors.some(
      (each) =>
        (each.topic ?? offset.topic) === offset.topic && each.partition === offset.partition && each.error !== 'NONE',
    );
  const offsets = request.offsets.filter(left);
  traceOffsets(
    work,
    request.group.groupId,
    request.offsets.filter((offset) => !left(offset)),
  );
  if (offsets.length === 0) return;
  const first =
    errors.find((each) => each.error !== 'NONE' && !isRetriable(each.error)) ??
    errors.find((each) => each.error !== 'NONE');
  const error = first?.error ?? 'UNKNOWN_SERVER_ERROR';
  if (['UNKNOWN_MEMBER_ID', 'ILLEGAL_GENERATION', 'STALE_MEMBER_EPOCH', 'GROUP_ID_NOT_FOUND'].includes(error)) {
    const message = `Transaction offset Commit failed due to consumer group metadata mismatch: ${errorMessage(error)}`;
    return abortableError(work, { error: 'CommitFailedException', message });
  }
  const rest = { ...request, offsets };
  if (error === 'COORDINATOR_NOT_AVAILABLE' || error === 'NOT_COORDINATOR' || error === 'REQUEST_TIMED_OUT')
    lookUpCoordinator(work, 'group', rest);
  if (error === 'UNKNOWN_TOPIC_ID') work.state.metadata = requestUpdate(work.state.metadata);
  if (isRetriable(error)) return reenqueue(work, rest);
  if (error === 'FENCED_INSTANCE_ID' || error === 'TRANSACTION_ABORTABLE')
    return abortableError(work, exceptionOf(error));
  onErrorResponse(work, rest, error, 'Unexpected error in TxnOffsetCommitResponse: ');
}

function traceOffsets(work: Work, group: string, offsets: readonly OffsetToCommit[]): void {
  const { transactionalId } = managerOf(work);
  if (offsets.length === 0 || transactionalId === null) return;
  work.scope.effects.push({
    type: 'trace',
    event: { type: 'TransactionOffsetsSent', client: work.state.config.clientId, transactionalId, group, offsets },
  });
}

function onEnded(work: Work, request: TxnRequest, response: EndTxnResponse): void {
  const error = errorName(response.errorCode);
  const { state, transactionVersion } = managerOf(work);
  const { classifiesTransactionErrors } = featuresOf(work);
  if (error === 'NONE') {
    completeTransaction(work);
    if (transactionVersion < 2) return;
    const { producerId, producerEpoch } = response;
    // The next transaction has a new epoch, so its sequences start at 0.
    work.state.transactionManager = {
      ...managerOf(work),
      producerId,
      producerEpoch,
      partitions: emptyMap(),
      unresolved: emptyMap(),
    };
    return;
  }
  if (error === 'INVALID_PRODUCER_ID_MAPPING' && state === 'ABORTING_TRANSACTION' && !classifiesTransactionErrors)
    return onIdExpiredWhileAborting(work);
  if (error === 'TRANSACTION_ABORTABLE' && state === 'ABORTING_TRANSACTION' && classifiesTransactionErrors)
    return fatalError(work, { error: 'KafkaException', message: 'Failed to abort transaction' });
  onErrorResponse(work, request, error, 'Unhandled error in EndTxnResponse: ');
}

/**
 * Handles an abort after the transaction timed out and its id expired. Nothing is left to abort, so the producer
 * reinitializes.
 */
function onIdExpiredWhileAborting(work: Work): void {
  const manager = copyManager(managerOf(work));
  manager.epochBumpRequired = true;
  work.state.transactionManager = manager;
  if (!manager.pending.some(({ kind }) => kind === 'InitProducerId'))
    enqueue(work, { kind: 'InitProducerId', isEpochBump: true });
  completeTransaction(work);
}

/** Handles the errors common to all transactional requests with a retry, an abortable error or a fatal error. */
function onErrorResponse(work: Work, request: TxnRequest, error: ErrorName, unexpected: string): void {
  switch (error) {
    case 'NOT_COORDINATOR':
    case 'COORDINATOR_NOT_AVAILABLE':
      if (managerOf(work).transactionalId !== null) lookUpCoordinator(work, 'transaction', request);
      return reenqueue(work, request);
    case 'INVALID_PRODUCER_EPOCH':
    case 'PRODUCER_FENCED':
      return fatalError(work, exceptionOf('PRODUCER_FENCED'));
    case 'INVALID_TXN_STATE':
      return fatalError(work, exceptionOf(error));
    case 'UNKNOWN_PRODUCER_ID':
    case 'INVALID_PRODUCER_ID_MAPPING': {
      if (request.kind === 'InitProducerId') break;
      if (error === 'INVALID_PRODUCER_ID_MAPPING' && featuresOf(work).classifiesTransactionErrors)
        return fatalError(work, exceptionOf(error));
      const manager = copyManager(managerOf(work));
      manager.epochBumpRequired = true;
      work.state.transactionManager = manager;
      return abortableError(work, exceptionOf(error));
    }
    case 'TRANSACTION_ABORTABLE':
      return abortableError(work, exceptionOf(error));
    default:
      if (isRetriable(error)) return reenqueue(work, request);
  }
  fatalError(work, { error: 'KafkaException', message: `${unexpected}${errorMessage(error)}` });
}

function exceptionOf(error: ErrorName): ProducerException {
  return { error, message: errorMessage(error) };
}
