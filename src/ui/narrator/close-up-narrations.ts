import type { PlaygroundState } from '../../app/store/playground-store.ts';
import type { CloseUp } from '../../scenario/links/view-state.ts';
import type { Command } from '../../engine/world/command.ts';
import type { NarrationInput, Report } from '../../projection/story/narration/report.ts';
import type { PanelDictionary } from '../i18n/panel-strings-en.ts';
import { offersTinySegments, tinySegmentsCommands } from '../stage/disk/tiny-segments.ts';
import { offersSmallBatches, smallBatchesCommands } from '../stage/producer/producer-settings.ts';
import { codecReport } from './codec-report.ts';
import { diskReport } from './disk-report.ts';
import { producerReport } from './producer-report.ts';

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

/** What the narrator says and offers on each close-up. */
export const CLOSE_UP_NARRATIONS: Readonly<Record<CloseUp, CloseUpNarration>> = {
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
