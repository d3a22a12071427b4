import type { PlaygroundState } from '../app/store/playground-store.ts';
import type { NarrationInput, Report } from '../projection/story/narration/report.ts';
import { selectReport } from '../projection/story/narration/select-report.ts';
import { isCloseUp } from '../scenario/links/view-state.ts';
import { en } from '../ui/i18n/en.ts';
import { panelStringsEn } from '../ui/i18n/panel-strings-en.ts';
import { CLOSE_UP_NARRATIONS } from '../ui/narrator/close-up-narrations.ts';

/** Returns what the narrator says in English on the level that is shown. */
export function englishReport(state: PlaygroundState, input: NarrationInput): Report {
  const { level } = state.uiState;
  const ofCluster = selectReport(input);
  return isCloseUp(level)
    ? CLOSE_UP_NARRATIONS[level].report(state, input, ofCluster, { ...en, ...panelStringsEn })
    : ofCluster;
}
