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
  /** A cooperative member has revoked partitions, which can now be reassigned (KIP-429). */
  | 'partitionsRevoked'
  | 'memberLeft'
  | 'sessionExpired'
  | 'syncExpired'
  | 'assignmentNotStored'
  | 'overCapacity';

/** A member and its newly assigned partitions. */
export interface AssignedMember {
  readonly memberId: string;
  readonly clientId: string;
  /** The partitions, such as `orders-0`. The list may be empty. */
  readonly partitions: readonly string[];
}

/**
 * The trace events of the group coordinator. `clientId` is the machine of a simulated member, whatever its `client.id`, and
 * the `client.id` of a real one.
 */
export type GroupTrace =
  /**
   * All members must rejoin. `memberId` and `clientId` identify the trigger; both are needed because a static member's
   * id does not name its client.
   */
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
  /** The join phase is complete, and the leader must compute the assignment. */
  | (OnGroup & {
      readonly type: 'GroupGenerationStarted';
      readonly generationId: number;
      readonly protocolName: string;
      readonly leaderId: string;
      readonly leaderClientId: string;
      readonly members: readonly string[];
    })
  /** The leader's assignment was committed and sent to the members. */
  | (OnGroup & {
      readonly type: 'GroupAssigned';
      readonly generationId: number;
      readonly assignment: readonly AssignedMember[];
    })
  /** A new coordinator loaded the group from the log. `offsets` is keyed by `topic-partition`. */
  | (OnGroup & {
      readonly type: 'GroupLoaded';
      readonly generationId: number;
      readonly memberCount: number;
      readonly offsets: Readonly<Record<string, Offset>>;
    })
  /** The first member joined a group that uses the consumer protocol (KIP-848). */
  | (OnGroup & { readonly type: 'ConsumerGroupCreated' })
  /** The group changed its protocol and kept its offsets. If it had no members, its generations start again. */
  | (OnGroup & {
      readonly type: 'GroupConverted';
      readonly protocol: 'classic' | 'consumer';
      readonly memberCount: number;
    })
  /** The coordinator computed a new target assignment, which each member reconciles independently. */
  | (OnGroup & {
      readonly type: 'GroupTargetAssigned';
      readonly groupEpoch: number;
      readonly assignor: string;
      readonly assignment: readonly AssignedMember[];
    })
  /**
   * A member moved towards its target. It owns `partitions` and must still revoke `revoking`. With the member epoch -2,
   * a static member has left, and thereby released what it was revoking.
   */
  | (OnGroup & {
      readonly type: 'GroupMemberReconciled';
      readonly memberId: string;
      /** Only a static member has this id, which outlasts its member id and client id. */
      readonly instanceId: string | null;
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
      /** This is empty for a commit from outside the group and for a transactional commit. */
      readonly memberId: string;
      /** The generation, or the member epoch under KIP-848. It is -1 without a member. */
      readonly generationId: number;
      readonly offsets: readonly { readonly topic: string; readonly partition: PartitionId; readonly offset: Offset }[];
    })
  | (OnGroup & {
      readonly type: 'OffsetsRemoved';
      readonly reason: 'expired' | 'deleted' | 'topicDeleted';
      readonly partitions: readonly string[];
    });
