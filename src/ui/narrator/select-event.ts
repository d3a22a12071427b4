import type { PlaygroundState } from '../../app/store/playground-store.ts';
import { focusKey } from '../../app/store/selectors.ts';
import type { EventView, DisplayEvent, View } from '../../projection/view.ts';
import { headlineOf } from './headline.ts';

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

/**
 * In a lesson, only events this recent are narrated, because the cluster was set up long before. It is longer than the
 * `classroom` session timeout.
 */
const FRESH_IN_LESSON_US = 8_000_000;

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
  const { view, uiState, lastEventBeforeCommand } = state;
  return {
    events: view.events,
    cluster: view,
    focus: focusKey(state),
    lastEventBeforeCommand,
    oldestUs: uiState.lesson === null ? 0 : view.nowUs - FRESH_IN_LESSON_US,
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
