import { useMemo, type ReactNode } from 'react';
import type { PlaygroundState } from '../../app/store/playground-store.ts';
import { memoize } from '../../projection/memoize.ts';
import type { CloseUp } from '../../scenario/links/view-state.ts';
import { Icon } from '../components/Icon.tsx';
import { usePage, usePanelStrings, usePlayground } from '../context/playground-context.tsx';
import { sendCommands } from '../menus/use-send.ts';
import { CLOSE_UP_NARRATIONS } from './close-up-narrations.ts';
import { narrationInputOf } from './narration-input.ts';
import { useNarrationStrings, type ReportSource } from './use-report.ts';

export interface WithCloseUpReportsProps {
  readonly level: CloseUp;
  readonly ofCluster: ReportSource;
  /** `offer` takes the place of the suggested experiment. */
  readonly children: (source: ReportSource, offer?: ReactNode) => ReactNode;
}

/** Adds a close-up's reports to those on the cluster. They load only with a close-up. */
export function WithCloseUpReports({ level, ofCluster, children }: WithCloseUpReportsProps) {
  const { playground } = usePage();
  const panelStrings = usePanelStrings();
  const strings = useNarrationStrings();
  const { report, offer } = CLOSE_UP_NARRATIONS[level];
  const source = useMemo(
    () =>
      memoize((state: PlaygroundState) =>
        report(state, { ...narrationInputOf(state), strings }, ofCluster(state), panelStrings),
      ),
    [report, ofCluster, strings, panelStrings],
  );
  const text = usePlayground((state) => offer(state, panelStrings)?.text);
  const accept = (): void => {
    const state = playground.store.getState();
    sendCommands(playground, offer(state, panelStrings)?.commands(state) ?? []);
  };
  const button = (
    <button type="button" className="btn next-experiment" onClick={accept}>
      <Icon name="flag" size={15} />
      {text}
    </button>
  );
  return children(source, text === undefined ? undefined : button);
}
