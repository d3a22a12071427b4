import { useMemo, type ReactNode } from 'react';
import type { PlaygroundState } from '../../app/store/playground-store.ts';
import type { Command } from '../../engine/world/command.ts';
import { memoize } from '../../projection/memoize.ts';
import type { NarrationInput, Report } from '../../projection/story/narration/report.ts';
import type { CloseUp } from '../../scenario/links/view-state.ts';
import { Icon } from '../components/Icon.tsx';
import { usePage, usePanelStrings, usePlayground } from '../context/playground-context.tsx';
import type { PanelDictionary } from '../i18n/panel-strings-en.ts';
import { sendCommands } from '../menus/use-send.ts';
import { offersTinySegments, tinySegmentsCommands } from '../stage/disk/tiny-segments.ts';
import { offersSmallBatches, smallBatchesCommands } from '../stage/producer/producer-settings.ts';
import { codecReport } from './codec-report.ts';
import { diskReport } from './disk-report.ts';
import { narrationInputOf } from './narration-input.ts';
import { producerReport } from './producer-report.ts';
import { useNarrationStrings, type ReportSource } from './use-report.ts';

interface CloseUpNarration {
  readonly report: (
    state: PlaygroundState,
    input: NarrationInput,
    ofCluster: Report,
    strings: PanelDictionary,
  ) => Report;
  /** The configs that the narrator offers while the defaults leave little to watch. */
  readonly isOffered: (state: PlaygroundState) => boolean;
  readonly offerText: (strings: PanelDictionary) => string;
  readonly offeredCommands: (state: PlaygroundState) => readonly Command[];
}

const NARRATIONS: Readonly<Record<CloseUp, CloseUpNarration>> = {
  disk: {
    report: (state, input, ofCluster, strings) => diskReport(state, input, ofCluster, strings.diskReports),
    isOffered: offersTinySegments,
    offerText: ({ disk }) => disk.tools.tiny,
    offeredCommands: tinySegmentsCommands,
  },
  producer: {
    report: (state, input, ofCluster, strings) =>
      state.uiState.comparedSample === null
        ? producerReport(state, input, ofCluster, strings.producerReports)
        : codecReport(state, strings),
    isOffered: offersSmallBatches,
    offerText: ({ producer }) => producer.offer,
    offeredCommands: smallBatchesCommands,
  },
};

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
  const { report, isOffered, offerText, offeredCommands } = NARRATIONS[level];
  const source = useMemo(
    () =>
      memoize((state: PlaygroundState) =>
        report(state, { ...narrationInputOf(state), strings }, ofCluster(state), panelStrings),
      ),
    [report, ofCluster, strings, panelStrings],
  );
  const offer = (
    <button
      type="button"
      className="btn next-experiment"
      onClick={() => sendCommands(playground, offeredCommands(playground.store.getState()))}
    >
      <Icon name="flag" size={15} />
      {offerText(panelStrings)}
    </button>
  );
  return children(source, usePlayground(isOffered) ? offer : undefined);
}
