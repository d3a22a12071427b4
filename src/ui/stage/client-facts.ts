import type { PositionView } from '../../projection/clients/machines-view.ts';
import type { View } from '../../projection/view.ts';
import { GREATEST_POSITIONS } from './client-sizes.ts';

/** In the order of partitions, whichever is in focus. Where they are too many, the one in focus has the last row. */
export function shownPositions<Row extends Pick<PositionView, 'key'>>(positions: readonly Row[], focus: string | null): readonly Row[] {
  const inOrder = positions.toSorted((a, b) => BY_NUMBER.compare(a.key, b.key));
  const beyond = inOrder.slice(GREATEST_POSITIONS).find((row) => row.key === focus);
  return beyond === undefined ? inOrder.slice(0, GREATEST_POSITIONS) : [...inOrder.slice(0, GREATEST_POSITIONS - 1), beyond];
}

const BY_NUMBER = new Intl.Collator('en', { numeric: true });
/** Longer than a producer waits between two attempts. */
const LATELY_US = 3_000_000;

/** Kafka's name of the error for which records of a producer were refused or given up just now; null when none were. */
export function refusalOf({ events, nowUs }: Pick<View, 'events' | 'nowUs'>, producer: string): string | null {
  for (let i = events.length - 1; i >= 0; i--) {
    const told = events[i];
    if (told === undefined || told.atUs < nowUs - LATELY_US) break;
    const { event } = told;
    if (event.type === 'RequestRefused' && event.api === 'Produce' && event.from === producer) return event.error;
    if (event.type === 'RecordsFailed' && event.client === producer) return event.error;
  }
  return null;
}
