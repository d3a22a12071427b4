import type { BrokerId, LeaderEpoch, Offset, PartitionId } from '../kernel/units.ts';
import type { InclusiveRange } from '../protocol/offset-ranges.ts';
import type { AcknowledgeType } from '../protocol/share-protocol.ts';
import type { CommandOutput } from './command-result.ts';
import type { TableName } from '../protocol/database-messages.ts';
import type { NetworkTrace } from '../network-client/contract.ts';

/** A consumer's own view of its membership. `generation` is -1 and `memberId` is empty until they are assigned. */
interface ByMember {
  readonly client: string;
  readonly group: string;
  readonly memberId: string;
  readonly generation: number;
}

export interface OneRecord {
  readonly client: string;
  readonly topic: string;
  readonly partition: PartitionId;
  readonly offset: Offset;
  readonly value: string;
}

/** When offsets are committed. `auto` means in poll() if `enable.auto.commit` is on, and otherwise never. */
export type CommitTime = 'auto' | 'beforeProcessing' | 'afterProcessing';

/** Why a member gives up its coordinator. It is `unavailable` if the connection has failed without a request in flight. */
export type CoordinatorLossCause = 'errorResponse' | 'requestFailed' | 'sessionTimeout' | 'unavailable';

/** The trace events of group members. Partitions have names such as `orders-0`. */
export type MemberTrace =
  | ({ readonly type: 'CoordinatorFound'; readonly host: string } & ByMember)
  /** The member has given up its coordinator, and will look it up again. `nodeId` is that of the coordinator's connection. */
  | ({
      readonly type: 'CoordinatorLost';
      readonly host: string;
      readonly port: number;
      readonly nodeId: number;
      readonly groupProtocol: 'classic' | 'consumer';
      readonly cause: CoordinatorLossCause;
      readonly error: string;
    } & ByMember)
  | ({ readonly type: 'GroupJoining'; readonly reason: string } & ByMember)
  | ({
      readonly type: 'GenerationJoined';
      readonly isLeader: boolean;
      readonly protocol: string;
      readonly memberCount: number;
    } & ByMember)
  /** `added` lists the newly assigned partitions. */
  | ({
      readonly type: 'PartitionsAssigned';
      readonly partitions: readonly string[];
      readonly added: readonly string[];
      /** Whether the application traces each processed record. Otherwise records are consumed instantly. */
      readonly works: boolean;
    } & ByMember)
  /** The partitions were revoked in a rebalance. */
  | ({ readonly type: 'PartitionsRevoked'; readonly partitions: readonly string[] } & ByMember)
  /** The partitions were lost with the membership and may already have new owners. */
  | ({ readonly type: 'PartitionsLost'; readonly partitions: readonly string[] } & ByMember)
  /** The coordinator no longer recognizes the member or its generation. */
  | ({ readonly type: 'GenerationLost'; readonly error: string } & ByMember)
  | ({ readonly type: 'GroupLeft'; readonly reason: string } & ByMember)
  | ({
      readonly type: 'PositionsCommitted';
      readonly when: CommitTime;
      readonly offsets: readonly { readonly topic: string; readonly partition: PartitionId; readonly offset: Offset }[];
    } & ByMember)
  | ({ readonly type: 'CommitFailed'; readonly error: string } & ByMember)
  /** poll() threw, and the process exited. */
  | ({ readonly type: 'ConsumerFailed'; readonly error: string; readonly message: string } & ByMember);

export interface ByShareConsumer {
  readonly client: string;
  readonly group: string;
  readonly topic: string;
  readonly partition: PartitionId;
}

/** The trace events of simulated share consumers. */
export type ShareConsumerTrace =
  | (ByShareConsumer & {
      readonly type: 'ShareRecordsReceived';
      readonly ranges: readonly (InclusiveRange & { readonly deliveryCount: number })[];
    })
  /** The application has finished with a record. Only a console consumer reports the complete `record`. */
  | (ByShareConsumer &
      OneRecord & {
        readonly type: 'ShareRecordProcessed';
        readonly deliveryCount: number;
        readonly outcome: 'accept' | 'release' | 'reject';
        readonly record?: ConsumedRecord;
      })
  /** The leader confirmed an acknowledgment, or it failed with `error`. */
  | (ByShareConsumer &
      InclusiveRange & {
        readonly type: 'ShareAcknowledgeCompleted';
        readonly acknowledgeType: AcknowledgeType;
        readonly error: string | null;
      });

/** The steps of a processor's loop. While it is `committing`, its output is written and its input is not committed yet. */
export type ProcessorStep = 'starting' | 'reading' | 'processing' | 'writing' | 'committing' | 'aborting' | 'fenced';

/** The trace events of applications and their database. An order is the text of its record. */
export type ApplicationTrace =
  /** The line runs next. An idle application only waits for new records or orders. */
  | {
      readonly type: 'LineReached';
      readonly client: string;
      readonly line: number;
      readonly order: string | null;
      readonly isIdle: boolean;
    }
  /** `error` is a Java class. An exception that is not caught ends the process. */
  | {
      readonly type: 'ExceptionThrown';
      readonly client: string;
      readonly line: number;
      readonly error: string;
      readonly message: string;
      readonly isCaught: boolean;
    }
  | ({ readonly type: 'RowInserted' } & OrderInTable)
  | ({ readonly type: 'RowDeleted' } & OrderInTable)
  /** The table already had the order, and has a unique index. */
  | ({ readonly type: 'InsertIgnored' } & OrderInTable);

/** The database reports a change once it is committed. `client` is the application that made it. */
interface OrderInTable {
  readonly client: string;
  readonly table: TableName;
  readonly order: string;
}

/** The trace events of producers, consumers, processors and the admin client. `client` is the name of the machine. */
export type ClientTrace =
  | MemberTrace
  | NetworkTrace
  /** A Metadata response had an error for a topic that the client uses. */
  | { readonly type: 'MetadataFailed'; readonly client: string; readonly topic: string; readonly error: string }
  | ShareConsumerTrace
  | ApplicationTrace
  | {
      readonly type: 'ProcessorStepChanged';
      readonly client: string;
      readonly step: ProcessorStep;
      readonly isTransactional: boolean;
      /** The number of records in the current batch. */
      readonly recordCount: number;
      /** The error that ended the batch, or null. */
      readonly error: string | null;
    }
  /** The result of processing a record. It is emitted only by applications that simulate processing. */
  | ({ readonly type: 'RecordProcessed'; readonly commit: CommitTime } & OneRecord)
  | ({ readonly type: 'ProcessingFailed' } & OneRecord)
  | {
      readonly type: 'RecordsAcknowledged';
      readonly client: string;
      readonly topic: string;
      readonly partition: PartitionId;
      readonly acks: -1 | 0 | 1;
      readonly baseOffset: Offset;
      readonly recordCount: number;
      readonly values: readonly string[];
      /** The time from each record's send() until now. Only a workload with `reportsLatency` has it. */
      readonly latenciesMs?: readonly number[];
      /** The broker that responded or, with acks=0, the one that received the request. */
      readonly nodeId: number;
      /** The CRC of the batch as sent. It identifies the batch, because the response has only offsets. */
      readonly sentCrc: number;
      /** Identifies a real idempotent producer's batch, whose retry may have new timestamps and so another CRC. */
      readonly sequence?: { readonly producerId: number; readonly baseSequence: number };
    }
  | {
      readonly type: 'RecordsFailed';
      readonly client: string;
      readonly topic: string;
      readonly partition: PartitionId;
      readonly recordCount: number;
      readonly values: readonly string[];
      readonly error: string;
      readonly message: string;
    }
  | {
      readonly type: 'ProduceRetried';
      readonly client: string;
      readonly topic: string;
      readonly partition: PartitionId;
      readonly error: string;
      readonly attempt: number;
      readonly recordCount: number;
      readonly sentCrc: number;
    }
  /** The constructor of a producer or consumer rejected its configs, and the process exited. */
  | ({ readonly type: 'ClientStartFailed'; readonly client: string } & ClientStartError)
  /** The application replaced its producer to change its configs. */
  | {
      readonly type: 'ProducerReplaced';
      readonly client: string;
      readonly acks: -1 | 0 | 1;
      readonly previousAcks: -1 | 0 | 1;
    }
  /** The broker rejected a batch as too large, so it was split. */
  | {
      readonly type: 'BatchSplit';
      readonly client: string;
      readonly topic: string;
      readonly partition: PartitionId;
      readonly recordCount: number;
      readonly pieceCount: number;
    }
  /** InitProducerId succeeded. `transactionalId` is null for a non-transactional producer. */
  | {
      readonly type: 'ProducerIdAssigned';
      readonly client: string;
      readonly transactionalId: string | null;
      readonly producerId: number;
      readonly producerEpoch: number;
    }
  /** The sequences of these partitions, such as `orders-0`, restart from 0 (KIP-360). */
  | {
      readonly type: 'ProducerEpochBumped';
      readonly client: string;
      readonly producerId: number;
      readonly producerEpoch: number;
      readonly partitions: readonly string[];
    }
  /**
   * A retriable error is a call that timed out after `max.block.ms`. An abortable error requires an abort. After a
   * fatal error, such as fencing, nothing can be sent.
   */
  | {
      readonly type: 'ProducerFailed';
      readonly client: string;
      readonly transactionalId: string | null;
      readonly severity: 'retriable' | 'abortable' | 'fatal';
      readonly error: string;
      readonly message: string;
    }
  /** The transaction's progress as the application sees it. */
  | ({ readonly type: 'TransactionBegun' } & ClientTransaction)
  /** The group coordinator holds the offsets until the transaction ends and applies them only on commit. */
  | {
      readonly type: 'TransactionOffsetsSent';
      readonly client: string;
      readonly transactionalId: string;
      readonly group: string;
      readonly offsets: readonly { readonly topic: string; readonly partition: PartitionId; readonly offset: Offset }[];
    }
  | ({ readonly type: 'TransactionCommitted' } & ClientTransaction)
  | ({ readonly type: 'TransactionAborted' } & ClientTransaction)
  | {
      readonly type: 'RecordsConsumed';
      readonly client: string;
      readonly topic: string;
      readonly partition: PartitionId;
      readonly baseOffset: Offset;
      readonly nextOffset: Offset;
      readonly highWatermark: Offset;
      readonly values: readonly string[];
      readonly isolation: 'read_uncommitted' | 'read_committed';
      /** Only a console consumer reports the complete records. */
      readonly records?: readonly ConsumedRecord[];
      /** Only a group member reports which offsets the values have. */
      readonly ranges?: readonly ConsumedRange[];
    }
  | {
      readonly type: 'PositionReset';
      readonly client: string;
      readonly topic: string;
      readonly partition: PartitionId;
      readonly offset: Offset;
      readonly cause: PositionCause;
      /** The cause in words. */
      readonly reason: string;
    }
  /** The consumer switched to another broker for this partition (KIP-392). `reason` explains the switch. */
  | {
      readonly type: 'ReadReplicaChanged';
      readonly client: string;
      readonly topic: string;
      readonly partition: PartitionId;
      readonly replica: BrokerId;
      readonly reason: 'closest' | 'expired' | 'offsetOutOfRange' | 'unavailable';
    }
  | {
      readonly type: 'FetchFailed';
      readonly client: string;
      readonly topic: string;
      readonly partition: PartitionId;
      readonly error: string;
    }
  | {
      readonly type: 'MetadataUpdated';
      readonly client: string;
      readonly partitions: readonly {
        readonly topic: string;
        readonly partition: PartitionId;
        readonly leader: number;
        readonly leaderEpoch: LeaderEpoch;
      }[];
    }
  | ({ readonly type: 'CommandDone'; readonly client: string; readonly commandId: number } & CommandOutput)
  /** The command failed without effect. The error name and message are those that Kafka's tools print. */
  | {
      readonly type: 'CommandRefused';
      readonly client: string;
      readonly commandId: number;
      readonly error: string;
      readonly message: string;
    };

/** The name and message of the exception that a Java client's constructor throws, or of its cause if it is wrapped. */
export interface ClientStartError {
  readonly error: string;
  readonly message: string;
}

/** Why a consumer's position was set. `seek` names an offset, and `seekToBound` the earliest or latest one. */
export type PositionCause = 'committedOffset' | 'autoOffsetReset' | 'seek' | 'seekToBound' | 'truncation';

/** A transaction as its producer sees it. `partitions` are those added at the coordinator. */
export interface ClientTransaction {
  readonly client: string;
  readonly transactionalId: string;
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly partitions: readonly string[];
}

/** Consecutive records that were written in one leader epoch. */
export interface ConsumedRange {
  readonly from: Offset;
  readonly end: Offset;
  readonly leaderEpoch: LeaderEpoch;
}

export interface ConsumedRecord {
  readonly offset: Offset;
  readonly timestampMs: number;
  readonly timestampType: 'CreateTime' | 'LogAppendTime';
  readonly key: string | null;
  readonly value: string | null;
  readonly headers: readonly { readonly key: string; readonly value: string | null }[];
  /** The exact key and value of an internal topic's record, which are not text. */
  readonly base64?: { readonly key: string | null; readonly value: string | null };
}
