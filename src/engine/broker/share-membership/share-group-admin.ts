import { mapValues } from '../../kernel/persistent-map.ts';
import type { Offset } from '../../kernel/units.ts';
import { withGroupOperations } from '../../protocol/authorized-operations.ts';
import { ZERO_UUID } from '../../protocol/codec.ts';
import type { AlterShareGroupOffsetsRequest } from '../../protocol/generated/alter-share-group-offsets-request.ts';
import { alterShareGroupOffsetsResponse } from '../../protocol/generated/alter-share-group-offsets-response.ts';
import type { DeleteShareGroupOffsetsRequest } from '../../protocol/generated/delete-share-group-offsets-request.ts';
import { deleteShareGroupOffsetsResponse } from '../../protocol/generated/delete-share-group-offsets-response.ts';
import type { ShareGroupDescribeRequest } from '../../protocol/generated/share-group-describe-request.ts';
import {
  shareGroupDescribeResponseDescribedGroup,
  shareGroupDescribeResponseMember,
} from '../../protocol/generated/share-group-describe-response.ts';
import type { TopicIdPartition } from '../../protocol/share-protocol.ts';
import type { ShareWork } from '../coordinators/share-work.ts';
import { byTopicId } from '../groups/consumer-group.ts';
import { findTopic, findPartition } from '../metadata/metadata-cache.ts';
import { shareGroupState } from '../shares/share-group.ts';
import { shareError, NO_SHARE_ERROR, type PersisterCall } from '../shares/share-state.ts';
import { namedTopics } from './share-group-records.ts';
import {
  lookUpShareGroup,
  lookUpEmptyGroup,
  finishGroupTask,
  storeShareGroup,
  whileInitializing,
  stateDeletion,
} from './store-share-group.ts';

export function onShareGroupDescribe(work: ShareWork, requestId: number, body: ShareGroupDescribeRequest): void {
  const { metadata, features } = work.state;
  const groups = body.groupIds.map((groupId) => {
    const group = lookUpShareGroup(work, groupId, 'fail');
    if ('errorCode' in group) return shareGroupDescribeResponseDescribedGroup({ groupId, ...group });
    const members = mapValues(group.members).map((member) =>
      shareGroupDescribeResponseMember({
        ...member,
        assignment: { topicPartitions: namedTopics(metadata, member.assigned) },
      }),
    );
    return shareGroupDescribeResponseDescribedGroup({
      ...group,
      groupState: shareGroupState(group),
      assignorName: 'simple',
      members,
    });
  });
  work.scope.effects.push({
    type: 'respond',
    requestId,
    api: 'ShareGroupDescribe',
    body: { throttleTimeMs: 0, groups: withGroupOperations(groups, body, features.release) },
  });
}

/** Replaces the state of an empty group's partitions with new start offsets. It creates the group if necessary. */
export function onAlterShareGroupOffsets(
  work: ShareWork,
  requestId: number,
  { groupId, topics }: AlterShareGroupOffsetsRequest,
): void {
  const { state } = work;
  const starts: (TopicIdPartition & { readonly startOffset: Offset })[] = [];
  const responses = topics.map(({ topicName, partitions }) => {
    const topicId = findTopic(state.metadata, topicName)?.topicId ?? ZERO_UUID;
    return {
      topicName,
      topicId,
      partitions: partitions.map(({ partitionIndex, startOffset }) => {
        if (findPartition(state.metadata, topicName, partitionIndex) === null)
          return { partitionIndex, ...shareError('UNKNOWN_TOPIC_OR_PARTITION') };
        starts.push({ topicId, partition: partitionIndex, startOffset });
        return { partitionIndex, ...NO_SHARE_ERROR };
      }),
    };
  });
  const reply = {
    requestId,
    api: 'AlterShareGroupOffsets',
    body: alterShareGroupOffsetsResponse({ responses }),
  } as const;
  const group = lookUpEmptyGroup(work, groupId, 'create');
  if ('errorCode' in group) return finishGroupTask(work, { groupId, reply }, group);
  const calls = starts.map((start): PersisterCall => ({
    api: 'InitializeShareGroupState',
    groupId,
    ...start,
    stateEpoch: group.groupEpoch,
  }));
  storeShareGroup(work, whileInitializing(work, group, calls), { groupId, calls, reply });
}

export function onDeleteShareGroupOffsets(
  work: ShareWork,
  requestId: number,
  { groupId, topics }: DeleteShareGroupOffsetsRequest,
): void {
  const reply = { requestId, api: 'DeleteShareGroupOffsets', body: deleteShareGroupOffsetsResponse() } as const;
  const group = lookUpEmptyGroup(work, groupId, 'fail');
  if ('errorCode' in group) return finishGroupTask(work, { groupId, reply }, group);
  const stored = [...byTopicId(group.initialized).map(({ topicId }) => topicId), ...group.deleting];
  const responses = topics.map(({ topicName }) => {
    const topicId = findTopic(work.state.metadata, topicName)?.topicId;
    if (topicId !== undefined && stored.includes(topicId)) return { topicName, topicId, ...NO_SHARE_ERROR };
    return {
      topicName,
      topicId: ZERO_UUID,
      ...shareError(
        'UNKNOWN_TOPIC_OR_PARTITION',
        topicId === undefined ? undefined : 'There is no offset information to delete.',
      ),
    };
  });
  const { after, calls } = stateDeletion(
    work.state,
    group,
    responses.filter((one) => one.errorCode === 0).map(({ topicId }) => topicId),
  );
  storeShareGroup(work, after, { groupId, calls, reply: { ...reply, body: { ...reply.body, responses } } });
}
