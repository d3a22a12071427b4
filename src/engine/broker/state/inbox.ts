import type { LeaderEpoch, Offset, PartitionId } from '../../kernel/units.ts';
import type { ErrorName } from '../../protocol/errors.ts';
import type { GroupWrite } from './group-writes.ts';
import type { TransactionWrite } from '../transactions/transaction-writes.ts';
import type { CoordinatorTopic } from '../metadata/internal-topics.ts';

/**
 * What coordinators have yet to hear, as plain data in `BrokerState.coordinatorInbox`. Whoever changes a log or a role leaves a note here, and
 * `stepBroker` hands the notes out at the end of its step; so nobody below calls a coordinator.
 */
export type CoordinatorNews =
  /** Records that a coordinator wrote are committed, or are not going to be for it. */
  | {
      readonly type: 'appended';
      readonly write: CoordinatorWrite;
      readonly results: readonly CoordinatorAppendResult[];
    }
  /** This broker leads a partition of a coordinator's topic from now on, or does no more (`leaderEpoch` null: the topic is being deleted). */
  | {
      readonly type: 'elected';
      readonly topic: CoordinatorTopic;
      readonly partition: PartitionId;
      readonly leaderEpoch: LeaderEpoch;
    }
  | {
      readonly type: 'resigned';
      readonly topic: CoordinatorTopic;
      readonly partition: PartitionId;
      readonly leaderEpoch: LeaderEpoch | null;
    }
  /** The controller has said that these partitions are being deleted. */
  | {
      readonly type: 'partitionsDeleted';
      readonly partitions: readonly { readonly topic: string; readonly partition: PartitionId }[];
    };

/** For what something was written: the coordinator finds here all it needs to go on. */
export type CoordinatorWrite =
  | { readonly coordinator: 'group'; readonly write: GroupWrite }
  | { readonly coordinator: 'transaction'; readonly write: TransactionWrite };

export interface CoordinatorAppendResult {
  readonly topic: string;
  readonly partition: PartitionId;
  readonly error: ErrorName;
  /** Of the batch in the log, -1 when it was refused. */
  readonly baseOffset: Offset;
}

/** GroupMetadataManager's ownedPartitions, loadingPartitions and epochForPartitionId in one; TransactionStateManager has its like. */
export interface CoordinatorPartition {
  readonly key: string;
  readonly topic: CoordinatorTopic;
  readonly partition: PartitionId;
  /** The leader epoch of the latest election or resignation; older news are out of date. */
  readonly coordinatorEpoch: LeaderEpoch;
  readonly state: CoordinatorPartitionState;
}

/** What this broker is to one partition of a coordinator's topic: groups or transactional ids that are kept there are its own only when `Loaded`. */
export type CoordinatorPartitionState = 'Resigned' | 'Loading' | 'Loaded';
