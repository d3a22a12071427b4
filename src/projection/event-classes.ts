import type { DisplayEvent } from './view.ts';

/** The categories by which events can be filtered. */
export const EVENT_SUBJECTS = [
  'machines',
  'network',
  'disks',
  'zookeeper',
  'kraft',
  'replication',
  'topics',
  'clients',
  'groups',
  'transactions',
] as const;
export type EventSubject = (typeof EVENT_SUBJECTS)[number];

/**
 * How prominently an event is shown: a `headline` is narrated, a `line` appears in the event log, and a `quiet` event
 * appears only on request.
 */
export type Importance = 'headline' | 'line' | 'quiet';

type EventTag =
  /** The event is retained for the whole run and listed in the view, and stepping stops at it. */
  | 'stop'
  /** The event is listed in the view, but stepping does not stop at it. */
  | 'listed'
  /** The user or the scenario's script injected this fault, or repaired one. */
  | 'fault'
  | 'repair'
  | 'rejection'
  /** The event is a step of a failover, which the narrator summarises as a situation. */
  | 'failover'
  /** The event is narrated when there is no recent headline. */
  | 'filler'
  /** The message flow does not mark this stop, because it repeats another event or is too frequent. */
  | 'noFlowMarker';

/** `relevance` ranks the event in a causal chain, from 0 for a detail to 6 for a root cause. */
type EventClass = readonly [subject: EventSubject, importance: Importance, relevance: number, ...tags: EventTag[]];

/** How the event log, the timeline, the narrator, the message flow and Why? treat each type of event. */
const EVENT_CLASSES: Readonly<Record<DisplayEvent['type'], EventClass>> = {
  SiteReloaded: ['machines', 'headline', 6, 'stop', 'fault'],
  ZoneFailed: ['machines', 'headline', 6, 'stop', 'fault'],
  ZoneRestored: ['machines', 'headline', 6, 'stop', 'repair'],
  ProcessStarting: ['machines', 'headline', 6, 'stop', 'repair'],
  ProcessStarted: ['machines', 'quiet', 0],
  ProcessKilled: ['machines', 'headline', 6, 'stop', 'fault'],
  CrashedAtLine: ['machines', 'headline', 6, 'stop', 'fault'],
  ProcessStopping: ['machines', 'headline', 6, 'stop', 'fault'],
  ProcessExited: ['machines', 'line', 0, 'stop', 'filler', 'noFlowMarker'],
  ProcessPaused: ['machines', 'headline', 6, 'stop', 'fault'],
  ProcessResumed: ['machines', 'headline', 6, 'stop', 'repair'],
  PoweredOff: ['machines', 'headline', 6, 'stop', 'fault'],
  PoweredOn: ['machines', 'line', 0, 'stop'],
  MachineRetired: ['machines', 'headline', 0, 'stop', 'fault'],
  LinkCut: ['network', 'headline', 6, 'stop', 'fault'],
  LinkHealed: ['network', 'headline', 6, 'stop', 'repair'],
  LinksCut: ['network', 'headline', 6, 'stop', 'fault'],
  LinksHealed: ['network', 'headline', 6, 'stop', 'repair'],
  LinkChanged: ['network', 'line', 6, 'stop', 'fault', 'filler', 'noFlowMarker'],
  ConnectionStep: ['network', 'line', 3, 'stop', 'noFlowMarker'],
  NodeDisconnected: ['network', 'quiet', 0],
  ReplicaFetchFailed: ['replication', 'quiet', 0],
  ProduceConnectionClosed: ['clients', 'quiet', 0],
  MetadataFailed: ['clients', 'quiet', 0],
  ConnectionClosed: ['network', 'quiet', 0],
  FaultInjected: ['network', 'headline', 6, 'stop', 'fault', 'noFlowMarker'],
  FaultTriggered: ['network', 'headline', 6, 'stop', 'fault'],
  DiskFailed: ['disks', 'line', 0, 'stop'],
  DiskFilled: ['disks', 'headline', 6, 'stop', 'fault'],
  DiskFreed: ['disks', 'headline', 6, 'stop', 'repair'],
  DiskBroken: ['disks', 'headline', 6, 'stop', 'fault'],
  DiskReplaced: ['disks', 'headline', 6, 'stop', 'fault'],
  DiskHealed: ['disks', 'headline', 6, 'stop', 'repair'],
  DiskSlowed: ['disks', 'headline', 6, 'stop', 'fault'],
  PageCorrupted: ['disks', 'headline', 6, 'stop', 'fault'],
  LogDirFailed: ['disks', 'headline', 5, 'stop'],
  BrokerStarting: ['machines', 'headline', 0, 'failover'],
  BrokerRegistered: ['machines', 'headline', 0, 'failover'],
  ZooKeeperSessionLost: ['zookeeper', 'headline', 0, 'stop', 'failover', 'noFlowMarker'],
  ZooKeeperSessionBack: ['zookeeper', 'line', 0, 'listed', 'failover'],
  ControlledShutdownStarted: ['machines', 'line', 0],
  BrokerStopped: ['machines', 'headline', 0, 'stop', 'failover', 'noFlowMarker'],
  LogRecovered: ['disks', 'line', 0, 'stop', 'failover', 'filler'],
  BecameLeader: ['replication', 'line', 2],
  BecameFollower: ['replication', 'quiet', 2],
  ReplicaStopped: ['replication', 'quiet', 0],
  RecordsAppended: ['disks', 'quiet', 0],
  SegmentRolled: ['disks', 'line', 0, 'listed', 'filler'],
  SegmentsDeleted: ['disks', 'headline', 0, 'listed'],
  LogStartOffsetIncremented: ['disks', 'line', 0, 'listed'],
  LogCleaningStarted: ['disks', 'quiet', 0],
  LogCleaned: ['disks', 'line', 0, 'listed', 'filler'],
  LogCleaningAborted: ['disks', 'line', 0, 'listed'],
  LogUncleanable: ['disks', 'headline', 0, 'listed'],
  HighWatermarkAdvanced: ['replication', 'quiet', 0],
  LogTruncated: ['replication', 'headline', 5, 'stop'],
  IsrChangeRequested: ['replication', 'line', 3],
  IsrChangeRefused: ['replication', 'line', 0, 'stop', 'rejection'],
  IsrShrunk: ['replication', 'line', 0],
  IsrExpanded: ['replication', 'line', 0],
  RequestRefused: ['replication', 'line', 4, 'stop', 'rejection'],
  ControlRequestRefused: ['replication', 'headline', 0, 'stop', 'rejection'],
  BrokerConfigChanged: ['topics', 'quiet', 0],
  ClientQuotaChanged: ['clients', 'quiet', 0],
  ClientThrottled: ['clients', 'quiet', 0],
  TopicConfigChanged: ['topics', 'quiet', 0],
  HighWatermarksCheckpointed: ['disks', 'quiet', 0],
  CoordinatorLoaded: ['groups', 'line', 0, 'listed'],
  CoordinatorResigned: ['groups', 'line', 0],
  GroupRebalanceStarted: ['groups', 'headline', 4, 'stop'],
  GroupMemberAdded: ['groups', 'line', 0, 'listed'],
  GroupMemberRemoved: ['groups', 'line', 4, 'stop'],
  GroupGenerationStarted: ['groups', 'line', 0, 'listed'],
  GroupAssigned: ['groups', 'headline', 0, 'stop', 'noFlowMarker'],
  GroupLoaded: ['groups', 'line', 0],
  ConsumerGroupCreated: ['groups', 'headline', 0],
  GroupConverted: ['groups', 'headline', 0],
  ShareMemberJoined: ['groups', 'line', 0, 'listed'],
  ShareMemberRemoved: ['groups', 'line', 0, 'listed'],
  ShareGroupAssigned: ['groups', 'line', 0],
  ShareStateReset: ['groups', 'quiet', 0],
  SharePartitionLoaded: ['groups', 'line', 0, 'listed'],
  SharePartitionUnloaded: ['groups', 'line', 0],
  ShareRecordsChanged: ['groups', 'quiet', 0],
  ShareStartOffsetMoved: ['groups', 'quiet', 0],
  ShareRecordsReceived: ['groups', 'quiet', 0],
  ShareRecordProcessed: ['groups', 'quiet', 0],
  ShareAcknowledgeCompleted: ['groups', 'quiet', 0],
  GroupTargetAssigned: ['groups', 'headline', 0],
  GroupMemberReconciled: ['groups', 'line', 0],
  GroupEmptied: ['groups', 'headline', 0, 'listed'],
  GroupDeleted: ['groups', 'headline', 0, 'listed'],
  OffsetsCommitted: ['groups', 'quiet', 0],
  OffsetsRemoved: ['groups', 'line', 0, 'listed'],
  ControllerElected: ['replication', 'headline', 5, 'stop', 'failover'],
  ControllerResigned: ['replication', 'headline', 0, 'stop', 'failover'],
  BrokerFailureHandled: ['replication', 'headline', 4, 'stop', 'failover', 'noFlowMarker'],
  LogDirFailureHandled: ['disks', 'headline', 4, 'stop'],
  BrokerStartupHandled: ['replication', 'line', 3, 'stop', 'failover', 'filler', 'noFlowMarker'],
  LeaderElected: ['replication', 'headline', 5, 'stop', 'failover'],
  IsrChanged: ['replication', 'headline', 4, 'stop', 'failover'],
  LeaderEpochRaised: ['replication', 'line', 0, 'stop', 'noFlowMarker'],
  TopicCreated: ['topics', 'headline', 3, 'stop'],
  PartitionsAdded: ['topics', 'headline', 0, 'stop'],
  TopicDeletionQueued: ['topics', 'headline', 0, 'stop'],
  TopicDeletionHalted: ['topics', 'headline', 0, 'stop'],
  TopicDeleted: ['topics', 'headline', 0, 'stop'],
  ReassignmentStarted: ['topics', 'headline', 4, 'stop'],
  ReassignmentCompleted: ['topics', 'headline', 0, 'stop'],
  RaftRoleChanged: ['kraft', 'line', 0],
  RaftVoteCast: ['kraft', 'quiet', 0],
  MetadataBatchAppended: ['kraft', 'quiet', 0],
  MetadataLogTruncated: ['kraft', 'line', 0, 'listed'],
  MetadataLogOpened: ['kraft', 'quiet', 0],
  MetadataReplayed: ['kraft', 'quiet', 0],
  MetadataSnapshotWritten: ['kraft', 'line', 0],
  MetadataSnapshotFetched: ['kraft', 'line', 0, 'listed'],
  MetadataRecordsCommitted: ['kraft', 'quiet', 0],
  ControllerActivated: ['kraft', 'headline', 5, 'stop'],
  ControllerDeactivated: ['kraft', 'headline', 0, 'stop'],
  BrokerSessionExpired: ['kraft', 'headline', 5, 'stop', 'failover'],
  BrokerRegistrationRefused: ['kraft', 'line', 0],
  UncleanShutdownDetected: ['kraft', 'line', 0, 'listed'],
  BrokerFenced: ['kraft', 'headline', 0, 'stop', 'failover'],
  BrokerUnfenced: ['kraft', 'headline', 0, 'stop', 'failover'],
  BrokerUnregistered: ['kraft', 'headline', 0, 'stop'],
  ElrChanged: ['replication', 'line', 3, 'stop'],
  VotersChanged: ['kraft', 'headline', 0, 'stop'],
  FeatureLevelChanged: ['kraft', 'line', 0, 'listed'],
  ZooKeeperLooking: ['zookeeper', 'line', 0],
  ZooKeeperVoted: ['zookeeper', 'quiet', 0],
  ZooKeeperLeaderEstablished: ['zookeeper', 'headline', 3, 'stop'],
  ZooKeeperFollowing: ['zookeeper', 'line', 0],
  ZooKeeperQuorumLost: ['zookeeper', 'headline', 5, 'stop'],
  ZooKeeperDiskRefused: ['zookeeper', 'headline', 0],
  ZooKeeperTransactionApplied: ['zookeeper', 'quiet', 0],
  ZooKeeperSessionCreated: ['zookeeper', 'quiet', 0],
  ZooKeeperSessionExpiring: ['zookeeper', 'line', 5],
  ZooKeeperSessionClosed: ['zookeeper', 'line', 0, 'stop', 'failover'],
  RecordsAcknowledged: ['clients', 'quiet', 0],
  RecordsFailed: ['clients', 'headline', 0, 'stop'],
  ProduceRetried: ['clients', 'quiet', 0],
  LineReached: ['clients', 'quiet', 0],
  ExceptionThrown: ['clients', 'line', 0, 'listed'],
  RowInserted: ['clients', 'line', 0],
  RowDeleted: ['clients', 'line', 0],
  InsertIgnored: ['clients', 'line', 0],
  ProcessorStepChanged: ['clients', 'line', 0],
  ProducerReplaced: ['clients', 'headline', 0, 'listed'],
  BatchSplit: ['clients', 'line', 0, 'listed'],
  ProducerIdAssigned: ['clients', 'line', 0, 'listed'],
  ProducerEpochBumped: ['clients', 'line', 0, 'listed'],
  ProducerFailed: ['clients', 'headline', 0, 'stop', 'rejection'],
  TransactionStateChanged: ['transactions', 'line', 0],
  TransactionTimedOut: ['transactions', 'headline', 0],
  TransactionBegun: ['transactions', 'headline', 0, 'listed'],
  TransactionOffsetsSent: ['transactions', 'headline', 0, 'listed'],
  TransactionCommitted: ['transactions', 'headline', 0, 'listed'],
  TransactionAborted: ['transactions', 'headline', 0, 'listed'],
  RecordsConsumed: ['clients', 'quiet', 0],
  ReadReplicaChanged: ['clients', 'line', 0, 'listed'],
  PositionReset: ['clients', 'line', 0, 'stop', 'noFlowMarker'],
  FetchFailed: ['clients', 'quiet', 0],
  MetadataUpdated: ['clients', 'quiet', 0],
  CoordinatorFound: ['groups', 'quiet', 0],
  CoordinatorLost: ['groups', 'quiet', 0],
  GroupJoining: ['groups', 'quiet', 0],
  GenerationJoined: ['groups', 'quiet', 0],
  PartitionsAssigned: ['groups', 'quiet', 0],
  PartitionsRevoked: ['groups', 'quiet', 0],
  PartitionsLost: ['groups', 'headline', 0, 'stop'],
  GenerationLost: ['groups', 'line', 0, 'listed'],
  GroupLeft: ['groups', 'line', 0, 'listed'],
  PositionsCommitted: ['groups', 'quiet', 0],
  CommitFailed: ['groups', 'line', 0, 'listed'],
  ClientStartFailed: ['clients', 'headline', 0, 'stop'],
  ConsumerFailed: ['clients', 'headline', 0, 'stop'],
  RecordProcessed: ['clients', 'quiet', 0],
  ProcessingFailed: ['clients', 'line', 0, 'listed'],
  CommandDone: ['machines', 'line', 0, 'stop', 'noFlowMarker'],
  CommandRefused: ['machines', 'headline', 0, 'stop', 'rejection'],
};

/** A trace record, or an event of a view. */
interface Classified {
  readonly event: Pick<DisplayEvent, 'type'>;
}

export function classOf({ event }: Classified): {
  readonly subject: EventSubject;
  readonly importance: Importance;
  readonly relevance: number;
} {
  const [subject, importance, relevance] = EVENT_CLASSES[event.type];
  return { subject, importance, relevance };
}

export function hasTag({ event }: Classified, tag: EventTag): boolean {
  return EVENT_CLASSES[event.type].includes(tag);
}

export function isStop(entry: Classified): boolean {
  return hasTag(entry, 'stop');
}

/** Returns whether an event is shown to the user. */
export function isNotable(entry: Classified): boolean {
  // No client reports an abort that the coordinator decides by itself.
  const isAbort = 'state' in entry.event && entry.event.state === 'PrepareAbort';
  return isStop(entry) || hasTag(entry, 'listed') || isAbort;
}

export function isFault(entry: Classified): boolean {
  return hasTag(entry, 'fault');
}

/** Returns whether the event is a fault or a repair. Its sentence also describes the command that caused it. */
export function isInjected(entry: Classified): boolean {
  return isFault(entry) || hasTag(entry, 'repair');
}
