import type { ReactNode } from 'react';
import { showsLoad } from '../../app/store/under-load.ts';
import { isCloseUp } from '../../scenario/links/view-state.ts';
import { lazyComponent } from '../components/lazy-component.tsx';
import { usePlayground } from '../context/playground-context.tsx';
import { useClusterReports, type ReportSource } from './use-report.ts';
import type { WithCloseUpReportsProps } from './WithCloseUpReports.tsx';
import type { WithLoadReportsProps } from './WithLoadReports.tsx';

export const WithCloseUpReports = lazyComponent<WithCloseUpReportsProps>(
  async () => (await import('./WithCloseUpReports.tsx')).WithCloseUpReports,
  ({ ofCluster, children }) => children(ofCluster),
);
export const WithLoadReports = lazyComponent<WithLoadReportsProps>(
  async () => (await import('./WithLoadReports.tsx')).WithLoadReports,
  ({ ofCluster, children }) => children(ofCluster),
);

interface WithLevelReportsProps {
  /** `offer` takes the place of the suggested experiment, and null hides it. */
  readonly children: (source: ReportSource, offer?: ReactNode) => ReactNode;
}

/** Passes on the reports on the cluster, together with those of the shown level. */
export function WithLevelReports({ children }: WithLevelReportsProps) {
  const ofCluster = useClusterReports();
  const level = usePlayground(({ uiState }) => uiState.level);
  if (usePlayground(showsLoad)) return <WithLoadReports ofCluster={ofCluster}>{children}</WithLoadReports>;
  if (!isCloseUp(level)) return children(ofCluster);
  return (
    <WithCloseUpReports level={level} ofCluster={ofCluster}>
      {children}
    </WithCloseUpReports>
  );
}
