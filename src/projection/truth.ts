import type { FileTree } from '../engine/kernel/files.ts';
import { mapGet, mapKeys, type PersistentMap } from '../engine/kernel/persistent-map.ts';
import { isBeingReassigned } from '../engine/protocol/assignment.ts';
import {
  BROKER_IDS_PATH,
  brokerPath,
  CONTROLLER_EPOCH_PATH,
  CONTROLLER_PATH,
  decodeConfigs,
  decodeController,
  decodeLeaderAndIsr,
  decodeTopic,
  deletionPath,
  statePath,
  topicConfigPath,
  topicPath,
  TOPICS_PATH,
  type TopicAssignment,
} from '../engine/protocol/znodes.ts';
import type { World } from '../engine/world/world-state.ts';
import type { Znode, ZnodeTree } from '../engine/control-plane/zookeeper/ensemble/znode-tree.ts';
import type { ZooKeeperState } from '../engine/control-plane/zookeeper/ensemble/state.ts';
import { readStoredState } from '../engine/control-plane/zookeeper/ensemble/stored-state.ts';
import { remember } from './remember.ts';
import type { DeletionView, PartitionView, TopicView, TruthView } from './view.ts';

/** The committed tree: the leader's, else that of the running server which is furthest; null when none runs. */
export function committedTree(world: World): ZnodeTree | null {
  let best: ZooKeeperState | null = null;
  for (const runner of world.runners) {
    const process = runner.state.process.state;
    if (process?.kind !== 'zooKeeper') continue;
    if (process.state.leading?.stage === 'broadcast') return process.state.tree;
    if (best === null || process.state.tree.lastZxid > best.tree.lastZxid) best = process.state;
  }
  return best?.tree ?? null;
}

const storedTrees = new WeakMap<FileTree, ZnodeTree>();

/**
 * What the ZooKeeper servers would start with: the furthest tree on their disks. For when none of them runs: brokers go on with the leaders there
 * are, so topics stay in view. Files that did not change are read once.
 */
export function storedTree(world: World): ZnodeTree | null {
  let best: ZnodeTree | null = null;
  for (const { environment, state } of world.runners) {
    if (environment.spec.process.kind !== 'zooKeeper') continue;
    const files = state.disk.cache;
    const tree = storedTrees.get(files) ?? readStoredState(files)?.tree;
    if (tree === undefined) continue;
    storedTrees.set(files, tree);
    if (best === null || tree.lastZxid > best.lastZxid) best = tree;
  }
  return best;
}

/** Reads what a znode says once in its life: a changed one is another object, so a frame decodes only what changed. */
function readOnce<T>(decode: (data: string) => T): (node: Znode) => T {
  const known = new WeakMap<Znode, { readonly value: T }>();
  return (node) => {
    const before = known.get(node);
    if (before !== undefined) return before.value;
    const value = decode(node.data);
    known.set(node, { value });
    return value;
  };
}

const NO_CONFIGS: Readonly<Record<string, string>> = {};
const topicIn = readOnce(decodeTopic);
const partitionStateIn = readOnce(decodeLeaderAndIsr);
const configsIn = readOnce(decodeConfigs);

function dataAt(nodes: PersistentMap<Znode>, path: string): Znode | null {
  return mapGet(nodes, path) ?? null;
}

function childrenAt(nodes: PersistentMap<Znode>, path: string): readonly string[] {
  const node = mapGet(nodes, path);
  return node === undefined ? [] : mapKeys(node.children);
}

export function truthOf(tree: ZnodeTree | null): TruthView {
  if (tree === null) return { known: false, controller: null, controllerEpoch: 0, liveBrokers: [] };
  const { nodes } = tree;
  const controller = dataAt(nodes, CONTROLLER_PATH);
  return {
    known: true,
    controller: controller === null ? null : decodeController(controller.data),
    controllerEpoch: Number(dataAt(nodes, CONTROLLER_EPOCH_PATH)?.data ?? '0'),
    liveBrokers: childrenAt(nodes, BROKER_IDS_PATH)
      .map(Number)
      .sort((a, b) => a - b),
  };
}

export interface TruthOfTopics {
  readonly topics: readonly TopicView[];
  readonly partitions: readonly PartitionView[];
}

/** Topics in order of their creation, with what the state znodes say of each partition. */
export function topicsOf(tree: ZnodeTree | null): TruthOfTopics {
  return tree === null ? NO_TOPICS : topicsIn(tree.nodes);
}

const NO_TOPICS: TruthOfTopics = { topics: [], partitions: [] };

const topicsIn = remember((nodes: ZnodeTree['nodes']): TruthOfTopics => {
  const names = childrenAt(nodes, TOPICS_PATH).toSorted(
    (a, b) => (dataAt(nodes, topicPath(a))?.czxid ?? 0) - (dataAt(nodes, topicPath(b))?.czxid ?? 0),
  );
  const topics: TopicView[] = [];
  const partitions: PartitionView[] = [];
  for (const topic of names) {
    const topicNode = dataAt(nodes, topicPath(topic));
    const assignment = topicNode === null ? null : topicIn(topicNode);
    if (assignment === null) continue;
    const deletion = dataAt(nodes, deletionPath(topic)) === null ? null : deletionOf(nodes, assignment);
    topics.push({
      topic,
      partitionCount: assignment.partitions.length,
      internal: topic.startsWith('__'),
      configs: configsOf(nodes, topic),
      deletion,
    });
    assignment.partitions.forEach(({ replicas, adding, removing }, partition) => {
      const node = dataAt(nodes, statePath(topic, partition));
      const state = node === null ? null : partitionStateIn(node);
      partitions.push({
        key: `${topic}-${partition}`,
        topic,
        partition,
        replicas,
        adding,
        removing,
        leader: state?.leader ?? null,
        leaderEpoch: state?.leaderEpoch ?? 0,
        isr: state?.isr ?? [],
        partitionEpoch: node?.version ?? 0,
      });
    });
  }
  return { topics, partitions };
});

function deletionOf(nodes: PersistentMap<Znode>, { partitions }: TopicAssignment): DeletionView {
  const hosts = new Set(partitions.flatMap(({ replicas }) => replicas));
  const waitsFor = [...hosts].filter((id) => dataAt(nodes, brokerPath(id)) === null).toSorted((a, b) => a - b);
  return { waitsFor, waitsForReassignment: partitions.some(isBeingReassigned) };
}

function configsOf(nodes: PersistentMap<Znode>, topic: string): Readonly<Record<string, string>> {
  const node = dataAt(nodes, topicConfigPath(topic));
  return node === null ? NO_CONFIGS : configsIn(node);
}
