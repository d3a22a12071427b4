import type { PersistentMap } from '../../kernel/persistent-map.ts';
import type { Transaction, Transit, TopicPartition } from '../transactions/transaction.ts';
import type { NetworkClientState } from '../../network-client/network-client.ts';
import type { LeaderEpoch, PartitionId } from '../../kernel/units.ts';
import type { EndTxnResult } from '../../protocol/control-batch.ts';
import type { WriteTxnMarkersResponseWritableTxnMarkerResult } from '../../protocol/generated/write-txn-markers-response.ts';
import type { RequestFrameOf } from '../../protocol/wire.ts';

/** TransactionCoordinator with its state manager and marker channels. */
export interface TransactionCoordinator {
  /** By transactional id: those whose partitions of `__transaction_state` this broker leads and has read. */
  readonly transactions: PersistentMap<Transaction>;
  /** The checks for transactions that take too long and for ids that nobody uses run from the first partition on. */
  readonly checksScheduled: boolean;
  readonly markers: MarkerSender;
  /** Requests for markers from coordinators that this broker is answering as the leader of partitions, by request id. */
  readonly markerRequests: PersistentMap<MarkerRequest>;
  /** Produce requests that wait until the coordinator has said that their partitions belong to the transaction. */
  readonly verifications: readonly PendingVerification[];
  readonly verificationNetwork: VerificationNetwork;
}

/** TransactionMarkerChannelManager: once a transaction is decided, the leader of each of its partitions writes a marker. */
export interface MarkerSender {
  /** Decided transactions whose markers are on their way, by transactional id. */
  readonly pending: PersistentMap<PendingCompletion>;
  /** By broker id; `-1` for partitions that have no leader at the moment. */
  readonly queues: PersistentMap<MarkerQueue>;
  /** Made when the first marker is sent. */
  readonly network: NetworkClientState | null;
}

/** PendingCompleteTxn. */
export interface PendingCompletion {
  readonly transactionalId: string;
  readonly coordinatorEpoch: LeaderEpoch;
  readonly transit: Transit;
}

export interface MarkerQueue {
  readonly waiting: readonly Marker[];
  /** One request at a time is under way to a broker. */
  readonly sent: readonly Marker[];
}

export interface Marker {
  readonly transactionalId: string;
  /** Of `__transaction_state`. */
  readonly partition: PartitionId;
  readonly coordinatorEpoch: LeaderEpoch;
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly result: EndTxnResult;
  readonly partitions: readonly TopicPartition[];
}

/** A request for markers: they are written for one producer after the other, and it is answered when the last is committed. */
export interface MarkerRequest {
  readonly waitingCount: number;
  readonly results: readonly WriteTxnMarkersResponseWritableTxnMarkerResult[];
}

/**
 * Before the first batch of a transaction is written to a partition its leader asks the coordinator whether the partition belongs to it, as a late batch would
 * otherwise open a transaction that nobody ends (AddPartitionsToTxnManager, KIP-890). Whoever is asked for a second time has it in the log.
 */
export interface PendingVerification {
  readonly requestId: number;
  readonly frame: RequestFrameOf<'Produce'>;
  readonly producerId: number;
  readonly partitions: readonly TopicPartition[];
  /** Partitions that got a marker of this producer meanwhile: what was verified has ended. */
  readonly ended: readonly string[];
}

export type VerificationNetwork = NetworkClientState | null;
