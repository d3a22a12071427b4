import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { bottomOf, rightOf, type Rect } from './geometry.ts';
import { layoutStage } from './stage-layout.ts';
import type { StageInput } from './stage-types.ts';
import {
  MAX_ZOOM,
  movedBy,
  panToReveal,
  zoomedCard,
  visibleArea,
  toStage,
  NO_ZOOM,
  clampZoom,
  zoomedBy,
  type Zoom,
} from './zoom.ts';

const STAGE = { width: 1109, height: 716 };
const CROWD: StageInput = {
  ...STAGE,
  brokers: Array.from({ length: 12 }, (_, i) => ({ host: `b${i + 1}`, brokerId: i + 1 })),
  servers: ['zk1', 'zk2', 'zk3'],
  producers: [],
  consumers: [],
  admins: [],
  partitions: Array.from({ length: 400 }, (_, i) => ({
    key: `orders-${i}`,
    topic: 'orders',
    partition: i,
    replicas: [(i % 12) + 1, ((i + 1) % 12) + 1],
  })),
  focus: 'orders-0',
};

const zooms = fc
  .record({
    k: fc.double({ min: 1, max: MAX_ZOOM, noNaN: true }),
    x: fc.integer({ min: -9000, max: 900 }),
    y: fc.integer({ min: -9000, max: 900 }),
  })
  .map((zoom) => clampZoom(zoom, STAGE));

function isWithin(part: Rect, space: Rect): boolean {
  return (
    part.x >= space.x - 0.01 &&
    part.y >= space.y - 0.01 &&
    rightOf(part) <= rightOf(space) + 0.01 &&
    bottomOf(part) <= bottomOf(space) + 0.01
  );
}

describe('the visible area', () => {
  const holds = (check: (zoom: Zoom) => boolean): boolean => !fc.check(fc.property(zooms, check), { seed: 3 }).failed;

  test('stays within the stage at any pan and zoom', () => {
    const whole = { x: 0, y: 0, ...STAGE };
    const inStage = (zoom: Zoom): boolean => isWithin(visibleArea(zoom, STAGE), whole);
    expect(
      holds(
        (zoom) =>
          inStage(zoom) && inStage(zoomedBy(zoom, 1.7, STAGE)) && inStage(movedBy(zoom, { x: 500, y: -400 }, STAGE)),
      ),
    ).toBe(true);
    expect(zoomedBy({ k: 1.2, x: -30, y: -20 }, 0.5, STAGE)).toEqual(NO_ZOOM);
  });

  test('reveals the focused item and does not move if it is already visible', () => {
    const part = { x: 400, y: 300, width: 60, height: 40 };
    expect(holds((zoom) => isWithin(part, visibleArea(panToReveal(zoom, part, STAGE), STAGE)))).toBe(true);
    expect(
      holds(
        (zoom) =>
          !isWithin(part, visibleArea(zoom, STAGE)) || Math.abs(panToReveal(zoom, part, STAGE).x - zoom.x) < 0.01,
      ),
    ).toBe(true);
  });

  test('keeps its centre while zooming', () => {
    const middle = { x: STAGE.width / 2, y: STAGE.height / 2 };
    const [before, after] = [{ k: 2, x: -500, y: -300 }, zoomedBy({ k: 2, x: -500, y: -300 }, 1.5, STAGE)].map((zoom) =>
      toStage(zoom, middle),
    );
    expect(after?.x).toBeCloseTo(before?.x ?? 0);
    expect(after?.y).toBeCloseTo(before?.y ?? 0);
  });
});

test('adds detail to a zoomed card before enlarging it', () => {
  const layout = layoutStage(CROWD);
  const forms = [1, 2.2, 8].map((k) => {
    const { card, scale } = zoomedCard(layout, CROWD, k);
    expect(card.width * scale).toBeCloseTo(layout.card.width * k);
    return { tank: card.slots.length, density: card.density, isLarger: scale > 1.01 };
  });
  expect(forms).toEqual([
    { tank: 0, density: 'dense', isLarger: false },
    { tank: 1, density: 'full', isLarger: false },
    { tank: 1, density: 'full', isLarger: true },
  ]);
});
