import type { OpenLesson } from '../../lessons/open-lesson.ts';
import { isEmbeddedPage } from '../interactions/page-address.ts';

/**
 * The sessionStorage key for the lesson that is open when the page unloads. Change it whenever `OpenLesson` changes,
 * apart from its steps, which are rebuilt on resuming.
 */
const KEY = 'highwater.left-lesson.1';

/** `learnerKey` is the `identityKey` of the learner whose attempt it is. */
type SavedLesson = OpenLesson & { readonly learnerKey?: string };

/** An embed neither saves nor resumes, because all frames of a tab share its sessionStorage. */
export function saveOpenLesson(open: SavedLesson | null): void {
  if (isEmbeddedPage()) return;
  try {
    if (open === null) sessionStorage.removeItem(KEY);
    else sessionStorage.setItem(KEY, JSON.stringify(open));
  } catch {
    // Without sessionStorage, the lesson ends with the page.
  }
}

export function hasSavedLesson(): boolean {
  try {
    return !isEmbeddedPage() && sessionStorage.getItem(KEY) !== null;
  } catch {
    return false;
  }
}

/** Returns the saved lesson without validation, since only this page writes it. */
export function readSavedLesson(): SavedLesson | null {
  return JSON.parse(sessionStorage.getItem(KEY) ?? 'null') as SavedLesson | null;
}
