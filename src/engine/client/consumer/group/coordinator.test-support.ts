import type { ApiName, RequestBodies, ResponseBodies } from '../../../protocol/generated/apis.ts';
import { errorCode, type ErrorName } from '../../../protocol/errors.ts';
import {
  findCoordinatorResponse,
  findCoordinatorResponseCoordinator,
} from '../../../protocol/generated/find-coordinator-response.ts';
import { heartbeatResponse } from '../../../protocol/generated/heartbeat-response.ts';
import {
  joinGroupResponse,
  type JoinGroupResponseJoinGroupResponseMember,
} from '../../../protocol/generated/join-group-response.ts';
import { leaveGroupResponse } from '../../../protocol/generated/leave-group-response.ts';
import {
  offsetCommitResponse,
  offsetCommitResponseOffsetCommitResponsePartition,
} from '../../../protocol/generated/offset-commit-response.ts';
import {
  offsetFetchResponse,
  offsetFetchResponseOffsetFetchResponseGroup,
  offsetFetchResponseOffsetFetchResponsePartitions,
} from '../../../protocol/generated/offset-fetch-response.ts';
import { syncGroupResponse } from '../../../protocol/generated/sync-group-response.ts';
import type { TestBrokers } from '../../shared/brokers.test-support.ts';
import type { ScriptedReply, Handler, ReceivedRequest } from '../../shared/cluster.test-support.ts';
import { ZERO_UUID } from '../../../protocol/codec.ts';

/** A scripted group coordinator with one real member and any number of fake ones. */
export interface TestCoordinator {
  /** The coordinating broker. Other brokers return NOT_COORDINATOR. */
  nodeId: number;
  generation: number;
  /** The other members. The member under test is the leader unless `leader` names another. */
  others: JoinGroupResponseJoinGroupResponseMember[];
  leader: string | null;
  /** The assignment that SyncGroup returns to a member that is not the leader. */
  assignment: Uint8Array;
  /** The errors to return, one per request of each API. */
  readonly errors: { [Api in ApiName]?: ErrorName[] };
  /** The delay before the JoinGroup response. */
  joinAfterUs: number;
  /** The delay before the OffsetCommit response. */
  commitAfterUs: number;
  /** The entries are keyed by `topic-partition`. */
  readonly committed: Map<string, number>;
  /** The leader epoch reported with every committed offset. */
  committedEpoch: number;
  readonly handler: Handler;
}

export function newTestCoordinator(brokers: TestBrokers, nodeId = 1): TestCoordinator {
  const coordinator: TestCoordinator = {
    nodeId,
    generation: 0,
    others: [],
    leader: null,
    assignment: new Uint8Array(0),
    errors: {},
    joinAfterUs: 0,
    commitAfterUs: 0,
    committed: new Map(),
    committedEpoch: -1,
    handler: (request) => respond(coordinator, request) ?? brokers.handler(request),
  };
  return coordinator;
}

function body(content: ResponseBodies[ApiName], afterUs = 0): ScriptedReply {
  return { kind: 'body', body: content, afterUs };
}

function respond(coordinator: TestCoordinator, { frame, nodeId }: ReceivedRequest): ScriptedReply | null {
  const error = coordinator.errors[frame.api]?.shift() ?? (nodeId === coordinator.nodeId ? 'NONE' : 'NOT_COORDINATOR');
  const code = errorCode(error);
  switch (frame.api) {
    case 'FindCoordinator': {
      const coordinators = frame.body.coordinatorKeys.map((key) =>
        findCoordinatorResponseCoordinator({
          key,
          nodeId: coordinator.nodeId,
          host: `b${coordinator.nodeId}`,
          port: 9092,
          errorCode: error === 'NOT_COORDINATOR' ? 0 : code,
        }),
      );
      return body(findCoordinatorResponse({ coordinators }));
    }
    case 'JoinGroup':
      return body(
        join(coordinator, frame.body, error),
        error === 'NONE' && frame.body.memberId !== '' ? coordinator.joinAfterUs : 0,
      );
    case 'SyncGroup': {
      const own = frame.body.assignments.find(({ memberId }) => memberId === frame.body.memberId);
      return body(
        syncGroupResponse({
          errorCode: code,
          protocolName: frame.body.protocolName,
          assignment: own?.assignment ?? coordinator.assignment,
        }),
      );
    }
    case 'Heartbeat':
      return body(heartbeatResponse({ errorCode: code }));
    case 'LeaveGroup':
      return body(leaveGroupResponse({ errorCode: code }));
    case 'OffsetCommit':
      return body(commit(coordinator, frame.body, code), coordinator.commitAfterUs);
    case 'OffsetFetch':
      return body(committedOffsets(coordinator, frame.body, code));
    default:
      return null;
  }
}

function join(
  coordinator: TestCoordinator,
  request: RequestBodies['JoinGroup'],
  error: ErrorName,
): ResponseBodies['JoinGroup'] {
  const { protocols, memberId: known, groupInstanceId } = request;
  if (error !== 'NONE') return joinGroupResponse({ errorCode: errorCode(error), memberId: known });
  const memberId = known === '' ? 'member-1' : known;
  if (known === '' && groupInstanceId === null)
    return joinGroupResponse({ errorCode: errorCode('MEMBER_ID_REQUIRED'), memberId });
  coordinator.generation += 1;
  const [protocol] = protocols;
  const members = [
    { memberId, groupInstanceId, metadata: protocol?.metadata ?? new Uint8Array(0) },
    ...coordinator.others,
  ];
  const leader = coordinator.leader ?? memberId;
  return joinGroupResponse({
    generationId: coordinator.generation,
    protocolType: 'consumer',
    protocolName: protocol?.name ?? null,
    leader,
    memberId,
    members: leader === memberId ? members : [],
  });
}

function commit(
  coordinator: TestCoordinator,
  request: RequestBodies['OffsetCommit'],
  code: number,
): ResponseBodies['OffsetCommit'] {
  const topics = request.topics.map(({ name, partitions }) => ({
    name,
    topicId: ZERO_UUID,
    partitions: partitions.map(({ partitionIndex, committedOffset }) => {
      if (code === 0) coordinator.committed.set(`${name}-${partitionIndex}`, committedOffset);
      return offsetCommitResponseOffsetCommitResponsePartition({ partitionIndex, errorCode: code });
    }),
  }));
  return offsetCommitResponse({ topics });
}

function committedOffsets(
  coordinator: TestCoordinator,
  request: RequestBodies['OffsetFetch'],
  code: number,
): ResponseBodies['OffsetFetch'] {
  const groups = request.groups.map(({ groupId, topics }) =>
    offsetFetchResponseOffsetFetchResponseGroup({
      groupId,
      errorCode: code,
      topics: (topics ?? []).map(({ name, partitionIndexes }) => ({
        name,
        topicId: ZERO_UUID,
        partitions: partitionIndexes.map((partitionIndex) =>
          offsetFetchResponseOffsetFetchResponsePartitions({
            partitionIndex,
            committedOffset: coordinator.committed.get(`${name}-${partitionIndex}`) ?? -1,
            committedLeaderEpoch: coordinator.committedEpoch,
          }),
        ),
      })),
    }),
  );
  return offsetFetchResponse({ groups });
}
