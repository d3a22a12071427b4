import { ZERO_UUID } from '../../protocol/codec.ts';
import { errorName } from '../../protocol/errors.ts';
import type { DescribeShareGroupOffsetsRequest } from '../../protocol/generated/describe-share-group-offsets-request.ts';
import { type ShareWork, servesShareGroups, existingTopic } from '../coordinators/share-work.ts';
import { groupError } from '../group-coordinator/group-work.ts';
import { findTopic } from '../metadata/metadata-cache.ts';
import { callPersister } from '../share-coordinator/persister.ts';
import { sharePartitionKey } from '../shares/share-partition.ts';
import {
  type OffsetsQuery,
  shareError,
  findShareGroup,
  NO_SHARE_ERROR,
  type PersisterCall,
  type StateResult,
} from '../shares/share-state.ts';
import { namedTopics } from './share-group-records.ts';

type DescribedGroup = OffsetsQuery['groups'][number];
type DescribedPartition = DescribedGroup['topics'][number]['partitions'][number];

/** Handles DescribeShareGroupOffsets. It reports what the share coordinators have stored, which trails the leaders. */
export function onDescribeShareGroupOffsets(
  work: ShareWork,
  requestId: number,
  body: DescribeShareGroupOffsetsRequest,
): void {
  const { state } = work;
  const groups = body.groups.map(({ groupId, topics }): DescribedGroup => {
    // Only the list of all partitions needs the group's coordinator.
    const error = servesShareGroups(state)
      ? topics === null
        ? groupError(state, groupId, true)
        : null
      : 'UNSUPPORTED_VERSION';
    if (error !== null) return { groupId, topics: [], ...shareError(error) };
    const named = topics ?? namedTopics(state.metadata, findShareGroup(state, groupId)?.initialized ?? []);
    return {
      groupId,
      ...NO_SHARE_ERROR,
      topics: named.map(({ topicName, partitions }) => ({
        topicName,
        topicId: findTopic(state.metadata, topicName)?.topicId ?? ZERO_UUID,
        partitions: partitions.map((partitionIndex) => ({
          partitionIndex,
          startOffset: -1,
          leaderEpoch: 0,
          lag: -1,
          ...NO_SHARE_ERROR,
        })),
      })),
    };
  });
  const calls = groups.flatMap(({ groupId, topics }) =>
    topics.flatMap(({ topicId, partitions }) =>
      partitions.map(({ partitionIndex: partition }): PersisterCall => ({
        api: 'ReadShareGroupStateSummary',
        groupId,
        topicId,
        partition,
      })),
    ),
  );
  callPersister(
    work,
    calls.filter((call) => existingTopic(state, call) !== null),
    { type: 'offsets', requestId, groups, summaries: null },
  );
}

export function continueOffsetsQuery(work: ShareWork, query: OffsetsQuery, results: readonly StateResult[]): void {
  if (query.summaries === null) {
    const summaries = results.filter((result) => result.errorCode === 0);
    const started = [...byKey(summaries).values()].filter(
      ({ startOffset, deliveryCompleteCount }) => startOffset !== -1 && deliveryCompleteCount !== -1,
    );
    return callPersister(
      work,
      started.map(({ groupId, topicId, partition }) => ({ api: 'ListOffsets', groupId, topicId, partition })),
      { ...query, summaries },
    );
  }
  const [summaries, ends] = [byKey(query.summaries), byKey(results)];
  const complete = (key: string, described: DescribedPartition): DescribedPartition => {
    const [summary, end] = [summaries.get(key), ends.get(key)];
    if (summary === undefined) return described;
    if (end !== undefined && end.errorCode !== 0)
      return { ...described, startOffset: 0, ...shareError(errorName(end.errorCode)) };
    const { startOffset, leaderEpoch, deliveryCompleteCount } = summary;
    return {
      ...described,
      startOffset,
      leaderEpoch,
      lag: end === undefined ? -1 : end.startOffset - startOffset - deliveryCompleteCount,
    };
  };
  const groups = query.groups.map((group) => ({
    ...group,
    topics: group.topics.map((topic) => ({
      ...topic,
      partitions: topic.partitions.map((one) =>
        complete(
          sharePartitionKey({ groupId: group.groupId, topicId: topic.topicId, partition: one.partitionIndex }),
          one,
        ),
      ),
    })),
  }));
  work.scope.effects.push({
    type: 'respond',
    requestId: query.requestId,
    api: 'DescribeShareGroupOffsets',
    body: { throttleTimeMs: 0, groups },
  });
}

function byKey(results: readonly StateResult[]): ReadonlyMap<string, StateResult> {
  return new Map(results.map((result) => [sharePartitionKey(result), result]));
}
