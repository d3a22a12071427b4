import { useMemo, type ReactNode } from 'react';
import type { PlaygroundState } from '../../app/store/playground-store.ts';
import { memoize } from '../../projection/memoize.ts';
import { usePanelStrings, usePlayground } from '../context/playground-context.tsx';
import { loadReport } from './load-report.ts';
import type { ReportSource } from './use-report.ts';

export interface WithLoadReportsProps {
  readonly ofCluster: ReportSource;
  /** A null `offer` hides the suggested experiment. */
  readonly children: (source: ReportSource, offer?: ReactNode) => ReactNode;
}

/** Adds the bottleneck to the reports on the cluster. Why? suggests the next change, so the narrator suggests only repairs. */
export function WithLoadReports({ ofCluster, children }: WithLoadReportsProps) {
  const strings = usePanelStrings().load;
  const source = useMemo(
    () => memoize((state: PlaygroundState) => loadReport(state, ofCluster(state), strings)),
    [ofCluster, strings],
  );
  const hasFault = usePlayground(
    ({ view }) => view.links.length > 0 || view.brokers.some(({ process }) => process !== 'running'),
  );
  return children(source, hasFault ? undefined : null);
}
