import type { PlaygroundState } from '../../app/store/playground-store.ts';
import { focusKey } from '../../app/store/selectors.ts';
import type { EventView, ToldEvent, View } from '../../projection/view.ts';
import { headlineOf } from './headline.ts';

/** The input from which the narrator selects an event. */
export interface Heard {
  readonly events: readonly EventView[];
  /** The current cluster state. */
  readonly cluster: Pick<View, 'partitions' | 'brokers' | 'producers' | 'metadata' | 'run'>;
  readonly focus: string | null;
  /** The id of the last event before the user's latest command, as in the store. */
  readonly lastBeforeDeed: number | null;
  /** Earlier events are not narrated. */
  readonly oldestUs: number;
}

/**
 * In a lesson, only events this recent are narrated, because the cluster was set up long before. It is longer than the
 * `classroom` session timeout.
 */
const FRESH_IN_LESSON_US = 8_000_000;

/** The only events that some commands produce. */
const ANSWERS: ReadonlySet<ToldEvent['type']> = new Set(['CommandDone', 'LinkChanged']);
/** Minor events that are narrated when there is no recent headline. */
const SMALL_NEWS: ReadonlySet<ToldEvent['type']> = new Set([
  ...ANSWERS,
  'SegmentRolled',
  'LogCleaned',
  'LogRecovered',
  'BrokerStartupHandled',
  'ProcessExited',
]);

export function heardIn(state: PlaygroundState): Heard {
  const { view, look, lastBeforeDeed } = state;
  return {
    events: view.events,
    cluster: view,
    focus: focusKey(state),
    lastBeforeDeed,
    oldestUs: look.lesson === null ? 0 : view.nowUs - FRESH_IN_LESSON_US,
  };
}

/**
 * Returns the event to narrate: a recent headline, the result of a user command that produced none, a recent minor
 * event, or null.
 */
export function newsOf({ events, focus, lastBeforeDeed, oldestUs }: Heard): EventView | null {
  const headline = headlineOf(events, focus);
  const fresh = headline !== null && headline.atUs >= oldestUs ? headline : null;
  const afterId = fresh === null ? (headline?.id ?? -1) : lastBeforeDeed;
  if (afterId === null || (fresh !== null && fresh.id > afterId)) return fresh;
  const wanted = fresh === null ? SMALL_NEWS : ANSWERS;
  for (let i = events.length - 1; i >= 0; i--) {
    const told = events[i];
    if (told === undefined || told.id <= afterId || told.atUs < oldestUs) break;
    if (wanted.has(told.event.type)) return told;
  }
  return fresh;
}

export function isAnswer(told: EventView): boolean {
  return ANSWERS.has(told.event.type);
}
