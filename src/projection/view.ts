import type { BrokerConfigSources } from '../engine/configs/broker-sources.ts';
import type { ConfigTexts } from '../engine/configs/config-def.ts';
import type { InvariantId } from '../engine/invariants/invariant.ts';
import type { AppliedQuota, MeteredClient } from './metered-clients.ts';
import type { Hardware } from '../engine/kernel/hardware.ts';
import type { BrokerId, HostName, InstantUs, LeaderEpoch, Offset } from '../engine/kernel/units.ts';
import type { FeatureSwitches } from '../engine/protocol/features.ts';
import type { DiskCounters, MachineTrace } from '../engine/machine/contract.ts';
import type { ProcessTrace } from '../engine/machine/process-kinds.ts';
import type {
  ConsumerView,
  ExternalClientView,
  LostAcknowledgmentView,
  MachineView,
  PendingFaultView,
  ProducerView,
} from './machines-view.ts';
import type { GroupView } from './groups-view.ts';
import type { OwnRecordView } from './record-fate-view.ts';
import type { Patch } from './patch.ts';
import type { ClusterImage, TopicImage, PartitionImage } from '../engine/metadata/cluster-image.ts';
import type { Servers } from '../engine/metadata/hosts.ts';
import type { NodeNames, ClusterMode } from '../engine/world/scenario.ts';
import type { GroupProcessingView } from './processing-view.ts';
import type { CrossZoneTraffic, ZoneChanged, ZoneView } from './zones-view.ts';
import type { ShareGroupView } from './share-groups-view.ts';
import type { ApplicationsView } from './applications-view.ts';
import type { IssuedCommandsView } from './issued-commands.ts';
import { type LocalizedText, inOneLanguage } from '../engine/kernel/language.ts';
import type { LoadView } from './load-view.ts';
import type { NetworkView } from './network-view.ts';

/**
 * The state of a run as the page sees it, in plain data. It is projected from a complete world, sent as a `ViewDelta`,
 * and is the only engine data that components read. Unchanged parts keep their identity (see `applyDelta`). Lists have
 * a stable order: by ascending id, and partitions by topic creation.
 */
export interface View {
  readonly nowUs: InstantUs;
  readonly run: RunView;
  readonly commands: IssuedCommandsView;
  readonly quorum: QuorumView;
  /** The control plane's committed metadata, which is authoritative. Individual brokers may have a stale copy. */
  readonly metadata: MetadataView;
  readonly topics: readonly TopicView[];
  /** Each partition's committed metadata. */
  readonly partitions: readonly PartitionView[];
  readonly brokers: readonly BrokerView[];
  /** The partitions whose high watermark is not their leader's own, or has fallen. Read it with `highWatermarkOf`. */
  readonly commits: readonly CommitView[];
  readonly producers: readonly ProducerView[];
  readonly consumers: readonly ConsumerView[];
  /** This is null in a cluster without a database. */
  readonly applications: ApplicationsView | null;
  /** The real clients of a served or recorded run. */
  readonly externals: readonly ExternalClientView[];
  /** Sorted by id. */
  readonly groups: readonly GroupView[];
  readonly shareGroups: readonly ShareGroupView[];
  /** Which records each group processed once, repeatedly or never. */
  readonly processing: readonly GroupProcessingView[];
  /** Other machines that send requests, such as the admin client. */
  readonly admins: readonly AdminView[];
  readonly machines: readonly MachineView[];
  /** Links that are cut or slowed. All others follow the timing profile. */
  readonly links: readonly LinkView[];
  readonly pendingFaults: readonly PendingFaultView[];
  readonly zones: readonly ZoneView[];
  /** This is null unless the cluster has a container network. */
  readonly network: NetworkView | null;
  readonly crossZoneTraffic: readonly CrossZoneTraffic[];
  /** This is null unless the machines have limits. */
  readonly load: LoadView | null;
  readonly lostAcknowledgment: LostAcknowledgmentView | null;
  readonly ownRecord: OwnRecordView | null;
  /**
   * Up to 500 in-flight messages, plus all those of admin clients. With the `ofAdmins` watch it has only the latter.
   * The rest are counted in `unseenMessageCount`.
   */
  readonly messages: readonly MessageView[];
  readonly unseenMessageCount: number;
  /** The events shown by the narrator, the event log and the timeline, oldest first. */
  readonly events: readonly EventView[];
  readonly invariants: readonly InvariantView[];
  /**
   * The number of acknowledged records that were lost, either with acks=1 or with acks=all after faults that exceed its
   * guarantee.
   */
  readonly lostRecordCount: number;
  /** Whether any records were lost to legacy truncation, a bug that Kafka has since fixed. */
  readonly hasLostToOldBug: boolean;
  /** One row for each partition that has lost records. */
  readonly losses: readonly LossView[];
  readonly configs: ConfigsView;
}

/** General information about the run. */
export interface RunView {
  readonly scenario: string;
  readonly title: LocalizedText;
  /** The subtitle, such as `acks=all, min.insync.replicas=2`. */
  readonly facts: string;
  readonly mode: ClusterMode;
  /** This is set if the scenario can also run in the other mode. */
  readonly otherMode?: ClusterMode;
  readonly timing: 'classroom' | 'kafka';
  /** The limits of the machines. It is omitted if they have none. */
  readonly hardware?: Hardware;
  /** The legacy behaviours that are enabled. Empty if the run behaves like its Kafka release. */
  readonly features: FeatureSwitches;
  readonly seed: number;
  /** The number of partitions in the scenario's own topics. */
  readonly initialPartitionCount: number;
  /** The time on the machines' clocks when the run starts, in milliseconds since 1970. */
  readonly epochMs: number;
  /** The identities of the brokers and control-plane servers. */
  readonly servers: Servers;
  /** The names that the nodes had in the imported files. */
  readonly nodeNames?: readonly NodeNames[];
  /** The lesson text by language, or empty strings if there is none. Blank lines separate paragraphs. */
  readonly text: LocalizedText;
}

/** The state of a machine's process. */
export type ProcessView =
  | 'starting'
  | 'running'
  /** Paused by SIGSTOP. */
  | 'paused'
  /** Received SIGTERM and is shutting down. */
  | 'stopping'
  /** Exited by itself, cleanly or not. */
  | 'stopped'
  /** Killed by SIGKILL. */
  | 'killed'
  /** The machine is powered off. */
  | 'off';

export interface QuorumView {
  readonly servers: readonly QuorumServerView[];
  /** The number of servers in the current quorum, including the leader, or 0 if there is no leader. */
  readonly inQuorumCount: number;
  /** This is set if the voters are stored in the metadata log, so that they can be changed. */
  readonly isDynamic?: true;
}

/** A ZooKeeper server or a KRaft controller. A controller that is also a broker has that broker's host. */
export interface QuorumServerView {
  readonly host: HostName;
  readonly serverId: number;
  readonly process: ProcessView;
  readonly role: 'leading' | 'following' | 'looking' | 'none';
  readonly epoch: number;
  /** The last zxid of a ZooKeeper server, or the metadata log end offset of a controller. */
  readonly logPosition: number;
  /** The id of the ZooKeeper server that has this one's vote in its latest election. */
  readonly votedFor?: number;
  /** This is set for a controller that is not a voter. */
  readonly isObserver?: true;
  /** This is set for a controller whose earlier disk is still the voter. It counts towards the quorum's size, but only observes. */
  readonly hasLostVote?: true;
}

export function canVote({ isObserver, hasLostVote }: QuorumServerView): boolean {
  return isObserver !== true && hasLostVote !== true;
}

export function voterCountOf({ servers }: QuorumView): number {
  return servers.filter(({ isObserver }) => isObserver !== true).length;
}

export function hasQuorum(quorum: QuorumView): boolean {
  return quorum.inQuorumCount > voterCountOf(quorum) / 2;
}

export type MetadataView = Pick<ClusterImage, 'known' | 'controller' | 'controllerEpoch' | 'liveBrokers'>;
export type TopicView = TopicImage;
export type PartitionView = PartitionImage;

/** A topic and partition number, such as `orders-0`. */
export type PartitionKey = string;

export interface CommitView {
  readonly key: PartitionKey;
  /** The offset below which records are committed. It stays known while the partition has no leader. */
  readonly highWatermark: Offset;
  /** The committed records that were last lost, because a leader took over without them. */
  readonly rollback: (OffsetRange & { readonly atUs: InstantUs }) | null;
}

export interface LossView {
  readonly key: PartitionKey;
  /** The lowest offset of a lost record. A different record may have that offset now. */
  readonly fromOffset: Offset;
  readonly recordCount: number;
  /** The time of the partition's latest loss. */
  readonly atUs: InstantUs;
}

export interface BrokerView {
  readonly host: HostName;
  readonly brokerId: BrokerId;
  readonly rack: string | null;
  readonly process: ProcessView;
  /** When the process entered its current state. */
  readonly processSinceUs: InstantUs;
  /** Whether the broker is recovering its logs after an unclean shutdown. */
  readonly recovering: boolean;
  /** Whether the broker considers itself the controller. This is always false in KRaft mode. */
  readonly isController: boolean;
  /**
   * The ZooKeeper session status. It is `none` while the process is not running, and stays `expired` until there is a
   * new session. In KRaft mode, it is `connected` while the broker is unfenced.
   */
  readonly session: 'connected' | 'connecting' | 'expired' | 'none';
  /** The ZooKeeper server that the session is connected to. */
  readonly sessionServer?: HostName;
  /** When the control plane will notice that the broker is gone. It is set while a stopped or paused broker is registered. */
  readonly sessionExpiry?: { readonly atUs: InstantUs; readonly timeoutMs: number };
  /** This is set while the ZooKeeper-mode controller has yet to handle the broker's latest registration. */
  readonly isNewToController?: true;
  /** This is set only in KRaft mode. */
  readonly registration?: RegistrationView;
  readonly disk: DiskView;
  /** The configured `log.dirs`, usually just one. */
  readonly logDirs: readonly string[];
  /** The log directories that the broker has taken offline. A repaired disk is not used again until the next start. */
  readonly offlineLogDirs: readonly string[];
  /** The client ids that the broker has metrics for. This is omitted if there are none. */
  readonly meteredClients?: readonly MeteredClient[];
  /** The client quotas that the broker applies. This is omitted if there are none. */
  readonly quotas?: readonly AppliedQuota[];
  /** One for each partition that the broker has a log of or is assigned, in the order of `View.partitions`. */
  readonly replicas: readonly ReplicaView[];
}

/** A KRaft broker's committed registration, and how far the broker has replayed the metadata log. */
export interface RegistrationView {
  readonly state: 'unregistered' | 'fenced' | 'unfenced';
  /** The offset of the last replayed record, or null if the broker is down or has replayed none. */
  readonly metadataOffset: Offset | null;
  readonly isStale: boolean;
  /** With ELR, this is set after an unclean shutdown, until the broker registers again and thereby leaves every ISR and ELR. */
  readonly hasCrashed?: true;
  /** This is set while the metadata places a replica on a disk that has been replaced. Unfencing does not elect that replica. */
  readonly hasNewDisk?: true;
  /** This is set if the process that is starting made the registration, and not the one before it. */
  readonly isOfStartingProcess?: true;
}

/** The broker fields that do not change with every record. */
export type BrokerOutline = Pick<BrokerView, 'host' | 'brokerId' | 'rack' | 'process'>;

export interface DiskView {
  readonly flushedBytes: number;
  readonly dirtyBytes: number;
  readonly counters: DiskCounters;
  /** The active disk faults, or null if there are none. */
  readonly faults: {
    readonly freeBytes: number | null;
    readonly failedDirs: readonly string[];
    readonly slowFactor: number;
  } | null;
}

/** A replica as its broker sees it. For a stopped broker, it is read from the files. */
export interface ReplicaView {
  readonly key: PartitionKey;
  /**
   * `offline`: has a log but no known leader. `failed`: its log directory is offline. `none`: has not received
   * LeaderAndIsr yet.
   */
  readonly role: 'leader' | 'follower' | 'offline' | 'failed' | 'none';
  readonly leaderEpoch: LeaderEpoch;
  /** The leader according to this broker, or -1 if there is none or it is unknown. */
  readonly leader: BrokerId;
  /** The ISR according to this broker. Only the leader's is up to date. */
  readonly isr: readonly BrokerId[];
  readonly logStartOffset: Offset;
  /** The broker's own value. A follower learns it one fetch late, and a stopped broker has only its last checkpoint. */
  readonly highWatermark: Offset;
  /** The end of this replica's committed records, if that is not `highWatermark`. Read it with `committedOffsetOf`. */
  readonly committedOffset?: Offset;
  /**
   * The first offset of the oldest open transaction, or else the high watermark. `read_committed` consumers read only
   * below it.
   */
  readonly lastStableOffset: Offset;
  readonly logEndOffset: Offset;
  readonly holes: HolesView;
  /**
   * The base offsets of the segments that start within `NEWEST_OFFSETS` of the log end, ascending. The log's first
   * segment is omitted.
   */
  readonly rolledAt: readonly Offset[];
  /** Records below this offset are on the device. The rest are only in the page cache. */
  readonly flushedOffset: Offset;
  /** The leader epoch cache: each epoch with the offset of its first record, ascending. */
  readonly epochs: readonly EpochSpan[];
  /** The first offset at which this log diverges from the leader's, or null if it does not. */
  readonly divergedFrom: Offset | null;
  /** This is set for a follower that has given up on the partition until the next leader election or restart. */
  readonly hasStoppedFetching?: true;
  /** The `min.insync.replicas` that a leader applies. It lags behind a config change. */
  readonly minIsr?: number;
  /** The follower state that a leader tracks. Empty for other roles. */
  readonly followers: readonly FollowerView[];
}

/** Holes and segments are listed only within this many offsets of the log end, which is more than the page can draw. */
export const NEWEST_OFFSETS = 64;

/** The offsets in a log whose records were removed by compaction. */
export interface HolesView {
  readonly count: number;
  /** The holes within `NEWEST_OFFSETS` of the log end, ascending. */
  readonly newest: readonly OffsetRange[];
}

export interface OffsetRange {
  readonly from: Offset;
  /** Exclusive. */
  readonly end: Offset;
}

export interface EpochSpan {
  readonly epoch: LeaderEpoch;
  readonly startOffset: Offset;
}

export interface FollowerView {
  readonly brokerId: BrokerId;
  /** The offset of the follower's last fetch, or null if it has not fetched in this epoch. */
  readonly logEndOffset: Offset | null;
}

export interface AdminView {
  readonly host: HostName;
  readonly name: string;
  readonly process: ProcessView;
}

/** Both directions of a network link. `a` is the machine with the lower rank. */
export interface LinkView {
  readonly a: HostName;
  readonly b: HostName;
  readonly cut: 'no' | 'both' | 'aToB' | 'bToA';
  /** Whether the link has more latency than the timing profile specifies. */
  readonly slow: boolean;
}

export type MessageKind = 'produce' | 'fetch' | 'data' | 'control' | 'zk';

/** A request or response in flight between two machines. */
export interface MessageView {
  readonly id: number;
  readonly kind: MessageKind;
  readonly from: HostName;
  readonly to: HostName;
  readonly sentUs: InstantUs;
  readonly arrivesUs: InstantUs;
  /** A short label, such as `Fetch 16`, `12–15` or `LeaderAndIsr epoch 4`. */
  readonly label: string;
  readonly api: string;
  readonly answer: boolean;
  /** Whether the message is queued on a cut link. If so, `arrivesUs` has no meaning. */
  readonly held: boolean;
  readonly sizeBytes: number;
}

export type TraceEvent = MachineTrace | ProcessTrace;

/** A power cut of the whole cluster. It replaces their individual events. */
export interface SiteReloaded {
  readonly type: 'SiteReloaded';
  /** The total bytes lost from the page caches of all machines. */
  readonly lostBytes: number;
}

/**
 * Several links of one machine (the event's `host`) were cut by one action. This replaces the events of the individual
 * links, as does `LinksHealed`.
 */
export interface LinksCut {
  readonly type: 'LinksCut';
  readonly peers: readonly HostName[];
}

export interface LinksHealed {
  readonly type: 'LinksHealed';
  readonly peers: readonly HostName[];
}

/**
 * A leader election. `removalEpoch` is the epoch in which the old leader was removed, if that happened too recently for
 * the user to have noticed.
 */
export type ElectionEvent = Extract<TraceEvent, { readonly type: 'LeaderElected' }> & {
  readonly removalEpoch?: number;
};

type ExitEvent = Extract<TraceEvent, { readonly type: 'ProcessExited' }> & {
  /** This is set if a command stopped the process while it was starting, so that it had no shutdown to report. */
  readonly isByCommand?: true;
};

type LinkEvent = Extract<TraceEvent, { readonly type: 'LinkChanged' }> & {
  /** The latency that the command set, if it set nothing else. */
  readonly latencyMs?: number;
};

/** An event shown to the user: a trace event, or a summary of several. */
export type DisplayEvent =
  | Exclude<TraceEvent, { readonly type: 'LeaderElected' | 'ProcessExited' | 'LinkChanged' }>
  | ElectionEvent
  | ExitEvent
  | LinkEvent
  | SiteReloaded
  | ZoneChanged
  | LinksCut
  | LinksHealed;

export interface EventView {
  /** Ascending in event order, and never reused within a run. */
  readonly id: number;
  readonly atUs: InstantUs;
  readonly host: HostName;
  readonly event: DisplayEvent;
}

export interface InvariantView {
  readonly id: InvariantId;
  readonly holds: boolean;
  /** A description of the violation, or an empty string while the invariant holds. */
  readonly detail: string;
}

/**
 * The configs of brokers and clients, as strings under their Kafka names. Types and defaults come from the config
 * definitions. Topic configs are in `View.topics`.
 */
export interface ConfigsView {
  /** Sorted by id. For a stopped broker, these are the configs that it will start with. */
  readonly brokers: readonly { readonly brokerId: BrokerId; readonly sources: BrokerConfigSources }[];
  readonly clients: readonly {
    readonly name: string;
    readonly kind: 'producer' | 'consumer';
    readonly isShareConsumer?: true;
    readonly configs: ConfigTexts;
  }[];
  /** The configs that come from the timing profile. */
  readonly timing: { readonly broker: ConfigTexts; readonly producer: ConfigTexts; readonly consumer: ConfigTexts };
}

/** A change to an append-only list, which may first be truncated (after seeking backwards). */
export interface ListDelta<T> {
  /** The number of existing items to keep. */
  readonly keep: number;
  readonly added: readonly T[];
}

export type RowKey = string | number;

/** The row key function of each table. */
export const ROW_KEYS = {
  partitions: (row: PartitionView): RowKey => row.key,
  machines: (row: { readonly host: HostName }): RowKey => row.host,
  groups: (row: { readonly groupId: string }): RowKey => row.groupId,
  messages: (row: MessageView): RowKey => row.id,
} as const;

/** A change to a keyed table. A row is sent in full once, and as patches after that. */
export interface RowsDelta<Row> {
  /** The new key order. It is omitted unless rows were added, removed or reordered. */
  readonly order?: readonly RowKey[];
  readonly whole: readonly Row[];
  readonly patches: readonly (readonly [RowKey, Patch])[];
}

/** The changes since the previous view. Omitted fields are unchanged. */
export interface ViewDelta {
  readonly nowUs: InstantUs;
  readonly run?: RunView;
  readonly commands?: IssuedCommandsView;
  readonly quorum?: QuorumView;
  readonly metadata?: MetadataView;
  readonly topics?: readonly TopicView[];
  readonly partitions?: RowsDelta<PartitionView>;
  readonly brokers?: RowsDelta<BrokerView>;
  readonly producers?: RowsDelta<ProducerView>;
  readonly consumers?: RowsDelta<ConsumerView>;
  readonly externals?: RowsDelta<ExternalClientView>;
  readonly groups?: RowsDelta<GroupView>;
  readonly processing?: RowsDelta<GroupProcessingView>;
  readonly admins?: readonly AdminView[];
  readonly machines?: RowsDelta<MachineView>;
  readonly links?: readonly LinkView[];
  readonly pendingFaults?: readonly PendingFaultView[];
  readonly zones?: readonly ZoneView[];
  readonly shareGroups?: RowsDelta<ShareGroupView>;
  readonly network?: NetworkView | null;
  readonly crossZoneTraffic?: readonly CrossZoneTraffic[];
  readonly load?: LoadView | null;
  readonly applications?: ApplicationsView | null;
  readonly lostAcknowledgment?: LostAcknowledgmentView | null;
  readonly ownRecord?: OwnRecordView | null;
  readonly messages?: RowsDelta<MessageView>;
  readonly unseenMessageCount?: number;
  readonly events?: ListDelta<EventView>;
  readonly invariants?: readonly InvariantView[];
  readonly lostRecordCount?: number;
  readonly hasLostToOldBug?: boolean;
  readonly commits?: readonly CommitView[];
  readonly losses?: readonly LossView[];
  readonly configs?: ConfigsView;
}

/** Selects which in-flight messages a view lists. */
export type MessagesWatch = 'all' | 'ofAdmins';

/** Returns the number of in-flight messages, including those that the view omits. */
export function messageCountOf({ messages, unseenMessageCount }: View): number {
  return messages.length + unseenMessageCount;
}

/** The view before the first delta. */
export const EMPTY_VIEW: View = {
  nowUs: 0,
  commands: { lastId: -1, action: null, growth: null, creations: [] },
  run: {
    scenario: '',
    title: inOneLanguage(''),
    facts: '',
    mode: 'zookeeper',
    timing: 'classroom',
    features: {},
    seed: 0,
    initialPartitionCount: 0,
    epochMs: 0,
    servers: [],
    text: inOneLanguage(''),
  },
  quorum: { servers: [], inQuorumCount: 0 },
  metadata: { known: false, controller: null, controllerEpoch: 0, liveBrokers: [] },
  topics: [],
  partitions: [],
  brokers: [],
  producers: [],
  consumers: [],
  externals: [],
  groups: [],
  shareGroups: [],
  processing: [],
  admins: [],
  machines: [],
  links: [],
  pendingFaults: [],
  zones: [],
  network: null,
  crossZoneTraffic: [],
  load: null,
  applications: null,
  lostAcknowledgment: null,
  ownRecord: null,
  messages: [],
  unseenMessageCount: 0,
  events: [],
  invariants: [],
  lostRecordCount: 0,
  hasLostToOldBug: false,
  losses: [],
  commits: [],
  configs: { brokers: [], clients: [], timing: { broker: {}, producer: {}, consumer: {} } },
};
