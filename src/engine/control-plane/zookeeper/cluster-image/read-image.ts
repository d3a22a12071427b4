import type { Znode, ZnodeTree } from '../ensemble/znode-tree.ts';
import {
  decodeTopic,
  decodeLeaderAndIsr,
  decodeConfigs,
  CONTROLLER_PATH,
  decodeController,
  CONTROLLER_EPOCH_PATH,
  BROKER_IDS_PATH,
  brokerConfigPath,
  CLUSTER_DEFAULT,
  TOPICS_PATH,
  topicPath,
  deletionPath,
  statePath,
  type TopicAssignment,
  brokerPath,
  topicConfigPath,
} from '../../../protocol/znodes.ts';
import { type PersistentMap, mapGet, mapKeys } from '../../../kernel/persistent-map.ts';
import type { ClusterImage, TopicImage, PartitionImage, DeletionImage } from '../../../metadata/cluster-image.ts';
import { isBeingReassigned } from '../../../protocol/assignment.ts';

/** Caches a decoder by znode. A changed znode is a new object, so only changed znodes are decoded again. */
function cachedDecoder<T>(decode: (data: string) => T): (node: Znode) => T {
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
const topicIn = cachedDecoder(decodeTopic);
const partitionStateIn = cachedDecoder(decodeLeaderAndIsr);
const configsIn = cachedDecoder(decodeConfigs);

function dataAt(nodes: PersistentMap<Znode>, path: string): Znode | null {
  return mapGet(nodes, path) ?? null;
}

function childrenAt(nodes: PersistentMap<Znode>, path: string): readonly string[] {
  const node = mapGet(nodes, path);
  return node === undefined ? [] : mapKeys(node.children);
}

const EMPTY_IMAGE: ClusterImage = {
  known: false,
  controller: null,
  controllerEpoch: 0,
  liveBrokers: [],
  topics: [],
  partitions: [],
  pendingDeletions: [],
  brokerConfigs: () => NO_CONFIGS,
};

const images = new WeakMap<PersistentMap<Znode>, ClusterImage>();

/** Returns the cluster image that the znodes describe. An unchanged tree returns the same object. */
export function imageOfTree(tree: ZnodeTree | null): ClusterImage {
  if (tree === null) return EMPTY_IMAGE;
  const image = images.get(tree.nodes) ?? readImage(tree.nodes);
  images.set(tree.nodes, image);
  return image;
}

function readImage(nodes: PersistentMap<Znode>): ClusterImage {
  const controller = dataAt(nodes, CONTROLLER_PATH);
  return {
    known: true,
    controller: controller === null ? null : decodeController(controller.data),
    controllerEpoch: Number(dataAt(nodes, CONTROLLER_EPOCH_PATH)?.data ?? '0'),
    liveBrokers: childrenAt(nodes, BROKER_IDS_PATH)
      .map(Number)
      .sort((a, b) => a - b),
    ...topicsIn(nodes),
    pendingDeletions: childrenAt(nodes, '/admin/delete_topics'),
    brokerConfigs: (brokerId) =>
      decodeConfigs(dataAt(nodes, brokerConfigPath(String(brokerId ?? CLUSTER_DEFAULT)))?.data ?? ''),
  };
}

function topicsIn(nodes: PersistentMap<Znode>): Pick<ClusterImage, 'topics' | 'partitions'> {
  const names = childrenAt(nodes, TOPICS_PATH)
    .slice()
    .sort((a, b) => (dataAt(nodes, topicPath(a))?.czxid ?? 0) - (dataAt(nodes, topicPath(b))?.czxid ?? 0));
  const topics: TopicImage[] = [];
  const partitions: PartitionImage[] = [];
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
}

function deletionOf(nodes: PersistentMap<Znode>, { partitions }: TopicAssignment): DeletionImage {
  const hosts = new Set(partitions.flatMap(({ replicas }) => replicas));
  const waitsFor = [...hosts]
    .filter((id) => dataAt(nodes, brokerPath(id)) === null)
    .slice()
    .sort((a, b) => a - b);
  return { waitsFor, waitsForReassignment: partitions.some(isBeingReassigned) };
}

function configsOf(nodes: PersistentMap<Znode>, topic: string): Readonly<Record<string, string>> {
  const node = dataAt(nodes, topicConfigPath(topic));
  return node === null ? NO_CONFIGS : configsIn(node);
}
