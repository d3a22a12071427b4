import { expect, test } from 'vitest';
import { applyDelta } from '../../projection/apply-delta.ts';
import { EMPTY_VIEW } from '../../projection/view.ts';
import { drawOpening } from './draw-opening.ts';
import { openingPicture } from '../../playground/scenarios/opening/generated/opening-picture.ts';
import { OPENING_MOMENT_US } from '../../scenario/built-in/opening-moment.ts';

test('the picture that the page opens with is the one that the engine gives now (if not: npm run generate)', async () => {
  expect(openingPicture).toStrictEqual(await drawOpening());
});

test('it shows three brokers that run, and a leader in sync for each partition', () => {
  const { nowUs, brokers, partitions } = applyDelta(EMPTY_VIEW, openingPicture);
  expect(nowUs).toBe(OPENING_MOMENT_US);
  expect(brokers.map(({ brokerId, process }) => [brokerId, process])).toEqual([1, 2, 3].map((id) => [id, 'running']));
  expect(partitions.length).toBeGreaterThan(0);
  expect(partitions.filter(({ leader, isr }) => leader === null || !isr.includes(leader))).toEqual([]);
});
