import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { bottomOf, overlaps, rightOf, type Point, type Rect } from './geometry.ts';
import { isrCorners, isrTab } from './isr-outline.ts';
import { layoutSimple, linkOutline, pointAlong, simpleFormOf, type SimpleLayout } from './simple-layout.ts';
import { followerRows, replicaLink, type Requester } from './simple-links.ts';
import { levelOf, slidingWindow } from './tank-window.ts';

const LAPTOP = { width: 1318, height: 449 };
const SIZES = [LAPTOP, { width: 960, height: 300 }, { width: 780, height: 420 }, { width: 376, height: 0 }];

function layout(size: typeof LAPTOP, { count = 3, replicas = count, leader = 1 }: Record<string, number> = {}) {
  const brokers = Array.from({ length: count }, (_, i) => ({ host: `b${i + 1}`, hasReplica: i < replicas }));
  return layoutSimple({
    ...size,
    form: simpleFormOf(size.width),
    brokers,
    leader: `b${leader}`,
    hasPosts: true,
    detailRows: 0,
  });
}

test('on a phone, the producer’s link starts above the rows of the other producers', () => {
  const brokers = [{ host: 'b1', hasReplica: true }];
  const input = {
    width: 376,
    height: 0,
    form: 'narrow',
    brokers,
    leader: 'b1',
    hasPosts: true,
    detailRows: 0,
  } as const;
  const startOf = (otherProducerCount: number): number | undefined => {
    const stacked = layoutSimple({ ...input, otherProducerCount });
    return replicaLink(stacked, new Map(), 'producer', stacked.cards[0] ?? expect.unreachable()).path[0]?.y;
  };
  expect([startOf(0), startOf(2)]).toEqual([-28, -72]);
});

function everyLayout(size: typeof LAPTOP): SimpleLayout[] {
  return [1, 2, 3, 4, 5, 7].flatMap((count) =>
    Array.from({ length: Math.min(5, count) }, (_, i) => i + 1).flatMap((replicas) =>
      Array.from({ length: replicas }, (_, i) => layout(size, { count, replicas, leader: i + 1 })),
    ),
  );
}

function isInside({ x, y }: Point, polygon: readonly Point[]): boolean {
  const crossed = polygon.filter((a, i) => {
    const b = polygon.at(i - 1) ?? a;
    return a.y > y !== b.y > y && x < a.x + ((y - a.y) * (b.x - a.x)) / (b.y - a.y);
  });
  return crossed.length % 2 === 1;
}

const centreOf = ({ x, y, width, height }: Rect): Point => ({ x: x + width / 2, y: y + height / 2 });

describe.each(SIZES)('at $width by $height pixels', (size) => {
  test('no part covers another or leaves the scene, whichever broker is the leader', () => {
    for (const scene of everyLayout(size)) {
      const parts = [...scene.cards, scene.producer, scene.consumer, scene.strip, isrTab(scene)];
      for (const part of parts) {
        expect(parts.filter((other) => overlaps(part, other))).toEqual([part]);
        expect(rightOf(part)).toBeLessThanOrEqual(size.width);
      }
      if (scene.form !== 'narrow') expect(bottomOf(scene.strip)).toBeLessThanOrEqual(size.height);
    }
  });

  test("a link to the leader passes through no other broker's card", () => {
    for (const scene of everyLayout(size)) {
      const rows = followerRows(scene, undefined);
      const requesters: Requester[] = ['producer', 'consumer', ...scene.cards.filter(({ host }) => rows.has(host))];
      const others = scene.cards.filter(({ isLeader }) => !isLeader);
      for (const leader of scene.cards.filter(({ isLeader }) => isLeader)) {
        const points = requesters
          .map((from) => replicaLink(scene, rows, from, leader).path)
          .flatMap((path) => Array.from({ length: 18 }, (_, i) => pointAlong(path, (i + 1) / 20)));
        expect(points.filter((at) => others.some((card) => overlaps(card, { ...at, width: 0, height: 0 })))).toEqual(
          [],
        );
      }
    }
  });

  test('the outline of the ISR holds its members and its tab, and no other card', async () => {
    const scene = layout(size, { count: 5, leader: 2 });
    await fc.assert(
      fc.property(fc.subarray(scene.cards.map(({ host }) => host)), (members) => {
        const corners = isrCorners(scene, members);
        expect(scene.cards.filter(({ tank }) => isInside(centreOf(tank), corners)).map(({ host }) => host)).toEqual(
          members,
        );
        expect(isInside(centreOf(isrTab(scene)), corners)).toBe(true);
      }),
    );
  });
});

test('a laptop has seven rows in each tank, and a caption above the waiting requests', () => {
  expect(layout(LAPTOP)).toMatchObject({ tankRows: 7, hasCaption: true, footer: 'full' });
});

test('of more than two followers, the slowest has a row to itself', () => {
  const rows = followerRows(layout(LAPTOP, { count: 5 }), 'b3');
  expect(Object.fromEntries(rows)).toEqual({ b2: 2, b3: 3, b4: 2, b5: 2 });
});

test('the high watermark never moves down while it rises, and the newest record stays in view', async () => {
  const offsets = fc.array(fc.nat(40), { minLength: 4, maxLength: 4 });
  await fc.assert(
    fc.property(fc.integer({ min: 4, max: 16 }), offsets, (rows, [start = 0, rise = 0, before = 0, after = 0]) => {
      const rowsOf = (watermark: number, uncommitted: number) => {
        const window = slidingWindow(watermark + uncommitted, rows, watermark);
        return {
          line: levelOf(window, watermark) - window.base,
          end: levelOf(window, watermark + uncommitted) - window.base,
        };
      };
      const later = rowsOf(start + rise, after);
      expect(later.line).toBeGreaterThanOrEqual(rowsOf(start, before).line);
      expect(later.line).toBeLessThanOrEqual(rows - 2);
      expect(later.end).toBeLessThanOrEqual(rows);
    }),
  );
});

test('a point moves along a link at constant speed', () => {
  const path = [
    { x: 0, y: 0 },
    { x: 30, y: 0 },
    { x: 30, y: 10 },
  ];
  expect([0, 0.5, 0.875, 2].map((fraction) => pointAlong(path, fraction))).toEqual([
    { x: 0, y: 0 },
    { x: 20, y: 0 },
    { x: 30, y: 5 },
    { x: 30, y: 10 },
  ]);
});

test('a link with a step of two pixels has corners that fit into the step', () => {
  const points = [
    { x: 0, y: 0 },
    { x: 20, y: 0 },
    { x: 20, y: 2 },
    { x: 40, y: 2 },
  ];
  expect(linkOutline(points).match(/A[\d.]+/g)).toEqual(['A1', 'A1']);
});
