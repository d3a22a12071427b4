import type { SystemInput } from '../../kernel/system.ts';
import { findProducer } from '../../log/producer-state.ts';
import {
  newNetworkClient,
  onNetworkInput,
  queueRequest,
  type NetworkClientState,
  type NetworkResult,
} from '../../network-client/network-client.ts';
import type { ErrorName } from '../../protocol/errors.ts';
import { addPartitionsToTxnRequest } from '../../protocol/generated/add-partitions-to-txn-request.ts';
import type { AddPartitionsToTxnResponse } from '../../protocol/generated/add-partitions-to-txn-response.ts';
import { isTransactional, producerEpoch, producerId, baseSequence } from '../../protocol/record-batch.ts';
import type { RequestFrameOf, WireMessage } from '../../protocol/wire.ts';
import { getPartition, partitionKey, putPartition, requirePartition, type BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { partitionFor, TRANSACTION_STATE_TOPIC, GROUP_METADATA_TOPIC } from '../metadata/internal-topics.ts';
import { findPartition, nodeOf } from '../metadata/metadata-cache.ts';
import { networkScope } from '../contract/network.ts';
import { TRANSACTION_VERIFICATION } from '../contract/owners.ts';
import { appendRecords, onlyBatch, type RejectedRecords } from '../requests/produce.ts';
import { verifiedErrors } from './add-partitions.ts';
import { withTransactions } from './coordinator-state.ts';
import { byTopic } from './transaction-records.ts';
import type { PendingVerification } from '../state/transaction-coordinator-state.ts';
import { hasKnownPartition, onTxnOffsetCommit } from '../group-coordinator/txn-offset-commit.ts';
import { msToUs } from '../../kernel/units.ts';
import { copyLog } from '../../log/log-state.ts';
import { withAttempt, type VerificationState } from '../../log/verification-state.ts';
import { withLog } from '../partition/partition.ts';
import type { TopicPartition } from '../../kernel/partition-name.ts';
import { clientRequester } from '../state/delayed-operations.ts';

type ProducerIdAndEpoch = Pick<PendingVerification, 'producerId' | 'producerEpoch'>;

/** From this version on, producers understand TRANSACTION_ABORTABLE. */
const FIRST_VERSION_WITH_TRANSACTION_ABORTABLE = { Produce: 11, TxnOffsetCommit: 4 } as const;
/** From these versions on, the broker adds the partitions to the transaction for the producer (KIP-890). */
const FIRST_VERSION_WITH_IMPLICIT_ADD = { Produce: 12, TxnOffsetCommit: 5 } as const;
const RETRY = 'retry ';
const RECONNECT_BACKOFF_MS = 50;
const CONNECTION_SETUP_TIMEOUT_MS = 10_000;

/** Handles Produce from a transactional producer (ReplicaManager.handleProduceAppend). */
export function onTransactionalProduce(
  state: BrokerState,
  requestId: number,
  frame: RequestFrameOf<'Produce'>,
  scope: BrokerScope,
): BrokerState {
  const isChecked = addsPartitions(frame) || state.config.transactions.verifiesPartitions;
  const partitions = isChecked ? partitionsToVerify(state, frame) : [];
  const batch = partitions[0]?.batch;
  if (batch === undefined) return append(state, requestId, frame, [], scope);
  const producer = { producerId: producerId(batch), producerEpoch: producerEpoch(batch) };
  const attempt = { ...producer, bumpsEpoch: addsPartitions(frame), createdMs: scope.context.nowMs };
  let next = state;
  for (const part of partitions)
    next = recordAttempt(next, part, { ...attempt, lowestSequence: baseSequence(part.batch) });
  return verify(next, { requestId, frame, ...producer, partitions }, scope);
}

function recordAttempt(state: BrokerState, part: TopicPartition, attempt: VerificationState): BrokerState {
  if (isFencedByLog(state, part, attempt)) return state;
  const partition = requirePartition(state, partitionKey(part.topic, part.partition));
  const log = copyLog(partition.log);
  log.producers = { ...log.producers, verifications: withAttempt(log.producers.verifications, attempt) };
  return putPartition(state, withLog(partition, log));
}

/** Returns whether Kafka 4 rejects an old epoch without asking the coordinator (maybeStartTransactionVerification). */
function isFencedByLog(state: BrokerState, part: TopicPartition, producer: ProducerIdAndEpoch): boolean {
  const partition = getPartition(state, partitionKey(part.topic, part.partition));
  const known = findProducer(partition?.log.producers.producers ?? [], producer.producerId);
  return state.features.release !== '3.9' && known !== undefined && producer.producerEpoch < known.producerEpoch;
}

/** Handles TxnOffsetCommit once the group's partition is verified to be in the transaction, or added to it. */
export function onTransactionalOffsets(
  state: BrokerState,
  requestId: number,
  frame: RequestFrameOf<'TxnOffsetCommit'>,
  scope: BrokerScope,
): BrokerState {
  const { body } = frame;
  const part = { topic: GROUP_METADATA_TOPIC, partition: partitionFor(body.groupId, GROUP_METADATA_TOPIC, state) };
  const isChecked = addsPartitions(frame) || state.config.transactions.verifiesPartitions;
  if (!isChecked || !hasKnownPartition(state, frame) || !needsVerification(state, part, body))
    return onTxnOffsetCommit(state, requestId, frame, scope);
  const producer = { producerId: body.producerId, producerEpoch: body.producerEpoch };
  return verify(state, { requestId, frame, ...producer, partitions: [part] }, scope);
}

function addsPartitions({ api, version }: PendingVerification['frame']): boolean {
  return version >= FIRST_VERSION_WITH_IMPLICIT_ADD[api];
}

/** Parks a request until the transaction coordinator has verified or added its partitions. */
function verify(
  state: BrokerState,
  request: Omit<PendingVerification, 'ended' | 'retryUntilUs'>,
  scope: BrokerScope,
): BrokerState {
  const retryUntilUs = scope.context.nowUs + msToUs(state.config.transactions.addPartitionsBackoffMaxMs);
  const pending: PendingVerification = { ...request, ended: [], retryUntilUs };
  if (request.partitions.every((part) => isFencedByLog(state, part, request)))
    return resume(state, pending, () => 'INVALID_PRODUCER_EPOCH', scope);
  const parked = withTransactions(
    state,
    (coordinator) => (coordinator.verifications = [...coordinator.verifications, pending]),
  );
  return sendVerification(parked, pending, scope);
}

function sendVerification(state: BrokerState, pending: PendingVerification, scope: BrokerScope): BrokerState {
  const transactionalId = pending.frame.body.transactionalId ?? '';
  const partition = partitionFor(transactionalId, TRANSACTION_STATE_TOPIC, state);
  const node = nodeOf(state.metadata, findPartition(state.metadata, TRANSACTION_STATE_TOPIC, partition)?.leader ?? -1);
  if (node === null) return resume(state, pending, () => 'COORDINATOR_NOT_AVAILABLE', scope);
  const transaction = {
    transactionalId,
    producerId: pending.producerId,
    producerEpoch: pending.producerEpoch,
    verifyOnly: !addsPartitions(pending.frame),
    topics: byTopic(pending.partitions).map(({ topic, partitionIds }) => ({ name: topic, partitions: partitionIds })),
  };
  const body = addPartitionsToTxnRequest({ transactions: [transaction] });
  const network = state.transactionCoordinator.verificationNetwork ?? newVerificationNetwork(state);
  const request = {
    node,
    api: 'AddPartitionsToTxn',
    body,
    tag: String(pending.requestId),
    expectsResponse: true,
  } as const;
  return applyNetworkResult(state, queueRequest(network, request, networkScope(scope)), scope);
}

function newVerificationNetwork({ config, identity, features }: BrokerState): NetworkClientState {
  return newNetworkClient({
    owner: TRANSACTION_VERIFICATION,
    clientId: `AddPartitionsManager-client-${identity.brokerId}`,
    requestTimeoutMs: config.requestTimeoutMs,
    reconnectBackoffMs: RECONNECT_BACKOFF_MS,
    reconnectBackoffMaxMs: RECONNECT_BACKOFF_MS,
    connectionSetupTimeoutMs: CONNECTION_SETUP_TIMEOUT_MS,
    maxInFlightPerConnection: 1,
    discoverApiVersions: true,
    release: features.release,
  });
}

/** Returns the partitions led by this broker in which the producer has no open transaction yet. */
function partitionsToVerify(
  state: BrokerState,
  frame: RequestFrameOf<'Produce'>,
): readonly (TopicPartition & { readonly batch: Uint8Array })[] {
  return frame.body.topicData.flatMap((topic) =>
    topic.partitionData.flatMap(({ index, records }) => {
      const batch = onlyBatch(records);
      if (batch === null || !isTransactional(batch)) return [];
      const part = { topic: topic.name, partition: index, batch };
      return needsVerification(state, part, { producerId: producerId(batch), producerEpoch: producerEpoch(batch) })
        ? [part]
        : [];
    }),
  );
}

function needsVerification(state: BrokerState, part: TopicPartition, producer: ProducerIdAndEpoch): boolean {
  const partition = getPartition(state, partitionKey(part.topic, part.partition));
  if (partition?.role.kind !== 'leader') return false;
  const known = findProducer(partition.log.producers.producers, producer.producerId);
  if (known === undefined || known.currentTxnFirstOffset < 0) return true;
  // For Kafka 3.9, an open transaction of any epoch is enough.
  return state.features.release !== '3.9' && known.producerEpoch !== producer.producerEpoch;
}

/** Handles a timer or network input for the verification client. */
export function onVerificationInput(
  state: BrokerState,
  input: SystemInput<WireMessage, never>,
  scope: BrokerScope,
): BrokerState {
  const { verificationNetwork, verifications } = state.transactionCoordinator;
  if (input.type === 'timer' && input.name.startsWith(RETRY)) {
    const pending = verifications.find(({ requestId }) => input.name === `${RETRY}${requestId}`);
    return pending === undefined ? state : sendVerification(state, pending, scope);
  }
  return verificationNetwork === null
    ? state
    : applyNetworkResult(state, onNetworkInput(verificationNetwork, input, networkScope(scope)), scope);
}

function applyNetworkResult(state: BrokerState, result: NetworkResult, scope: BrokerScope): BrokerState {
  let next = withTransactions(state, (coordinator) => (coordinator.verificationNetwork = result.client));
  for (const event of result.events) {
    if (event.type === 'response' && event.frame.api === 'AddPartitionsToTxn')
      next = onVerified(next, Number(event.tag), event.frame.body, scope);
    else if (event.type === 'failed') next = onVerified(next, Number(event.tag), null, scope);
  }
  return next;
}

/** Appends to the verified partitions once the coordinator responds. `response` is null if the connection was lost. */
function onVerified(
  state: BrokerState,
  requestId: number,
  response: AddPartitionsToTxnResponse | null,
  scope: BrokerScope,
): BrokerState {
  const { verifications } = state.transactionCoordinator;
  const pending = verifications.find((each) => each.requestId === requestId);
  if (pending === undefined) return state;
  const adds = addsPartitions(pending.frame);
  const errors = verifiedErrors(response?.resultsByTransaction[0]?.topicResults ?? []);
  const errorOf = (part: TopicPartition): ErrorName => {
    if (isFencedByLog(state, part, pending)) return 'INVALID_PRODUCER_EPOCH';
    if (response === null) return 'NETWORK_EXCEPTION';
    // With an epoch per transaction, the log itself rejects the records of a transaction that has ended.
    if (!adds && pending.ended.includes(partitionKey(part.topic, part.partition))) return 'INVALID_TXN_STATE';
    return (
      errors.find((each) => each.topic === part.topic && each.partition === part.partition)?.error ??
      'UNKNOWN_SERVER_ERROR'
    );
  };
  const { nowUs } = scope.context;
  if (!adds || errors[0]?.error !== 'CONCURRENT_TRANSACTIONS' || nowUs >= pending.retryUntilUs)
    return resume(state, pending, errorOf, scope);
  const atUs = nowUs + msToUs(state.config.transactions.addPartitionsBackoffMs);
  scope.effects.push({ type: 'setTimer', owner: TRANSACTION_VERIFICATION, name: `${RETRY}${requestId}`, atUs });
  return state;
}

/** Continues a parked request with the coordinator's result for each partition. */
function resume(
  state: BrokerState,
  pending: PendingVerification,
  errorOf: (part: TopicPartition) => ErrorName,
  scope: BrokerScope,
): BrokerState {
  const { requestId, frame, partitions } = pending;
  const next = withTransactions(
    state,
    (coordinator) => (coordinator.verifications = coordinator.verifications.filter((each) => each !== pending)),
  );
  const rejections = toRejections(partitions, errorOf, frame);
  if (frame.api === 'Produce') return append(next, requestId, frame, rejections, scope);
  const error = rejections[0]?.error ?? null;
  return onTxnOffsetCommit(
    next,
    requestId,
    frame,
    scope,
    error === 'NOT_ENOUGH_REPLICAS' ? 'COORDINATOR_NOT_AVAILABLE' : error,
  );
}

/** Translates verification failures into errors that the producer understands. */
function toRejections(
  partitions: readonly TopicPartition[],
  errorOf: (part: TopicPartition) => ErrorName,
  frame: PendingVerification['frame'],
): readonly RejectedRecords[] {
  return partitions.flatMap(({ topic, partition }): RejectedRecords[] => {
    const error = errorOf({ topic, partition });
    if (error === 'CONCURRENT_TRANSACTIONS' && (addsPartitions(frame) || frame.api === 'TxnOffsetCommit'))
      return [{ topic, partition, error, message: null }];
    switch (error) {
      case 'NONE':
        return [];
      case 'PRODUCER_FENCED':
        return [{ topic, partition, error: 'INVALID_PRODUCER_EPOCH', message: null }];
      case 'INVALID_TXN_STATE':
        return [{ topic, partition, error, message: NOT_ADDED }];
      case 'TRANSACTION_ABORTABLE':
        return [
          frame.version >= FIRST_VERSION_WITH_TRANSACTION_ABORTABLE[frame.api]
            ? { topic, partition, error, message: null }
            : { topic, partition, error: 'INVALID_TXN_STATE', message: NOT_ADDED },
        ];
      case 'CONCURRENT_TRANSACTIONS':
      case 'NETWORK_EXCEPTION':
      case 'COORDINATOR_LOAD_IN_PROGRESS':
      case 'COORDINATOR_NOT_AVAILABLE':
      case 'NOT_COORDINATOR': {
        const message = `Unable to verify the partition has been added to the transaction. Underlying error: ${error}`;
        return [{ topic, partition, error: 'NOT_ENOUGH_REPLICAS', message }];
      }
      default:
        return [{ topic, partition, error, message: null }];
    }
  });
}

const NOT_ADDED = 'Partition was not added to the transaction';

function append(
  state: BrokerState,
  requestId: number,
  frame: RequestFrameOf<'Produce'>,
  refused: readonly RejectedRecords[],
  scope: BrokerScope,
): BrokerState {
  const { acks, timeoutMs, topicData } = frame.body;
  return appendRecords(
    state,
    { requester: clientRequester(requestId, frame), acks, timeoutMs, topicData, refused },
    scope,
  );
}

/** Invalidates a producer's pending verifications when a marker ends its transaction (VerificationGuard). */
export function endVerifications(state: BrokerState, endedProducerId: number, keys: readonly string[]): BrokerState {
  const { verifications } = state.transactionCoordinator;
  if (!verifications.some((each) => each.producerId === endedProducerId)) return state;
  return withTransactions(state, (coordinator) => {
    coordinator.verifications = verifications.map((each) =>
      each.producerId === endedProducerId ? { ...each, ended: [...each.ended, ...keys] } : each,
    );
  });
}
