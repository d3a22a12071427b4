import { path } from 'd3-path';
import type { ReactNode } from 'react';

type Point = readonly [x: number, y: number];

const CORNER_RADIUS = 7;
const HEAD = 5;

/** The layer of one part's arrows, which covers the drawing. */
export function Wires({ children }: { readonly children: ReactNode }) {
  return (
    <svg className="disk-wires" aria-hidden="true">
      {children}
    </svg>
  );
}

/** An arrow along horizontal and vertical lines. Its last line is vertical. */
export function Wire({ points, tone }: { readonly points: readonly Point[]; readonly tone: string }) {
  const corners = points.filter(([x, y], i) => x !== points[i - 1]?.[0] || y !== points[i - 1]?.[1]);
  const line = path();
  for (const [i, [x, y]] of corners.entries()) {
    const [before, after] = [corners[i - 1], corners[i + 1]];
    if (before === undefined) line.moveTo(x, y);
    else if (after === undefined) {
      const back = y > before[1] ? -HEAD : HEAD;
      line.lineTo(x, y);
      line.moveTo(x - HEAD, y + back);
      line.lineTo(x, y);
      line.lineTo(x + HEAD, y + back);
    } else {
      const room = Math.min(...[before, after].map((other) => Math.hypot(other[0] - x, other[1] - y) / 2));
      line.arcTo(x, y, ...after, Math.min(CORNER_RADIUS, room));
    }
  }
  return <path className={`disk-wire ${tone}`} d={line.toString()} />;
}
