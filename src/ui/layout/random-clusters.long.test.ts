import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { placeBlockHeader, placeCardHeader } from './card-labels.ts';
import { cutLabels } from './cut-label.ts';
import { bottomOf, overlaps, rightOf, type Rect } from './geometry.ts';
import { GRID_CAP, gridCells } from './replica-grid.ts';
import { routeOf } from './routes.ts';
import { layoutStage } from './stage-layout.ts';
import type { StageInput, StageLayout } from './stage-types.ts';
import { placeTags, type TagRequest } from './tag-placement.ts';
import { levelOf, ownWindow, placeTankTags, TANK_TAG_HEIGHT, tankWindow } from './tank-window.ts';
import { roughMeasure } from './text-measure.ts';
import { placeMarkLabels } from './timeline-layout.ts';
import { pointAlong } from './track.ts';

/**
 * The stage sizes for viewports of 1440×900, 1280×720, 1024×768 and 390×844, for the embedded page, and the minimum.
 */
const SIZES = [
  { width: 1109, height: 716 },
  { width: 960, height: 536 },
  { width: 1024, height: 584 },
  { width: 390, height: 467 },
  { width: 600, height: 340 },
  { width: 360, height: 304 },
] as const;
const NAMES = [
  'orders',
  'clicks',
  'a',
  'payments-by-country-and-month',
  '주문',
  'audit',
  'sessions',
  'x.y',
  'stock',
  'invoices',
  'returns',
  'prices',
];

const clusters = fc
  .record({
    brokers: fc.integer({ min: 1, max: 12 }),
    servers: fc.constantFrom(1, 3, 5),
    replicas: fc.integer({ min: 1, max: 200 }),
    topics: fc.integer({ min: 1, max: NAMES.length }),
    producers: fc.integer({ min: 0, max: 40 }),
    consumers: fc.integer({ min: 0, max: 60 }),
    admins: fc.integer({ min: 0, max: 1 }),
    focus: fc.nat(),
  })
  .map(clusterOf);

interface Shape {
  readonly brokers: number;
  readonly servers: number;
  readonly replicas: number;
  readonly topics: number;
  readonly producers: number;
  readonly consumers: number;
  readonly admins: number;
  readonly focus: number;
}

function clusterOf(shape: Shape): Omit<StageInput, 'width' | 'height'> {
  const copies = Math.min(3, shape.brokers);
  const count = Math.ceil((shape.replicas * shape.brokers) / copies);
  const perTopic = Math.ceil(count / shape.topics);
  const partitions = Array.from({ length: count }, (_, i) => {
    const topic = NAMES[Math.floor(i / perTopic)] ?? '';
    const replicas = [0, 1, 2].slice(0, copies).map((copy) => ((i + copy) % shape.brokers) + 1);
    return { key: `${topic}-${i % perTopic}`, topic, partition: i % perTopic, replicas };
  });
  const list = (length: number, name: string): string[] => Array.from({ length }, (_, i) => `${name}-${i + 1}`);
  return {
    brokers: Array.from({ length: shape.brokers }, (_, i) => ({ host: `b${i + 1}`, brokerId: i + 1 })),
    servers: Array.from({ length: shape.servers }, (_, i) => `zk${i + 1}`),
    producers: list(shape.producers, 'producer').map((host) => ({ host, height: 130 })),
    consumers: list(shape.consumers, 'consumer').map((host, i) => ({
      host,
      height: 72 + (i % 5) * 18,
      group: i % 4 === 3 ? null : `group-${i % 4}`,
    })),
    admins: list(shape.admins, 'admin'),
    partitions,
    focus: partitions[shape.focus % partitions.length]?.key ?? null,
  };
}

/** Runs `check` on 100 random clusters and returns the smallest failure, or null. */
function faultOnRandomClusters(check: (layout: StageLayout, input: StageInput) => void): string | null {
  const property = fc.property(clusters, (cluster) => {
    for (const size of SIZES) {
      const input = { ...cluster, ...size };
      check(layoutStage(input), input);
    }
  });
  const { failed, counterexample, errorInstance } = fc.check(property, { numRuns: 100, seed: 20 });
  if (!failed) return null;
  const [cluster] = counterexample ?? [];
  return `${String(errorInstance)} with ${cluster?.brokers.length} brokers, ${cluster?.partitions.length} partitions`;
}

function boxesOf(layout: StageLayout): Rect[] {
  const { left, right, legend, matrix } = layout;
  const others = [left.add, right.add, left.more, right.more, legend, matrix].filter(
    (box) => box !== null && box !== undefined,
  );
  return [layout.strip, ...layout.cards, ...left.boxes, ...right.boxes, ...layout.admins, ...others];
}

function expectApart(rects: readonly Rect[], slack = 0): void {
  const inOrder = rects.toSorted((a, b) => a.x - b.x);
  inOrder.forEach((rect, i) => {
    for (let next = i + 1; next < inOrder.length; next++) {
      const other = inOrder[next];
      if (other === undefined || other.x >= rightOf(rect) - slack) break;
      if (overlaps(rect, other, slack)) throw new Error(`${JSON.stringify(rect)} and ${JSON.stringify(other)}`);
    }
  });
}

function expectWithin(rect: Rect, space: Rect): void {
  const isWithin =
    rect.x >= space.x - 0.01 &&
    rect.y >= space.y - 0.01 &&
    rightOf(rect) <= rightOf(space) + 0.01 &&
    bottomOf(rect) <= bottomOf(space) + 0.01;
  if (!isWithin) throw new Error(`${JSON.stringify(rect)} is not within ${JSON.stringify(space)}`);
}

/** Returns the bounds of a label on a baseline, including descenders. */
function textRect(label: { readonly x: number; readonly width: number }, baseline: number, size = 11): Rect {
  return { x: label.x, y: baseline - size * 0.8, width: label.width, height: size };
}

/** Returns an evenly distributed value between 0 and 1 for each `i` and `seed`. */
function scattered(i: number, seed: number): number {
  return ((i + seed) * 0.618034) % 1;
}

/** Returns one packet on each route to a broker. */
function packetsOn(layout: StageLayout, seed: number): TagRequest[] {
  const hosts = [...layout.cards, ...layout.left.boxes.slice(0, 2), ...layout.right.boxes.slice(0, 2)].map(
    ({ host }) => host,
  );
  const routes = hosts.flatMap((from) =>
    layout.cards.flatMap(({ host }) =>
      host === from ? [] : (['fetch', 'control'] as const).flatMap((kind) => routeOf(layout, from, host, kind) ?? []),
    ),
  );
  return routes.map(({ track, tag, tagBounds }, id) => {
    const at = pointAlong(track, scattered(id, seed) * track.length);
    return { id, at, tag, bounds: tagBounds, width: 24 + ((id * 13) % 90), weight: id % 5, before: undefined };
  });
}

describe('100 random clusters at six sizes', () => {
  test('no boxes overlap or are clipped', () => {
    const fault = faultOnRandomClusters((layout) => {
      const boxes = boxesOf(layout);
      for (const box of boxes) expectWithin(box, { x: 0, y: 0, width: layout.width, height: layout.height });
      expectApart(boxes);
    });
    expect(fault).toBeNull();
  });

  test('no route crosses a box', () => {
    const fault = faultOnRandomClusters((layout) => {
      if (layout.traffic === 'matrix') return;
      const solid = boxesOf(layout).filter((box) => box !== layout.legend);
      const clients = [...layout.left.boxes, ...layout.right.boxes, ...layout.admins];
      const hosts = [...layout.cards, ...clients.slice(0, 3), ...clients.slice(-3), ...layout.servers].map(
        (box) => box.host,
      );
      for (const from of hosts)
        for (const card of layout.cards)
          for (const kind of ['fetch', 'control'] as const) {
            if (from === card.host) continue;
            for (const point of routeOf(layout, from, card.host, kind)?.track.points ?? [])
              if (
                solid.some(
                  (box) =>
                    point.x > box.x + 1 &&
                    point.x < rightOf(box) - 1 &&
                    point.y > box.y + 1 &&
                    point.y < bottomOf(box) - 1,
                )
              )
                throw new Error(`${from} to ${card.host} at ${point.x}, ${point.y}`);
          }
    });
    expect(fault).toBeNull();
  });

  test('every replica has its own mark within its card', () => {
    const fault = faultOnRandomClusters((layout, input) => {
      const { card } = layout;
      const tanks = card.slots.map((slot) => ({ x: slot.x, y: slot.top, width: slot.width, height: slot.height }));
      for (const tank of tanks) expectWithin(tank, { x: 3, y: 30, width: card.width - 6, height: card.height - 33 });
      expectApart(tanks, 0.01);
      if (card.field === null) return;
      for (const { brokerId } of layout.cards) {
        const places = gridCells(card.field, { brokerId, partitions: input.partitions });
        const own = input.partitions.filter((row) => row.replicas.includes(brokerId));
        if (places.length !== own.length) throw new Error(`${places.length} marks for ${own.length} replicas`);
        for (const place of places) expectWithin(place, card.field);
        expectApart([...tanks, ...places], 0.01);
      }
      expectWithin(card.field, { x: 0, y: 0, width: card.width, height: card.height });
    });
    expect(fault).toBeNull();
  });

  test("a replica's high watermark and newest record stay in its tank at any lag", () => {
    let count = 0;
    const fault = faultOnRandomClusters(({ card: { slots, rows } }, input) => {
      if (slots.length === 0) return;
      for (let i = 0; i < 20; i++, count++) {
        const end = input.partitions.length * (1 + i * i);
        const water = Math.round(end * scattered(i, end));
        const logEndOffset = i % 2 === 0 ? end : Math.round(end * scattered(3 * i, end));
        const highWatermark = Math.min(logEndOffset, Math.round(water * (i % 3 === 0 ? scattered(7 * i, end) : 1)));
        const window = ownWindow(tankWindow(end, rows, water), { logStartOffset: 0, highWatermark, logEndOffset });
        for (const offset of [highWatermark, logEndOffset]) {
          const row = levelOf(window, offset) - window.base;
          if (row > rows || (row < 0 && offset > 0))
            throw new Error(`offset ${offset} stands in row ${row} of ${rows}`);
        }
      }
    });
    expect(fault).toBeNull();
    expect(count).toBeGreaterThan(500);
  });

  test("a tank's tags never overlap each other or its name", () => {
    const fault = faultOnRandomClusters(({ card }, input) => {
      const end = input.partitions.length;
      for (const slot of card.slots.filter(({ form }) => form === 'focus'))
        for (const water of [0, Math.floor(end / 2), end - 1, end]) {
          const tags = [end, water, water, 0, end].map((at) => ({ at }));
          const placed = placeTankTags(tags, tankWindow(end, card.rows, water), slot);
          const texts = placed.map(({ y }) => ({ x: 0, y: y - 6, width: 1, height: 12 }));
          for (const text of texts) expectWithin(text, { x: 0, y: slot.top, width: 1, height: slot.height });
          expectApart(
            texts.map((text) => ({ ...text, height: TANK_TAG_HEIGHT })),
            0.01,
          );
        }
    });
    expect(fault).toBeNull();
  });

  test('packet tags cover no text, cut link label or other tag', () => {
    let count = 0;
    const fault = faultOnRandomClusters((layout, input) => {
      if (layout.traffic === 'matrix') return;
      const texts = cutLabels(layout, (a, b) => [a, b].includes('b3'), roughMeasure);
      const tags = placeTags(packetsOn(layout, input.partitions.length), { texts }).map(({ rect }) => rect);
      count += tags.length;
      for (const tag of tags) expectWithin(tag, { x: 0, y: 0, width: layout.width, height: layout.height });
      expectApart([...tags, ...texts]);
      // The edge of a box contains no text.
      for (const tag of tags)
        if (boxesOf(layout).some((box) => overlaps(tag, box, 7)))
          throw new Error(`${JSON.stringify(tag)} covers a box`);
    });
    expect(fault).toBeNull();
    expect(count).toBeGreaterThan(500);
  });

  test('timeline labels stay apart, in bounds and above their markers', () => {
    const fault = faultOnRandomClusters(({ width }, input) => {
      const wishes = input.consumers.map((_, i) => ({
        x: scattered(i, input.partitions.length) * width,
        width: 30 + ((i * 37) % 110),
        weight: 3 + (i % 8),
        canShift: i % 2 === 1,
      }));
      const labels = placeMarkLabels(wishes, 0, width).flatMap((spot, i) => {
        const preferred = wishes[i];
        if (spot === null || preferred === undefined) return [];
        if (preferred.x < spot.x - 7 || preferred.x > spot.x + preferred.width + 7)
          throw new Error(`the label of ${preferred.x} stands at ${spot.x}`);
        return [textRect({ x: spot.x, width: preferred.width }, 10)];
      });
      for (const label of labels) expectWithin(label, { x: 0, y: 0, width, height: 20 });
      expectApart(labels, -4);
    });
    expect(fault).toBeNull();
  });

  test('texts on a dense card overlap neither each other nor a mark', () => {
    const fault = faultOnRandomClusters((layout, input) => {
      const { card } = layout;
      const { field } = card;
      if (field === null) return;
      for (const { brokerId } of layout.cards) {
        const places = gridCells(field, { brokerId, partitions: input.partitions });
        const texts: Rect[] = [];
        if (card.density === 'dense') {
          const head = placeCardHeader(
            { name: `Broker ${brokerId}`, brokerId, word: 'catching up', hasMark: brokerId === 2, width: card.width },
            roughMeasure,
          );
          texts.push(
            textRect(head.title, 21, 13),
            ...(head.word === null ? [] : [textRect(head.word, 21)]),
            textRect({ x: 10, width: card.width - 20 }, 38),
          );
        }
        for (const block of field.blocks) {
          if (block.nameY === null) continue;
          const own = places.filter((place) => place.block === block);
          const chosen = own.find((place) => place.key === input.focus);
          const at = chosen === undefined ? null : { key: chosen.key, at: chosen.x };
          const head = placeBlockHeader(
            { topic: block.topics[0] ?? '', count: own.length, x: block.x, width: block.width, chosen: at },
            roughMeasure,
          );
          for (const label of [head.name, head.count, head.chosen])
            if (label !== null) texts.push(textRect(label, block.nameY));
        }
        for (const text of texts) expectWithin(text, { x: 0, y: 0, width: card.width, height: card.height });
        expectApart(texts);
        const marks = places.map((place) =>
          field.form === 'cells' ? place : { ...place, y: place.y - GRID_CAP + 1, height: place.height + GRID_CAP - 1 },
        );
        for (const text of texts)
          if (marks.some((mark) => overlaps(text, mark, 0.01)))
            throw new Error(`${JSON.stringify(text)} covers a mark`);
      }
    });
    expect(fault).toBeNull();
  });
});
