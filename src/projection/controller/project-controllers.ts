import type { PartitionState, ReplicaState } from '../../engine/control-plane/zookeeper/controller/transitions.ts';
import {
  replicaKey,
  type ActiveController,
  type BrokerChannel,
  type ChannelRequest,
  type ControllerState,
} from '../../engine/control-plane/zookeeper/controller/state.ts';
import { changedKeys } from '../../engine/kernel/map-changes.ts';
import { emptyMap, mapGet, mapValues } from '../../engine/kernel/persistent-map.ts';
import type { KafkaServerState } from '../../engine/process/kafka-server-state.ts';
import type { World } from '../../engine/world/world-state.ts';
import { share } from '../share.ts';
import {
  MAX_LISTED,
  type AwaitedResponses,
  type ChannelRequestRow,
  type ChannelView,
  type ControllersView,
  type ControllerView,
} from './controller-view.ts';
import { eventRow, stepText } from './event-rows.ts';
import { clusterImage } from '../../engine/world/cluster-image.ts';

/** The last projected view and the states that its counts were computed from. */
export interface ControllersSnapshot {
  readonly view: ControllersView;
  readonly counted: ReadonlyMap<string, CountedStates>;
}

interface CountedStates {
  readonly active: ActiveController;
  readonly partitions: Readonly<Record<PartitionState, number>>;
  readonly replicas: Readonly<Record<ReplicaState, number>>;
}

/**
 * Projects every broker that considers itself the controller, with individual states for the `focus` partition. Parts
 * that are unchanged since `before` keep their identity.
 */
export function projectControllers(
  world: World,
  focus: string | null,
  before: ControllersSnapshot | null,
): ControllersSnapshot {
  const counted = new Map<string, CountedStates>();
  const views: ControllerView[] = [];
  let elected: number | null | undefined;
  for (const { environment, state } of world.runners) {
    const server = state.process.state?.kind === 'kafka' ? state.process.state.state : null;
    const active = server?.controller.active ?? null;
    if (server === null || active === null) continue;
    const { host } = environment.spec;
    const states = countStates(active, before?.counted.get(host) ?? null);
    counted.set(host, states);
    elected ??= clusterImage(world).controller;
    views.push({
      host,
      brokerId: server.config.brokerId,
      epoch: active.epoch,
      isElected: elected === server.config.brokerId,
      ...queueOf(server),
      partitionCounts: states.partitions,
      replicaCounts: states.replicas,
      focus: focusOf(active, focus),
      channels: mapValues(active.channels)
        .map(channelOf)
        .toSorted((a, b) => a.brokerId - b.brokerId),
    });
  }
  return { view: share(before?.view, views), counted };
}

const NO_PARTITIONS: CountedStates['partitions'] = {
  NonExistentPartition: 0,
  NewPartition: 0,
  OnlinePartition: 0,
  OfflinePartition: 0,
};
const NO_REPLICAS: CountedStates['replicas'] = {
  NonExistentReplica: 0,
  NewReplica: 0,
  OnlineReplica: 0,
  OfflineReplica: 0,
  ReplicaDeletionStarted: 0,
  ReplicaDeletionSuccessful: 0,
  ReplicaDeletionIneligible: 0,
};

/** Counts partitions and replicas by state, updating only the entries that changed since `before`. */
function countStates(active: ActiveController, before: CountedStates | null): CountedStates {
  if (before?.active === active) return before;
  const partitions = { ...(before?.partitions ?? NO_PARTITIONS) };
  const replicas = { ...(before?.replicas ?? NO_REPLICAS) };
  const known = before?.active ?? { partitions: emptyMap<never>(), replicas: emptyMap<never>() };
  for (const key of changedKeys(known.partitions, active.partitions)) {
    const [then, now] = [mapGet(known.partitions, key), mapGet(active.partitions, key)];
    if (then !== undefined) partitions[then.state] -= 1;
    if (now !== undefined) partitions[now.state] += 1;
  }
  for (const key of changedKeys(known.replicas, active.replicas)) {
    const [then, now] = [mapGet(known.replicas, key), mapGet(active.replicas, key)];
    if (then !== undefined) replicas[then] -= 1;
    if (now !== undefined) replicas[now] += 1;
  }
  return { active, partitions, replicas };
}

function queueOf(server: KafkaServerState): Pick<ControllerView, 'current' | 'queue' | 'queuedCount'> {
  const { current, queue } = server.controller;
  return {
    current:
      current === null
        ? null
        : {
            ...eventRow(current.event),
            steps: current.tasks.slice(0, MAX_LISTED).map(stepText),
            stepCount: current.tasks.length,
            awaits: awaitedOf(server, current),
          },
    queue: queue.slice(0, MAX_LISTED).map(eventRow),
    queuedCount: queue.length,
  };
}

/** Returns the progress of the ZooKeeper call that the current event is waiting for. */
function awaitedOf(
  { session }: KafkaServerState,
  { awaiting }: NonNullable<ControllerState['current']>,
): AwaitedResponses | null {
  const pending = awaiting === null ? undefined : session.calls.find(({ call }) => call.tag === awaiting.tag);
  if (pending === undefined) return null;
  const { operations } = pending.call;
  const responseCount = pending.results.length;
  const next = operations[responseCount];
  const path =
    next === undefined
      ? ''
      : next.op === 'multi'
        ? next.operations
            .map((one) => (one.op === 'check' ? '' : `${one.op} ${one.path}`))
            .filter(Boolean)
            .join(', ')
        : next.path;
  return {
    operation: `${next?.op ?? ''} ${path}`,
    responseCount,
    requestCount: operations.length,
    isConnected: session.status === 'connected',
  };
}

function focusOf(active: ActiveController, key: string | null): ControllerView['focus'] {
  const partition = key === null ? undefined : mapGet(active.partitions, key);
  if (key === null || partition === undefined) return null;
  const replicas = partition.replicas.map((brokerId) => ({
    brokerId,
    state: mapGet(active.replicas, replicaKey({ key, brokerId })) ?? ('NonExistentReplica' as const),
  }));
  return { key, partition: partition.state, replicas };
}

function channelOf({ brokerId, queue, sending }: BrokerChannel): ChannelView {
  const waiting = sending ? queue.slice(1) : queue;
  const head = queue[0];
  return {
    brokerId,
    sending: sending && head !== undefined ? requestRow(head) : null,
    waiting: waiting.slice(0, MAX_LISTED).map(requestRow),
    waitingCount: waiting.length,
  };
}

function requestRow({ api, partitions }: ChannelRequest): ChannelRequestRow {
  return { api, partitionCount: partitions.length };
}
