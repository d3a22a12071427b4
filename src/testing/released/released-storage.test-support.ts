import { readFileSync } from 'node:fs';
import { openDB } from 'idb';

interface SavedDatabase {
  readonly name: string;
  readonly version: number;
  readonly stores: readonly {
    readonly name: string;
    readonly autoIncrement: boolean;
    readonly rows: readonly { readonly key: IDBValidKey; readonly value: unknown }[];
  }[];
}

/** Writes the IndexedDB databases that a release left behind into the current `indexedDB`. */
export async function restoreReleasedDatabases(release: string): Promise<void> {
  const text = readFileSync(new URL(`./${release}/storage.json`, import.meta.url), 'utf8');
  const { indexedDB: databases } = JSON.parse(text, (_key, value: { $bytes?: string; $undefined?: true } | null) =>
    value?.$undefined
      ? undefined
      : value?.$bytes === undefined
        ? value
        : Uint8Array.from(Buffer.from(value.$bytes, 'base64')),
  ) as { indexedDB: readonly SavedDatabase[] };
  for (const { name, version, stores } of databases) {
    const database = await openDB(name, version, {
      upgrade(created) {
        for (const { name: storeName, autoIncrement, rows } of stores) {
          const store = created.createObjectStore(storeName, { autoIncrement });
          for (const { key, value } of rows) void store.put(value, key);
        }
      },
    });
    database.close();
  }
}
