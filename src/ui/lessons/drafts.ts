import type { Lesson } from '../../lessons/format/lesson.ts';
import { isObject } from '../../scenario/format/schema.ts';
import { readStoredJson, readStoredList, writeStored } from './local-storage.ts';

/** This key lists the drafts' ids, newest first. Each draft has a key of its own, so that two tabs can edit two drafts. */
const KEY = 'highwater.drafts';

/** The drafts that could not be stored. They last as long as the page, so that a preview does not lose them. */
const unsaved = new Map<string, Lesson>();

/** Returns a draft. It is a lesson in format 1 whose texts may be blank, so it is validated only when it is shared. */
export function readDraft(id: string): Lesson | null {
  const draft = unsaved.get(id) ?? readStoredJson(`${KEY}.${id}`);
  return isObject(draft) && draft['format'] === 1 ? (draft as unknown as Lesson) : null;
}

export function listDrafts(): readonly Lesson[] {
  return [...new Set([...unsaved.keys(), ...readStoredList(KEY)])].flatMap((id) => readDraft(id) ?? []);
}

/** Returns false if the browser did not store the draft. */
export function saveDraft(draft: Lesson): boolean {
  const { id } = draft;
  const isSaved =
    writeStored(`${KEY}.${id}`, JSON.stringify(draft)) && writeStored(KEY, JSON.stringify([id, ...idsWithout(id)]));
  if (isSaved) unsaved.delete(id);
  else unsaved.set(id, draft);
  return isSaved;
}

/** Reports the changes that other tabs make to a draft, until the returned function is called. */
export function watchDraft(id: string, onChange: (draft: Lesson) => void): () => void {
  const listener = ({ key }: StorageEvent): void => {
    const draft = key === `${KEY}.${id}` ? readDraft(id) : null;
    if (draft !== null) onChange(draft);
  };
  addEventListener('storage', listener);
  return () => removeEventListener('storage', listener);
}

export function deleteDraft(id: string): void {
  unsaved.delete(id);
  writeStored(`${KEY}.${id}`, null);
  writeStored(KEY, JSON.stringify(idsWithout(id)));
}

function idsWithout(id: string): readonly string[] {
  return readStoredList(KEY).filter((other) => other !== id);
}
