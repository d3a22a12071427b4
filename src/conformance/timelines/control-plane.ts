import type { ClusterSpec } from '../../engine/world/scenario.ts';
import type { Point, Replay } from './replay.ts';
import type { Timeline, TimelineLine } from './timeline.ts';

/** What the replay needs to know about the recordings of one control plane. */
export interface Layout {
  /** Returns the cluster that the timeline was recorded on. */
  cluster(timeline: Timeline): Partial<ClusterSpec>;
  /** Returns whether the line records something that the control plane did by itself. */
  isChange(line: TimelineLine): boolean;
  /** Returns whether the line shows that the process that `start` started is up. */
  isSignOfLife(line: TimelineLine, start: TimelineLine): boolean;
  /** Returns the state that a line gives to a partition, or null if it is about something else. */
  partitionState(line: TimelineLine): PartitionState | null;
  /** Returns the replicas that a line gives to new partitions of a topic, by partition. */
  placement(line: TimelineLine, topic: string): Readonly<Record<string, readonly number[]>>;
  /** Brings the cluster into the state in which the recording began, and starts to follow its control plane. */
  watch(replay: Replay): ControlPlaneWatcher;
}

export interface PartitionState {
  readonly topic: string;
  readonly partition: number;
  readonly leader: number;
  readonly isr: readonly number[];
}

/** Compares the control plane of one replay with the recording. */
export interface ControlPlaneWatcher {
  /** The events that only this control plane has, with the functions that wait for them and compare them. */
  readonly events: Readonly<Record<string, (line: TimelineLine) => void>>;
  /** Returns our machine for a line's `target`. */
  hostOf(line: TimelineLine): string;
  /** Returns the timer that decided when a result came, or null if none did. */
  timerOf(point: Point): Timer | null;
  /** Makes the comparisons that need the complete replay. */
  finish(): void;
}

/** A delay that varies between runs of Kafka itself, because it depends on the phase of a periodic task. */
export interface Timer {
  /** The point from which the delay is measured. */
  readonly cause: Point | undefined;
  readonly agrees: (recordedMs: number, playedMs: number) => boolean;
}
