import type { PanelName } from '../../../app/store/playground-store.ts';
import type { Dictionary } from '../../i18n/en.ts';

/** The name of a panel. */
export function panelText(words: Dictionary, panel: PanelName): string {
  return panel === 'files' ? words.files.open : words.panel.tabs[panel];
}
