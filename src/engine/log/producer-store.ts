import type { EpochMs, Offset } from '../kernel/units.ts';
import { DELETED_SUFFIX, snapshotPath } from './file-names.ts';
import type { LogScope } from './log-scope.ts';
import { decodeSnapshot, encodeSnapshot } from './producer-snapshot.ts';
import {
  findProducer,
  updateProducers,
  withoutExpired,
  type ProducerBatchHeader,
  type Producers,
} from './producer-state.ts';
import {
  abortedTxn,
  completeTransaction,
  dropReplicated,
  NO_TRANSACTIONS,
  startTransaction,
  type CompletedTxn,
  type Transactions,
} from './transactions.ts';
import type { AbortedTxn } from './txn-index.ts';
import { withoutSettled, type VerificationState } from './verification-state.ts';

/** ProducerStateManager: the producers as of `mapEndOffset`, and the snapshot files on disk. */
export interface ProducerStore {
  readonly producers: Producers;
  /** Transactions that hold back the last stable offset. */
  readonly transactions: Transactions;
  readonly verifications: readonly VerificationState[];
  readonly mapEndOffset: Offset;
  readonly lastSnapshotOffset: Offset;
  /**
   * The snapshots in offset order. Their bytes stay in memory so that a truncation can restore one without a disk read.
   */
  readonly snapshots: readonly Snapshot[];
}

export interface Snapshot {
  readonly offset: Offset;
  readonly bytes: Uint8Array;
}

/** The input for rebuilding producer state. `headersBetween` reads the headers of all batches in [from, to). */
export interface ProducerSource {
  readonly logStartOffset: Offset;
  readonly segmentBases: readonly Offset[];
  headersBetween(from: Offset, to: Offset, scope: LogScope): readonly ProducerBatchHeader[];
}

export function emptyProducerStore(snapshots: readonly Snapshot[]): ProducerStore {
  return {
    producers: [],
    transactions: NO_TRANSACTIONS,
    verifications: [],
    mapEndOffset: 0,
    lastSnapshotOffset: 0,
    snapshots,
  };
}

/** The updated store, and the aborted transactions to add to the transaction index. */
export interface AppliedBatches {
  readonly store: ProducerStore;
  readonly aborted: readonly AbortedTxn[];
}

const NONE_ABORTED: readonly AbortedTxn[] = [];

/**
 * Applies the producer batches of one append. As in Kafka, all the set's transactions start before any completes, so an
 * index entry's last stable offset can come from a later transaction in the set.
 */
export function applyBatches(
  before: ProducerStore,
  batches: readonly ProducerBatchHeader[],
  endOffset: Offset,
): AppliedBatches {
  let { producers, transactions, verifications } = before;
  const completed: CompletedTxn[] = [];
  for (const batch of batches) {
    const openedAt = findProducer(producers, batch.producerId)?.currentTxnFirstOffset ?? -1;
    producers = updateProducers(producers, batch);
    verifications = withoutSettled(verifications, batch);
    if (batch.isControl) {
      if (openedAt < 0 || batch.marker === null) continue;
      completed.push({
        producerId: batch.producerId,
        firstOffset: openedAt,
        lastOffset: batch.baseOffset,
        isAborted: batch.marker.isAbort,
      });
    } else if (batch.isTransactional && openedAt < 0) {
      transactions = startTransaction(transactions, { producerId: batch.producerId, firstOffset: batch.baseOffset });
    }
  }
  const aborted: AbortedTxn[] = [];
  for (const txn of completed) {
    if (txn.isAborted) aborted.push(abortedTxn(transactions, txn));
    transactions = completeTransaction(transactions, txn);
  }
  return { store: copyStore(before, { producers, transactions, verifications, mapEndOffset: endOffset }), aborted };
}

/** Applies one batch. A batch without a producer id only advances `mapEndOffset`. */
function applyBatch(store: ProducerStore, batch: ProducerBatchHeader): AppliedBatches {
  const endOffset = batch.lastOffset + 1;
  if (batch.producerId >= 0) return applyBatches(store, [batch], endOffset);
  return { store: updateMapEndOffset(store, endOffset), aborted: NONE_ABORTED };
}

/** Advances `mapEndOffset` past batches that have no producer id (ProducerStateManager.updateMapEndOffset). */
export function updateMapEndOffset(store: ProducerStore, endOffset: Offset): ProducerStore {
  const { producers, transactions, verifications } = store;
  return copyStore(store, { producers, transactions, verifications, mapEndOffset: endOffset });
}

/** Copies the store field by field, because it runs on every append. */
function copyStore(
  store: ProducerStore,
  to: Pick<ProducerStore, 'producers' | 'transactions' | 'verifications' | 'mapEndOffset'>,
): ProducerStore {
  return {
    producers: to.producers,
    transactions: to.transactions,
    verifications: to.verifications,
    mapEndOffset: to.mapEndOffset,
    lastSnapshotOffset: store.lastSnapshotOffset,
    snapshots: store.snapshots,
  };
}

/**
 * Drops the completed transactions below the high watermark, which no longer hold back the last stable offset. Returns
 * the same store if there are none.
 */
export function onHighWatermarkUpdated(store: ProducerStore, highWatermark: Offset): ProducerStore {
  const transactions = dropReplicated(store.transactions, highWatermark);
  return transactions === store.transactions ? store : { ...store, transactions };
}

/**
 * Writes `<mapEndOffset>.snapshot` unless one exists at or above that offset. `path` is null if nothing was written.
 */
export function takeSnapshot(
  store: ProducerStore,
  dir: string,
  scope: LogScope,
): { readonly store: ProducerStore; readonly path: string | null } {
  if (store.mapEndOffset <= store.lastSnapshotOffset) return { store, path: null };
  const offset = store.mapEndOffset;
  const bytes = encodeSnapshot(store.producers);
  const path = snapshotPath(dir, offset);
  scope.effects.push({ type: 'replace', path, bytes });
  const snapshots = [
    ...store.snapshots.filter((snapshot) => snapshot.offset < offset),
    { offset, bytes },
    ...store.snapshots.filter((snapshot) => snapshot.offset > offset),
  ];
  return { store: { ...store, lastSnapshotOffset: offset, snapshots }, path };
}

/** Immediately deletes the snapshots whose offset matches the predicate. */
function deleteSnapshots(
  store: ProducerStore,
  dir: string,
  shouldDelete: (offset: Offset) => boolean,
  scope: LogScope,
): ProducerStore {
  const retained = store.snapshots.filter((snapshot) => !shouldDelete(snapshot.offset));
  if (retained.length === store.snapshots.length) return store;
  for (const snapshot of store.snapshots) {
    if (shouldDelete(snapshot.offset)) scope.effects.push({ type: 'delete', path: snapshotPath(dir, snapshot.offset) });
  }
  return { ...store, snapshots: retained };
}

/**
 * Renames the snapshots of deleted segments to `.deleted`; returns the new paths, for the deletion that follows later.
 */
export function markSnapshotsDeleted(
  store: ProducerStore,
  dir: string,
  bases: readonly Offset[],
  scope: LogScope,
): { readonly store: ProducerStore; readonly paths: readonly string[] } {
  const retired = store.snapshots.filter((snapshot) => bases.includes(snapshot.offset));
  const paths = retired.map((snapshot) => {
    const from = snapshotPath(dir, snapshot.offset);
    scope.effects.push({ type: 'rename', from, to: from + DELETED_SUFFIX });
    return from + DELETED_SUFFIX;
  });
  if (paths.length === 0) return { store, paths };
  return {
    store: { ...store, snapshots: store.snapshots.filter((snapshot) => !bases.includes(snapshot.offset)) },
    paths,
  };
}

/** Deletes the snapshots that match no segment base, except the latest if it is above the last base. */
export function removeStraySnapshots(
  store: ProducerStore,
  dir: string,
  segmentBases: readonly Offset[],
  scope: LogScope,
): ProducerStore {
  const lastBase = segmentBases[segmentBases.length - 1] ?? -1;
  const strays = store.snapshots.map((snapshot) => snapshot.offset).filter((offset) => !segmentBases.includes(offset));
  const latest = strays[strays.length - 1] ?? -1;
  return deleteSnapshots(
    store,
    dir,
    (offset) => strays.includes(offset) && (offset !== latest || offset < lastBase),
    scope,
  );
}

/** Clears all producer state and snapshots and restarts at `offset`. */
export function restartProducers(store: ProducerStore, dir: string, offset: Offset, scope: LogScope): ProducerStore {
  const cleared = deleteSnapshots(store, dir, () => true, scope);
  return { ...cleared, producers: [], transactions: NO_TRANSACTIONS, lastSnapshotOffset: 0, mapEndOffset: offset };
}

export function onLogStartIncremented(store: ProducerStore, logStartOffset: Offset): ProducerStore {
  const latest = store.snapshots[store.snapshots.length - 1];
  return {
    ...store,
    transactions: dropReplicated(store.transactions, logStartOffset),
    mapEndOffset: Math.max(store.mapEndOffset, logStartOffset),
    lastSnapshotOffset: latest?.offset ?? logStartOffset,
  };
}

interface ReloadTarget {
  readonly dir: string;
  readonly lastOffset: Offset;
  /** `producer.id.expiration.ms`, after which an idle producer is removed. */
  readonly expirationMs: number;
  readonly source: ProducerSource;
}

/** ProducerStateManager.removeExpiredProducers. */
export function removeExpiredProducers(store: ProducerStore, nowMs: EpochMs, expirationMs: number): ProducerStore {
  const producers = withoutExpired(store.producers, nowMs, expirationMs);
  const verifications = store.verifications.filter(({ createdMs }) => nowMs - createdMs < expirationMs);
  const isSame = producers === store.producers && verifications.length === store.verifications.length;
  return isSame ? store : { ...store, producers, verifications };
}

/**
 * Rebuilds the producer state as of `lastOffset` from the newest usable snapshot and the batches after it
 * (UnifiedLog.rebuildProducerState). It writes snapshots at the last two segment bases and at the end. After a clean
 * shutdown with no snapshots it reads nothing.
 */
export function rebuildProducers(
  store: ProducerStore,
  target: ReloadTarget & { readonly reloadFromCleanShutdown: boolean },
  scope: LogScope,
): ProducerStore {
  const { dir, lastOffset, source } = target;
  const bases = source.segmentBases.slice(-2);
  if (store.snapshots.length === 0 && target.reloadFromCleanShutdown) {
    let marked = store;
    for (const offset of [...bases, lastOffset])
      marked = takeSnapshot({ ...marked, mapEndOffset: offset }, dir, scope).store;
    return marked;
  }
  const wasEmpty =
    store.producers.length === 0 && store.transactions.unreplicated.length === 0 && store.mapEndOffset >= lastOffset;
  let rebuilt = truncateAndReload(store, target, scope);
  if (lastOffset > rebuilt.mapEndOffset && !wasEmpty) {
    const firstSegment = Math.max(0, lastIndexAtOrBelow(source.segmentBases, rebuilt.mapEndOffset));
    for (let i = firstSegment; i < source.segmentBases.length; i++) {
      const base = source.segmentBases[i] ?? 0;
      if (base >= lastOffset) break;
      const from = Math.max(base, rebuilt.mapEndOffset, source.logStartOffset);
      rebuilt = { ...rebuilt, mapEndOffset: from };
      if (bases.includes(base)) rebuilt = takeSnapshot(rebuilt, dir, scope).store;
      const to = Math.min(source.segmentBases[i + 1] ?? lastOffset, lastOffset);
      for (const header of source.headersBetween(from, to, scope)) rebuilt = applyBatch(rebuilt, header).store;
    }
  }
  return takeSnapshot({ ...rebuilt, mapEndOffset: lastOffset }, dir, scope).store;
}

function truncateAndReload(store: ProducerStore, target: ReloadTarget, scope: LogScope): ProducerStore {
  const { dir, lastOffset } = target;
  const { logStartOffset } = target.source;
  const inRange = deleteSnapshots(store, dir, (offset) => offset > lastOffset || offset <= logStartOffset, scope);
  if (lastOffset === inRange.mapEndOffset) return onLogStartIncremented(inRange, logStartOffset);
  return loadFromSnapshot(inRange, target, scope);
}

/** Loads the newest valid snapshot and deletes newer corrupt ones. */
function loadFromSnapshot(store: ProducerStore, target: ReloadTarget, scope: LogScope): ProducerStore {
  let left = store;
  for (;;) {
    const newest = left.snapshots[left.snapshots.length - 1];
    if (newest === undefined) {
      const { logStartOffset } = target.source;
      return {
        ...left,
        producers: [],
        transactions: NO_TRANSACTIONS,
        mapEndOffset: logStartOffset,
        lastSnapshotOffset: logStartOffset,
      };
    }
    scope.effects.push({
      type: 'read',
      path: snapshotPath(target.dir, newest.offset),
      position: 0,
      sizeBytes: newest.bytes.length,
      by: 'start',
    });
    const stored = decodeSnapshot(newest.bytes);
    if (stored !== null) {
      const producers = withoutExpired(stored, scope.context.nowMs, target.expirationMs);
      return {
        ...left,
        producers,
        transactions: openTransactions(producers),
        mapEndOffset: newest.offset,
        lastSnapshotOffset: newest.offset,
      };
    }
    left = deleteSnapshots(left, target.dir, (offset) => offset === newest.offset, scope);
  }
}

/** Returns the open transactions recorded in a snapshot's producers. */
function openTransactions(producers: Producers): Transactions {
  let transactions = NO_TRANSACTIONS;
  for (const { producerId, currentTxnFirstOffset } of producers) {
    if (currentTxnFirstOffset >= 0)
      transactions = startTransaction(transactions, { producerId, firstOffset: currentTxnFirstOffset });
  }
  return transactions;
}

function lastIndexAtOrBelow(bases: readonly Offset[], offset: Offset): number {
  let index = -1;
  while (index + 1 < bases.length && (bases[index + 1] ?? 0) <= offset) index += 1;
  return index;
}
