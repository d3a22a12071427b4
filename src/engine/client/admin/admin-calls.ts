import { unreachable } from '../../kernel/assert.ts';
import type { NodeAddress, QueuedRequest } from '../../network-client/contract.ts';
import { errorName, type ErrorName } from '../../protocol/errors.ts';
import {
  createPartitionsRequest,
  createPartitionsRequestCreatePartitionsAssignment,
  createPartitionsRequestCreatePartitionsTopic,
} from '../../protocol/generated/create-partitions-request.ts';
import {
  createTopicsRequest,
  createTopicsRequestCreatableReplicaAssignment,
  createTopicsRequestCreatableTopic,
  createTopicsRequestCreatableTopicConfig,
} from '../../protocol/generated/create-topics-request.ts';
import {
  deleteRecordsRequest,
  deleteRecordsRequestDeleteRecordsPartition,
  deleteRecordsRequestDeleteRecordsTopic,
} from '../../protocol/generated/delete-records-request.ts';
import {
  alterPartitionReassignmentsRequest,
  alterPartitionReassignmentsRequestReassignablePartition,
  alterPartitionReassignmentsRequestReassignableTopic,
} from '../../protocol/generated/alter-partition-reassignments-request.ts';
import {
  deleteTopicsRequest,
  deleteTopicsRequestDeleteTopicState,
} from '../../protocol/generated/delete-topics-request.ts';
import { listPartitionReassignmentsRequest } from '../../protocol/generated/list-partition-reassignments-request.ts';
import {
  electLeadersRequest,
  electLeadersRequestTopicPartitions,
} from '../../protocol/generated/elect-leaders-request.ts';
import {
  listOffsetsRequest,
  listOffsetsRequestListOffsetsPartition,
  listOffsetsRequestListOffsetsTopic,
} from '../../protocol/generated/list-offsets-request.ts';
import { metadataRequest, metadataRequestMetadataRequestTopic } from '../../protocol/generated/metadata-request.ts';
import type { ResponseFrame } from '../../protocol/wire.ts';
import { alterRequest, describeRequest, type ConfigAlteration, type ConfiguredEntity } from './config-calls.ts';
import type { TopicReport } from './describe.ts';
import { resetRequest, type ResetOffsets, deleteGroupRequest } from './reset-offsets.ts';
import { type ClusterCommand, isClusterCommand, clusterRequest, clusterResponseError } from './cluster-calls.ts';
import { isServedByBroker } from '../../protocol/advertised-apis.ts';
import { describeTopicPartitionsRequest } from '../../protocol/generated/describe-topic-partitions-request.ts';
import {
  type ShareGroupCommand,
  isShareGroupCommand,
  shareGroupRequest,
  shareResponseError,
} from './share-group-calls.ts';
import type { Features } from '../../protocol/features.ts';
import { describeGroupRequest } from './consumer-group-calls.ts';
import { oneFetch, type FetchRecords } from './fetch-call.ts';

export interface TopicToCreate {
  readonly topic: string;
  readonly partitionCount?: number;
  readonly replicationFactor?: number;
  readonly assignment?: Readonly<Record<string, readonly number[]>>;
  readonly configs?: Readonly<Record<string, string>>;
}

/** The commands that the admin client accepts. They have the same shape as the world commands with these names. */
export type AdminCommand =
  | ({ readonly type: 'createTopic'; readonly commandId: number } & TopicToCreate)
  | {
      readonly type: 'createPartitions';
      readonly commandId: number;
      readonly newReplicas?: readonly (readonly number[])[];
      readonly topic: string;
      readonly totalCount: number;
    }
  | {
      readonly type: 'describeTopics';
      readonly commandId: number;
      readonly topics: readonly string[];
      readonly report?: TopicReport;
    }
  | {
      readonly type: 'electLeaders';
      readonly commandId: number;
      readonly electionType: 'PREFERRED' | 'UNCLEAN';
      readonly topic: string;
      readonly partition: number;
    }
  | { readonly type: 'deleteTopic'; readonly commandId: number; readonly topic: string }
  /** The first replica is the preferred leader. Null cancels the reassignment in progress. */
  | {
      readonly type: 'alterPartitionReassignments';
      readonly commandId: number;
      readonly topic: string;
      readonly partition: number;
      readonly replicas: readonly number[] | null;
    }
  | { readonly type: 'listPartitionReassignments'; readonly commandId: number }
  | ({ readonly type: 'alterConfig'; readonly commandId: number } & ConfiguredEntity & ConfigAlteration)
  | ({ readonly type: 'describeConfigs'; readonly commandId: number; readonly all?: boolean } & ConfiguredEntity)
  | FetchRecords
  | ResetOffsets
  | ClusterCommand
  | ShareGroupCommand
  | { readonly type: 'listTopics'; readonly commandId: number }
  | { readonly type: 'describeMetadata'; readonly commandId: number; readonly topics?: readonly string[] }
  | { readonly type: 'deleteGroup' | 'describeConsumerGroup'; readonly commandId: number; readonly group: string }
  /** Returns the offset of the next record to be committed, of the first record from a time on, or of `bound`. */
  | {
      readonly type: 'listOffsets';
      readonly commandId: number;
      readonly topic: string;
      readonly partition: number;
      readonly timestampMs?: number;
      readonly bound?: 'earliest' | 'lastStable';
    }
  /** Deletes all records below an offset. -1 means the high watermark. */
  | {
      readonly type: 'deleteRecords';
      readonly commandId: number;
      readonly topic: string;
      readonly partition: number;
      readonly beforeOffset: number;
    };

/** The ListOffsetsRequest timestamps for the end and the start of the log. */
const LATEST_TIMESTAMP = -1;
const EARLIEST_TIMESTAMP = -2;
const READ_COMMITTED = 1;

/** Returns the call name that KafkaAdminClient uses in its messages. */
export function callName(command: AdminCommand): string {
  if (command.type === 'alterConfig') return 'incrementalAlterConfigs';
  if (command.type === 'describeConsumerGroup') return 'describeConsumerGroups(api=FIND_COORDINATOR)';
  if (command.type === 'deleteGroup') return 'deleteConsumerGroups(api=FIND_COORDINATOR)';
  if (command.type === 'describeMetadata') return 'fetchMetadata';
  if (command.type === 'deleteTopic') return 'deleteTopics';
  return command.type === 'createTopic' ? 'createTopics' : command.type;
}

/**
 * Returns the tag that matches a response to its call. It includes the topic, because one command id may create
 * several.
 */
export function tagOf(command: AdminCommand): string {
  return `${command.type}-${command.commandId}-${command.type === 'createTopic' ? command.topic : ''}`;
}

/**
 * Builds a command's next request. `timeoutMs` is the broker-side timeout (`request.timeout.ms`). Describing topics
 * requests the configs first, then the partitions if the broker has DescribeTopicPartitions, and then the reassignments.
 */
export function requestOf(
  command: AdminCommand,
  node: NodeAddress,
  how: { readonly timeoutMs: number; readonly responses: readonly ResponseFrame[]; readonly features: Features },
): QueuedRequest {
  const { timeoutMs } = how;
  const common = { node, tag: tagOf(command), expectsResponse: true } as const;
  if (isShareGroupCommand(command)) return shareGroupRequest(command, common, how.responses);
  if (isClusterCommand(command)) return { ...common, ...clusterRequest(command, how) };
  switch (command.type) {
    case 'createTopic':
      return { ...common, ...createTopicRequest(command, timeoutMs) };
    case 'createPartitions': {
      const topics = [
        createPartitionsRequestCreatePartitionsTopic({
          name: command.topic,
          count: command.totalCount,
          assignments:
            command.newReplicas?.map((brokerIds) => createPartitionsRequestCreatePartitionsAssignment({ brokerIds })) ??
            null,
        }),
      ];
      return {
        ...common,
        api: 'CreatePartitions',
        body: createPartitionsRequest({ topics, timeoutMs }),
      };
    }
    case 'deleteTopic': {
      const topics = [deleteTopicsRequestDeleteTopicState({ name: command.topic })];
      return {
        ...common,
        api: 'DeleteTopics',
        body: deleteTopicsRequest({ topics, timeoutMs }),
      };
    }
    case 'alterPartitionReassignments': {
      const partitions = [
        alterPartitionReassignmentsRequestReassignablePartition({
          partitionIndex: command.partition,
          replicas: command.replicas,
        }),
      ];
      const topics = [alterPartitionReassignmentsRequestReassignableTopic({ name: command.topic, partitions })];
      return {
        ...common,
        api: 'AlterPartitionReassignments',
        body: alterPartitionReassignmentsRequest({ topics, timeoutMs }),
      };
    }
    case 'listPartitionReassignments':
      return { ...common, ...reassignmentsRequest(timeoutMs) };
    case 'electLeaders':
      return { ...common, ...electionRequest(command, timeoutMs) };
    case 'alterConfig':
      return {
        ...common,
        api: 'IncrementalAlterConfigs',
        body: alterRequest(command, command),
      };
    case 'describeConfigs':
      return {
        ...common,
        api: 'DescribeConfigs',
        body: describeRequest([command]),
      };
    case 'describeTopics': {
      const last = how.responses[how.responses.length - 1];
      const cursor = last?.api === 'DescribeTopicPartitions' ? last.body.nextCursor : null;
      if (
        cursor !== null ||
        (how.responses.length === 1 && isServedByBroker('DescribeTopicPartitions', how.features.release))
      ) {
        const body = describeTopicPartitionsRequest({ topics: command.topics.map((name) => ({ name })), cursor });
        return { ...common, api: 'DescribeTopicPartitions', body };
      }
      if (last !== undefined) return { ...common, ...reassignmentsRequest(timeoutMs) };
      const body = describeRequest(command.topics.map((topic) => ({ topic })));
      return { ...common, api: 'DescribeConfigs', body };
    }
    case 'resetOffsets':
      return resetRequest(command, common, how.responses);
    case 'describeConsumerGroup':
      return describeGroupRequest(command.group, common, how);
    case 'deleteGroup':
      return deleteGroupRequest(command.group, common, how.responses);
    case 'listTopics':
    case 'describeMetadata': {
      const names = command.type === 'listTopics' ? undefined : command.topics;
      const topics = names?.map((name) => metadataRequestMetadataRequestTopic({ name })) ?? null;
      return { ...common, api: 'Metadata', body: metadataRequest({ topics, allowAutoTopicCreation: false }) };
    }
    case 'fetchRecords':
      return { ...common, ...oneFetch(command) };
    case 'listOffsets':
      return { ...common, ...offsetRequest(command) };
    case 'deleteRecords': {
      const partitions = [
        deleteRecordsRequestDeleteRecordsPartition({ partitionIndex: command.partition, offset: command.beforeOffset }),
      ];
      const topics = [deleteRecordsRequestDeleteRecordsTopic({ name: command.topic, partitions })];
      return {
        ...common,
        api: 'DeleteRecords',
        body: deleteRecordsRequest({ topics, timeoutMs }),
      };
    }
    default:
      return unreachable(command);
  }
}

function createTopicRequest(command: Extract<AdminCommand, { type: 'createTopic' }>, timeoutMs: number) {
  const assignments = Object.entries(command.assignment ?? {}).map(([partition, brokerIds]) =>
    createTopicsRequestCreatableReplicaAssignment({ partitionIndex: Number(partition), brokerIds }),
  );
  const configs = Object.entries(command.configs ?? {}).map(([name, value]) =>
    createTopicsRequestCreatableTopicConfig({ name, value }),
  );
  const manual = assignments.length > 0;
  const topic = createTopicsRequestCreatableTopic({
    name: command.topic,
    numPartitions: manual ? -1 : (command.partitionCount ?? -1),
    replicationFactor: manual ? -1 : (command.replicationFactor ?? -1),
    assignments,
    configs,
  });
  return {
    api: 'CreateTopics',
    body: createTopicsRequest({ topics: [topic], timeoutMs }),
  } as const;
}

function offsetRequest(command: Extract<AdminCommand, { type: 'listOffsets' }>) {
  const partitions = [
    listOffsetsRequestListOffsetsPartition({
      partitionIndex: command.partition,
      timestamp: command.timestampMs ?? (command.bound === 'earliest' ? EARLIEST_TIMESTAMP : LATEST_TIMESTAMP),
    }),
  ];
  const topics = [listOffsetsRequestListOffsetsTopic({ name: command.topic, partitions })];
  return {
    api: 'ListOffsets',
    body: listOffsetsRequest({
      replicaId: -1,
      topics,
      isolationLevel: command.bound === 'lastStable' ? READ_COMMITTED : 0,
    }),
  } as const;
}

function electionRequest(command: Extract<AdminCommand, { type: 'electLeaders' }>, timeoutMs: number) {
  const topicPartitions = [
    electLeadersRequestTopicPartitions({ topic: command.topic, partitions: [command.partition] }),
  ];
  return {
    api: 'ElectLeaders',
    body: electLeadersRequest({
      electionType: command.electionType === 'PREFERRED' ? 0 : 1,
      topicPartitions,
      timeoutMs,
    }),
  } as const;
}

function reassignmentsRequest(timeoutMs: number) {
  const body = listPartitionReassignmentsRequest({ topics: null, timeoutMs });
  return { api: 'ListPartitionReassignments', body } as const;
}

/** Extracts the error and message from a response. */
export function responseError(frame: ResponseFrame): { readonly error: ErrorName; readonly message: string | null } {
  switch (frame.api) {
    case 'CreateTopics':
      return {
        error: errorName(frame.body.topics[0]?.errorCode ?? -1),
        message: frame.body.topics[0]?.errorMessage ?? null,
      };
    case 'CreatePartitions':
      return {
        error: errorName(frame.body.results[0]?.errorCode ?? -1),
        message: frame.body.results[0]?.errorMessage ?? null,
      };
    case 'ElectLeaders': {
      const part = frame.body.replicaElectionResults[0]?.partitionResult[0];
      return frame.body.errorCode !== 0
        ? { error: errorName(frame.body.errorCode), message: null }
        : { error: errorName(part?.errorCode ?? -1), message: part?.errorMessage ?? null };
    }
    case 'DeleteTopics':
      return {
        error: errorName(frame.body.responses[0]?.errorCode ?? -1),
        message: frame.body.responses[0]?.errorMessage ?? null,
      };
    case 'AlterPartitionReassignments': {
      const part = frame.body.responses[0]?.partitions[0];
      return frame.body.errorCode !== 0
        ? { error: errorName(frame.body.errorCode), message: frame.body.errorMessage }
        : { error: errorName(part?.errorCode ?? -1), message: part?.errorMessage ?? null };
    }
    case 'ListPartitionReassignments':
      return { error: errorName(frame.body.errorCode), message: frame.body.errorMessage };
    case 'IncrementalAlterConfigs':
      return {
        error: errorName(frame.body.responses[0]?.errorCode ?? -1),
        message: frame.body.responses[0]?.errorMessage ?? null,
      };
    case 'DescribeConfigs': {
      const failed = frame.body.results.find((result) => result.errorCode !== 0);
      return { error: errorName(failed?.errorCode ?? 0), message: failed?.errorMessage ?? null };
    }
    case 'FindCoordinator':
      return {
        error: errorName(frame.body.coordinators[0]?.errorCode ?? -1),
        message: frame.body.coordinators[0]?.errorMessage ?? null,
      };
    case 'OffsetFetch':
    case 'ConsumerGroupDescribe':
    case 'DescribeGroups': {
      // Each call decides for itself what a missing group means.
      const error = errorName(frame.body.groups[0]?.errorCode ?? -1);
      return { error: error === 'GROUP_ID_NOT_FOUND' ? 'NONE' : error, message: null };
    }
    case 'DeleteGroups':
      return { error: errorName(frame.body.results[0]?.errorCode ?? -1), message: null };
    case 'OffsetCommit':
      return { error: errorName(frame.body.topics[0]?.partitions[0]?.errorCode ?? -1), message: null };
    case 'Metadata':
    case 'DescribeTopicPartitions':
      return { error: 'NONE', message: null };
    case 'Fetch':
      return { error: errorName(frame.body.responses[0]?.partitions[0]?.errorCode ?? -1), message: null };
    case 'ListOffsets':
      return { error: errorName(frame.body.topics[0]?.partitions[0]?.errorCode ?? -1), message: null };
    case 'DeleteRecords':
      return { error: errorName(frame.body.topics[0]?.partitions[0]?.errorCode ?? -1), message: null };
    default:
      return (
        clusterResponseError(frame) ?? shareResponseError(frame) ?? { error: 'UNKNOWN_SERVER_ERROR', message: null }
      );
  }
}
