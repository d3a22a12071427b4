import { unreachable } from '../../kernel/assert.ts';
import { MAX_INT, msToUs, type InstantUs } from '../../kernel/units.ts';
import { backoffEndUs, canSend, connectNode } from '../../network-client/connect-node.ts';
import type { NodeAddress, QueuedRequest } from '../../network-client/contract.ts';
import { addOffsetsToTxnRequest } from '../../protocol/generated/add-offsets-to-txn-request.ts';
import { addPartitionsToTxnRequest } from '../../protocol/generated/add-partitions-to-txn-request.ts';
import { endTxnRequest } from '../../protocol/generated/end-txn-request.ts';
import { findCoordinatorRequest } from '../../protocol/generated/find-coordinator-request.ts';
import { initProducerIdRequest } from '../../protocol/generated/init-producer-id-request.ts';
import { txnOffsetCommitRequest } from '../../protocol/generated/txn-offset-commit-request.ts';
import { leastLoadedNode, requestUpdate, topicOf } from '../shared/metadata.ts';
import { hasIncompleteBatches } from './accumulator.ts';
import type { Work } from './producer-state.ts';
import { addPartitions, completeTransaction, enqueue, hasError, managerOf } from './txn-state.ts';
import { copyManager, type TransactionManager, type TxnRequest } from './transaction-manager.ts';
import { ZERO_UUID } from '../../protocol/codec.ts';
import { versionOf } from '../../network-client/network-client.ts';
import { partitionsByTopic } from '../../kernel/partition-name.ts';

/** The tag of the transaction manager's requests (Sender.maybeSendAndPollTransactionalRequest). */

export const TRANSACTION_TAG = 'transaction';
/** Clients use version 3. Later versions are for brokers, which batch several transactions. */
const ADD_PARTITIONS_VERSION = 3;
const LAST_COMMIT_VERSION_WITH_NAMES = 5;
const KEY_TYPES = { group: 0, transaction: 1 } as const;

/** Whether the Sender must hold back records for the transaction manager, and when to check again. */
export interface TransactionalPoll {
  readonly waits: boolean;
  readonly nextUs: InstantUs;
}

const FREE: TransactionalPoll = { waits: false, nextUs: Infinity };
const WAITS: TransactionalPoll = { waits: true, nextUs: Infinity };

/** Returns the next transactional request to send, if one is due and none is in flight. */
export function nextTransactionalRequest(work: Work): TransactionalPoll & { readonly request?: QueuedRequest } {
  const manager = work.state.transactionManager;
  if (manager === null) return FREE;
  if (manager.inFlight !== null) return WAITS;
  const next = nextRequest(work);
  if (next === null) return FREE;
  const node = targetOf(work, next);
  if (node === null) return findCoordinatorFirst(work, next);
  const { nowUs } = work.scope.context;
  if (!canSend(work.state.net, node.nodeId)) {
    if (backoffEndUs(work.state.net, node.nodeId) > nowUs) return lostTarget(work, next, node);
    work.state.net = connectNode(work.state.net, node, work.scope);
    return WAITS;
  }
  if (next.isRetry && next.notBeforeUs === 0) return sleepFirst(work, next);
  if (next.notBeforeUs > nowUs) return { waits: true, nextUs: next.notBeforeUs };
  const sending = copyManager(managerOf(work));
  sending.pending = sending.pending.filter((other) => other !== next);
  sending.inFlight = next;
  work.state.transactionManager = sending;
  return { ...WAITS, request: requestOf(work, next, node) };
}

/**
 * Returns the next request, dropping those that may no longer be sent. EndTxn waits until all batches are complete
 * (TransactionManager.nextRequest).
 */
function nextRequest(work: Work): TxnRequest | null {
  const { newPartitions } = managerOf(work);
  if (newPartitions.length > 0) addPartitions(work);
  for (;;) {
    const manager = managerOf(work);
    const first = manager.pending[0];
    if (first === undefined) return null;
    if (first.kind === 'EndTxn' && hasIncompleteBatches(work.state)) return null;
    const canProceed = !hasError(manager) || (manager.state === 'ABORTABLE_ERROR' && first.kind === 'FindCoordinator');
    if (canProceed && !(first.kind === 'EndTxn' && !manager.transactionStarted)) return first;
    const rest = copyManager(manager);
    rest.pending = manager.pending.slice(1);
    work.state.transactionManager = rest;
    // Nothing was added, so the coordinator has no transaction to end.
    if (canProceed) completeTransaction(work);
  }
}

function coordinatorTypeOf(request: TxnRequest, manager: TransactionManager): 'group' | 'transaction' | null {
  if (request.kind === 'FindCoordinator') return null;
  if (request.kind === 'TxnOffsetCommit') return 'group';
  return manager.transactionalId === null ? null : 'transaction';
}

/** Returns the request's coordinator, or any node if it needs none. Returns null if none is available. */
function targetOf(work: Work, request: TxnRequest): NodeAddress | null {
  const manager = managerOf(work);
  switch (coordinatorTypeOf(request, manager)) {
    case 'group':
      return manager.groupCoordinator;
    case 'transaction':
      return manager.coordinator;
    default:
      return leastLoadedNode(work.state, work.scope);
  }
}

function findCoordinatorFirst(work: Work, request: TxnRequest): TransactionalPoll {
  const type = coordinatorTypeOf(request, managerOf(work));
  if (type === null) {
    // The response to an update in flight satisfies the request (Metadata.update).
    if (!work.state.metadata.inFlight) work.state.metadata = requestUpdate(work.state.metadata);
    return { waits: true, nextUs: work.scope.context.nowUs + msToUs(work.state.settings.retryBackoffMs) };
  }
  lookUpCoordinator(work, type, request);
  return nextTransactionalRequest(work);
}

/** Clears a coordinator and queues FindCoordinator ahead of all other requests. */
export function lookUpCoordinator(work: Work, keyType: 'group' | 'transaction', request: TxnRequest): void {
  const manager = copyManager(managerOf(work));
  if (keyType === 'group') manager.groupCoordinator = null;
  else manager.coordinator = null;
  manager.pending = manager.pending.map((other) => (other === request ? { ...other, isRetry: true } : other));
  work.state.transactionManager = manager;
  const key =
    keyType === 'transaction'
      ? (manager.transactionalId ?? '')
      : request.kind === 'TxnOffsetCommit'
        ? request.group.groupId
        : '';
  if (!manager.pending.some((other) => other.kind === 'FindCoordinator' && other.keyType === keyType))
    enqueue(work, { kind: 'FindCoordinator', keyType, key });
}

function lostTarget(work: Work, request: TxnRequest, node: NodeAddress): TransactionalPoll {
  const type = coordinatorTypeOf(request, managerOf(work));
  if (type === null) return { waits: true, nextUs: backoffEndUs(work.state.net, node.nodeId) };
  lookUpCoordinator(work, type, request);
  return nextTransactionalRequest(work);
}

/** Starts a retry backoff. The Sender thread sleeps during it, so no records are sent. */
function sleepFirst(work: Work, request: TxnRequest): TransactionalPoll {
  const notBeforeUs =
    work.scope.context.nowUs +
    msToUs(Math.min(request.backoffMs ?? work.state.settings.retryBackoffMs, work.state.settings.retryBackoffMs));
  const manager = copyManager(managerOf(work));
  manager.pending = manager.pending.map((other) => (other === request ? { ...other, notBeforeUs } : other));
  work.state.transactionManager = manager;
  return { waits: true, nextUs: notBeforeUs };
}

function requestOf(work: Work, request: TxnRequest, node: NodeAddress): QueuedRequest {
  const manager = managerOf(work);
  const common = { node, tag: TRANSACTION_TAG, expectsResponse: true } as const;
  const { producerId, producerEpoch, transactionTimeoutMs } = manager;
  const transactionalId = manager.transactionalId ?? '';
  switch (request.kind) {
    case 'FindCoordinator': {
      const body = findCoordinatorRequest({ keyType: KEY_TYPES[request.keyType], coordinatorKeys: [request.key] });
      return { ...common, api: 'FindCoordinator', body };
    }
    case 'InitProducerId': {
      const known = request.isEpochBump ? { producerId, producerEpoch } : {};
      const timeoutMs = manager.transactionalId === null ? MAX_INT : transactionTimeoutMs;
      const body = initProducerIdRequest({
        transactionalId: manager.transactionalId,
        transactionTimeoutMs: timeoutMs,
        ...known,
      });
      return { ...common, api: 'InitProducerId', body };
    }
    case 'AddPartitionsToTxn': {
      const body = addPartitionsToTxnRequest({
        v3AndBelowTransactionalId: transactionalId,
        v3AndBelowProducerId: producerId,
        v3AndBelowProducerEpoch: producerEpoch,
        v3AndBelowTopics: partitionsByTopic(request.partitions).map(({ topic, partitions }) => ({
          name: topic,
          partitions,
        })),
      });
      return { ...common, api: 'AddPartitionsToTxn', version: ADD_PARTITIONS_VERSION, body };
    }
    case 'AddOffsetsToTxn': {
      const body = addOffsetsToTxnRequest({
        transactionalId,
        producerId,
        producerEpoch,
        groupId: request.group.groupId,
      });
      return { ...common, api: 'AddOffsetsToTxn', body };
    }
    case 'TxnOffsetCommit': {
      const topics = [...new Set(request.offsets.map((each) => each.topic))].map((name) => ({
        name,
        topicId: topicOf(work.state.metadata, name)?.topicId ?? ZERO_UUID,
        partitions: request.offsets
          .filter((each) => each.topic === name)
          .map(({ partition, offset }) => ({
            partitionIndex: partition,
            committedOffset: offset,
            committedLeaderEpoch: -1,
            committedMetadata: '',
          })),
      }));
      const body = txnOffsetCommitRequest({ transactionalId, ...request.group, producerId, producerEpoch, topics });
      const newest = versionOf(work.state.net, 'TxnOffsetCommit');
      const hasIds = topics.every(({ topicId }) => topicId !== ZERO_UUID);
      return {
        ...common,
        api: 'TxnOffsetCommit',
        version: hasIds ? newest : Math.min(newest, LAST_COMMIT_VERSION_WITH_NAMES),
        body,
      };
    }
    case 'EndTxn': {
      const body = endTxnRequest({ transactionalId, producerId, producerEpoch, committed: request.committed });
      return { ...common, api: 'EndTxn', body };
    }
    default:
      return unreachable(request);
  }
}
