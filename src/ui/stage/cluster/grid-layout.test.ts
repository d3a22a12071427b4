import { expect, test } from 'vitest';
import { createPrng, oneIn, pick } from '../../../simulation/prng.ts';
import { bottomOf, rightOf } from '../../layout/geometry.ts';
import { columnsOf, gridFrameOf, wallsOf } from './grid-frame.ts';
import { linePlanOf, placedLinesOf, scrollToShow } from './grid-lines.ts';

const brokersOf = (count: number, zoneCount = 1) =>
  Array.from({ length: count }, (_, i) => ({
    host: `b${i + 1}`,
    brokerId: i + 1,
    rack: zoneCount === 1 ? null : String(Math.floor((i * zoneCount) / count)),
  }));

test('columns and lines stay inside the grid without overlap, and every row can be scrolled into view', () => {
  for (let seed = 0; seed < 500; seed++) {
    const prng = createPrng(seed, 'grid layout');
    const brokers = brokersOf(1 + prng.below(pick(prng, [6, 50])), pick(prng, [1, 1, 3, 50]));
    const size = { width: 320 + prng.below(1600), height: 200 + prng.below(800) };
    const input = {
      size,
      brokers,
      isEmbedded: oneIn(prng, 4),
      nameLength: 8 + prng.below(30),
      hasStrip: true,
      isLoaded: seed % 2 === 1,
      walls: [],
    };
    const frame = gridFrameOf(input);
    const columns = columnsOf(frame, input, prng.below(brokers.length - frame.columnCount + 1));
    expect(columns.length, `seed ${seed}`).toBeLessThanOrEqual(12);
    expect(Math.max(...columns.map(({ x, width }) => x + width)), `seed ${seed}`).toBeLessThanOrEqual(frame.statusX);
    expect(frame.statusX, `seed ${seed}`).toBeLessThanOrEqual(rightOf(frame.grid));
    const topics = Array.from({ length: 1 + prng.below(pick(prng, [2, 30])) }, (_, t) => ({
      topic: `t${t}`,
      keys: Array.from({ length: 1 + prng.below(pick(prng, [4, 200])) }, (_key, i) => `t${t}-${i}`),
    }));
    const { topic, keys } = pick(prng, topics);
    const selected = pick(prng, keys);
    const plan = linePlanOf(frame, { topics, selected, folded: [], preferred: topic });
    const scroll = scrollToShow(frame, plan, prng.below(plan.maxScroll + 1), selected);
    const lines = placedLinesOf(frame, plan, scroll);
    expect(scroll, `seed ${seed}`).toBeLessThanOrEqual(plan.maxScroll);
    expect(
      lines.map(({ id }) => id),
      `seed ${seed}`,
    ).toContain(selected);
    for (const [i, { y, height }] of lines.entries())
      expect(y + height, `seed ${seed}`).toBeLessThanOrEqual(lines[i + 1]?.y ?? frame.rowsBottom);
    expect(bottomOf(frame.grid), `seed ${seed}`).toBeLessThan((frame.load?.charts ?? frame.strip).y);
    expect(bottomOf(frame.load?.charts ?? frame.strip), `seed ${seed}`).toBeLessThanOrEqual(frame.height);
  }
});

test.each([
  [1366, 4, 'cards', 'numbers'],
  [960, 4, 'names', 'words'],
  [960, 5, 'names', 'words'],
  [1366, 7, 'menus', 'icons'],
  [390, 3, 'menus', 'icons'],
])('at %i px, %i brokers have their clients as %s and their cells as %s', (width, count, clients, cells) => {
  const input = { size: { width, height: 450 }, isEmbedded: false, nameLength: 10, hasStrip: true, walls: [] };
  expect(gridFrameOf({ ...input, brokers: brokersOf(count) })).toMatchObject({ clients, cells });
});

test.each([
  [3, 450, 'open row row row'],
  [3, 425, 'open row row row'],
  [12, 450, 'open row rest'],
  [6, 700, 'open row row row row row row'],
])('under load, %i partitions on a stage of %i px have the lines %s', (count, height, kinds) => {
  const input = { size: { width: 1366, height }, isEmbedded: false, nameLength: 10, hasStrip: true, walls: [] };
  const frame = gridFrameOf({ ...input, brokers: brokersOf(4), isLoaded: true });
  const topics = [{ topic: 't', keys: Array.from({ length: count }, (_, i) => `t-${i}`) }];
  const plan = linePlanOf(frame, { topics, selected: 't-2', folded: [], preferred: 't' });
  expect([plan.lines.map(({ kind }) => kind).join(' '), plan.maxScroll]).toEqual([kinds, 0]);
});

test('a split has a wall only if each side is in one piece', () => {
  expect(
    wallsOf(brokersOf(4), [
      ['b1', 'b2'],
      ['b3', 'b4'],
    ]),
  ).toEqual([2]);
  expect(
    wallsOf(brokersOf(4), [
      ['b1', 'b3'],
      ['b2', 'b4'],
    ]),
  ).toEqual([]);
});
