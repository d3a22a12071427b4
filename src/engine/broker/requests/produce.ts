import { appendAsLeader, type AppendInfo } from '../../log/append.ts';
import type { AppendError } from '../../log/log-validator.ts';
import { errorCode, type ErrorName } from '../../protocol/errors.ts';
import type {
  ProduceRequest,
  ProduceRequestPartitionProduceData,
  ProduceRequestTopicProduceData,
} from '../../protocol/generated/produce-request.ts';
import type { RequestFrameOf } from '../../protocol/wire.ts';
import {
  getPartition,
  notHostedError,
  partitionKey,
  putPartition,
  replicationContext,
  withDelayedProduce,
  type BrokerState,
} from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { findPartition } from '../metadata/metadata-cache.ts';
import { checkAcks, completeAllOperations, completeFetches } from '../purgatory/completion.ts';
import {
  clientRequester,
  type DelayedProduce,
  type ProduceRequester,
  type ProduceStatus,
} from '../state/delayed-operations.ts';
import { expiryUs, park } from '../state/purgatory.ts';
import { maybeIncrementLeaderHighWatermark } from '../partition/high-watermark.ts';
import { isUnderMinIsr, withLog, type Partition } from '../partition/partition.ts';
import { traceAppend } from '../partition/trace-append.ts';
import { INTERNAL_TOPICS } from './internal-topics.ts';
import { finishProduce, produceResult } from '../responses/produce-response.ts';
import type { Uuid } from '../../kernel/units.ts';
import { unknownPartitionError } from '../metadata/topic-ids.ts';
import { MAGIC_AT } from '../../log/batch-header.ts';
import { batchSizeBytes, isTransactional } from '../../protocol/record-batch.ts';

const MIN_LEGACY_BATCH_BYTES = 26;
const ADMIN_CLIENT_ID = '__admin_client';
/** The batch-level errors for which Kafka does not report the log start offset (ReplicaManager.appendToLocalLog). */
const BATCH_ERRORS: readonly string[] = ['CORRUPT_MESSAGE', 'MESSAGE_TOO_LARGE', 'RECORD_LIST_TOO_LARGE'];

/** An append whose delayed operations are checked after the producer has been handled (ActionQueue). */
interface Appended {
  readonly key: string;
  readonly highWatermarkMoved: boolean;
}

/** Handles Produce (KafkaApis.handleProduceRequest). */
export function onProduce(
  state: BrokerState,
  requestId: number,
  frame: RequestFrameOf<'Produce'>,
  scope: BrokerScope,
): BrokerState {
  const { acks, timeoutMs, topicData } = frame.body;
  return appendRecords(
    state,
    {
      requester: clientRequester(requestId, frame),
      acks,
      timeoutMs,
      topicData,
      refused: unauthorizedRecords(frame.body),
    },
    scope,
  );
}

/** Rejects every partition of a request that has a transactional batch but no transactional id. */
function unauthorizedRecords({ transactionalId, topicData }: ProduceRequest): readonly RejectedRecords[] {
  if (transactionalId !== null || !topicData.some(({ partitionData }) => partitionData.some(hasTransactionalBatch)))
    return [];
  const error = 'TRANSACTIONAL_ID_AUTHORIZATION_FAILED';
  return topicData.flatMap(({ name, partitionData }) =>
    partitionData.map(({ index }) => ({ topic: name, partition: index, error, message: null })),
  );
}

function hasTransactionalBatch({ records }: ProduceRequestPartitionProduceData): boolean {
  return records?.some((batch) => onlyBatch([batch]) !== null && isTransactional(batch)) ?? false;
}

/** Returns whether a batch has one of the message formats before Kafka 0.11. */
function isLegacyBatch(batch: Uint8Array): boolean {
  return batch[MAGIC_AT] === 0 || batch[MAGIC_AT] === 1;
}

/** The records to append and the requester that receives the result. */
export interface RecordsToAppend {
  readonly requester: ProduceRequester;
  readonly acks: number;
  readonly timeoutMs: number;
  readonly topicData: readonly ProduceRequestTopicProduceData[];
  /** The partitions that are rejected regardless of their records. */
  readonly refused?: readonly RejectedRecords[];
}

export interface RejectedRecords {
  readonly topic: string;
  readonly partition: number;
  readonly error: ErrorName;
  readonly message: string | null;
}

/**
 * Appends records and then responds, delays the response for acks=all, or sends none for acks=0
 * (ReplicaManager.appendRecords).
 */
export function appendRecords(state: BrokerState, records: RecordsToAppend, scope: BrokerScope): BrokerState {
  const { acks, requester } = records;
  const statuses: ProduceStatus[] = [];
  const appended: Appended[] = [];
  let next = state;
  for (const topic of records.topicData) {
    for (const data of topic.partitionData) {
      const produce = { topic: topic.name, topicId: topic.topicId, data, acks, requester };
      const refused = records.refused?.find((each) => each.topic === topic.name && each.partition === data.index);
      if (refused !== undefined) {
        const rejection = { error: refused.error, logStartOffset: -1, errorMessage: refused.message };
        statuses.push(errorStatus(produce, partitionKey(topic.name, data.index), rejection));
        continue;
      }
      const outcome = producePartition(next, produce, scope);
      next = outcome.state;
      statuses.push(outcome.status);
      if (outcome.appended !== null) appended.push(outcome.appended);
    }
  }
  next = respondOrDelay(next, records, statuses, scope);
  for (const { key, highWatermarkMoved } of appended)
    next = highWatermarkMoved ? completeAllOperations(next, key, scope) : completeFetches(next, key, scope);
  return next;
}

/** Finishes a produce, or parks it in the purgatory while a partition's acks are pending. */
export function respondOrDelay(
  state: BrokerState,
  { requester, acks, timeoutMs }: Omit<RecordsToAppend, 'topicData'>,
  appended: readonly ProduceStatus[],
  scope: BrokerScope,
): BrokerState {
  const statuses = acks === -1 ? appended.map((status) => checkAcks(state, status)) : appended;
  if (!statuses.some((status) => status.acksPending)) return finishProduce(state, { requester, acks, statuses }, scope);
  const { nowUs } = scope.context;
  const keys = statuses.filter((status) => status.acksPending).map((status) => status.key);
  const requestId = requester.kind === 'client' ? requester.requestId : freeOperationId(state);
  const operation: DelayedProduce = {
    requestId,
    parkedUs: nowUs,
    expiresUs: expiryUs(nowUs, timeoutMs),
    keys,
    requester,
    partitions: statuses,
  };
  return withDelayedProduce(state, park(state.delayedProduce, operation, scope));
}

/** Returns an unused negative id for a coordinator's delayed append. Client requests have positive ids. */
function freeOperationId(state: BrokerState): number {
  let min = 0;
  for (const { requestId } of state.delayedProduce.operations) if (requestId < min) min = requestId;
  return min - 1;
}

interface PartitionProduce {
  readonly topic: string;
  readonly topicId: Uuid;
  readonly data: ProduceRequestPartitionProduceData;
  readonly acks: number;
  readonly requester: ProduceRequester;
}

interface PartitionOutcome {
  readonly state: BrokerState;
  readonly status: ProduceStatus;
  readonly appended: Appended | null;
}

function producePartition(state: BrokerState, produce: PartitionProduce, scope: BrokerScope): PartitionOutcome {
  const { topic, data, acks } = produce;
  const key = partitionKey(topic, data.index);
  const partition = getPartition(state, key);
  const error = produceError(state, produce, partition);
  if (error !== null || partition === null)
    return {
      state,
      status: errorStatus(produce, key, {
        error: error ?? 'NOT_LEADER_OR_FOLLOWER',
        logStartOffset: logStartOffsetForError(error, partition),
      }),
      appended: null,
    };
  const origin = produce.requester.kind;
  const result = appendAsLeader(
    partition.log,
    data.records ?? [],
    { leaderEpoch: partition.leaderEpoch, origin },
    scope,
  );
  const written = withLog(partition, result.log);
  if (result.error !== null) {
    // An error message is included only with record-level errors.
    const rejection = {
      error: wireError(result.error),
      logStartOffset: BATCH_ERRORS.includes(result.error) ? -1 : result.log.logStartOffset,
      errorMessage: result.recordErrors.length > 0 ? result.message : null,
      recordErrors: result.recordErrors,
    };
    return { state: putPartition(state, written), status: errorStatus(produce, key, rejection), appended: null };
  }
  traceAppend(written, result.info, state.identity.brokerId, scope, data.records?.[0]);
  const advanced = maybeIncrementLeaderHighWatermark(written, replicationContext(state), scope);
  const status = appendedStatus(produce, key, result.info, acks);
  return { state: putPartition(state, advanced), status, appended: { key, highWatermarkMoved: advanced !== written } };
}

/** Runs the checks that precede record validation, in Kafka's order. */
function produceError(state: BrokerState, produce: PartitionProduce, partition: Partition | null): ErrorName | null {
  const { topic, data, acks } = produce;
  if (findPartition(state.metadata, topic, data.index) === null) return unknownPartitionError(topic);
  if (onlyBatch(data.records) === null)
    return hasCorruptHeader(data.records?.[1]) ? 'CORRUPT_MESSAGE' : 'INVALID_RECORD';
  if (acks !== -1 && acks !== 0 && acks !== 1) return 'INVALID_REQUIRED_ACKS';
  if (INTERNAL_TOPICS.includes(topic) && !mayWriteInternalTopics(produce.requester)) return 'INVALID_TOPIC_EXCEPTION';
  if (partition === null) return notHostedError(state, topic, data.index);
  if (partition.role.kind !== 'leader') return 'NOT_LEADER_OR_FOLLOWER';
  return acks === -1 && isUnderMinIsr(partition, partition.role, state.features) ? 'NOT_ENOUGH_REPLICAS' : null;
}

/** Returns whether bytes cannot be the start of a batch in any format (ByteBufferLogInputStream.nextBatchSize). */
function hasCorruptHeader(bytes: Uint8Array | undefined): boolean {
  const magic = bytes?.[MAGIC_AT];
  return bytes !== undefined && magic !== undefined && (magic > 2 || batchSizeBytes(bytes) < MIN_LEGACY_BATCH_BYTES);
}

function mayWriteInternalTopics(requester: ProduceRequester): boolean {
  return requester.kind === 'coordinator' || requester.clientId === ADMIN_CLIENT_ID;
}

/** Returns a partition's batch, or null unless it has exactly one complete batch (ProduceRequest.validateRecords). */
export function onlyBatch(records: readonly Uint8Array[] | null): Uint8Array | null {
  const batch = records?.length === 1 ? records[0] : undefined;
  return batch === undefined || isLegacyBatch(batch) || batch.length < batchSizeBytes(batch) ? null : batch;
}

/** Returns the log start offset for an error response. Kafka reports it only if the request reached the log. */
function logStartOffsetForError(error: ErrorName | null, partition: Partition | null): number {
  return error === 'NOT_ENOUGH_REPLICAS' && partition !== null ? partition.log.logStartOffset : -1;
}

/** Converts an append error to a protocol error. The two follower-only errors cannot occur on a leader. */
function wireError(error: AppendError): ErrorName {
  return error === 'UNEXPECTED_APPEND_OFFSET' || error === 'OFFSETS_OUT_OF_ORDER' ? 'UNKNOWN_SERVER_ERROR' : error;
}

interface Rejection {
  readonly error: ErrorName;
  readonly logStartOffset: number;
  readonly errorMessage?: string | null;
  readonly recordErrors?: readonly { readonly batchIndex: number; readonly message: string }[];
}

function errorStatus(produce: PartitionProduce, key: string, rejection: Rejection): ProduceStatus {
  const recordErrors = (rejection.recordErrors ?? []).map((each) => ({
    batchIndex: each.batchIndex,
    batchIndexErrorMessage: each.message,
  }));
  const response = produceResult(produce.data.index, {
    errorCode: errorCode(rejection.error),
    logStartOffset: rejection.logStartOffset,
    errorMessage: rejection.errorMessage ?? null,
    recordErrors,
  });
  return {
    key,
    topic: produce.topic,
    topicId: produce.topicId,
    partition: produce.data.index,
    requiredOffset: -1,
    acksPending: false,
    response,
  };
}

function appendedStatus(produce: PartitionProduce, key: string, info: AppendInfo, acks: number): ProduceStatus {
  const acksPending = acks === -1;
  const response = produceResult(produce.data.index, {
    errorCode: acksPending ? errorCode('REQUEST_TIMED_OUT') : 0,
    baseOffset: info.firstOffset,
    logAppendTimeMs: info.logAppendTimeMs,
    logStartOffset: info.logStartOffset,
  });
  return {
    key,
    topic: produce.topic,
    topicId: produce.topicId,
    partition: produce.data.index,
    requiredOffset: info.lastOffset + 1,
    acksPending,
    response,
  };
}
