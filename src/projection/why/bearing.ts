import type { TraceRecord } from '../../engine/machine/contract.ts';
import { isrChange } from '../narration/words.ts';
import type { PartitionKey, ToldEvent, TraceEvent } from '../view.ts';
import { keyOf } from './inquiry.ts';

/** What somebody did to a machine says so itself. */
export const SAYS_ITS_COMMAND: ReadonlySet<TraceEvent['type']> = new Set([
  'ProcessKilled',
  'ProcessStopping',
  'ProcessPaused',
  'ProcessResumed',
  'ProcessStarting',
  'PoweredOff',
  'LinkCut',
  'LinkHealed',
  'LinkChanged',
  'DiskFilled',
  'DiskBroken',
  'DiskFreed',
  'DiskHealed',
  'DiskSlowed',
  'PageCorrupted',
]);

/** What a way is about, by the event that it began with. */
export interface Concern {
  /** Null: of no partition, and then partitions do not matter. */
  readonly key: PartitionKey | null;
  /** What a person asked for is told by whatever came of it. */
  readonly isAnswer: boolean;
}

export function concernOf({ event }: TraceRecord): Concern {
  return { key: keyOf(event), isAnswer: event.type === 'CommandDone' || event.type === 'CommandRefused' };
}

/** The brokers that an event is about, of several that may have come or gone together. */
export function brokersIn(event: ToldEvent): readonly number[] {
  switch (event.type) {
    case 'BecameFollower':
    case 'BecameLeader':
      return [event.brokerId];
    case 'LeaderElected':
      return [event.leader];
    case 'IsrChanged': {
      const { removed, added } = isrChange(event);
      return [...removed, ...added];
    }
    default:
      return [];
  }
}

/** The event of a step that says most of the way to here, when it says anything. */
export function weightiest(traces: readonly TraceRecord[], concern: Concern): TraceRecord | null {
  let best: TraceRecord | null = null;
  for (const record of traces)
    if (bearing(record.event, concern) > (best === null ? 0 : bearing(best.event, concern))) best = record;
  return best;
}

/** How much an event on the way matters; 0: it is a detail, or about something else. */
export function bearing(event: TraceEvent, { key, isAnswer }: Concern): number {
  const about = keyOf(event);
  if (about !== null && !isAnswer && about !== key) return 0;
  if (event.type === 'TopicCreated' && key !== null && !key.startsWith(`${event.topic}-`)) return 0;
  switch (event.type) {
    case 'LeaderElected':
    case 'LogTruncated':
    case 'ControllerElected':
    case 'LogDirFailed':
    case 'ZooKeeperQuorumLost':
    case 'ZooKeeperSessionExpiring':
      return 5;
    case 'IsrChanged':
    case 'BrokerFailureHandled':
    case 'LogDirFailureHandled':
    case 'ReassignmentStarted':
    case 'RequestRefused':
    case 'GroupRebalanceStarted':
    case 'GroupMemberRemoved':
      return 4;
    case 'IsrChangeRequested':
    case 'BrokerStartupHandled':
    case 'ZooKeeperLeaderEstablished':
    case 'TopicCreated':
      return 3;
    case 'BecameFollower':
    case 'BecameLeader':
      return 2;
    default:
      return SAYS_ITS_COMMAND.has(event.type) ? 6 : 0;
  }
}
