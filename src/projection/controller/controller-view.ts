import {
  PARTITION_TRANSITIONS,
  REPLICA_TRANSITIONS,
  type PartitionState,
  type ReplicaState,
} from '../../engine/control-plane/zookeeper/controller/transitions.ts';
import type { ControllerEvent } from '../../engine/control-plane/zookeeper/controller/state.ts';
import type { BrokerId, ControllerEpoch, HostName } from '../../engine/kernel/units.ts';

/** The engine's statecharts, re-exported for the components that draw them. */
export { PARTITION_TRANSITIONS, REPLICA_TRANSITIONS };
export type { PartitionState, ReplicaState };
export type { TransitionTable } from '../../engine/kernel/transition-table.ts';

/**
 * The brokers that consider themselves the controller, by broker id. There is normally one, and two while a deposed
 * controller has not noticed.
 */
export type ControllersView = readonly ControllerView[];

export interface ControllerView {
  readonly host: HostName;
  readonly brokerId: BrokerId;
  readonly epoch: ControllerEpoch;
  /** Whether `/controller` names this broker. */
  readonly isElected: boolean;
  /** The event being processed, or null if the controller is idle. */
  readonly current: CurrentEventView | null;
  /** The first `MAX_LISTED` queued events. */
  readonly queue: readonly EventRow[];
  readonly queuedCount: number;
  readonly partitionCounts: Readonly<Record<PartitionState, number>>;
  readonly replicaCounts: Readonly<Record<ReplicaState, number>>;
  /** The states of the focused partition, or null if the controller does not know it. */
  readonly focus: FocusStates | null;
  readonly channels: readonly ChannelView[];
}

export const MAX_LISTED = 8;

export interface EventRow {
  readonly type: ControllerEvent['type'];
  /** The event's subject: a topic, a partition, or a request and its sender. */
  readonly about: string;
}

export interface CurrentEventView extends EventRow {
  /** The first `MAX_LISTED` remaining steps. */
  readonly steps: readonly string[];
  readonly stepCount: number;
  /** The pending ZooKeeper call, or null if there is none. */
  readonly awaits: AwaitedResponses | null;
}

export interface AwaitedResponses {
  /** The next operation without a response, such as `getData /brokers/topics/orders`. */
  readonly operation: string;
  readonly responseCount: number;
  readonly requestCount: number;
  /** If false, the call is resent when the session reconnects. */
  readonly isConnected: boolean;
}

export interface FocusStates {
  readonly key: string;
  readonly partition: PartitionState;
  readonly replicas: readonly { readonly brokerId: BrokerId; readonly state: ReplicaState }[];
}

/** The controller's request queue for one broker. Requests are sent one at a time. */
export interface ChannelView {
  readonly brokerId: BrokerId;
  /** The request in flight. It is retried until the broker responds. */
  readonly sending: ChannelRequestRow | null;
  readonly waiting: readonly ChannelRequestRow[];
  readonly waitingCount: number;
}

export interface ChannelRequestRow {
  readonly api: 'LeaderAndIsr' | 'UpdateMetadata' | 'StopReplica';
  readonly partitionCount: number;
}

/** The selection in an open Controller panel. */
export interface ControllersWatch {
  /** The partition whose partition and replica states are shown individually. */
  readonly focus: string | null;
}
