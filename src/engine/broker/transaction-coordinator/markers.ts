import { emptyMap, mapDelete, mapEntries, mapGet, mapSet, mapValues } from '../../kernel/persistent-map.ts';
import type { SystemInput } from '../../kernel/system.ts';
import { msToUs, type BrokerId, type LeaderEpoch, type PartitionId } from '../../kernel/units.ts';
import {
  newNetworkClient,
  onNetworkInput,
  queueRequest,
  type NetworkClientState,
  type NetworkResult,
} from '../../network-client/network-client.ts';
import type { EndTxnResult } from '../../protocol/control-batch.ts';
import { errorName, type ErrorName } from '../../protocol/errors.ts';
import type { WriteTxnMarkersRequestWritableTxnMarker } from '../../protocol/generated/write-txn-markers-request.ts';
import type { WriteTxnMarkersResponse } from '../../protocol/generated/write-txn-markers-response.ts';
import type { WireMessage } from '../../protocol/wire.ts';
import { partitionKey, type BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { TRANSACTION_STATE_TOPIC } from '../metadata/internal-topics.ts';
import { findPartition, nodeOf } from '../metadata/metadata-cache.ts';
import { networkScope } from '../contract/network.ts';
import { TRANSACTION_MARKERS } from '../contract/owners.ts';
import { ownedTransaction, putTransaction, withTransactions } from './coordinator-state.ts';
import { storeTransaction } from './store-transaction.ts';
import { byTopic } from './transaction-records.ts';
import type { TransitWrite } from '../transactions/transaction-writes.ts';
import { hasPartition, type Transaction, type Transit } from '../transactions/transaction.ts';
import type { MarkerQueue, Marker, PendingCompletion } from '../state/transaction-coordinator-state.ts';
import type { TopicPartition } from '../../kernel/partition-name.ts';

const EMPTY_QUEUE: MarkerQueue = { waiting: [], sent: [] };
const NO_LEADER = -1;
const LEADER_RETRY = 'unknown-leaders';
const APPEND_RETRY = 'append ';
/** `Simplified:` Kafka rechecks whenever its sender thread wakes up for another reason. */
const LEADER_RETRY_MS = 100;
const RECONNECT_BACKOFF_MS = 50;
const CONNECTION_SETUP_TIMEOUT_MS = 10_000;

/**
 * Queues a transaction's markers (TransactionMarkerChannelManager.addTxnMarkersToSend). `transaction` has its final
 * state pending and still lists its partitions.
 */
export function sendMarkers(
  state: BrokerState,
  decided: {
    readonly transaction: Transaction;
    readonly transit: Transit;
    readonly result: EndTxnResult;
    readonly coordinatorEpoch: LeaderEpoch;
  },
  scope: BrokerScope,
): BrokerState {
  const { transaction, transit, result, coordinatorEpoch } = decided;
  const { transactionalId, producerId, producerEpoch, partitions, transactionVersion } = transaction;
  const owned = ownedTransaction(state, transactionalId);
  if (typeof owned === 'string') return state;
  const pending = withTransactions(state, (coordinator) => {
    const completion = { transactionalId, coordinatorEpoch, transit };
    coordinator.markers = {
      ...coordinator.markers,
      pending: mapSet(coordinator.markers.pending, transactionalId, completion),
    };
  });
  const marker: Marker = {
    transactionalId,
    partition: owned.partition,
    coordinatorEpoch,
    producerId,
    producerEpoch,
    result,
    partitions,
    transactionVersion,
  };
  return maybeComplete(flush(enqueue(pending, marker, scope), scope), transactionalId, scope);
}

/**
 * Queues one marker per leader and skips unknown partitions as deleted. `Simplified:` a broker that became coordinator
 * before receiving any topic metadata waits for it. Kafka would treat all partitions as deleted, but there
 * UpdateMetadata arrives while the log is still loading, whereas here it arrives one network latency later.
 */
function enqueue(state: BrokerState, marker: Marker, scope: BrokerScope): BrokerState {
  const byLeader = new Map<BrokerId, TopicPartition[]>();
  const knowsTopics = findPartition(state.metadata, TRANSACTION_STATE_TOPIC, marker.partition) !== null;
  let next = state;
  for (const part of marker.partitions) {
    const known = findPartition(state.metadata, part.topic, part.partition);
    if (known === null && knowsTopics) {
      next = withoutPartition(next, marker.transactionalId, part);
      continue;
    }
    const leader = known === null || nodeOf(state.metadata, known.leader) === null ? NO_LEADER : known.leader;
    byLeader.set(leader, [...(byLeader.get(leader) ?? []), part]);
  }
  for (const [leader, partitions] of byLeader) next = addToQueue(next, leader, { ...marker, partitions });
  if (byLeader.has(NO_LEADER))
    scope.effects.push({
      type: 'setTimer',
      owner: TRANSACTION_MARKERS,
      name: LEADER_RETRY,
      atUs: scope.context.nowUs + msToUs(LEADER_RETRY_MS),
    });
  return next;
}

function addToQueue(state: BrokerState, brokerId: BrokerId, marker: Marker): BrokerState {
  const queue = queueOf(state, brokerId);
  return putQueue(state, brokerId, { waiting: [...queue.waiting, marker], sent: queue.sent });
}

function queueOf(state: BrokerState, brokerId: BrokerId): MarkerQueue {
  return mapGet(state.transactionCoordinator.markers.queues, String(brokerId)) ?? EMPTY_QUEUE;
}

function putQueue(state: BrokerState, brokerId: BrokerId, queue: MarkerQueue): BrokerState {
  return withTransactions(state, (coordinator) => {
    const { queues } = coordinator.markers;
    const isEmpty = queue.waiting.length === 0 && queue.sent.length === 0;
    coordinator.markers = {
      ...coordinator.markers,
      queues: isEmpty ? mapDelete(queues, String(brokerId)) : mapSet(queues, String(brokerId), queue),
    };
  });
}

function withoutPartition(state: BrokerState, transactionalId: string, done: TopicPartition): BrokerState {
  const transaction = mapGet(state.transactionCoordinator.transactions, transactionalId);
  if (transaction === undefined || !hasPartition(transaction, done)) return state;
  const partitions = transaction.partitions.filter(
    (each) => each.topic !== done.topic || each.partition !== done.partition,
  );
  return putTransaction(state, { ...transaction, partitions });
}

/**
 * Sends the queued markers to each broker that has no request in flight. Those for a broker that has left the cluster go
 * to the current leaders, as they do in Kafka once the request to its last address has failed.
 */
function flush(state: BrokerState, scope: BrokerScope): BrokerState {
  let next = state;
  for (const [key] of mapEntries(state.transactionCoordinator.markers.queues)) {
    const brokerId = Number(key);
    if (brokerId !== NO_LEADER && nodeOf(state.metadata, brokerId) === null) next = requeue(next, brokerId, scope);
  }
  for (const node of state.metadata.brokers) {
    const queue = queueOf(next, node.brokerId);
    if (queue.waiting.length === 0 || queue.sent.length > 0) continue;
    const address = nodeOf(state.metadata, node.brokerId);
    if (address === null) continue;
    next = putQueue(next, node.brokerId, { waiting: [], sent: queue.waiting });
    const network = next.transactionCoordinator.markers.network ?? newMarkerNetwork(state);
    const body = { markers: queue.waiting.map(writableMarker) };
    const request = {
      node: address,
      api: 'WriteTxnMarkers',
      body,
      tag: String(node.brokerId),
      expectsResponse: true,
    } as const;
    next = applyNetworkResult(next, queueRequest(network, request, networkScope(scope)), scope);
  }
  return next;
}

function newMarkerNetwork({ config, identity, features }: BrokerState): NetworkClientState {
  return newNetworkClient({
    owner: TRANSACTION_MARKERS,
    clientId: `broker-${identity.brokerId}-txn-marker-sender`,
    requestTimeoutMs: config.requestTimeoutMs,
    reconnectBackoffMs: RECONNECT_BACKOFF_MS,
    reconnectBackoffMaxMs: RECONNECT_BACKOFF_MS,
    connectionSetupTimeoutMs: CONNECTION_SETUP_TIMEOUT_MS,
    maxInFlightPerConnection: 1,
    discoverApiVersions: false,
    release: features.release,
  });
}

function writableMarker(marker: Marker): WriteTxnMarkersRequestWritableTxnMarker {
  const { producerId, producerEpoch, result, coordinatorEpoch, partitions } = marker;
  const topics = byTopic(partitions).map(({ topic, partitionIds }) => ({
    name: topic,
    partitionIndexes: partitionIds,
  }));
  return {
    producerId,
    producerEpoch,
    transactionResult: result === 'COMMIT',
    topics,
    coordinatorEpoch,
    transactionVersion: marker.transactionVersion,
  };
}

/** Handles a timer or network input for the marker sender. */
export function onMarkerInput(
  state: BrokerState,
  input: SystemInput<WireMessage, never>,
  scope: BrokerScope,
): BrokerState {
  if (input.type === 'timer' && input.name === LEADER_RETRY) return flush(requeue(state, NO_LEADER, scope), scope);
  if (input.type === 'timer' && input.name.startsWith(APPEND_RETRY))
    return maybeComplete(state, input.name.slice(APPEND_RETRY.length), scope);
  const { network } = state.transactionCoordinator.markers;
  return network === null
    ? state
    : flush(applyNetworkResult(state, onNetworkInput(network, input, networkScope(scope)), scope), scope);
}

/** Moves a queue's unsent markers to the queues of their partitions' current leaders. */
function requeue(state: BrokerState, brokerId: BrokerId, scope: BrokerScope): BrokerState {
  const { waiting, sent } = queueOf(state, brokerId);
  let next = putQueue(state, brokerId, { waiting: [], sent });
  for (const marker of waiting) next = maybeComplete(enqueue(next, marker, scope), marker.transactionalId, scope);
  return next;
}

function applyNetworkResult(state: BrokerState, result: NetworkResult, scope: BrokerScope): BrokerState {
  let next = withTransactions(
    state,
    (coordinator) => (coordinator.markers = { ...coordinator.markers, network: result.client }),
  );
  for (const event of result.events) {
    if (event.type === 'response' && event.frame.api === 'WriteTxnMarkers')
      next = onMarkersWritten(next, event.nodeId, event.frame.body, scope);
    else if (event.type === 'failed') next = onMarkersLost(next, event.nodeId, scope);
  }
  return next;
}

function takeSent(
  state: BrokerState,
  brokerId: BrokerId,
): { readonly state: BrokerState; readonly sent: readonly Marker[] } {
  const { waiting, sent } = queueOf(state, brokerId);
  return { state: putQueue(state, brokerId, { waiting, sent: [] }), sent };
}

/** Returns whether this broker still coordinates the marker's transaction in the same coordinator epoch. */
function isCurrent(state: BrokerState, marker: Marker): boolean {
  const owned = ownedTransaction(state, marker.transactionalId);
  return typeof owned !== 'string' && owned.coordinatorEpoch === marker.coordinatorEpoch && owned.transaction !== null;
}

/** Requeues markers for the current partition leaders after a lost connection. */
function onMarkersLost(state: BrokerState, brokerId: BrokerId, scope: BrokerScope): BrokerState {
  const { state: taken, sent } = takeSent(state, brokerId);
  let next = taken;
  for (const marker of sent)
    if (isCurrent(next, marker)) next = maybeComplete(enqueue(next, marker, scope), marker.transactionalId, scope);
  return next;
}

/** These errors mean that the producer or coordinator was fenced, and its successor completes the transaction. */
const FENCED_ERRORS: readonly ErrorName[] = ['INVALID_PRODUCER_EPOCH', 'TRANSACTION_COORDINATOR_FENCED'];

/** Handles a WriteTxnMarkers response (TransactionMarkerRequestCompletionHandler). */
function onMarkersWritten(
  state: BrokerState,
  brokerId: BrokerId,
  response: WriteTxnMarkersResponse,
  scope: BrokerScope,
): BrokerState {
  const errors = new Map<string, ErrorName>();
  for (const { producerId, topics } of response.markers)
    for (const { name, partitions } of topics)
      for (const part of partitions)
        errors.set(`${producerId} ${partitionKey(name, part.partitionIndex)}`, errorName(part.errorCode));
  const { state: taken, sent } = takeSent(state, brokerId);
  let next = taken;
  for (const marker of sent) {
    if (!isCurrent(next, marker)) continue;
    const errorOf = (part: TopicPartition): ErrorName =>
      errors.get(`${marker.producerId} ${partitionKey(part.topic, part.partition)}`) ?? 'UNKNOWN_SERVER_ERROR';
    if (marker.partitions.some((part) => FENCED_ERRORS.includes(errorOf(part)))) {
      next = removeCompletion(next, marker.transactionalId);
      continue;
    }
    for (const part of marker.partitions)
      if (errorOf(part) === 'NONE') next = withoutPartition(next, marker.transactionalId, part);
    const again = marker.partitions.filter((part) => errorOf(part) !== 'NONE');
    if (again.length > 0) next = enqueue(next, { ...marker, partitions: again }, scope);
    next = maybeComplete(next, marker.transactionalId, scope);
  }
  return next;
}

function removeCompletion(state: BrokerState, transactionalId: string): BrokerState {
  return withTransactions(state, (coordinator) => {
    coordinator.markers = { ...coordinator.markers, pending: mapDelete(coordinator.markers.pending, transactionalId) };
  });
}

/** Writes the transaction's final state once all partitions have their markers (maybeWriteTxnCompletion). */
function maybeComplete(state: BrokerState, transactionalId: string, scope: BrokerScope): BrokerState {
  const completion = mapGet(state.transactionCoordinator.markers.pending, transactionalId);
  const owned = ownedTransaction(state, transactionalId);
  if (
    completion === undefined ||
    typeof owned === 'string' ||
    owned.transaction === null ||
    owned.transaction.partitions.length > 0
  )
    return state;
  const removed = removeCompletion(state, transactionalId);
  if (owned.coordinatorEpoch !== completion.coordinatorEpoch) return removed;
  return storeCompletion(removed, owned.transaction, completion, scope);
}

function storeCompletion(
  state: BrokerState,
  transaction: Transaction,
  { coordinatorEpoch, transit }: PendingCompletion,
  scope: BrokerScope,
): BrokerState {
  return storeTransaction(state, { transaction, transit }, { coordinatorEpoch, then: { type: 'complete' } }, scope);
}

/**
 * Retries the completion record while the log is unavailable. Other operations on the transaction wait until it
 * succeeds.
 */
export function onCompletionStored(
  state: BrokerState,
  write: TransitWrite,
  error: ErrorName,
  scope: BrokerScope,
): BrokerState {
  if (error !== 'COORDINATOR_NOT_AVAILABLE') return state;
  const { transactionalId, coordinatorEpoch, transit } = write;
  const retried = withTransactions(state, (coordinator) => {
    const completion = { transactionalId, coordinatorEpoch, transit };
    coordinator.markers = {
      ...coordinator.markers,
      pending: mapSet(coordinator.markers.pending, transactionalId, completion),
    };
  });
  scope.effects.push({
    type: 'setTimer',
    owner: TRANSACTION_MARKERS,
    name: `${APPEND_RETRY}${transactionalId}`,
    atUs: scope.context.nowUs + msToUs(LEADER_RETRY_MS),
  });
  return retried;
}

/** Drops the queued markers of a resigned partition, which the next coordinator sends instead. */
export function removeMarkers(state: BrokerState, partition: PartitionId): BrokerState {
  return withTransactions(state, (coordinator) => {
    const { markers } = coordinator;
    const gone = mapValues(markers.queues).flatMap((queue) =>
      queue.waiting.filter((marker) => marker.partition === partition),
    );
    let { pending } = markers;
    for (const marker of gone) pending = mapDelete(pending, marker.transactionalId);
    let queues = emptyMap<MarkerQueue>();
    for (const [brokerId, queue] of mapEntries(markers.queues))
      queues = mapSet(queues, brokerId, {
        waiting: queue.waiting.filter((marker) => marker.partition !== partition),
        sent: queue.sent,
      });
    coordinator.markers = { pending, queues, network: markers.network };
  });
}
