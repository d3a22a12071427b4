import {
  type RaftState,
  type RaftWork,
  leaderHighWatermark,
  controllerAddress,
  METADATA_TOPIC_ID,
  respondWhenDurable,
  type ParkedFetch,
  type PendingVoterChange,
} from './raft-state.ts';
import type { LeaderEpoch } from '../../../kernel/units.ts';
import { type ErrorName, errorCode } from '../../../protocol/errors.ts';
import {
  type FetchResponsePartitionData,
  fetchResponsePartitionData,
  fetchResponse,
} from '../../../protocol/generated/fetch-response.ts';
import { readLog } from '../../../log/read.ts';

/** Returns the error for a request that only the leader of `requestEpoch` may answer, or NONE. */
export function leaderOnlyError(raft: RaftState, requestEpoch: LeaderEpoch): ErrorName {
  if (requestEpoch !== raft.epoch) return requestEpoch < raft.epoch ? 'FENCED_LEADER_EPOCH' : 'UNKNOWN_LEADER_EPOCH';
  return raft.role.name === 'Leader' ? 'NONE' : 'NOT_LEADER_OR_FOLLOWER';
}

/** Responds to a Fetch. Every response names the leader and epoch that this replica knows. */
export function respondToRaftFetch(
  work: RaftWork,
  requestId: number,
  fields: Partial<FetchResponsePartitionData>,
): void {
  const { raft } = work;
  const partition = fetchResponsePartitionData({
    highWatermark: leaderHighWatermark(raft),
    logStartOffset: raft.log.logStartOffset,
    currentLeader: { leaderId: raft.leaderId, leaderEpoch: raft.epoch },
    ...fields,
  });
  const leader = controllerAddress(raft.config, raft.leaderId);
  const body = fetchResponse({
    responses: [{ topic: '', topicId: METADATA_TOPIC_ID, partitions: [partition] }],
    nodeEndpoints: leader === null ? [] : [{ nodeId: leader.nodeId, host: leader.host, port: leader.port, rack: null }],
  });
  respondWhenDurable(work, { type: 'respond', requestId, api: 'Fetch', body });
}

/** Responds with the batches from the fetch offset on, whether or not they are committed. */
export function respondWithRecords(work: RaftWork, { requestId, fetchOffset, maxBytes }: ParkedFetch): void {
  const { log } = work.raft;
  const read = readLog(log, { startOffset: fetchOffset, maxBytes, upperBound: log.logEndOffset, minOneMessage: true });
  respondToRaftFetch(
    work,
    requestId,
    read.error === null ? { records: read.batches } : { errorCode: errorCode(read.error) },
  );
}

export function respondToVoterChange(
  work: RaftWork,
  { requestId, api }: Pick<PendingVoterChange, 'requestId' | 'api'>,
  error: ErrorName,
  message: string | null = null,
): void {
  const body = { throttleTimeMs: 0, errorCode: errorCode(error), errorMessage: message };
  respondWhenDurable(work, { type: 'respond', requestId, api, body });
}
