import { useMemo } from 'react';
import { languageOf } from '../i18n/dictionary.ts';
import type { Dictionary } from '../i18n/en.ts';
import { panelWordsEn, type PanelDictionary } from '../i18n/panel-words-en.ts';
import { panelWordsKo } from '../i18n/panel-words-ko.ts';
import { useWords } from './playground-context.tsx';

const PANEL_WORDS = { en: panelWordsEn, ko: panelWordsKo };

/**
 * `useWords`, and with them those that the first picture does without. They come with the script of the part that asks, in both languages, so the part
 * never waits for them and changes its language together with the page. Only for the parts in `parts.ts`.
 */
export function usePanelWords(): PanelDictionary {
  const words = useWords();
  return useMemo(() => withPanelWords(words), [words]);
}

/** The same, outside a component. */
export function withPanelWords(words: Dictionary): PanelDictionary {
  return { ...words, ...PANEL_WORDS[languageOf(words)] };
}
