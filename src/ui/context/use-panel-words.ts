import { useMemo } from 'react';
import { languageOf } from '../i18n/dictionary.ts';
import type { Dictionary } from '../i18n/en.ts';
import { panelWordsEn, type PanelDictionary } from '../i18n/panel-words-en.ts';
import { panelWordsKo } from '../i18n/panel-words-ko.ts';
import { useWords } from './playground-context.tsx';

const PANEL_WORDS = { en: panelWordsEn, ko: panelWordsKo };

/**
 * Returns the translations including the panel strings. Both languages are bundled with the lazy chunk, so it never
 * waits for them. Use it only in lazy chunks.
 */
export function usePanelWords(): PanelDictionary {
  const words = useWords();
  return useMemo(() => withPanelWords(words), [words]);
}

/** Adds the panel strings to a dictionary, for use outside components. */
export function withPanelWords(words: Dictionary): PanelDictionary {
  return { ...words, ...PANEL_WORDS[languageOf(words)] };
}
