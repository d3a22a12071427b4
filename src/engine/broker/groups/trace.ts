import type { BrokerId, Offset, PartitionId } from '../../kernel/units.ts';
import type { ConsumerMemberState } from './consumer-group.ts';

interface OnGroup {
  readonly brokerId: BrokerId;
  readonly groupId: string;
}

export type RebalanceReason =
  | 'memberJoined'
  | 'memberRejoined'
  | 'leaderRejoined'
  | 'protocolsChanged'
  /** A cooperative member has given up what others shall have, which can be handed out now (KIP-429). */
  | 'partitionsRevoked'
  | 'memberLeft'
  | 'sessionExpired'
  | 'syncExpired'
  | 'assignmentNotStored'
  | 'overCapacity';

/** Who owns what from now on. */
export interface AssignedMember {
  readonly memberId: string;
  readonly clientId: string;
  /** `orders-0`; empty for whoever got none. */
  readonly partitions: readonly string[];
}

/** What happens to a group, as its coordinator sees it. */
export type GroupTrace =
  /** All members have to join again. `memberId` and `clientId`: because of whom; a static member's id says nothing of its client. */
  | (OnGroup & {
      readonly type: 'GroupRebalanceStarted';
      readonly generationId: number;
      readonly reason: RebalanceReason;
      readonly memberId: string;
      readonly clientId: string;
    })
  | (OnGroup & { readonly type: 'GroupMemberAdded'; readonly memberId: string; readonly clientId: string })
  | (OnGroup & {
      readonly type: 'GroupMemberRemoved';
      readonly memberId: string;
      readonly clientId: string;
      readonly reason: 'left' | 'sessionExpired' | 'joinExpired' | 'syncExpired' | 'revocationExpired';
    })
  /** All are back: the leader is asked to assign. */
  | (OnGroup & {
      readonly type: 'GroupGenerationStarted';
      readonly generationId: number;
      readonly protocolName: string;
      readonly leaderId: string;
      readonly leaderClientId: string;
      readonly members: readonly string[];
    })
  /** The leader's assignment is committed and told to everybody. */
  | (OnGroup & {
      readonly type: 'GroupAssigned';
      readonly generationId: number;
      readonly assignment: readonly AssignedMember[];
    })
  /** A new coordinator has the group as the log told it; `offsets` by `topic-partition`. */
  | (OnGroup & {
      readonly type: 'GroupLoaded';
      readonly generationId: number;
      readonly memberCount: number;
      readonly offsets: Readonly<Record<string, Offset>>;
    })
  /** The first member of a group of the next generation protocol (KIP-848) has come. */
  | (OnGroup & { readonly type: 'ConsumerGroupCreated' })
  /** The coordinator itself has assigned anew; each member comes to it by itself. */
  | (OnGroup & {
      readonly type: 'GroupTargetAssigned';
      readonly groupEpoch: number;
      readonly assignor: string;
      readonly assignment: readonly AssignedMember[];
    })
  /** A member has gone a step towards its target: it has `partitions` now, and has yet to give up `revoking`. */
  | (OnGroup & {
      readonly type: 'GroupMemberReconciled';
      readonly memberId: string;
      readonly clientId: string;
      readonly memberEpoch: number;
      readonly state: ConsumerMemberState;
      readonly partitions: readonly string[];
      readonly revoking: readonly string[];
    })
  /** The last member is gone; the group keeps its offsets. */
  | (OnGroup & { readonly type: 'GroupEmptied'; readonly generationId: number })
  | (OnGroup & { readonly type: 'GroupDeleted' })
  | (OnGroup & {
      readonly type: 'OffsetsCommitted';
      /** Empty for a commit from outside the group, and for one that counts with its transaction. */
      readonly memberId: string;
      /** Of a member of the next generation protocol its epoch; -1 without a member. */
      readonly generationId: number;
      readonly offsets: readonly { readonly topic: string; readonly partition: PartitionId; readonly offset: Offset }[];
    })
  | (OnGroup & {
      readonly type: 'OffsetsRemoved';
      readonly reason: 'expired' | 'deleted' | 'topicDeleted';
      readonly partitions: readonly string[];
    });
