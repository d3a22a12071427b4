import { numberConfig } from '../../configs/effective-configs.ts';
import { compareStrings } from '../../kernel/order.ts';
import { mapKeys } from '../../kernel/persistent-map.ts';
import type { PartitionMetadata } from '../../metadata/metadata-delta.ts';
import { isServedByBroker } from '../../protocol/advertised-apis.ts';
import { errorCode } from '../../protocol/errors.ts';
import type { DescribeTopicPartitionsRequest } from '../../protocol/generated/describe-topic-partitions-request.ts';
import {
  describeTopicPartitionsResponse,
  describeTopicPartitionsResponseDescribeTopicPartitionsResponseTopic as describedTopic,
  type DescribeTopicPartitionsResponse,
  type DescribeTopicPartitionsResponseDescribeTopicPartitionsResponsePartition as DescribedPartition,
  type DescribeTopicPartitionsResponseDescribeTopicPartitionsResponseTopic as DescribedTopic,
} from '../../protocol/generated/describe-topic-partitions-response.ts';
import type { RequestFrameOf } from '../../protocol/wire.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { findTopic, hasAliveBroker, partitionsOf, type MetadataCache } from '../metadata/metadata-cache.ts';
import type { BrokerState } from '../state/broker-state.ts';
import { INTERNAL_TOPICS } from './internal-topics.ts';
import { validateTopicName } from '../metadata/topic-name.ts';
import { TOPIC_OPERATIONS } from '../../protocol/authorized-operations.ts';

/** Handles DescribeTopicPartitions (KIP-966). A ZooKeeper-mode broker lacks this API and closes the connection. */
export function onDescribeTopicPartitions(
  state: BrokerState,
  requestId: number,
  { api, body }: RequestFrameOf<'DescribeTopicPartitions'>,
  scope: BrokerScope,
): BrokerState {
  const maxCount = numberConfig('broker', 'max.request.partition.size.limit', state.config.texts);
  const limit = Math.max(1, Math.min(maxCount, body.responsePartitionLimit));
  scope.effects.push(
    isServedByBroker(api, state.features.release)
      ? { type: 'respond', requestId, api, body: describePage(state.metadata, body, limit) }
      : { type: 'closeRequest', requestId },
  );
  return state;
}

/**
 * Describes up to `limit` partitions in order of topic name, starting at the cursor. A request without topics gets
 * all of them (DescribeTopicPartitionsRequestHandler).
 */
function describePage(
  cache: MetadataCache,
  request: DescribeTopicPartitionsRequest,
  limit: number,
): DescribeTopicPartitionsResponse {
  const { cursor } = request;
  const requested = [...new Set(request.topics.map(({ name }) => name))];
  if (cursor !== null && (cursor.partitionIndex < 0 || (requested.length > 0 && !requested.includes(cursor.topicName))))
    return describeTopicPartitionsResponse({
      topics: request.topics.map(({ name }) => describedTopic({ name, errorCode: errorCode('INVALID_REQUEST') })),
    });
  const names = (requested.length === 0 ? [...mapKeys(cache.topics)] : requested)
    .filter((name) => name >= (cursor?.topicName ?? ''))
    .sort(compareStrings);
  const topics: DescribedTopic[] = [];
  let remaining = limit;
  for (const name of names) {
    if (remaining === 0)
      return describeTopicPartitionsResponse({ topics, nextCursor: { topicName: name, partitionIndex: 0 } });
    const topic = findTopic(cache, name);
    const common = { name, isInternal: INTERNAL_TOPICS.includes(name), topicAuthorizedOperations: TOPIC_OPERATIONS };
    if (topic === null) {
      const error = validateTopicName(name) === null ? 'UNKNOWN_TOPIC_OR_PARTITION' : 'INVALID_TOPIC_EXCEPTION';
      topics.push(describedTopic({ ...common, errorCode: errorCode(error) }));
      continue;
    }
    const first = name === cursor?.topicName ? cursor.partitionIndex : 0;
    const wanted = partitionsOf(topic).filter(({ partition }) => partition >= first);
    const partitions = wanted.slice(0, remaining).map((partition) => describePartition(cache, partition));
    topics.push(describedTopic({ ...common, topicId: topic.topicId, partitions }));
    const next = wanted[remaining];
    if (next !== undefined)
      return describeTopicPartitionsResponse({
        topics,
        nextCursor: { topicName: name, partitionIndex: next.partition },
      });
    remaining -= partitions.length;
  }
  return describeTopicPartitionsResponse({ topics });
}

function describePartition(cache: MetadataCache, partition: PartitionMetadata): DescribedPartition {
  return {
    errorCode: 0,
    partitionIndex: partition.partition,
    leaderId: hasAliveBroker(cache, partition.leader) ? partition.leader : -1,
    leaderEpoch: partition.leaderEpoch,
    replicaNodes: partition.replicas,
    isrNodes: partition.isr,
    eligibleLeaderReplicas: partition.elr ?? [],
    lastKnownElr: partition.lastKnownElr ?? [],
    offlineReplicas: partition.offlineReplicas,
  };
}
