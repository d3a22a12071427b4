import {
  type RaftWork,
  type RaftLeaderRole,
  votersOf,
  otherVoters,
  leaderRoleOf,
  updateLeaderRole,
  isRaftVoter,
  leaderHighWatermark,
  type ReplicaKey,
  quorumMajority,
  isSameReplica,
  type RaftState,
  availableUs,
  sendRaftRequest,
} from './raft-state.ts';
import { changeRaftRole, resignRaftLeadership } from './transitions.ts';
import { newRecord, type MetadataRecord } from '../records/metadata-record.ts';
import { leaderChangeMessageVoter } from '../../../protocol/generated/leader-change-message.ts';
import { voterSetRecords, listenersOf } from './snapshot-files.ts';
import { type InstantUs, msToUs, type Offset } from '../../../kernel/units.ts';
import { appendToMetadataLog, flushMetadataLog, checkFetchPosition } from './raft-log.ts';
import { encodeMetadataBatch } from '../records/metadata-batch.ts';
import { respondWithRecords, leaderOnlyError, respondToRaftFetch, respondToVoterChange } from './fetch-responses.ts';
import type { FetchRequest } from '../../../protocol/generated/fetch-request.ts';
import { errorCode } from '../../../protocol/errors.ts';
import { assert } from '../../../kernel/assert.ts';
import type { RaftRoleReason } from '../trace.ts';
import { METADATA_TOPIC } from '../../../log/file-names.ts';

const CHECK_QUORUM_TIMEOUT_FACTOR = 1.5;

/** Makes an elected candidate the leader, and writes the control records that start its epoch. */
export function becomeRaftLeader(work: RaftWork, grantingVoters: readonly number[]): void {
  const { raft } = work;
  const leaderId = raft.config.local.id;
  const role: RaftLeaderRole = {
    name: 'Leader',
    epochStartOffset: raft.log.logEndOffset,
    replicas: [],
    fetchedVoters: [],
    announcedUs: -Infinity,
    parkedFetches: [],
    accumulated: [],
    drainUs: Infinity,
    voterChange: null,
  };
  changeRaftRole(work, {
    role,
    leaderId,
    votedKey: null,
    deadlineUs: checkQuorumDeadlineUs(work),
    reason: 'votesGranted',
  });
  const voters = votersOf(raft);
  const leaderChange = newRecord('LeaderChangeMessage', {
    leaderId,
    voters: voters.map(({ id }) => leaderChangeMessageVoter({ voterId: id })),
    grantingVoters: grantingVoters.map((voterId) => leaderChangeMessageVoter({ voterId })),
  });
  // The initial voters of a dynamic quorum are only in the formatted snapshot, which is not replicated.
  const hasInitialVoters = raft.voterHistory.at(-1)?.offset === -1;
  appendLeaderBatch(work, [leaderChange, ...(hasInitialVoters ? voterSetRecords(raft.config, voters) : [])]);
}

function checkQuorumDeadlineUs({ raft, scope }: RaftWork): InstantUs {
  return otherVoters(raft).length === 0
    ? Infinity
    : scope.context.nowUs + msToUs(raft.config.fetchTimeoutMs * CHECK_QUORUM_TIMEOUT_FACTOR);
}

/** Appends one batch. The waiting followers get it at once, while the leader flushes its own copy. */
function appendLeaderBatch(work: RaftWork, records: readonly MetadataRecord[]): void {
  const { raft, scope } = work;
  const batch = { baseOffset: raft.log.logEndOffset, epoch: raft.epoch, timestampMs: scope.context.nowMs, records };
  appendToMetadataLog(work, [encodeMetadataBatch(batch, scope.context)]);
  completeParkedFetches(work, Infinity);
  flushMetadataLog(work);
}

/** Appends the accumulated records. `Simplified:` they always form one batch, whereas Kafka starts another at 8 MiB. */
function drainAccumulator(work: RaftWork): void {
  const { accumulated } = leaderRoleOf(work.raft);
  updateLeaderRole(work.raft, { accumulated: [], drainUs: Infinity });
  if (accumulated.length > 0) appendLeaderBatch(work, accumulated);
}

/** Appends control records that change the voters, after the records that have been given earlier offsets. */
export function appendVoterChange(work: RaftWork, records: readonly MetadataRecord[]): void {
  drainAccumulator(work);
  appendLeaderBatch(work, records);
  work.raft.deadlineUs = checkQuorumDeadlineUs(work);
}

/** Responds to the parked fetches that expire by `untilUs`. */
function completeParkedFetches(work: RaftWork, untilUs: InstantUs): void {
  const { parkedFetches } = leaderRoleOf(work.raft);
  const due = parkedFetches.filter(({ deadlineUs }) => deadlineUs <= untilUs);
  if (due.length === 0) return;
  updateLeaderRole(work.raft, { parkedFetches: parkedFetches.filter(({ deadlineUs }) => deadlineUs > untilUs) });
  for (const parked of due) respondWithRecords(work, parked);
}

/** Handles a Fetch, which also acknowledges everything before its offset (KafkaRaftClient.handleFetchRequest). */
export function onRaftFetch(work: RaftWork, requestId: number, request: FetchRequest): void {
  const { raft } = work;
  const fetch = request.topics[0]?.partitions[0];
  const error = fetch === undefined ? 'INVALID_REQUEST' : leaderOnlyError(raft, fetch.currentLeaderEpoch);
  if (fetch === undefined || error !== 'NONE')
    return respondToRaftFetch(work, requestId, { errorCode: errorCode(error) });
  const { fetchOffset } = fetch;
  const check = checkFetchPosition(raft, { endOffset: fetchOffset, epoch: fetch.lastFetchedEpoch });
  if (check.kind !== 'valid') {
    const position = { endOffset: check.position.endOffset, epoch: check.position.epoch };
    return respondToRaftFetch(
      work,
      requestId,
      check.kind === 'diverging' ? { divergingEpoch: position } : { snapshotId: position },
    );
  }
  const replica = { id: request.replicaState.replicaId, directoryId: fetch.replicaDirectoryId };
  recordReplicaFetch(work, replica, fetchOffset);
  countTowardsCheckQuorum(work, replica);
  if (isRaftVoter(raft, replica)) advanceMetadataHighWatermark(work);
  const parked = {
    requestId,
    fetchOffset,
    maxBytes: request.maxBytes,
    deadlineUs: work.scope.context.nowUs + msToUs(request.maxWaitMs),
  };
  // Since KIP-1166, a follower that has not seen the current high watermark does not wait for more records.
  if (fetchOffset < raft.log.logEndOffset || fetch.highWatermark < leaderHighWatermark(raft))
    respondWithRecords(work, parked);
  else updateLeaderRole(raft, { parkedFetches: [...leaderRoleOf(raft).parkedFetches, parked] });
}

function recordReplicaFetch({ raft, scope }: RaftWork, { id, directoryId }: ReplicaKey, endOffset: Offset): void {
  const { replicas } = leaderRoleOf(raft);
  const { nowUs, nowMs } = scope.context;
  // A node with a new disk is another replica, unless it is a voter without a directory id.
  const key = votersOf(raft).find((voter) => isSameReplica(voter, { id, directoryId })) ?? { id, directoryId };
  const before = replicas.find((replica) => isSameReplica(key, replica));
  let lastCaughtUpMs = before?.lastCaughtUpMs ?? -1;
  if (endOffset >= raft.log.logEndOffset) lastCaughtUpMs = nowMs;
  else if (before !== undefined && endOffset >= before.lastFetchLeaderEndOffset) lastCaughtUpMs = before.lastFetchMs;
  const after = {
    id,
    directoryId,
    endOffset,
    lastFetchUs: nowUs,
    lastFetchMs: nowMs,
    lastFetchLeaderEndOffset: raft.log.logEndOffset,
    lastCaughtUpMs,
  };
  updateLeaderRole(raft, {
    replicas:
      before === undefined ? [...replicas, after] : replicas.map((replica) => (replica === before ? after : replica)),
  });
}

/** Restarts the check-quorum timer once a majority, including the leader if it is a voter, has fetched. */
export function countTowardsCheckQuorum(work: RaftWork, replica: ReplicaKey): void {
  const { raft } = work;
  const { fetchedVoters } = leaderRoleOf(raft);
  if (!isRaftVoter(raft, replica) || fetchedVoters.includes(replica.id)) return;
  const hasMajority = fetchedVoters.length + 1 + (isRaftVoter(raft) ? 1 : 0) >= quorumMajority(raft);
  if (hasMajority) raft.deadlineUs = checkQuorumDeadlineUs(work);
  if (!hasMajority || fetchedVoters.length > 0)
    updateLeaderRole(raft, { fetchedVoters: hasMajority ? [] : [...fetchedVoters, replica.id] });
}

/**
 * Raises the high watermark to the offset that a majority of the voters has on disk. Records of earlier epochs are
 * committed only together with one of this epoch (LeaderState.maybeUpdateHighWatermark).
 */
export function advanceMetadataHighWatermark(work: RaftWork): void {
  const { raft } = work;
  assert(raft.flushCount === 0, "the leader's log to be durable");
  const { replicas, epochStartOffset } = leaderRoleOf(raft);
  const endOffsets = votersOf(raft).map((voter) =>
    voter.id === raft.config.local.id
      ? raft.log.logEndOffset
      : (replicas.find((replica) => isSameReplica(voter, replica))?.endOffset ?? -1),
  );
  const replicated = endOffsets.sort((a, b) => b - a)[quorumMajority(raft) - 1] ?? -1;
  if (replicated <= epochStartOffset || replicated <= raft.highWatermark) return;
  raft.highWatermark = replicated;
  completeParkedFetches(work, Infinity);
}

/** Returns whether the latest voter set is committed. */
export function areVotersCommitted(raft: RaftState): boolean {
  return (raft.voterHistory.at(-1)?.offset ?? -1) < leaderHighWatermark(raft);
}

/** Does the leader's due work, and returns when more is due (KafkaRaftClient.pollLeader). */
export function pollRaftLeader(work: RaftWork): InstantUs {
  const { raft } = work;
  const { nowUs } = work.scope.context;
  const { voterChange, drainUs } = leaderRoleOf(raft);
  if (voterChange !== null && (areVotersCommitted(raft) || voterChange.deadlineUs <= nowUs)) {
    updateLeaderRole(raft, { voterChange: null });
    respondToVoterChange(work, voterChange, areVotersCommitted(raft) ? 'NONE' : 'REQUEST_TIMED_OUT');
  }
  const reason = resignationReason(raft, nowUs);
  if (reason !== null) {
    resignRaftLeadership(work, reason);
    return nowUs;
  }
  completeParkedFetches(work, nowUs);
  let nextUs = Math.min(announceEpoch(work), raft.deadlineUs);
  if (drainUs <= nowUs) drainAccumulator(work);
  const role = leaderRoleOf(raft);
  for (const { deadlineUs } of role.parkedFetches) nextUs = Math.min(nextUs, deadlineUs);
  return Math.min(nextUs, role.drainUs, role.voterChange?.deadlineUs ?? Infinity);
}

function resignationReason(raft: RaftState, nowUs: InstantUs): RaftRoleReason | null {
  if (raft.shuttingDown) return 'shutdown';
  if (raft.deadlineUs <= nowUs) return 'checkQuorum';
  return !isRaftVoter(raft) && areVotersCommitted(raft) ? 'removedFromVoters' : null;
}

/** Sends BeginQuorumEpoch to the voters that have not fetched for half a fetch timeout, and returns when to check again. */
function announceEpoch(work: RaftWork): InstantUs {
  const { raft } = work;
  const { nowUs } = work.scope.context;
  const { config } = raft;
  const periodUs = Math.max(1, msToUs(config.fetchTimeoutMs / 2));
  const { announcedUs, replicas } = leaderRoleOf(raft);
  if (nowUs < announcedUs + periodUs) return announcedUs + periodUs;
  updateLeaderRole(raft, { announcedUs: nowUs });
  for (const { id, directoryId } of otherVoters(raft)) {
    const lastFetchUs =
      replicas.find((replica) => isSameReplica({ id, directoryId }, replica))?.lastFetchUs ?? -Infinity;
    if (nowUs < lastFetchUs + periodUs || nowUs < availableUs(raft, id)) continue;
    const partitions = [
      { partitionIndex: 0, voterDirectoryId: directoryId, leaderId: config.local.id, leaderEpoch: raft.epoch },
    ];
    sendRaftRequest(work, id, 'BeginQuorumEpoch', {
      clusterId: config.clusterId,
      voterId: id,
      topics: [{ topicName: METADATA_TOPIC, partitions }],
      leaderEndpoints: listenersOf(config, config.local.id),
    });
  }
  return nowUs + periodUs;
}
