import type {
  TopicAdminContext,
  TopicAdminEffect,
} from '../control-plane/zookeeper/broker-adapter/topic-admin-contract.ts';
import {
  beginAdminRequest,
  beginInternalCreation,
  completeDelayedAdminRequests,
  onAdminZkResponse,
  onAdminTimer,
} from '../control-plane/zookeeper/broker-adapter/topic-admin.ts';
import type { AdminWork } from '../control-plane/zookeeper/broker-adapter/admin-work.ts';
import { findTopic, partitionsOf } from '../broker/metadata/metadata-cache.ts';
import { flagConfig } from '../configs/effective-configs.ts';
import { isBeingDeleted } from '../control-plane/zookeeper/controller/state.ts';
import { mapGet } from '../kernel/persistent-map.ts';
import { unreachable } from '../kernel/assert.ts';
import { updateState, type TopicAdminInput, type Work } from './kafka-server-state.ts';
import { isHandledBy } from '../protocol/api-handlers.ts';

/** Runs the topic admin component and passes its effects to `perform`. */
export function runTopicAdmin(work: Work, input: TopicAdminInput, perform: (effect: TopicAdminEffect) => void): void {
  const admin = adminWork(work);
  switch (input.type) {
    case 'request':
      if (isHandledBy(input.frame, 'topicAdmin')) beginAdminRequest(admin, input.requestId, input.frame);
      break;
    case 'createTopics':
      beginInternalCreation(admin, input.creation, input.topics);
      break;
    case 'zkAnswer':
      onAdminZkResponse(admin, input.tag, input.results);
      break;
    case 'timer':
      onAdminTimer(admin, input.name);
      break;
    default:
      return unreachable(input);
  }
  finish(work, admin, perform);
}

/** Completes delayed admin requests after the metadata cache may have changed. */
export function checkTopicAdmin(work: Work, perform: (effect: TopicAdminEffect) => void): void {
  if (work.state.topicAdmin.pending.length === 0) return;
  const admin = adminWork(work);
  completeDelayedAdminRequests(admin);
  finish(work, admin, perform);
}

function adminWork(work: Work): AdminWork {
  return {
    state: work.state.topicAdmin,
    scope: { context: work.scope.context, effects: [] },
    facts: adminContextOf(work),
  };
}

function finish(work: Work, admin: AdminWork, perform: (effect: TopicAdminEffect) => void): void {
  updateState(work, { topicAdmin: admin.state });
  for (const effect of admin.scope.effects) perform(effect);
}

function adminContextOf(work: Work): TopicAdminContext {
  const { broker, controller, brokerConfig } = work.state;
  // Use the metadata cache, because a newly elected controller does not know the brokers yet.
  const brokers = broker === null ? [] : broker.metadata.brokers;
  return {
    isController: controller.active !== null,
    liveBrokers: brokers.map(({ brokerId, rack }) => (rack === null ? { id: brokerId } : { id: brokerId, rack })),
    brokerConfigs: (broker?.config ?? brokerConfig).sources,
    defaultPartitionCount: brokerConfig.numPartitions,
    defaultReplicationFactor: brokerConfig.defaultReplicationFactor,
    deletesTopics: flagConfig('broker', 'delete.topic.enable', brokerConfig.texts),
    topicNameOf: (topicId) => (broker === null ? null : (mapGet(broker.metadata.topicNames, topicId) ?? null)),
    isQueuedForDeletion: (topic) => controller.active !== null && isBeingDeleted(controller.active, topic),
    knowsTopic: (topic) => broker !== null && findTopic(broker.metadata, topic) !== null,
    ledPartitionCount(topic) {
      const known = broker === null ? null : findTopic(broker.metadata, topic);
      return known === null ? 0 : partitionsOf(known).filter((part) => part.leader >= 0).length;
    },
  };
}
