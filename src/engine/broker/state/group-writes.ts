import type { CommittedOffset, MemberProtocol, ParkedRequest, Group } from '../groups/group.ts';
import type { ConsumerGroupHeartbeatResponse } from '../../protocol/generated/consumer-group-heartbeat-response.ts';
import type { Uuid } from '../../kernel/units.ts';
import type { HeartbeatResponse } from '../../protocol/generated/heartbeat-response.ts';
import type { JoinGroupResponse } from '../../protocol/generated/join-group-response.ts';
import type { LeaveGroupResponse } from '../../protocol/generated/leave-group-response.ts';
import type { SyncGroupResponse } from '../../protocol/generated/sync-group-response.ts';

/** The context that the group coordinator needs to continue after a write to `__consumer_offsets`. */
export type GroupWrite =
  /** The leader's assignment, which is sent to all members once it is committed. */
  | {
      readonly type: 'assignment';
      readonly groupId: string;
      readonly generationId: number;
      readonly memberId: string;
      readonly assignment: readonly Assignment[];
    }
  /** The group after its last member left. No request waits for this write. */
  | { readonly type: 'emptyGroup'; readonly groupId: string }
  | { readonly type: 'staticMember'; readonly groupId: string; readonly replaced: ReplacedMember }
  | { readonly type: 'offsets'; readonly commit: OffsetWrite }
  | { readonly type: 'consumerGroup'; readonly write: ConsumerGroupWrite };

export interface Assignment {
  readonly memberId: string;
  readonly assignment: Uint8Array;
}

/** A static member that rejoined under a new member id, with its previous settings. */
export interface ReplacedMember {
  readonly request: ParkedRequest;
  readonly groupInstanceId: string;
  readonly oldMemberId: string;
  readonly newMemberId: string;
  readonly protocols: readonly MemberProtocol[];
  readonly rebalanceTimeoutMs: number;
  readonly sessionTimeoutMs: number;
  /** The group's leader before the member rejoined. */
  readonly leaderId: string;
}

export interface OffsetWrite {
  readonly api: 'OffsetCommit' | 'TxnOffsetCommit';
  readonly requestId: number;
  readonly groupId: string;
  readonly memberId: string;
  /** The generation, or the member epoch under KIP-848. It is -1 for a client outside the group. */
  readonly generationId: number;
  /** This is -1 outside a transaction. */
  readonly producerId: number;
  readonly offsets: readonly CommittedOffset[];
  /** The results in request order. The error code is null where it depends on the write. */
  readonly answers: readonly PartitionCommitResult[];
}

export interface PartitionCommitResult {
  readonly topic: string;
  readonly topicId: Uuid;
  readonly partition: number;
  readonly errorCode: number | null;
}

/** The context of a write: the response to send when it completes and the state to restore if it fails. */
export interface ConsumerGroupWrite {
  readonly groupId: string;
  readonly response: ConsumerGroupResponse | null;
  /** This is null if the group did not exist. */
  readonly before: Group | null;
}

/** The response to a request that may change a KIP-848 group. */
export type ConsumerGroupResponse = ParkedRequest &
  (
    | { readonly api: 'ConsumerGroupHeartbeat'; readonly body: ConsumerGroupHeartbeatResponse }
    | { readonly api: 'JoinGroup'; readonly body: JoinGroupResponse }
    | { readonly api: 'SyncGroup'; readonly body: SyncGroupResponse }
    | { readonly api: 'Heartbeat'; readonly body: HeartbeatResponse }
    | { readonly api: 'LeaveGroup'; readonly body: LeaveGroupResponse }
  );
