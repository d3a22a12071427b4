import { useMemo, type ReactNode } from 'react';
import type { PlaygroundState } from '../../app/store/playground-store.ts';
import { memoize } from '../../projection/memoize.ts';
import { Icon } from '../components/Icon.tsx';
import { usePage, usePanelStrings, usePlayground } from '../context/playground-context.tsx';
import { sendCommands } from '../menus/use-send.ts';
import { offersTinySegments, tinySegmentsCommands } from '../stage/disk/tiny-segments.ts';
import { diskReport } from './disk-report.ts';
import { narrationInputOf } from './narration-input.ts';
import { useNarrationStrings, type ReportSource } from './use-report.ts';

export interface WithDiskReportsProps {
  readonly ofCluster: ReportSource;
  /** `offer` takes the place of the suggested experiment. */
  readonly children: (source: ReportSource, offer?: ReactNode) => ReactNode;
}

/** Adds the reports on one broker's files to those on the cluster. They load only with Disk. */
export function WithDiskReports({ ofCluster, children }: WithDiskReportsProps) {
  const { playground } = usePage();
  const { disk, diskReports } = usePanelStrings();
  const strings = useNarrationStrings();
  const isOffered = usePlayground(offersTinySegments);
  const source = useMemo(
    () =>
      memoize((state: PlaygroundState) =>
        diskReport(state, { ...narrationInputOf(state), strings }, ofCluster(state), diskReports),
      ),
    [ofCluster, strings, diskReports],
  );
  const offer = (
    <button
      type="button"
      className="btn next-experiment"
      onClick={() => sendCommands(playground, tinySegmentsCommands(playground.store.getState()))}
    >
      <Icon name="flag" size={15} />
      {disk.tools.tiny}
    </button>
  );
  return children(source, isOffered ? offer : undefined);
}
