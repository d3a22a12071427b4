// @vitest-environment happy-dom
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { FieldCanvas } from './field-canvas.ts';
import type { FieldMark } from './field-marks.ts';
import { FIELD_TOKENS, type FieldColors } from './field-painter.ts';
import type { FieldPicture } from './field-painting.ts';
import type { ToFieldWorker } from './field-worker.ts';

const STAGE = { x: 0, y: 0, width: 800, height: 600 };
const bar = (at: number, full = 0): FieldMark => ({
  key: `t-${at}`,
  x: 10 * at,
  y: 10,
  width: 4,
  height: 32,
  look: 'isr',
  isDead: false,
  wet: 0,
  full,
});
const PICTURE: FieldPicture = {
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
  colors: Object.fromEntries(FIELD_TOKENS.map((name) => [name, name])) as FieldColors,
  ratio: 1,
};
const CHANGES = [{ brokerId: 1, marks: [bar(2, 0.5)] }];

afterEach(() => void vi.unstubAllGlobals());

/** A painted canvas. `paintedAt` tells where bars were painted on the page since it was last asked. */
function painted() {
  const places = new Set<number>();
  const context = new Proxy(
    {},
    { get: (_, name) => (name === 'fillRect' ? (x: number) => places.add(x) : () => undefined), set: () => true },
  );
  const getContext = vi.spyOn(HTMLCanvasElement.prototype, 'getContext').mockReturnValue(context as never);
  const transfer = vi.spyOn(HTMLCanvasElement.prototype, 'transferControlToOffscreen').mockReturnValue({} as never);
  onTestFinished(() => [getContext, transfer].forEach((spy) => spy.mockRestore()));
  const workers: FakeWorker[] = [];
  class FakeWorker {
    readonly told: ToFieldWorker[] = [];
    readonly terminate = vi.fn<() => void>();
    onmessage: (event: { readonly data: number }) => void = () => undefined;
    onerror = (): void => undefined;
    constructor() {
      workers.push(this);
    }
    postMessage(message: ToFieldWorker): void {
      this.told.push(message);
    }
  }
  vi.stubGlobal('Worker', FakeWorker);
  const layer = document.createElement('div');
  const onLost = vi.fn<() => void>();
  const canvas = new FieldCanvas(layer, onLost);
  const paintedAt = (): number[] => {
    const all = [...places];
    places.clear();
    return all;
  };
  canvas.paint(STAGE, PICTURE);
  expect(paintedAt()).toEqual([0, 10, 20, 30, 40, 50]);
  return { canvas, layer, onLost, paintedAt, workers, lend: () => canvas.lend(STAGE, () => PICTURE) };
}

test('the page paints what changes until the Worker shows its canvas, and then leaves it to that', () => {
  const { canvas, layer, paintedAt, workers, lend } = painted();
  lend();
  canvas.change(CHANGES);
  expect(paintedAt()).toEqual([20]);
  const opacities = (): string[] => Array.from(layer.querySelectorAll('canvas'), ({ style }) => style.opacity);
  expect(opacities()).toEqual(['', '0']);
  const lent = layer.lastChild;
  workers[0]?.onmessage({ data: 1 });
  lend();
  canvas.change(CHANGES);
  expect(paintedAt()).toEqual([]);
  expect([...layer.childNodes]).toEqual([lent]);
  expect(opacities()).toEqual(['']);
  expect(workers.map(({ told }) => told)).toMatchObject([
    [{ picture: PICTURE }, { changes: CHANGES }, { changes: CHANGES }],
  ]);
});

test('a stage that moves is painted by the page at once, and a late answer of the Worker does not take that away', () => {
  const { canvas, layer, paintedAt, workers, lend } = painted();
  const own = layer.firstChild;
  lend();
  canvas.paint(STAGE, PICTURE);
  expect(paintedAt()).toHaveLength(6);
  workers[0]?.onmessage({ data: 1 });
  expect([...layer.childNodes]).toEqual([own]);
  lend();
  workers[0]?.onmessage({ data: 1 });
  expect(own?.parentNode).toBe(layer);
  workers[0]?.onmessage({ data: 2 });
  expect(own?.parentNode).toBeNull();
  canvas.remove();
  expect([layer.children.length, workers.length, workers[0]?.terminate.mock.calls.length]).toEqual([0, 1, 1]);
});

test('when the Worker fails the page is asked to paint again, and goes on without one', () => {
  const { canvas, layer, onLost, paintedAt, workers, lend } = painted();
  lend();
  workers[0]?.onmessage({ data: 1 });
  workers[0]?.onerror();
  expect(onLost).toHaveBeenCalledOnce();
  canvas.paint(STAGE, PICTURE);
  paintedAt();
  lend();
  canvas.change(CHANGES);
  expect([paintedAt(), layer.children.length, workers.length]).toEqual([[20], 1, 1]);
});

test('a card is painted whole when many of its marks changed or it is new, each time with what its marks have become', () => {
  const { canvas, paintedAt } = painted();
  canvas.change([{ brokerId: 1, marks: [{ ...bar(0), x: 1 }] }]);
  expect(paintedAt()).toEqual([1]);
  canvas.change([{ brokerId: 1, marks: [bar(4, 1), bar(5, 1)] }]);
  expect(paintedAt()).toEqual([1, 10, 20, 30, 40, 50]);
  canvas.change(PICTURE.cards.map((card) => ({ card: { ...card, marks: [bar(7), bar(8)] } })));
  expect(paintedAt()).toEqual([70, 80]);
  canvas.change([{ brokerId: 1, marks: [bar(8, 1)] }]);
  expect(paintedAt()).toEqual([70, 80]);
});
