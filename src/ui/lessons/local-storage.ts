/** Returns a stored text, or null if there is none or the browser denies storage. */
export function readStored(key: string): string | null {
  try {
    return localStorage.getItem(key);
  } catch {
    // Without localStorage, nothing was stored.
    return null;
  }
}

/** Stores a text, or removes it for null. Returns false if storage is denied or full. */
export function writeStored(key: string, text: string | null): boolean {
  try {
    if (text === null) localStorage.removeItem(key);
    else localStorage.setItem(key, text);
    return true;
  } catch {
    return false;
  }
}

/** Returns a stored JSON value, or null if there is none. Damaged data is reported, and left as it is. */
function readStoredJson(key: string): unknown {
  try {
    return JSON.parse(readStored(key) ?? 'null');
  } catch (error) {
    reportError(new Error(`${key} in localStorage is damaged`, { cause: error }));
    return null;
  }
}

/** Returns a stored list of strings. */
export function readStoredList(key: string): readonly string[] {
  const list = readStoredJson(key);
  return Array.isArray(list) ? list.filter((item) => typeof item === 'string') : [];
}

/** Returns all keys, or none if the browser denies storage. */
export function storedKeys(): readonly string[] {
  try {
    return Object.keys(localStorage);
  } catch {
    // Without localStorage, nothing was stored.
    return [];
  }
}
