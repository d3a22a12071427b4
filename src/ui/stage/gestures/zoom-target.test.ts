import { expect, test } from 'vitest';
import { startPlayground } from '../../../app/playground.ts';
import { fixtureSession } from '../../../testing/fixtures/fixture-session.ts';
import { layoutStage } from '../../layout/stage-layout.ts';
import { movedBy, visibleArea, NO_ZOOM, zoomedBy } from '../../layout/zoom.ts';
import { createNodesSelector } from '../detailed/stage-nodes.ts';
import { steppedZoom } from './zoom-target.ts';

const state = startPlayground(fixtureSession('failover', { nowMs: () => 0, everyFrame: () => () => undefined }), {
  language: 'en',
  theme: 'dark',
}).store.getState();
const input = { width: 1120, height: 712, focus: 'orders-0', ...createNodesSelector()(state) };
const layout = layoutStage(input);

/** Broker 3 leads, and its high watermark is at the bottom of the tank. */
const view = {
  brokers: state.view.brokers.map((row) => ({
    ...row,
    replicas: row.replicas.map((one) => ({ ...one, logStartOffset: 0, highWatermark: 0, logEndOffset: 1 })),
  })),
  commits: [],
  partitions: state.view.partitions.map((row) => ({ ...row, leader: 3 })),
};

test("keeps the leader's high watermark visible when zooming in by steps", () => {
  const [card, slot] = [layout.cards[2], layout.card.slots[0]];
  if (card === undefined || slot === undefined) throw new Error('expected a third broker with a tank');
  let zoom = NO_ZOOM;
  for (let step = 0; step < 5; step++) {
    zoom = steppedZoom(zoom, 1.5, { view, layout, input });
    const viewport = visibleArea(zoom, layout);
    expect(Math.abs(viewport.x + viewport.width / 2 - card.x - slot.x)).toBeLessThan(viewport.width / 2);
    expect(Math.abs(viewport.y + viewport.height / 2 - card.y - slot.top - slot.height)).toBeLessThan(
      viewport.height / 2,
    );
  }
  expect(zoom.k).toBeCloseTo(1.5 ** 5);
});

test('zooms into the centre after panning, or without a focused partition', () => {
  const moved = movedBy(steppedZoom(NO_ZOOM, 2, { view, layout, input }), { x: 80, y: 0 }, layout);
  expect(steppedZoom(moved, 1.5, { view, layout, input })).toEqual(zoomedBy(moved, 1.5, layout));
  expect(steppedZoom(NO_ZOOM, 1.5, { view, layout, input: { ...input, focus: null } })).toEqual(
    zoomedBy(NO_ZOOM, 1.5, layout),
  );
});
