import type { InstantUs } from '../../engine/kernel/units.ts';
import { valuesOf, type MetricsHistory } from './history.ts';
import type { MetricsDelta } from './metrics-view.ts';

/** Charts show at most ten simulated minutes. */
const SHOWN_SAMPLES = 1200;

/** Returns the samples of the named series from index `known` up to `untilUs`, or null if there are none. */
export function metricsSince(
  history: MetricsHistory,
  names: readonly string[],
  known: number,
  untilUs: InstantUs = Infinity,
): MetricsDelta | null {
  const end =
    untilUs === Infinity ? history.timesUs.length : history.timesUs.findLastIndex((atUs) => atUs <= untilUs) + 1;
  if (end === 0 || history.first + end <= known) return null;
  const first = Math.max(history.first, history.first + end - SHOWN_SAMPLES);
  const from = Math.max(known, first);
  const at = from - history.first;
  const series = Object.fromEntries(names.map((name) => [name, valuesOf(history, name, { from: at, to: end })]));
  return { first, from, timesUs: history.timesUs.slice(at, end), series };
}
