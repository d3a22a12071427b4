import { describe, expect, test } from 'vitest';
import { layoutLineChart, sampleAt, shortNumber } from './chart-lines.ts';

const PLOT = { left: 30, right: 200, top: 6, bottom: 54 };
const timesUs = [0, 1, 2, 3, 4, 5, 6, 7, 8, 9].map((second) => second * 1_000_000);
const window = { fromUs: 2_000_000, toUs: 10_000_000 };

describe('chart layout', () => {
  test('scales the samples in the time window to fit', () => {
    const chart = layoutLineChart({
      timesUs,
      window,
      plot: PLOT,
      fromZero: true,
      lines: [{ id: 'a', values: timesUs.map((_, i) => i) }],
    });
    expect([chart.from, chart.to]).toEqual([2, 10]);
    expect(chart.xOf(window.fromUs)).toBe(PLOT.left);
    expect(chart.xOf(window.toUs)).toBe(PLOT.right);
    expect(chart.lines[0]?.end?.value).toBe(9);
    expect(chart.yOf(9)).toBeLessThan(chart.yOf(2));
    expect(sampleAt(chart, timesUs, chart.xOf(4_100_000))).toBe(4);
  });

  test('leaves gaps for missing values and separates overlapping labels', () => {
    const gap = [0, 1, 2, Number.NaN, Number.NaN, 5, 5, 5, 5, 5];
    const lines = ['a', 'b', 'c'].map((id) => ({ id, values: gap }));
    const chart = layoutLineChart({ timesUs, window, plot: PLOT, fromZero: true, lines });
    expect(chart.lines[0]?.path.match(/M/g)?.length).toBe(2);
    const labels = chart.lines.map((one) => one.end?.labelY ?? 0).toSorted((a, b) => a - b);
    expect(Math.min((labels[1] ?? 0) - (labels[0] ?? 0), (labels[2] ?? 0) - (labels[1] ?? 0))).toBeGreaterThanOrEqual(
      12,
    );
  });

  test('formats numbers compactly', () => {
    expect([0, 0.25, 3, 12.34, 256, 9999, 12_800, 33_554_432].map(shortNumber)).toEqual([
      '0',
      '0.25',
      '3',
      '12.3',
      '256',
      '9999',
      '12.8k',
      '33.6M',
    ]);
  });
});
