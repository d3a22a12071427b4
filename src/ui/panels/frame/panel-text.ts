import type { PanelName } from '../../../app/store/playground-store.ts';
import type { Dictionary } from '../../i18n/en.ts';

/** Returns a panel's name. */
export function panelText(words: Dictionary, panel: PanelName): string {
  return panel === 'files' ? words.files.open : words.panel.tabs[panel];
}
