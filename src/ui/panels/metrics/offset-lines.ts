import { useMemo } from 'react';
import { committedSeries, offsetSeries, positionSeries } from '../../../projection/metrics/jmx.ts';
import { usePlayground } from '../../context/playground-context.tsx';
import type { NamedLine } from '../../charts/LineChart.tsx';
import type { PanelDictionary } from '../../i18n/panel-strings-en.ts';
import { consumerName, lineStyleOf } from './line-styles.ts';

/** The consumers of a partition and the groups with committed offsets in it. */
export interface Readers {
  readonly consumers: readonly { readonly host: string; readonly name: string }[];
  readonly groups: readonly string[];
}

export function useReaders(key: string | null): Readers {
  const consumers = usePlayground(({ view }) =>
    view.consumers
      .flatMap((row, i) => (row.positions.some((one) => one.key === key) ? [`${consumerName(i)} ${row.host}`] : []))
      .join('\n'),
  );
  const groups = usePlayground(({ view }) =>
    view.groups
      .filter((row) => row.offsets.some((one) => one.key === key && one.committedOffset !== null))
      .map((row) => row.groupId)
      .join('\n'),
  );
  return useMemo(() => {
    const lines = (text: string): readonly string[] => (text === '' ? [] : text.split('\n'));
    const named = lines(consumers).map((line) => ({
      name: line.slice(0, line.indexOf(' ')),
      host: line.slice(line.indexOf(' ') + 1),
    }));
    return { consumers: named, groups: lines(groups) };
  }, [consumers, groups]);
}

export function offsetSeriesNames(key: string | null, readers: Readers): readonly string[] {
  if (key === null) return [];
  return [
    ...(['logEnd', 'highWatermark', 'lastStable'] as const).map((what) => offsetSeries(key, what)),
    ...readers.consumers.map(({ host }) => positionSeries(key, host)),
    ...readers.groups.map((group) => committedSeries(key, group)),
  ];
}

/**
 * Returns the offset lines of a partition. The last stable offset is included only if it differs from the high
 * watermark.
 */
export function offsetLines(
  strings: PanelDictionary,
  series: Readonly<Record<string, readonly number[]>>,
  { key, readers }: { readonly key: string | null; readonly readers: Readers },
): readonly NamedLine[] {
  if (key === null) return [];
  const of = (name: string): readonly number[] => series[name] ?? [];
  const highWatermark = of(offsetSeries(key, 'highWatermark'));
  const lastStable = of(offsetSeries(key, 'lastStable'));
  const holdsBack = lastStable.some((value, i) => value < (highWatermark[i] ?? 0));
  return [
    {
      id: 'logEnd',
      name: 'LEO',
      values: of(offsetSeries(key, 'logEnd')),
      look: { color: 'var(--dry)', dash: '3 2' },
      isStepped: true,
    },
    {
      id: 'highWatermark',
      name: 'HW',
      values: highWatermark,
      look: { color: 'var(--surf)', width: 2.4 },
      isStepped: true,
    },
    ...(holdsBack
      ? [
          {
            id: 'lastStable',
            name: 'LSO',
            values: lastStable,
            look: { color: 'var(--ink)', dash: '7 3' },
            isStepped: true,
          },
        ]
      : []),
    ...readers.consumers.map(({ host, name }, i): NamedLine => ({
      id: host,
      name,
      values: of(positionSeries(key, host)),
      look: lineStyleOf('var(--isr)', i),
      isStepped: true,
    })),
    ...readers.groups.map((group, i): NamedLine => ({
      id: `committed ${group}`,
      name: strings.metrics.committed,
      values: of(committedSeries(key, group)),
      look: lineStyleOf('var(--control)', i + 1),
      isStepped: true,
    })),
  ];
}
