import type { BrokerId, PartitionId, LeaderEpoch, Offset } from '../../kernel/units.ts';
import type { InclusiveRange } from '../../protocol/offset-ranges.ts';
import type { AssignedMember } from '../groups/trace.ts';
import type { RecordState, RecordHolder, RecordStateCause } from './share-partition.ts';

interface OnShareGroup {
  readonly brokerId: BrokerId;
  readonly groupId: string;
}

export interface OnSharePartition extends OnShareGroup {
  readonly topic: string;
  readonly partition: PartitionId;
  readonly leaderEpoch: LeaderEpoch;
}

interface TracedRecords extends InclusiveRange {
  readonly state: RecordState;
  readonly deliveryCount: number;
}

/** The trace events of share groups on brokers. */
export type ShareTrace =
  | (OnShareGroup & RecordHolder & { readonly type: 'ShareMemberJoined' })
  | (OnShareGroup & RecordHolder & { readonly type: 'ShareMemberRemoved'; readonly reason: 'left' | 'sessionExpired' })
  | (OnShareGroup & {
      readonly type: 'ShareGroupAssigned';
      readonly groupEpoch: number;
      readonly assignment: readonly AssignedMember[];
    })
  /** The share coordinator created, replaced or deleted the state. With -1, `share.auto.offset.reset` chooses the start. */
  | (OnSharePartition & { readonly type: 'ShareStateReset'; readonly startOffset: Offset })
  /** The leader read the state from the share coordinator. Locks are not stored, so no record is acquired. */
  | (OnSharePartition & {
      readonly type: 'SharePartitionLoaded';
      readonly startOffset: Offset;
      readonly records: readonly TracedRecords[];
    })
  | (OnSharePartition & {
      readonly type: 'SharePartitionUnloaded';
      readonly reason: 'notLeader' | 'fenced' | 'noSessions';
    })
  /** Records changed their state, or their lock was renewed. The member is the one that holds or held them, if any. */
  | (OnSharePartition &
      TracedRecords &
      RecordHolder & {
        readonly type: 'ShareRecordsChanged';
        readonly cause: RecordStateCause;
        /** The duration of the lock, or 0 if the records are not acquired. */
        readonly lockMs: number;
      })
  | (OnSharePartition & { readonly type: 'ShareStartOffsetMoved'; readonly startOffset: Offset });
