// @vitest-environment happy-dom
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { fixtureView } from '../../playground/session/fixture-view.ts';
import { Tank } from './Tank.tsx';

const ROW_HEIGHT = 100;

test.each([
  [0, 0],
  [1, 22],
  [40, 22],
  [41, ROW_HEIGHT],
])('the line of records 0–40 is under water only when all are committed: high watermark %i', (highWatermark, depth) => {
  const first = fixtureView('failover', 0).brokers[1]?.replicas[0];
  if (first === undefined) throw new Error('expected a replica');
  const replica = { ...first, highWatermark, lastStableOffset: highWatermark, logEndOffset: 44 };
  document.body.innerHTML = renderToStaticMarkup(
    <svg>
      <Tank replica={replica} look="leader" isDead={false} window={{ base: 40, rows: 6 }} x={0} y={0} width={40} height={6 * ROW_HEIGHT} numbered />
    </svg>,
  );
  expect(document.body.textContent).toContain('0–40');
  expect(Number(document.querySelector('rect[fill="var(--water-2)"]')?.getAttribute('height') ?? 0)).toBeCloseTo(depth);
});
