import type { BrokerId, LeaderEpoch, Offset, PartitionId } from '../kernel/units.ts';

/** A consumer as a member of its group, in its own belief: `generation` is -1 and `memberId` empty while it has none. */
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

/** `auto`: in poll(), as `enable.auto.commit` says, or never. */
export type CommitTime = 'auto' | 'beforeProcessing' | 'afterProcessing';

/** What members of groups do and are told; partitions are named as in `orders-0`. */
export type MemberTrace =
  | ({ readonly type: 'CoordinatorFound'; readonly host: string } & ByMember)
  | ({ readonly type: 'GroupJoining'; readonly reason: string } & ByMember)
  | ({
      readonly type: 'GenerationJoined';
      readonly isLeader: boolean;
      readonly protocol: string;
      readonly memberCount: number;
    } & ByMember)
  /** `added` are those that it did not have before. */
  | ({
      readonly type: 'PartitionsAssigned';
      readonly partitions: readonly string[];
      readonly added: readonly string[];
      /** Its application tells of each record that it has worked on; another one is done with all that it is given at once. */
      readonly works: boolean;
    } & ByMember)
  /** Given up as agreed. */
  | ({ readonly type: 'PartitionsRevoked'; readonly partitions: readonly string[] } & ByMember)
  /** Gone with the membership: others may have had them for a while. */
  | ({ readonly type: 'PartitionsLost'; readonly partitions: readonly string[] } & ByMember)
  /** The coordinator knows this member, or its generation, no more. */
  | ({ readonly type: 'GenerationLost'; readonly error: string } & ByMember)
  | ({ readonly type: 'GroupLeft'; readonly reason: string } & ByMember)
  | ({
      readonly type: 'PositionsCommitted';
      readonly when: CommitTime;
      readonly offsets: readonly { readonly topic: string; readonly partition: PartitionId; readonly offset: Offset }[];
    } & ByMember)
  | ({ readonly type: 'CommitFailed'; readonly error: string } & ByMember)
  /** poll() threw, and the program ended. */
  | ({ readonly type: 'ConsumerFailed'; readonly error: string; readonly message: string } & ByMember);

/** Domain events of producers, consumers and the admin client. `client` is the client.id. */
export type ClientTrace =
  | MemberTrace
  /** What the application did with a record that it works on; one that needs no work has no such event. */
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
      /** The broker that answered; with acks=0, the one that was sent to. */
      readonly nodeId: number;
      /** CRC of the batch in the request that was answered: an answer itself names only offsets. */
      readonly sentCrc: number;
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
    }
  /** An application has closed its producer and made another one, with other configs. */
  | { readonly type: 'ProducerReplaced'; readonly client: string }
  /** The broker found a batch too large, and its records go out in pieces. */
  | {
      readonly type: 'BatchSplit';
      readonly client: string;
      readonly topic: string;
      readonly partition: PartitionId;
      readonly recordCount: number;
      readonly pieceCount: number;
    }
  /** InitProducerId was answered. `transactionalId` null: an idempotent producer and no more. */
  | {
      readonly type: 'ProducerIdAssigned';
      readonly client: string;
      readonly transactionalId: string | null;
      readonly producerId: number;
      readonly producerEpoch: number;
    }
  /** Sequences of these partitions (`orders-0`) begin anew (KIP-360). */
  | {
      readonly type: 'ProducerEpochBumped';
      readonly client: string;
      readonly producerId: number;
      readonly producerEpoch: number;
      readonly partitions: readonly string[];
    }
  /**
   * Retriable: a call waited for max.block.ms in vain, and can be made again. Abortable: the transaction has to be aborted. Fatal: nothing can be sent any more, as of a
   * producer that was fenced.
   */
  | {
      readonly type: 'ProducerFailed';
      readonly client: string;
      readonly transactionalId: string | null;
      readonly severity: 'retriable' | 'abortable' | 'fatal';
      readonly error: string;
      readonly message: string;
    }
  /** What the application did, or was told when it was done. */
  | ({ readonly type: 'TransactionBegun' } & ClientTransaction)
  /** The group's coordinator keeps them until the transaction ends: they count with its commit, and never after an abort. */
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
    }
  | {
      readonly type: 'PositionReset';
      readonly client: string;
      readonly topic: string;
      readonly partition: PartitionId;
      readonly offset: Offset;
      readonly reason: string;
    }
  /** KIP-392: from now on this partition is read from another broker. `reason`: why, if it is the leader again. */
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
  | { readonly type: 'CommandDone'; readonly client: string; readonly commandId: number; readonly text: string }
  /** Kafka's error name and message, as its tools print them. Nothing was changed. */
  | {
      readonly type: 'CommandRefused';
      readonly client: string;
      readonly commandId: number;
      readonly error: string;
      readonly message: string;
    };

/** A transaction as its producer sees it; `partitions` are those that the coordinator was told of. */
export interface ClientTransaction {
  readonly client: string;
  readonly transactionalId: string;
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly partitions: readonly string[];
}
