import {
  BROKER_CONFIGS_PATH,
  BROKER_IDS_PATH,
  CLIENT_CONFIGS_PATH,
  CONFIG_CHANGES_PATH,
  DELETIONS_PATH,
  ISR_CHANGES_PATH,
  LOG_DIR_EVENTS_PATH,
  PRODUCER_ID_BLOCK_PATH,
  TOPIC_CONFIGS_PATH,
  TOPICS_PATH,
} from '../protocol/znodes.ts';
import type { ZkOperation } from '../control-plane/zookeeper/client/contract.ts';

/** The paths in ZkData.PersistentZkPaths. */
const PERSISTENT_PATHS: readonly string[] = [
  '/consumers',
  BROKER_IDS_PATH,
  TOPICS_PATH,
  CONFIG_CHANGES_PATH,
  DELETIONS_PATH,
  '/brokers/seqid',
  ISR_CHANGES_PATH,
  PRODUCER_ID_BLOCK_PATH,
  LOG_DIR_EVENTS_PATH,
  TOPIC_CONFIGS_PATH,
  CLIENT_CONFIGS_PATH,
  '/config/users',
  BROKER_CONFIGS_PATH,
  '/config/ips',
];

export const CLUSTER_ID_PATH = '/cluster/id';

function create(path: string, data = ''): ZkOperation {
  return { op: 'create', path, data, ephemeral: false, sequential: false };
}

/** Returns a broker's first operation, whose result shows whether the cluster exists. */
export function firstPathOperations(): readonly ZkOperation[] {
  return PERSISTENT_PATHS.slice(0, 1).map((path) => create(path));
}

/** Returns the operations for the other paths of an existing cluster, which usually fail with NODEEXISTS. */
export function otherPathOperations(): readonly ZkOperation[] {
  return PERSISTENT_PATHS.slice(1).map((path) => create(path));
}

/**
 * Returns the operations for the other paths of a new cluster. As in KafkaZkClient.createRecursive, it tries the path,
 * creates a missing parent and retries. Failed attempts are transactions too, so the first broker on a fresh ZooKeeper
 * gets epoch 25.
 */
export function newPathOperations(): readonly ZkOperation[] {
  const made = new Set<string>();
  return PERSISTENT_PATHS.slice(1).flatMap((path) => {
    const parent = path.slice(0, path.lastIndexOf('/'));
    if (parent === '' || made.has(parent)) return [create(path)];
    made.add(parent);
    return [create(path), create(parent), create(path)];
  });
}

/**
 * Returns the operations that create the cluster id if it is missing and then read it
 * (KafkaZkClient.createOrGetClusterId).
 */
export function clusterIdOperations(proposedId: string): readonly ZkOperation[] {
  const id = create(CLUSTER_ID_PATH, `{"version":"1","id":"${proposedId}"}`);
  return [id, create('/cluster'), id, { op: 'getData', path: CLUSTER_ID_PATH, watch: false }];
}

/** Returns the id in `/cluster/id`, or null if the data is malformed (ClusterIdZNode.fromJson). */
export function decodeClusterId(data: string): string | null {
  try {
    const parsed: unknown = JSON.parse(data);
    const id = typeof parsed === 'object' && parsed !== null && 'id' in parsed ? parsed.id : null;
    return typeof id === 'string' ? id : null;
  } catch {
    return null;
  }
}
