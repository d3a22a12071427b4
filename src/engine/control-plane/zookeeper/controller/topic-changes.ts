import { mapGet, mapKeys, mapSet } from '../../../kernel/persistent-map.ts';
import { decodeTopic, encodeTopic, TOPICS_PATH, topicPath } from '../../../protocol/znodes.ts';
import { type ZkResult, childrenOf } from '../client/contract.ts';
import { removeTopic } from './deletion.ts';
import {
  awaitZooKeeper,
  isBeingDeleted,
  partitionKey,
  partitionsOfTopic,
  putPartition,
  runFirst,
  updateActive,
  type ControlledPartition,
  type Work,
} from './state.ts';
import type { ReadStep, PartitionReplica } from './steps.ts';
import { znodeContentOf, guarded, watchChildren, read } from './zookeeper-calls.ts';

/** Reads and watches the topic list, to detect added and vanished topics (processTopicChange). */
export function readTopicList(work: Work): void {
  awaitZooKeeper(work, [watchChildren(TOPICS_PATH)], { type: 'topicList' });
}

export function onTopicList(work: Work, results: readonly ZkResult[]): void {
  const { active } = work.state;
  const list = results[0];
  if (active === null || list?.ok !== true) return;
  const topics = childrenOf(list);
  const known = mapKeys(active.topics);
  for (const topic of known) if (!topics.includes(topic)) removeTopic(work, topic);
  const fresh = topics.filter((topic) => !known.includes(topic));
  if (fresh.length > 0) readTopics(work, fresh);
}

export function readTopics(work: Work, topics: readonly string[]): void {
  awaitZooKeeper(
    work,
    topics.map((topic) => read(topicPath(topic), true)),
    { type: 'topicData', topics },
  );
}

/** Stores a topic's assignment and returns the keys of its new partitions. */
export function storeTopic(work: Work, topic: string, data: ZkResult | undefined): string[] {
  const { active } = work.state;
  const stored = znodeContentOf(data);
  const assignment = stored === null ? null : decodeTopic(stored.data);
  if (active === null || assignment === null) return [];
  updateActive(work, { topics: mapSet(active.topics, topic, assignment.topicId) });
  const fresh: string[] = [];
  assignment.partitions.forEach((assigned, partition) => {
    const key = partitionKey(topic, partition);
    if (mapGet(active.partitions, key) !== undefined) return;
    putPartition(work, { topic, partition, ...assigned, leaderAndIsr: null, version: 0, state: 'NewPartition' });
    fresh.push(key);
  });
  return fresh;
}

/** Moves new partitions and their replicas to New and then Online (onNewPartitionCreation). */
export function onTopicData(
  work: Work,
  step: Extract<ReadStep, { type: 'topicData' }>,
  results: readonly ZkResult[],
): void {
  const keys: string[] = [];
  step.topics.forEach((topic, i) => {
    const { active } = work.state;
    if (active === null) return;
    if (isBeingDeleted(active, topic)) return restore(work, topic, results[i]);
    const isNew = mapGet(active.topics, topic) === undefined;
    const added = storeTopic(work, topic, results[i]);
    keys.push(...added);
    if (added.length === 0) return;
    const params = { topic, partitionCount: added.length, controllerEpoch: active.epoch };
    work.scope.effects.push({
      type: 'trace',
      event: isNew ? { type: 'TopicCreated', ...params } : { type: 'PartitionsAdded', ...params },
    });
  });
  const replicas = keys.flatMap((key): PartitionReplica[] => {
    const part = work.state.active === null ? undefined : mapGet(work.state.active.partitions, key);
    return (part?.replicas ?? []).map((brokerId) => ({ key, brokerId }));
  });
  if (keys.length === 0) return;
  runFirst(work, [
    { type: 'replicasTo', replicas, state: 'NewReplica' },
    { type: 'partitionsOnline', keys, strategy: 'offline', allowUnclean: false },
    { type: 'replicasTo', replicas, state: 'OnlineReplica' },
  ]);
}

/** Reverts the znode of a topic that gained partitions while it was being deleted. */
function restore(work: Work, topic: string, data: ZkResult | undefined): void {
  const { active } = work.state;
  const stored = znodeContentOf(data);
  const assignment = stored === null ? null : decodeTopic(stored.data);
  if (active === null || assignment === null) return;
  const parts: readonly ControlledPartition[] = partitionsOfTopic(active, topic);
  if (assignment.partitions.length <= parts.length) return;
  const before = encodeTopic(mapGet(active.topics, topic) ?? '', parts);
  awaitZooKeeper(work, [guarded(work, { op: 'setData', path: topicPath(topic), data: before, version: -1 })], {
    type: 'ignored',
  });
}
