import type { IDBPDatabase, OpenDBCallbacks } from 'idb';
import { StorageError, type OpenResult } from './contract.ts';
import { toStorageFailure } from './storage-failure.ts';

/** An open database with a notification for connection loss. */
export interface WatchedDatabase<Database> {
  readonly database: Database;
  /** Calls the listener at most once, and immediately if the connection is already lost. */
  onLost(lossListener: (error: StorageError) => void): void;
}

/** In private windows and broken profiles, an open request may never complete. */
const OPEN_TIMEOUT_MS = 6000;

/**
 * Opens a database. Returns an error value if IndexedDB is missing, denied, blocked by another tab or does not respond.
 */
export function openDatabase<Schema>(
  open: (callbacks: OpenDBCallbacks<Schema>) => Promise<IDBPDatabase<Schema>>,
): Promise<OpenResult<WatchedDatabase<IDBPDatabase<Schema>>>> {
  if (typeof indexedDB === 'undefined')
    return Promise.resolve({
      ok: false,
      problem: { kind: 'refused', message: 'IndexedDB is not available in this browser.' },
    });
  return new Promise((resolve) => {
    let settled = false;
    const timeout = setTimeout(() => {
      settled = true;
      resolve({
        ok: false,
        problem: { kind: 'blocked', message: 'The browser’s storage is not responding.' },
      });
    }, OPEN_TIMEOUT_MS);
    let database: IDBPDatabase<Schema> | null = null;
    let lost: StorageError | null = null;
    let lossListener: ((error: StorageError) => void) | null = null;
    const lose = (message: string): void => {
      lost ??= new StorageError({ kind: 'lost', message });
      lossListener?.(lost);
      lossListener = null;
    };
    const callbacks: OpenDBCallbacks<Schema> = {
      blocked() {
        settled = true;
        clearTimeout(timeout);
        resolve({
          ok: false,
          problem: {
            kind: 'blocked',
            message: 'Another tab holds an older version of the database open. Close it and try again.',
          },
        });
      },
      // Another tab wants to delete or upgrade the database, and would be blocked by this connection.
      blocking() {
        lose('Another tab has taken over the database.');
        database?.close();
      },
      terminated() {
        lose('The browser closed the database.');
      },
    };
    // The call can throw synchronously if storage is forbidden.
    Promise.resolve()
      .then(() => open(callbacks))
      .then(
        (opened) => {
          clearTimeout(timeout);
          // The caller has already received a `blocked` error.
          if (settled) return opened.close();
          database = opened;
          const onLost = (listener: (error: StorageError) => void): void => {
            if (lost !== null) listener(lost);
            else lossListener = listener;
          };
          return resolve({ ok: true, store: { database: opened, onLost } });
        },
        (error: unknown) => {
          clearTimeout(timeout);
          resolve({ ok: false, problem: toStorageFailure(error) });
        },
      );
  });
}
