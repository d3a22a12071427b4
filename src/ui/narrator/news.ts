import type { PlaygroundState } from '../../app/store/playground-store.ts';
import { focusKey } from '../../app/store/selectors.ts';
import type { EventView, ToldEvent, View } from '../../projection/view.ts';
import { headlineOf } from './headline.ts';

/** What the narrator chooses from. */
export interface Heard {
  readonly events: readonly EventView[];
  /** As it is now. */
  readonly cluster: Pick<View, 'partitions' | 'brokers' | 'producers' | 'metadata' | 'run'>;
  readonly focus: string | null;
  /** As the store has it. */
  readonly lastBeforeDeed: number | null;
  /** What happened before is no news. */
  readonly oldestUs: number;
}

/** A lesson opens long after its cluster was set up, and much that it shows makes no headline. Longer than a session of the classroom takes to expire. */
const FRESH_IN_LESSON_US = 8_000_000;

/** All that is heard of some commands. */
const ANSWERS: ReadonlySet<ToldEvent['type']> = new Set(['CommandDone', 'LinkChanged']);
/** Worth the narrator's line while no headline is fresh. */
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

/** The latest headline while it is news; the answer to a command of the reader's that made none; else something smaller that is fresh, or nothing. */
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
