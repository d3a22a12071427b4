import { lastSequence } from '../../log/producer-state.ts';
import { errorCode, type ErrorName } from '../../protocol/errors.ts';
import type { RequestBodies, ResponseBodies } from '../../protocol/generated/apis.ts';
import { validateTopicName } from '../metadata/topic-name.ts';
import { getPartition, notHostedError, partitionKey, type BrokerState } from '../state/broker-state.ts';
import { errorMessage } from '../../protocol/error-messages.ts';
import { findTopic } from '../metadata/metadata-cache.ts';

type Response = ResponseBodies['DescribeProducers'];
type PartitionResponse = Response['topics'][number]['partitions'][number];

/** Returns the producer state of replicas, including followers (KIP-664, ReplicaManager.activeProducerState). */
export function describeProducers(state: BrokerState, request: RequestBodies['DescribeProducers']): Response {
  const topics = request.topics.map(({ name, partitionIndexes }) => ({
    name,
    partitions: partitionIndexes.map((index) => producersOf(state, name, index)),
  }));
  return { throttleTimeMs: 0, topics };
}

function producersOf(state: BrokerState, topic: string, partitionIndex: number): PartitionResponse {
  const partition = getPartition(state, partitionKey(topic, partitionIndex));
  if (partition === null) {
    const nameError = validateTopicName(topic);
    const error: ErrorName =
      nameError === null ? notHostedError(state, topic, partitionIndex) : 'INVALID_TOPIC_EXCEPTION';
    const message = findTopic(state.metadata, topic) === null ? (nameError ?? errorMessage(error)) : null;
    return { partitionIndex, errorCode: errorCode(error), errorMessage: message, activeProducers: [] };
  }
  const activeProducers = partition.log.producers.producers.map((producer) => ({
    producerId: producer.producerId,
    producerEpoch: producer.producerEpoch,
    lastSequence: lastSequence(producer),
    lastTimestamp: producer.lastTimestampMs,
    coordinatorEpoch: producer.coordinatorEpoch,
    currentTxnStartOffset: producer.currentTxnFirstOffset,
  }));
  return { partitionIndex, errorCode: 0, errorMessage: null, activeProducers };
}
