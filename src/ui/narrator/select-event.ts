import type { PlaygroundState } from '../../app/store/playground-store.ts';
import { narratedPartition, openedUsOf } from './narration-input.ts';
import type { EventView, View } from '../../projection/view.ts';
import { headlineOf } from '../../projection/story/narration/headline.ts';
import { partitionOf } from '../../projection/narration/event-subject.ts';
import { hasTag } from '../../projection/event-classes.ts';
import { memoize } from '../../projection/memoize.ts';
import { RECENT_US } from '../../projection/story/narration/report.ts';

/** The input from which Detailed's narrator selects an event. */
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

/** Omits the events of partitions that the stage hides. */
const shownEvents = memoize((events: readonly EventView[], focus: string | null) =>
  events.filter((entry) => partitionOf(entry) === focus || partitionOf(entry)?.startsWith('__') !== true),
);

export function narratorInputOf(state: PlaygroundState): NarratorInput {
  const { view, lastEventBeforeCommand } = state;
  const focus = narratedPartition(state)?.key ?? null;
  return {
    events: shownEvents(view.events, focus),
    cluster: view,
    focus,
    lastEventBeforeCommand,
    oldestUs: Math.max(view.nowUs - RECENT_US, openedUsOf(state)),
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
