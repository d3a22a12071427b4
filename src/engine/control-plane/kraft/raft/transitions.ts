import { type TransitionTable, applyTransition } from '../../../kernel/transition-table.ts';
import type { RaftRoleName, RaftRoleReason } from '../trace.ts';
import { type ElectionState, writeQuorumState } from './quorum-state-file.ts';
import {
  type RaftRole,
  type RaftFollowerRole,
  type RaftWork,
  NO_NODE,
  traceRaft,
  isRaftVoter,
  leaderRoleOf,
  type ReplicaKey,
  isSameReplica,
  otherVoters,
} from './raft-state.ts';
import { type InstantUs, msToUs, type LeaderEpoch, type Offset } from '../../../kernel/units.ts';
import { assert } from '../../../kernel/assert.ts';
import { assignFields } from '../../../kernel/mutable.ts';
import { emptyMap } from '../../../kernel/persistent-map.ts';
import { respondToRaftFetch, respondToVoterChange } from './fetch-responses.ts';
import { errorCode } from '../../../protocol/errors.ts';

/** The legal changes of role (QuorumState). A replica may also stay unattached or a follower while its epoch rises. */
const RAFT_TRANSITIONS: TransitionTable<RaftRoleName> = {
  initial: 'Unattached',
  states: {
    Unattached: { on: { UNATTACHED: 'Unattached', PROSPECTIVE: 'Prospective', FOLLOWER: 'Follower' } },
    Prospective: { on: { UNATTACHED: 'Unattached', CANDIDATE: 'Candidate', FOLLOWER: 'Follower' } },
    Candidate: { on: { UNATTACHED: 'Unattached', PROSPECTIVE: 'Prospective', LEADER: 'Leader', FOLLOWER: 'Follower' } },
    Leader: { on: { UNATTACHED: 'Unattached', RESIGNED: 'Resigned', FOLLOWER: 'Follower' } },
    Follower: { on: { UNATTACHED: 'Unattached', PROSPECTIVE: 'Prospective', FOLLOWER: 'Follower' } },
    Resigned: { on: { UNATTACHED: 'Unattached', PROSPECTIVE: 'Prospective', FOLLOWER: 'Follower' } },
  },
};

export interface RoleChange extends Partial<ElectionState> {
  readonly role: RaftRole;
  readonly deadlineUs: InstantUs;
  readonly reason: RaftRoleReason;
}

export const NEW_FOLLOWER: RaftFollowerRole = {
  name: 'Follower',
  hasFetched: false,
  leaderResigned: false,
  leaderFailed: false,
  download: null,
};

/** Changes the role. A new epoch forgets the leader and the vote, and any change of the three is stored. */
export function changeRaftRole(work: RaftWork, change: RoleChange): void {
  const { raft } = work;
  const previous = raft.role;
  applyTransition(RAFT_TRANSITIONS, previous.name, change.role.name.toUpperCase());
  const { epoch = raft.epoch } = change;
  assert(epoch >= raft.epoch, 'an epoch that does not decrease');
  const {
    leaderId = epoch === raft.epoch ? raft.leaderId : NO_NODE,
    votedKey = epoch === raft.epoch ? raft.votedKey : null,
  } = change;
  const isDurable = epoch !== raft.epoch || leaderId !== raft.leaderId || votedKey !== raft.votedKey;
  assignFields(raft, {
    role: change.role,
    deadlineUs: change.deadlineUs,
    epoch,
    leaderId,
    votedKey,
    generation: raft.generation + 1,
    busyUntilUs: emptyMap(),
  });
  if (isDurable) writeQuorumState(work);
  traceRaftRole(work, change.reason);
  if (previous.name !== 'Leader') return;
  for (const { requestId } of previous.parkedFetches)
    respondToRaftFetch(work, requestId, { errorCode: errorCode('NOT_LEADER_OR_FOLLOWER') });
  if (previous.voterChange !== null) respondToVoterChange(work, previous.voterChange, 'NOT_LEADER_OR_FOLLOWER');
}

export function traceRaftRole(work: RaftWork, reason: RaftRoleReason): void {
  const { config, role, epoch, leaderId } = work.raft;
  traceRaft(work, {
    type: 'RaftRoleChanged',
    nodeId: config.local.id,
    role: role.name,
    epoch,
    leaderId,
    isVoter: isRaftVoter(work.raft),
    reason,
  });
}

/** Returns the end of an election timeout, which is random between the configured value and twice that. */
export function randomElectionDeadlineUs({ raft, scope }: RaftWork): InstantUs {
  const timeoutMs = Math.max(1, raft.config.electionTimeoutMs);
  return scope.context.nowUs + msToUs(timeoutMs + (scope.context.draw('raft-election') % timeoutMs));
}

export function fetchDeadlineUs({ raft, scope }: RaftWork): InstantUs {
  return scope.context.nowUs + msToUs(raft.config.fetchTimeoutMs);
}

export function followRaftLeader(
  work: RaftWork,
  leader: Pick<ElectionState, 'epoch' | 'leaderId'>,
  reason: RaftRoleReason,
): void {
  changeRaftRole(work, {
    role: NEW_FOLLOWER,
    epoch: leader.epoch,
    leaderId: leader.leaderId,
    deadlineUs: fetchDeadlineUs(work),
    reason,
  });
}

/** Adopts a higher epoch, or the leader of the current one, from a message (KafkaRaftClient.maybeTransition). */
export function adoptLeaderAndEpoch(
  work: RaftWork,
  { leaderId, leaderEpoch: epoch }: { readonly leaderId: number; readonly leaderEpoch: LeaderEpoch },
): void {
  const { raft } = work;
  const namesLeader = leaderId !== NO_NODE && leaderId !== raft.config.local.id;
  if (namesLeader && (epoch > raft.epoch || (epoch === raft.epoch && raft.leaderId === NO_NODE)))
    return followRaftLeader(work, { epoch, leaderId }, 'discovered');
  if (epoch <= raft.epoch) return;
  // An election timer keeps running, so that a candidate with a short log cannot postpone the others' elections forever.
  const hasElectionTimer = raft.role.name !== 'Leader' && raft.role.name !== 'Follower';
  const deadlineUs = hasElectionTimer ? raft.deadlineUs : randomElectionDeadlineUs(work);
  changeRaftRole(work, { role: { name: 'Unattached' }, epoch, deadlineUs, reason: 'discovered' });
}

/** Gives up leadership, and names the other voters as successors, the most up to date first. */
export function resignRaftLeadership(work: RaftWork, reason: RaftRoleReason): void {
  const { replicas } = leaderRoleOf(work.raft);
  const endOffsetOf = (voter: ReplicaKey): Offset =>
    replicas.find((replica) => isSameReplica(voter, replica))?.endOffset ?? -1;
  const successors = otherVoters(work.raft)
    .slice()
    .sort((a, b) => endOffsetOf(b) - endOffsetOf(a) || a.id - b.id);
  const role = { name: 'Resigned', successors, unacknowledged: successors.map(({ id }) => id) } as const;
  changeRaftRole(work, { role, deadlineUs: randomElectionDeadlineUs(work), reason });
}
