import type { Preferences } from '../../app/store/playground-store.ts';
import { languageOfTag } from '../../engine/kernel/language.ts';

const KEY = 'highwater.preferences';

/** Reads the preferences from the URL, then from localStorage, then from the browser's settings. */
export function readPreferences(search: string): Preferences {
  const query = new URLSearchParams(search);
  const saved = loadPreferences();
  const language = query.get('lang') ?? saved.language ?? navigator.language;
  const theme =
    query.get('theme') ??
    saved.theme ??
    (window.matchMedia('(prefers-color-scheme: light)').matches ? 'light' : 'dark');
  const projector = query.has('projector')
    ? query.get('projector') !== '0'
    : saved.projector === true && !query.has('embed');
  // An embed that names no level has always shown as much as it can, unless it plays at Auto's pace.
  const embedded = query.get('pace') === 'auto' ? 'simple' : 'detailed';
  const wanted = query.get('level') ?? (query.has('embed') ? embedded : saved.level);
  const level = wanted === 'detailed' ? 'detailed' : 'simple';
  const mode = query.get('mode') ?? saved.mode;
  return {
    language: languageOfTag(language),
    theme: theme === 'light' ? 'light' : 'dark',
    projector,
    level,
    ...(mode === 'kraft' || mode === 'zookeeper' ? { mode } : {}),
  };
}

/** Applies the preferences to the document for styles and screen readers. */
export function applyPreferences({ language, theme, projector }: Preferences): void {
  const { documentElement } = document;
  documentElement.dataset['theme'] = theme;
  documentElement.dataset['projector'] = String(projector === true);
  documentElement.lang = language;
}

/** Saves the preferences. If localStorage is unavailable, they last only for this page. */
export function savePreferences(preferences: Preferences): void {
  try {
    localStorage.setItem(KEY, JSON.stringify(preferences));
  } catch {
    return;
  }
}

function loadPreferences(): {
  readonly language?: string;
  readonly theme?: string;
  readonly projector?: boolean;
  readonly level?: string;
  readonly mode?: string;
} {
  try {
    const saved: unknown = JSON.parse(localStorage.getItem(KEY) ?? '{}');
    if (typeof saved !== 'object' || saved === null) return {};
    return {
      ...('language' in saved && typeof saved.language === 'string' ? { language: saved.language } : {}),
      ...('theme' in saved && typeof saved.theme === 'string' ? { theme: saved.theme } : {}),
      ...('level' in saved && typeof saved.level === 'string' ? { level: saved.level } : {}),
      ...('mode' in saved && typeof saved.mode === 'string' ? { mode: saved.mode } : {}),
      ...('projector' in saved && typeof saved.projector === 'boolean' ? { projector: saved.projector } : {}),
    };
  } catch {
    return {};
  }
}
