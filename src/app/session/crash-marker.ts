const KEY = 'highwater.pageIsOpen';

/**
 * Marks the page as open until it unloads, and returns whether the previous page left its mark behind. A tab that
 * crashed or was killed never unloads.
 */
export function watchForCrash(page: Pick<Window, 'localStorage' | 'addEventListener'>): boolean {
  try {
    const { localStorage } = page;
    const hasCrashed = localStorage.getItem(KEY) !== null;
    const mark = (): void => localStorage.setItem(KEY, 'true');
    mark();
    page.addEventListener('pageshow', mark);
    page.addEventListener('pagehide', () => localStorage.removeItem(KEY));
    return hasCrashed;
  } catch (error) {
    // A browser that blocks storage has no stored run to resume either.
    if (error instanceof DOMException) return false;
    throw error;
  }
}
