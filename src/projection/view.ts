import type { BrokerConfigSources } from '../engine/configs/broker-sources.ts';
import type { ConfigTexts } from '../engine/configs/config-def.ts';
import type { InvariantId } from '../engine/invariants/invariant.ts';
import type {
  BrokerId,
  ControllerEpoch,
  HostName,
  InstantUs,
  LeaderEpoch,
  Offset,
  PartitionEpoch,
  PartitionId,
  Zxid,
} from '../engine/kernel/units.ts';
import type { FeatureSwitches } from '../engine/protocol/features.ts';
import type { DiskCounters, MachineTrace } from '../engine/machine/contract.ts';
import type { ProcessTrace } from '../engine/machine/process-kinds.ts';
import type { ConsumerView, ProducerView } from './clients/machines-view.ts';
import type { GroupView } from './groups/groups-view.ts';
import type { Patch } from './patch.ts';

/**
 * All that the page may know of a run, as plain data. It is projected from engine state by whoever holds a whole world,
 * crosses as a `ViewDelta`, and is the only thing that components read. Parts that did not change keep their identity
 * (see `applyDelta`). Lists are in an order that never depends on state: ids ascending, partitions by topic of creation.
 */
export interface View {
  readonly nowUs: InstantUs;
  readonly run: RunView;
  readonly ensemble: EnsembleView;
  /** What ZooKeeper's committed tree says: the one place where truth stands. */
  readonly truth: TruthView;
  readonly topics: readonly TopicView[];
  /** Each with the cluster's truth about it. */
  readonly partitions: readonly PartitionView[];
  readonly brokers: readonly BrokerView[];
  readonly producers: readonly ProducerView[];
  readonly consumers: readonly ConsumerView[];
  /** By id. */
  readonly groups: readonly GroupView[];
  /** Other machines that send requests, such as the admin client. */
  readonly admins: readonly AdminView[];
  /** Links that somebody changed; all others are as the timing profile has them. */
  readonly links: readonly LinkView[];
  /** At most 500 besides those of admin clients, and those alone where the page does without the others; the rest is only counted. */
  readonly messages: readonly MessageView[];
  readonly unseenMessageCount: number;
  /** Events worth a word, oldest first: narrator, log and timeline read them. */
  readonly events: readonly EventView[];
  readonly invariants: readonly InvariantView[];
  /** Records that were acknowledged and are gone: with acks=all as faults voided the promise, with acks=1 as it promises no more. */
  readonly lostRecordCount: number;
  /** Some of them were cut by a rule that Kafka has since mended: that was a bug, and nothing that it allows. */
  readonly hasLostToOldBug: boolean;
  /** Where they were: one row for each partition that has lost any. */
  readonly losses: readonly LossView[];
  readonly configs: ConfigsView;
}

/** What this run is, in so far as it does not change while it plays. */
export interface RunView {
  readonly scenario: string;
  readonly title: Readonly<Record<'en' | 'ko', string>>;
  /** One line under the title, in Kafka's words: `acks=all, min.insync.replicas=2`. */
  readonly facts: string;
  readonly mode: 'zookeeper';
  readonly timing: 'classroom' | 'kafka';
  /** What is as in older versions of Kafka; empty where all is as in 3.9. */
  readonly features: FeatureSwitches;
  readonly seed: number;
  /** Lesson text by language; empty when there is none. Paragraphs are parted by an empty line. */
  readonly text: Readonly<Record<'en' | 'ko', string>>;
}

/** A machine's process, as the operating system sees it. */
export type ProcessView =
  | 'starting'
  | 'running'
  /** SIGSTOP. */
  | 'paused'
  /** SIGTERM was given; it is still shutting down. */
  | 'stopping'
  /** It ended by itself, in order or not. */
  | 'stopped'
  /** SIGKILL. */
  | 'killed'
  /** The machine has no power. */
  | 'off';

export interface EnsembleView {
  readonly servers: readonly ZooKeeperServerView[];
  /** Servers that follow or lead in the present epoch, the leader included; 0 while nobody leads. */
  readonly inQuorumCount: number;
}

export interface ZooKeeperServerView {
  readonly host: HostName;
  readonly serverId: number;
  readonly process: ProcessView;
  readonly role: 'leading' | 'following' | 'looking' | 'none';
  readonly epoch: number;
  readonly lastZxid: Zxid;
}

export interface TruthView {
  /** False while no committed tree can be read: before the first election, or with every server down. */
  readonly known: boolean;
  /** The content of `/controller`; null when the node is absent. */
  readonly controller: BrokerId | null;
  readonly controllerEpoch: ControllerEpoch;
  /** Children of `/brokers/ids`, ascending. */
  readonly liveBrokers: readonly BrokerId[];
}

export interface TopicView {
  readonly topic: string;
  readonly partitionCount: number;
  readonly internal: boolean;
  /** Topic configs that were set, by name. */
  readonly configs: Readonly<Record<string, string>>;
  /** Null unless `/admin/delete_topics` names it. */
  readonly deletion: DeletionView | null;
}

/** What keeps a topic from being gone yet; neither: its replicas delete their logs. */
export interface DeletionView {
  /** Brokers that have replicas of it and are not alive. */
  readonly waitsFor: readonly BrokerId[];
  readonly waitsForReassignment: boolean;
}

/** `orders-0`. */
export type PartitionKey = string;

export interface PartitionView {
  readonly key: PartitionKey;
  readonly topic: string;
  readonly partition: PartitionId;
  /** In the order of the assignment: the first is the preferred leader. */
  readonly replicas: readonly BrokerId[];
  /** While a reassignment lasts: those of `replicas` that come, and those that go. */
  readonly adding: readonly BrokerId[];
  readonly removing: readonly BrokerId[];
  /** From `/brokers/topics/<topic>/partitions/<n>/state`; -1: nobody leads. Null: the node does not exist yet. */
  readonly leader: BrokerId | null;
  readonly leaderEpoch: LeaderEpoch;
  readonly isr: readonly BrokerId[];
  /** The node's version. */
  readonly partitionEpoch: PartitionEpoch;
}

export interface LossView {
  readonly key: PartitionKey;
  /** The least offset that one of them had; another record may have it now. */
  readonly fromOffset: Offset;
  readonly recordCount: number;
}

export interface BrokerView {
  readonly host: HostName;
  readonly brokerId: BrokerId;
  readonly rack: string | null;
  readonly process: ProcessView;
  /** When the process came to be so. */
  readonly processSinceUs: InstantUs;
  /** Logs are being recovered after an unclean end. */
  readonly recovering: boolean;
  /** In its own belief. */
  readonly isController: boolean;
  /** `none`: no session now, as its process is not running. `expired` stays until there is a new one. */
  readonly session: 'connected' | 'connecting' | 'expired' | 'none';
  /** Bytes of its logs and checkpoints that the device has, and that only the page cache has. */
  readonly disk: DiskView;
  /** Its `log.dirs`, as the configuration names them; one is the usual number. */
  readonly logDirs: readonly string[];
  /** Those of them that its process has given up; a disk that is healed is not looked at again before the next start. */
  readonly offlineLogDirs: readonly string[];
  /** One for each partition it has a log of, or has been told to have; in the order of `View.partitions`. */
  readonly replicas: readonly ReplicaView[];
}

/** A broker without what changes with every record. */
export type BrokerOutline = Pick<BrokerView, 'host' | 'brokerId' | 'rack' | 'process'>;

export interface DiskView {
  readonly flushedBytes: number;
  readonly dirtyBytes: number;
  readonly counters: DiskCounters;
  /** What is wrong with it; null when nothing is. */
  readonly faults: {
    readonly freeBytes: number | null;
    readonly failedDirs: readonly string[];
    readonly slowFactor: number;
  } | null;
}

/** One replica as its broker believes it to be. For a broker that does not run: what its files say. */
export interface ReplicaView {
  readonly key: PartitionKey;
  /** `offline`: has a log and knows no leader. `failed`: its log dir is offline. `none`: not told of it yet. */
  readonly role: 'leader' | 'follower' | 'offline' | 'failed' | 'none';
  readonly leaderEpoch: LeaderEpoch;
  /** Who leads, in this broker's belief; -1: nobody or unknown. */
  readonly leader: BrokerId;
  /** In this broker's belief; only a leader has a fresh one. */
  readonly isr: readonly BrokerId[];
  readonly logStartOffset: Offset;
  readonly highWatermark: Offset;
  /** Where the oldest open transaction begins, else the high watermark: `read_committed` consumers get what is below. */
  readonly lastStableOffset: Offset;
  readonly logEndOffset: Offset;
  readonly holes: HolesView;
  /** The base offset of each segment but the first, ascending, among the last offsets of the log (as many as any picture shows). */
  readonly rolledAt: readonly Offset[];
  /** Records below this are on the device; from here on only in the page cache. */
  readonly flushedOffset: Offset;
  /** The leader epoch cache: each epoch with the offset of its first record, ascending. */
  readonly epochs: readonly EpochSpan[];
  /** The first offset at which this log differs from the log of the cluster's leader; null: nowhere. */
  readonly divergedFrom: Offset | null;
  /** What a leader knows of its followers; empty for others. */
  readonly followers: readonly FollowerView[];
}

/** Offsets between log start and log end whose records the cleaner has taken away. */
export interface HolesView {
  readonly count: number;
  /** Which they are among the last offsets of the log (as many as any picture shows), ascending. */
  readonly newest: readonly OffsetRange[];
}

export interface OffsetRange {
  readonly from: Offset;
  /** One past the last one. */
  readonly end: Offset;
}

export interface EpochSpan {
  readonly epoch: LeaderEpoch;
  readonly startOffset: Offset;
}

export interface FollowerView {
  readonly brokerId: BrokerId;
  /** Its log end as its last fetch told it; null: it has not fetched in this epoch. */
  readonly logEndOffset: Offset | null;
}

export interface AdminView {
  readonly host: HostName;
  readonly name: string;
  readonly process: ProcessView;
}

/** Both directions of one cable; `a` is the machine of the lower rank. */
export interface LinkView {
  readonly a: HostName;
  readonly b: HostName;
  readonly cut: 'no' | 'both' | 'aToB' | 'bToA';
  /** Set when the link is slower than the timing profile has it. */
  readonly slow: boolean;
}

export type MessageKind = 'produce' | 'fetch' | 'data' | 'control' | 'zk';

/** A request or answer under way between two machines. */
export interface MessageView {
  readonly id: number;
  readonly kind: MessageKind;
  readonly from: HostName;
  readonly to: HostName;
  readonly sentUs: InstantUs;
  readonly arrivesUs: InstantUs;
  /** In Kafka's words, short enough for a tag: `Fetch 16`, `12–15`, `LeaderAndIsr epoch 4`. */
  readonly label: string;
  readonly api: string;
  readonly answer: boolean;
  /** Sent into a cut: it waits for the cable, and `arrivesUs` means nothing. */
  readonly held: boolean;
  readonly sizeBytes: number;
}

export type TraceEvent = MachineTrace | ProcessTrace;

/** The power of every machine went at once, as the tab was reloaded, and came back: told once, and not for each machine. */
export interface SiteReloaded {
  readonly type: 'SiteReloaded';
  /** What was in page caches only, on all machines together. */
  readonly lostBytes: number;
}

/** Several cables of one machine (the `host` of the event) were cut or healed by one press: told once, and not for each end of each. */
export interface LinksCut {
  readonly type: 'LinksCut';
  readonly peers: readonly HostName[];
}

export interface LinksHealed {
  readonly type: 'LinksHealed';
  readonly peers: readonly HostName[];
}

/** An election; `removalEpoch` is the one in which the old leader was removed, where that was over before anybody could read of it. */
export type Elected = Extract<TraceEvent, { readonly type: 'LeaderElected' }> & { readonly removalEpoch?: number };

/** What a reader is told of: what machines trace, and what concerns several of them. */
export type ToldEvent =
  Exclude<TraceEvent, { readonly type: 'LeaderElected' }> | Elected | SiteReloaded | LinksCut | LinksHealed;

export interface EventView {
  /** Ascending in the one order of events; never used again within a run. */
  readonly id: number;
  readonly atUs: InstantUs;
  readonly host: HostName;
  readonly event: ToldEvent;
}

export interface InvariantView {
  readonly id: InvariantId;
  readonly holds: boolean;
  /** What broke it; empty while it holds. */
  readonly detail: string;
  /** The event that showed it. */
  readonly brokenAtUs: InstantUs | null;
}

/** What every program goes by, as texts by Kafka's names; what they mean and what stands in for them is Kafka's table of configs. Topics have theirs in `topics`. */
export interface ConfigsView {
  /** By id ascending. For a broker that does not run: what it will go by. */
  readonly brokers: readonly { readonly brokerId: BrokerId; readonly sources: BrokerConfigSources }[];
  readonly clients: readonly {
    readonly name: string;
    readonly kind: 'producer' | 'consumer';
    readonly configs: ConfigTexts;
  }[];
  /** What of it the timing profile gave. */
  readonly timing: { readonly broker: ConfigTexts; readonly producer: ConfigTexts; readonly consumer: ConfigTexts };
}

/** A list that only grows at its end, or is cut and grows again (a seek backwards). */
export interface Grown<T> {
  /** How many of the items known before stay. */
  readonly keep: number;
  readonly added: readonly T[];
}

export type RowKey = string | number;

/** What tells the rows of each table apart. */
export const ROW_KEYS = {
  partitions: (row: PartitionView): RowKey => row.key,
  machines: (row: { readonly host: HostName }): RowKey => row.host,
  groups: (row: GroupView): RowKey => row.groupId,
  messages: (row: MessageView): RowKey => row.id,
} as const;

/** Tables whose rows change one by one: a row crosses once, and from then on what changed in it. */
export interface Rows<Row> {
  /** Keys in order, when rows came or went; absent: the same as before. */
  readonly order?: readonly RowKey[];
  readonly whole: readonly Row[];
  readonly patches: readonly (readonly [RowKey, Patch])[];
}

/** What changed since the view before. Everything that is absent is as it was. */
export interface ViewDelta {
  readonly nowUs: InstantUs;
  readonly run?: RunView;
  readonly ensemble?: EnsembleView;
  readonly truth?: TruthView;
  readonly topics?: readonly TopicView[];
  readonly partitions?: Rows<PartitionView>;
  readonly brokers?: Rows<BrokerView>;
  readonly producers?: Rows<ProducerView>;
  readonly consumers?: Rows<ConsumerView>;
  readonly groups?: Rows<GroupView>;
  readonly admins?: readonly AdminView[];
  readonly links?: readonly LinkView[];
  readonly messages?: Rows<MessageView>;
  readonly unseenMessageCount?: number;
  readonly events?: Grown<EventView>;
  readonly invariants?: readonly InvariantView[];
  readonly lostRecordCount?: number;
  readonly hasLostToOldBug?: boolean;
  readonly losses?: readonly LossView[];
  readonly configs?: ConfigsView;
}

/** Messages are counted for the swell over the timeline in stretches of this length. */
export const SENT_STRETCH_US = 250_000;

/** Which of the messages under way a view has. */
export type MessagesWatch = 'all' | 'ofAdmins';

/** How many messages are under way, whether the view has them or not. */
export function messageCountOf({ messages, unseenMessageCount }: View): number {
  return messages.length + unseenMessageCount;
}

/** Before anything is known. */
export const EMPTY_VIEW: View = {
  nowUs: 0,
  run: {
    scenario: '',
    title: { en: '', ko: '' },
    facts: '',
    mode: 'zookeeper',
    timing: 'classroom',
    features: {},
    seed: 0,
    text: { en: '', ko: '' },
  },
  ensemble: { servers: [], inQuorumCount: 0 },
  truth: { known: false, controller: null, controllerEpoch: 0, liveBrokers: [] },
  topics: [],
  partitions: [],
  brokers: [],
  producers: [],
  consumers: [],
  groups: [],
  admins: [],
  links: [],
  messages: [],
  unseenMessageCount: 0,
  events: [],
  invariants: [],
  lostRecordCount: 0,
  hasLostToOldBug: false,
  losses: [],
  configs: { brokers: [], clients: [], timing: { broker: {}, producer: {}, consumer: {} } },
};
