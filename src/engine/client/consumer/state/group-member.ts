import type { Chart } from '../../../kernel/chart.ts';
import { stepChart } from '../../../kernel/chart.ts';
import type { InstantUs } from '../../../kernel/units.ts';
import type { JoinGroupResponse } from '../../../protocol/generated/join-group-response.ts';
import type { TopicPartition } from '../../assignors/assignor.ts';
import { worksOnRecords } from './application-state.ts';
import { newCoordinatorLookup, type CoordinatorLookup } from './coordinator-lookup.ts';
import type { GroupSettings } from './consumer-settings.ts';
import type { ConsumerState, Work } from './consumer-state.ts';
import { NEXT_GENERATION, type NextGeneration } from './next-generation-state.ts';

/** AbstractCoordinator.MemberState. */
export type MemberState = 'UNJOINED' | 'PREPARING_REBALANCE' | 'COMPLETING_REBALANCE' | 'STABLE';

export const MEMBER_CHART: Chart<MemberState> = {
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

/** AbstractCoordinator.Generation. */
export interface Generation {
  /** -1: in none. */
  readonly id: number;
  /** Empty until the coordinator has given one. */
  readonly memberId: string;
  /** The assignor that the members agreed on. */
  readonly protocol: string | null;
}

export const NO_GENERATION: Generation = { id: -1, memberId: '', protocol: null };

/** How far this member is with the rebalance that it takes part in; `needed` or not is `rejoinReason`. */
export type RebalanceStep =
  | { readonly type: 'idle' }
  /** What was read is committed before partitions are given up; not waited for longer than until then. */
  | { readonly type: 'committing'; readonly state: 'toSend' | 'sent' | 'done'; readonly untilUs: InstantUs }
  /** Nothing is left to do before JoinGroup. */
  | { readonly type: 'prepared' }
  | { readonly type: 'joining' }
  /** The answer to JoinGroup lies unread until the next poll(). */
  | { readonly type: 'answered'; readonly answer: JoinGroupResponse }
  /** The leader waits until it knows all topics of the group. */
  | { readonly type: 'assigning'; readonly answer: JoinGroupResponse }
  | { readonly type: 'syncing' }
  /** The next poll() takes over what SyncGroup gave. */
  | { readonly type: 'synced'; readonly assignment: Uint8Array };

export interface Heartbeats {
  readonly nextUs: InstantUs;
  /** Without an answer until then the coordinator is given up. */
  readonly sessionEndUs: InstantUs;
  readonly failures: number;
}

/** A commit on its way. */
export interface Commit {
  readonly tag: string;
  readonly generation: Generation;
  readonly offsets: readonly CommittedOffset[];
  /** Who waits for it: nobody, a rebalance, or the application in commitSync() or close(). */
  readonly by: 'interval' | 'rebalance' | 'application';
}

export interface CommittedOffset extends TopicPartition {
  readonly offset: number;
  readonly leaderEpoch: number;
}

/** A consumer as a member of its group, as it believes itself (AbstractCoordinator, ConsumerCoordinator). */
export interface GroupMember {
  readonly settings: GroupSettings;
  readonly coordinator: CoordinatorLookup;
  readonly state: MemberState;
  readonly generation: Generation;
  readonly isLeader: boolean;
  /** Why it has to join (again); null: it has not. */
  readonly rejoinReason: string | null;
  readonly step: RebalanceStep;
  /** After a failure nothing is tried before. */
  readonly notBeforeUs: InstantUs;
  readonly heartbeats: Heartbeats;
  readonly nextAutoCommitUs: InstantUs;
  readonly commits: readonly Commit[];
  /** What it was last given, which the sticky assignor remembers. */
  readonly lastAssignment: { readonly generation: number; readonly partitions: readonly TopicPartition[] } | null;
  /** The leader's: how many partitions the group's topics had when it assigned them. */
  readonly assignedCounts: readonly (readonly [topic: string, partitionCount: number])[] | null;
  /** Of a member by the next generation protocol; null for the classic one. */
  readonly next: NextGeneration | null;
}

export function newGroupMember(settings: GroupSettings): GroupMember {
  return {
    settings,
    coordinator: newCoordinatorLookup(settings.groupId),
    state: MEMBER_CHART.initial,
    generation: NO_GENERATION,
    isLeader: false,
    rejoinReason: settings.groupProtocol === 'consumer' ? null : '',
    step: { type: 'idle' },
    notBeforeUs: 0,
    heartbeats: { nextUs: Infinity, sessionEndUs: Infinity, failures: 0 },
    nextAutoCommitUs: Infinity,
    commits: [],
    lastAssignment: null,
    assignedCounts: null,
    next: settings.groupProtocol === 'consumer' ? NEXT_GENERATION : null,
  };
}

/** A consumer's step while it has a group. */
export interface MemberWork extends Work {
  readonly state: Work['state'] & { group: GroupMember };
}

export function isMember(work: Work): work is MemberWork {
  return work.state.group !== null;
}

export function changeMember(work: MemberWork, fields: Partial<GroupMember>): void {
  work.state.group = { ...work.state.group, ...fields };
}

export function enter(work: MemberWork, state: MemberState): void {
  changeMember(work, { state: stepChart(MEMBER_CHART, work.state.group.state, state) });
}

/** In the group, as far as it knows: heartbeats are due. */
export function hasJoined({ state }: GroupMember): boolean {
  return state === 'STABLE' || state === 'COMPLETING_REBALANCE';
}

/**
 * SubscriptionState.markPendingRevocation: an eager member that commits what it has read, before it gives up all partitions, is given no more records of them. Those
 * would lie behind the commit, and the next owner would read them again. With the next generation protocol reading goes on; only an application that works on its records
 * waits, as its next ones would be a whole poll() behind the commit.
 */
export function isPendingRevocation({ config, group }: Pick<ConsumerState, 'config' | 'group'>): boolean {
  if (group === null || group.step.type !== 'committing') return false;
  return group.next === null ? group.settings.protocol === 'EAGER' : worksOnRecords(config, true);
}

export function isSameGeneration(a: Generation, b: Generation): boolean {
  return a.id === b.id && a.memberId === b.memberId && a.protocol === b.protocol;
}
