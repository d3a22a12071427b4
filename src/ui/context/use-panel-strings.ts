import { useMemo } from 'react';
import { languageOf } from '../i18n/dictionary.ts';
import type { Dictionary } from '../i18n/en.ts';
import { panelStringsEn, type PanelDictionary } from '../i18n/panel-strings-en.ts';
import { panelStringsKo } from '../i18n/panel-strings-ko.ts';
import { useStrings } from './playground-context.tsx';

const PANEL_STRINGS = { en: panelStringsEn, ko: panelStringsKo };

/**
 * Returns the translations including the panel strings. Both languages are bundled with the lazy chunk, so it never
 * waits for them. Use it only in lazy chunks.
 */
export function usePanelStrings(): PanelDictionary {
  const strings = useStrings();
  return useMemo(() => withPanelStrings(strings), [strings]);
}

/** Adds the panel strings to a dictionary, for use outside components. */
export function withPanelStrings(strings: Dictionary): PanelDictionary {
  return { ...strings, ...PANEL_STRINGS[languageOf(strings)] };
}
