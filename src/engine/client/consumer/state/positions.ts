import { partitionName } from '../../../kernel/partition-name.ts';
import { copyConsumed, type OffsetRequestPartition, type ConsumedPartition, type Work } from './consumer-state.ts';
import { assignFields } from '../../../kernel/mutable.ts';
import { mapGet, mapMin, mapSet, mapValues } from '../../../kernel/persistent-map.ts';
import { msToUs } from '../../../kernel/units.ts';
import type { NodeAddress, QueuedRequest } from '../../../network-client/contract.ts';
import { queueRequest, type NetworkResult } from '../../../network-client/network-client.ts';
import { errorName } from '../../../protocol/errors.ts';
import {
  listOffsetsRequest,
  listOffsetsRequestListOffsetsPartition,
  listOffsetsRequestListOffsetsTopic,
} from '../../../protocol/generated/list-offsets-request.ts';
import type { ListOffsetsResponse } from '../../../protocol/generated/list-offsets-response.ts';
import {
  offsetForLeaderEpochRequest,
  offsetForLeaderEpochRequestOffsetForLeaderPartition,
  offsetForLeaderEpochRequestOffsetForLeaderTopic,
} from '../../../protocol/generated/offset-for-leader-epoch-request.ts';
import type { OffsetForLeaderEpochResponse } from '../../../protocol/generated/offset-for-leader-epoch-response.ts';
import { leaderOf, partitionOf, requestUpdate } from '../../shared/metadata.ts';
import { throwFromPoll, traceFetchFailure } from './poll-exception.ts';
import { putPartition } from './put-partition.ts';
import type { ConsumerSettings } from './consumer-settings.ts';
import { resetDurationMs } from '../../../configs/validate-config-value.ts';

/** The ListOffsets timestamps for the end and start of a log. */
const LATEST = -1;
const EARLIEST = -2;
const CONSUMER_REPLICA = -1;
const READ_COMMITTED = 1;

const NO_EVENTS: NetworkResult['events'] = [];

interface LeaderPartitions {
  readonly node: NodeAddress;
  readonly parts: ConsumedPartition[];
}

/** Sends each leader the offset lookups and position validations that are due (OffsetFetcher). */
export function sendOffsetRequests(work: Work): NetworkResult {
  let net = work.state.net;
  if (work.state.settings.reset === 'none' && throwIfWithoutOffset(work)) return { client: net, events: NO_EVENTS };
  if (
    mapMin(work.state.partitions, (part) =>
      part.status === 'needsOffset' || part.status === 'needsValidation' ? 0 : Infinity,
    ) > 0
  )
    return { client: net, events: NO_EVENTS };
  for (const status of ['needsOffset', 'needsValidation'] as const) {
    for (const { node, parts } of byLeader(work, status)) {
      const tag = `${status}-${work.state.nextTag}`;
      const requested: OffsetRequestPartition[] = parts.map((part) => ({
        key: partitionName(part.topic, part.partition),
        offset: part.position ?? -1,
        reset: resetOf(work, part),
      }));
      for (const part of parts)
        putPartition(
          work,
          assignFields(copyConsumed(part), { status: status === 'needsOffset' ? 'listing' : 'validating' }),
        );
      work.state.nextTag = work.state.nextTag + 1;
      work.state.pendingOffsetRequests = mapSet(work.state.pendingOffsetRequests, tag, requested);
      net = queueRequest(
        net,
        status === 'needsOffset' ? listRequest(work, node, parts, tag) : validationRequest(work, node, parts, tag),
        work.scope,
      ).client;
    }
  }
  return { client: net, events: [] };
}

function byLeader(work: Work, status: ConsumedPartition['status']): LeaderPartitions[] {
  const groups: LeaderPartitions[] = [];
  for (const part of mapValues(work.state.partitions)) {
    if (part.status !== status || part.notBeforeUs > work.scope.context.nowUs) continue;
    const node = leaderOf(work.state.metadata, part.topic, part.partition);
    if (node === null) {
      work.state.metadata = requestUpdate(work.state.metadata);
      continue;
    }
    const known = groups.find((group) => group.node.nodeId === node.nodeId);
    if (known === undefined) groups.push({ node, parts: [part] });
    else known.parts.push(part);
  }
  return groups;
}

/**
 * Makes poll() throw if a partition has neither a committed offset nor a reset policy, and returns whether it did
 * (SubscriptionState.resetInitializingPositions).
 */
function throwIfWithoutOffset(work: Work): boolean {
  const parts = mapValues(work.state.partitions).filter(
    ({ status, resetTo }) => status === 'needsOffset' && resetTo === null,
  );
  if (parts.length === 0) return false;
  const error = 'NoOffsetForPartitionException';
  for (const part of parts) traceFetchFailure(work, part, error);
  const names = parts.map(({ topic, partition }) => partitionName(topic, partition)).join(', ');
  throwFromPoll(work, { error, message: `Undefined offset with no reset policy for partitions: [${names}]` });
  return true;
}

function epochOf(work: Work, part: ConsumedPartition): number {
  return partitionOf(work.state.metadata, part.topic, part.partition)?.leaderEpoch ?? -1;
}

/** Groups partitions by topic. */
function byTopic(parts: readonly ConsumedPartition[]): ReadonlyMap<string, readonly ConsumedPartition[]> {
  const topics = new Map<string, ConsumedPartition[]>();
  for (const part of parts) {
    const known = topics.get(part.topic);
    if (known === undefined) topics.set(part.topic, [part]);
    else known.push(part);
  }
  return topics;
}

function resetOf(work: Work, { resetTo }: ConsumedPartition): ConsumerSettings['reset'] {
  return resetTo ?? work.state.settings.reset;
}

function resetTimestamp({ scope }: Work, reset: ConsumerSettings['reset']): number {
  const durationMs = resetDurationMs(reset);
  if (durationMs !== null) return Math.max(0, scope.context.nowMs - durationMs);
  return reset === 'earliest' ? EARLIEST : LATEST;
}

function listRequest(work: Work, node: NodeAddress, parts: readonly ConsumedPartition[], tag: string): QueuedRequest {
  const topics = [...byTopic(parts)].map(([name, ofTopic]) =>
    listOffsetsRequestListOffsetsTopic({
      name,
      partitions: ofTopic.map((part) =>
        listOffsetsRequestListOffsetsPartition({
          partitionIndex: part.partition,
          currentLeaderEpoch: epochOf(work, part),
          timestamp: resetTimestamp(work, resetOf(work, part)),
        }),
      ),
    }),
  );
  const isolationLevel = work.state.settings.isolation === 'read_committed' ? READ_COMMITTED : 0;
  return {
    node,
    api: 'ListOffsets',
    body: listOffsetsRequest({ replicaId: CONSUMER_REPLICA, isolationLevel, topics }),
    tag,
    expectsResponse: true,
  };
}

function validationRequest(
  work: Work,
  node: NodeAddress,
  parts: readonly ConsumedPartition[],
  tag: string,
): QueuedRequest {
  const topics = [...byTopic(parts)].map(([topic, ofTopic]) =>
    offsetForLeaderEpochRequestOffsetForLeaderTopic({
      topic,
      partitions: ofTopic.map((part) =>
        offsetForLeaderEpochRequestOffsetForLeaderPartition({
          partition: part.partition,
          currentLeaderEpoch: epochOf(work, part),
          leaderEpoch: part.positionEpoch,
        }),
      ),
    }),
  );
  return {
    node,
    api: 'OffsetForLeaderEpoch',
    body: offsetForLeaderEpochRequest({ replicaId: CONSUMER_REPLICA, topics }),
    tag,
    expectsResponse: true,
  };
}

export function onListedOffsets(
  work: Work,
  requested: readonly OffsetRequestPartition[],
  response: ListOffsetsResponse,
): void {
  for (const topic of response.topics) {
    for (const result of topic.partitions) {
      const key = `${topic.name}-${result.partitionIndex}`;
      const part = mapGet(work.state.partitions, key);
      if (part === undefined || part.status !== 'listing') continue;
      // A later seek has requested the other end of the log (SubscriptionState.maybeSeekUnvalidated).
      if (requested.find((one) => one.key === key)?.reset !== resetOf(work, part)) continue;
      const error = errorName(result.errorCode);
      if (error !== 'NONE') {
        retryLater(work, part, 'needsOffset');
        continue;
      }
      // With `by_duration`, there is no offset until a record is new enough. The client then treats the request as
      // pending until `request.timeout.ms` has passed (OffsetFetcher.resetPositionsAsync).
      if (result.offset < 0) {
        const notBeforeUs = work.scope.context.nowUs + msToUs(work.state.settings.requestTimeoutMs);
        putPartition(work, assignFields(copyConsumed(part), { status: 'needsOffset', notBeforeUs }));
        continue;
      }
      const fields = {
        status: 'fetching',
        resetTo: null,
        position: result.offset,
        positionEpoch: -1,
        validatedEpoch: epochOf(work, part),
      } as const;
      putPartition(work, assignFields(copyConsumed(part), fields));
      const reason =
        part.resetTo === null ? `auto.offset.reset=${work.state.settings.reset}` : `seek to the ${part.resetTo} offset`;
      work.scope.effects.push({
        type: 'trace',
        event: {
          type: 'PositionReset',
          client: work.state.config.clientId,
          topic: part.topic,
          partition: part.partition,
          offset: result.offset,
          cause: part.resetTo === null ? 'autoOffsetReset' : 'seekToBound',
          reason,
        },
      });
    }
  }
}

function retryLater(work: Work, part: ConsumedPartition, status: ConsumedPartition['status']): void {
  putPartition(
    work,
    assignFields(copyConsumed(part), {
      status,
      notBeforeUs: work.scope.context.nowUs + msToUs(work.state.settings.retryBackoffMs),
    }),
  );
  work.state.metadata = requestUpdate(work.state.metadata);
}

/**
 * Validates positions. If the epoch ends before the position, the log was truncated and reading resumes at the epoch's
 * end.
 */
export function onEpochEndOffsets(
  work: Work,
  requested: readonly OffsetRequestPartition[],
  response: OffsetForLeaderEpochResponse,
): void {
  for (const topic of response.topics) {
    for (const result of topic.partitions) {
      const key = partitionName(topic.topic, result.partition);
      const part = mapGet(work.state.partitions, key);
      if (part === undefined || part.status !== 'validating' || part.position === null) continue;
      if (errorName(result.errorCode) !== 'NONE') {
        retryLater(work, part, 'needsValidation');
        continue;
      }
      // A position that has moved since the request must be validated again.
      if (requested.find((one) => one.key === key)?.offset !== part.position) {
        putPartition(work, assignFields(copyConsumed(part), { status: 'needsValidation' }));
        continue;
      }
      const validated: ConsumedPartition = assignFields(copyConsumed(part), {
        status: 'fetching',
        validatedEpoch: epochOf(work, part),
      });
      const unknown = result.endOffset < 0 || result.leaderEpoch < 0;
      const truncated = unknown || result.endOffset < part.position;
      if (truncated && work.state.settings.reset === 'none') {
        const error = 'LogTruncationException';
        traceFetchFailure(work, part, error);
        throwFromPoll(work, { error, message: `Detected truncated partitions: [${key} at offset ${part.position}]` });
      } else if (unknown) {
        // The leader does not know the epoch, so the reset policy applies.
        putPartition(work, assignFields(copyConsumed(part), { status: 'needsOffset' }));
      } else if (truncated) {
        putPartition(work, { ...validated, position: result.endOffset, positionEpoch: result.leaderEpoch });
        work.scope.effects.push({
          type: 'trace',
          event: {
            type: 'PositionReset',
            client: work.state.config.clientId,
            topic: part.topic,
            partition: part.partition,
            offset: result.endOffset,
            cause: 'truncation',
            reason: 'truncation detected',
          },
        });
      } else putPartition(work, validated);
    }
  }
}
