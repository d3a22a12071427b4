import { isFailure } from '../../engine/machine/exit-code.ts';
import { english } from './narration-en.ts';
import { korean } from './narration-ko.ts';
import type { Language, Sentence } from './sentence.ts';
import { registeredBroker, type Templates } from './format.ts';
import type { EventView, DisplayEvent } from '../view.ts';
import type { Servers } from '../../engine/metadata/hosts.ts';

const TEMPLATES: Readonly<Record<Language, (servers: Servers) => Templates>> = { en: english, ko: korean };

/** Describes an event in the given language. The page and the command line share this function. */
export function narrate(servers: Servers, language: Language, entry: Pick<EventView, 'event' | 'host'>): Sentence {
  const template = TEMPLATES[language](servers)[entry.event.type] as (event: DisplayEvent, host: string) => Sentence;
  return template(entry.event, entry.host);
}

/**
 * How prominently an event is shown: a `headline` is narrated, a `line` appears in the event log, and a `quiet` event
 * appears only on request.
 */
export type Importance = 'headline' | 'line' | 'quiet';

const IMPORTANCE: Readonly<Record<DisplayEvent['type'], Importance>> = {
  SiteReloaded: 'headline',
  ProcessStarting: 'headline',
  ProcessStarted: 'quiet',
  ProcessKilled: 'headline',
  ProcessStopping: 'headline',
  ProcessExited: 'line',
  ProcessPaused: 'headline',
  ProcessResumed: 'headline',
  PoweredOff: 'headline',
  PoweredOn: 'line',
  MachineRetired: 'headline',
  LinkCut: 'headline',
  LinkHealed: 'headline',
  LinksCut: 'headline',
  LinksHealed: 'headline',
  LinkChanged: 'line',
  ConnectionClosed: 'quiet',
  DiskFailed: 'line',
  DiskFilled: 'headline',
  DiskFreed: 'headline',
  DiskBroken: 'headline',
  DiskHealed: 'headline',
  DiskSlowed: 'headline',
  PageCorrupted: 'headline',
  LogDirFailed: 'headline',
  BrokerStarting: 'headline',
  BrokerRegistered: 'headline',
  ZooKeeperSessionLost: 'headline',
  ZooKeeperSessionBack: 'line',
  ControlledShutdownStarted: 'line',
  BrokerStopped: 'headline',
  LogRecovered: 'line',
  BecameLeader: 'line',
  BecameFollower: 'quiet',
  ReplicaStopped: 'quiet',
  RecordsAppended: 'quiet',
  SegmentRolled: 'line',
  SegmentsDeleted: 'headline',
  LogStartOffsetIncremented: 'line',
  LogCleaningStarted: 'quiet',
  LogCleaned: 'line',
  LogCleaningAborted: 'line',
  LogUncleanable: 'headline',
  HighWatermarkAdvanced: 'quiet',
  LogTruncated: 'headline',
  IsrChangeRequested: 'line',
  IsrChangeRefused: 'line',
  IsrShrunk: 'line',
  IsrExpanded: 'line',
  RequestRefused: 'line',
  ControlRequestRefused: 'headline',
  BrokerConfigChanged: 'quiet',
  TopicConfigChanged: 'quiet',
  HighWatermarksCheckpointed: 'quiet',
  CoordinatorLoaded: 'line',
  CoordinatorResigned: 'line',
  GroupRebalanceStarted: 'headline',
  GroupMemberAdded: 'line',
  GroupMemberRemoved: 'line',
  GroupGenerationStarted: 'line',
  GroupAssigned: 'headline',
  GroupLoaded: 'line',
  ConsumerGroupCreated: 'headline',
  GroupTargetAssigned: 'headline',
  GroupMemberReconciled: 'line',
  GroupEmptied: 'headline',
  GroupDeleted: 'headline',
  OffsetsCommitted: 'quiet',
  OffsetsRemoved: 'line',
  ControllerElected: 'headline',
  ControllerResigned: 'headline',
  BrokerFailureHandled: 'headline',
  LogDirFailureHandled: 'headline',
  BrokerStartupHandled: 'line',
  LeaderElected: 'headline',
  IsrChanged: 'headline',
  LeaderEpochRaised: 'line',
  TopicCreated: 'headline',
  PartitionsAdded: 'headline',
  TopicDeletionQueued: 'headline',
  TopicDeletionHalted: 'headline',
  TopicDeleted: 'headline',
  ReassignmentStarted: 'headline',
  ReassignmentCompleted: 'headline',
  ZooKeeperLooking: 'line',
  ZooKeeperVoted: 'quiet',
  ZooKeeperLeaderEstablished: 'headline',
  ZooKeeperFollowing: 'line',
  ZooKeeperQuorumLost: 'headline',
  ZooKeeperDiskRefused: 'headline',
  ZooKeeperTransactionApplied: 'quiet',
  ZooKeeperSessionCreated: 'quiet',
  ZooKeeperSessionExpiring: 'line',
  ZooKeeperSessionClosed: 'line',
  RecordsAcknowledged: 'quiet',
  RecordsFailed: 'headline',
  ProduceRetried: 'quiet',
  ProducerReplaced: 'headline',
  BatchSplit: 'line',
  ProducerIdAssigned: 'line',
  ProducerEpochBumped: 'line',
  ProducerFailed: 'headline',
  TransactionStateChanged: 'line',
  TransactionTimedOut: 'headline',
  TransactionBegun: 'headline',
  TransactionOffsetsSent: 'headline',
  TransactionCommitted: 'headline',
  TransactionAborted: 'headline',
  RecordsConsumed: 'quiet',
  ReadReplicaChanged: 'line',
  PositionReset: 'line',
  FetchFailed: 'quiet',
  MetadataUpdated: 'quiet',
  CoordinatorFound: 'quiet',
  GroupJoining: 'quiet',
  GenerationJoined: 'quiet',
  PartitionsAssigned: 'quiet',
  PartitionsRevoked: 'quiet',
  PartitionsLost: 'headline',
  GenerationLost: 'line',
  GroupLeft: 'line',
  PositionsCommitted: 'quiet',
  CommitFailed: 'line',
  ConsumerFailed: 'headline',
  RecordProcessed: 'quiet',
  ProcessingFailed: 'line',
  CommandDone: 'line',
  CommandRefused: 'headline',
};

export function importanceOf(event: DisplayEvent): Importance {
  // A broker's session expiry is the cause of the failover that follows.
  if (event.type === 'ZooKeeperSessionClosed' && event.expired && registeredBroker(event) !== null) return 'headline';
  // The abort has its own headline.
  if (event.type === 'RecordsFailed' && event.error === 'TransactionAbortedException') return 'line';
  if (event.type === 'ProcessExited' && isFailure(event.code)) return 'headline';
  return IMPORTANCE[event.type];
}
