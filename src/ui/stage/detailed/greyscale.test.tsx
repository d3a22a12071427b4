import type { ReactNode } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import type { BrokerAppearance, ReplicaAppearance } from '../shared/appearance.ts';
import { CardFrame, STATE_COLORS, StateGlyph } from './CardFrame.tsx';
import type { GridMark } from '../canvas/grid-marks.ts';
import { paintGrid, type GridColors } from '../canvas/grid-painter.ts';
import { BarCap, ReplicaCap } from '../tank/ReplicaCap.tsx';
import type { DrawingContext } from '../../layout/pen.ts';

/** Every state must be recognisable by shape or pattern, not only by colour. */

/** Returns the states that are drawn like another one once colour and opacity are removed. */
function alike<Look extends string>(looks: readonly Look[], draw: (appearance: Look) => ReactNode): readonly Look[] {
  const shapes = looks.map((appearance) =>
    renderToStaticMarkup(<svg>{draw(appearance)}</svg>)
      .replaceAll(/var\(--[\w-]+\)/g, 'ink')
      .replaceAll(/#hatch-\w+/g, '#hatch')
      .replaceAll(/ [\w-]*(?:opacity|stroke-width)="[^"]*"/g, ''),
  );
  return looks.filter((_, i) => shapes.some((shape, other) => other !== i && shape === shapes[i]));
}

const BROKERS = Object.keys(STATE_COLORS) as BrokerAppearance[];
const REPLICAS = Object.keys({ leader: 0, ghost: 0, isr: 0, out: 0, coming: 0, going: 0 } satisfies Record<
  ReplicaAppearance,
  0
>) as ReplicaAppearance[];

test('gives each broker state a distinct frame and icon without colour', () => {
  expect(
    alike(BROKERS, (appearance) => <CardFrame appearance={appearance} width={200} height={300} isSelected={false} />),
  ).toEqual([]);
  expect(alike(BROKERS, (appearance) => <StateGlyph appearance={appearance} />)).toEqual([]);
});

/** At small sizes, adding and removing replicas look the same, even in colour. */
const SMALL = REPLICAS.filter((appearance) => appearance !== 'going');

test('gives each replica role a distinct cap on tanks and bars without colour', () => {
  expect(alike(REPLICAS, (appearance) => <ReplicaCap appearance={appearance} x={0} y={0} width={20} />)).toEqual([]);
  expect(alike(SMALL, (appearance) => <BarCap appearance={appearance} x={0} y={0} width={6} />)).toEqual([]);
});

test.each([
  ['bars', []],
  // These two differ in lightness; see the contrast test.
  ['cells', ['leader', 'isr']],
] as const)('gives replicas painted as %s distinct shapes without colour', (form, full) => {
  const painted = (appearance: ReplicaAppearance | 'dead'): string => {
    const rects = new Set<string>();
    const drawing = { fillRect: (...rect: readonly number[]) => rects.add(rect.join()) } as unknown as DrawingContext;
    const mark: GridMark = {
      key: 'orders-0',
      x: 0,
      y: 0,
      width: 6,
      height: 30,
      wet: 0.5,
      full: 0.6,
      appearance: appearance === 'dead' ? 'isr' : appearance,
      isDead: appearance === 'dead',
    };
    paintGrid(drawing, { form }, { marks: [mark], frame: { x: 0, y: 0, scale: 1 }, colors: {} as GridColors });
    return [...rects].join(' ');
  };
  expect(alike([...SMALL, 'dead'], painted)).toEqual(full);
});
