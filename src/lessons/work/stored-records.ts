import type { StoredTexts } from './earlier-storage.ts';
import { entryOf, parseEntry, replaces, slotOf, type Entry } from './entries.ts';
import { UNNAMED, type Identity } from './identity.ts';
import { contentsOf, mergeEntries, type Work } from './work.ts';

/** The part of localStorage that is used. */
export interface WorkStorage extends StoredTexts {
  /** Stores a text, or removes it for null. Returns false if storage is denied or full. */
  write(key: string, text: string | null): boolean;
}

export const WORK_PREFIX = 'highwater.work.';

/** The entries that are stored under one id. Naming its owner is one write, so work never moves between keys. */
export interface WorkRecord {
  readonly id: string;
  readonly owner: Identity;
  readonly entries: Work;
  /** The entries that storage has refused so far. They last as long as the page. */
  readonly unsaved: readonly Entry[];
}

interface PlacedEntry {
  readonly recordId: string;
  readonly entry: Entry;
}

interface PendingEntry extends PlacedEntry {
  /** What storage had under the entry's key when it was queued. */
  readonly base: Entry | null;
}

/**
 * Reads and writes records. localStorage has no transactions, so each entry has a key of its own, and a tab never
 * writes back what it has only read.
 */
export class StoredRecords {
  readonly #storage: WorkStorage;
  /** The entries that wait to be written, by key. */
  readonly #pending = new Map<string, PendingEntry>();
  /** The last text that was read from each key, with its entry. */
  readonly #parsed = new Map<string, { readonly text: string; readonly entry: Entry }>();

  constructor(storage: WorkStorage) {
    this.#storage = storage;
  }

  get isSaved(): boolean {
    return this.#pending.size === 0;
  }

  /** Returns every record, with the entries that are not stored yet. */
  read(): readonly WorkRecord[] {
    const [stored, pending] = [byRecord(this.#storedEntries()), byRecord([...this.#pending.values()])];
    return [...new Set([...stored.keys(), ...pending.keys()])].toSorted().map((id) => {
      const unsaved = pending.get(id) ?? [];
      const entries = mergeEntries([...(stored.get(id) ?? []), ...unsaved]);
      return { id, owner: ownerOf(id, entries), entries, unsaved };
    });
  }

  /** Queues entries for `flush`. */
  add(recordId: string, entries: readonly Entry[]): void {
    for (const entry of entries) {
      const key = keyOf(recordId, slotOf(entry.content));
      const waiting = this.#pending.get(key);
      if (waiting === undefined || replaces(entry, waiting.entry))
        this.#pending.set(key, { recordId, entry, base: this.#entryAt(key) });
    }
  }

  /** Tries to write all queued entries. Work waits for its record's owner, or it would be unnamed after a reload. */
  flush(): void {
    const isOwner = ({ entry }: PlacedEntry): boolean => entry.content.kind === 'owner';
    const queued = [...this.#pending].toSorted(([, a], [, b]) => Number(isOwner(b)) - Number(isOwner(a)));
    for (const [key, placed] of queued) {
      const waitsForOwner = !isOwner(placed) && this.#pending.has(keyOf(placed.recordId, 'owner'));
      // Another tab has named the record since, so this name would take it from its owner.
      const isOvertaken = isOwner(placed) && this.#entryAt(key) !== placed.base;
      if (isOvertaken || (!waitsForOwner && this.#write(key, placed))) this.#pending.delete(key);
    }
  }

  remove(recordId: string, isRemoved: (entry: Entry) => boolean): void {
    for (const [key, placed] of this.#pending)
      if (placed.recordId === recordId && isRemoved(placed.entry)) this.#pending.delete(key);
    for (const stored of this.#storedEntries())
      if (stored.recordId === recordId && isRemoved(stored.entry)) this.#storage.write(stored.key, null);
  }

  /** Returns whether storage now has the entry, or one that ranks above it. */
  #write(key: string, { recordId, entry }: PlacedEntry): boolean {
    const existing = this.#entryAt(key);
    if (existing !== null) {
      const ownKey = keyOf(recordId, slotOf(existing.content));
      if (ownKey === key && !replaces(entry, existing)) return true;
      // What is under this key cannot be read, so it moves to the slot of an unreadable entry first.
      if (ownKey !== key && !this.#write(ownKey, { recordId, entry: existing })) return false;
    }
    return this.#storage.write(key, JSON.stringify(entry));
  }

  #storedEntries(): readonly (PlacedEntry & { readonly key: string })[] {
    return this.#storage.keys().flatMap((key) => {
      const entry = key.startsWith(WORK_PREFIX) ? this.#entryAt(key) : null;
      const [recordId = ''] = key.slice(WORK_PREFIX.length).split('.');
      return entry === null ? [] : [{ key, recordId, entry }];
    });
  }

  #entryAt(key: string): Entry | null {
    const text = this.#storage.read(key);
    if (text === null) return null;
    const known = this.#parsed.get(key);
    const entry = known?.text === text ? known.entry : parseEntry(text, key);
    this.#parsed.set(key, { text, entry });
    return entry;
  }
}

export function ownerEntry(identity: Identity, atMs: number): Entry {
  return entryOf({ kind: 'owner', identity }, atMs);
}

/** A record whose owner cannot be read uses its id as the name, so that its work is not given to the unnamed learner. */
function ownerOf(recordId: string, entries: Work): Identity {
  const isUnreadable = contentsOf(entries, 'unreadable').some(({ source }) => source === keyOf(recordId, 'owner'));
  return contentsOf(entries, 'owner')[0]?.identity ?? (isUnreadable ? { ...UNNAMED, name: recordId } : UNNAMED);
}

function keyOf(recordId: string, slot: string): string {
  return `${WORK_PREFIX}${recordId}.${slot}`;
}

function byRecord(placed: readonly PlacedEntry[]): ReadonlyMap<string, readonly Entry[]> {
  const records = new Map<string, Entry[]>();
  for (const { recordId, entry } of placed) {
    if (!records.has(recordId)) records.set(recordId, []);
    records.get(recordId)?.push(entry);
  }
  return records;
}
