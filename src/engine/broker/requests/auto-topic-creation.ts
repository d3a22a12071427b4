import { assignFields } from '../../kernel/mutable.ts';
import type { ErrorName } from '../../protocol/errors.ts';
import {
  createTopicsRequestCreatableTopic,
  type CreateTopicsRequestCreatableTopic,
} from '../../protocol/generated/create-topics-request.ts';
import type { BrokerConfig } from '../contract/broker-config.ts';
import { copyBroker, type BrokerState } from '../state/broker-state.ts';
import type { BrokerEffect, BrokerScope } from '../contract/contract.ts';
import { internalTopic, isCoordinatorTopic, SHARE_STATE_TOPIC } from '../metadata/internal-topics.ts';
import { validateTopicName } from '../metadata/topic-name.ts';
import type {
  AutoTopicCreation,
  TopicErrors,
  CreationRequester,
  TopicCreation,
} from '../state/topic-creation-state.ts';
import { releaseOf } from '../../configs/config-tables.ts';

export const NO_TOPIC_CREATION: AutoTopicCreation = { creations: [], nextNumber: 1 };

/**
 * Builds a creation request from this broker's `num.partitions` and `default.replication.factor`. Coordinator topics
 * use their own settings (AutoTopicCreationManager.creatableTopic).
 */
export function creatableTopic(name: string, config: BrokerConfig): CreateTopicsRequestCreatableTopic {
  if (isCoordinatorTopic(name) && (name !== SHARE_STATE_TOPIC || releaseOf(config.texts) !== '3.9'))
    return internalTopic(name, config.texts);
  return createTopicsRequestCreatableTopic({
    name,
    numPartitions: config.numPartitions,
    replicationFactor: config.defaultReplicationFactor,
  });
}

/**
 * Returns an error for each topic whose name is invalid or whose creation is already in progress
 * (filterCreatableTopics).
 */
export function uncreatableTopicErrors(state: BrokerState, names: readonly string[]): TopicErrors {
  return names.flatMap((topic): TopicErrors => {
    if (validateTopicName(topic) !== null) return [{ topic, error: 'INVALID_TOPIC_EXCEPTION' }];
    return isBeingCreated(state, topic) ? [{ topic, error: 'UNKNOWN_TOPIC_OR_PARTITION' }] : [];
  });
}

function isBeingCreated(state: BrokerState, name: string): boolean {
  return state.autoTopicCreation.creations.some((creation) => creation.topics.includes(name));
}

/**
 * Starts creating topics that are not already being created. The requester gets its response once the ZooKeeper write
 * succeeds or fails.
 */
export function createTopics(
  state: BrokerState,
  topics: readonly CreateTopicsRequestCreatableTopic[],
  requester: CreationRequester,
  scope: BrokerScope,
): BrokerState {
  const { creations, nextNumber } = state.autoTopicCreation;
  const creation: TopicCreation = { number: nextNumber, topics: topics.map((topic) => topic.name), requester };
  scope.effects.push({ type: 'createTopics', creation: nextNumber, topics });
  return assignFields(copyBroker(state), {
    autoTopicCreation: { creations: [...creations, creation], nextNumber: nextNumber + 1 },
  });
}

/**
 * Creates a missing internal topic for FindCoordinator and sends the prepared COORDINATOR_NOT_AVAILABLE response after
 * the ZooKeeper write. If the creation is already in progress, it responds immediately.
 */
export function createInternalTopic(
  state: BrokerState,
  topic: CreateTopicsRequestCreatableTopic,
  response: Extract<BrokerEffect, { readonly type: 'respond' }>,
  scope: BrokerScope,
): BrokerState {
  if (!isBeingCreated(state, topic.name)) return createTopics(state, [topic], { type: 'answer', response }, scope);
  scope.effects.push(response);
  return state;
}

/** Removes and returns the creation with the given number. */
export function endCreation(
  state: BrokerState,
  number: number,
): { readonly state: BrokerState; readonly ended: TopicCreation | null } {
  const { creations, nextNumber } = state.autoTopicCreation;
  const ended = creations.find((creation) => creation.number === number) ?? null;
  if (ended === null) return { state, ended };
  const others = creations.filter((creation) => creation !== ended);
  return { state: assignFields(copyBroker(state), { autoTopicCreation: { creations: others, nextNumber } }), ended };
}

/**
 * Maps a creation result to the error for the client. A topic that any broker has written has no leader until the
 * controller sends its metadata (createTopicsInZk). Other errors pass through unchanged.
 */
export function errorAfterCreation(error: ErrorName): ErrorName {
  return error === 'REQUEST_TIMED_OUT' || error === 'TOPIC_ALREADY_EXISTS' ? 'LEADER_NOT_AVAILABLE' : error;
}
