import { assignFields } from '../../../kernel/mutable.ts';
import { mapGet, mapMin, mapValues } from '../../../kernel/persistent-map.ts';
import { errorName, isRetriable, type ErrorName } from '../../../protocol/errors.ts';
import {
  offsetFetchRequest,
  offsetFetchRequestOffsetFetchRequestGroup,
} from '../../../protocol/generated/offset-fetch-request.ts';
import type { OffsetFetchResponseOffsetFetchResponsePartitions } from '../../../protocol/generated/offset-fetch-response.ts';
import { copyConsumed, type ConsumedPartition } from '../state/consumer-state.ts';
import { sendToCoordinator, failConsumer, retryUs, identifyTopics } from './coordinator-requests.ts';
import type { MemberWork } from '../state/group-member.ts';
import { loseCoordinator } from './membership.ts';
import { applySeenEpoch } from '../../shared/client-network.ts';
import { partitionOf, topicNameOf, requestUpdate } from '../../shared/metadata.ts';
import { putPartition } from '../state/put-partition.ts';
import type { ResponseFrameOf } from '../../../protocol/wire.ts';
import { usesTopicIds } from '../../../protocol/api-versions.ts';

/**
 * Requests the group's committed offsets for newly assigned partitions
 * (ConsumerCoordinator.initWithCommittedOffsetsIfNeeded).
 */
export function requestCommittedOffsets(work: MemberWork): void {
  const { nowUs } = work.scope.context;
  const { coordinator, settings } = work.state.group;
  const isDue = (part: ConsumedPartition): boolean => part.status === 'needsCommitted' && part.notBeforeUs <= nowUs;
  if (coordinator.node === null || mapMin(work.state.partitions, (part) => (isDue(part) ? 0 : Infinity)) > 0) return;
  const named: { readonly name: string; readonly partitionIndexes: number[] }[] = [];
  for (const part of mapValues(work.state.partitions)) {
    if (!isDue(part)) continue;
    const last = named.find(({ name }) => name === part.topic);
    if (last === undefined) named.push({ name: part.topic, partitionIndexes: [part.partition] });
    else last.partitionIndexes.push(part.partition);
    putPartition(work, assignFields(copyConsumed(part), { status: 'askingCommitted' }));
  }
  const { topics, version } = identifyTopics(work, named);
  // Wait for the offsets of undecided transactions.
  const body = offsetFetchRequest({
    groups: [offsetFetchRequestOffsetFetchRequestGroup({ groupId: settings.groupId, topics })],
    requireStable: true,
  });
  sendToCoordinator(work, { api: 'OffsetFetch', version, body, tag: 'committed' });
}

export function onCommittedOffsets(work: MemberWork, frame: ResponseFrameOf<'OffsetFetch'>): void {
  const response = frame.body;
  const group = response.groups.find(({ groupId }) => groupId === work.state.group.settings.groupId);
  const error = errorName(group?.errorCode ?? response.errorCode);
  if (error === 'COORDINATOR_NOT_AVAILABLE' || error === 'NOT_COORDINATOR') return loseCoordinator(work, error);
  if (error !== 'NONE') return isRetriable(error) ? scheduleRetry(work) : failConsumer(work, error);
  for (const topic of group?.topics ?? []) {
    const name = usesTopicIds(frame) ? topicNameOf(work.state.metadata, topic.topicId) : topic.name;
    // The topic was recreated in the meantime.
    if (name === null) return scheduleRetry(work);
    for (const partitionResponse of topic.partitions) {
      const part = mapGet(work.state.partitions, `${name}-${partitionResponse.partitionIndex}`);
      if (part?.status === 'askingCommitted') onCommittedOffset(work, part, partitionResponse);
    }
  }
}

function scheduleRetry(work: MemberWork): void {
  for (const part of mapValues(work.state.partitions))
    if (part.status === 'askingCommitted')
      putPartition(work, assignFields(copyConsumed(part), { status: 'needsCommitted', notBeforeUs: retryUs(work, 0) }));
}

function onCommittedOffset(
  work: MemberWork,
  part: ConsumedPartition,
  partitionResponse: OffsetFetchResponseOffsetFetchResponsePartitions,
): void {
  const error: ErrorName = errorName(partitionResponse.errorCode);
  if (error === 'UNKNOWN_TOPIC_ID') work.state.metadata = requestUpdate(work.state.metadata);
  if (error !== 'NONE') return isRetriable(error) ? scheduleRetry(work) : failConsumer(work, error);
  // The group has no committed offset, so the reset policy applies.
  if (partitionResponse.committedOffset < 0)
    return putPartition(work, assignFields(copyConsumed(part), { status: 'needsOffset' }));
  const { topic, partition } = part;
  const { committedOffset: offset, committedLeaderEpoch: epoch } = partitionResponse;
  // Record the epoch, because an older leader would not know it and its response would reset the position.
  applySeenEpoch(work, { topic, partition, leaderEpoch: epoch });
  const leaderEpoch = partitionOf(work.state.metadata, topic, partition)?.leaderEpoch ?? -1;
  putPartition(
    work,
    assignFields(copyConsumed(part), {
      // The log may have been truncated below the committed offset (KIP-320).
      status: epoch >= 0 ? 'needsValidation' : 'fetching',
      position: offset,
      positionEpoch: epoch,
      validatedEpoch: leaderEpoch,
      committed: offset,
    }),
  );
  const { clientId } = work.state.config;
  work.scope.effects.push({
    type: 'trace',
    event: {
      type: 'PositionReset',
      client: clientId,
      topic,
      partition,
      offset,
      cause: 'committedOffset',
      reason: 'committed offset',
    },
  });
}
