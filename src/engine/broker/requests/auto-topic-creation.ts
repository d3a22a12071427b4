import { changed } from '../../kernel/mutable.ts';
import type { ErrorName } from '../../protocol/errors.ts';
import {
  createTopicsRequestCreatableTopic,
  type CreateTopicsRequestCreatableTopic,
} from '../../protocol/generated/create-topics-request.ts';
import type { BrokerConfig } from '../contract/broker-config.ts';
import { copyBroker, type BrokerState } from '../state/broker-state.ts';
import type { BrokerEffect, BrokerScope } from '../contract/contract.ts';
import { internalTopic, isCoordinatorTopic } from '../metadata/internal-topics.ts';
import { topicNameProblem } from '../metadata/topic-name.ts';
import type { AutoTopicCreation, TopicErrors, CreationAsker, TopicCreation } from '../state/topic-creation-state.ts';

export const NO_TOPIC_CREATION: AutoTopicCreation = { creations: [], nextNumber: 1 };

/** With `num.partitions` and `default.replication.factor` of this broker; topics of coordinators have their own (AutoTopicCreationManager.creatableTopic). */
export function creatableTopic(name: string, config: BrokerConfig): CreateTopicsRequestCreatableTopic {
  if (isCoordinatorTopic(name)) return internalTopic(name, config.texts);
  return createTopicsRequestCreatableTopic({
    name,
    numPartitions: config.numPartitions,
    replicationFactor: config.defaultReplicationFactor,
  });
}

/** Names that cannot be created now, with the reason: no topic's name, or somebody is at it already (filterCreatableTopics). */
export function uncreatable(state: BrokerState, names: readonly string[]): TopicErrors {
  const errors: Record<string, ErrorName> = {};
  for (const name of names) {
    if (topicNameProblem(name) !== null) errors[name] = 'INVALID_TOPIC_EXCEPTION';
    else if (isBeingCreated(state, name)) errors[name] = 'UNKNOWN_TOPIC_OR_PARTITION';
  }
  return errors;
}

function isBeingCreated(state: BrokerState, name: string): boolean {
  return state.autoTopicCreation.creations.some((creation) => creation.topics.includes(name));
}

/** Begins to create topics, none of which is being created; whoever asks is answered when ZooKeeper has them or refused. */
export function createTopics(
  state: BrokerState,
  topics: readonly CreateTopicsRequestCreatableTopic[],
  asker: CreationAsker,
  scope: BrokerScope,
): BrokerState {
  const { creations, nextNumber } = state.autoTopicCreation;
  const creation: TopicCreation = { number: nextNumber, topics: topics.map((topic) => topic.name), asker };
  scope.effects.push({ type: 'createTopics', creation: nextNumber, topics });
  return changed(copyBroker(state), {
    autoTopicCreation: { creations: [...creations, creation], nextNumber: nextNumber + 1 },
  });
}

/**
 * For FindCoordinator: an internal topic that is not there is created, and `answer` (COORDINATOR_NOT_AVAILABLE) is given when ZooKeeper has it. While another
 * request is at it the answer goes out at once.
 */
export function createInternalTopic(
  state: BrokerState,
  topic: CreateTopicsRequestCreatableTopic,
  answer: Extract<BrokerEffect, { readonly type: 'respond' }>,
  scope: BrokerScope,
): BrokerState {
  if (!isBeingCreated(state, topic.name)) return createTopics(state, [topic], { type: 'answer', answer }, scope);
  scope.effects.push(answer);
  return state;
}

/** Takes out the creation of that number. */
export function endCreation(
  state: BrokerState,
  number: number,
): { readonly state: BrokerState; readonly ended: TopicCreation | null } {
  const { creations, nextNumber } = state.autoTopicCreation;
  const ended = creations.find((creation) => creation.number === number) ?? null;
  if (ended === null) return { state, ended };
  const others = creations.filter((creation) => creation !== ended);
  return { state: changed(copyBroker(state), { autoTopicCreation: { creations: others, nextNumber } }), ended };
}

/**
 * What a client is told after a creation. One that was written, by this broker or another, has no leader yet: its metadata will come by the controller
 * (createTopicsInZk). Any other refusal is told as it is.
 */
export function errorAfterCreation(error: ErrorName): ErrorName {
  return error === 'REQUEST_TIMED_OUT' || error === 'TOPIC_ALREADY_EXISTS' ? 'LEADER_NOT_AVAILABLE' : error;
}
