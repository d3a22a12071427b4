import type { LeaderEpoch, Offset, PartitionId } from '../../kernel/units.ts';
import type { ErrorName } from '../../protocol/errors.ts';
import type { GroupWrite } from './group-writes.ts';
import type { TransactionWrite } from '../transactions/transaction-writes.ts';
import type { CoordinatorTopic } from '../metadata/internal-topics.ts';
import type { PersisterPurpose, StateResult, ShareWrite } from '../shares/share-state.ts';

/**
 * An event queued in `BrokerState.coordinatorInbox`. Code that changes a log or a role queues one, and `stepBroker`
 * delivers them at the end of the step, so lower layers never call a coordinator.
 */
export type CoordinatorEvent =
  /** A coordinator's append was committed or has failed. */
  | {
      readonly type: 'appended';
      readonly write: CoordinatorWrite;
      readonly results: readonly CoordinatorAppendResult[];
    }
  /**
   * This broker gained or lost leadership of a coordinator partition. `leaderEpoch` is null when the topic is being
   * deleted.
   */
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
  /** The calls of a persister operation have their results. */
  | { readonly type: 'persisted'; readonly purpose: PersisterPurpose; readonly results: readonly StateResult[] }
  /** The high watermark or role of a replica changed, on a broker that serves share groups. */
  | { readonly type: 'replicaChanged'; readonly key: string }
  /** The controller reported that these partitions are being deleted. */
  | {
      readonly type: 'partitionsDeleted';
      readonly partitions: readonly { readonly topic: string; readonly partition: PartitionId }[];
    };

/** The context that a coordinator needs to continue after its write completes. */
export type CoordinatorWrite =
  | { readonly coordinator: 'group'; readonly write: GroupWrite }
  | { readonly coordinator: 'transaction'; readonly write: TransactionWrite }
  | { readonly coordinator: 'share'; readonly write: ShareWrite };

export interface CoordinatorAppendResult {
  readonly topic: string;
  readonly partition: PartitionId;
  readonly error: ErrorName;
  /** The base offset of the batch, or -1 if it was rejected. */
  readonly baseOffset: Offset;
}

/**
 * Combines GroupMetadataManager's ownedPartitions, loadingPartitions and epochForPartitionId, and their equivalents in
 * TransactionStateManager.
 */
export interface CoordinatorPartition {
  readonly key: string;
  readonly topic: CoordinatorTopic;
  readonly partition: PartitionId;
  /** The leader epoch of the latest election or resignation. Events with an older epoch are ignored. */
  readonly coordinatorEpoch: LeaderEpoch;
  readonly state: CoordinatorPartitionState;
}

/**
 * This broker's state for a coordinator partition. It serves the partition's groups or transactional ids only when
 * `Loaded`.
 */
export type CoordinatorPartitionState = 'Resigned' | 'Loading' | 'Loaded';
