import type { TraceRecord } from '../../engine/machine/contract.ts';
import { isStop, hasTag } from '../event-classes.ts';

/** Returns whether an event gets a marker in the diagram. The time around a marker stays expanded. */
export function hasFlowMarker(record: TraceRecord): boolean {
  const { event } = record;
  // Mark the new leader's own event, not the controller's election one message earlier.
  if (event.type === 'BecameLeader') return event.leaderEpoch > 0;
  if (event.type === 'LeaderElected') return event.leader < 0;
  if (event.type === 'ZooKeeperSessionClosed') return event.expired;
  return isStop(record) && !hasTag(record, 'noFlowMarker');
}

/** Returns the partition that an event concerns, or null if it does not concern exactly one. */
export function partitionOf(event: TraceRecord['event']): string | null {
  return 'topic' in event && 'partition' in event && typeof event.topic === 'string'
    ? `${event.topic}-${String(event.partition)}`
    : null;
}
