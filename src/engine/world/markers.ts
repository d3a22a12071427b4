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
const TOLD_TYPES: readonly EventType[] = [
  'SegmentRolled',
  'SegmentsDeleted',
  'LogStartOffsetIncremented',
  'LogCleaned',
  'LogCleaningAborted',
  'LogUncleanable',
  'ZooKeeperSessionBack',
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

const TOLD = new Set<EventType>([...MARKER_TYPES, ...TOLD_TYPES]);

/** Returns whether an event is shown to the user. */
export function isTold(record: TraceRecord): boolean {
  return TOLD.has(record.event.type);
}

/** An event filter: all events, those of a machine, those of a partition such as `orders-0`, or certain types. */
export type EventsOf =
  | { readonly kind: 'any' }
  | { readonly kind: 'machine'; readonly host: string }
  | { readonly kind: 'partition'; readonly key: string }
  | { readonly kind: 'types'; readonly types: readonly string[] };

export const ANY_EVENT: EventsOf = { kind: 'any' };

/** A trace record or a view's event. */
interface Told {
  readonly host: string;
  readonly event: { readonly type: string };
}

/** Returns whether an event matches a filter. A machine also matches events that mention its name or broker id. */
export function isOf({ host, event }: Told, of: EventsOf): boolean {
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
export function isStop({ event }: Told): boolean {
  return MARKERS.has(event.type as EventType) || MELTED.has(event.type);
}

const MELTED: ReadonlySet<string> = new Set(['SiteReloaded', 'LinksCut', 'LinksHealed']);
