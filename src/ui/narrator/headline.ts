import { partitionOf } from '../../projection/narration/event-subject.ts';
import { importanceOf } from '../../projection/narration/narrate.ts';
import { isrChange } from '../../projection/narration/words.ts';
import type { EventView } from '../../projection/view.ts';

/** How far back the narrator looks for something about the partition in focus, in virtual time. */
const SAME_MOMENT_US = 60_000;
/** A broker joins or leaves its ISRs one after the other, as each leader asks by itself. */
const SAME_CHANGE_US = 4_000_000;
const SEARCHED_EVENTS = 60;
/** A server that leaves the quorum closes its connections at once. Who loses his later has a reason of his own: the other servers may well be at work. */
const AFTERMATH_US = 2_000_000;
/** No supervisor waits longer (`restartDelayUs`): a later start is somebody's deed. */
const RESTART_US = 5_000_000;

/**
 * The event that the narrator tells: the latest headline; of several about partitions in one moment, or of one change to several ISRs,
 * the one about the partition in focus.
 */
export function headlineOf(events: readonly EventView[], focus: string | null): EventView | null {
  let latest: EventView | null = null;
  const oldest = Math.max(0, events.length - SEARCHED_EVENTS);
  for (let i = events.length - 1; i >= 0; i--) {
    const told = events[i];
    if (told === undefined) break;
    if (latest !== null && (i < oldest || latest.atUs - told.atUs > SAME_CHANGE_US)) break;
    if (importanceOf(told.event) !== 'headline' || isAftermath(events, i) || isOfFailure(events, i)) continue;
    if (latest === null) latest = returnAfter(events, i) ?? told;
    if (partitionOf(latest) === null || (latest.atUs - told.atUs > SAME_MOMENT_US && !isAlike(told, latest))) break;
    if (focus !== null && partitionOf(told) === focus) return told;
  }
  return latest;
}

/** Two events that one sentence stands for: of one kind in one moment, or the same brokers coming into or going out of ISRs. */
export function isAlike(a: EventView, b: EventView): boolean {
  const apartUs = Math.abs(a.atUs - b.atUs);
  if (a.event.type !== 'IsrChanged' || b.event.type !== 'IsrChanged')
    return a.event.type === b.event.type && apartUs <= SAME_MOMENT_US;
  return apartUs <= SAME_CHANGE_US && JSON.stringify(isrChange(a.event)) === JSON.stringify(isrChange(b.event));
}

/** Brokers lose their connection when their ZooKeeper server leaves the quorum: the one thing to tell is the quorum. */
function isAftermath(events: readonly EventView[], index: number): boolean {
  const told = events[index];
  if (told?.event.type !== 'ZooKeeperSessionLost' || told.event.state !== 'disconnected') return false;
  for (let i = index - 1; i >= 0; i--) {
    const before = events[i];
    if (before === undefined || told.atUs - before.atUs > AFTERMATH_US) return false;
    if (before.event.type === 'ZooKeeperQuorumLost') return true;
    if (before.event.type === 'ZooKeeperLeaderEstablished') return false;
  }
  return false;
}

/** Why a program failed is the news: not that its supervisor starts it again, nor the exit of a consumer that has just said why. */
function isOfFailure(events: readonly EventView[], index: number): boolean {
  const told = events[index];
  if (told?.event.type !== 'ProcessStarting' && told?.event.type !== 'ProcessExited') return false;
  for (let i = index - 1; i >= 0; i--) {
    const before = events[i];
    if (before === undefined || told.atUs - before.atUs > RESTART_US) return false;
    if (before.host !== told.host || importanceOf(before.event) !== 'headline') continue;
    return told.event.type === 'ProcessExited'
      ? before.event.type === 'ConsumerFailed'
      : before.event.type === 'ProcessExited' && !isOfFailure(events, i);
  }
  return false;
}

/** A broker's return to ZooKeeper is news only where the narrator would still say that it is away. */
function returnAfter(events: readonly EventView[], index: number): EventView | undefined {
  const told = events[index];
  if (told?.event.type !== 'ZooKeeperSessionLost') return undefined;
  return events.slice(index).find(({ host, event }) => host === told.host && event.type === 'ZooKeeperSessionBack');
}
