import type { Codecs } from '../../kernel/codecs.ts';
import {
  EARLIEST_LOCAL_TIMESTAMP,
  EARLIEST_TIMESTAMP,
  FIRST_VERSION_BY_TIMESTAMP,
  LATEST_TIMESTAMP,
  offsetForTimestamp,
  type TimestampAndOffset,
} from '../../log/list-offsets.ts';
import { lastStableOffset } from '../../log/log-state.ts';
import { errorCode, type ErrorName } from '../../protocol/errors.ts';
import type { ListOffsetsRequestListOffsetsPartition } from '../../protocol/generated/list-offsets-request.ts';
import type { ListOffsetsResponseListOffsetsPartitionResponse } from '../../protocol/generated/list-offsets-response.ts';
import { senderName, type RequestFrameOf } from '../../protocol/wire.ts';
import { getPartition, notHostedError, partitionKey, type BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { checkAccess, type Partition } from '../partition/partition.ts';
import { distinctBy, duplicatesOf } from '../../kernel/duplicates.ts';

const CONSUMER_REPLICA_ID = -1;
const DEBUGGING_REPLICA_ID = -2;
const READ_COMMITTED = 1;
/** Older versions get LEADER_NOT_AVAILABLE instead (KIP-207). */
const FIRST_VERSION_WITH_OFFSET_NOT_AVAILABLE = 5;

type Bound = 'logEnd' | 'highWatermark' | 'txnCommitted';
type Lookup = { readonly error: ErrorName } | { readonly error: null; readonly found: TimestampAndOffset | null };

interface Requester {
  readonly bound: Bound;
  readonly onlyLeader: boolean;
  readonly from: string;
  readonly codecs: Codecs;
}

/** Handles ListOffsets (KafkaApis.handleListOffsetRequestV1AndAbove). */
export function onListOffsets(
  state: BrokerState,
  requestId: number,
  frame: RequestFrameOf<'ListOffsets'>,
  scope: BrokerScope,
): BrokerState {
  const requester = requesterOf(frame, scope.context.codecs);
  const duplicates = duplicatesOf(
    frame.body.topics.flatMap(({ name, partitions }) =>
      partitions.map(({ partitionIndex }) => partitionKey(name, partitionIndex)),
    ),
  );
  // Kafka 4 collects its results by partition.
  const answered =
    state.features.release === '3.9'
      ? frame.body.topics
      : frame.body.topics
          .filter(({ partitions }) => partitions.length > 0)
          .map(({ name, partitions }) => ({ name, partitions: distinctBy(partitions, (each) => each.partitionIndex) }));
  const topics = answered.map((topic) => ({
    name: topic.name,
    partitions: topic.partitions.map((requested) => {
      const { partitionIndex, timestamp } = requested;
      if (duplicates.has(partitionKey(topic.name, partitionIndex)))
        return partitionResponse(partitionIndex, { error: 'INVALID_REQUEST' });
      if (timestamp < 0 && frame.version < (FIRST_VERSION_BY_TIMESTAMP[timestamp] ?? Infinity))
        return partitionResponse(partitionIndex, { error: 'UNSUPPORTED_VERSION' });
      const result = lookUp(state, topic.name, requested, requester);
      if (result.error !== null) {
        const at = { brokerId: state.identity.brokerId, topic: topic.name, partition: requested.partitionIndex };
        scope.effects.push({
          type: 'trace',
          event: { type: 'RequestRefused', ...at, api: 'ListOffsets', error: result.error, from: requester.from },
        });
      }
      const isUnknownError =
        result.error === 'OFFSET_NOT_AVAILABLE' && frame.version < FIRST_VERSION_WITH_OFFSET_NOT_AVAILABLE;
      return partitionResponse(requested.partitionIndex, isUnknownError ? { error: 'LEADER_NOT_AVAILABLE' } : result);
    }),
  }));
  scope.effects.push({ type: 'respond', requestId, api: 'ListOffsets', body: { throttleTimeMs: 0, topics } });
  return state;
}

/** Determines the requester's visibility: committed offsets for a consumer and the log end for a follower. */
function requesterOf(frame: RequestFrameOf<'ListOffsets'>, codecs: Codecs): Requester {
  const { replicaId, isolationLevel } = frame.body;
  const onlyLeader = replicaId !== DEBUGGING_REPLICA_ID;
  if (replicaId !== CONSUMER_REPLICA_ID)
    return { bound: 'logEnd', onlyLeader, from: replicaId >= 0 ? `broker-${replicaId}` : senderName(frame), codecs };
  return {
    bound: isolationLevel === READ_COMMITTED ? 'txnCommitted' : 'highWatermark',
    onlyLeader,
    from: senderName(frame),
    codecs,
  };
}

function lookUp(
  state: BrokerState,
  topic: string,
  requested: ListOffsetsRequestListOffsetsPartition,
  requester: Requester,
): Lookup {
  const partition = getPartition(state, partitionKey(topic, requested.partitionIndex));
  if (partition === null) return { error: notHostedError(state, topic, requested.partitionIndex) };
  const error = checkAccess(partition, {
    currentLeaderEpoch: requested.currentLeaderEpoch,
    onlyLeader: requester.onlyLeader,
  });
  return error === null ? fetchOffset(partition, requested.timestamp, requester) : { error };
}

/**
 * Looks up an offset by timestamp (Partition.fetchOffsetForTimestamp). A new leader withholds the latest offset from
 * clients until its high watermark reaches the epoch start, because committed records may still lie above it.
 */
function fetchOffset(partition: Partition, timestampMs: number, { bound, codecs }: Requester): Lookup {
  const { log, role } = partition;
  const end = lastFetchable(partition, bound);
  const lagging = bound !== 'logEnd' && role.kind === 'leader' && role.epochStartOffset > log.highWatermark;
  switch (timestampMs) {
    case LATEST_TIMESTAMP:
      return lagging
        ? { error: 'OFFSET_NOT_AVAILABLE' }
        : { error: null, found: { timestampMs: -1, offset: end, leaderEpoch: partition.leaderEpoch } };
    default: {
      const found = offsetForTimestamp(log, timestampMs, codecs);
      if (found === 'CORRUPT_MESSAGE') return { error: found };
      const isEarliest = timestampMs === EARLIEST_TIMESTAMP || timestampMs === EARLIEST_LOCAL_TIMESTAMP;
      if (isEarliest || (found !== null && found.offset < end)) return { error: null, found };
      return lagging ? { error: 'OFFSET_NOT_AVAILABLE' } : { error: null, found: null };
    }
  }
}

function lastFetchable(partition: Partition, bound: Bound): number {
  switch (bound) {
    case 'logEnd':
      return partition.log.logEndOffset;
    case 'highWatermark':
      return partition.log.highWatermark;
    case 'txnCommitted':
      return lastStableOffset(partition.log);
  }
}

function partitionResponse(partitionIndex: number, result: Lookup): ListOffsetsResponseListOffsetsPartitionResponse {
  const found = result.error === null ? result.found : null;
  return {
    partitionIndex,
    errorCode: result.error === null ? 0 : errorCode(result.error),
    oldStyleOffsets: [],
    timestamp: found?.timestampMs ?? -1,
    offset: found?.offset ?? -1,
    leaderEpoch: found?.leaderEpoch ?? -1,
  };
}
