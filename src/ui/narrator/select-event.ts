import type { PlaygroundState } from '../../app/store/playground-store.ts';
import { narratedPartition } from './narrated-partition.ts';
import type { EventView, DisplayEvent, View, ProcessView } from '../../projection/view.ts';
import { headlineOf } from './headline.ts';
import { partitionOf } from '../../projection/narration/event-subject.ts';
import { hasTag } from '../../projection/event-classes.ts';
import { memoize } from '../../projection/memoize.ts';
import { isCut, processOnHost } from '../../projection/lookup.ts';
import { isServing } from '../../projection/leading-replica.ts';

/** The input from which the narrator selects an event. */
export interface NarratorInput {
  readonly events: readonly EventView[];
  /** The current cluster state. */
  readonly cluster: View;
  readonly focus: string | null;
  /** The id of the last event before the user's latest command, as in the store. */
  readonly lastEventBeforeCommand: number | null;
  /** Earlier events are not narrated. */
  readonly oldestUs: number;
}

/** Only events this recent are narrated. It is longer than the session timeout in slow motion. */
const FRESH_US = 10_000_000;

/** Omits the events of partitions that the stage hides. */
const shownEvents = memoize((events: readonly EventView[], focus: string | null) =>
  events.filter((entry) => partitionOf(entry) === focus || partitionOf(entry)?.startsWith('__') !== true),
);

export function narratorInputOf(state: PlaygroundState): NarratorInput {
  const { view, lastEventBeforeCommand, linkVerification, arrivedUs } = state;
  // A link to a moment is about what just happened, and so is a seek to before the arrival.
  const hasArrivalLimit = linkVerification === null && view.nowUs >= arrivedUs;
  const focus = narratedPartition(state)?.key ?? null;
  return {
    events: shownEvents(view.events, focus),
    cluster: view,
    focus,
    lastEventBeforeCommand,
    oldestUs: Math.max(view.nowUs - FRESH_US, hasArrivalLimit ? arrivedUs : 0),
  };
}

/**
 * Returns the event to narrate: a recent headline, the result of a user command that produced none, a recent minor
 * event, or null.
 */
export function selectNarratedEvent({
  events,
  focus,
  lastEventBeforeCommand,
  oldestUs,
}: NarratorInput): EventView | null {
  const headline = headlineOf(events, focus);
  const fresh = headline !== null && headline.atUs >= oldestUs ? headline : null;
  const afterId = fresh === null ? (headline?.id ?? -1) : lastEventBeforeCommand;
  if (afterId === null || (fresh !== null && fresh.id > afterId)) return fresh;
  for (let i = events.length - 1; i >= 0; i--) {
    const entry = events[i];
    if (entry === undefined || entry.id <= afterId || entry.atUs < oldestUs) break;
    if (fresh === null ? hasTag(entry, 'filler') : isCommandResult(entry)) return entry;
  }
  return fresh;
}

/** Returns whether an event is the only result of a command, although it is no headline. */
export function isCommandResult(entry: EventView): boolean {
  return entry.event.type === 'LinkChanged';
}

/** Returns false if the state that an event reports has changed since, so that its sentence would mislead. */
export function isStillTrue(entry: EventView, view: View): boolean {
  const { event, host } = entry;
  const { brokers, metadata } = view;
  const partition = view.partitions.find(({ key }) => key === partitionOf(entry));
  switch (event.type) {
    case 'LeaderElected':
      return partition?.leader === event.leader;
    case 'IsrChanged':
      return partition?.isr.join() === event.isr.join();
    case 'BrokerFenced':
    case 'BrokerUnfenced':
      return metadata.liveBrokers.includes(event.brokerId) === (event.type === 'BrokerUnfenced');
    case 'ControllerElected':
      return metadata.controller === event.brokerId;
    case 'ControllerActivated':
      return metadata.controller === event.nodeId;
    case 'FaultInjected':
      return view.pendingFaults.some(({ clientId, api }) => clientId === host && api === event.api);
    case 'GroupRebalanceStarted':
      return view.groups.some(({ groupId, state }) => groupId === event.groupId && state.endsWith('Rebalance'));
    case 'ZoneFailed':
    case 'ZoneRestored':
      return view.zones.some(
        ({ rack, isOff, isIsolated }) =>
          rack === event.rack &&
          { powerOff: isOff, start: !isOff, isolate: isIsolated, reconnect: !isIsolated }[event.action],
      );
    case 'LinksCut':
    case 'LinksHealed':
      return event.peers.every((peer) => isCut(view.links, host, peer) === (event.type === 'LinksCut'));
    case 'ZooKeeperSessionLost':
      return brokers.find((row) => row.host === host)?.session !== 'connected';
    case 'ProcessStopping':
      // A client or ZooKeeper server counts as running while it shuts down.
      return isServing(processOnHost(view, host) ?? 'stopped');
    default: {
      const reported = REPORTED_STATES[event.type];
      return reported === undefined || reported === processOnHost(view, host);
    }
  }
}

const REPORTED_STATES: Readonly<Partial<Record<DisplayEvent['type'], ProcessView>>> = {
  ProcessKilled: 'killed',
  PoweredOff: 'off',
  ProcessPaused: 'paused',
  ProcessStarting: 'starting',
};
