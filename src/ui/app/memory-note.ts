import type { InstantUs } from '../../engine/kernel/units.ts';

const KEY = 'highwater.memoryOnlySince';

/**
 * Records for the next page load that the run was memory-only from this time on. It does nothing if sessionStorage is
 * unavailable.
 */
export function saveMemoryNote(sinceUs: InstantUs): void {
  try {
    sessionStorage.setItem(KEY, String(sinceUs));
  } catch {
    return;
  }
}

/** Returns and removes the note left by the previous page load. */
export function takeMemoryNote(): InstantUs | null {
  try {
    const note = sessionStorage.getItem(KEY);
    sessionStorage.removeItem(KEY);
    return note === null || !/^\d+$/.test(note) ? null : Number(note);
  } catch {
    return null;
  }
}
