import type { BrokerId, HostName, InstantUs } from '../engine/kernel/units.ts';
import type { Limit } from '../engine/world/claim.ts';
import type { ActionView } from './issued-commands.ts';
import type { SenderConfigs } from './sender-configs-view.ts';

/** Figures are measured over this many seconds, and are updated every second. */
export const MEASURED_SECONDS = 3;
/** The charts show this many seconds. */
export const CHARTED_SECONDS = 60;

/** What a run with hardware has measured, up to the last whole second. */
export interface LoadView extends LoadFigures {
  /** One for each of the last `CHARTED_SECONDS`, oldest first. */
  readonly points: readonly LoadPoint[];
  /** The actions up to the displayed time, oldest first. The charts and the timeline mark them. */
  readonly changes: readonly ActionView[];
  /** The latest figures that agreed with the bottleneck. This is null until there are some since the latest change. */
  readonly steadyFigures: LoadFigures | null;
  /** What the plain producers are set to at the displayed time. */
  readonly senders: readonly LoadSender[];
}

export interface LoadSender {
  readonly host: HostName;
  readonly configs: SenderConfigs;
  readonly valueBytes: number;
}

/** The figures of the `MEASURED_SECONDS` before `atUs`. */
export interface LoadFigures {
  readonly atUs: InstantUs;
  /** The machines that ran throughout the interval. */
  readonly brokers: readonly BrokerLoadView[];
  readonly producers: readonly ProducerLoadView[];
  readonly consumers: readonly ConsumerLoadView[];
  readonly links: readonly LinkLoadView[];
  /** It changes only when another has been measured for three seconds in a row. It is null if every client keeps up. */
  readonly bottleneck: Bottleneck | null;
  /** Whether the latest measurement agrees with `bottleneck`. If not, the figures do not explain it. */
  readonly isSteady: boolean;
  /** The acknowledgment with the median latency, or null if there was none. */
  readonly acknowledgment: AcknowledgmentTimes | null;
}

/** What holds a client back. A producer's limit comes before a consumer's. */
export interface Bottleneck {
  readonly limit: Exclude<Limit, 'none'>;
  /** The machines that have the resource, or at which the records wait. For a quota, this is the client. */
  readonly hosts: readonly HostName[];
  readonly client: HostName;
  /** The other limits that the client has reached, or nearly reached. Lifting the first alone may then change little. */
  readonly tiedWith: readonly Limit[];
}

export interface LoadPoint {
  readonly atUs: InstantUs;
  /** The records of all producers. */
  readonly offeredPerSecond: number;
  readonly acknowledgedPerSecond: number;
  /** The median time from the moment that send() accepts a record to its acknowledgment, or null if there was none. */
  readonly latencyMs: number | null;
}

export const BROKER_RESOURCES = ['networkIn', 'networkOut', 'disk', 'requestThreads'] as const;
export type BrokerResource = (typeof BROKER_RESOURCES)[number];

export interface BrokerLoadView {
  readonly host: HostName;
  readonly brokerId: BrokerId;
  readonly gauges: Readonly<Record<BrokerResource, GaugeView>>;
  readonly threadCount: number;
  /** The requests that it completed in each second. */
  readonly requestsPerSecond: Readonly<Record<RequestKind, number>>;
}

export type RequestKind = 'produce' | 'followerFetch' | 'consumerFetch' | 'other';

export interface GaugeView {
  /** The part of the time for which the resource was busy, from 0 to 1. */
  readonly use: number;
  /** What it was busy with. The uses add up to `use`. */
  readonly parts: readonly GaugePart[];
}

export interface GaugePart {
  /**
   * A card serves `producers`, `followers`, `consumers`, a `move` of replicas and `other` messages. A disk is `writing` or
   * `reading`. Threads are handling `requests`, or in a `diskWait`.
   */
  readonly kind:
    | 'producers'
    | 'followers'
    | 'consumers'
    | 'move'
    | 'other'
    | 'writing'
    | 'reading'
    | 'requests'
    | 'diskWait';
  readonly use: number;
  /** The machines at the other end of a card's traffic. */
  readonly peers: readonly HostName[];
}

/** The quota that applies to a client on each broker, which is null if there is none. */
export interface ClientQuotaView {
  readonly clientId: string;
  readonly bytesPerSecond: number | null;
}

export interface ProducerSetup {
  readonly acks: -1 | 0 | 1;
  readonly batchBytes: number;
  readonly bufferBytes: number;
  /** The partitions of its topic that have a leader. */
  readonly partitionCount: number;
}

export interface ProducerLoadView {
  readonly host: HostName;
  readonly offeredPerSecond: number;
  readonly acknowledgedPerSecond: number;
  readonly failedPerSecond: number;
  /** The size of a record in its batch, as it was sent, or null if none was. */
  readonly bytesPerRecord: number | null;
  readonly recordsPerRequest: number | null;
  /** The parts of the time that send() spent compressing, and waiting for buffer memory. */
  readonly cpuUse: number;
  readonly bufferWaitShare: number;
  /** The part of `buffer.memory` that is in use at the end. */
  readonly bufferUse: number;
  readonly setup: ProducerSetup;
  readonly quota: ClientQuotaView;
  readonly isHeldBack: boolean;
  readonly isThrottled: boolean;
}

export interface ConsumerLoadView {
  readonly host: HostName;
  readonly consumedPerSecond: number;
  readonly bytesPerSecond: number;
  readonly processingUse: number;
  readonly lag: number;
  /** Whether its lag is more than it reads in a second. */
  readonly isHeldBack: boolean;
  readonly lagTrend: 'rising' | 'steady' | 'falling';
  /** Whether a leader had to read its records from the disk. */
  readonly readsFromDisk: boolean;
  readonly quota: ClientQuotaView;
  readonly isThrottled: boolean;
}

/** The record batches of one partition that travelled between a broker and another machine. */
export interface LinkLoadView {
  readonly key: string;
  /** The broker that received a Produce, or that answered a Fetch. */
  readonly brokerId: BrokerId;
  readonly peer: HostName;
  readonly kind: 'producers' | 'followers' | 'consumers' | 'move';
  /** Whether the broker had to read some of the batches from its disk. */
  readonly isFromDisk: boolean;
  readonly bytesPerSecond: number;
}

/** Where the time between send() and the acknowledgment went. The parts add up to the latency. */
export interface AcknowledgmentTimes {
  /** In the producer's buffer. */
  readonly batchMs: number;
  /** The request and its response on the cards and links. */
  readonly networkMs: number;
  /** In the leader's socket and request queue. */
  readonly queueMs: number;
  readonly appendMs: number;
  readonly followersMs: number;
}
