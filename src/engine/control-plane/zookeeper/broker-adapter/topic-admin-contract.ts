import type { BrokerConfigSources } from '../../../configs/broker-sources.ts';
import type { Scope } from '../../../kernel/scope.ts';
import type { TopicsCreated } from '../../../broker/contract/contract.ts';
import type { Uuid } from '../../../kernel/units.ts';
import type { PlacementBroker } from '../../../protocol/replica-placement.ts';
import type { ApiName, ResponseBodies } from '../../../protocol/generated/apis.ts';
import type { ZkCall } from '../client/contract.ts';

/** The tag prefix for the topic admin's ZooKeeper calls, and the owner of its timers. */
export const TOPIC_ADMIN = 'topic-admin';

export type TopicAdminEffect =
  | ZkCall
  /** Reports the result to the broker component that requested these topics. */
  | TopicsCreated
  | { readonly type: 'setTimer'; readonly owner: string; readonly name: string; readonly atUs: number }
  | {
      readonly [Api in ApiName]: {
        readonly type: 'respond';
        readonly requestId: number;
        readonly api: Api;
        readonly body: ResponseBodies[Api];
      };
    }[ApiName];

export type TopicAdminScope = Scope<TopicAdminEffect>;

/** The process state that the topic admin needs. */
export interface TopicAdminContext {
  readonly isController: boolean;
  /** The live brokers in this broker's metadata cache. */
  readonly liveBrokers: readonly PlacementBroker[];
  /** This broker's configs, which apply to topics that do not override them. */
  readonly brokerConfigs: BrokerConfigSources;
  readonly defaultPartitionCount: number;
  readonly defaultReplicationFactor: number;
  /** The value of `delete.topic.enable`. */
  readonly deletesTopics: boolean;
  /** Returns whether the topic is in this broker's metadata cache. */
  knowsTopic(topic: string): boolean;
  /** Returns whether the controller in this process has the topic queued for deletion. */
  isQueuedForDeletion(topic: string): boolean;
  /** Looks up a topic name by id in this broker's metadata cache. Returns null for an unknown id. */
  topicNameOf(topicId: Uuid): string | null;
  /** Returns how many of the topic's partitions have a leader in this broker's metadata cache. */
  ledPartitionCount(topic: string): number;
}
