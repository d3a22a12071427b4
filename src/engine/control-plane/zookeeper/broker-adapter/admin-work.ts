import type { ConfigTexts } from '../../../configs/config-def.ts';
import type { InstantUs } from '../../../kernel/units.ts';
import type { ErrorName } from '../../../protocol/errors.ts';
import type { RequestFrame } from '../../../protocol/wire.ts';
import { topicZnode } from '../../../protocol/znode-texts.ts';
import type { ZkOperation } from '../client/contract.ts';
import type { ClusterFacts, TopicAdminScope } from './topic-admin-contract.ts';

/** Requests that wait for ZooKeeper or for the metadata cache, as plain data. */
export interface TopicAdminState {
  readonly pending: readonly PendingAdmin[];
  readonly nextTag: number;
}

export interface PendingAdmin {
  /** Of a client's request; below zero where the broker part of this process asks (AutoTopicCreationManager). */
  readonly requestId: number;
  readonly frame: Extract<RequestFrame, { api: 'CreateTopics' | 'CreatePartitions' | 'DeleteTopics' }>;
  readonly tag: string | null;
  readonly stage: 'reading' | 'writing' | 'waiting';
  /** While reading: what was refused before. */
  readonly results: readonly TopicResult[];
  readonly deadlineUs: InstantUs;
}

export interface TopicResult {
  readonly name: string;
  readonly error: ErrorName;
  readonly message: string | null;
  readonly topicId: string;
  /** The partition count that the topic has once it is there; 0 when refused. */
  readonly partitionCount: number;
  readonly replicationFactor: number;
  /** What a new topic has of its own. */
  readonly configs?: ConfigTexts;
  readonly operations: readonly ZkOperation[];
}

export interface Work {
  state: TopicAdminState;
  readonly scope: TopicAdminScope;
  readonly facts: ClusterFacts;
}

export function refused(name: string, error: ErrorName, message: string | null): TopicResult {
  return { name, error, message, topicId: '', partitionCount: 0, replicationFactor: 0, operations: [] };
}

/** Names that a request has more than once. */
export function duplicateNames(topics: readonly { readonly name: string }[]): ReadonlySet<string> {
  const names = topics.map((topic) => topic.name);
  return new Set(names.filter((name, i) => names.indexOf(name) !== i));
}

/** The topic's znode: replicas by partition, none of them on the move. */
export function topicData(topicId: string, partitions: readonly (readonly number[])[]): string {
  return topicZnode(
    topicId,
    partitions.map((replicas, partition) => ({ partition, replicas, adding: [], removing: [] })),
  );
}
