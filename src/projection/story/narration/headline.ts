import { partitionOf } from '../../narration/event-subject.ts';
import { importanceOf } from '../../narration/narrate.ts';
import { isrChange } from '../../narration/format.ts';
import type { EventView } from '../../view.ts';

/** Events within this virtual time count as simultaneous. */
const SIMULTANEOUS_US = 60_000;
/** A broker joins or leaves its ISRs one by one, because each leader requests its own change. */
const SAME_CHANGE_US = 4_000_000;
const SEARCHED_EVENTS = 60;
/** A server that leaves the quorum closes its connections immediately, so a later disconnect has another cause. */
const AFTERMATH_US = 2_000_000;
/** The supervisor restarts a process within this time (`restartDelayUs`), so a later start is manual. */
const RESTART_US = 5_000_000;

/**
 * Returns the latest headline event. Among simultaneous partition events or related ISR changes, it prefers the focused
 * partition.
 */
export function headlineOf(events: readonly EventView[], focus: string | null): EventView | null {
  let latest: EventView | null = null;
  const oldest = Math.max(0, events.length - SEARCHED_EVENTS);
  for (let i = events.length - 1; i >= 0; i--) {
    const entry = events[i];
    if (entry === undefined) break;
    if (latest !== null && (i < oldest || latest.atUs - entry.atUs > SAME_CHANGE_US)) break;
    if (importanceOf(entry.event) !== 'headline' || isAftermath(events, i) || followsFailure(events, i)) continue;
    // Fencing is committed together with the partition changes that it causes, and after them.
    if (entry.event.type === 'BrokerFenced' && hasPartitionChange(events, i)) continue;
    if (latest === null) latest = reconnectAfter(events, i) ?? entry;
    if (partitionOf(latest) === null || (latest.atUs - entry.atUs > SIMULTANEOUS_US && !isAlike(entry, latest))) break;
    if (focus !== null && partitionOf(entry) === focus) return entry;
  }
  return latest;
}

/**
 * Returns whether one sentence covers both events, because they are simultaneous and of one type, or the same brokers
 * joined or left ISRs.
 */
function isAlike(a: EventView, b: EventView): boolean {
  const apartUs = Math.abs(a.atUs - b.atUs);
  if (a.event.type !== 'IsrChanged' || b.event.type !== 'IsrChanged')
    return a.event.type === b.event.type && apartUs <= SIMULTANEOUS_US;
  return apartUs <= SAME_CHANGE_US && JSON.stringify(isrChange(a.event)) === JSON.stringify(isrChange(b.event));
}

function hasPartitionChange(events: readonly EventView[], index: number): boolean {
  const [before, entry] = [events[index - 1], events[index]];
  return before !== undefined && before.atUs === entry?.atUs && partitionOf(before) !== null;
}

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

/** Returns the reconnect that follows a lost ZooKeeper session. It is narrated only to replace that message. */
function reconnectAfter(events: readonly EventView[], index: number): EventView | undefined {
  const entry = events[index];
  if (entry?.event.type !== 'ZooKeeperSessionLost') return undefined;
  return events.slice(index).find(({ host, event }) => host === entry.host && event.type === 'ZooKeeperSessionBack');
}
