import type { PlaygroundState } from '../../app/store/playground-store.ts';
import { stateReport, type Report } from '../../projection/story/narration/report.ts';
import type { PanelDictionary } from '../i18n/panel-strings-en.ts';

/** Returns what the narrator says while the codecs are compared. */
export function codecReport(_state: PlaygroundState, _strings: PanelDictionary): Report {
  return stateReport('');
}
