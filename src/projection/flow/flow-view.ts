import type { BrokerId, HostName, InstantUs, LeaderEpoch, Offset } from '../../engine/kernel/units.ts';
import type { EventView, MessageKind, PartitionKey } from '../view.ts';
import type { ClusterMode } from '../../engine/world/scenario.ts';

/** The message categories that the user can filter by. `pulse` covers heartbeats and pings. */
export const FLOW_GROUPS = ['produce', 'fetch', 'control', 'zk', 'pulse'] as const;
export type FlowGroup = (typeof FLOW_GROUPS)[number];

/** The settings of an open message flow panel. */
export interface FlowWatch {
  /** Hides messages that concern only other partitions. Null shows all partitions. */
  readonly focus: PartitionKey | null;
  readonly hidden: readonly HostName[];
  /** Hides the messages that neither come from nor go to one of these hosts. */
  readonly involving?: readonly HostName[];
  readonly groups: readonly FlowGroup[];
  /**
   * If true, each ZooKeeper server has its own column. Otherwise the ensemble has one column and its internal messages
   * are hidden.
   */
  readonly separatesServers: boolean;
  /** The end of the displayed range, or null to follow the current time. */
  readonly untilUs: InstantUs | null;
  /** The duration that fits on one screen. */
  readonly screenUs: number;
  /** How many screens of recent traffic stay expanded. It also scales how far back events are searched. */
  readonly screens: number;
  /** Times inside collapsed ranges that the user has expanded. */
  readonly unfolded: readonly InstantUs[];
}

/** The column id of the combined ZooKeeper ensemble or controller quorum. Other columns use their host name. */
export const ENSEMBLE = 'zookeeper';

/** A time range of the diagram. Ranges are ordered and contiguous, and the last one extends to the current time. */
export interface TimeRange {
  readonly fromUs: InstantUs;
  readonly toUs: InstantUs;
  /** The message counts of a collapsed range, largest first, or null if the range is expanded. */
  readonly folded: readonly CollapsedCount[] | null;
}

/** A message count in a collapsed range. Lost messages count both in their category and under `lost`. */
export interface CollapsedCount {
  readonly what: FlowGroup | 'lost';
  readonly count: number;
}

/** The delivery status of a message at the displayed time. */
export type DeliveryStatus =
  | 'underWay'
  | 'taken'
  /** The message was not delivered, because the process or the connection had ended. */
  | 'lost'
  /** The message is queued on a cut link. */
  | 'held';

export interface FlowMessage {
  /** The same id as in `MessageView`. */
  readonly id: number;
  readonly kind: MessageKind;
  /** `from` and `to` are column ids. */
  readonly from: string;
  readonly to: string;
  readonly sentUs: InstantUs;
  /** The expected arrival time. For a held message it equals `sentUs`. */
  readonly arrivesUs: InstantUs;
  readonly deliveryStatus: DeliveryStatus;
  readonly summary: MessageSummary;
  /** The label priority. When two labels overlap, the higher weight wins. */
  readonly weight: number;
}

/** A language-independent summary of a message, for the focused partition. */
export type MessageSummary =
  | { readonly type: 'produce'; readonly recordCount: number }
  | { readonly type: 'acknowledged'; readonly offset: Offset }
  /** An error response, with Kafka's error name. */
  | { readonly type: 'refused'; readonly error: string }
  | { readonly type: 'fetch'; readonly offset: Offset | null }
  | { readonly type: 'records'; readonly first: Offset; readonly last: Offset }
  | { readonly type: 'noRecords'; readonly highWatermark: Offset | null }
  /** `isStale` is true if that broker is down or no longer the leader. */
  | { readonly type: 'leaderIs'; readonly leader: BrokerId; readonly isStale: boolean }
  /** Any other request. `leaderEpoch` is set if the request carries one. */
  | { readonly type: 'request'; readonly api: string; readonly leaderEpoch: LeaderEpoch | null }
  | { readonly type: 'answer'; readonly api: string }
  /** A ZooKeeper operation and its znode, or a range of metadata records. */
  | { readonly type: 'znode'; readonly op: string; readonly path: string }
  | { readonly type: 'watch'; readonly path: string }
  | { readonly type: 'zooKeeper'; readonly text: string };

/** An interval in which a broker considers itself the leader of the focused partition. */
export interface FlowLeadership {
  readonly host: HostName;
  readonly leaderEpoch: LeaderEpoch;
  readonly fromUs: InstantUs;
  /** Null if the interval has not ended. */
  readonly toUs: InstantUs | null;
  /** When another broker became leader in a later epoch, or null if none did during the interval. */
  readonly staleFromUs: InstantUs | null;
}

/** An interval that a request spends in a broker's purgatory. */
export interface FlowWait {
  /** The request's id. */
  readonly id: number;
  readonly host: HostName;
  readonly kind: MessageKind;
  readonly fromUs: InstantUs;
  readonly toUs: InstantUs | null;
}

/** An interval in which a process was down: killed, exited or powered off. */
export interface FlowDowntime {
  readonly host: HostName;
  readonly fromUs: InstantUs;
  /** Null if the process is still down. */
  readonly toUs: InstantUs | null;
}

/** An event shown as a label beside its column. */
export interface FlowMarker {
  readonly key: string;
  readonly column: string;
  readonly atUs: InstantUs;
  readonly event: EventView['event'];
  readonly host: HostName;
}

export interface FlowView {
  readonly focus: PartitionKey | null;
  readonly ranges: readonly TimeRange[];
  /** The messages in expanded ranges, ordered by send time. */
  readonly messages: readonly FlowMessage[];
  /** The number of messages in expanded ranges that were omitted because of the limit. */
  readonly unseenCount: number;
  readonly leaderships: readonly FlowLeadership[];
  readonly waits: readonly FlowWait[];
  readonly marks: readonly FlowMarker[];
  readonly downtimes: readonly FlowDowntime[];
  /** Whether the run has history before the first range. */
  readonly hasEarlier: boolean;
}

/** Returns the message categories that occur in a mode. */
export function flowGroupsOf(mode: ClusterMode): readonly FlowGroup[] {
  return FLOW_GROUPS.filter((group) => group !== 'zk' || mode === 'zookeeper');
}
