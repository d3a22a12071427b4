import { useEffect, useMemo } from 'react';
import type { MetricsView } from '../../projection/metrics/metrics-view.ts';
import { usePage, usePlayground } from '../context/playground-context.tsx';

const NO_SAMPLES: MetricsView = { first: 0, timesUs: [], series: {} };

/** Subscribes to the named series while the component is mounted. */
export function useSeries(names: readonly string[]): MetricsView {
  const { playground } = usePage();
  const key = names.join('\n');
  const wanted = useMemo(() => (key === '' ? [] : key.split('\n')), [key]);
  useEffect(() => playground.watchMetrics(wanted), [playground, wanted]);
  return usePlayground((state) => state.metrics) ?? NO_SAMPLES;
}
