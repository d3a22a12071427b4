import type { InstantUs } from '../../engine/kernel/units.ts';

/**
 * One write to a machine's persisted device. A file's data is `[0, dataEnd)`, and the rest of its size reads as zeros
 * that are not stored. Writing to a missing path creates it; renaming or deleting one does nothing.
 */
export type DeviceWrite =
  /** Appends at the end of the data. The size grows only if the data exceeds it. */
  | { readonly op: 'append'; readonly path: string; readonly bytes: Uint8Array }
  /** Replaces the content with `bytes`. */
  | { readonly op: 'put'; readonly path: string; readonly bytes: Uint8Array }
  /** Sets the size by truncating the data or padding it with zeros. */
  | { readonly op: 'resize'; readonly path: string; readonly sizeBytes: number }
  /** Replaces any file at `to`. */
  | { readonly op: 'rename'; readonly from: string; readonly to: string }
  | { readonly op: 'delete'; readonly path: string };

/** Writes that are committed atomically. */
export interface DeviceBatch {
  readonly writes: readonly DeviceWrite[];
  /** The simulated device's change count after this batch. */
  readonly flushSequence: number;
  readonly atUs: InstantUs;
  /** `strict` waits for the physical disk; `relaxed` is enough to survive a page reload. */
  readonly durability: 'relaxed' | 'strict';
}

export interface DeviceFile {
  readonly path: string;
  /** The data without its trailing zero padding. */
  readonly bytes: Uint8Array;
  readonly sizeBytes: number;
}

/** Identifies the last committed batch. Both fields are 0 before the first. */
export interface DevicePosition {
  readonly flushSequence: number;
  readonly atUs: InstantUs;
}

/** The content and position of a device. Files are sorted by path in code unit order. */
export interface DeviceImage extends DevicePosition {
  readonly files: readonly DeviceFile[];
}

/**
 * The storage interface for a machine's device. Calls take effect in order. After a storage failure, every call rejects
 * with a `StorageError`.
 */
export interface DeviceStore {
  load(): Promise<DeviceImage>;
  /** Returns the position without reading files. At flush 0 the device is empty. */
  position(): Promise<DevicePosition>;
  /** Commits a batch in one transaction and resolves once it is durable. A failed batch changes nothing. */
  commit(batch: DeviceBatch): Promise<void>;
  /** Returns the image at a flush, or null unless it is the latest one. Older images come from replaying the run. */
  imageAt(flushSequence: number): Promise<DeviceImage | null>;
  /** Waits for pending operations and closes the store without deleting it. */
  close(): Promise<void>;
  /** Closes and deletes everything. */
  destroy(): Promise<void>;
}

/** Why storage is unavailable. It is shown to the user, who can continue in memory. */
export type StorageFailure =
  /** Another tab holds an older version of the database open. */
  | { readonly kind: 'blocked'; readonly message: string }
  | { readonly kind: 'quota'; readonly message: string }
  /** The browser does not allow storage here (private window, settings, no secure context). */
  | { readonly kind: 'refused'; readonly message: string }
  | { readonly kind: 'otherTab'; readonly message: string }
  /** The stored data is inconsistent with itself or with the run. */
  | { readonly kind: 'corrupt'; readonly message: string }
  /** The connection was closed or lost, for example because storage was cleared or another tab deleted the database. */
  | { readonly kind: 'lost'; readonly message: string };

/** A failure of the browser's storage, not of the simulated cluster. It stops the run. */
export class StorageError extends Error {
  readonly problem: StorageFailure;

  constructor(error: StorageFailure) {
    super(error.message);
    this.name = 'StorageError';
    this.problem = error;
  }
}

export type OpenResult<Store> =
  | { readonly ok: true; readonly store: Store }
  | { readonly ok: false; readonly problem: StorageFailure };
