import type { CommittedOffset, MemberProtocol, ParkedRequest } from '../groups/group.ts';
import type { ConsumerGroupHeartbeatResponse } from '../../protocol/generated/consumer-group-heartbeat-response.ts';
import type { ConsumerGroup } from '../groups/consumer-group.ts';

/** For what the group coordinator wrote to `__consumer_offsets`; it finds here all that it needs to go on. */
export type GroupWrite =
  /** The leader's assignment: told to all once it is committed. */
  | {
      readonly type: 'assignment';
      readonly groupId: string;
      readonly generationId: number;
      readonly memberId: string;
      readonly assignment: readonly Assignment[];
    }
  /** The group without its last member; nobody waits for it. */
  | { readonly type: 'emptyGroup'; readonly groupId: string }
  | { readonly type: 'staticMember'; readonly groupId: string; readonly replaced: ReplacedMember }
  | { readonly type: 'offsets'; readonly commit: OffsetWrite }
  | { readonly type: 'consumerGroup'; readonly write: ConsumerGroupWrite };

export interface Assignment {
  readonly memberId: string;
  readonly assignment: Uint8Array;
}

/** A static member that came back under a new member id, and how it was before. */
export interface ReplacedMember {
  readonly request: ParkedRequest;
  readonly groupInstanceId: string;
  readonly oldMemberId: string;
  readonly newMemberId: string;
  readonly protocols: readonly MemberProtocol[];
  readonly rebalanceTimeoutMs: number;
  readonly sessionTimeoutMs: number;
  /** The group's leader before it came. */
  readonly leaderId: string;
}

export interface OffsetWrite {
  readonly api: 'OffsetCommit' | 'TxnOffsetCommit';
  readonly requestId: number;
  readonly groupId: string;
  readonly memberId: string;
  /** Of a member of the next generation protocol its epoch; -1 from outside the group. */
  readonly generationId: number;
  /** -1 outside a transaction. */
  readonly producerId: number;
  readonly offsets: readonly CommittedOffset[];
  /** The request's partitions in its order; null where it depends on the write. */
  readonly answers: readonly PartitionAnswer[];
}

export interface PartitionAnswer {
  readonly topic: string;
  readonly partition: number;
  readonly errorCode: number | null;
}

/** For what was written: who gets the answer now, and how the group was before. */
export interface ConsumerGroupWrite {
  readonly groupId: string;
  readonly answer: { readonly requestId: number; readonly body: ConsumerGroupHeartbeatResponse } | null;
  /** Null: there was none. */
  readonly before: ConsumerGroup | null;
}
