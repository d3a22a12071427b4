import { offeredLevels, showLevel } from '../../app/store/levels.ts';
import { setUiState, type PlaygroundState, type PlaygroundStore } from '../../app/store/playground-store.ts';
import { focusControl } from '../interactions/focus-control.ts';

/** The `data-control` of the comparison's tabs. */
export const SAMPLE_TABS = 'compared-sample';

/** The comparison is part of Producer, which a container network and the first lessons do not offer. */
export function offersComparison(state: PlaygroundState): boolean {
  return offeredLevels(state).includes('producer');
}

/** Shows the comparison of the codecs and focuses its tabs. The way back leads to the producer on `host`, if given. */
export function openComparison(store: PlaygroundStore, host?: string): void {
  setUiState(store, { dialog: null });
  showLevel(store, {
    level: 'producer',
    comparedSample: 'json',
    ...(host === undefined ? {} : { chosenProducer: host }),
  });
  focusControl([SAMPLE_TABS]);
}
