import type { TraceRecord } from '../machine/contract.ts';
import { brokerHost } from '../metadata/hosts.ts';

type EventType = TraceRecord['event']['type'];

/** Events that a timeline marks and a step stops at: elections, ISR changes, sessions, truncations, commands, errors. */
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

/** True for an event that is kept for the whole run. */
export function isMarker(record: TraceRecord): boolean {
  return MARKERS.has(record.event.type);
}

/** What the one who watches is told beside: logs that roll, age out and are cleaned, a broker's return to ZooKeeper, and what clients and their coordinators do in good order. A step does not stop there. */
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

/** True for an event that is told to whoever watches. */
export function isTold(record: TraceRecord): boolean {
  return TOLD.has(record.event.type);
}

/** Whose events are meant: anybody's, those of a machine or about a partition (`orders-0`), or some kinds. */
export type EventsOf =
  | { readonly kind: 'any' }
  | { readonly kind: 'machine'; readonly host: string }
  | { readonly kind: 'partition'; readonly key: string }
  | { readonly kind: 'types'; readonly types: readonly string[] };

export const ANY_EVENT: EventsOf = { kind: 'any' };

/** What may be asked about: a trace record, or an event as a view tells it. */
interface Told {
  readonly host: string;
  readonly event: { readonly type: string };
}

/** True when `told` is one of those events. A machine is also told about by others: a broker's number in the event, or its name. */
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

/** Where a step stops: at a marker, or at what stands for several of them. */
export function isStop({ event }: Told): boolean {
  return MARKERS.has(event.type as EventType) || MELTED.has(event.type);
}

const MELTED: ReadonlySet<string> = new Set(['SiteReloaded', 'LinksCut', 'LinksHealed']);
