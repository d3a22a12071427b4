import { concatBytes, EMPTY_BYTES } from '../../engine/kernel/bytes.ts';
import { namesInFolder, readFile, type FileImage } from '../../engine/kernel/files.ts';
import { arrayGet, arrayToList } from '../../engine/kernel/persistent-array.ts';
import { mapGet } from '../../engine/kernel/persistent-map.ts';
import type { Offset } from '../../engine/kernel/units.ts';
import {
  batchAt,
  indexOfOffset,
  indexOfPosition,
  lastOffsetAt,
  pushBatch,
  type BatchEntry,
} from '../../engine/log/batch-list.ts';
import { INDEX_SUFFIX, LOG_SUFFIX, offsetOfFileName } from '../../engine/log/file-names.ts';
import { scanBatches } from '../../engine/log/scan.ts';
import {
  decodeOffsetIndex,
  emptyIndex,
  OFFSET_ENTRY_BYTES,
  type OffsetIndex,
  type OffsetIndexEntry,
} from '../../engine/log/segment-index.ts';
import type { DiskState } from '../../engine/machine/contract.ts';
import { fileStatus } from '../../engine/machine/disk-view.ts';
import type { LogPart } from '../log-holes.ts';
import { memoize } from '../memoize.ts';
import { parsedLogFile } from '../replica-rows.ts';

/** A `.log` file at one moment. It is parsed only when its batches are needed. */
export interface SegmentFile {
  readonly disk: DiskState;
  readonly path: string;
  readonly baseOffset: Offset;
  readonly image: FileImage;
}

export interface StoredIndexEntry extends OffsetIndexEntry {
  readonly isOnDisk: boolean;
}

export function isSegmentOf(folder: string, path: string): boolean {
  return path.endsWith(LOG_SUFFIX) && path.startsWith(`${folder}/`);
}

function segmentFile(disk: DiskState, path: string): SegmentFile | null {
  const image = mapGet(disk.cache, path);
  const baseOffset = offsetOfFileName(path.slice(path.lastIndexOf('/') + 1));
  return image === undefined || baseOffset === null ? null : { disk, path, baseOffset, image };
}

/** Returns the segments in a replica's directory, oldest first. */
export function segmentFiles(disk: DiskState, folder: string): readonly SegmentFile[] {
  return namesInFolder(disk.cache, folder).flatMap((name) =>
    name.endsWith(LOG_SUFFIX) ? (segmentFile(disk, `${folder}/${name}`) ?? []) : [],
  );
}

/** The latest version that was parsed of each file. A file keeps its first extent for as long as it is appended to. */
const LATEST = new WeakMap<Uint8Array, { readonly image: FileImage; readonly log: LogPart }>();

/** Parses a segment. For a file that has only grown since the last call, it parses only the new bytes. */
export function batchesIn(file: SegmentFile): LogPart {
  const { disk, path, baseOffset, image } = file;
  if (disk.faults !== null && mapGet(disk.faults.rot, path) !== undefined)
    return parsedAroundFlips(disk.cache, path, baseOffset);
  const first = arrayGet(image.extents, 0);
  const known = first === undefined ? undefined : LATEST.get(first);
  if (known?.image === image) return known.log;
  const log = (known === undefined ? null : extended(known.image, known.log, image)) ?? parsedLogFile(image);
  if (first !== undefined) LATEST.set(first, { image, log });
  return log;
}

/** After a flipped bit, the scan resumes at the next index entry, and ends at the next segment's base offset. */
const parsedAroundFlips = memoize((cache: DiskState['cache'], path: string, baseOffset: Offset): LogPart => {
  const later = namesInFolder(cache, path.slice(0, path.lastIndexOf('/')))
    .flatMap((name) => (name.endsWith(LOG_SUFFIX) ? (offsetOfFileName(name) ?? []) : []))
    .filter((offset) => offset > baseOffset);
  const bounds = { from: baseOffset, below: Math.min(...later) };
  return scanBatches(readFile(cache, path) ?? EMPTY_BYTES, bounds, decodedIndex(cache, path, baseOffset));
});

function extended(before: FileImage, log: LogPart, after: FileImage): LogPart | null {
  const count = before.extents.length;
  const isPrefix =
    after.generation === before.generation &&
    arrayGet(after.extents, count - 1) === arrayGet(before.extents, count - 1);
  if (!isPrefix || log.damaged.length > 0 || endOfBatches(log) !== before.dataEnd) return null;
  const added = Array.from({ length: after.extents.length - count }, (_, i) => arrayGet(after.extents, count + i));
  const from = lastOffsetAt(log.batches, log.batches.length - 1) + 1;
  const bytes = concatBytes(added.map((extent) => extent ?? EMPTY_BYTES));
  const scanned = scanBatches(bytes, { from, below: Infinity }, emptyIndex());
  if (scanned.damaged.length > 0) return null;
  let { batches } = log;
  for (let i = 0; i < scanned.batches.length; i++) {
    const batch = batchAt(scanned.batches, i);
    batches = pushBatch(batches, { ...batch, position: before.dataEnd + batch.position });
  }
  return { batches, damaged: log.damaged };
}

/** Returns the position after the last batch. Any bytes from there on are not a batch. */
export function endOfBatches({ batches }: LogPart): number {
  if (batches.length === 0) return 0;
  const { position, sizeBytes } = batchAt(batches, batches.length - 1);
  return position + sizeBytes;
}

/** Returns the batch that holds an offset or else the next one, as a read does. */
export function batchFrom(
  files: readonly SegmentFile[],
  offset: Offset,
): { readonly file: SegmentFile; readonly index: number; readonly batch: BatchEntry } | null {
  const floor = files.findLastIndex(({ baseOffset }) => baseOffset <= offset);
  for (const file of files.slice(Math.max(0, floor))) {
    const { batches } = batchesIn(file);
    const index = indexOfOffset(batches, offset);
    if (index < batches.length) return { file, index, batch: batchAt(batches, index) };
  }
  return null;
}

function indexPathOf(path: string): string {
  return path.slice(0, -LOG_SUFFIX.length) + INDEX_SUFFIX;
}

function decodedIndex(cache: DiskState['cache'], path: string, baseOffset: Offset): OffsetIndex {
  return decodeOffsetIndex(readFile(cache, indexPathOf(path)) ?? EMPTY_BYTES, baseOffset);
}

/** Returns the entries of a segment's `.index`, without those that a truncation has left behind in the file. */
export function indexOf(file: SegmentFile): readonly StoredIndexEntry[] {
  const { batches } = batchesIn(file);
  const durableCount = (fileStatus(file.disk, indexPathOf(file.path))?.onDeviceUpTo ?? 0) / OFFSET_ENTRY_BYTES;
  return arrayToList(decodedIndex(file.disk.cache, file.path, file.baseOffset))
    .map((entry, i) => ({ ...entry, isOnDisk: i + 1 <= durableCount }))
    .filter(({ offset, position }) => {
      const index = indexOfPosition(batches, position);
      return index < batches.length && index === indexOfOffset(batches, offset);
    });
}
