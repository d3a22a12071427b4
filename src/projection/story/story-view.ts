import type { BrokerId, HostName, InstantUs, LeaderEpoch, Offset } from '../../engine/kernel/units.ts';
import type { Command } from '../../engine/world/command.ts';
import type { DiskWatch, ReplicaDiskView } from '../disk/replica-disk-view.ts';
import type { SenderView, SenderWatch } from '../producer/sender-view.ts';
import type { ControlMessage } from '../quorum/control-message.ts';
import type { EnsembleView } from '../quorum/ensemble-view.ts';
import type { FailoverView } from '../quorum/failover-view.ts';
import type { RaftView } from '../quorum/raft-view.ts';
import type { PartitionKey, TraceEvent } from '../view.ts';

export const STORY_STAGES = [
  'cluster',
  'replicas',
  'partitions',
  'network',
  'disk',
  'producer',
  'controllers',
] as const;

/** Disk draws an effect for this long, such as a batch that is struck out, and Auto does not hurry meanwhile. */
export const DISK_EFFECT_US = 2_000_000;

/** What the stage draws, which decides the messages that a story includes. */
export interface StoryWatch {
  /** Cluster and Replicas draw replication and the controller. Partitions draws the coordinators, and a network its clients' steps. */
  readonly stage: (typeof STORY_STAGES)[number];
  /** The partition in focus. Replicas draws only this one, and Cluster only its links. */
  readonly focus: PartitionKey;
  /** The topics that Partitions or Cluster draws. */
  readonly topics: readonly string[];
  /** The clients that are drawn, or null for all of them. */
  readonly clients: readonly HostName[] | null;
  /** Whether to follow an occasional sample record while no action has a story. */
  readonly followsSamples: boolean;
  /** This is set for Disk, whose story is that of Replicas with one broker's files. */
  readonly disk?: DiskWatch;
  /** This is set for Producer, whose story has only that client's Produce requests. */
  readonly producer?: SenderWatch;
  /** The times at which the controllers took over whose failovers Controllers compares. */
  readonly failoversUs?: readonly InstantUs[];
}

export function isOfCloseUp({ stage, disk, producer }: StoryWatch): boolean {
  return stage === 'controllers' || disk !== undefined || producer !== undefined;
}

/**
 * The one story that the stage shows at a time. It is a function of the run up to the displayed time, so it never contains
 * an effect before its cause.
 */
export interface StoryView {
  /** The latest action, or null if it is long past. */
  readonly cause: StoryCause | null;
  readonly record: FollowedRecord | null;
  /** The latest labelled messages and decisions since the cause, or of the sample record, oldest first. */
  readonly steps: readonly StoryStep[];
  /** The messages that are travelling, are waiting or were just lost, labelled or not. */
  readonly messages: readonly StoryMessage[];
  /** One request for each link on which too many messages travel to draw them all. */
  readonly busyLinks: readonly StoryMessage[];
  /** The virtual time over which the stage draws an effect, such as the rise of the water. */
  readonly settleUs: number;
  readonly disk?: ReplicaDiskView;
  readonly producer?: SenderView;
  readonly controllers?: RaftView | EnsembleView;
  readonly failovers?: readonly FailoverView[];
}

export interface StoryCause {
  readonly commandId: number;
  readonly atUs: InstantUs;
  readonly type: Command['type'];
  /** The machine or client that the command names, if it names one. */
  readonly host: HostName | null;
}

export interface FollowedRecord {
  /** False for a sample record. */
  readonly isSent: boolean;
  /** Whether the user sent it, and not the scenario's script. */
  readonly isMine: boolean;
  readonly client: HostName;
  readonly key: string | null;
  readonly value: string | null;
  /** This is null until the record is in a Produce request. */
  readonly partition: PartitionKey | null;
  /** The offsets at which a leader appended it, in order. A retry can add another. */
  readonly offsets: readonly Offset[];
}

export type StoryStep =
  | { readonly kind: 'message'; readonly atUs: InstantUs; readonly message: StoryMessage }
  | { readonly kind: 'decision'; readonly atUs: InstantUs; readonly host: HostName; readonly event: TraceEvent };

/** A real request or response. One that concerns several partitions is listed once for each. */
export interface StoryMessage {
  /** Unique in the list, and stable across frames. */
  readonly id: string;
  /** The `messageId` of its packet. */
  readonly packetId: number;
  /** The machine that asks. A response travels from `server` to `client`. */
  readonly client: HostName;
  /** In combined mode this can equal `client`, when a broker asks the controller in its own process. */
  readonly server: HostName;
  readonly isResponse: boolean;
  /** The Kafka API, or ZooKeeper's operation. */
  readonly api: string;
  readonly sentUs: InstantUs;
  readonly arrivesUs: InstantUs;
  /** A `waiting` request has arrived and has no response yet. */
  readonly state: 'travelling' | 'waiting' | 'lost';
  /** When a lost message failed. If that is after `arrivesUs`, it was waiting at the server. */
  readonly lostUs: InstantUs | null;
  readonly isLabelled: boolean;
  /** The partition whose link it travels on, for Produce, Fetch and the share group APIs. */
  readonly key: PartitionKey | null;
  /** The name of the error in a response. */
  readonly error: string | null;
  readonly content: MessageContent;
}

/** The records inside a message. */
export interface CarriedRecords {
  readonly count: number;
  /** Null in a Produce request, because the leader assigns offsets. */
  readonly firstOffset: Offset | null;
  readonly lastOffset: Offset | null;
  /** The followed record if it is among them, and otherwise the first record. */
  readonly shown: {
    readonly offset: Offset | null;
    readonly key: string | null;
    readonly value: string | null;
    /** The type of a transaction marker, such as `COMMIT`. */
    readonly control: string | null;
    readonly isFollowed: boolean;
    /** Whether it is the message that the user sent. */
    readonly isMine: boolean;
  } | null;
}

/**
 * The link that a message travels on. `records` joins a client or a follower to a replica of `key`. `metadata` joins a
 * client to any broker. `session` and `controller` join a broker to the controller or to ZooKeeper: the first carries
 * heartbeats and a leader's ISR changes, and the second the controller's decisions. `coordinator` joins a client to its
 * group or transaction coordinator.
 */
export type MessageLink = 'records' | 'metadata' | 'session' | 'controller' | 'coordinator';

export type MessageContent =
  | { readonly link: 'records'; readonly kind: 'produce'; readonly acks: -1 | 0 | 1; readonly records: CarriedRecords }
  | { readonly link: 'records'; readonly kind: 'acknowledgment'; readonly offset: Offset }
  /** A ShareFetch request has no offset. `lastEpoch` is the leader epoch of a follower's last record, if it sends one. */
  | {
      readonly link: 'records';
      readonly kind: 'fetch';
      readonly offset: Offset | null;
      readonly lastEpoch?: LeaderEpoch;
    }
  /** `records` is null if the response is empty. */
  | { readonly link: 'records'; readonly kind: 'fetched'; readonly records: CarriedRecords | null }
  /** In the leader's log, `epoch` ends at `offset`. */
  | { readonly link: 'records'; readonly kind: 'diverged'; readonly offset: Offset; readonly epoch: LeaderEpoch }
  /** The leader sends a consumer to a follower (KIP-392). */
  | { readonly link: 'records'; readonly kind: 'redirect'; readonly brokerId: BrokerId }
  | { readonly link: 'records'; readonly kind: 'shareAcknowledge'; readonly type: 'accept' | 'release' | 'reject' }
  /** The transaction coordinator, which is the `client`, asks a leader to append a marker. */
  | { readonly link: 'records'; readonly kind: 'marker'; readonly isCommit: boolean }
  /** The first request on a connection to a bootstrap server, or to a leader. */
  | { readonly link: 'metadata'; readonly kind: 'bootstrap' | 'connect'; readonly address: string }
  | { readonly link: 'metadata'; readonly kind: 'leadersAt'; readonly addresses: readonly string[] }
  | { readonly link: 'metadata'; readonly kind: 'findLeader' }
  | { readonly link: 'metadata'; readonly kind: 'leaderIs'; readonly leader: BrokerId }
  | { readonly link: 'metadata'; readonly kind: 'partitionCount'; readonly count: number }
  | { readonly link: 'session' | 'coordinator'; readonly kind: 'heartbeat' }
  | { readonly link: 'session'; readonly kind: 'register' }
  | {
      readonly link: 'session';
      readonly kind: 'alterIsr';
      readonly isr: readonly BrokerId[];
      readonly added: readonly BrokerId[];
      readonly removed: readonly BrokerId[];
    }
  | { readonly link: 'controller'; readonly kind: 'fetchMetadata' }
  /**
   * The controller's decision: a response to a Fetch of the metadata log, a LeaderAndIsr request, the response to
   * AlterPartition, or a write of the partition's state to ZooKeeper. A leader of -1 means that there is none.
   */
  | {
      readonly link: 'controller' | 'session';
      readonly kind: 'partitionState';
      readonly leader: BrokerId;
      readonly isr: readonly BrokerId[];
      readonly isNewLeader: boolean;
    }
  /** A decision about several rows of Cluster, or about one that is not selected. Each election is `KEY LEADER_EPOCH`. */
  | { readonly link: 'controller'; readonly kind: 'newLeaders'; readonly elections: readonly string[] }
  /** ZooKeeper tells the controller that the list of live brokers has changed. */
  | { readonly link: 'session'; readonly kind: 'brokersChanged' }
  /** `partitions` are those that the member still owns. */
  | { readonly link: 'coordinator'; readonly kind: 'join'; readonly partitions: readonly PartitionKey[] }
  | { readonly link: 'coordinator'; readonly kind: 'rejoin' }
  | { readonly link: 'coordinator'; readonly kind: 'leave' }
  /**
   * Partitions move to a member in a response, or back from it in a heartbeat. With the consumer protocol, these are
   * only the partitions that change hands.
   */
  | {
      readonly link: 'coordinator';
      readonly kind: 'assign' | 'revoke' | 'release';
      readonly partitions: readonly PartitionKey[];
    }
  | {
      readonly link: 'coordinator';
      /** `committedOffsets` is the response that tells a member where to resume. */
      readonly kind: 'commit' | 'committedOffsets';
      readonly offsets: readonly { readonly key: PartitionKey; readonly offset: Offset }[];
    }
  | { readonly link: 'coordinator'; readonly kind: 'endTransaction'; readonly isCommit: boolean }
  /** A message that only Controllers draws. If it ends many requests in a row, `sinceUs` is when they began. */
  | {
      readonly link: 'controller';
      readonly kind: 'controlPlane';
      readonly message: ControlMessage;
      readonly sinceUs?: InstantUs;
    }
  /** Any other message, which is named by its API. */
  | { readonly link: MessageLink; readonly kind: 'other' };
