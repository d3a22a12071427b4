import { importanceOf } from '../../narration/narrate.ts';
import type { EventView, View } from '../../view.ts';

/** A server that leaves the quorum closes its connections immediately, so a later disconnect has another cause. */
const AFTERMATH_US = 2_000_000;
/** The supervisor restarts a process within this time (`restartDelayUs`), so a later start is manual. */
const RESTART_US = 5_000_000;

/** Returns whether a disconnect was caused by a quorum loss, which is narrated instead. */
export function isAftermath(events: readonly EventView[], index: number): boolean {
  const entry = events[index];
  if (entry?.event.type !== 'ZooKeeperSessionLost' || entry.event.state !== 'disconnected') return false;
  for (let i = index - 1; i >= 0; i--) {
    const before = events[i];
    if (before === undefined || entry.atUs - before.atUs > AFTERMATH_US) return false;
    if (before.event.type === 'ZooKeeperQuorumLost') return true;
    if (before.event.type === 'ZooKeeperLeaderEstablished') return false;
  }
  return false;
}

/** Returns whether a broker that the supervisor restarted has exited for a reason that it has had since the latest action. */
export function repeatsExit({ events, brokers, commands }: View, { id, host, event }: EventView): boolean {
  if (event.type !== 'ProcessExited' || !brokers.some((broker) => broker.host === host)) return false;
  const first = events.find(
    (other) =>
      other.atUs >= (commands.action?.atUs ?? 0) &&
      other.host === host &&
      other.event.type === 'ProcessExited' &&
      other.event.reason === event.reason,
  );
  return first !== undefined && first.id < id;
}

/**
 * Returns whether an event is only a consequence of a reported failure, such as a supervisor restart or a failed
 * consumer's exit.
 */
export function followsFailure(events: readonly EventView[], index: number): boolean {
  const entry = events[index];
  if (entry?.event.type !== 'ProcessStarting' && entry?.event.type !== 'ProcessExited') return false;
  for (let i = index - 1; i >= 0; i--) {
    const before = events[i];
    if (before === undefined || entry.atUs - before.atUs > RESTART_US) return false;
    if (before.host !== entry.host || importanceOf(before.event) !== 'headline') continue;
    return entry.event.type === 'ProcessExited'
      ? before.event.type === 'ConsumerFailed' || before.event.type === 'ClientStartFailed'
      : before.event.type === 'ProcessExited' && before.event.isByCommand !== true && !followsFailure(events, i);
  }
  return false;
}
