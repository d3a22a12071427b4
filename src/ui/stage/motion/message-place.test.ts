import { expect, test } from 'vitest';
import type { StoryMessage } from '../../../projection/story/story-view.ts';
import { placeOf } from './message-place.ts';

const WAITING = { x: 100, y: 20 };
const ROUTE = {
  path: [{ x: 500, y: 120 }, { x: 500, y: 20 }, WAITING],
  waitingPlace: WAITING,
  slot: { x: 500, y: 200 },
};
const DRAWING = { size: { width: 100, height: 24 }, hasCargo: false, isStill: false };
const REQUEST = { sentUs: 0, arrivesUs: 1000, lostUs: null, state: 'travelling', isResponse: false } as StoryMessage;
const RESPONSE = { ...REQUEST, isResponse: true };

test('a request starts clear of its card and ends in its waiting place, where its response starts', () => {
  expect(placeOf(REQUEST, ROUTE, 0, DRAWING)).toMatchObject({ at: { x: 500, y: 96 }, heading: 'up' });
  expect(placeOf(REQUEST, ROUTE, 1000, DRAWING)).toMatchObject({ at: WAITING, heading: 'left' });
  expect(placeOf(RESPONSE, ROUTE, 0, DRAWING)).toMatchObject({ at: WAITING, heading: 'right' });
});

test('a record reaches its slot when the message arrives, unless the message is lost', () => {
  const drawing = { ...DRAWING, hasCargo: true };
  expect([700, 1000].map((atUs) => placeOf(RESPONSE, ROUTE, atUs, drawing).cargoAt)).toEqual([null, ROUTE.slot]);
  expect(placeOf({ ...RESPONSE, lostUs: 1000 }, ROUTE, 1000, drawing).cargoAt).toBeNull();
});

test('a lost request stays where it failed: before the server, or in its waiting place if it had waited', () => {
  const undelivered = { ...REQUEST, lostUs: 1000 };
  const { at } = placeOf({ ...undelivered, state: 'lost' }, ROUTE, 2500, DRAWING);
  expect(at).toEqual(placeOf(undelivered, ROUTE, 1000, DRAWING).at);
  expect(at.x - WAITING.x).toBeGreaterThan(DRAWING.size.width);
  expect(placeOf({ ...REQUEST, state: 'lost', lostUs: 2000 }, ROUTE, 2500, DRAWING).at).toEqual(WAITING);
});

test('a label stays within the range of its route', () => {
  const route = { ...ROUTE, range: { left: 80, right: 510 } };
  expect([0, 1000].map((atUs) => placeOf(REQUEST, route, atUs, DRAWING).at.x)).toEqual([460, 130]);
});

test('with reduced motion, a message does not move until it arrives', () => {
  const [first, last] = [1, 999].map((atUs) => placeOf(REQUEST, ROUTE, atUs, { ...DRAWING, isStill: true }));
  expect(first).toEqual(last);
});
