import { describe, expect, test } from 'vitest';
import { bottomOf, overlaps, rightOf } from './geometry.ts';
import { fetchLink, layoutSimple, pointAlong, produceLink } from './simple-layout.ts';

const SIZES = [
  { width: 890, height: 560, isNarrow: false },
  { width: 600, height: 330, isNarrow: false },
  { width: 370, height: 0, isNarrow: true },
  { width: 300, height: 0, isNarrow: true },
];

function layout(size: (typeof SIZES)[number], count: number) {
  const brokers = Array.from({ length: count }, (_, i) => ({
    host: `b${i + 1}`,
    hasReplica: i % 3 === 0 || count <= 3,
  }));
  return layoutSimple({ ...size, brokers, detailRows: 0 });
}

describe.each(SIZES)('at $width pixels', (size) => {
  test.each([1, 2, 3, 4, 5, 6, 7])('%i brokers fit without overlapping', (count) => {
    const { cards, height, tank } = layout(size, count);
    expect(cards).toHaveLength(count);
    for (const card of cards) {
      expect(card.x).toBeGreaterThanOrEqual(0);
      expect(rightOf(card)).toBeLessThanOrEqual(size.width + 0.5);
      expect(bottomOf(card)).toBeLessThanOrEqual(height);
      expect(card.width).toBeGreaterThanOrEqual(60);
      expect(cards.filter((other) => overlaps(card, other))).toEqual([card]);
      if (card.hasReplica) expect(tank.top + tank.height).toBeLessThan(card.height);
    }
  });
});

test("a client's link passes through no card, whichever broker is the leader", () => {
  const wide = layout({ width: 890, height: 560, isNarrow: false }, 3);
  for (const leader of wide.cards) {
    for (const path of [produceLink(wide, leader), fetchLink(wide, wide.lanes?.clients ?? 0, leader)]) {
      const points = Array.from({ length: 98 }, (_, i) => pointAlong(path, (i + 1) / 100));
      expect(
        points.filter((point) => wide.cards.some((card) => overlaps(card, { ...point, width: 0.1, height: 0.1 }))),
      ).toEqual([]);
    }
  }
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

test('the cards and lanes fit between a lesson and the terminal', () => {
  const { height, header, lanes } = layout({ width: 640, height: 230, isNarrow: false }, 3);
  expect({ height, header }).toEqual({ height: 230, header: 'compact' });
  expect(lanes?.clients).toBeLessThan(height);
});
