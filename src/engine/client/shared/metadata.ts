import { assignFields, type Mutable } from '../../kernel/mutable.ts';
import { emptyMap, mapGet, mapSet, type PersistentMap, mapValues } from '../../kernel/persistent-map.ts';
import { msToUs, type HostName, type InstantUs, type LeaderEpoch, type PartitionId } from '../../kernel/units.ts';
import { backoffEndUs, canSend, connectNode } from '../../network-client/connect-node.ts';
import {
  canConnect,
  inFlightCount,
  nodeOf,
  queueRequest,
  type NetworkClientState,
  type NetworkScope,
} from '../../network-client/network-client.ts';
import type { NodeAddress } from '../../network-client/contract.ts';
import { metadataRequest, metadataRequestMetadataRequestTopic } from '../../protocol/generated/metadata-request.ts';
import type { MetadataResponse } from '../../protocol/generated/metadata-response.ts';
import { errorName, type ErrorName } from '../../protocol/errors.ts';
import { type MetadataRecovery, NO_RECOVERY, recoveryBeforeUpdate } from './rebootstrap.ts';

/** A client's cached cluster metadata and its refresh state (org.apache.kafka.clients.Metadata). */
export interface ClientMetadata {
  readonly config: MetadataConfig;
  readonly brokers: readonly NodeAddress[];
  readonly controllerId: number;
  readonly topics: PersistentMap<TopicMetadata>;
  /** The topics to request. */
  readonly wanted: readonly string[];
  readonly needsUpdate: boolean;
  readonly inFlight: boolean;
  readonly lastAttemptUs: InstantUs;
  /** The time of the last response or failure, at which the backoff starts (Metadata.lastRefreshMs). */
  readonly lastRefreshUs: InstantUs;
  readonly lastSuccessUs: InstantUs | null;
  readonly failures: number;
  /** The time of the next attempt while no node is connected. A connection change resets it. */
  readonly noNodeUntilUs: InstantUs;
  readonly recovery: MetadataRecovery;
}

export interface MetadataConfig {
  readonly bootstrap: readonly { readonly host: HostName; readonly port: number }[];
  readonly maxAgeMs: number;
  readonly retryBackoffMs: number;
  readonly retryBackoffMaxMs: number;
  readonly allowAutoTopicCreation: boolean;
  /** The value of `metadata.recovery.rebootstrap.trigger.ms`. It is absent if the client never rebootstraps. */
  readonly rebootstrapTriggerMs?: number;
  /** Whether the client asks each broker to confirm its node id. */
  readonly checksCluster?: boolean;
}

export interface TopicMetadata {
  readonly name: string;
  readonly topicId: string;
  readonly error: ErrorName;
  /** The partitions, indexed by id without gaps. */
  readonly partitions: readonly PartitionMetadata[];
}

export interface PartitionMetadata {
  readonly partition: PartitionId;
  /** This is -1 if there is no leader. */
  readonly leader: number;
  readonly leaderEpoch: LeaderEpoch;
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
  readonly offlineReplicas: readonly number[];
  readonly error: ErrorName;
}

export const METADATA_TAG = 'metadata';

export function newMetadata(config: MetadataConfig, wanted: readonly string[]): ClientMetadata {
  return {
    config,
    brokers: [],
    controllerId: -1,
    topics: emptyMap(),
    wanted,
    needsUpdate: true,
    inFlight: false,
    lastAttemptUs: -Infinity,
    lastRefreshUs: -Infinity,
    lastSuccessUs: null,
    failures: 0,
    noNodeUntilUs: 0,
    recovery: NO_RECOVERY,
  };
}

function copyMetadata(metadata: ClientMetadata): Mutable<ClientMetadata> {
  const {
    config,
    brokers,
    controllerId,
    topics,
    wanted,
    needsUpdate,
    inFlight,
    lastAttemptUs,
    lastRefreshUs,
    lastSuccessUs,
    failures,
    noNodeUntilUs,
    recovery,
  } = metadata;
  return {
    config,
    brokers,
    controllerId,
    topics,
    wanted,
    needsUpdate,
    inFlight,
    lastAttemptUs,
    lastRefreshUs,
    lastSuccessUs,
    failures,
    noNodeUntilUs,
    recovery,
  };
}

export function wantTopic(metadata: ClientMetadata, topic: string): ClientMetadata {
  return metadata.wanted.includes(topic)
    ? metadata
    : assignFields(copyMetadata(metadata), { wanted: [...metadata.wanted, topic], needsUpdate: true });
}

export function requestUpdate(metadata: ClientMetadata): ClientMetadata {
  return metadata.needsUpdate ? metadata : assignFields(copyMetadata(metadata), { needsUpdate: true });
}

export function topicOf(metadata: ClientMetadata, topic: string): TopicMetadata | undefined {
  return mapGet(metadata.topics, topic);
}

/** Returns the name of the cached topic with this id, or null. */
export function topicNameOf(metadata: ClientMetadata, topicId: string): string | null {
  return mapValues(metadata.topics).find((topic) => topic.topicId === topicId)?.name ?? null;
}

export function partitionOf(metadata: ClientMetadata, topic: string, partition: number): PartitionMetadata | undefined {
  return topicOf(metadata, topic)?.partitions[partition];
}

/** Returns the address of the cached leader, or null. */
export function leaderOf(metadata: ClientMetadata, topic: string, partition: number): NodeAddress | null {
  const known = partitionOf(metadata, topic, partition);
  return known === undefined || known.leader < 0
    ? null
    : (metadata.brokers.find((broker) => broker.nodeId === known.leader) ?? null);
}

/** Returns a replica's address, or null if it is offline or not a replica of the partition (Cluster.nodeIfOnline). */
export function replicaIfOnline(
  metadata: ClientMetadata,
  part: { readonly topic: string; readonly partition: number },
  nodeId: number,
): NodeAddress | null {
  const known = partitionOf(metadata, part.topic, part.partition);
  if (known === undefined || !known.replicas.includes(nodeId) || known.offlineReplicas.includes(nodeId)) return null;
  return metadata.brokers.find((broker) => broker.nodeId === nodeId) ?? null;
}

/** Returns the time of the next update: after the backoff if one was requested, and otherwise at the maximum age. */
export function nextUpdateUs(metadata: ClientMetadata): InstantUs {
  if (metadata.inFlight) return Infinity;
  const backoffUs = Math.max(metadata.lastRefreshUs + msToUs(backOffMs(metadata)), metadata.noNodeUntilUs);
  if (metadata.needsUpdate) return Math.max(0, backoffUs);
  return metadata.lastSuccessUs === null
    ? 0
    : Math.max(backoffUs, metadata.lastSuccessUs + msToUs(metadata.config.maxAgeMs));
}

function backOffMs(metadata: ClientMetadata): number {
  let waitMs = metadata.config.retryBackoffMs;
  for (let i = 0; i < metadata.failures && waitMs < metadata.config.retryBackoffMaxMs; i++) waitMs *= 2;
  return Math.min(waitMs, metadata.config.retryBackoffMaxMs);
}

export interface MetadataAndNetwork {
  readonly metadata: ClientMetadata;
  readonly net: NetworkClientState;
}

/** The retry delay when no node is connected (`reconnect.backoff.ms`). */
const NO_NODE_WAIT_MS = 50;

/**
 * Sends a Metadata request to the least loaded node when an update is due (NetworkClient.DefaultMetadataUpdater). If no
 * node is connected, it opens one connection and chooses the node again later.
 */
export function maybeUpdate(state: MetadataAndNetwork, scope: NetworkScope): MetadataAndNetwork {
  if (nextUpdateUs(state.metadata) > scope.context.nowUs) return state;
  const { net } = state;
  const recovery = recoveryBeforeUpdate(state.metadata, net, scope.context.nowUs);
  const metadata: ClientMetadata = assignFields(copyMetadata(state.metadata), { recovery });
  const waiting: ClientMetadata = assignFields(copyMetadata(metadata), {
    needsUpdate: true,
    noNodeUntilUs: scope.context.nowUs + msToUs(NO_NODE_WAIT_MS),
  });
  const node = leastLoadedNode({ metadata, net }, scope);
  if (node === null) return { net, metadata: waiting };
  if (!canSend(net, node.nodeId))
    return { net: isPreparing(net, node.nodeId) ? net : connectNode(net, node, scope), metadata: waiting };
  const topics = metadata.wanted.map((name) => metadataRequestMetadataRequestTopic({ name }));
  const body = metadataRequest({ topics, allowAutoTopicCreation: metadata.config.allowAutoTopicCreation });
  const sent = queueRequest(net, { node, api: 'Metadata', body, tag: METADATA_TAG, expectsResponse: true }, scope);
  return {
    net: sent.client,
    metadata: assignFields(copyMetadata(metadata), {
      inFlight: true,
      needsUpdate: false,
      lastAttemptUs: scope.context.nowUs,
    }),
  };
}

/** Ends the wait for a node after a connection was made, lost or freed. */
export function onNodeChange(metadata: ClientMetadata): ClientMetadata {
  return metadata.noNodeUntilUs === 0 ? metadata : assignFields(copyMetadata(metadata), { noNodeUntilUs: 0 });
}

function isPreparing(net: NetworkClientState, nodeId: number): boolean {
  const status = nodeOf(net, nodeId)?.status;
  return status === 'connecting' || status === 'checkingApiVersions';
}

/**
 * Picks a node, scanning from a random start (NetworkClient.leastLoadedNode). It prefers the connected node with the
 * fewest requests in flight, then a connecting node, then the least recently tried. Returns null if all are in backoff.
 */
export function leastLoadedNode(state: MetadataAndNetwork, scope: NetworkScope): NodeAddress | null {
  const { brokers, config, recovery } = state.metadata;
  const { net } = state;
  const nodes =
    brokers.length > 0 && !recovery.usesBootstrap
      ? brokers
      : config.bootstrap.map(({ host, port }, i): NodeAddress => ({ nodeId: -1 - i, host, port }));
  const start = scope.context.draw('metadata-node') % Math.max(1, nodes.length);
  let ready: NodeAddress | null = null;
  let connecting: NodeAddress | null = null;
  let connectable: NodeAddress | null = null;
  for (let i = 0; i < nodes.length; i++) {
    const node = nodes[(start + i) % nodes.length] as NodeAddress;
    if (canSend(net, node.nodeId)) {
      if (ready === null || inFlightCount(net, node.nodeId) < inFlightCount(net, ready.nodeId)) ready = node;
    } else if (isPreparing(net, node.nodeId)) connecting = node;
    else if (nodeOf(net, node.nodeId)?.status !== 'ready' && canConnect(net, node.nodeId, scope.context.nowUs)) {
      if (connectable === null || backoffEndUs(net, node.nodeId) < backoffEndUs(net, connectable.nodeId))
        connectable = node;
    }
  }
  return ready ?? connecting ?? connectable;
}

export function onUpdateFailed(metadata: ClientMetadata, nowUs: InstantUs): ClientMetadata {
  return assignFields(copyMetadata(metadata), {
    inFlight: false,
    needsUpdate: true,
    failures: metadata.failures + 1,
    lastRefreshUs: nowUs,
  });
}

/**
 * Applies a Metadata response. A partition never goes back to an older leader epoch, but a response without epochs, as
 * before KIP-320, always applies (Metadata.updateLatestMetadata).
 */
export function applyMetadata(metadata: ClientMetadata, response: MetadataResponse, nowUs: InstantUs): ClientMetadata {
  if (errorName(response.errorCode) === 'REBOOTSTRAP_REQUIRED' && metadata.config.rebootstrapTriggerMs !== undefined)
    return { ...onUpdateFailed(metadata, nowUs), recovery: { usesBootstrap: true, sinceUs: nowUs } };
  const brokers = response.brokers.map((broker): NodeAddress => ({
    nodeId: broker.nodeId,
    host: broker.host,
    port: broker.port,
    ...(metadata.config.checksCluster === true && response.clusterId !== null ? { clusterId: response.clusterId } : {}),
  }));
  let topics = metadata.topics;
  let incomplete = false;
  for (const topic of response.topics) {
    const name = topic.name ?? '';
    const error = errorName(topic.errorCode);
    // A topic with an invalid name cannot appear later.
    if (error !== 'NONE' && error !== 'INVALID_TOPIC_EXCEPTION') incomplete = true;
    if (error !== 'NONE' && topic.partitions.length === 0) {
      // A newly started broker knows no brokers either, so its missing topics are ignored.
      if (brokers.length > 0 || mapGet(topics, name) === undefined)
        topics = mapSet(topics, name, { name, topicId: topic.topicId, error, partitions: [] });
      continue;
    }
    const before = mapGet(topics, name);
    const sameTopic = before?.topicId === topic.topicId;
    const partitions: PartitionMetadata[] = [];
    for (const part of topic.partitions) {
      const known = sameTopic ? before?.partitions[part.partitionIndex] : undefined;
      const update: PartitionMetadata = {
        partition: part.partitionIndex,
        leader: part.leaderId,
        leaderEpoch: part.leaderEpoch,
        replicas: part.replicaNodes,
        isr: part.isrNodes,
        offlineReplicas: part.offlineReplicas,
        error: errorName(part.errorCode),
      };
      const isStale = known !== undefined && update.leaderEpoch >= 0 && update.leaderEpoch < known.leaderEpoch;
      partitions[part.partitionIndex] = isStale ? known : update;
      if (part.errorCode !== 0 || part.leaderId < 0) incomplete = true;
    }
    for (let partition = 0; partition < partitions.length; partition++) {
      if (partitions[partition] !== undefined) continue;
      partitions[partition] = withoutLeader(partition);
      incomplete = true;
    }
    topics = mapSet(topics, name, { name, topicId: topic.topicId, error, partitions });
  }
  return assignFields(copyMetadata(metadata), {
    brokers: brokers.length > 0 ? brokers : metadata.brokers,
    recovery: brokers.length > 0 ? NO_RECOVERY : metadata.recovery,
    controllerId: response.controllerId,
    topics,
    inFlight: false,
    failures: incomplete ? metadata.failures + 1 : 0,
    lastRefreshUs: nowUs,
    lastSuccessUs: nowUs,
    needsUpdate: metadata.needsUpdate || incomplete,
  });
}

/**
 * Creates a placeholder for a partition missing from a response. That happens if its replicas were down at creation and
 * it never had a leader.
 */
function withoutLeader(partition: PartitionId): PartitionMetadata {
  return {
    partition,
    leader: -1,
    leaderEpoch: -1,
    replicas: [],
    isr: [],
    offlineReplicas: [],
    error: 'LEADER_NOT_AVAILABLE',
  };
}

/**
 * Clears the cached leader after a newer epoch was seen (Metadata.updateLastSeenEpochIfNewer). The partition has no
 * leader until a response with at least that epoch arrives.
 */
export function updateLastSeenEpoch(metadata: ClientMetadata, seen: Omit<LeaderHint, 'leaderId'>): ClientMetadata {
  const topic = topicOf(metadata, seen.topic);
  const known = topic?.partitions[seen.partition];
  if (topic === undefined || known === undefined || seen.leaderEpoch <= known.leaderEpoch) return metadata;
  const partitions = topic.partitions.map((other) =>
    other === known ? { ...known, leader: -1, leaderEpoch: seen.leaderEpoch } : other,
  );
  return assignFields(copyMetadata(metadata), {
    topics: mapSet(metadata.topics, seen.topic, { ...topic, partitions }),
    needsUpdate: true,
  });
}

export interface LeaderHint {
  readonly topic: string;
  readonly partition: PartitionId;
  readonly leaderId: number;
  readonly leaderEpoch: LeaderEpoch;
}

/**
 * Applies the leader hints and addresses from an error response (Metadata.updatePartitionLeadership, KIP-951). A hint
 * is used only if the partition and node are known and its epoch is newer.
 */
export function updateLeadership(
  metadata: ClientMetadata,
  update: readonly LeaderHint[],
  nodes: readonly NodeAddress[],
): ClientMetadata {
  const clusterId = metadata.brokers[0]?.clusterId;
  const check = clusterId === undefined ? {} : { clusterId };
  const hinted = nodes.map(({ nodeId, host, port }): NodeAddress => ({ nodeId, host, port, ...check }));
  const brokers = [
    ...hinted,
    ...metadata.brokers.filter((known) => !nodes.some((node) => node.nodeId === known.nodeId)),
  ];
  let { topics } = metadata;
  for (const { topic: name, partition, leaderId, leaderEpoch } of update) {
    const topic = mapGet(topics, name);
    const known = topic?.partitions[partition];
    if (
      topic === undefined ||
      known === undefined ||
      leaderId < 0 ||
      leaderEpoch <= known.leaderEpoch ||
      !brokers.some((node) => node.nodeId === leaderId)
    )
      continue;
    const partitions = topic.partitions.map((other) =>
      other === known ? { ...known, leader: leaderId, leaderEpoch } : other,
    );
    topics = mapSet(topics, name, { ...topic, partitions });
  }
  return topics === metadata.topics
    ? metadata
    : assignFields(copyMetadata(metadata), { topics, brokers: brokers.sort((a, b) => a.nodeId - b.nodeId) });
}
