import type { TraceRecord } from '../machine/contract.ts';
import { brokerHost } from '../metadata/hosts.ts';

type EventType = TraceRecord['event']['type'];

/**
 * The events that the timeline marks and stepping stops at, such as elections, ISR changes, session changes,
 * truncations, commands and errors.
 */
const MARKER_TYPES: readonly EventType[] = [
  'ControllerElected',
  'ControllerResigned',
  'BrokerFailureHandled',
  'LogDirFailureHandled',
  'BrokerStartupHandled',
  'LeaderElected',
  'IsrChanged',
  'LeaderEpochRaised',
  'TopicCreated',
  'PartitionsAdded',
  'TopicDeletionQueued',
  'TopicDeletionHalted',
  'TopicDeleted',
  'ReassignmentStarted',
  'ReassignmentCompleted',
  'ControllerActivated',
  'ControllerDeactivated',
  'BrokerSessionExpired',
  'BrokerFenced',
  'BrokerUnfenced',
  'BrokerUnregistered',
  'ElrChanged',
  'VotersChanged',
  'ZooKeeperLeaderEstablished',
  'ZooKeeperQuorumLost',
  'ZooKeeperSessionClosed',
  'ZooKeeperSessionLost',
  'LogTruncated',
  'LogRecovered',
  'BrokerStopped',
  'RecordsFailed',
  'RequestRefused',
  'IsrChangeRefused',
  'ControlRequestRefused',
  'ProcessStarting',
  'ProcessKilled',
  'ProcessStopping',
  'ProcessExited',
  'ProcessPaused',
  'ProcessResumed',
  'PoweredOff',
  'PoweredOn',
  'MachineRetired',
  'DiskFailed',
  'DiskFilled',
  'DiskFreed',
  'DiskBroken',
  'DiskHealed',
  'DiskSlowed',
  'PageCorrupted',
  'LogDirFailed',
  'LinkCut',
  'LinkHealed',
  'LinkChanged',
  'CommandDone',
  'CommandRefused',
  'PositionReset',
  'GroupRebalanceStarted',
  'GroupAssigned',
  'GroupMemberRemoved',
  'PartitionsLost',
  'ConsumerFailed',
  'ProducerFailed',
];

const MARKERS = new Set<EventType>(MARKER_TYPES);

/** Returns whether an event is a marker, which is retained for the entire run. */
export function isMarker(record: TraceRecord): boolean {
  return MARKERS.has(record.event.type);
}

/**
 * The other events shown to the user, such as segment rolls, retention, cleaning and routine client activity. Stepping
 * does not stop at them.
 */
const NOTABLE_TYPES: readonly EventType[] = [
  'SegmentRolled',
  'SegmentsDeleted',
  'LogStartOffsetIncremented',
  'LogCleaned',
  'LogCleaningAborted',
  'LogUncleanable',
  'ZooKeeperSessionBack',
  'UncleanShutdownDetected',
  'MetadataLogTruncated',
  'MetadataSnapshotFetched',
  'FeatureLevelChanged',
  'CoordinatorLoaded',
  'GroupMemberAdded',
  'GroupGenerationStarted',
  'GroupEmptied',
  'GroupDeleted',
  'OffsetsRemoved',
  'GenerationLost',
  'GroupLeft',
  'CommitFailed',
  'ProcessingFailed',
  'BatchSplit',
  'ProducerIdAssigned',
  'ProducerEpochBumped',
  'TransactionBegun',
  'TransactionOffsetsSent',
  'TransactionCommitted',
  'TransactionAborted',
];

const NOTABLE = new Set<EventType>([...MARKER_TYPES, ...NOTABLE_TYPES]);

/** Returns whether an event is shown to the user. */
export function isNotable(record: TraceRecord): boolean {
  return NOTABLE.has(record.event.type);
}

/** An event filter: all events, those of a machine, those of a partition such as `orders-0`, or certain types. */
export type EventFilter =
  | { readonly kind: 'any' }
  | { readonly kind: 'machine'; readonly host: string }
  | { readonly kind: 'partition'; readonly key: string }
  | { readonly kind: 'types'; readonly types: readonly string[] };

export const ANY_EVENT: EventFilter = { kind: 'any' };

/** A trace record or a view's event. */
interface HostEvent {
  readonly host: string;
  readonly event: { readonly type: string };
}

/** Returns whether an event matches a filter. A machine also matches events that mention its name or broker id. */
export function matchesFilter({ host, event }: HostEvent, of: EventFilter): boolean {
  switch (of.kind) {
    case 'any':
      return true;
    case 'machine':
      return (
        host === of.host ||
        Object.values(event).includes(of.host) ||
        ('brokerId' in event && brokerHost(Number(event.brokerId)) === of.host)
      );
    case 'partition':
      return 'topic' in event && 'partition' in event && `${String(event.topic)}-${String(event.partition)}` === of.key;
    case 'types':
      return of.types.includes(event.type);
  }
}

/** Returns whether stepping stops at an event, which is a marker or a merged group of markers. */
export function isStop({ event }: HostEvent): boolean {
  return MARKERS.has(event.type as EventType) || MERGED_TYPES.has(event.type);
}

const MERGED_TYPES: ReadonlySet<string> = new Set(['SiteReloaded', 'LinksCut', 'LinksHealed']);
