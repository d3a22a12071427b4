// @vitest-environment happy-dom
import { beforeEach, expect, test, vi } from 'vitest';
import { fixtureMessages } from '../../playground/session/fixture-messages.ts';
import { FIXTURE_NOW_US } from '../../playground/session/fixture-view.ts';
import { pointAlong, trackThrough } from '../layout/track.ts';
import type { DrawnPacket } from './packet-painter.ts';
import { spritesOf } from './packet-sprites.ts';
import { SpritePool } from './sprites.ts';

const STAGE = { x: 0, y: 0, width: 800, height: 600 };
const DARK = { produce: 'orange', fetch: 'cyan', control: 'violet', dead: 'grey', ground: 'black', tag: 'navy' };
/** To the right for 300 pixels, then down. */
const TRACK = trackThrough([
  { x: 0, y: 100 },
  { x: 300, y: 100 },
  { x: 300, y: 500 },
]);

/** Each packet that is painted is filled once. */
const fill = vi.fn<() => void>();

beforeEach(() => {
  const context = new Proxy({}, { get: (_, name) => (name === 'fill' ? fill : () => undefined), set: () => true });
  vi.spyOn(HTMLCanvasElement.prototype, 'getContext').mockReturnValue(context as never);
});

function packet(id: number, along: number): DrawnPacket {
  const [message] = fixtureMessages('failover', FIXTURE_NOW_US, FIXTURE_NOW_US);
  if (message === undefined) throw new Error('expected a message');
  return { message: { ...message, id }, route: { track: TRACK, tag: 'none', tagRoom: STAGE }, text: '', along, at: pointAlong(TRACK, along) };
}

/** Shows a frame, and says how many packets were painted for it and where the canvases stand. */
function newLayer() {
  const layer = document.createElement('div');
  const pool = new SpritePool(layer);
  return (packets: readonly DrawnPacket[], colors = DARK) => {
    fill.mockClear();
    pool.show(spritesOf({ packets, tags: [], colors, still: false }, STAGE).packets);
    return { painted: fill.mock.calls.length, places: Array.from(layer.querySelectorAll('canvas'), ({ style }) => style.transform) };
  };
}

test('[R11] on a straight way a packet is only moved; around a corner, or in another theme, it is painted again', () => {
  const show = newLayer();
  expect(show([packet(1, 100)])).toEqual({ painted: 1, places: ['translate(52px, 52px)'] });
  expect(show([packet(1, 130.2)])).toEqual({ painted: 0, places: ['translate(82px, 52px)'] });
  expect(show([packet(1, 310)]).painted).toBe(1);
  expect(show([packet(1, 310)], { ...DARK, ground: 'white' }).painted).toBe(1);
});

test('[R11] a packet that has arrived is out of sight and leaves its canvas to the next; very many share one', () => {
  const show = newLayer();
  show([packet(1, 100), packet(2, 200)]);
  expect(show([packet(2, 200)]).places).toEqual(['translate(-100%, -100%)', 'translate(152px, 52px)']);
  expect(show([packet(2, 200), packet(3, 48)]).places).toEqual(['translate(0px, 52px)', 'translate(152px, 52px)']);
  const many = Array.from({ length: 300 }, (_, i) => packet(i, i));
  expect(show(many)).toEqual({ painted: 300, places: ['translate(0px, 0px)', 'translate(-100%, -100%)'] });
});
