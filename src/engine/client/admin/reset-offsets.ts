import type { NodeAddress, QueuedRequest } from '../../network-client/contract.ts';
import { describeGroupsRequest } from '../../protocol/generated/describe-groups-request.ts';
import { findCoordinatorRequest } from '../../protocol/generated/find-coordinator-request.ts';
import {
  listOffsetsRequest,
  listOffsetsRequestListOffsetsPartition,
  listOffsetsRequestListOffsetsTopic,
} from '../../protocol/generated/list-offsets-request.ts';
import {
  offsetCommitRequest,
  offsetCommitRequestOffsetCommitRequestPartition,
  offsetCommitRequestOffsetCommitRequestTopic,
} from '../../protocol/generated/offset-commit-request.ts';
import type { ResponseFrame } from '../../protocol/wire.ts';
import { deleteGroupsRequest } from '../../protocol/generated/delete-groups-request.ts';
import { LAST_OFFSET_VERSION_WITH_NAMES } from '../../protocol/api-versions.ts';
import type { CallOutcome } from '../command-result.ts';

/**
 * The equivalent of `kafka-consumer-groups --reset-offsets --execute` for one partition
 * (ConsumerGroupCommand.resetOffsets). `Simplified:` a KIP-848 group is not checked for members first; its commit is
 * rejected instead.
 */
export interface ResetOffsets {
  readonly type: 'resetOffsets';
  readonly commandId: number;
  readonly group: string;
  readonly topic: string;
  readonly partition: number;
  readonly to: number | 'earliest' | 'latest';
}

/** The ListOffsetsRequest timestamps for the end and start of a log. */
const LATEST = -1;
const EARLIEST = -2;
const CONSUMER_GROUP = 0;
const NO_GENERATION = -1;

/**
 * The steps of a reset: find the coordinator, get the group's state from it, get the log bounds from the partition
 * leader, and commit.
 */
export type ResetStep = 'findCoordinator' | 'describe' | 'listEnd' | 'commit';

export function resetStep({ to }: ResetOffsets, responses: readonly ResponseFrame[]): ResetStep {
  if (responses.length === 0) return 'findCoordinator';
  if (responses.length === 1) return 'describe';
  return responses.length - 2 < endsOf(to).length ? 'listEnd' : 'commit';
}

/** Returns the log bounds to look up. An explicit offset needs both, because it is clamped to the log. */
function endsOf(to: ResetOffsets['to']): readonly number[] {
  return to === 'earliest' ? [EARLIEST] : to === 'latest' ? [LATEST] : [EARLIEST, LATEST];
}

/** Returns the coordinator's broker id, or -1 if it is not known yet. */
export function coordinatorOf([found]: readonly ResponseFrame[]): number {
  return found?.api === 'FindCoordinator' ? (found.body.coordinators[0]?.nodeId ?? -1) : -1;
}

type Common = Pick<QueuedRequest, 'tag' | 'expectsResponse'> & { readonly node: NodeAddress };

export function coordinatorRequest(group: string, common: Common): QueuedRequest {
  const body = findCoordinatorRequest({ keyType: CONSUMER_GROUP, coordinatorKeys: [group] });
  return { ...common, api: 'FindCoordinator', body };
}

/** Returns the next request that deletes a group: FindCoordinator, and then DeleteGroups. */
export function deleteGroupRequest(group: string, common: Common, responses: readonly ResponseFrame[]): QueuedRequest {
  if (responses.length === 0) return coordinatorRequest(group, common);
  const body = deleteGroupsRequest({ groupsNames: [group] });
  return { ...common, api: 'DeleteGroups', body };
}

export function resetRequest(
  command: ResetOffsets,
  common: Common,
  responses: readonly ResponseFrame[],
): QueuedRequest {
  const { group, topic, partition, to } = command;
  switch (resetStep(command, responses)) {
    case 'findCoordinator':
      return coordinatorRequest(group, common);
    case 'describe':
      return {
        ...common,
        api: 'DescribeGroups',
        body: describeGroupsRequest({ groups: [group] }),
      };
    case 'listEnd': {
      const timestamp = endsOf(to)[responses.length - 2] ?? LATEST;
      const partitions = [listOffsetsRequestListOffsetsPartition({ partitionIndex: partition, timestamp })];
      const topics = [listOffsetsRequestListOffsetsTopic({ name: topic, partitions })];
      return {
        ...common,
        api: 'ListOffsets',
        body: listOffsetsRequest({ replicaId: -1, topics }),
      };
    }
    case 'commit': {
      const partitions = [
        offsetCommitRequestOffsetCommitRequestPartition({
          partitionIndex: partition,
          committedOffset: newOffset(command, responses),
          committedLeaderEpoch: -1,
          committedMetadata: '',
        }),
      ];
      const topics = [offsetCommitRequestOffsetCommitRequestTopic({ name: topic, partitions })];
      const body = offsetCommitRequest({
        groupId: group,
        generationIdOrMemberEpoch: NO_GENERATION,
        memberId: '',
        topics,
      });
      return { ...common, api: 'OffsetCommit', version: LAST_OFFSET_VERSION_WITH_NAMES, body };
    }
  }
}

function newOffset({ to }: ResetOffsets, responses: readonly ResponseFrame[]): number {
  const ends = responses.flatMap((response) =>
    response.api === 'ListOffsets' ? [response.body.topics[0]?.partitions[0]?.offset ?? 0] : [],
  );
  const [earliest = 0, latest = earliest] = ends;
  return typeof to === 'number' ? Math.min(Math.max(to, earliest), latest) : earliest;
}

const TABLE_WIDTHS = [30, 30, 10, 15] as const;

/** Returns the tool's output or error, or null while more requests are needed. */
export function resetOutcome(
  command: ResetOffsets,
  responses: readonly ResponseFrame[],
  frame: ResponseFrame,
): CallOutcome | null {
  const { group, topic, partition } = command;
  if (frame.api === 'DescribeGroups') {
    const state = frame.body.groups[0]?.groupState ?? 'Dead';
    if (state === 'Empty' || state === 'Dead') return null;
    return {
      error: 'Error',
      message: `Assignments can only be reset if the group '${group}' is inactive, but the current state is ${state}.`,
    };
  }
  if (frame.api !== 'OffsetCommit') return null;
  const offset = newOffset(command, responses);
  const row = (cells: readonly string[]): string => cells.map((cell, i) => cell.padEnd(TABLE_WIDTHS[i] ?? 0)).join(' ');
  return {
    text: `${row(['GROUP', 'TOPIC', 'PARTITION', 'NEW-OFFSET'])}\n${row([group, topic, String(partition), String(offset)])}`,
    result: { kind: 'offsetReset', groupId: group, topic, partition, offset },
  };
}
