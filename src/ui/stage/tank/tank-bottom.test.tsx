// @vitest-environment dom
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { fixtureView } from '../../../testing/fixtures/fixture-view.ts';
import { tankWindow } from '../../layout/tank-window.ts';
import { segmentBoundaryPath } from './shapes.ts';
import { Tank } from './Tank.tsx';

const ROW_HEIGHT = 100;

test.each([
  { highWatermark: 0, logEndOffset: 42, texts: ['41', '0–40'], isWet: false },
  { highWatermark: 41, logEndOffset: 42, texts: ['41', '0–40'], isWet: true },
  { highWatermark: 40, logEndOffset: 43, texts: ['40–41', '42', '0–39'], isWet: true },
  { highWatermark: 11, logEndOffset: 27, texts: ['11–26', '0–10'], isWet: true },
])(
  'splits the records below the visible range at high watermark $highWatermark, with log end $logEndOffset',
  ({ texts, isWet, ...marks }) => {
    const first = fixtureView('failover', 0).brokers[1]?.replicas[0];
    if (first === undefined) throw new Error('expected a replica');
    const replica = { ...first, ...marks, lastStableOffset: marks.highWatermark };
    document.body.innerHTML = renderToStaticMarkup(
      <svg>
        <Tank
          replica={replica}
          appearance="leader"
          isDead={false}
          window={{ base: 40, rows: 6, fold: null }}
          x={0}
          y={0}
          width={40}
          height={6 * ROW_HEIGHT}
          numbered
        />
      </svg>,
    );
    expect([...document.querySelectorAll('text')].map((text) => text.textContent)).toEqual(texts);
    expect(Number(document.querySelector('rect[fill="var(--water-2)"]')?.getAttribute('height') ?? 0)).toBe(
      isWet ? ROW_HEIGHT : 0,
    );
  },
);

test('labels the collapsed records between the first uncommitted record and the newest ones', () => {
  const first = fixtureView('failover', 0).brokers[1]?.replicas[0];
  if (first === undefined) throw new Error('expected a replica');
  const replica = { ...first, highWatermark: 22, lastStableOffset: 22, logEndOffset: 41 };
  document.body.innerHTML = renderToStaticMarkup(
    <svg>
      <Tank
        replica={replica}
        appearance="leader"
        isDead={false}
        window={tankWindow(41, 7, 22)}
        x={0}
        y={0}
        width={40}
        height={100}
        numbered
      />
    </svg>,
  );
  expect([...document.querySelectorAll('text')].map((text) => text.textContent)).toEqual([
    '20',
    '21',
    '22',
    '23–39',
    '40',
    '0–19',
  ]);
});

test('draws a boundary below the first record of each visible segment', () => {
  const first = fixtureView('failover', 0).brokers[1]?.replicas[0];
  if (first === undefined) throw new Error('expected a replica');
  const replica = { ...first, highWatermark: 44, lastStableOffset: 44, logEndOffset: 44, rolledAt: [20, 42] };
  document.body.innerHTML = renderToStaticMarkup(
    <svg>
      <Tank
        replica={replica}
        appearance="leader"
        isDead={false}
        window={{ base: 40, rows: 6, fold: null }}
        x={0}
        y={0}
        width={40}
        height={6 * ROW_HEIGHT}
        numbered
      />
    </svg>,
  );
  expect(document.querySelector('.seams')?.getAttribute('d')).toBe(segmentBoundaryPath(-42 * ROW_HEIGHT, 40));
});

test.each([0, 3, 7])('stripes a dead tank up to its flushed offset, with high watermark %i', (highWatermark) => {
  const first = fixtureView('failover', 0).brokers[1]?.replicas[0];
  if (first === undefined) throw new Error('expected a replica');
  const replica = { ...first, logStartOffset: 0, highWatermark, flushedOffset: 5, logEndOffset: 8 };
  document.body.innerHTML = renderToStaticMarkup(
    <svg>
      <Tank
        replica={replica}
        appearance="leader"
        isDead
        window={{ base: 0, rows: 10, fold: null }}
        x={0}
        y={0}
        width={40}
        height={10 * ROW_HEIGHT}
        numbered
      />
    </svg>,
  );
  expect(Number(document.querySelector('rect[fill="url(#dead-water)"]')?.getAttribute('y'))).toBe(
    (highWatermark - 5) * ROW_HEIGHT,
  );
});

test.each([
  { logEndOffset: 11, flushedOffset: 11, fill: 'url(#dead-water)', rows: 2 },
  { logEndOffset: 43, flushedOffset: 41, fill: 'url(#dead-water)', rows: 1 },
  { logEndOffset: 43, flushedOffset: 0, fill: 'var(--dead-fill)', rows: 1 },
])(
  'does not draw a dead tank without a checkpointed high watermark as empty: $flushedOffset of $logEndOffset records flushed',
  ({ fill, rows, ...marks }) => {
    const first = fixtureView('failover', 0).brokers[1]?.replicas[0];
    if (first === undefined) throw new Error('expected a replica');
    const replica = { ...first, ...marks, logStartOffset: 0, highWatermark: 0 };
    document.body.innerHTML = renderToStaticMarkup(
      <svg>
        <Tank
          replica={replica}
          appearance="out"
          isDead
          window={{ base: 40, rows: 6, fold: null }}
          x={0}
          y={0}
          width={18}
          height={6 * ROW_HEIGHT}
          numbered={false}
        />
      </svg>,
    );
    const topmost = [...document.querySelectorAll('rect:not([fill=none])')].at(-1);
    expect([topmost?.getAttribute('fill'), Number(topmost?.getAttribute('height'))]).toEqual([fill, rows * ROW_HEIGHT]);
  },
);

test('keeps dashes and hatching clear of the numbers in a short row', () => {
  const first = fixtureView('failover', 0).brokers[1]?.replicas[0];
  if (first === undefined) throw new Error('expected a replica');
  const replica = { ...first, logStartOffset: 0, lastStableOffset: 0, highWatermark: 1, logEndOffset: 3 };
  document.body.innerHTML = renderToStaticMarkup(
    <svg>
      <Tank
        replica={replica}
        appearance="leader"
        isDead={false}
        window={{ base: 0, rows: 6, fold: null }}
        x={0}
        y={0}
        width={40}
        height={6 * 13}
        numbered
      />
    </svg>,
  );
  const outline = document.querySelector('path[stroke="var(--dry)"]')?.getAttribute('d') ?? '';
  expect([...outline.matchAll(/V([-\d.]+)h/g)].map(([, y]) => Number(y))).toEqual([-2 * 13, -3 * 13]);
  expect(document.querySelector('text, [fill="url(#hatch-open)"]')?.tagName).toBe('rect');
});
