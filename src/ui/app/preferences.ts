import type { Preferences } from '../../app/store/playground-store.ts';

const KEY = 'highwater.preferences';

/** Reads the preferences from the URL, then from localStorage, then from the browser's settings. */
export function readPreferences(search: string): Preferences {
  const query = new URLSearchParams(search);
  const kept = keptPreferences();
  const language = query.get('lang') ?? kept.language ?? (navigator.language.startsWith('ko') ? 'ko' : 'en');
  const theme =
    query.get('theme') ?? kept.theme ?? (window.matchMedia('(prefers-color-scheme: light)').matches ? 'light' : 'dark');
  const projector = query.has('projector') ? query.get('projector') !== '0' : kept.projector === true;
  return { language: language === 'ko' ? 'ko' : 'en', theme: theme === 'light' ? 'light' : 'dark', projector };
}

/** Applies the preferences to the document for styles and screen readers. */
export function showPreferences({ language, theme, projector }: Preferences): void {
  const { documentElement } = document;
  documentElement.dataset['theme'] = theme;
  documentElement.dataset['projector'] = String(projector === true);
  documentElement.lang = language;
}

/** Saves the preferences. If localStorage is unavailable, they last only for this page. */
export function keepPreferences(preferences: Preferences): void {
  try {
    localStorage.setItem(KEY, JSON.stringify(preferences));
  } catch {
    return;
  }
}

function keptPreferences(): { readonly language?: string; readonly theme?: string; readonly projector?: boolean } {
  try {
    const kept: unknown = JSON.parse(localStorage.getItem(KEY) ?? '{}');
    if (typeof kept !== 'object' || kept === null) return {};
    return {
      ...('language' in kept && typeof kept.language === 'string' ? { language: kept.language } : {}),
      ...('theme' in kept && typeof kept.theme === 'string' ? { theme: kept.theme } : {}),
      ...('projector' in kept && typeof kept.projector === 'boolean' ? { projector: kept.projector } : {}),
    };
  } catch {
    return {};
  }
}
