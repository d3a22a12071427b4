// @vitest-environment dom
import { beforeEach, expect, test, vi } from 'vitest';
import { fixtureMessages } from '../../../testing/fixtures/fixture-messages.ts';
import { FIXTURE_NOW_US } from '../../../testing/fixtures/fixture-view.ts';
import { pointAlong, trackThrough } from '../../layout/track.ts';
import type { DrawnPacket } from './packet-painter.ts';
import { PacketSurface } from './packet-sprites.ts';

const STAGE = { x: 0, y: 0, width: 800, height: 600 };
const DARK = { produce: 'orange', fetch: 'cyan', control: 'violet', dead: 'grey', ground: 'black', tag: 'navy' };
/** The route goes right for 300 pixels, then down. */
const TRACK = trackThrough([
  { x: 0, y: 100 },
  { x: 300, y: 100 },
  { x: 300, y: 500 },
]);

/** `fill` is called once per packet painted on a canvas. */
const fill = vi.fn<() => void>();

beforeEach(() => {
  const context = new Proxy({}, { get: (_, name) => (name === 'fill' ? fill : () => undefined), set: () => true });
  vi.spyOn(HTMLCanvasElement.prototype, 'getContext').mockReturnValue(context as never);
});

function packet(id: number, along: number): DrawnPacket {
  const [message] = fixtureMessages('failover', FIXTURE_NOW_US, FIXTURE_NOW_US);
  if (message === undefined) throw new Error('expected a message');
  return {
    message: { ...message, id },
    route: { track: TRACK, tag: 'none', tagBounds: STAGE },
    text: '',
    along,
    at: pointAlong(TRACK, along),
  };
}

/**
 * Returns a function that shows a frame and reports the positions and contents of visible sprites, and the number of
 * packets painted on a canvas.
 */
function newLayer() {
  const layer = document.createElement('div');
  const surface = new PacketSurface({ packets: layer, tags: document.createElement('div') });
  return (packets: readonly DrawnPacket[], colors = DARK) => {
    fill.mockClear();
    surface.show({ packets, tags: [], colors, still: false }, STAGE);
    const shown = Array.from(layer.querySelectorAll('svg')).filter((svg) => svg.querySelector('path') !== null);
    return {
      places: shown.map(({ style }) => style.transform),
      drawn: shown.map((svg) =>
        Array.from(svg.querySelectorAll('path'), ({ attributes }) =>
          Object.fromEntries(Array.from(attributes, (one) => [one.name, one.value])),
        ),
      ),
      inSvg: layer.querySelectorAll('path:not([fill=none])').length,
      onCanvas: fill.mock.calls.length,
      elements: Array.from(layer.children, ({ localName }) => localName),
    };
  };
}

test('only translates a packet on a straight route, and redraws it at a corner or on a theme change', () => {
  const show = newLayer();
  const first = show([packet(1, 100)]);
  expect(first.places).toEqual(['translate(52px, 52px)']);
  expect(show([packet(1, 130.2)])).toEqual({ ...first, places: ['translate(82px, 52px)'] });
  const turned = show([packet(1, 310)]);
  expect(turned.drawn).not.toEqual(first.drawn);
  expect(turned).toEqual(newLayer()([packet(1, 310)]));
  expect(show([packet(1, 310)], { ...DARK, ground: 'white' }).drawn).not.toEqual(turned.drawn);
});

test('removes an arrived packet and clears its sprite before reuse', () => {
  const show = newLayer();
  show([packet(1, 100), packet(2, 200)]);
  expect(show([packet(2, 200)]).places).toEqual(['translate(152px, 52px)']);
  expect(show([packet(2, 200), packet(3, 48)])).toMatchObject({
    places: ['translate(0px, 52px)', 'translate(152px, 52px)'],
    elements: ['svg', 'svg'],
  });
  const held = { ...packet(4, 90), message: { ...packet(4, 90).message, held: true } };
  expect(show([held]).drawn).toEqual(newLayer()([held]).drawn);
});

test('uses SVG for up to 300 marks, switches to a canvas above that, and switches back', () => {
  const show = newLayer();
  const many = (length: number): DrawnPacket[] => Array.from({ length }, (_, i) => packet(i, i));
  const max = show(many(33));
  expect(max).toMatchObject({ inSvg: 33, onCanvas: 0 });
  expect(max.drawn.flat().length).toBeLessThanOrEqual(300);
  expect(show(many(34))).toMatchObject({ inSvg: 0, onCanvas: 34 });
  expect(show(many(300))).toMatchObject({ inSvg: 0, onCanvas: 300 });
  const few = show(many(2));
  expect(few).toMatchObject({ inSvg: 2, onCanvas: 0 });
  expect(few.elements).not.toContain('canvas');
});
