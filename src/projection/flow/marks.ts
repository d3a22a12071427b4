import type { TraceRecord } from '../../engine/machine/contract.ts';
import { isMarker } from '../../engine/world/markers.ts';

type EventType = TraceRecord['event']['type'];

/** Told by others at the same moment, or too often to stand beside a column. */
const LEFT_OUT: ReadonlySet<EventType> = new Set<EventType>([
  'CommandDone',
  'ConnectionClosed',
  'BrokerFailureHandled',
  'BrokerStartupHandled',
  'LeaderEpochRaised',
  'ProcessExited',
  'BrokerStopped',
  'ZooKeeperSessionLost',
  'GroupAssigned',
  'LinkChanged',
  'PositionReset',
]);

/** Whether an event stands at its place in the flow, and keeps the time around it unfolded. */
export function isToldInFlow(record: TraceRecord): boolean {
  const { event } = record;
  // The elected one itself says when it leads; who elected it is one message before.
  if (event.type === 'BecameLeader') return event.leaderEpoch > 0;
  if (event.type === 'LeaderElected') return event.leader < 0;
  if (event.type === 'ZooKeeperSessionClosed') return event.expired;
  return isMarker(record) && !LEFT_OUT.has(event.type);
}

/** The partition that an event is about; null: it is about a machine, or about several. */
export function partitionOf(event: TraceRecord['event']): string | null {
  return 'topic' in event && 'partition' in event && typeof event.topic === 'string'
    ? `${event.topic}-${String(event.partition)}`
    : null;
}
