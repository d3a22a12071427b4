import type { PlaygroundState } from '../../app/store/playground-store.ts';
import type { CloseUp } from '../../scenario/links/view-state.ts';
import type { NarrationInput, Report } from '../../projection/story/narration/report.ts';
import type { PanelDictionary } from '../i18n/panel-strings-en.ts';
import { offersTinySegments, tinySegmentsCommands } from '../stage/disk/tiny-segments.ts';
import { offersSmallBatches, smallBatchesCommands } from '../stage/producer/producer-settings.ts';
import type { Offer } from './close-up-report.ts';
import { codecReport } from './codec-report.ts';
import { controllerFaultOffer } from './controller-fault-offer.ts';
import { controllersReport } from './controllers-report.ts';
import { diskReport } from './disk-report.ts';
import { producerReport } from './producer-report.ts';

interface CloseUpNarration {
  readonly report: (
    state: PlaygroundState,
    input: NarrationInput,
    ofCluster: Report,
    strings: PanelDictionary,
  ) => Report;
  /** What the narrator offers in place of the next experiment, such as configs while the defaults leave little to watch. */
  readonly offer: (state: PlaygroundState, strings: PanelDictionary) => Offer | null;
}

/** What the narrator says and offers on each close-up. */
export const CLOSE_UP_NARRATIONS: Readonly<Record<CloseUp, CloseUpNarration>> = {
  disk: {
    report: (state, input, ofCluster, strings) => diskReport(state, input, ofCluster, strings.diskReports),
    offer: (state, { disk }) =>
      offersTinySegments(state) ? { text: disk.tools.tiny, commands: tinySegmentsCommands } : null,
  },
  producer: {
    report: (state, input, ofCluster, strings) =>
      state.uiState.comparedSample === null
        ? producerReport(state, input, ofCluster, strings.producerReports)
        : codecReport(state, strings),
    offer: (state, { producer }) =>
      offersSmallBatches(state) ? { text: producer.offer, commands: smallBatchesCommands } : null,
  },
  controllers: {
    report: controllersReport,
    offer: (state, { controllers }) => controllerFaultOffer(state, controllers.offers),
  },
};
