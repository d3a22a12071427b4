import '../theme/network.css';
import type { ReactNode } from 'react';
import { isAbout } from '../../projection/story/narration/report-subject.ts';
import { stateReport } from '../../projection/story/narration/report.ts';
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
  return children((state) => {
    const report = stage === 'logs' ? logReport(state, strings) : networkReport(state.view, strings.network);
    return isAbout(report, state.uiState.subjects) ? report : stateReport('');
  });
}
