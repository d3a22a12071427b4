import type { ConfigTexts } from '../../../configs/config-def.ts';
import type { InstantUs } from '../../../kernel/units.ts';
import type { ErrorName } from '../../../protocol/errors.ts';
import type { RequestFrame } from '../../../protocol/wire.ts';
import { topicZnode } from '../../../protocol/znode-json.ts';
import type { ZkOperation } from '../client/contract.ts';
import type { TopicAdminContext, TopicAdminScope } from './topic-admin-contract.ts';

/** Holds the admin requests that are waiting for ZooKeeper or for the metadata cache. */
export interface TopicAdminState {
  readonly pending: readonly PendingAdmin[];
  readonly nextTag: number;
}

export interface PendingAdmin {
  /** The id of the client request. It is negative for internal requests from this broker (AutoTopicCreationManager). */
  readonly requestId: number;
  readonly frame: Extract<RequestFrame, { api: 'CreateTopics' | 'CreatePartitions' | 'DeleteTopics' }>;
  readonly tag: string | null;
  readonly stage: 'reading' | 'writing' | 'waiting';
  /** During the reading stage, this holds the topics that were already rejected. */
  readonly results: readonly TopicResult[];
  readonly deadlineUs: InstantUs;
}

export interface TopicResult {
  readonly name: string;
  readonly error: ErrorName;
  readonly message: string | null;
  readonly topicId: string;
  /** The partition count of the topic after the operation, or 0 if it was rejected. */
  readonly partitionCount: number;
  readonly replicationFactor: number;
  /** The config overrides of a new topic. */
  readonly configs?: ConfigTexts;
  readonly operations: readonly ZkOperation[];
}

export interface AdminWork {
  state: TopicAdminState;
  readonly scope: TopicAdminScope;
  readonly facts: TopicAdminContext;
}

export function topicError(name: string, error: ErrorName, message: string | null): TopicResult {
  return { name, error, message, topicId: '', partitionCount: 0, replicationFactor: 0, operations: [] };
}

/** Returns the topic names that appear more than once in a request. */
export function duplicateNames(topics: readonly { readonly name: string }[]): ReadonlySet<string> {
  const names = topics.map((topic) => topic.name);
  return new Set(names.filter((name, i) => names.indexOf(name) !== i));
}

/** Encodes a topic znode with the given replica assignment and no reassignment in progress. */
export function topicData(topicId: string, partitions: readonly (readonly number[])[]): string {
  return topicZnode(
    topicId,
    partitions.map((replicas, partition) => ({ partition, replicas, adding: [], removing: [] })),
  );
}
