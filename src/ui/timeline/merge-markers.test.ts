import { expect, test } from 'vitest';
import type { EventView, DisplayEvent } from '../../projection/view.ts';
import { mergeMarkers } from './merge-markers.ts';
import { servers } from '../../testing/servers.ts';

const KILLED: DisplayEvent = { type: 'ProcessKilled' };
const RESUMED: DisplayEvent = { type: 'ProcessResumed', waitingInputs: 0 };

/** One microsecond is one pixel. */
function marksOf(width: number, ...events: readonly (readonly [atUs: number, host: string, event: DisplayEvent])[]) {
  const views = events.map(([atUs, host, event], id): EventView => ({ id, atUs, host, event }));
  return mergeMarkers(servers, views, 'en', { window: { fromUs: 0, toUs: width }, x0: 0, x1: width }).map(
    ({ x, label }) => [x, label],
  );
}

test('merges overlapping markers at the time of the most important one', () => {
  expect(marksOf(900, [10, 'b1', RESUMED], [22, 'b2', KILLED], [34, 'b3', RESUMED], [46, 'b4', RESUMED])).toEqual([
    [22, 'Broker 2 killed'],
    [46, 'Broker 4 resumed'],
  ]);
});

test('names all faults of a marker, or counts them on a short timeline, and lists a cut link once', () => {
  expect(marksOf(900, [10, 'zk1', KILLED], [10, 'zk2', KILLED])).toEqual([[10, 'zk1 killed, zk2 killed']]);
  expect(marksOf(150, [10, 'zk1', KILLED], [10, 'zk2', KILLED])).toEqual([[10, 'zk1 killed (+1)']]);
  expect(marksOf(900, [10, 'b1', { type: 'LinkCut', to: 'b3' }], [10, 'b3', { type: 'LinkCut', to: 'b1' }])).toEqual([
    [10, 'Link b1 – b3 cut'],
  ]);
});
