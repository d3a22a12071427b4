import type { EventView } from '../view.ts';
import { classOf, type EventSubject } from '../event-classes.ts';

export function subjectOf({ event }: Pick<EventView, 'event'>): EventSubject {
  return classOf({ event }).subject;
}

/** Returns the partition that an event concerns, or null if it does not concern exactly one. */
export function partitionOf({ event }: Pick<EventView, 'event'>): string | null {
  return 'topic' in event && 'partition' in event ? `${event.topic}-${event.partition}` : null;
}
