import { flagConfig, numberConfig } from '../../../configs/effective-configs.ts';
import { emptyMap, mapGet, mapSet, mapValues, type PersistentMap } from '../../../kernel/persistent-map.ts';
import type { Scope } from '../../../kernel/scope.ts';
import type { BrokerEpoch, BrokerId, ControllerEpoch, LeaderEpoch, PartitionId } from '../../../kernel/units.ts';
import { newNetworkClient, type NetworkClientState } from '../../../network-client/network-client.ts';
import type { Assignment } from '../../../protocol/assignment.ts';
import type { RequestFrame } from '../../../protocol/wire.ts';
import type { LeaderAndIsr, LiveBroker } from '../../../protocol/znodes.ts';
import type { ZkOperation } from '../client/contract.ts';
import type { PartitionState, ReplicaState } from './transitions.ts';
import type { ControllerConfig, ControllerEffect } from './contract.ts';
import type { Outcome, ReadStep, PartitionReplica, Task } from './steps.ts';

export interface ControllerState {
  readonly config: ControllerConfig;
  readonly settings: ControllerSettings;
  /** Null before the broker is registered. */
  readonly brokerEpoch: BrokerEpoch | null;
  readonly sessionId: string | null;
  /** The controller id last read from `/controller`, or -1 if it is unknown or there is none. */
  readonly activeControllerId: BrokerId;
  /** Null unless this broker is the active controller. */
  readonly active: ActiveController | null;
  /** Pending events, in order (ControllerEventManager's queue). */
  readonly queue: readonly ControllerEvent[];
  /** The event being processed. */
  readonly current: CurrentEvent | null;
  readonly net: NetworkClientState;
  readonly nextTag: number;
  /** ElectLeaders requests that wait for the local metadata cache to show their elected leaders. */
  readonly delayedElections: readonly DelayedElection[];
}

export interface DelayedElection {
  readonly requestId: number;
  readonly outcomes: readonly Outcome[];
  readonly expected: readonly { readonly key: string; readonly leader: BrokerId }[];
}

export interface ControllerSettings {
  readonly autoRebalance: boolean;
  readonly imbalanceCheckMs: number;
  readonly imbalancePercentage: number;
  readonly uncleanElection: boolean;
  /** delete.topic.enable. */
  readonly deletesTopics: boolean;
}

/** The active controller's view of the cluster (ControllerContext). */
export interface ActiveController {
  readonly epoch: ControllerEpoch;
  /** The version of `/controller_epoch` that every write checks. */
  readonly epochVersion: number;
  readonly brokers: PersistentMap<LiveBroker>;
  readonly shuttingDown: readonly BrokerId[];
  /**
   * The replicas on failed log dirs, by broker, as reported in LeaderAndIsr responses (replicasOnOfflineDirs). Brokers
   * with none have no entry.
   */
  readonly offlineDirReplicas: PersistentMap<readonly string[]>;
  /** Topic ids by name, in Base64 as in the znode. The id is empty if the topic has none. */
  readonly topics: PersistentMap<string>;
  readonly partitions: PersistentMap<ControlledPartition>;
  /** Replica states by `replicaKey`. A missing entry means NonExistentReplica. */
  readonly replicas: PersistentMap<ReplicaState>;
  /**
   * The topics queued for deletion, followed by those whose deletion has started and those that are blocked
   * (TopicDeletionManager).
   */
  readonly deleting: readonly string[];
  readonly deletionStarted: readonly string[];
  readonly deletionIneligible: readonly string[];
  readonly channels: PersistentMap<BrokerChannel>;
}

export interface ControlledPartition extends Assignment {
  readonly topic: string;
  readonly partition: PartitionId;
  /** Null until its state znode is written. */
  readonly leaderAndIsr: LeaderAndIsr | null;
  /** Version of the state znode: the partition epoch. */
  readonly version: number;
  readonly state: PartitionState;
}

/** Requests for one broker, sent one after another and repeated until they succeed (RequestSendThread). */
export interface BrokerChannel {
  readonly brokerId: BrokerId;
  readonly queue: readonly ChannelRequest[];
  readonly sending: boolean;
}

export type ChannelRequest =
  | { readonly api: 'LeaderAndIsr'; readonly partitions: readonly PartitionForBroker[] }
  | { readonly api: 'UpdateMetadata'; readonly partitions: readonly PartitionForBroker[] }
  | { readonly api: 'StopReplica'; readonly partitions: readonly StopReplicaEntry[] };

/** One partition of a StopReplica. */
export interface StopReplicaEntry {
  readonly topic: string;
  readonly partition: PartitionId;
  /** -2 if the topic is being deleted, and -1 if the partition has no epoch. */
  readonly leaderEpoch: LeaderEpoch;
  readonly deletes: boolean;
}

/** A partition's state at the time the request was built. */
export interface PartitionForBroker extends Assignment {
  readonly topic: string;
  readonly topicId: string;
  readonly partition: PartitionId;
  readonly leaderAndIsr: LeaderAndIsr;
  readonly version: number;
  readonly isNew: boolean;
  readonly offlineReplicas: readonly BrokerId[];
}

/** The requests that one state change sends, by broker and partition (ControllerBrokerRequestBatch). */
export interface RequestBatch {
  readonly leaderAndIsr: PersistentMap<PersistentMap<PartitionForBroker>>;
  readonly metadataBrokers: readonly BrokerId[];
  readonly metadata: PersistentMap<PartitionForBroker>;
  readonly stops: PersistentMap<PersistentMap<StopReplicaEntry>>;
}

export const EMPTY_BATCH: RequestBatch = {
  leaderAndIsr: emptyMap(),
  metadataBrokers: [],
  metadata: emptyMap(),
  stops: emptyMap(),
};

export type ControllerEvent =
  /** Kafka's Reelect event: look up the controller, and try to become it if there is none. */
  | { readonly type: 'Elect' }
  | { readonly type: 'ControllerChange' }
  | { readonly type: 'BrokerChange' }
  | { readonly type: 'TopicChange' }
  | { readonly type: 'TopicDeletion' }
  | { readonly type: 'PartitionModifications'; readonly topic: string }
  | { readonly type: 'AutoPreferredReplicaLeaderElection' }
  /** `/admin/preferred_replica_election` was written. */
  | { readonly type: 'ZkPreferredReplicaElection' }
  /** `/admin/reassign_partitions` was written. */
  | { readonly type: 'ZkPartitionReassignment' }
  | { readonly type: 'IsrChangeNotification' }
  /** The ISR of a partition that is being reassigned may have changed (before KIP-497). */
  | { readonly type: 'PartitionReassignmentIsrChange'; readonly key: string }
  | { readonly type: 'LogDirEventNotification' }
  | { readonly type: 'TopicUncleanLeaderElectionEnable'; readonly topic: string }
  | { readonly type: 'UncleanLeaderElectionEnable' }
  | {
      readonly type: 'LeaderAndIsrResponseReceived';
      readonly brokerId: BrokerId;
      readonly offline: readonly string[];
      readonly online: readonly string[];
    }
  | {
      readonly type: 'TopicDeletionStopReplicaResponseReceived';
      readonly brokerId: BrokerId;
      readonly deleted: readonly string[];
      readonly failed: readonly string[];
    }
  | { readonly type: 'Request'; readonly requestId: number; readonly frame: RequestFrame };

export interface CurrentEvent {
  readonly event: ControllerEvent;
  /** The remaining tasks, in order. A task may insert others at the front. */
  readonly tasks: readonly Task[];
  /** The tag of the pending ZooKeeper call, and the step that handles its response. */
  readonly awaiting: { readonly tag: string; readonly step: ReadStep } | null;
  /** The requests to send when the current state change completes. */
  readonly batch: RequestBatch;
  /** This event's failed elections, and the number of successful ones. */
  readonly failures: readonly Outcome[];
  readonly elected: number;
}

export type ControllerScope = Scope<ControllerEffect>;

/** The mutable holder for one step. `state` is replaced, never mutated. */
export interface Work {
  state: ControllerState;
  readonly scope: ControllerScope;
}

export const CONTROLLER_OWNER = 'controller';

/** Returns an inactive controller that waits for its broker to register. */
export function newController(config: ControllerConfig): ControllerState {
  const net = newNetworkClient({
    owner: CONTROLLER_OWNER,
    clientId: String(config.brokerId),
    requestTimeoutMs: numberConfig('broker', 'controller.socket.timeout.ms', config.configs),
    reconnectBackoffMs: 50,
    reconnectBackoffMaxMs: 50,
    connectionSetupTimeoutMs: 10_000,
    maxInFlightPerConnection: 1,
    discoverApiVersions: false,
  });
  return {
    config,
    settings: controllerSettings(config.configs),
    brokerEpoch: null,
    sessionId: null,
    activeControllerId: -1,
    active: null,
    queue: [],
    current: null,
    net,
    nextTag: 1,
    delayedElections: [],
  };
}

/** Extracts the controller's settings from the broker's configs. */
export function controllerSettings(configs: Readonly<Record<string, string>>): ControllerSettings {
  const flag = (name: string): boolean => flagConfig('broker', name, configs);
  const number = (name: string): number => numberConfig('broker', name, configs);
  return {
    autoRebalance: flag('auto.leader.rebalance.enable'),
    imbalanceCheckMs: number('leader.imbalance.check.interval.seconds') * 1000,
    imbalancePercentage: number('leader.imbalance.per.broker.percentage'),
    uncleanElection: flag('unclean.leader.election.enable'),
    deletesTopics: flag('delete.topic.enable'),
  };
}

export function partitionKey(topic: string, partition: PartitionId): string {
  // A request can name a negative partition, whose minus sign would look like the end of the topic's name.
  return partition < 0 ? `${topic}-~${Math.abs(partition)}` : `${topic}-${partition}`;
}

/** Splits a partition key at its last dash, because topic names may contain dashes. */
export function splitKey(key: string): { readonly topic: string; readonly partition: PartitionId } {
  const dash = key.lastIndexOf('-');
  return { topic: key.slice(0, dash), partition: Number(key.slice(dash + 1).replace('~', '-')) };
}

export function keyOf(part: Pick<ControlledPartition, 'topic' | 'partition'>): string {
  return partitionKey(part.topic, part.partition);
}

/** Key of a replica in `ActiveController.replicas`. */
export function replicaKey({ key, brokerId }: PartitionReplica): string {
  return `${brokerId}/${key}`;
}

export function updateActive(work: Work, change: Partial<ActiveController>): void {
  const { active } = work.state;
  if (active !== null) work.state = { ...work.state, active: { ...active, ...change } };
}

export function updateCurrent(work: Work, change: Partial<CurrentEvent>): void {
  const { current } = work.state;
  if (current !== null) work.state = { ...work.state, current: { ...current, ...change } };
}

export function putPartition(work: Work, part: ControlledPartition): void {
  const { active } = work.state;
  if (active !== null) updateActive(work, { partitions: mapSet(active.partitions, keyOf(part), part) });
}

export function partitionOf(active: ActiveController, key: string): ControlledPartition | undefined {
  return mapGet(active.partitions, key);
}

export function allPartitions(active: ActiveController): readonly ControlledPartition[] {
  return mapValues(active.partitions);
}

/** Returns a topic's partitions in the order of `allPartitions`. Their numbers count up from 0 without a gap. */
export function partitionsOfTopic(active: ActiveController, topic: string): readonly ControlledPartition[] {
  const parts: ControlledPartition[] = [];
  for (;;) {
    const part = mapGet(active.partitions, keyOf({ topic, partition: parts.length }));
    if (part === undefined) return parts.sort((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1));
    parts.push(part);
  }
}

export function isBeingDeleted(active: ActiveController, topic: string): boolean {
  return active.deleting.includes(topic);
}

/** Returns whether a broker is registered and not shutting down. */
export function isLive(active: ActiveController, brokerId: BrokerId): boolean {
  return isRegistered(active, brokerId) && !active.shuttingDown.includes(brokerId);
}

/** Returns whether a broker is live or shutting down (liveOrShuttingDownBrokerIds). */
export function isRegistered(active: ActiveController, brokerId: BrokerId): boolean {
  return mapGet(active.brokers, String(brokerId)) !== undefined;
}

export function registeredIds(active: ActiveController): readonly BrokerId[] {
  return mapValues(active.brokers)
    .map((broker) => broker.id)
    .sort((a, b) => a - b);
}

/** Returns whether the replica's broker is live and its log dir has not failed (ControllerContext.isReplicaOnline). */
export function isReplicaOnline(
  active: ActiveController,
  { key, brokerId }: PartitionReplica,
  orShuttingDown = false,
): boolean {
  const alive = orShuttingDown ? isRegistered(active, brokerId) : isLive(active, brokerId);
  return alive && mapGet(active.offlineDirReplicas, String(brokerId))?.includes(key) !== true;
}

/** Assigned replicas that are online, in order of assignment. */
export function onlineReplicas(
  active: ActiveController,
  part: ControlledPartition,
  orShuttingDown = false,
): readonly BrokerId[] {
  const key = keyOf(part);
  return part.replicas.filter((brokerId) => isReplicaOnline(active, { key, brokerId }, orShuttingDown));
}

/** Returns all replicas assigned to these brokers. */
export function replicasOn(active: ActiveController, brokers: readonly BrokerId[]): readonly PartitionReplica[] {
  return allPartitions(active).flatMap((part) =>
    part.replicas
      .filter((id) => brokers.includes(id))
      .map((brokerId): PartitionReplica => ({ key: keyOf(part), brokerId })),
  );
}

/** Sends a ZooKeeper call and suspends the current event until the response arrives. */
export function awaitZooKeeper(work: Work, operations: readonly ZkOperation[], step: ReadStep): void {
  const { current, nextTag } = work.state;
  if (current === null) return;
  const tag = `${CONTROLLER_OWNER}-${nextTag}`;
  work.scope.effects.push({ type: 'zk', tag, operations });
  work.state = { ...work.state, nextTag: nextTag + 1, current: { ...current, awaiting: { tag, step } } };
}

/** Inserts tasks before the current event's remaining tasks. */
export function runFirst(work: Work, tasks: readonly Task[]): void {
  const { current } = work.state;
  if (current !== null && tasks.length > 0) updateCurrent(work, { tasks: [...tasks, ...current.tasks] });
}

/** Appends an event to the queue. Duplicates are dropped, except for requests. */
export function enqueue(work: Work, event: ControllerEvent): void {
  const { queue } = work.state;
  const repeats =
    event.type !== 'Request' &&
    queue.some((other) => other.type === event.type && JSON.stringify(other) === JSON.stringify(event));
  if (!repeats) work.state = { ...work.state, queue: [...queue, event] };
}

export function beginEvent(event: ControllerEvent): CurrentEvent {
  return { event, tasks: [], awaiting: null, batch: EMPTY_BATCH, failures: [], elected: 0 };
}

/** Returns the empty context of a newly elected controller. */
export function newActive(epoch: ControllerEpoch, epochVersion: number): ActiveController {
  return {
    epoch,
    epochVersion,
    brokers: emptyMap(),
    shuttingDown: [],
    offlineDirReplicas: emptyMap(),
    topics: emptyMap(),
    partitions: emptyMap(),
    replicas: emptyMap(),
    deleting: [],
    deletionStarted: [],
    deletionIneligible: [],
    channels: emptyMap(),
  };
}

export type { Outcome, ReadStep, PartitionReplica, Task };
