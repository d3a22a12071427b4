import { expect, test } from 'vitest';
import type { CanvasDrawingContext } from './canvas-region.ts';
import type { GridMark } from './grid-marks.ts';
import { GRID_TOKENS, type GridColors } from './grid-painter.ts';
import { IncrementalGridPainter, type GridPaintData } from './incremental-grid-painter.ts';

const STAGE = { x: 0, y: 0, width: 800, height: 600 };
const bar = (at: number, full = 0): GridMark => ({
  key: `t-${at}`,
  x: 10 * at,
  y: 10,
  width: 4,
  height: 32,
  appearance: 'isr',
  isDead: false,
  wet: 0,
  full,
});
const PICTURE: GridPaintData = {
  cards: [
    {
      brokerId: 1,
      form: 'bars',
      marks: [0, 1, 2, 3, 4, 5].map((at) => bar(at)),
      chosen: undefined,
      frame: { x: 0, y: 0, scale: 1 },
      box: STAGE,
    },
  ],
  colors: Object.fromEntries(GRID_TOKENS.map((name) => [name, name])) as GridColors,
  ratio: 1,
};

/** A painted canvas. `paintedAt` returns where bars were painted since it was last called. */
function painted() {
  const places = new Set<number>();
  const context = new Proxy(
    {},
    { get: (_, name) => (name === 'fillRect' ? (x: number) => places.add(x) : () => undefined), set: () => true },
  );
  const canvas = new IncrementalGridPainter(context as CanvasDrawingContext, PICTURE);
  const paintedAt = (): number[] => {
    const all = [...places];
    places.clear();
    return all;
  };
  expect(paintedAt()).toEqual([0, 10, 20, 30, 40, 50]);
  return { canvas, paintedAt };
}

test('repaints a whole card with its current marks when it is new or many of them changed', () => {
  const { canvas, paintedAt } = painted();
  canvas.change({ brokerId: 1, marks: [{ ...bar(0), x: 1 }] });
  expect(paintedAt()).toEqual([1]);
  canvas.change({ brokerId: 1, marks: [bar(4, 1), bar(5, 1)] });
  expect(paintedAt()).toEqual([1, 10, 20, 30, 40, 50]);
  for (const card of PICTURE.cards) canvas.change({ card: { ...card, marks: [bar(7), bar(8)] } });
  expect(paintedAt()).toEqual([70, 80]);
  canvas.change({ brokerId: 1, marks: [bar(8, 1)] });
  expect(paintedAt()).toEqual([70, 80]);
});
