import type { Lesson } from '../../lessons/format/lesson.ts';
import { parseDraft, type DraftError } from '../../lessons/authoring/parse-draft.ts';
import { readStored, readStoredList, writeStored } from './local-storage.ts';

/** This key lists the drafts' ids, newest first. Each draft has a key of its own, so that two tabs can edit two drafts. */
const KEY = 'highwater.drafts';

/** The drafts that could not be stored. They last as long as the page, so that a preview does not lose them. */
const unsaved = new Map<string, Lesson>();

/** A stored draft that is damaged, or that a later release wrote. It stays in storage until the teacher deletes it. */
interface UnreadableDraft extends DraftError {
  readonly id: string;
  readonly source: string;
}

/** Returns a draft, or null if there is none that can be read. */
export function readDraft(id: string): Lesson | null {
  const stored = readStoredDraft(id);
  return unsaved.get(id) ?? (stored?.ok === true ? stored.lesson : null);
}

function readStoredDraft(id: string): { readonly ok: true; readonly lesson: Lesson } | UnreadableDraft | null {
  const source = readStored(`${KEY}.${id}`);
  if (source === null) return null;
  const parsed = parseDraft(source);
  // A draft that was set aside still contains the id that another one now has.
  return parsed.ok ? { ok: true, lesson: { ...parsed.lesson, id } } : { ...parsed, id, source };
}

export function listUnreadableDrafts(): readonly UnreadableDraft[] {
  return readStoredList(KEY)
    .map(readStoredDraft)
    .filter((stored) => stored?.ok === false);
}

export function listDrafts(): readonly Lesson[] {
  return [...new Set([...unsaved.keys(), ...readStoredList(KEY)])].flatMap((id) => readDraft(id) ?? []);
}

/** Returns false if the browser did not store the draft. */
export function saveDraft(draft: Lesson): boolean {
  const { id } = draft;
  const old = readStoredDraft(id);
  // A file can have the id of an unreadable draft, which is then set aside.
  const isFree = old?.ok !== false || writeDraft(`kept-${Date.now().toString(36)}`, old.source);
  const isSaved = isFree && writeDraft(id, JSON.stringify(draft));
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

function writeDraft(id: string, source: string): boolean {
  return writeStored(`${KEY}.${id}`, source) && writeStored(KEY, JSON.stringify([id, ...idsWithout(id)]));
}

function idsWithout(id: string): readonly string[] {
  return readStoredList(KEY).filter((other) => other !== id);
}
