import type { PanelTab } from '../../../scenario/links/view-state.ts';
import type { Dictionary } from '../../i18n/en.ts';

/** Returns a panel's name. */
export function panelText(strings: Dictionary, panel: PanelTab): string {
  return strings.panel.tabs[panel];
}
