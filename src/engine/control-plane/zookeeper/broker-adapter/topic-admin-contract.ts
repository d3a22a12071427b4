import type { BrokerConfigSources } from '../../../configs/broker-sources.ts';
import type { Scope } from '../../../kernel/scope.ts';
import type { TopicsCreated } from '../../../broker/contract/contract.ts';
import type { Uuid } from '../../../kernel/units.ts';
import type { BrokerPlace } from '../../../protocol/replica-placement.ts';
import type { ApiName, ResponseBodies } from '../../../protocol/generated/apis.ts';
import type { ZkCall } from '../client/contract.ts';

/** Tags of its ZooKeeper calls and the owner of its timers. */
export const TOPIC_ADMIN = 'topic-admin';

export type TopicAdminEffect =
  | ZkCall
  /** To the broker part of the process, which asked for these topics. */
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

/** What the process knows that the admin part needs. */
export interface ClusterFacts {
  readonly isController: boolean;
  /** Of this broker's metadata cache. */
  readonly liveBrokers: readonly BrokerPlace[];
  /** In force at this broker: topics go by them where they have no value of their own. */
  readonly brokerConfigs: BrokerConfigSources;
  readonly defaultPartitionCount: number;
  readonly defaultReplicationFactor: number;
  /** `delete.topic.enable`. */
  readonly deletesTopics: boolean;
  /** Whether this broker's metadata cache has the topic. */
  knowsTopic(topic: string): boolean;
  /** Whether the controller of this process has yet to delete the topic. */
  isQueuedForDeletion(topic: string): boolean;
  /** The name of a topic in this broker's metadata cache, by its id; null for one that it does not know. */
  topicNameOf(topicId: Uuid): string | null;
  /** How many partitions of a topic have a leader in this broker's metadata cache. */
  ledPartitionCount(topic: string): number;
}
