import { useMemo } from 'react';
import { usePanelStrings, usePlayground } from '../../context/playground-context.tsx';
import type { PanelDictionary } from '../../i18n/panel-strings-en.ts';

/** Returns the charts' strings. With acks=0 nothing is acknowledged, so they speak of records that are sent. */
export function useChartStrings(): PanelDictionary['loadCharts'] {
  const charts = usePanelStrings().loadCharts;
  const hasNoAcks = usePlayground(({ view }) => {
    const senders = view.load?.senders ?? [];
    return senders.length > 0 && senders.every(({ configs }) => configs.acks === 0);
  });
  return useMemo(() => (hasNoAcks ? { ...charts, ...charts.withoutAcks } : charts), [charts, hasNoAcks]);
}
