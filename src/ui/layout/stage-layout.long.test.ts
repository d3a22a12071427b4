import { describe, expect, test } from 'vitest';
import { bottomOf, overlaps, rightOf, type Rect } from './geometry.ts';
import { MARK_RADIUS, placeLessonMarks } from './lesson-markers.ts';
import { routeOf } from './routes.ts';
import { fitStage, layoutStage } from './stage-layout.ts';
import type { StageInput, StageLayout } from './stage-types.ts';

function inputOf(change: {
  width: number;
  height: number;
  brokers: number;
  servers?: number;
  producers?: number;
  consumers?: number;
  partitions?: number;
}): StageInput {
  const list = (count: number): number[] => Array.from({ length: count }, (_, i) => i + 1);
  return {
    width: change.width,
    height: change.height,
    brokers: list(change.brokers).map((brokerId) => ({ host: `b${brokerId}`, brokerId })),
    servers: list(change.servers ?? 3).map((id) => `zk${id}`),
    producers: list(change.producers ?? 1).map((id) => ({ host: `producer-${id}`, height: 130 })),
    consumers: list(change.consumers ?? 1).map((id) => ({ host: `consumer-${id}`, height: 110 })),
    admins: ['admin'],
    partitions: list(change.partitions ?? 3).map((id) => ({
      key: `orders-${id - 1}`,
      topic: 'orders',
      partition: id - 1,
      replicas: list(Math.min(3, change.brokers)),
    })),
    focus: 'orders-0',
  };
}

const SIZES = [
  { width: 1120, height: 712 },
  { width: 1280, height: 772 },
  { width: 1024, height: 584 },
  { width: 1600, height: 900 },
];
const WIDE = SIZES.flatMap((size) =>
  [1, 2, 3, 4, 5, 6, 7, 8, 10, 12].map((brokers) => ({
    ...size,
    brokers,
    servers: brokers > 4 ? 5 : 3,
    producers: 1 + (brokers % 3),
    consumers: 1 + (brokers % 4),
    partitions: brokers * 3,
  })),
);

function boxesOf(layout: StageLayout): Rect[] {
  return [
    layout.strip,
    ...layout.cards,
    ...layout.left.boxes,
    ...layout.right.boxes,
    ...layout.admins,
    ...[layout.left.add, layout.right.add].filter((add) => add !== undefined && add !== null),
    ...(layout.legend === null ? [] : [layout.legend]),
  ];
}

describe('stage layout', () => {
  test.each(WIDE)('keeps boxes apart and in bounds: $brokers brokers at $width x $height', (change) => {
    const layout = layoutStage(inputOf(change));
    const boxes = boxesOf(layout);
    boxes.forEach((box, i) => {
      expect(box.x).toBeGreaterThanOrEqual(0);
      expect(rightOf(box)).toBeLessThanOrEqual(change.width);
      expect(bottomOf(box)).toBeLessThanOrEqual(change.height);
      for (const other of boxes.slice(i + 1))
        expect(overlaps(box, other), `${JSON.stringify(box)} and ${JSON.stringify(other)}`).toBe(false);
    });
  });

  test.each(WIDE)(
    'routes through lanes and gutters, never over a box: $brokers brokers at $width x $height',
    (change) => {
      const layout = layoutStage(inputOf(change));
      const solid = [...layout.cards, ...layout.left.boxes, ...layout.right.boxes];
      for (const [from, to, kind] of pairsOf(layout)) {
        const route = routeOf(layout, from, to, kind);
        if (route === null) continue;
        for (const point of route.track.points) {
          const inside = solid.find(
            (box) =>
              point.x > box.x + 1 && point.x < rightOf(box) - 1 && point.y > box.y + 1 && point.y < bottomOf(box) - 1,
          );
          expect(inside, `${from} to ${to} at ${point.x}, ${point.y}`).toBeUndefined();
        }
      }
    },
  );

  test.each(WIDE)('keeps packet tags off cards and clients: $brokers brokers at $width x $height', (change) => {
    const layout = layoutStage(inputOf(change));
    const solid = [...layout.cards, ...layout.left.boxes, ...layout.right.boxes];
    for (const [from, to, kind] of pairsOf(layout)) {
      const route = routeOf(layout, from, to, kind);
      if (route === null || route.tagBounds === null || route.tag !== 'beside') continue;
      for (const box of solid) expect(overlaps(route.tagBounds, box, 3), `${from} to ${to}`).toBe(false);
    }
  });

  test('has a route between all machines that communicate', () => {
    const layout = layoutStage(inputOf({ width: 1120, height: 712, brokers: 6, producers: 2, consumers: 2 }));
    for (const [from, to, kind] of pairsOf(layout)) {
      const route = routeOf(layout, from, to, kind);
      expect(route, `${from} to ${to}`).not.toBeNull();
      expect(route?.track.length).toBeGreaterThan(5);
    }
  });

  test('keeps tanks within their card in partition order', () => {
    for (const change of WIDE) {
      const { card } = layoutStage(inputOf(change));
      card.slots.forEach((slot, i) => {
        const next = card.slots[i + 1];
        expect(slot.x + slot.width).toBeLessThanOrEqual(card.width - 4);
        if (next !== undefined) expect(slot.x + slot.width).toBeLessThanOrEqual(next.x + 0.01);
      });
      expect(card.field !== null || card.slots.length === change.partitions).toBe(true);
    }
  });

  test('degrades from numbered tanks to bars to cells as space shrinks', () => {
    const formOf = (change: Parameters<typeof inputOf>[0]): string => {
      const { card } = layoutStage(inputOf(change));
      return card.field === null ? card.density : `${card.density} ${card.field.form}`;
    };
    const size = { width: 1120, height: 712 };
    expect(formOf({ ...size, brokers: 3, partitions: 6 })).toBe('full');
    expect(formOf({ ...size, brokers: 3, partitions: 60 })).toBe('full bars');
    expect(formOf({ ...size, brokers: 8, partitions: 60 })).toBe('dense bars');
    expect(formOf({ ...size, brokers: 12, partitions: 900 })).toBe('dense cells');
  });

  test("keeps a broker's content within its card", () => {
    for (const change of WIDE) {
      const { card } = layoutStage(inputOf(change));
      expect(card.roleTop + card.roleHeight).toBeLessThanOrEqual(card.height);
      if (card.diskTop !== null) expect(card.diskTop + 15).toBeLessThanOrEqual(card.height);
    }
  });

  test('on a phone, routes through lanes between all machines that communicate', () => {
    const layout = layoutStage(inputOf({ width: 390, height: 514, brokers: 3, producers: 2, consumers: 2 }));
    const solid = [...layout.cards, ...layout.left.boxes, ...layout.right.boxes];
    expect(layout.left.boxes).toHaveLength(2);
    for (const [from, to, kind] of pairsOf({ ...layout, admins: [] })) {
      const route = routeOf(layout, from, to, kind);
      expect(route, `${from} to ${to}`).not.toBeNull();
      for (const point of route?.track.points ?? []) {
        expect(
          solid.some(
            (box) =>
              point.x > box.x + 1 && point.x < rightOf(box) - 1 && point.y > box.y + 1 && point.y < bottomOf(box) - 1,
          ),
        ).toBe(false);
      }
    }
  });

  test('on a phone, connects each machine once to a single bus', () => {
    const layout = layoutStage(inputOf({ width: 390, height: 514, brokers: 3, producers: 2, consumers: 1 }));
    const below = pairsOf({ ...layout, admins: [] }).filter(([, , kind]) => kind !== 'control');
    const routes = below.flatMap((pair) => routeOf(layout, ...pair) ?? []);
    expect(new Set(routes.map(({ tagBounds }) => tagBounds?.y)).size).toBe(1);
    expect(new Set(routes.map(({ track }) => JSON.stringify(track.points[0]))).size).toBe(6);
  });

  test('on a phone, shows one partition for up to four brokers, and all replicas with a table for more', () => {
    for (const brokers of [1, 2, 3, 4, 5, 8, 12]) {
      const layout = layoutStage(inputOf({ width: 390, height: 514, brokers }));
      expect(layout.form).toBe('phone');
      expect(layout.traffic).toBe(brokers > 4 ? 'matrix' : 'packets');
      expect(layout.card.slots).toHaveLength(brokers > 4 ? 0 : 1);
      expect(layout.matrix === null).toBe(brokers <= 4);
      const boxes = boxesOf(layout);
      boxes.forEach((box, i) => boxes.slice(i + 1).forEach((other) => expect(overlaps(box, other)).toBe(false)));
      expect(layout.card.roleTop + layout.card.roleHeight).toBeLessThanOrEqual(layout.card.height);
    }
  });
});

type Pair = readonly [from: string, to: string, kind: 'fetch' | 'control' | 'zk' | 'produce'];

function pairsOf(layout: StageLayout): Pair[] {
  const pairs: Pair[] = [];
  for (const a of layout.cards) {
    for (const b of layout.cards)
      if (a.host !== b.host) pairs.push([a.host, b.host, 'fetch'], [a.host, b.host, 'control']);
    for (const server of layout.servers) pairs.push([a.host, server.host, 'zk'], [server.host, a.host, 'zk']);
    for (const box of [...layout.left.boxes, ...layout.admins])
      pairs.push([box.host, a.host, 'produce'], [a.host, box.host, 'produce']);
    for (const box of layout.right.boxes) pairs.push([box.host, a.host, 'fetch'], [a.host, box.host, 'fetch']);
  }
  return pairs;
}

test.each([
  [1, 4, 0],
  [5, 0, 0],
  [0, 9, 5],
  [6, 6, 9],
])(
  'on a phone with %i producers and %i consumers, hides %i and shows the rest in order',
  (producers, consumers, hiddenCount) => {
    const { left, right } = layoutStage(inputOf({ width: 390, height: 460, brokers: 3, producers, consumers }));
    const places = [left, right].flatMap((side) => side.boxes.map((box) => box.x));
    expect(places).toHaveLength(producers + consumers - hiddenCount);
    expect(places).toEqual(places.toSorted((a, b) => a - b));
    for (const side of [left, right]) expect(side.more === undefined).toBe(side.hiddenCount === 0);
  },
);

test.each([282, 395, 514])(
  "on a phone stage of %i, puts a lesson marker below a tank's tags within its card",
  (height) => {
    const layout = layoutStage(inputOf({ width: 390, height, brokers: 2 }));
    const [mark] = placeLessonMarks(layout, [
      { number: 1, target: { kind: 'partition', host: 'b1', key: layout.card.slots[0]?.key ?? '' } },
    ]);
    const y = (mark?.y ?? NaN) - (layout.cards[0]?.y ?? NaN);
    expect(y - MARK_RADIUS).toBeGreaterThan(layout.card.tankTop + layout.card.tankHeight);
    expect(y + MARK_RADIUS).toBeLessThanOrEqual(layout.card.roleHeight > 0 ? layout.card.roleTop : layout.card.height);
  },
);

test('on a phone with a lesson, shrinks the tanks but keeps links, clients and the add button', () => {
  const layout = layoutStage(inputOf({ width: 390, height: 370, brokers: 3, producers: 1, consumers: 3 }));
  expect(layout.card.rows).toBeGreaterThanOrEqual(5);
  expect(routeOf(layout, 'b1', 'b3', 'fetch')).not.toBeNull();
  expect(layout.right.boxes).toHaveLength(3);
  expect(layout.right.add?.width).toBeGreaterThanOrEqual(44);
});

test.each([
  [360, 344],
  [360, 282],
  [360, 249],
  [320, 229],
  [800, 200],
])('fits a phone stage of %i by %i with all tanks, routes and clients', (width, height) => {
  const size = fitStage(inputOf({ width, height, brokers: 3 }));
  expect(size.width * size.scale).toBeLessThanOrEqual(width);
  expect(size.height * size.scale).toBeCloseTo(height);
  expect(size.scale === 1).toBe(height >= 282);
  for (const brokers of [3, 6, 12]) {
    const layout = layoutStage(inputOf({ ...size, brokers }));
    expect([...layout.left.boxes, ...layout.right.boxes]).toHaveLength(2);
    for (const box of boxesOf(layout)) expect(bottomOf(box)).toBeLessThanOrEqual(size.height);
  }
  const layout = layoutStage(inputOf({ ...size, brokers: 3 }));
  expect(layout.card.slots).toHaveLength(1);
  expect(layout.card.rows).toBeGreaterThanOrEqual(4);
  for (const pair of pairsOf(layout)) expect(routeOf(layout, ...pair), pair.join(' ')).not.toBeNull();
});

test.each([
  [390, 503, 3.9],
  [375, 394, 2.4],
])('on a phone stage of %i by %i, 12 brokers with 200 replicas have cells of at least %d px', (width, height, min) => {
  expect(
    layoutStage(inputOf({ width, height, brokers: 12, partitions: 200 })).card.field?.mark.width,
  ).toBeGreaterThanOrEqual(min);
});

test.each([
  [960, 280, 1, 1],
  [1024, 305, 1, 1],
  [960, 280, 2, 0],
  [960, 230, 1, 0],
])('a short stage of %i by %i shows %i producers and %i admin clients', (width, height, producers, admins) => {
  const layout = layoutStage(inputOf({ width, height, brokers: 3, producers }));
  expect(layout.left.boxes).toHaveLength(producers);
  expect(layout.admins).toHaveLength(admins);
  const boxes = boxesOf(layout);
  expect(
    boxes.filter((box) => bottomOf(box) > height || boxes.some((other) => other !== box && overlaps(box, other))),
  ).toEqual([]);
});

test("leaves space for the focus ring between a topic's name and its cells", () => {
  const { field } = layoutStage(inputOf({ width: 960, height: 280, brokers: 3 })).card;
  expect(field?.form).toBe('cells');
  expect(field?.blocks.map(({ markY, nameY }) => markY - (nameY ?? NaN))).toEqual([6]);
});

test.each([
  [960, 200, 3],
  [1036, 245, 3],
  [960, 290, 6],
  [1109, 170, 12],
])('scales down a wide stage of %i by %i until %i cards fit their headers', (width, height, brokers) => {
  const input = inputOf({ width, height, brokers, partitions: 6 });
  const size = fitStage(input);
  expect([layoutStage(input).card.height < 60, layoutStage({ ...input, ...size }).card.height >= 60]).toEqual([
    true,
    true,
  ]);
  expect([size.width * size.scale <= width, size.height * size.scale <= height]).toEqual([true, true]);
  expect(fitStage({ ...input, height: 420 }).scale).toBe(1);
});

test('does not clip a lesson marker on ZooKeeper on a short phone', () => {
  const [mark] = placeLessonMarks(layoutStage(inputOf({ width: 320, height: 282, brokers: 3 })), [
    { number: 1, target: { kind: 'zookeeper' } },
  ]);
  expect(Math.min(mark?.x ?? 0, mark?.y ?? 0)).toBeGreaterThanOrEqual(MARK_RADIUS);
});

test('makes space for a requested legend on a short stage', () => {
  const input = inputOf({ width: 960, height: 420, brokers: 3 });
  const roomBelow = (isLegendRequested: boolean): number =>
    420 - Math.max(...(layoutStage({ ...input, isLegendRequested }).lanes[0]?.producers ?? []));
  expect(roomBelow(true) - roomBelow(false)).toBe(28);
});
