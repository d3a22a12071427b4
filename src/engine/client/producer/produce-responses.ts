import { arrayToList } from '../../kernel/persistent-array.ts';
import { mapDelete, mapGet } from '../../kernel/persistent-map.ts';
import { msToUs } from '../../kernel/units.ts';
import { exponentialBackoffMs } from '../../network-client/exponential-backoff.ts';
import { errorName, type ErrorName } from '../../protocol/errors.ts';
import type {
  ProduceResponse,
  ProduceResponsePartitionProduceResponse,
} from '../../protocol/generated/produce-response.ts';
import { applyLeaderHints } from '../shared/client-network.ts';
import { errorMessage } from '../shared/error-messages.ts';
import { requestUpdate, type LeaderHint } from '../shared/metadata.ts';
import { putBack, release, requeue, splitBatch, valuesOf } from './accumulator.ts';
import { resetCompressionEstimate } from './compression.ts';
import {
  canRetryProduce,
  markUnresolved,
  onBatchCompleted,
  onBatchFailed,
  onBatchSplit,
  sequenceOf,
} from './idempotence.ts';
import type { ProducerBatch, ProducerRequest, Work } from './producer-state.ts';
import type { ProducerException } from './transaction-manager.ts';
import { partitionName } from '../../kernel/partition-name.ts';

/** This module handles Produce responses (Sender.handleProduceResponse, completeBatch). */

/** `Sent` holds the node that a batch was sent to and its CRC as sent. */
interface Sent {
  readonly nodeId: number;
  readonly sentCrc: number;
}

interface Rejection extends Sent {
  readonly error: ErrorName;
  readonly message: string | null;
  readonly logStartOffset: number;
  /** The records that made the batch invalid (KIP-467). */
  readonly recordErrors?: ProduceResponsePartitionProduceResponse['recordErrors'];
}

function sentAt({ nodeId, crcs }: ProducerRequest, place: number): Sent {
  return { nodeId, sentCrc: crcs[place] ?? -1 };
}

function takeRequest(work: Work, tag: string): ProducerRequest | undefined {
  const request = mapGet(work.state.requests, tag);
  if (request === undefined) return undefined;
  work.state.requests = mapDelete(work.state.requests, tag);
  for (const batch of request.batches) unmute(work, batch);
  for (const { batch } of request.expired) unmute(work, batch);
  return request;
}

/** Unmutes a partition when its request ends. A batch that expires in the queue does not unmute it. */
function unmute(work: Work, batch: ProducerBatch): void {
  const key = partitionName(batch.topic, batch.partition);
  if (work.state.muted.includes(key)) work.state.muted = work.state.muted.filter((other) => other !== key);
}

/** Completes acks=0 batches without an offset once they are handed to the network. */
export function onSentWithoutAck(work: Work, tag: string): void {
  const request = takeRequest(work, tag);
  if (request !== undefined) request.batches.forEach((batch, i) => complete(work, batch, sentAt(request, i), -1));
}

export function onRequestLost(work: Work, tag: string, error: 'REQUEST_TIMED_OUT' | 'NETWORK_EXCEPTION'): void {
  const request = takeRequest(work, tag);
  if (request === undefined) return;
  const message = `Disconnected from node ${request.nodeId}${error === 'REQUEST_TIMED_OUT' ? ' due to timeout' : ''}`;
  request.batches.forEach((batch, i) =>
    onRejected(work, batch, { error, message, logStartOffset: -1, ...sentAt(request, i) }),
  );
}

export function onProduced(work: Work, tag: string, response: ProduceResponse): void {
  const hints: LeaderHint[] = [];
  const request = takeRequest(work, tag);
  if (request === undefined) return applyLeaderHints(work, hints, response.nodeEndpoints);
  const results = new Map<string, ProduceResponsePartitionProduceResponse>();
  for (const topic of response.responses) {
    const name = request.topicNames.find(({ topicId }) => topicId === topic.topicId)?.name ?? topic.name;
    for (const part of topic.partitionResponses) results.set(partitionName(name, part.index), part);
  }
  for (const { batch, sequence } of request.expired) {
    const result = results.get(partitionName(batch.topic, batch.partition));
    if (result?.errorCode === 0) onBatchCompleted(work, batch, { baseOffset: result.baseOffset, expired: sequence });
  }
  for (const [i, batch] of request.batches.entries()) {
    const result = results.get(partitionName(batch.topic, batch.partition));
    const error = result === undefined ? 'UNKNOWN_SERVER_ERROR' : errorName(result.errorCode);
    if (error === 'NONE') complete(work, batch, sentAt(request, i), result?.baseOffset ?? -1);
    else
      onRejected(work, batch, {
        error,
        message: result?.errorMessage ?? null,
        logStartOffset: result?.logStartOffset ?? -1,
        recordErrors: result?.recordErrors ?? [],
        ...sentAt(request, i),
      });
    const includesLeader = error === 'NOT_LEADER_OR_FOLLOWER' || error === 'FENCED_LEADER_EPOCH';
    if (includesLeader && result !== undefined)
      hints.push({ topic: batch.topic, partition: batch.partition, ...result.currentLeader });
  }
  applyLeaderHints(work, hints, response.nodeEndpoints);
}

function complete(work: Work, batch: ProducerBatch, { nodeId, sentCrc }: Sent, baseOffset: number): void {
  const { config, settings } = work.state;
  const values = valuesOf(batch);
  onBatchCompleted(work, batch, { baseOffset });
  release(work, batch);
  work.state.acknowledged = work.state.acknowledged + values.length;
  work.scope.effects.push({
    type: 'trace',
    event: {
      type: 'RecordsAcknowledged',
      client: config.clientId,
      topic: batch.topic,
      partition: batch.partition,
      acks: settings.acks,
      baseOffset,
      recordCount: values.length,
      values,
      ...(config.workload.reportsLatency === true && {
        latenciesMs: arrayToList(batch.records).map(({ record }) => work.scope.context.nowMs - record.timestamp),
      }),
      nodeId,
      sentCrc,
    },
  });
}

/**
 * The errors derived from InvalidMetadataException. A broker-side timeout is not one, because it means slow followers
 * rather than a wrong leader.
 */
const STALE_METADATA: readonly ErrorName[] = [
  'NOT_LEADER_OR_FOLLOWER',
  'FENCED_LEADER_EPOCH',
  'UNKNOWN_TOPIC_OR_PARTITION',
  'LEADER_NOT_AVAILABLE',
  'KAFKA_STORAGE_ERROR',
  'NETWORK_EXCEPTION',
  'REPLICA_NOT_AVAILABLE',
  'LISTENER_NOT_FOUND',
  'UNKNOWN_TOPIC_ID',
  'INCONSISTENT_TOPIC_ID',
];

/** Splits, retries or fails a rejected batch, and refreshes the metadata if it is stale (Sender.completeBatch). */
function onRejected(work: Work, batch: ProducerBatch, rejection: Rejection): void {
  const { settings, config } = work.state;
  const { nowUs } = work.scope.context;
  const { error } = rejection;
  if (error === 'MESSAGE_TOO_LARGE' && batch.records.length > 1) return splitAndRequeue(work, batch);
  if (STALE_METADATA.includes(error)) work.state.metadata = requestUpdate(work.state.metadata);
  const inTime = nowUs - batch.createdUs < msToUs(settings.deliveryTimeoutMs);
  if (inTime && batch.attempts < settings.retries && canRetryProduce(work, batch, rejection)) {
    const { topic, partition, attempts, records } = batch;
    work.scope.effects.push({
      type: 'trace',
      event: {
        type: 'ProduceRetried',
        client: config.clientId,
        topic,
        partition,
        error,
        attempt: attempts + 1,
        recordCount: records.length,
        sentCrc: rejection.sentCrc,
      },
    });
    const bounds = { initialMs: settings.retryBackoffMs, maxMs: settings.retryBackoffMaxMs };
    return requeue(
      work,
      batch,
      nowUs + msToUs(exponentialBackoffMs(bounds, batch.attempts, work.scope.context.draw('retry-backoff'))),
    );
  }
  // The broker has written the batch but no longer knows its offset.
  if (error === 'DUPLICATE_SEQUENCE_NUMBER') return complete(work, batch, rejection, -1);
  const exception = { error, message: rejection.message ?? errorMessage(error) };
  onBatchFailed(work, batch, { exception, adjustSequences: batch.attempts < settings.retries });
  const { recordErrors = [] } = rejection;
  if (recordErrors.length === 0) return abort(work, batch, exception);
  release(work, batch);
  // Each invalid record gets its own exception (Sender.failBatch).
  const values = valuesOf(batch);
  const invalidError = recordErrors.length === 1 ? error : 'INVALID_RECORD';
  for (const { batchIndex, batchIndexErrorMessage } of recordErrors) {
    const message = batchIndexErrorMessage ?? exception.message;
    failValues(work, batch, values.slice(batchIndex, batchIndex + 1), { error: invalidError, message });
  }
  const invalid = new Set(recordErrors.map(({ batchIndex }) => batchIndex));
  const others = values.filter((_, i) => !invalid.has(i));
  if (others.length > 0) failValues(work, batch, others, IN_INVALID_BATCH);
}

const IN_INVALID_BATCH: ProducerException = {
  error: 'KafkaException',
  message: 'Failed to append record because it was part of a batch which had one more more invalid records',
};

/** Requeues a batch in pieces, without a backoff or counting a retry. An uncompressed batch may come out unchanged. */
function splitAndRequeue(work: Work, batch: ProducerBatch): void {
  resetCompressionEstimate(work, batch);
  const pieces = splitBatch(work, batch);
  onBatchSplit(work, batch, pieces);
  release(work, batch);
  for (let i = pieces.length - 1; i >= 0; i--) putBack(work, pieces[i] as ProducerBatch);
  const { topic, partition } = batch;
  work.scope.effects.push({
    type: 'trace',
    event: {
      type: 'BatchSplit',
      client: work.state.config.clientId,
      topic,
      partition,
      recordCount: batch.records.length,
      pieceCount: pieces.length,
    },
  });
}

/**
 * Fails a batch after `delivery.timeout.ms`. A batch that was sent may have been written, so its partition's sequences
 * become unresolved.
 */
export function failExpired(work: Work, batch: ProducerBatch): void {
  const waitedMs = Math.floor((work.scope.context.nowUs - batch.createdUs) / 1000);
  const sequence = sequenceOf(work, batch);
  const explanation =
    work.state.config.features?.release === '4.4'
      ? '. The request has not been sent, or no server response has been received yet.'
      : '';
  const message = `Expiring ${batch.records.length} record(s) for ${batch.topic}-${batch.partition}:${waitedMs} ms has passed since batch creation${explanation}`;
  const exception = { error: 'TimeoutException', message } as const;
  onBatchFailed(work, batch, { exception, adjustSequences: false });
  abort(work, batch, exception);
  // Kafka marks only retried batches. Marking a first attempt during an abort could keep the producer from returning to
  // READY.
  const isLeftOpen = batch.attempts === 0 && work.state.transactionManager?.state === 'ABORTING_TRANSACTION';
  if (sequence !== null && !isLeftOpen) markUnresolved(work, batch, sequence);
}

/** Fails a batch's records without notifying the transaction manager (ProducerBatch.abort). */
export function abort(work: Work, batch: ProducerBatch, exception: ProducerException): void {
  release(work, batch);
  failValues(work, batch, valuesOf(batch), exception);
}

function failValues(work: Work, batch: ProducerBatch, values: readonly string[], exception: ProducerException): void {
  work.state.failed = work.state.failed + values.length;
  work.scope.effects.push({
    type: 'trace',
    event: {
      type: 'RecordsFailed',
      client: work.state.config.clientId,
      topic: batch.topic,
      partition: batch.partition,
      recordCount: values.length,
      values,
      error: exception.error,
      message: exception.message,
    },
  });
}
