import type { PlaygroundState } from '../../app/store/playground-store.ts';
import { focusKey } from '../../app/store/selectors.ts';
import type { EventView, DisplayEvent, View, ProcessView } from '../../projection/view.ts';
import { headlineOf } from './headline.ts';
import { partitionOf } from '../../projection/narration/event-subject.ts';

/** The input from which the narrator selects an event. */
export interface NarratorInput {
  readonly events: readonly EventView[];
  /** The current cluster state. */
  readonly cluster: Pick<View, 'partitions' | 'brokers' | 'producers' | 'metadata' | 'run'>;
  readonly focus: string | null;
  /** The id of the last event before the user's latest command, as in the store. */
  readonly lastEventBeforeCommand: number | null;
  /** Earlier events are not narrated. */
  readonly oldestUs: number;
}

/** Only events this recent are narrated. It is longer than the session timeout in slow motion. */
const FRESH_US = 10_000_000;

/** The only events that some commands produce. */
const COMMAND_RESULTS: ReadonlySet<DisplayEvent['type']> = new Set(['CommandDone', 'LinkChanged']);
/** Minor events that are narrated when there is no recent headline. */
const MINOR_EVENTS: ReadonlySet<DisplayEvent['type']> = new Set([
  ...COMMAND_RESULTS,
  'SegmentRolled',
  'LogCleaned',
  'LogRecovered',
  'BrokerStartupHandled',
  'ProcessExited',
]);

export function narratorInputOf(state: PlaygroundState): NarratorInput {
  const { view, lastEventBeforeCommand, linkVerification, arrivedUs } = state;
  // A link to a moment is about what just happened, and so is a seek to before the arrival.
  const hasArrivalLimit = linkVerification === null && view.nowUs >= arrivedUs;
  return {
    events: view.events,
    cluster: view,
    focus: focusKey(state),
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
  const wanted = fresh === null ? MINOR_EVENTS : COMMAND_RESULTS;
  for (let i = events.length - 1; i >= 0; i--) {
    const entry = events[i];
    if (entry === undefined || entry.id <= afterId || entry.atUs < oldestUs) break;
    if (wanted.has(entry.event.type)) return entry;
  }
  return fresh;
}

export function isCommandResult(entry: EventView): boolean {
  return COMMAND_RESULTS.has(entry.event.type);
}

/** Returns false if the state that an event reports has changed since, so that its sentence would mislead. */
export function isStillTrue(entry: EventView, { brokers, partitions }: Pick<View, 'brokers' | 'partitions'>): boolean {
  const { event, host } = entry;
  const broker = brokers.find((row) => row.host === host);
  const partition = partitions.find(({ key }) => key === partitionOf(entry));
  if (event.type === 'LeaderElected') return partition?.leader === event.leader;
  if (event.type === 'IsrChanged') return partition?.isr.join() === event.isr.join();
  if (broker === undefined) return true;
  if (event.type === 'ZooKeeperSessionLost') return broker.session !== 'connected';
  const process = REPORTED_STATES[event.type];
  return process === undefined || process === broker.process;
}

const REPORTED_STATES: Readonly<Partial<Record<DisplayEvent['type'], ProcessView>>> = {
  ProcessKilled: 'killed',
  PoweredOff: 'off',
  ProcessPaused: 'paused',
  ProcessStopping: 'stopping',
  ProcessStarting: 'starting',
};
