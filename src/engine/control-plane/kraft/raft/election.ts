import {
  type RaftWork,
  type NomineeRole,
  votersOf,
  quorumMajority,
  NO_NODE,
  type ReplicaKey,
  availableUs,
  sendRaftRequest,
  type RaftState,
  controllerAddress,
  traceRaft,
  respondWhenDurable,
  isSameReplica,
  type RaftRole,
  otherVoters,
} from './raft-state.ts';
import type { RaftRoleReason } from '../trace.ts';
import { changeRaftRole, randomElectionDeadlineUs, followRaftLeader, adoptLeaderAndEpoch } from './transitions.ts';
import { type InstantUs, type LeaderEpoch, msToUs } from '../../../kernel/units.ts';
import { becomeRaftLeader } from './leader.ts';
import { logEndOf } from './raft-log.ts';
import {
  voteRequestPartitionData,
  type VoteRequest,
  type VoteRequestPartitionData,
} from '../../../protocol/generated/vote-request.ts';
import { METADATA_TOPIC } from '../../../log/file-names.ts';
import { errorCode } from '../../../protocol/errors.ts';
import { required } from '../../../kernel/assert.ts';
import { writeQuorumState } from './quorum-state-file.ts';
import type { VoteResponsePartitionData } from '../../../protocol/generated/vote-response.ts';
import type { BeginQuorumEpochRequest } from '../../../protocol/generated/begin-quorum-epoch-request.ts';
import {
  type EndQuorumEpochRequest,
  endQuorumEpochRequestPartitionData,
} from '../../../protocol/generated/end-quorum-epoch-request.ts';
import { listenersOf } from './snapshot-files.ts';

/** Starts asking for pre-votes, which show whether an election could be won without disturbing a working leader. */
export function becomeProspective(work: RaftWork, reason: RaftRoleReason): void {
  const role: NomineeRole = { name: 'Prospective', granted: [work.raft.config.local.id], rejected: [] };
  changeRaftRole(work, { role, deadlineUs: randomElectionDeadlineUs(work), reason });
}

/** Counts the votes, and asks the voters that have not answered. Returns when more is due (pollProspective, pollCandidate). */
export function pollNominee(work: RaftWork, role: NomineeRole): InstantUs {
  const { raft } = work;
  const { nowUs } = work.scope.context;
  const isLost = votersOf(raft).length - role.rejected.length < quorumMajority(raft);
  const isExpired = raft.deadlineUs <= nowUs && !raft.shuttingDown;
  if (role.granted.length >= quorumMajority(raft)) winRound(work, role);
  else if (role.name === 'Prospective' && (isLost || isExpired))
    loseProspectiveRound(work, isLost ? 'votesRejected' : 'electionTimeout');
  else if (isExpired) becomeProspective(work, 'electionTimeout');
  else return Math.min(isLost ? Infinity : requestVotes(work, role), raft.shuttingDown ? Infinity : raft.deadlineUs);
  return nowUs;
}

function winRound(work: RaftWork, { name, granted }: NomineeRole): void {
  if (name === 'Candidate') return becomeRaftLeader(work, granted);
  const { local } = work.raft.config;
  const role: NomineeRole = { name: 'Candidate', granted: [local.id], rejected: [] };
  changeRaftRole(work, {
    role,
    epoch: work.raft.epoch + 1,
    votedKey: local,
    deadlineUs: randomElectionDeadlineUs(work),
    reason: 'votesGranted',
  });
}

/** Returns to the last leader, or tries again if none is known. After a rejection it first waits for an election timeout. */
function loseProspectiveRound(work: RaftWork, reason: RaftRoleReason): void {
  const { raft } = work;
  if (raft.leaderId !== NO_NODE) return followRaftLeader(work, raft, reason);
  const deadlineUs = reason === 'votesRejected' ? randomElectionDeadlineUs(work) : raft.deadlineUs;
  changeRaftRole(work, { role: { name: 'Unattached' }, deadlineUs, reason });
}

/** Sends a request to each of the voters that is available, and returns when the next of the others is. */
function sendToVoters(work: RaftWork, voters: readonly ReplicaKey[], send: (voter: ReplicaKey) => void): InstantUs {
  for (const voter of voters) if (availableUs(work.raft, voter.id) <= work.scope.context.nowUs) send(voter);
  return Math.min(...voters.map(({ id }) => availableUs(work.raft, id)));
}

function requestVotes(work: RaftWork, { name, granted, rejected }: NomineeRole): InstantUs {
  const { raft } = work;
  const { local, clusterId } = raft.config;
  const logEnd = logEndOf(raft);
  const undecided = votersOf(raft).filter(({ id }) => !granted.includes(id) && !rejected.includes(id));
  return sendToVoters(work, undecided, ({ id, directoryId }) => {
    const partition = voteRequestPartitionData({
      replicaEpoch: raft.epoch,
      replicaId: local.id,
      replicaDirectoryId: local.directoryId,
      voterDirectoryId: directoryId,
      lastOffsetEpoch: logEnd.epoch,
      lastOffset: logEnd.endOffset,
      preVote: name === 'Prospective',
    });
    sendRaftRequest(work, id, 'Vote', {
      clusterId,
      voterId: id,
      topics: [{ topicName: METADATA_TOPIC, partitions: [partition] }],
    });
  });
}

/** Returns whether a request is for this replica, and not for its node's earlier disk (KafkaRaftClient.isValidVoterKey). */
function isAddressee({ config }: RaftState, voter: ReplicaKey): boolean {
  return voter.id === NO_NODE || isSameReplica(voter, config.local);
}

/** Builds the response that Vote, BeginQuorumEpoch and EndQuorumEpoch share, which names the known leader and epoch. */
function electionResponse<Fields>(
  raft: RaftState,
  requestEpoch: LeaderEpoch,
  fields: Fields,
  voter: ReplicaKey = raft.config.local,
) {
  const keyError = isAddressee(raft, voter) ? 'NONE' : 'INVALID_VOTER_KEY';
  const error = requestEpoch < raft.epoch ? 'FENCED_LEADER_EPOCH' : keyError;
  const partition = {
    partitionIndex: 0,
    errorCode: errorCode(error),
    leaderId: raft.leaderId,
    leaderEpoch: raft.epoch,
    ...fields,
  };
  const leader = controllerAddress(raft.config, raft.leaderId);
  return {
    errorCode: 0,
    topics: [{ topicName: METADATA_TOPIC, partitions: [partition] }],
    nodeEndpoints: leader === null ? [] : [leader],
  };
}

/** Handles a request for a vote or a pre-vote. A vote is stored before the response is sent. */
export function onVoteRequest(work: RaftWork, requestId: number, request: VoteRequest): void {
  const { raft } = work;
  const vote = required(request.topics[0]?.partitions[0], 'a partition in a Vote request');
  const { replicaEpoch: epoch, preVote } = vote;
  adoptLeaderAndEpoch(work, { leaderId: NO_NODE, leaderEpoch: epoch });
  const voter = { id: request.voterId, directoryId: vote.voterDirectoryId };
  const granted = epoch === raft.epoch && isAddressee(raft, voter) && canGrantVote(raft, vote);
  if (granted && !preVote && raft.votedKey === null) {
    raft.votedKey = { id: vote.replicaId, directoryId: vote.replicaDirectoryId };
    raft.deadlineUs = randomElectionDeadlineUs(work);
    writeQuorumState(work);
  }
  traceRaft(work, {
    type: 'RaftVoteCast',
    nodeId: raft.config.local.id,
    candidateId: vote.replicaId,
    epoch,
    preVote,
    granted,
  });
  respondWhenDurable(work, {
    type: 'respond',
    requestId,
    api: 'Vote',
    body: electionResponse(raft, epoch, { voteGranted: granted }, voter),
  });
}

/** Returns whether this replica supports a nominee of the current epoch (EpochState.canGrantVote). */
function canGrantVote(raft: RaftState, vote: VoteRequestPartitionData): boolean {
  const { role, votedKey } = raft;
  const { epoch, endOffset } = logEndOf(raft);
  const isLogUpToDate =
    vote.lastOffsetEpoch > epoch || (vote.lastOffsetEpoch === epoch && vote.lastOffset >= endOffset);
  if (vote.preVote) return isLogUpToDate && role.name !== 'Leader' && !(role.name === 'Follower' && role.hasFetched);
  if (role.name !== 'Unattached' && role.name !== 'Prospective') return false;
  if (votedKey !== null) return isSameReplica(votedKey, { id: vote.replicaId, directoryId: vote.replicaDirectoryId });
  return raft.leaderId === NO_NODE && isLogUpToDate;
}

export function onVoteResponse({ raft }: RaftWork, voterId: number, { voteGranted }: VoteResponsePartitionData): void {
  const { role } = raft;
  if (role.name !== 'Prospective' && role.name !== 'Candidate') return;
  raft.role = voteGranted
    ? { ...role, granted: [...role.granted, voterId] }
    : { ...role, rejected: [...role.rejected, voterId] };
}

export function onBeginQuorumEpoch(work: RaftWork, requestId: number, request: BeginQuorumEpochRequest): void {
  const leader = required(request.topics[0]?.partitions[0], 'a partition in a BeginQuorumEpoch request');
  adoptLeaderAndEpoch(work, leader);
  respondWhenDurable(work, {
    type: 'respond',
    requestId,
    api: 'BeginQuorumEpoch',
    body: electionResponse(
      work.raft,
      leader.leaderEpoch,
      {},
      { id: request.voterId, directoryId: leader.voterDirectoryId },
    ),
  });
}

/** Handles a leader's resignation. The first successor starts an election at once, and the others wait ever longer. */
export function onEndQuorumEpoch(work: RaftWork, requestId: number, request: EndQuorumEpochRequest): void {
  const { raft } = work;
  const leader = required(request.topics[0]?.partitions[0], 'a partition in an EndQuorumEpoch request');
  adoptLeaderAndEpoch(work, leader);
  if (raft.role.name === 'Follower' && raft.epoch === leader.leaderEpoch) {
    const successors = leader.preferredCandidates;
    const position = successors.findIndex(({ candidateId }) => candidateId === raft.config.local.id);
    const maxMs = raft.config.electionBackoffMaxMs;
    const backoffMs = position < 0 ? maxMs : position === 0 ? 0 : maxMs >> (successors.length - position);
    raft.role = { ...raft.role, leaderResigned: true };
    raft.deadlineUs = work.scope.context.nowUs + msToUs(backoffMs);
  }
  respondWhenDurable(work, {
    type: 'respond',
    requestId,
    api: 'EndQuorumEpoch',
    body: electionResponse(raft, leader.leaderEpoch, {}),
  });
}

/** Announces the resignation, and moves to the next epoch if no election follows (KafkaRaftClient.pollResigned). */
export function pollResigned(
  work: RaftWork,
  { successors, unacknowledged }: Extract<RaftRole, { name: 'Resigned' }>,
): InstantUs {
  const { raft } = work;
  const { nowUs } = work.scope.context;
  const { config, epoch, deadlineUs } = raft;
  if (deadlineUs <= nowUs && !raft.shuttingDown) {
    // The only voter starts its election at once after a restart, and skips no epoch (KafkaRaftClient.initialize).
    if (otherVoters(raft).length === 0) becomeProspective(work, 'electionTimeout');
    else
      changeRaftRole(work, { role: { name: 'Unattached' }, epoch: epoch + 1, deadlineUs, reason: 'electionTimeout' });
    return nowUs;
  }
  const partition = endQuorumEpochRequestPartitionData({
    leaderId: config.local.id,
    leaderEpoch: epoch,
    preferredCandidates: successors.map(({ id, directoryId }) => ({
      candidateId: id,
      candidateDirectoryId: directoryId,
    })),
  });
  const body = {
    clusterId: config.clusterId,
    topics: [{ topicName: METADATA_TOPIC, partitions: [partition] }],
    leaderEndpoints: listenersOf(config, config.local.id),
  };
  const uninformed = otherVoters(raft).filter(({ id }) => unacknowledged.includes(id));
  const nextUs = sendToVoters(work, uninformed, ({ id }) => sendRaftRequest(work, id, 'EndQuorumEpoch', body));
  return raft.shuttingDown ? nextUs : Math.min(nextUs, deadlineUs);
}
