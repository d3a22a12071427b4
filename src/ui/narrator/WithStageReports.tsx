import '../theme/network.css';
import type { ReactNode } from 'react';
import { usePanelStrings } from '../context/playground-context.tsx';
import { logReport } from './log-report.ts';
import { networkReport } from './network-report.ts';
import type { ReportSource } from './use-report.ts';

interface WithStageReportsProps {
  readonly stage: 'logs' | 'network';
  readonly children: (source: ReportSource) => ReactNode;
}

/** Provides the sources of reports that load only with their stages. */
export function WithStageReports({ stage, children }: WithStageReportsProps) {
  const strings = usePanelStrings();
  return children((state) =>
    stage === 'logs' ? logReport(state, strings) : networkReport(state.view, strings.network),
  );
}
