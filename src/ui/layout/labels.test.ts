import { describe, expect, test } from 'vitest';
import { overlaps } from './geometry.ts';
import { spreadAlong, spreadOver } from './spread.ts';
import { placeTags, type TagRequest } from './tag-placement.ts';
import { epochAt, levelOf, offsetInRow, ownWindow, centreLabels, spreadLabels, tankWindow } from './tank-window.ts';
import { fitName, fitText, roughMeasure } from './text-measure.ts';
import { clockText, separatorsOf, placeMarkLabels, ticksOf, timeWindow } from './timeline-layout.ts';

describe('packet tags', () => {
  const space = { x: 0, y: 91, width: 400, height: 18 };
  const preferred = (id: number, x: number, change: Partial<TagRequest> = {}): TagRequest => ({
    id,
    at: { x, y: 100 },
    width: 60,
    tag: 'beside',
    bounds: space,
    weight: 1,
    before: undefined,
    ...change,
  });

  test('prefers the right side, then the left, and otherwise omits the tag', () => {
    const placed = placeTags([preferred(1, 100), preferred(2, 150)]);
    expect(placed.map((tag) => [tag.id, tag.place])).toEqual([
      [1, 'left'],
      [2, 'right'],
    ]);
    expect(placeTags([preferred(1, 395), preferred(2, 360), preferred(3, 375)]).length).toBeLessThan(3);
  });

  test('never covers another tag or packet', () => {
    for (let seed = 1; seed < 40; seed++) {
      const wishes = Array.from({ length: 9 }, (_, i) =>
        preferred(i, (i * 53 * seed + seed * 17) % 400, { weight: i % 4 }),
      );
      const placed = placeTags(wishes);
      placed.forEach((tag, i) => {
        for (const other of placed.slice(i + 1)) expect(overlaps(tag.rect, other.rect)).toBe(false);
        for (const packet of wishes)
          if (packet.id !== tag.id)
            expect(overlaps(tag.rect, { x: packet.at.x - 6, y: packet.at.y - 6, width: 12, height: 12 })).toBe(false);
      });
    }
  });

  test('keeps a tag on its previous side while that is free', () => {
    expect(placeTags([preferred(1, 200, { before: 'left' })])[0]?.place).toBe('left');
    expect(placeTags([preferred(1, 30, { before: 'left' })])[0]?.place).toBe('right');
  });

  test('places a gutter tag above and clear of the cards, centres a wider one and omits one that is too wide', () => {
    const gutter = { x: 100, y: 70, width: 64, height: 18 };
    const leftOf = (x: number, width: number): number | undefined =>
      placeTags([preferred(1, x, { tag: 'above', bounds: gutter, width })])[0]?.rect.x;
    expect([leftOf(108, 30), leftOf(132, 30), leftOf(156, 30)]).toEqual([107, 117, 127]);
    expect([leftOf(108, 60), leftOf(156, 60)]).toEqual([102, 102]);
    expect(placeTags([preferred(1, 120, { tag: 'above', bounds: gutter, width: 80 })])).toEqual([]);
  });

  test('omits the tag once its packet leaves the lane', () => {
    expect(placeTags([preferred(1, 100, { at: { x: 100, y: 140 } })])).toEqual([]);
  });
});

describe('tank layout', () => {
  test('shows all records while they fit, then scrolls in steps', () => {
    expect(tankWindow(5, 20, 5)).toEqual({ base: 0, rows: 20, fold: null });
    expect(tankWindow(18, 20, 14)).toEqual({ base: 0, rows: 20, fold: null });
    expect([15, 16, 17, 18, 19].map((end) => tankWindow(end, 20, end).base)).toEqual([4, 4, 4, 4, 8]);
  });

  test("keeps the leader's and follower's high watermarks within a quarter of the height", () => {
    const surfaces = new Set<number>();
    for (let logEndOffset = 14; logEndOffset < 60; logEndOffset++)
      for (let water = 14; water <= logEndOffset; water++)
        for (let highWatermark = 14; highWatermark <= water; highWatermark++) {
          const shared = tankWindow(logEndOffset, 20, water);
          const own = ownWindow(shared, { logStartOffset: 0, highWatermark, logEndOffset });
          surfaces.add(levelOf(own, highWatermark) - own.base);
          if (levelOf(own, logEndOffset) - own.base !== levelOf(shared, logEndOffset) - shared.base)
            throw new Error('expected equal ends at equal heights');
        }
    expect([Math.min(...surfaces), Math.max(...surfaces)]).toEqual([9, 14]);
  });

  test('collapses uncommitted records after a burst, keeping the high watermark and newest record visible', () => {
    expect(tankWindow(356, 17, 315)).toEqual({ base: 307, rows: 17, fold: { first: 316, end: 352 } });
    const faults: string[] = [];
    for (let rows = 3; rows <= 24; rows++)
      for (let end = 1; end < 70; end++)
        for (let water = 1; water <= end; water++) {
          const window = tankWindow(end, rows, water);
          const newest = levelOf(window, end) - window.base;
          const isFoldRight =
            window.fold === null ||
            (window.fold.first >= water && window.fold.end <= end && window.fold.end - window.fold.first > 1);
          const isNamed = [end - 1, null].includes(offsetInRow(window, newest - 1));
          if (water <= window.base || newest >= rows || !isFoldRight || !isNamed)
            faults.push(`${rows} rows, water ${water}, end ${end}`);
        }
    expect(faults).toEqual([]);
  });

  test('keeps only one row free in a short tank', () => {
    expect([6, 7, 20].map((end) => tankWindow(end, 7, end - 1).base)).toEqual([0, 1, 14]);
  });

  test("finds a record's epoch from the last span that starts at or before it", () => {
    const spans = [
      { epoch: 1, startOffset: 0 },
      { epoch: 4, startOffset: 7 },
    ];
    expect([0, 6, 7, 100].map((offset) => epochAt(spans, offset))).toEqual([1, 1, 4, 4]);
    expect(epochAt([], 3)).toBe(0);
  });

  test('spreads labels apart above the lower bound', () => {
    expect(spreadLabels([10, 12, 50], 16)).toEqual([10, 26, 50]);
    expect(spreadLabels([90, 95, 99], 16, 100)).toEqual([68, 84, 100]);
  });

  test('centres tags around their level within the tank', () => {
    const bounds = { apart: 16, highest: 10, lowest: 100 };
    expect(centreLabels([50, 50, 50], bounds)).toEqual([34, 50, 66]);
    expect(centreLabels([50, 56, 90], bounds)).toEqual([45, 61, 90]);
    expect(centreLabels([50, 60, 62, 64], bounds)).toEqual([35, 51, 67, 83]);
    expect(centreLabels([12, 12], bounds)).toEqual([10, 26]);
    expect(centreLabels([99, 100, 100], bounds)).toEqual([68, 84, 100]);
  });

  test("keeps a topic's name above its own tanks, untruncated if they are wide", () => {
    const things = [
      { x: 8, width: 94, textWidth: 56 },
      ...[114, 137, 160, 183].map((x) => ({ x, width: 15, textWidth: 60 })),
    ];
    const places = spreadOver(things, { from: 3, to: 203, gap: 4 });
    expect(places[0]?.width).toBe(56);
    let edge = 3;
    things.forEach((thing, i) => {
      const { centre = 0, width = 0 } = places[i] ?? {};
      expect(Math.abs(centre - thing.x - thing.width / 2)).toBeLessThanOrEqual(thing.width / 2);
      expect(width).toBeGreaterThan(20);
      expect(centre - width / 2).toBeGreaterThanOrEqual(edge);
      edge = centre + width / 2 + 4;
    });
  });

  test('shifts labels in a row and narrows them only if necessary', () => {
    const free = spreadAlong(
      [
        { centre: 20, width: 30 },
        { centre: 30, width: 30 },
      ],
      { from: 0, to: 100, gap: 4 },
    );
    expect(free.map((item) => item.width)).toEqual([30, 30]);
    expect((free[1]?.centre ?? 0) - (free[0]?.centre ?? 0)).toBeGreaterThanOrEqual(34);
    const tight = spreadAlong(
      [
        { centre: 20, width: 80 },
        { centre: 30, width: 40 },
      ],
      { from: 0, to: 64, gap: 4 },
    );
    expect(tight.map((item) => item.width)).toEqual([40, 20]);
    expect((tight[0]?.centre ?? 0) - 20).toBeGreaterThanOrEqual(-0.01);
    expect((tight[1]?.centre ?? 0) + 10).toBeLessThanOrEqual(64.01);
  });
});

describe('text fitting', () => {
  const space = { width: 60, measure: roughMeasure };

  test('keeps the distinguishing suffix of a truncated name', () => {
    const narrow = { width: 70, measure: roughMeasure };
    const cut = fitName('cooperative-12', { size: 12 }, narrow);
    expect(cut).toMatch(/^coop.*…-12$/);
    expect(roughMeasure(cut, { size: 12 })).toBeLessThanOrEqual(narrow.width);
    expect(fitName('c-12', { size: 12 }, narrow)).toBe('c-12');
    expect(fitName('producer-all', { size: 12 }, narrow)).toMatch(/…-all$/);
  });

  test('truncates with an ellipsis at a character boundary', () => {
    expect(fitText('short', { size: 12 }, space)).toBe('short');
    const cut = fitText('a rather long sentence', { size: 12 }, space);
    expect(cut.endsWith('…')).toBe(true);
    expect(roughMeasure(cut, { size: 12 })).toBeLessThanOrEqual(60);
    expect(fitText('브로커가 리더라고 믿음', { size: 12 }, space)).toMatch(/^브로커/);
    expect(fitText('wide', { size: 12 }, { width: 2, measure: roughMeasure })).toBe('…');
  });
});

describe('timeline layout', () => {
  test('shows the start of the run and later its end, always including the current time', () => {
    const span = 40_000_000;
    expect(timeWindow({ nowUs: 0, headUs: 0, spanUs: span })).toEqual({ fromUs: 0, toUs: span });
    for (let nowUs = 0; nowUs < 400_000_000; nowUs += 1_700_000) {
      const window = timeWindow({ nowUs, headUs: nowUs, spanUs: span });
      expect(window.toUs - window.fromUs).toBe(span);
      expect(nowUs).toBeGreaterThanOrEqual(window.fromUs);
      expect(nowUs).toBeLessThanOrEqual(window.toUs - span / 8 + 1);
    }
  });

  test('keeps a past time in view and moves rarely for small steps', () => {
    const spanUs = 40_000_000;
    const headUs = 3_600_000_000;
    let moved = 0;
    let fromUs = -1;
    for (let nowUs = 0; nowUs <= headUs; nowUs += 250_000) {
      const window = timeWindow({ nowUs, headUs, spanUs });
      expect(window.toUs - window.fromUs).toBe(spanUs);
      expect(nowUs >= window.fromUs && nowUs <= window.toUs).toBe(true);
      if (window.fromUs !== fromUs) moved++;
      ({ fromUs } = window);
    }
    expect(moved).toBeLessThan((headUs / spanUs) * 2 + 2);
  });

  test('places ticks at round times and labels every fifth', () => {
    const ticks = ticksOf({ fromUs: 0, toUs: 40_000_000 }, 0, 1200);
    expect(ticks.filter((tick) => tick.label !== null).map((tick) => tick.label)).toEqual([
      '00:00',
      '00:05',
      '00:10',
      '00:15',
      '00:20',
      '00:25',
      '00:30',
      '00:35',
      '00:40',
    ]);
    expect(ticks[1]?.x).toBeCloseTo(30);
  });

  test('keeps the more important of two overlapping labels', () => {
    const spots = placeMarkLabels(
      [
        { x: 100, width: 60, weight: 1 },
        { x: 120, width: 60, weight: 5 },
        { x: 5, width: 60, weight: 1 },
      ],
      0,
      500,
    );
    expect(spots[0]).toBeNull();
    expect(spots[1]).toEqual({ x: 90 });
    expect(spots[2]).toEqual({ x: 0 });
  });

  test.each([
    [24_310_000, 'millis', '00:24.310'],
    [61_000_000, 'seconds', '01:01'],
    [3_723_450_000, 'tenths', '1:02:03.4'],
  ] as const)('%i us as %s is %s', (atUs, detail, text) => {
    expect(clockText(atUs, detail)).toBe(text);
  });
});

test('shifts a movable label aside as long as it still covers its marker', () => {
  const beside = (x: number) =>
    placeMarkLabels(
      [
        { x, width: 50, weight: 10, canShift: true },
        { x: 225, width: 44, weight: 10 },
      ],
      0,
      600,
    )[0];
  expect(beside(200)).toEqual({ x: 143 });
  expect(beside(215)).toBeNull();
});

test('adds a separator only between labels that are too close', () => {
  const preferred = [100, 162, 300].map((x) => ({ x, width: 50, weight: 1 }));
  expect(separatorsOf(preferred, placeMarkLabels(preferred, 0, 600))).toEqual([131]);
});
