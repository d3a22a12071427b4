// @vitest-environment happy-dom
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { fixtureView } from '../../playground/session/fixture-view.ts';
import { tankWindow } from '../layout/tank-window.ts';
import { seamPath } from './shapes.ts';
import { Tank } from './Tank.tsx';

const ROW_HEIGHT = 100;

test.each([
  [0, 0],
  [1, 14],
  [40, 14],
  [41, ROW_HEIGHT],
])('the line of records 0–40 is under water only when all are committed: high watermark %i', (highWatermark, depth) => {
  const first = fixtureView('failover', 0).brokers[1]?.replicas[0];
  if (first === undefined) throw new Error('expected a replica');
  const replica = { ...first, highWatermark, lastStableOffset: highWatermark, logEndOffset: 44 };
  document.body.innerHTML = renderToStaticMarkup(
    <svg>
      <Tank replica={replica} look="leader" isDead={false} window={{ base: 40, rows: 6, fold: null }} x={0} y={0} width={40} height={6 * ROW_HEIGHT} numbered />
    </svg>,
  );
  expect(document.body.textContent).toContain('0–40');
  expect(Number(document.querySelector('rect[fill="var(--water-2)"]')?.getAttribute('height') ?? 0)).toBeCloseTo(depth);
});

test('a folded tank counts what it leaves out, between the first dry record and the newest', () => {
  const first = fixtureView('failover', 0).brokers[1]?.replicas[0];
  if (first === undefined) throw new Error('expected a replica');
  const replica = { ...first, highWatermark: 22, lastStableOffset: 22, logEndOffset: 41 };
  document.body.innerHTML = renderToStaticMarkup(
    <svg>
      <Tank replica={replica} look="leader" isDead={false} window={tankWindow(41, 7, 22)} x={0} y={0} width={40} height={100} numbered />
    </svg>,
  );
  expect([...document.querySelectorAll('text')].map((text) => text.textContent)).toEqual(['21', '22', '+16', '39', '40', '0–20']);
});

test('a seam is drawn under the first record of each segment that is in sight', () => {
  const first = fixtureView('failover', 0).brokers[1]?.replicas[0];
  if (first === undefined) throw new Error('expected a replica');
  const replica = { ...first, highWatermark: 44, lastStableOffset: 44, logEndOffset: 44, rolledAt: [20, 42] };
  document.body.innerHTML = renderToStaticMarkup(
    <svg>
      <Tank replica={replica} look="leader" isDead={false} window={{ base: 40, rows: 6, fold: null }} x={0} y={0} width={40} height={6 * ROW_HEIGHT} numbered />
    </svg>,
  );
  expect(document.querySelector('.seams')?.getAttribute('d')).toBe(seamPath(-42 * ROW_HEIGHT, 40));
});
