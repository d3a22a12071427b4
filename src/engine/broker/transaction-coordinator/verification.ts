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
import { LATEST_VERSIONS } from '../../protocol/frames.ts';
import { addPartitionsToTxnRequest } from '../../protocol/generated/add-partitions-to-txn-request.ts';
import type { AddPartitionsToTxnResponse } from '../../protocol/generated/add-partitions-to-txn-response.ts';
import { isTransactional, producerEpoch, producerId } from '../../protocol/record-batch.ts';
import type { RequestFrameOf, WireMessage } from '../../protocol/wire.ts';
import { getPartition, partitionKey, type BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { partitionFor, TRANSACTION_STATE_TOPIC } from '../metadata/internal-topics.ts';
import { findPartition, nodeOf } from '../metadata/metadata-cache.ts';
import { networkScope } from '../contract/network.ts';
import { TRANSACTION_VERIFICATION } from '../contract/owners.ts';
import { appendRecords, type RejectedRecords } from '../requests/produce.ts';
import { verifiedErrors } from './add-partitions.ts';
import { withTransactions } from './coordinator-state.ts';
import { byTopic } from './transaction-records.ts';
import type { TopicPartition } from '../transactions/transaction.ts';
import type { PendingVerification } from '../state/transaction-coordinator-state.ts';

/** From this version on, producers understand TRANSACTION_ABORTABLE. */
const FIRST_VERSION_WITH_TRANSACTION_ABORTABLE = 11;
const RECONNECT_BACKOFF_MS = 50;
const CONNECTION_SETUP_TIMEOUT_MS = 10_000;

/** Handles Produce from a transactional producer (ReplicaManager.handleProduceAppend). */
export function onTransactionalProduce(
  state: BrokerState,
  requestId: number,
  frame: RequestFrameOf<'Produce'>,
  scope: BrokerScope,
): BrokerState {
  const partitions = state.config.transactions.verifiesPartitions ? partitionsToVerify(state, frame) : [];
  const first = partitions[0];
  if (first === undefined) return append(state, requestId, frame, [], scope);
  const transactionalId = frame.body.transactionalId ?? '';
  const leader =
    findPartition(
      state.metadata,
      TRANSACTION_STATE_TOPIC,
      partitionFor(transactionalId, TRANSACTION_STATE_TOPIC, state),
    )?.leader ?? -1;
  const node = nodeOf(state.metadata, leader);
  if (node === null)
    return append(
      state,
      requestId,
      frame,
      toRejections(partitions, () => 'COORDINATOR_NOT_AVAILABLE'),
      scope,
    );
  const { batch } = first;
  const pending: PendingVerification = { requestId, frame, producerId: producerId(batch), partitions, ended: [] };
  const parked = withTransactions(
    state,
    (coordinator) => (coordinator.verifications = [...coordinator.verifications, pending]),
  );
  const topics = byTopic(partitions).map(({ topic, partitionIds }) => ({ name: topic, partitions: partitionIds }));
  const transaction = {
    transactionalId,
    producerId: producerId(batch),
    producerEpoch: producerEpoch(batch),
    verifyOnly: true,
    topics,
  };
  const body = addPartitionsToTxnRequest({ transactions: [transaction] });
  const network = parked.transactionCoordinator.verificationNetwork ?? newVerificationNetwork(state);
  const request = {
    node,
    api: 'AddPartitionsToTxn',
    version: LATEST_VERSIONS.AddPartitionsToTxn,
    body,
    tag: String(requestId),
    expectsResponse: true,
  } as const;
  return applyNetworkResult(parked, queueRequest(network, request, networkScope(scope)), scope);
}

function newVerificationNetwork({ config, identity }: BrokerState): NetworkClientState {
  return newNetworkClient({
    owner: TRANSACTION_VERIFICATION,
    clientId: `AddPartitionsManager-client-${identity.brokerId}`,
    requestTimeoutMs: config.requestTimeoutMs,
    reconnectBackoffMs: RECONNECT_BACKOFF_MS,
    reconnectBackoffMaxMs: RECONNECT_BACKOFF_MS,
    connectionSetupTimeoutMs: CONNECTION_SETUP_TIMEOUT_MS,
    maxInFlightPerConnection: 1,
    discoverApiVersions: true,
  });
}

/** Returns the partitions led by this broker in which the producer has no open transaction yet. */
function partitionsToVerify(
  state: BrokerState,
  frame: RequestFrameOf<'Produce'>,
): readonly (TopicPartition & { readonly batch: Uint8Array })[] {
  return frame.body.topicData.flatMap((topic) =>
    topic.partitionData.flatMap(({ index, records }) => {
      const batch = records?.[0];
      const partition = getPartition(state, partitionKey(topic.name, index));
      if (batch === undefined || !isTransactional(batch) || partition?.role.kind !== 'leader') return [];
      const known = findProducer(partition.log.producers.producers, producerId(batch));
      return known !== undefined && known.producerEpoch === producerEpoch(batch) && known.currentTxnFirstOffset >= 0
        ? []
        : [{ topic: topic.name, partition: index, batch }];
    }),
  );
}

/** Handles a timer or network input for the verification client. */
export function onVerificationInput(
  state: BrokerState,
  input: SystemInput<WireMessage, never>,
  scope: BrokerScope,
): BrokerState {
  const { verificationNetwork } = state.transactionCoordinator;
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
  const next = withTransactions(
    state,
    (coordinator) => (coordinator.verifications = verifications.filter((each) => each !== pending)),
  );
  const errors = verifiedErrors(response?.resultsByTransaction[0]?.topicResults ?? []);
  const errorOf = (part: TopicPartition): ErrorName => {
    if (response === null) return 'NETWORK_EXCEPTION';
    if (pending.ended.includes(partitionKey(part.topic, part.partition))) return 'INVALID_TXN_STATE';
    return (
      errors.find((each) => each.topic === part.topic && each.partition === part.partition)?.error ??
      'UNKNOWN_SERVER_ERROR'
    );
  };
  return append(
    next,
    requestId,
    pending.frame,
    toRejections(pending.partitions, errorOf, pending.frame.version),
    scope,
  );
}

/** Translates verification failures into errors that the producer understands. */
function toRejections(
  partitions: readonly TopicPartition[],
  errorOf: (part: TopicPartition) => ErrorName,
  version = 0,
): readonly RejectedRecords[] {
  return partitions.flatMap(({ topic, partition }): RejectedRecords[] => {
    const error = errorOf({ topic, partition });
    switch (error) {
      case 'NONE':
        return [];
      case 'PRODUCER_FENCED':
        return [{ topic, partition, error: 'INVALID_PRODUCER_EPOCH', message: null }];
      case 'INVALID_TXN_STATE':
        return [{ topic, partition, error, message: NOT_ADDED }];
      case 'TRANSACTION_ABORTABLE':
        return [
          version >= FIRST_VERSION_WITH_TRANSACTION_ABORTABLE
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
    { requester: { kind: 'client', requestId, clientId: frame.clientId }, acks, timeoutMs, topicData, refused },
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
