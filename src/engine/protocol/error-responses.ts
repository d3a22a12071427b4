import { errorCode as codeOf, type ErrorName } from './errors.ts';
import type { ApiName, RequestBodies, ResponseBodies } from './generated/apis.ts';
import type { RequestFrameOf } from './wire.ts';
import { produceResponse, produceResponsePartitionProduceResponse } from './generated/produce-response.ts';
import { fetchResponse, fetchResponsePartitionData } from './generated/fetch-response.ts';
import {
  listOffsetsResponse,
  listOffsetsResponseListOffsetsPartitionResponse,
} from './generated/list-offsets-response.ts';
import { findCoordinatorResponse } from './generated/find-coordinator-response.ts';
import { offsetCommitResponse } from './generated/offset-commit-response.ts';
import { txnOffsetCommitResponse } from './generated/txn-offset-commit-response.ts';
import {
  offsetFetchResponse,
  offsetFetchResponseOffsetFetchResponsePartition,
} from './generated/offset-fetch-response.ts';
import { addPartitionsToTxnResponse } from './generated/add-partitions-to-txn-response.ts';
import { createTopicsResponse, createTopicsResponseCreatableTopicResult } from './generated/create-topics-response.ts';
import { joinGroupResponse } from './generated/join-group-response.ts';
import { apiVersionsResponse } from './generated/api-versions-response.ts';
import { initProducerIdResponse } from './generated/init-producer-id-response.ts';
import { addOffsetsToTxnResponse } from './generated/add-offsets-to-txn-response.ts';
import { endTxnResponse } from './generated/end-txn-response.ts';
import { syncGroupResponse } from './generated/sync-group-response.ts';
import { heartbeatResponse } from './generated/heartbeat-response.ts';
import { leaveGroupResponse } from './generated/leave-group-response.ts';
import { consumerGroupHeartbeatResponse } from './generated/consumer-group-heartbeat-response.ts';
import { listGroupsResponse } from './generated/list-groups-response.ts';
import { describeClusterResponse } from './generated/describe-cluster-response.ts';
import { alterPartitionResponse } from './generated/alter-partition-response.ts';
import { allocateProducerIdsResponse } from './generated/allocate-producer-ids-response.ts';
import { brokerHeartbeatResponse } from './generated/broker-heartbeat-response.ts';
import { metadataResponse, metadataResponseMetadataResponseTopic } from './generated/metadata-response.ts';
import { shareAcknowledgeResponse } from './generated/share-acknowledge-response.ts';
import { shareFetchResponse } from './generated/share-fetch-response.ts';
import { shareGroupHeartbeatResponse } from './generated/share-group-heartbeat-response.ts';

type Builders = {
  readonly [Api in ApiName]?: (errorCode: number, request: RequestBodies[Api], version: number) => ResponseBodies[Api];
};

/** Builds the response that fails a whole request, as each API's `getErrorResponse` does in Kafka. */
const BUILDERS: Builders = {
  Produce: (errorCode, { topicData }) =>
    produceResponse({
      responses: topicData.map(({ name, topicId, partitionData }) => ({
        name,
        topicId,
        partitionResponses: partitionData.map(({ index }) =>
          produceResponsePartitionProduceResponse({ index, errorCode, baseOffset: -1 }),
        ),
      })),
    }),
  Fetch: (errorCode, { topics, sessionId }, version) =>
    fetchResponse({
      ...(version < 7 ? {} : { errorCode, sessionId }),
      responses: (version < 13 ? topics : []).map(({ topic, topicId, partitions }) => ({
        topic,
        topicId,
        partitions: partitions.map(({ partition }) =>
          fetchResponsePartitionData({ partitionIndex: partition, errorCode, highWatermark: -1, records: [] }),
        ),
      })),
    }),
  ListOffsets: (errorCode, { topics }) =>
    listOffsetsResponse({
      topics: topics.map(({ name, partitions }) => ({
        name,
        partitions: partitions.map(({ partitionIndex }) =>
          listOffsetsResponseListOffsetsPartitionResponse({ partitionIndex, errorCode }),
        ),
      })),
    }),
  Metadata: (errorCode, { topics }, version) =>
    metadataResponse({
      ...(version < 13 ? {} : { errorCode }),
      topics: (topics ?? []).map(({ name, topicId }) =>
        metadataResponseMetadataResponseTopic({ name: name ?? '', topicId, errorCode }),
      ),
    }),
  FindCoordinator: (errorCode, { coordinatorKeys }, version) => {
    const failure = { errorCode, errorMessage: null, nodeId: -1, host: '', port: -1 };
    return findCoordinatorResponse(
      version < 4 ? failure : { coordinators: coordinatorKeys.map((key) => ({ key, ...failure })) },
    );
  },
  OffsetCommit: (errorCode, { topics }) => offsetCommitResponse({ topics: failedCommits(topics, errorCode) }),
  TxnOffsetCommit: (errorCode, { topics }) => txnOffsetCommitResponse({ topics: failedCommits(topics, errorCode) }),
  OffsetFetch: (errorCode, { topics, groups }, version) => {
    if (version >= 8)
      return offsetFetchResponse({ groups: groups.map(({ groupId }) => ({ groupId, topics: [], errorCode })) });
    if (version >= 2) return offsetFetchResponse({ errorCode });
    return offsetFetchResponse({
      topics: (topics ?? []).map(({ name, partitionIndexes }) => ({
        name,
        partitions: partitionIndexes.map((partitionIndex) =>
          offsetFetchResponseOffsetFetchResponsePartition({ partitionIndex, errorCode, committedOffset: -1 }),
        ),
      })),
    });
  },
  AddPartitionsToTxn: (errorCode, { v3AndBelowTopics }, version) =>
    addPartitionsToTxnResponse(
      version >= 4
        ? { errorCode }
        : {
            resultsByTopicV3AndBelow: v3AndBelowTopics.map(({ name, partitions }) => ({
              name,
              resultsByPartition: partitions.map((partitionIndex) => ({
                partitionIndex,
                partitionErrorCode: errorCode,
              })),
            })),
          },
    ),
  CreateTopics: (errorCode, { topics }) =>
    createTopicsResponse({
      topics: topics.map(({ name }) => createTopicsResponseCreatableTopicResult({ name, errorCode })),
    }),
  JoinGroup: (errorCode, _, version) => joinGroupResponse({ errorCode, protocolName: version < 7 ? '' : null }),
  ApiVersions: (errorCode) => apiVersionsResponse({ errorCode }),
  InitProducerId: (errorCode) => initProducerIdResponse({ errorCode }),
  AddOffsetsToTxn: (errorCode) => addOffsetsToTxnResponse({ errorCode }),
  EndTxn: (errorCode) => endTxnResponse({ errorCode }),
  SyncGroup: (errorCode) => syncGroupResponse({ errorCode }),
  Heartbeat: (errorCode) => heartbeatResponse({ errorCode }),
  LeaveGroup: (errorCode) => leaveGroupResponse({ errorCode }),
  ConsumerGroupHeartbeat: (errorCode) => consumerGroupHeartbeatResponse({ errorCode }),
  ShareGroupHeartbeat: (errorCode) => shareGroupHeartbeatResponse({ errorCode }),
  ShareFetch: (errorCode) => shareFetchResponse({ errorCode }),
  ShareAcknowledge: (errorCode) => shareAcknowledgeResponse({ errorCode }),
  ListGroups: (errorCode) => listGroupsResponse({ errorCode }),
  DescribeCluster: (errorCode) => describeClusterResponse({ errorCode }),
  AlterPartition: (errorCode) => alterPartitionResponse({ errorCode }),
  AllocateProducerIds: (errorCode) => allocateProducerIdsResponse({ errorCode }),
  BrokerHeartbeat: (errorCode) => brokerHeartbeatResponse({ errorCode }),
};

/** The APIs for which `errorResponseTo` has a response. */
export const FAILABLE_APIS: readonly string[] = Object.keys(BUILDERS);

/** Returns the response that fails a request, or null if it has none, as with acks=0. */
export function errorResponseTo<Api extends ApiName>(
  { api, body, version }: RequestFrameOf<Api>,
  error: ErrorName,
): ResponseBodies[Api] | null {
  if ('acks' in body && body.acks === 0) return null;
  return BUILDERS[api]?.(codeOf(error), body, version) ?? null;
}

function failedCommits(
  topics: RequestBodies['TxnOffsetCommit']['topics'],
  errorCode: number,
): ResponseBodies['OffsetCommit']['topics'] {
  return topics.map(({ name, topicId, partitions }) => ({
    name,
    topicId,
    partitions: partitions.map(({ partitionIndex }) => ({ partitionIndex, errorCode })),
  }));
}
