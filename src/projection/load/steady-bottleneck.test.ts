import { expect, test } from 'vitest';
import type { Bottleneck } from '../load-view.ts';
import type { LoadMeasurement } from './measure-load.ts';
import { NO_BOTTLENECK, steadied } from './steady-bottleneck.ts';

const found = (limit: Bottleneck['limit'], more: Partial<Bottleneck> = {}): Bottleneck => ({
  limit,
  hosts: ['b1'],
  client: 'p',
  tiedWith: [],
  ...more,
});
const [disk, out] = [found('disk'), found('networkOut')];

function outgoing(...uses: number[]): LoadMeasurement {
  const gauges = uses.map((use, i) => ({ resource: 'networkOut', host: `b${i + 1}`, use }) as const);
  return { gauges, brokers: [], producers: [], consumers: [] };
}

function shownAfter(measured: readonly (Bottleneck | null)[], load = outgoing(0.9)): Bottleneck | null {
  return measured.reduce((steady, one) => steadied(steady, one, load), NO_BOTTLENECK).shown;
}

test.each([
  ['two seconds change nothing', [out, out], null],
  ['three steady seconds show a bottleneck', [out, out, out], out],
  ['three seconds that differ change nothing', [out, disk, out], null],
  ['an agreeing second restarts the count', [out, out, out, null, null, out, null, null], out],
  ['three seconds without one remove it', [out, out, out, null, null, null], null],
  ['two that keep taking turns do not hide each other for ever', [out, disk, out, disk, out, disk, out, disk], disk],
])('%s', (_name, measured, shown) => {
  expect(shownAfter(measured)).toEqual(shown);
});

test('a card’s other side takes over only once the shown one is no longer nearly full', () => {
  const tied = found('networkIn', { tiedWith: ['networkOut'] });
  const alone = found('networkIn');
  expect(shownAfter([out, out, out, tied, tied, tied])?.limit).toBe('networkOut');
  expect(shownAfter([out, out, out, alone, alone, alone])?.limit).toBe('networkIn');
});

test('a broker stays in the outline while it is nearly full', () => {
  const both = found('networkOut', { hosts: ['b1', 'b2'] });
  expect(shownAfter([both, both, both, out], outgoing(0.9, 0.75))?.hosts).toEqual(['b1', 'b2']);
  expect(shownAfter([both, both, both, out], outgoing(0.9, 0.5))?.hosts).toEqual(['b1']);
});
