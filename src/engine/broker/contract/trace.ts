import type { EndTxnResult } from '../../protocol/control-batch.ts';
import type { DiskError } from '../../kernel/system.ts';
import type {
  BrokerEpoch,
  BrokerId,
  ControllerEpoch,
  LeaderEpoch,
  Offset,
  PartitionEpoch,
  PartitionId,
} from '../../kernel/units.ts';
import type { DeletionReason } from '../../log/retention.ts';
import type { TruncationCause } from '../../log/recovery.ts';
import type { CoordinatorTrace } from './coordinator-trace.ts';
import type { GroupTrace } from '../groups/trace.ts';
import type { TransactionTrace } from '../transactions/trace.ts';
import type { ShareTrace } from '../shares/trace.ts';
import type { NetworkTrace } from '../../network-client/contract.ts';
import type { QuotaKind } from '../../metadata/client-quotas.ts';

interface OnReplica {
  readonly brokerId: BrokerId;
  readonly topic: string;
  readonly partition: PartitionId;
}

/** The trace events of a broker and its process. */
export type BrokerTrace =
  | CoordinatorTrace
  | GroupTrace
  | ShareTrace
  | TransactionTrace
  | NetworkTrace
  /** A follower's request got no response. `wasConnected` is false if the connection could not be opened. */
  | {
      readonly type: 'ReplicaFetchFailed';
      readonly brokerId: BrokerId;
      readonly leader: BrokerId;
      readonly peer: string;
      readonly port: number;
      readonly wasConnected: boolean;
    }
  /** A Produce request with acks=0 failed for this partition, so the broker closes the connection. */
  | (OnReplica & { readonly type: 'ProduceConnectionClosed'; readonly error: string; readonly from: string })
  | {
      readonly type: 'BrokerStarting';
      readonly brokerId: BrokerId;
      readonly cleanShutdownFound: boolean;
      readonly logCount: number;
    }
  | { readonly type: 'BrokerRegistered'; readonly brokerId: BrokerId; readonly brokerEpoch: BrokerEpoch }
  | { readonly type: 'ZooKeeperSessionLost'; readonly brokerId: BrokerId; readonly state: 'disconnected' | 'expired' }
  | { readonly type: 'ZooKeeperSessionBack'; readonly brokerId: BrokerId; readonly state: 'established' | 'connected' }
  | { readonly type: 'ControlledShutdownStarted'; readonly brokerId: BrokerId }
  /**
   * An I/O error took a log dir and its replicas offline (LogDirFailureChannel). The broker halts if no log dir is
   * left.
   */
  /**
   * `reason` names the failed file or describes the corruption, and `partitions` lists the hosted replicas that went
   * offline.
   */
  | {
      readonly type: 'LogDirFailed';
      readonly brokerId: BrokerId;
      readonly dir: string;
      readonly error: DiskError | 'IOException';
      readonly reason: string;
      readonly partitions: readonly string[];
    }
  | { readonly type: 'BrokerStopped'; readonly brokerId: BrokerId; readonly clean: boolean }
  | (OnReplica & {
      readonly type: 'LogRecovered';
      readonly logEndOffset: Offset;
      readonly discardedBytes: number;
      /** The base offsets of the segments that were scanned and reindexed. */
      readonly segments: readonly Offset[];
      /** The end offsets of the scanned segments that end before the next one begins, if there are any. */
      readonly gapStarts?: readonly Offset[];
      /** The reason why the first invalid batch was discarded, or `none`. */
      readonly cutReason: TruncationCause | 'none';
      /** The index errors that caused segments to be scanned. */
      readonly indexProblems: readonly string[];
    })
  | (OnReplica & {
      readonly type: 'BecameLeader';
      /** The topic id in base64, as Kafka prints it. A recreated topic has a new id. */
      readonly topicId: string;
      readonly leaderEpoch: LeaderEpoch;
      readonly isr: readonly BrokerId[];
      readonly logEndOffset: Offset;
      readonly highWatermark: Offset;
    })
  | (OnReplica & {
      readonly type: 'BecameFollower';
      readonly topicId: string;
      readonly leader: BrokerId;
      readonly leaderEpoch: LeaderEpoch;
      readonly logEndOffset: Offset;
    })
  | (OnReplica & { readonly type: 'ReplicaStopped'; readonly deleted: boolean })
  | (OnReplica & {
      readonly type: 'RecordsAppended';
      readonly role: 'leader' | 'follower';
      readonly leaderEpoch: LeaderEpoch;
      readonly baseOffset: Offset;
      readonly logEndOffset: Offset;
      readonly sizeBytes: number;
      readonly batchCrc: number;
      /** The CRC as received. It changes if the leader recompresses the batch or sets its timestamp. */
      readonly sentCrc: number;
      /** The batch's producer, or null if it is not idempotent. */
      readonly producer: BatchProducer | null;
    })
  | (OnReplica & { readonly type: 'SegmentRolled'; readonly baseOffset: Offset })
  /** Retention deleted segments, oldest first. Their files are removed after `file.delete.delay.ms`. */
  | (OnReplica & {
      readonly type: 'SegmentsDeleted';
      readonly reason: DeletionReason;
      readonly baseOffsets: readonly Offset[];
      readonly logStartOffset: Offset;
    })
  /** The log start offset advanced, because a client deleted records or to match the leader. */
  | (OnReplica & {
      readonly type: 'LogStartOffsetIncremented';
      readonly logStartOffset: Offset;
      readonly reason: 'clientRecordDeletion' | 'leaderOffsetIncremented';
    })
  | (OnReplica & {
      readonly type: 'LogCleaningStarted';
      readonly firstDirtyOffset: Offset;
      readonly firstUncleanableOffset: Offset;
    })
  /**
   * The cleaner finished a log. The event has the record and byte counts and the segment base offsets before and after.
   */
  | (OnReplica & {
      readonly type: 'LogCleaned';
      /** The log is clean below this offset. */
      readonly endOffset: Offset;
      readonly records: number;
      readonly kept: number;
      readonly tombstones: number;
      readonly bytesBefore: number;
      readonly bytesAfter: number;
      readonly segments: readonly Offset[];
      readonly cleanedSegments: readonly Offset[];
    })
  | (OnReplica & { readonly type: 'LogCleaningAborted' })
  /** The log has an unreadable batch and is not cleaned until a restart. */
  | (OnReplica & { readonly type: 'LogUncleanable' })
  | (OnReplica & {
      readonly type: 'HighWatermarkAdvanced';
      readonly role: 'leader' | 'follower';
      readonly leaderEpoch: LeaderEpoch;
      readonly highWatermark: Offset;
      readonly previous: Offset;
    })
  | (OnReplica & {
      readonly type: 'LogTruncated';
      readonly from: Offset;
      readonly to: Offset;
      readonly leaderEpoch: LeaderEpoch;
      readonly reason: 'divergingEpoch' | 'highWatermark' | 'outOfRange';
    })
  | (OnReplica & {
      readonly type: 'IsrChangeRequested';
      readonly leaderEpoch: LeaderEpoch;
      readonly isr: readonly BrokerId[];
      readonly change: 'shrink' | 'expand';
      readonly replicas: readonly BrokerId[];
    })
  | (OnReplica & { readonly type: 'IsrChangeRefused'; readonly error: string })
  | (OnReplica & {
      readonly type: 'IsrShrunk';
      readonly isr: readonly BrokerId[];
      readonly removed: readonly BrokerId[];
      readonly leaderEpoch: LeaderEpoch;
      readonly partitionEpoch: PartitionEpoch;
    })
  | (OnReplica & {
      readonly type: 'IsrExpanded';
      readonly isr: readonly BrokerId[];
      readonly added: readonly BrokerId[];
      readonly leaderEpoch: LeaderEpoch;
      readonly partitionEpoch: PartitionEpoch;
    })
  /** The broker applied config changes, written as `retention.ms=60000` when set and `-retention.ms` when removed. */
  /** Dynamic broker configs apply to the entire cluster (`forAll`) or to this broker alone. */
  | {
      readonly type: 'BrokerConfigChanged';
      readonly brokerId: BrokerId;
      readonly forAll: boolean;
      readonly changes: readonly string[];
    }
  | {
      readonly type: 'TopicConfigChanged';
      readonly brokerId: BrokerId;
      readonly topic: string;
      readonly changes: readonly string[];
    }
  /** The broker applied a client quota. A null `clientId` means the default, and a null quota that it was removed. */
  | {
      readonly type: 'ClientQuotaChanged';
      readonly brokerId: BrokerId;
      readonly clientId: string | null;
      readonly kind: QuotaKind;
      readonly quotaBytesPerSecond: number | null;
    }
  /** A request took its `client.id` over the quota, so the connection is muted. `from` names the client's machine. */
  | {
      readonly type: 'ClientThrottled';
      readonly brokerId: BrokerId;
      readonly from: string;
      readonly clientId: string;
      readonly kind: QuotaKind;
      readonly throttleTimeMs: number;
      readonly bytesPerSecond: number;
      readonly quotaBytesPerSecond: number;
    }
  /** A partition-level error was returned to a client or follower. */
  | (OnReplica & {
      readonly type: 'RequestRefused';
      readonly api: 'Produce' | 'Fetch' | 'ListOffsets' | 'OffsetForLeaderEpoch' | 'DeleteRecords';
      readonly error: string;
      readonly from: string;
    })
  /** A control request was rejected because its controller epoch or broker epoch is stale. */
  | {
      readonly type: 'ControlRequestRefused';
      readonly brokerId: BrokerId;
      readonly api: 'LeaderAndIsr' | 'UpdateMetadata' | 'StopReplica';
      readonly error: 'STALE_CONTROLLER_EPOCH' | 'STALE_BROKER_EPOCH';
      readonly controllerId: BrokerId;
      readonly controllerEpoch: ControllerEpoch;
      readonly latestControllerEpoch: ControllerEpoch;
    }
  | { readonly type: 'HighWatermarksCheckpointed'; readonly brokerId: BrokerId };

/** The producer fields of a batch header. */
export interface BatchProducer {
  readonly producerId: number;
  readonly producerEpoch: number;
  /** This is -1 for a marker. */
  readonly baseSequence: number;
  readonly isTransactional: boolean;
  /** The transaction result if the batch is a marker, and otherwise null. */
  readonly marker: EndTxnResult | null;
}
