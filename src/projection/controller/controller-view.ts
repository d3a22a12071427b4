import {
  PARTITION_CHART,
  REPLICA_CHART,
  type PartitionState,
  type ReplicaState,
} from '../../engine/control-plane/zookeeper/controller/charts.ts';
import type { ControllerEvent } from '../../engine/control-plane/zookeeper/controller/state.ts';
import type { BrokerId, ControllerEpoch, HostName } from '../../engine/kernel/units.ts';

/** The engine's own charts, for those who draw them. */
export { PARTITION_CHART, REPLICA_CHART };
export type { PartitionState, ReplicaState };
export type { Chart } from '../../engine/kernel/chart.ts';

/** Every broker that believes to be the controller, by broker id: one as a rule, two while a zombie has not heard of its end. */
export type ControllersView = readonly ControllerView[];

export interface ControllerView {
  readonly host: HostName;
  readonly brokerId: BrokerId;
  readonly epoch: ControllerEpoch;
  /** `/controller` names it too. */
  readonly isElected: boolean;
  /** The event under way; null while there is nothing to do. */
  readonly current: CurrentEventView | null;
  /** Events that wait for it, the next first; at most `GREATEST_LISTED`. */
  readonly queue: readonly EventRow[];
  readonly queuedCount: number;
  readonly partitionCounts: Readonly<Record<PartitionState, number>>;
  readonly replicaCounts: Readonly<Record<ReplicaState, number>>;
  /** The partition in focus; null when the controller has no such partition. */
  readonly focus: FocusStates | null;
  readonly channels: readonly ChannelView[];
}

export const GREATEST_LISTED = 8;

export interface EventRow {
  readonly type: ControllerEvent['type'];
  /** What it is about, in Kafka's words: a topic, a partition, a request with its sender. */
  readonly about: string;
}

export interface CurrentEventView extends EventRow {
  /** What is still to be done, in order; at most `GREATEST_LISTED`. */
  readonly steps: readonly string[];
  readonly stepCount: number;
  /** What ZooKeeper was asked and has not answered yet; null while it waits for nothing. */
  readonly awaits: AwaitedAnswers | null;
}

export interface AwaitedAnswers {
  /** The next answer that is missing: `getData /brokers/topics/orders`. */
  readonly operation: string;
  readonly answeredCount: number;
  readonly askedCount: number;
  /** False: the session has no connection, and asks again when it has. */
  readonly isConnected: boolean;
}

export interface FocusStates {
  readonly key: string;
  readonly partition: PartitionState;
  readonly replicas: readonly { readonly brokerId: BrokerId; readonly state: ReplicaState }[];
}

/** What goes to one broker, one request after another. */
export interface ChannelView {
  readonly brokerId: BrokerId;
  /** Under way, and repeated until the broker answers. */
  readonly sending: ChannelRequestRow | null;
  readonly waiting: readonly ChannelRequestRow[];
  readonly waitingCount: number;
}

export interface ChannelRequestRow {
  readonly api: 'LeaderAndIsr' | 'UpdateMetadata' | 'StopReplica';
  readonly partitionCount: number;
}

/** What an open Controller panel looks at beside the controller itself. */
export interface ControllersWatch {
  /** The partition whose states are told by themselves. */
  readonly focus: string | null;
}
