import { assignFields, type Mutable } from '../../../kernel/mutable.ts';
import { type TransitionTable, applyTransition } from '../../../kernel/transition-table.ts';
import { type InstantUs, msToUs } from '../../../kernel/units.ts';
import type { JoinGroupResponse } from '../../../protocol/generated/join-group-response.ts';
import { newCoordinatorLookup, type CoordinatorLookup } from './coordinator-lookup.ts';
import type { GroupSettings } from './consumer-settings.ts';
import type { ConsumedPartition, ConsumerState, Work } from './consumer-state.ts';
import { NEW_CONSUMER_MEMBERSHIP, type ConsumerMembership } from './consumer-membership-state.ts';
import { partitionName, type TopicPartition } from '../../../kernel/partition-name.ts';

/** The states of AbstractCoordinator.MemberState. */
export type MemberState = 'UNJOINED' | 'PREPARING_REBALANCE' | 'COMPLETING_REBALANCE' | 'STABLE';

export const MEMBER_TRANSITIONS: TransitionTable<MemberState> = {
  initial: 'UNJOINED',
  states: {
    UNJOINED: { on: { PREPARING_REBALANCE: 'PREPARING_REBALANCE', UNJOINED: 'UNJOINED' } },
    PREPARING_REBALANCE: {
      on: {
        COMPLETING_REBALANCE: 'COMPLETING_REBALANCE',
        PREPARING_REBALANCE: 'PREPARING_REBALANCE',
        UNJOINED: 'UNJOINED',
      },
    },
    COMPLETING_REBALANCE: {
      on: { STABLE: 'STABLE', PREPARING_REBALANCE: 'PREPARING_REBALANCE', UNJOINED: 'UNJOINED' },
    },
    STABLE: { on: { PREPARING_REBALANCE: 'PREPARING_REBALANCE', UNJOINED: 'UNJOINED' } },
  },
};

/** A member's current generation (AbstractCoordinator.Generation). */
export interface Generation {
  /** This is -1 outside a generation. */
  readonly id: number;
  /** This is empty until the coordinator issues an id. */
  readonly memberId: string;
  /** The assignor that the members agreed on. */
  readonly protocol: string | null;
}

export const NO_GENERATION: Generation = { id: -1, memberId: '', protocol: null };

/** The member's progress in a rebalance. `rejoinReason` determines whether one is needed. */
export type RebalanceStep =
  | { readonly type: 'idle' }
  /** Committing offsets before the partitions in `revoking` are revoked, for no longer than `untilUs`. */
  | {
      readonly type: 'committing';
      readonly state: 'toSend' | 'sent' | 'done';
      readonly untilUs: InstantUs;
      readonly revoking: readonly string[];
    }
  /** Ready to send JoinGroup. */
  | { readonly type: 'prepared' }
  | { readonly type: 'joining' }
  /** The JoinGroup response is waiting for the next poll(). */
  | { readonly type: 'answered'; readonly response: JoinGroupResponse }
  /** The leader is waiting for the metadata of all subscribed topics. */
  | { readonly type: 'assigning'; readonly response: JoinGroupResponse }
  | { readonly type: 'syncing' }
  /** The SyncGroup assignment is waiting for the next poll(). */
  | { readonly type: 'synced'; readonly assignment: Uint8Array };

export interface Heartbeats {
  readonly nextUs: InstantUs;
  /** The coordinator is considered lost if it has not responded by this time. */
  readonly sessionEndUs: InstantUs;
  readonly failures: number;
}

/** An offset commit in flight. */
export interface Commit {
  readonly tag: string;
  readonly generation: Generation;
  readonly offsets: readonly CommittedOffset[];
  /**
   * The trigger: the auto-commit interval, a rebalance, or the application's commitSync() or close(). The application no
   * longer waits for an `abandoned` commit, which can still succeed.
   */
  /** Nothing waits for an `abandoned` commit, which may also come from commitAsync(). */
  readonly by: 'interval' | 'rebalance' | 'application' | 'abandoned';
}

export interface CommittedOffset extends TopicPartition {
  readonly offset: number;
  readonly leaderEpoch: number;
}

/** A consumer's own view of its group membership (AbstractCoordinator, ConsumerCoordinator). */
export interface GroupMember {
  readonly settings: GroupSettings;
  readonly coordinator: CoordinatorLookup;
  readonly state: MemberState;
  readonly generation: Generation;
  readonly isLeader: boolean;
  /** The reason why the member must join or rejoin, or null. */
  readonly rejoinReason: string | null;
  readonly step: RebalanceStep;
  /** The end of the backoff after a failure. */
  readonly notBeforeUs: InstantUs;
  readonly heartbeats: Heartbeats;
  readonly nextAutoCommitUs: InstantUs;
  readonly commits: readonly Commit[];
  /** The last assignment, which the sticky assignor remembers. */
  readonly lastAssignment: { readonly generation: number; readonly partitions: readonly TopicPartition[] } | null;
  /** On the leader, the partition counts that the assignment was based on. */
  readonly assignedCounts: readonly (readonly [topic: string, partitionCount: number])[] | null;
  /** The consumer protocol (KIP-848) state, or null for the classic protocol. */
  readonly next: ConsumerMembership | null;
}

export function newGroupMember(settings: GroupSettings): GroupMember {
  return {
    settings,
    coordinator: newCoordinatorLookup(settings.groupId),
    state: MEMBER_TRANSITIONS.initial,
    generation: NO_GENERATION,
    isLeader: false,
    rejoinReason: settings.groupProtocol === 'consumer' || settings.isManual ? null : '',
    step: { type: 'idle' },
    notBeforeUs: 0,
    heartbeats: { nextUs: Infinity, sessionEndUs: Infinity, failures: 0 },
    nextAutoCommitUs: settings.isManual ? 0 : Infinity,
    commits: [],
    lastAssignment: null,
    assignedCounts: null,
    next: settings.groupProtocol === 'consumer' && !settings.isManual ? NEW_CONSUMER_MEMBERSHIP : null,
  };
}

/** The working state of a consumer that has a group. */
export interface MemberWork extends Work {
  readonly state: Work['state'] & { group: GroupMember };
}

export function isMember(work: Work): work is MemberWork {
  return work.state.group !== null;
}

export function changeMember(work: MemberWork, fields: Partial<GroupMember>): void {
  work.state.group = assignFields(copyMember(work.state.group), fields);
}

function copyMember(member: GroupMember): Mutable<GroupMember> {
  return {
    settings: member.settings,
    coordinator: member.coordinator,
    state: member.state,
    generation: member.generation,
    isLeader: member.isLeader,
    rejoinReason: member.rejoinReason,
    step: member.step,
    notBeforeUs: member.notBeforeUs,
    heartbeats: member.heartbeats,
    nextAutoCommitUs: member.nextAutoCommitUs,
    commits: member.commits,
    lastAssignment: member.lastAssignment,
    assignedCounts: member.assignedCounts,
    next: member.next,
  };
}

export function transitionMemberTo(work: MemberWork, state: MemberState): void {
  changeMember(work, { state: applyTransition(MEMBER_TRANSITIONS, work.state.group.state, state) });
}

/** Returns whether the member has joined and must send heartbeats. */
export function hasJoined({ state }: GroupMember): boolean {
  return state === 'STABLE' || state === 'COMPLETING_REBALANCE';
}

/**
 * Returns whether a partition is neither fetched nor returned by poll(). Besides pause(), the commit before its
 * revocation causes that, because the next owner would read the records again (SubscriptionState.markPendingRevocation).
 */
export function isWithheld({ group }: Pick<ConsumerState, 'group'>, part: ConsumedPartition): boolean {
  if (part.paused) return true;
  return group?.step.type === 'committing' && group.step.revoking.includes(partitionName(part.topic, part.partition));
}

export function isSameGeneration(a: Generation, b: Generation): boolean {
  return a.id === b.id && a.memberId === b.memberId && a.protocol === b.protocol;
}

/** Returns the deadline for the application's next poll(). */
export function pollEndUs({ state }: MemberWork): InstantUs {
  const { application, group } = state;
  return application.status === 'polling' ? Infinity : application.sinceUs + msToUs(group.settings.maxPollIntervalMs);
}
