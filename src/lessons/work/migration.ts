import { sortedJson } from '../format/lesson-json.ts';
import { lastTypedIdentity, readEarlierWork } from './earlier-storage.ts';
import { digestOf, entryOf } from './entries.ts';
import { identityKey, isUnnamed, type Identity } from './identity.ts';
import { ownerEntry, type StoredRecords, type WorkStorage } from './stored-records.ts';

/** This key lists a digest of each piece of work that has been migrated. */
const MIGRATED_KEY = 'highwater.migrated-work';

/**
 * Queues the work of earlier releases that has not been migrated yet. Their keys stay as they are, because an earlier
 * release may still be hosted beside this one. Returns the function to call once all of it is stored.
 */
export function queueEarlierWork(storage: WorkStorage, records: StoredRecords, nowMs: number): () => void {
  const migratedText = storage.read(MIGRATED_KEY);
  const migrated = new Set(migratedText?.split(' '));
  const added = readEarlierWork(storage)
    .map((work) => ({ ...work, digest: digestOf(sortedJson(work.content)) }))
    .filter(({ digest }) => !migrated.has(digest));
  if (added.length === 0) return () => undefined;
  const recordOf = (owner: Identity): string => {
    // A migration that is repeated, in another tab or after a failed write, arrives at the same records.
    const id = `earlier-${digestOf(`${migratedText} ${identityKey(owner)}`)}`;
    records.add(id, [ownerEntry(owner, 0)]);
    return id;
  };
  const typed = lastTypedIdentity(storage);
  if (migratedText === null && !isUnnamed(typed)) recordOf(typed);
  // The first migration finds work that is older than all else. A later one finds work that was done since.
  const startMs = migratedText === null ? 1 : nowMs;
  for (const [i, { owner, content }] of added.entries()) records.add(recordOf(owner), [entryOf(content, startMs + i)]);
  return () => void storage.write(MIGRATED_KEY, [...migrated, ...added.map(({ digest }) => digest)].join(' '));
}
