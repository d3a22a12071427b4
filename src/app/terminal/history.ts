const KEY = 'highwater.lines';
const MAX_HISTORY = 100;

/** Returns the command lines of earlier visits, newest last. Without localStorage there are none. */
export function loadHistory(): readonly string[] {
  try {
    const stored: unknown = JSON.parse(localStorage.getItem(KEY) ?? '[]');
    return Array.isArray(stored) ? stored.filter((line) => typeof line === 'string') : [];
  } catch {
    return [];
  }
}

/** Appends a line to the history and saves it. Without localStorage, the history lasts only for this page. */
export function addToHistory(history: readonly string[], line: string): readonly string[] {
  const lines = [...history.filter((one) => one !== line), line].slice(-MAX_HISTORY);
  try {
    localStorage.setItem(KEY, JSON.stringify(lines));
  } catch {
    return lines;
  }
  return lines;
}
