import { mapGet, mapHas, mapValues } from '../../kernel/persistent-map.ts';
import { errorCode } from '../../protocol/errors.ts';
import type { OffsetFetchRequestOffsetFetchRequestGroup } from '../../protocol/generated/offset-fetch-request.ts';
import {
  offsetFetchResponse,
  type OffsetFetchResponseOffsetFetchResponseGroup,
  type OffsetFetchResponseOffsetFetchResponsePartitions,
} from '../../protocol/generated/offset-fetch-response.ts';
import type { RequestFrameOf } from '../../protocol/wire.ts';
import { partitionKey, type BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import type { Group } from '../groups/group.ts';
import { findGroup, groupError } from './group-work.ts';
import { ZERO_UUID } from '../../protocol/codec.ts';
import { usesTopicIds } from '../../protocol/api-versions.ts';
import { withTopicNames, isUnknownTopicId } from '../metadata/topic-ids.ts';
import { findTopic } from '../metadata/metadata-cache.ts';
import { offsetFetchError } from './offset-checks.ts';

const FIRST_VERSION_WITH_GROUP_ERROR = 2;
const FIRST_VERSION_WITH_MANY_GROUPS = 8;
const NO_OFFSET = -1;

/**
 * Returns committed offsets, with -1 where there is none. A request without topics gets all of them
 * (GroupMetadataManager.getOffsets).
 */
export function onOffsetFetch(
  state: BrokerState,
  requestId: number,
  { api, body, version }: RequestFrameOf<'OffsetFetch'>,
  scope: BrokerScope,
): BrokerState {
  const { requireStable } = body;
  if (version >= FIRST_VERSION_WITH_MANY_GROUPS) {
    const groups = body.groups.map((requested) => {
      const { topics } = requested;
      const named = topics !== null && usesTopicIds({ api, version }) ? withTopicNames(state.metadata, topics) : topics;
      return fetchOffsets(state, { ...requested, topics: named }, requireStable);
    });
    scope.effects.push({ type: 'respond', requestId, api: 'OffsetFetch', body: offsetFetchResponse({ groups }) });
    return state;
  }
  const { groupId } = body;
  const topics = body.topics?.map((topic) => ({ ...topic, topicId: ZERO_UUID })) ?? null;
  const response = fetchOffsets(state, { groupId, memberId: null, memberEpoch: -1, topics }, requireStable);
  scope.effects.push({
    type: 'respond',
    requestId,
    api: 'OffsetFetch',
    body: offsetFetchResponse({
      errorCode: response.errorCode,
      topics:
        version < FIRST_VERSION_WITH_GROUP_ERROR && response.errorCode !== 0
          ? withPartitionErrors(topics ?? [], response.errorCode)
          : response.topics,
    }),
  });
  return state;
}

/** Repeats a group's error for each requested partition, for the versions that have no other place for it. */
function withPartitionErrors(
  topics: NonNullable<OffsetFetchRequestOffsetFetchRequestGroup['topics']>,
  code: number,
): OffsetFetchResponseOffsetFetchResponseGroup['topics'] {
  return topics.map(({ name, topicId, partitionIndexes }) => ({
    name,
    topicId,
    partitions: partitionIndexes.map((partition) => ({
      ...partitionOffsetResponse(null, { topic: name, partition }, false),
      errorCode: code,
    })),
  }));
}

function fetchOffsets(
  state: BrokerState,
  requested: OffsetFetchRequestOffsetFetchRequestGroup,
  requireStable: boolean,
): OffsetFetchResponseOffsetFetchResponseGroup {
  const { groupId } = requested;
  const error = groupError(state, groupId, true) ?? offsetFetchError(state, requested);
  if (error !== null) return { groupId, topics: [], errorCode: errorCode(error) };
  const group = findGroup(state, groupId);
  const wanted =
    requested.topics ??
    (group === null
      ? []
      : topicsOf(group).map((topic) => ({
          ...topic,
          topicId: findTopic(state.metadata, topic.name)?.topicId ?? ZERO_UUID,
        })));
  const topics = wanted.map(({ name, topicId, partitionIndexes }) => ({
    name,
    topicId,
    partitions: partitionIndexes.map((partition) =>
      partitionOffsetResponse(group, { topic: name, partition }, requireStable),
    ),
  }));
  return { groupId, topics, errorCode: 0 };
}

function topicsOf(group: Group): readonly { readonly name: string; readonly partitionIndexes: readonly number[] }[] {
  const topics = new Map<string, number[]>();
  for (const { topic, partition } of mapValues(group.offsets)) {
    const partitions = topics.get(topic);
    if (partitions === undefined) topics.set(topic, [partition]);
    else partitions.push(partition);
  }
  return [...topics].map(([name, partitions]) => ({ name, partitionIndexes: partitions.sort((a, b) => a - b) }));
}

/**
 * Builds one partition's response. With `requireStable`, the client must retry while a commit or transaction is pending
 * for it.
 */
function partitionOffsetResponse(
  group: Group | null,
  { topic, partition }: { readonly topic: string; readonly partition: number },
  requireStable: boolean,
): OffsetFetchResponseOffsetFetchResponsePartitions {
  const key = partitionKey(topic, partition);
  const unstable = requireStable && group !== null && hasPendingOffset(group, key);
  const stored = group === null || unstable ? undefined : mapGet(group.offsets, key);
  return {
    partitionIndex: partition,
    committedOffset: stored?.offset ?? NO_OFFSET,
    committedLeaderEpoch: stored?.leaderEpoch ?? -1,
    metadata: stored?.metadata ?? '',
    errorCode: errorCode(isUnknownTopicId(topic) ? 'UNKNOWN_TOPIC_ID' : unstable ? 'UNSTABLE_OFFSET_COMMIT' : 'NONE'),
  };
}

function hasPendingOffset(group: Group, key: string): boolean {
  return (
    mapHas(group.pendingOffsets, key) || mapValues(group.pendingTxnOffsets).some((pending) => mapHas(pending, key))
  );
}
