import type { PanelName } from '../../../app/store/playground-store.ts';
import type { Dictionary } from '../../i18n/en.ts';

/** Returns a panel's name. */
export function panelText(strings: Dictionary, panel: PanelName): string {
  return panel === 'files' ? strings.files.open : strings.panel.tabs[panel];
}
