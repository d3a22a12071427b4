import {
  type RaftWork,
  respondWhenDurable,
  type RaftState,
  leaderRoleOf,
  type ReplicaKey,
  isSameReplica,
  leaderHighWatermark,
  votersOf,
  isRaftVoter,
  updateLeaderRole,
  controllerAddress,
} from './raft-state.ts';
import type { FetchSnapshotRequest } from '../../../protocol/generated/fetch-snapshot-request.ts';
import { required } from '../../../kernel/assert.ts';
import { leaderOnlyError, respondToVoterChange } from './fetch-responses.ts';
import { countTowardsCheckQuorum, appendVoterChange, areVotersCommitted } from './leader.ts';
import { errorCode, type ErrorName } from '../../../protocol/errors.ts';
import { fetchSnapshotResponse } from '../../../protocol/generated/fetch-snapshot-response.ts';
import { METADATA_TOPIC } from '../../../log/file-names.ts';
import {
  describeQuorumResponsePartitionData,
  describeQuorumResponse,
  type DescribeQuorumResponse,
  type DescribeQuorumResponsePartitionData,
  type DescribeQuorumResponseReplicaState,
} from '../../../protocol/generated/describe-quorum-response.ts';
import { errorMessage } from '../../../protocol/error-messages.ts';
import { listenersOf, voterSetRecords } from './snapshot-files.ts';
import { type EpochMs, msToUs } from '../../../kernel/units.ts';
import type { RequestFrameOf } from '../../../protocol/wire.ts';
import { ZERO_UUID } from '../../../protocol/codec.ts';
import { uuidToBase64 } from '../../../log/partition-metadata.ts';
import type { DescribeQuorumRequest } from '../../../protocol/generated/describe-quorum-request.ts';

/** A replica can become a voter if it has caught up with the leader once and has fetched within this time. */
const CAUGHT_UP_WITHIN_MS = 3_600_000;
/** An observer that has not fetched for this long is no longer described. */
const OBSERVER_SESSION_MS = 300_000;

/** Serves a part of a snapshot. `Simplified:` a part consists of whole batches, whereas Kafka cuts it at any byte. */
export function onFetchSnapshot(work: RaftWork, requestId: number, request: FetchSnapshotRequest): void {
  const { raft } = work;
  const { snapshotId, position, currentLeaderEpoch, replicaDirectoryId } = required(
    request.topics[0]?.partitions[0],
    'a partition in a FetchSnapshot request',
  );
  const snapshot = raft.snapshots.find(({ endOffset }) => endOffset === snapshotId.endOffset);
  let error = leaderOnlyError(raft, currentLeaderEpoch);
  if (error === 'NONE' && snapshot === undefined) error = 'SNAPSHOT_NOT_FOUND';
  if (error === 'NONE') countTowardsCheckQuorum(work, { id: request.replicaId, directoryId: replicaDirectoryId });
  const part: Uint8Array[] = [];
  let size = 0;
  for (const batch of error === 'NONE' ? (snapshot?.batches ?? []) : []) {
    if (size === position || (size > position && size + batch.length <= position + request.maxBytes)) part.push(batch);
    size += batch.length;
  }
  const currentLeader = { leaderId: raft.leaderId, leaderEpoch: raft.epoch };
  const partitions = [
    { index: 0, errorCode: errorCode(error), snapshotId, currentLeader, size, position, unalignedRecords: part },
  ];
  respondWhenDurable(work, {
    type: 'respond',
    requestId,
    api: 'FetchSnapshot',
    body: fetchSnapshotResponse({ topics: [{ name: METADATA_TOPIC, partitions }] }),
  });
}

/** Describes the leader's view of the voters and observers. */
export function onDescribeQuorum(work: RaftWork, requestId: number, request: DescribeQuorumRequest): void {
  const body = describeQuorum(work, request);
  respondWhenDurable(work, { type: 'respond', requestId, api: 'DescribeQuorum', body });
}

function describeQuorum({ raft, scope }: RaftWork, { topics }: DescribeQuorumRequest): DescribeQuorumResponse {
  const failure = (error: ErrorName): DescribeQuorumResponse =>
    describeQuorumResponse({
      topics: topics.map(({ topicName, partitions }) => ({
        topicName,
        partitions: partitions.map(({ partitionIndex }) =>
          describeQuorumResponsePartitionData({
            partitionIndex,
            errorCode: errorCode(error),
            errorMessage: errorMessage(error),
          }),
        ),
      })),
    });
  const names = topics.flatMap(({ topicName, partitions }) =>
    partitions.map((one) => `${topicName}-${one.partitionIndex}`),
  );
  if (names.join() !== `${METADATA_TOPIC}-0`) return failure('UNKNOWN_TOPIC_OR_PARTITION');
  if (raft.role.name !== 'Leader') return failure('NOT_LEADER_OR_FOLLOWER');
  const partition = describeReplicas(raft, scope.context.nowMs);
  const nodes = partition.currentVoters.map(({ replicaId }) => ({
    nodeId: replicaId,
    listeners: listenersOf(raft.config, replicaId),
  }));
  return describeQuorumResponse({ topics: [{ topicName: METADATA_TOPIC, partitions: [partition] }], nodes });
}

function describeReplicas(raft: RaftState, nowMs: EpochMs): DescribeQuorumResponsePartitionData {
  const local = { ...raft.config.local, endOffset: raft.log.logEndOffset, lastFetchMs: nowMs, lastCaughtUpMs: nowMs };
  const replicas = [local, ...leaderRoleOf(raft).replicas].sort((a, b) => a.id - b.id);
  const describe = (key: ReplicaKey): DescribeQuorumResponseReplicaState => {
    const known = replicas.find((replica) => isSameReplica(key, replica));
    return {
      replicaId: key.id,
      replicaDirectoryId: key.directoryId,
      logEndOffset: known?.endOffset ?? -1,
      lastFetchTimestamp: known?.lastFetchMs ?? -1,
      lastCaughtUpTimestamp: known?.lastCaughtUpMs ?? -1,
    };
  };
  return describeQuorumResponsePartitionData({
    leaderId: raft.leaderId,
    leaderEpoch: raft.epoch,
    highWatermark: leaderHighWatermark(raft),
    currentVoters: votersOf(raft).map(describe),
    observers: replicas
      .filter((replica) => !isRaftVoter(raft, replica) && nowMs - replica.lastFetchMs < OBSERVER_SESSION_MS)
      .map(describe),
  });
}

type VoterChangeFrame = RequestFrameOf<'AddRaftVoter'> | RequestFrameOf<'RemoveRaftVoter'>;

/**
 * Adds or removes one voter (KIP-853). Only one change is in progress at a time, so any two majorities overlap.
 * `Simplified:` the leader does not first ask a new voter for its supported versions (AddVoterHandler, RemoveVoterHandler).
 */
export function onVoterChange(work: RaftWork, requestId: number, frame: VoterChangeFrame): void {
  const { raft } = work;
  const { nowUs, nowMs } = work.scope.context;
  const { api, body } = frame;
  const key = { id: body.voterId, directoryId: body.voterDirectoryId };
  const refusal =
    clusterIdRefusal(raft, body.clusterId) ??
    voterChangeRefusal(raft, frame) ??
    (api === 'AddRaftVoter' ? additionRefusal(raft, key, nowMs) : removalRefusal(raft, key));
  if (refusal !== null) return respondToVoterChange(work, { requestId, api }, ...refusal);
  const voters =
    api === 'AddRaftVoter'
      ? [...votersOf(raft), key].sort((a, b) => a.id - b.id)
      : votersOf(raft).filter(({ id }) => id !== key.id);
  updateLeaderRole(raft, { voterChange: { requestId, api, deadlineUs: nowUs + msToUs(raft.config.requestTimeoutMs) } });
  appendVoterChange(work, [voterSetRecords(raft.config, voters)[1]]);
}

type Refusal = readonly [ErrorName, string | null];

function clusterIdRefusal({ config }: RaftState, clusterId: string | null): Refusal | null {
  return clusterId === null || clusterId === config.clusterId
    ? null
    : ['INCONSISTENT_CLUSTER_ID', `The given id "${clusterId}" doesn't match the cluster id "${config.clusterId}"`];
}

function voterChangeRefusal(raft: RaftState, { api, body }: VoterChangeFrame): Refusal | null {
  if (raft.role.name !== 'Leader') return ['NOT_LEADER_OR_FOLLOWER', null];
  if (body.voterId < 0 || body.voterDirectoryId === ZERO_UUID)
    return [
      'INVALID_REQUEST',
      `${api === 'AddRaftVoter' ? 'Add' : 'Remove'} voter request didn't include a valid voter`,
    ];
  if (raft.voterHistory.length === 0)
    return [
      'UNSUPPORTED_VERSION',
      `Cluster doesn't support ${api === 'AddRaftVoter' ? 'adding' : 'removing'} voter because the kraft.version feature is 0`,
    ];
  return raft.role.voterChange === null && areVotersCommitted(raft)
    ? null
    : ['REQUEST_TIMED_OUT', 'Request timed out waiting for leader to handle previous voter change request'];
}

function additionRefusal(raft: RaftState, key: ReplicaKey, nowMs: EpochMs): Refusal | null {
  if (votersOf(raft).some(({ id }) => id === key.id))
    return [
      'DUPLICATE_VOTER',
      `The voter id for ${keyText(key)} is already part of the set of voters ${votersText(raft)}.`,
    ];
  if (controllerAddress(raft.config, key.id) === null)
    return ['REQUEST_TIMED_OUT', `New voter ${keyText(key)} is not ready to receive requests`];
  const replica = leaderRoleOf(raft).replicas.find((other) => isSameReplica(key, other));
  return replica !== undefined && replica.lastCaughtUpMs > 0 && nowMs - replica.lastFetchMs < CAUGHT_UP_WITHIN_MS
    ? null
    : ['REQUEST_TIMED_OUT', `Aborted add voter operation for ${keyText(key)} since it is lagging behind`];
}

function removalRefusal(raft: RaftState, key: ReplicaKey): Refusal | null {
  return isRaftVoter(raft, key) && votersOf(raft).length > 1
    ? null
    : ['VOTER_NOT_FOUND', `Cannot remove voter ${keyText(key)} from the set of voters ${votersText(raft)}`];
}

function keyText({ id, directoryId }: ReplicaKey): string {
  return `ReplicaKey(id=${id}, directoryId=${uuidToBase64(directoryId)})`;
}

function votersText(raft: RaftState): string {
  return `[${votersOf(raft).map(keyText).join(', ')}]`;
}

/** Returns a static quorum's voters with the directory ids from their fetches, or null if one has not fetched yet. */
export function votersWithDirectoryIds(raft: RaftState): readonly ReplicaKey[] | null {
  const known = [raft.config.local, ...leaderRoleOf(raft).replicas];
  const voters = votersOf(raft).flatMap((voter) =>
    known.filter(({ id }) => id === voter.id).map(({ id, directoryId }) => ({ id, directoryId })),
  );
  return voters.length === votersOf(raft).length ? voters : null;
}
