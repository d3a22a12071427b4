import { expect, test } from 'vitest';
import * as charts from '../../projection/states/machine-charts.ts';
import { layoutStatechart } from './statechart-layout.ts';
import { overlaps } from './geometry.ts';

test.each(Object.entries(charts))(
  'arrows in %s avoid states, stay in bounds and never start where another ends',
  (_, chart) => {
    const { states, edges, width } = layoutStatechart<string>(chart, 292);
    const ends = edges.map(({ points }) => points.at(-1));
    for (const { points } of edges) {
      expect(ends).not.toContainEqual(points[0]);
      points.forEach((a, i) => {
        const b = points[i + 1] ?? a;
        const range = {
          x: Math.min(a.x, b.x),
          y: Math.min(a.y, b.y),
          width: Math.abs(a.x - b.x),
          height: Math.abs(a.y - b.y),
        };
        expect(states.filter((state) => overlaps(state, range))).toEqual([]);
        expect(Math.abs(a.x - width / 2)).toBeLessThanOrEqual(width / 2);
      });
    }
    for (const state of states) expect(state.width).toBeGreaterThan(140);
  },
);
