import type { PersistentMap } from '../../kernel/persistent-map.ts';
import type { Transaction, Transit } from '../transactions/transaction.ts';
import type { NetworkClientState } from '../../network-client/network-client.ts';
import type { LeaderEpoch, PartitionId, InstantUs } from '../../kernel/units.ts';
import type { EndTxnResult } from '../../protocol/control-batch.ts';
import type { WriteTxnMarkersResponseWritableTxnMarkerResult } from '../../protocol/generated/write-txn-markers-response.ts';
import type { RequestFrameOf } from '../../protocol/wire.ts';
import type { TopicPartition } from '../../kernel/partition-name.ts';

/** The state of TransactionCoordinator, including its state manager and marker channels. */
export interface TransactionCoordinator {
  /** The transactions in the loaded `__transaction_state` partitions, keyed by transactional id. */
  readonly transactions: PersistentMap<Transaction>;
  /** Whether the periodic timeout and expiry checks have started, which happens on the first load. */
  readonly checksScheduled: boolean;
  readonly markers: MarkerSender;
  /** The WriteTxnMarkers requests that this broker is handling as a partition leader, keyed by request id. */
  readonly markerRequests: PersistentMap<MarkerRequest>;
  /** The Produce requests that wait for the coordinator to verify their partitions. */
  readonly verifications: readonly PendingVerification[];
  readonly verificationNetwork: VerificationNetwork;
}

/** Sends markers to the partition leaders once a transaction is decided (TransactionMarkerChannelManager). */
export interface MarkerSender {
  /** The decided transactions whose markers are outstanding, keyed by transactional id. */
  readonly pending: PersistentMap<PendingCompletion>;
  /** The marker queues by broker id. `-1` holds partitions that currently have no leader. */
  readonly queues: PersistentMap<MarkerQueue>;
  /** The network client, which is created for the first marker. */
  readonly network: NetworkClientState | null;
}

/** A transaction that completes once all markers are written (PendingCompleteTxn). */
export interface PendingCompletion {
  readonly transactionalId: string;
  readonly coordinatorEpoch: LeaderEpoch;
  readonly transit: Transit;
}

export interface MarkerQueue {
  readonly waiting: readonly Marker[];
  /** The markers in flight. Each broker gets one request at a time. */
  readonly sent: readonly Marker[];
}

export interface Marker {
  readonly transactionalId: string;
  /** The partition of `__transaction_state` that stores the transaction. */
  readonly partition: PartitionId;
  readonly coordinatorEpoch: LeaderEpoch;
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly result: EndTxnResult;
  readonly transactionVersion: number;
  readonly partitions: readonly TopicPartition[];
}

/**
 * A WriteTxnMarkers request in progress. Markers are appended per producer, and the response is sent once the last is
 * committed.
 */
export interface MarkerRequest {
  readonly waitingCount: number;
  readonly results: readonly WriteTxnMarkersResponseWritableTxnMarkerResult[];
}

/**
 * A Produce request that waits for the coordinator to confirm that its partitions are in the transaction. Otherwise a
 * late batch could open a hanging transaction (AddPartitionsToTxnManager, KIP-890). Only the first batch needs this,
 * because the log then shows the open transaction.
 */
export interface PendingVerification {
  readonly requestId: number;
  readonly frame: RequestFrameOf<'Produce'> | RequestFrameOf<'TxnOffsetCommit'>;
  readonly producerId: number;
  readonly producerEpoch: number;
  /** Until this time, the broker retries adding the partitions while the previous transaction is completing. */
  readonly retryUntilUs: InstantUs;
  readonly partitions: readonly TopicPartition[];
  /** The partitions that received this producer's marker in the meantime, which invalidates the verification. */
  readonly ended: readonly string[];
}

export type VerificationNetwork = NetworkClientState | null;
