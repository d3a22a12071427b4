import type { Dictionary } from './en.ts';
import type { PanelDictionary, PanelStrings } from './panel-strings-en.ts';
import { catalog, languageOfTag, type Language } from '../../engine/kernel/language.ts';
import { required } from '../../engine/kernel/assert.ts';
import { download } from '../../downloads/download.ts';

const LOADERS = catalog({
  en: {
    page: async (): Promise<Dictionary> => (await import('./en.ts')).en,
    panels: async (): Promise<PanelStrings> => (await import('./panel-strings-en.ts')).panelStringsEn,
  },
  ko: {
    page: async () => (await import('./ko.ts')).ko,
    panels: async () => (await import('./panel-strings-ko.ts')).panelStringsKo,
  },
});

const pageStrings = new Map<Language, Dictionary>();
const panelStrings = new Map<Language, PanelDictionary>();
let needsPanels = false;

/** Loads a language's dictionary, and its panel strings too once a lazy component needs them. */
export function loadStrings(language: Language): Promise<Dictionary> {
  return download(() => preloadStrings(language));
}

/** Does the same as `loadStrings`, but rejects instead of offering Retry. */
export async function preloadStrings(language: Language): Promise<Dictionary> {
  const { page, panels } = LOADERS[language];
  const strings = await page();
  if (needsPanels && !panelStrings.has(language)) panelStrings.set(language, { ...strings, ...(await panels()) });
  pageStrings.set(language, strings);
  return strings;
}

/** Loads the strings of the lazy components, for every language that is loaded now or later. */
export async function loadPanelStrings(): Promise<void> {
  needsPanels = true;
  await Promise.all([...pageStrings.keys()].map(preloadStrings));
}

/** Returns a language's dictionary. Until it has loaded, returns another language's, or null if there is none. */
export function stringsOf(language: Language): Dictionary | null {
  return pageStrings.get(language) ?? Array.from(pageStrings.values())[0] ?? null;
}

/** Returns a dictionary with its panel strings, which only code behind a `lazyComponent` may use. */
export function withPanelStrings({ language }: Dictionary): PanelDictionary {
  return required(panelStrings.get(languageOfTag(language.code)), 'loaded panel strings');
}

const SECOND_US = 1_000_000;
const MINUTE_S = 60;

/** Formats an elapsed time compactly, such as `4.1 s`, `12 s` or `3 min`. */
export function agoText(words: Dictionary, elapsedUs: number): string {
  const seconds = Math.max(0, elapsedUs) / SECOND_US;
  if (seconds < 10) return words.ago.seconds(String(Number(seconds.toFixed(1))));
  if (seconds < 2 * MINUTE_S) return words.ago.seconds(String(Math.floor(seconds)));
  return words.ago.minutes(String(Math.floor(seconds / MINUTE_S)));
}
