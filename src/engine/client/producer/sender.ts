import { required } from '../../kernel/assert.ts';
import { mapSet } from '../../kernel/persistent-map.ts';
import type { InstantUs, Uuid } from '../../kernel/units.ts';
import { backoffEndUs, canSend, connectNode } from '../../network-client/connect-node.ts';
import { isReady, queueRequest, versionOf } from '../../network-client/network-client.ts';
import {
  produceRequest,
  produceRequestPartitionProduceData,
  produceRequestTopicProduceData,
} from '../../protocol/generated/produce-request.ts';
import { BATCH_OVERHEAD_BYTES, buildBatch, buildCompressedBatch, storedCrc } from '../../protocol/record-batch.ts';
import { keepMetadataFresh, applyNetworkResult, type RequestEvent } from '../shared/client-network.ts';
import { METADATA_TAG, nextUpdateUs, onNodeChange, topicOf } from '../shared/metadata.ts';
import { recordsOf, takeFromQueues, takeUndrained, unblock, unblockAtUs } from './accumulator.ts';
import { resumeCalls } from './calls.ts';
import { recordCompression } from './compression.ts';
import { drain, updateNodeReadiness, type Drained } from './drain.ts';
import { takeExpired, takeExpiredInFlight } from './expiry.ts';
import { bumpEpochAndResetId, producerFields, resolveSequences } from './idempotence.ts';
import { abort, failExpired, onProduced, onRequestLost, onSentWithoutAck } from './produce-responses.ts';
import { OWNER } from './new-producer.ts';
import { featuresOf, type ProducerBatch, type Work } from './producer-state.ts';
import type { ProducerException } from './transaction-manager.ts';
import { isErrorName, isRetriable } from '../../protocol/errors.ts';
import { onTransactionalResponse, onTransactionalRequestLost } from './txn-responses.ts';
import { endTransactionWhenDue } from './transactional-workload.ts';
import { nextTransactionalRequest, TRANSACTION_TAG } from './txn-requests.ts';
import { expireAwaitedCall } from './txn-state.ts';
import { generateRecords } from './workload.ts';
import { usesTopicIds } from '../../protocol/api-versions.ts';
import { ZERO_UUID } from '../../protocol/codec.ts';

/** This module implements the Sender thread, which runs once per input. */

/**
 * Each iteration generates records, expires batches, sends transactional requests and ready batches, and sets the next
 * timer.
 */
export function runSender(work: Work): void {
  unblock(work);
  resumeCalls(work);
  endTransactionWhenDue(work);
  const generateUs = generateRecords(work);
  const waiting = takeExpired(work);
  const inFlight = takeExpiredInFlight(work);
  for (const batch of inFlight.expired) failExpired(work, batch);
  for (const batch of waiting.expired) failExpired(work, batch);
  keepMetadataFresh(work);
  const transactional = runTransactionManager(work);
  const awaitedUs = expireAwaitedCall(work);
  const { nextUs, unready } = transactional.waits ? { nextUs: Infinity, unready: NO_NODES } : sendReady(work);
  const reconnectUs = connectTo(work, awaitsFirstRecord(work) ? unconnectedLeaders(work) : unready);
  setSenderTimer(
    work,
    Math.min(
      generateUs,
      waiting.nextUs,
      inFlight.nextUs,
      transactional.nextUs,
      awaitedUs,
      nextUs,
      unblockAtUs(work.state),
      reconnectUs,
      nextUpdateUs(work.state.metadata),
    ),
  );
}

const NO_NODES: readonly number[] = [];

/** Returns whether a repeatable workload is still to start. Its producer connects early, so that no leader has a head start. */
function awaitsFirstRecord({ state }: Work): boolean {
  return state.config.workload.repeatable === true && state.nextBatchId === 1;
}

function unconnectedLeaders({ state }: Work): readonly number[] {
  const partitions = topicOf(state.metadata, state.config.workload.topic)?.partitions ?? [];
  return [...new Set(partitions.map(({ leader }) => leader))].filter((nodeId) => !isReady(state.net, nodeId));
}

/**
 * Sends producer id and transaction requests, which take priority over records (Sender.runOnce). Reports whether
 * records must wait.
 */
function runTransactionManager(work: Work): { readonly waits: boolean; readonly nextUs: InstantUs } {
  if (work.state.transactionManager === null) return { waits: false, nextUs: Infinity };
  resolveSequences(work);
  bumpEpochAndResetId(work);
  abortBatches(work);
  const { waits, nextUs, request } = nextTransactionalRequest(work);
  if (request !== undefined) applyNetworkResult(work, queueRequest(work.state.net, request, work.scope), onRequest);
  return { waits, nextUs };
}

const ABORTED = {
  error: 'TransactionAbortedException',
  message: 'Failing batch since transaction was aborted',
} as const;

/** Fails the unsent batches of an aborting transaction, or all queued batches after a fatal error. */
function abortBatches(work: Work): void {
  const manager = work.state.transactionManager;
  if (manager === null) return;
  const { state, lastError } = manager;
  if (state !== 'ABORTABLE_ERROR' && state !== 'ABORTING_TRANSACTION' && state !== 'FATAL_ERROR') return;
  const batches = state === 'FATAL_ERROR' ? takeFromQueues(work, () => true) : takeUndrained(work);
  for (const batch of batches)
    abort(
      work,
      batch,
      lastError === null ? ABORTED : state === 'FATAL_ERROR' ? lastError : abortCause(work, lastError),
    );
}

/** Returns the exception of the batches that an abortable error drops (TransactionManager.maybeTransitionToErrorState). */
function abortCause(work: Work, cause: ProducerException): ProducerException {
  const isWrapped =
    ['TimeoutException', 'BufferExhaustedException', 'INVALID_TXN_STATE'].includes(cause.error) ||
    (isErrorName(cause.error) && isRetriable(cause.error));
  return isWrapped && featuresOf(work).classifiesTransactionErrors
    ? { error: 'TRANSACTION_ABORTABLE', message: 'Transaction Request was aborted after exhausting retries.' }
    : cause;
}

/**
 * Sends requests, each with one batch per partition, until nothing is ready or no node accepts more
 * (Sender.sendProducerData).
 */
function sendReady(work: Work): { readonly nextUs: InstantUs; readonly unready: readonly number[] } {
  const unready: number[] = [];
  for (;;) {
    const { drained, nextUs } = drain(work, (nodeId) => {
      const isFree = canSend(work.state.net, nodeId);
      updateNodeReadiness(work, nodeId, isFree);
      if (!isFree && !unready.includes(nodeId) && !isReady(work.state.net, nodeId)) unready.push(nodeId);
      return isFree;
    });
    if (drained.length === 0) return { nextUs, unready };
    for (const request of drained) sendBatches(work, request);
  }
}

/**
 * Connects to leaders and returns the earliest backoff end, or Infinity (NetworkClient.ready). Batches stay in the
 * accumulator until then, so a dead broker uses no attempts and a leader change still applies.
 */
function connectTo(work: Work, nodeIds: readonly number[]): InstantUs {
  let retryUs = Infinity;
  for (const nodeId of nodeIds) {
    const node = work.state.metadata.brokers.find((broker) => broker.nodeId === nodeId);
    if (node === undefined) continue;
    const heldBackUs = backoffEndUs(work.state.net, nodeId);
    if (heldBackUs > work.scope.context.nowUs) retryUs = Math.min(retryUs, heldBackUs);
    else work.state.net = connectNode(work.state.net, node, work.scope);
  }
  return retryUs;
}

function setSenderTimer(work: Work, atUs: InstantUs): void {
  if (atUs === Infinity) work.scope.effects.push({ type: 'cancelTimer', owner: OWNER, name: 'sender' });
  else
    work.scope.effects.push({
      type: 'setTimer',
      owner: OWNER,
      name: 'sender',
      atUs: Math.max(atUs, work.scope.context.nowUs + 1),
    });
}

function sendBatches(work: Work, drained: Drained): void {
  const { nodeId, batches } = drained;
  const { state, scope } = work;
  const node = state.metadata.brokers.find((broker) => broker.nodeId === nodeId);
  if (node === undefined) return;
  const tag = `produce-${batches.map((batch) => `${batch.id}.${batch.attempts}`).join('-')}`;
  const topics = new Map<string, ReturnType<typeof produceRequestPartitionProduceData>[]>();
  const crcs: number[] = [];
  for (const batch of batches) {
    const bytes = encodeBatch(work, batch);
    batch.sentBytes = bytes.length;
    crcs.push(storedCrc(bytes));
    const partitionData = topics.get(batch.topic) ?? [];
    partitionData.push(produceRequestPartitionProduceData({ index: batch.partition, records: [bytes] }));
    topics.set(batch.topic, partitionData);
  }
  const hasIds = usesTopicIds({ api: 'Produce', version: versionOf(state.net, 'Produce') });
  const topicIdOf = (name: string): Uuid => (hasIds ? topicOf(state.metadata, name)?.topicId : undefined) ?? ZERO_UUID;
  const body = produceRequest({
    acks: state.settings.acks,
    timeoutMs: state.settings.requestTimeoutMs,
    transactionalId: state.settings.transactionalId,
    topicData: [...topics].map(([name, partitionData]) =>
      produceRequestTopicProduceData({ name, topicId: topicIdOf(name), partitionData }),
    ),
  });
  const topicNames = hasIds ? body.topicData.map(({ topicId, name }) => ({ topicId, name })) : [];
  work.state.requests = mapSet(state.requests, tag, {
    nodeId,
    batches,
    crcs,
    sentUs: scope.context.nowUs,
    expired: [],
    topicNames,
  });
  rememberDrained(work, drained);
  applyNetworkResult(
    work,
    queueRequest(
      work.state.net,
      { node, api: 'Produce', body, tag, expectsResponse: state.settings.acks !== 0 },
      scope,
    ),
    onRequest,
  );
}

/** The producer remembers this many drained batches, and two more for each partition. */
const REMEMBERED_BATCHES = 16;

function rememberDrained(work: Work, { batches, reasons }: Drained): void {
  const added = batches.map(({ id, topic, partition, createdUs, records, sizeBytes, sentBytes }, i) => ({
    id,
    topic,
    partition,
    reason: required(reasons[i], 'a reason for each drained batch'),
    createdUs,
    drainedUs: work.scope.context.nowUs,
    recordCount: records.length,
    codec: work.state.settings.compression.codec,
    uncompressedBytes: sizeBytes,
    sentBytes,
  }));
  work.state.lastDrained = work.state.lastDrained.concat(added).slice(-REMEMBERED_BATCHES - 2 * work.state.queues.size);
}

/** Encodes and compresses a batch. The bytes are not cached, so a retry compresses it again. */
function encodeBatch(work: Work, batch: ProducerBatch): Uint8Array {
  const { context } = work.scope;
  const { compression } = work.state.settings;
  const records = recordsOf(batch);
  const fields = producerFields(work, batch);
  if (compression.codec === 'none') return buildBatch(records, fields, (size) => context.allocate(size));
  const encoded = buildCompressedBatch(records, fields, compression, context);
  recordCompression(work, batch.topic, {
    records: batch.sizeBytes - BATCH_OVERHEAD_BYTES,
    compressed: encoded.length - BATCH_OVERHEAD_BYTES,
  });
  return encoded;
}

/** Dispatches the result of a producer request. */
export function onRequest(work: Work, event: RequestEvent): void {
  if (event.tag === TRANSACTION_TAG) {
    if (event.type === 'response') onTransactionalResponse(work, event.frame);
    else if (event.type === 'failed') onTransactionalRequestLost(work);
  } else if (event.tag === METADATA_TAG) return;
  else if (event.type === 'sent') onSentWithoutAck(work, event.tag);
  else if (event.type === 'failed')
    onRequestLost(work, event.tag, event.reason === 'timeout' ? 'REQUEST_TIMED_OUT' : 'NETWORK_EXCEPTION');
  else if (event.frame.api === 'Produce') {
    // A metadata update that waits for a free connection goes before the next batch (NetworkClient.isReady).
    work.state.metadata = onNodeChange(work.state.metadata);
    onProduced(work, event.tag, event.frame.body);
  }
}
