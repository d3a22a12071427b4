import type { OpenLesson } from '../../lessons/open-lesson.ts';

/** A lesson that is open when the page goes, kept for the tab, as its run is. Whoever changes `OpenLesson` gives this another name. */
const KEY = 'highwater.left-lesson.1';

export function keepLeftLesson(open: OpenLesson | null): void {
  try {
    if (open === null) sessionStorage.removeItem(KEY);
    else sessionStorage.setItem(KEY, JSON.stringify(open));
  } catch {
    // Storage may be refused; then a lesson ends with the page.
  }
}

export function hasLeftLesson(): boolean {
  try {
    return sessionStorage.getItem(KEY) !== null;
  } catch {
    return false;
  }
}

/** Only this page writes it, so it is what was kept. */
export function readLeftLesson(): OpenLesson | null {
  return JSON.parse(sessionStorage.getItem(KEY) ?? 'null') as OpenLesson | null;
}
