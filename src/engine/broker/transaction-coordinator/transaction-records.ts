import type { Codecs } from '../../kernel/codecs.ts';
import { emptyMap, mapDelete, mapSet, type PersistentMap } from '../../kernel/persistent-map.ts';
import type { EpochMs } from '../../kernel/units.ts';
import { transactionLogKeyCodec } from '../../protocol/generated/transaction-log-key.ts';
import { transactionLogValueCodec } from '../../protocol/generated/transaction-log-value.ts';
import { isControlBatch, readRecords, type RecordToWrite } from '../../protocol/record-batch.ts';
import { decodeStored, encodeStored, storedVersion } from '../../protocol/stored-record.ts';
import { STATE_IDS } from '../transactions/transitions.ts';
import { NO_EPOCH, type Transaction, type Transit } from '../transactions/transaction.ts';
import { type Features, FEATURES } from '../../protocol/features.ts';
import type { TopicPartition } from '../../kernel/partition-name.ts';

/** The version of `__transaction_state` keys. Values have version 1 once `transaction.version` is 1 or more. */
const VERSION = 0;

export function transactionRecord(
  transactionalId: string,
  transit: Transit,
  nowMs: EpochMs,
  { transactionVersion }: Features = FEATURES,
): RecordToWrite {
  const value = encodeStored(
    transactionLogValueCodec,
    {
      producerId: transit.producerId,
      producerEpoch: transit.producerEpoch,
      transactionTimeoutMs: transit.timeoutMs,
      transactionStatus: STATE_IDS.indexOf(transit.state),
      transactionPartitions: transit.state === 'Empty' ? null : byTopic(transit.partitions),
      transactionLastUpdateTimestampMs: transit.lastUpdateMs,
      transactionStartTimestampMs: transit.startMs,
      previousProducerId: transit.lastProducerId,
      nextProducerId: transit.nextProducerId,
      nextProducerEpoch: -1,
      clientTransactionVersion: transit.transactionVersion,
    },
    Math.min(transactionVersion, 1),
  );
  return { timestamp: nowMs, key: transactionKey(transactionalId), value, headers: [] };
}

/** Builds the tombstone for an expired transactional id. */
export function transactionTombstone(transactionalId: string, nowMs: EpochMs): RecordToWrite {
  return { timestamp: nowMs, key: transactionKey(transactionalId), value: null, headers: [] };
}

function transactionKey(transactionalId: string): Uint8Array {
  return encodeStored(transactionLogKeyCodec, { transactionalId }, VERSION);
}

/** Groups partitions by topic in order of first appearance. */
export function byTopic(
  partitions: readonly TopicPartition[],
): readonly { readonly topic: string; readonly partitionIds: readonly number[] }[] {
  const topics = new Map<string, number[]>();
  for (const { topic, partition } of partitions) {
    const ids = topics.get(topic);
    if (ids === undefined) topics.set(topic, [partition]);
    else ids.push(partition);
  }
  return [...topics].map(([topic, partitionIds]) => ({ topic, partitionIds }));
}

/** Rebuilds the transactions from a partition's batches (TransactionStateManager.loadTransactionMetadata). */
export function readTransactions(batches: readonly Uint8Array[], codecs: Codecs): PersistentMap<Transaction> {
  let transactions = emptyMap<Transaction>();
  for (const batch of batches) {
    if (isControlBatch(batch)) continue;
    const read = readRecords(batch, codecs);
    // As in Kafka, an unreadable batch ends the load, and the earlier records are kept.
    if (!read.ok) break;
    for (const { key, value } of read.records) {
      if (key === null || storedVersion(key) > VERSION) continue;
      const { transactionalId } = decodeStored(transactionLogKeyCodec, key);
      transactions =
        value === null
          ? mapDelete(transactions, transactionalId)
          : mapSet(transactions, transactionalId, readTransaction(transactionalId, value));
    }
  }
  return transactions;
}

function readTransaction(transactionalId: string, bytes: Uint8Array): Transaction {
  const value = decodeStored(transactionLogValueCodec, bytes);
  return {
    transactionalId,
    producerId: value.producerId,
    lastProducerId: value.previousProducerId,
    nextProducerId: value.nextProducerId,
    transactionVersion: value.clientTransactionVersion,
    producerEpoch: value.producerEpoch,
    lastProducerEpoch: NO_EPOCH,
    timeoutMs: value.transactionTimeoutMs,
    state: STATE_IDS[value.transactionStatus] ?? 'Empty',
    pendingState: null,
    partitions: (value.transactionPartitions ?? []).flatMap(({ topic, partitionIds }) =>
      partitionIds.map((partition) => ({ topic, partition })),
    ),
    startMs: value.transactionStartTimestampMs,
    lastUpdateMs: value.transactionLastUpdateTimestampMs,
    hasFailedEpochFence: false,
  };
}
