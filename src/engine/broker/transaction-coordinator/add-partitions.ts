import { errorCode, errorName, type ErrorName } from '../../protocol/errors.ts';
import { addOffsetsToTxnResponse } from '../../protocol/generated/add-offsets-to-txn-response.ts';
import type { AddPartitionsToTxnRequestAddPartitionsToTxnTransaction } from '../../protocol/generated/add-partitions-to-txn-request.ts';
import {
  addPartitionsToTxnResponse,
  type AddPartitionsToTxnResponseAddPartitionsToTxnTopicResult,
} from '../../protocol/generated/add-partitions-to-txn-response.ts';
import type { RequestFrameOf } from '../../protocol/wire.ts';
import type { BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { GROUP_METADATA_TOPIC, partitionFor } from '../metadata/internal-topics.ts';
import { findPartition } from '../metadata/metadata-cache.ts';
import { ownedTransaction } from './coordinator-state.ts';
import { storeTransaction } from './store-transaction.ts';
import type { AddedPartitions } from '../transactions/transaction-writes.ts';
import { hasPartition, prepareAddPartitions, validateProducer, type Transaction } from '../transactions/transaction.ts';
import type { TopicPartition } from '../../kernel/partition-name.ts';

/** From this version on, the request can name several transactions, and may only verify their partitions. */
const FIRST_BROKER_VERSION = 4;
const FIRST_VERSION_WITH_PRODUCER_FENCED = 2;

type Topics = NonNullable<AddedPartitions['topics']>;
type Results = readonly AddPartitionsToTxnResponseAddPartitionsToTxnTopicResult[];

/**
 * Handles AddPartitionsToTxn. Up to version 3, a producer starts or extends its transaction and gets the response once
 * that is committed. From version 4 on, `verifyOnly` chooses between verifying partitions and adding them. Partition
 * leaders send these versions, and so do a few clients. `Simplified:` a request that adds partitions has one transaction.
 */
export function onAddPartitionsToTxn(
  state: BrokerState,
  requestId: number,
  frame: RequestFrameOf<'AddPartitionsToTxn'>,
  scope: BrokerScope,
): BrokerState {
  const { version, body } = frame;
  if (version >= FIRST_BROKER_VERSION) {
    const [only, ...others] = body.transactions;
    if (only?.verifyOnly === false && others.length === 0 && unknownPartitions(state, only.topics) === null) {
      const { transactionalId, topics } = only;
      const added: AddedPartitions = { type: 'addPartitions', requestId, version, transactionalId, topics };
      return addPartitions(state, { transactionalId, producer: only, partitions: partitionsOf(topics), added }, scope);
    }
    const resultsByTransaction = body.transactions.map((requested) => ({
      transactionalId: requested.transactionalId,
      topicResults: unknownPartitions(state, requested.topics) ?? verify(state, requested),
    }));
    scope.effects.push({
      type: 'respond',
      requestId,
      api: 'AddPartitionsToTxn',
      body: addPartitionsToTxnResponse({ resultsByTransaction }),
    });
    return state;
  }
  const topics = body.v3AndBelowTopics;
  const results = unknownPartitions(state, topics);
  if (results !== null) {
    scope.effects.push({
      type: 'respond',
      requestId,
      api: 'AddPartitionsToTxn',
      body: addPartitionsToTxnResponse({ resultsByTopicV3AndBelow: results }),
    });
    return state;
  }
  const producer = { producerId: body.v3AndBelowProducerId, producerEpoch: body.v3AndBelowProducerEpoch };
  const added: AddedPartitions = { type: 'addPartitions', requestId, version, topics };
  return addPartitions(
    state,
    { transactionalId: body.v3AndBelowTransactionalId, producer, partitions: partitionsOf(topics), added },
    scope,
  );
}

/** Handles AddOffsetsToTxn by adding the group's `__consumer_offsets` partition to the transaction. */
export function onAddOffsetsToTxn(
  state: BrokerState,
  requestId: number,
  { version, body }: RequestFrameOf<'AddOffsetsToTxn'>,
  scope: BrokerScope,
): BrokerState {
  const { transactionalId, producerId, producerEpoch, groupId } = body;
  const partitions = [{ topic: GROUP_METADATA_TOPIC, partition: partitionFor(groupId, GROUP_METADATA_TOPIC, state) }];
  const added: AddedPartitions = { type: 'addPartitions', requestId, version, topics: null };
  return addPartitions(state, { transactionalId, producer: { producerId, producerEpoch }, partitions, added }, scope);
}

interface Addition {
  readonly transactionalId: string;
  readonly producer: { readonly producerId: number; readonly producerEpoch: number };
  readonly partitions: readonly TopicPartition[];
  readonly added: AddedPartitions;
}

/** Adds partitions to a transaction (TransactionCoordinator.handleAddPartitionsToTransaction). */
function addPartitions(
  state: BrokerState,
  { transactionalId, producer, partitions, added }: Addition,
  scope: BrokerScope,
): BrokerState {
  const owned = transactionalId === '' ? 'INVALID_REQUEST' : ownedTransaction(state, transactionalId);
  const transactionVersion = added.transactionalId === undefined ? 0 : state.features.transactionVersion;
  // While a transaction completes, its producer may already use the id and epoch of the next one.
  const isBusy =
    state.features.release !== '3.9' && typeof owned !== 'string' && (owned.transaction?.pendingState ?? null) !== null;
  const error =
    typeof owned === 'string'
      ? owned
      : isBusy
        ? 'CONCURRENT_TRANSACTIONS'
        : validateAddition(owned.transaction, producer, partitions);
  if (error !== null || typeof owned === 'string' || owned.transaction === null) {
    onPartitionsAdded(added, error ?? 'INVALID_PRODUCER_ID_MAPPING', scope);
    return state;
  }
  const prepared = prepareAddPartitions(owned.transaction, partitions, {
    nowMs: scope.context.nowMs,
    transactionVersion,
  });
  return storeTransaction(state, prepared, { coordinatorEpoch: owned.coordinatorEpoch, then: added }, scope);
}

/** Returns null if the partitions can be added, NONE if they are already included, or an error. */
function validateAddition(
  transaction: Transaction | null,
  producer: Addition['producer'],
  partitions: readonly TopicPartition[],
): ErrorName | null {
  if (transaction === null) return 'INVALID_PRODUCER_ID_MAPPING';
  const invalid = validateProducer(transaction, producer);
  if (invalid !== null) return invalid;
  if (
    transaction.pendingState !== null ||
    transaction.state === 'PrepareCommit' ||
    transaction.state === 'PrepareAbort'
  )
    return 'CONCURRENT_TRANSACTIONS';
  return transaction.state === 'Ongoing' && partitions.every((part) => hasPartition(transaction, part)) ? 'NONE' : null;
}

export function onPartitionsAdded(added: AddedPartitions, error: ErrorName, scope: BrokerScope): void {
  const { requestId, version, topics, transactionalId } = added;
  const clientError =
    error === 'PRODUCER_FENCED' && version < FIRST_VERSION_WITH_PRODUCER_FENCED ? 'INVALID_PRODUCER_EPOCH' : error;
  if (topics === null) {
    scope.effects.push({
      type: 'respond',
      requestId,
      api: 'AddOffsetsToTxn',
      body: addOffsetsToTxnResponse({ errorCode: errorCode(clientError) }),
    });
    return;
  }
  const topicResults = resultsOf(topics, () => clientError);
  const body = addPartitionsToTxnResponse(
    transactionalId === undefined
      ? { resultsByTopicV3AndBelow: topicResults }
      : { resultsByTransaction: [{ transactionalId, topicResults }] },
  );
  scope.effects.push({ type: 'respond', requestId, api: 'AddPartitionsToTxn', body });
}

/**
 * Checks that the partitions belong to the transaction (TransactionCoordinator.handleVerifyPartitionsInTransaction,
 * KIP-890).
 */
function verify(state: BrokerState, requested: AddPartitionsToTxnRequestAddPartitionsToTxnTransaction): Results {
  const { transactionalId } = requested;
  const topics = distinctPartitions(requested.topics);
  const owned = transactionalId === '' ? 'INVALID_REQUEST' : ownedTransaction(state, transactionalId);
  if (typeof owned === 'string') return resultsOf(topics, () => owned);
  const { transaction } = owned;
  const invalid = transaction === null ? 'INVALID_PRODUCER_ID_MAPPING' : validateProducer(transaction, requested);
  if (transaction === null || invalid !== null)
    return resultsOf(topics, () => invalid ?? 'INVALID_PRODUCER_ID_MAPPING');
  const isEnding = transaction.state === 'PrepareCommit' || transaction.state === 'PrepareAbort';
  return resultsOf(topics, (part) =>
    isEnding ? 'CONCURRENT_TRANSACTIONS' : hasPartition(transaction, part) ? 'NONE' : 'TRANSACTION_ABORTABLE',
  );
}

/** Returns the results of a request that names an unknown partition and therefore fails as a whole, or null. */
function unknownPartitions({ metadata }: BrokerState, topics: Topics): Results | null {
  const isMissing = ({ topic, partition }: TopicPartition): boolean =>
    findPartition(metadata, topic, partition) === null;
  if (!partitionsOf(topics).some(isMissing)) return null;
  return resultsOf(distinctPartitions(topics), (part) =>
    isMissing(part) ? 'UNKNOWN_TOPIC_OR_PARTITION' : 'OPERATION_NOT_ATTEMPTED',
  );
}

function distinctPartitions(topics: Topics): Topics {
  return topics
    .filter(({ partitions }) => partitions.length > 0)
    .map(({ name, partitions }) => ({ name, partitions: [...new Set(partitions)] }));
}

function partitionsOf(topics: Topics): readonly TopicPartition[] {
  return topics.flatMap(({ name, partitions }) => partitions.map((partition) => ({ topic: name, partition })));
}

function resultsOf(topics: Topics, errorOf: (part: TopicPartition) => ErrorName): Results {
  return topics.map(({ name, partitions }) => ({
    name,
    resultsByPartition: partitions.map((partition) => ({
      partitionIndex: partition,
      partitionErrorCode: errorCode(errorOf({ topic: name, partition })),
    })),
  }));
}

/** Returns the per-partition errors of a verification response. */
export function verifiedErrors(results: Results): readonly (TopicPartition & { readonly error: ErrorName })[] {
  return results.flatMap(({ name, resultsByPartition }) =>
    resultsByPartition.map((part) => ({
      topic: name,
      partition: part.partitionIndex,
      error: errorName(part.partitionErrorCode),
    })),
  );
}
