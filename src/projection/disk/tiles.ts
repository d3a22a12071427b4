import type { Codecs } from '../../engine/kernel/codecs.ts';
import { required } from '../../engine/kernel/assert.ts';
import { mapGet } from '../../engine/kernel/persistent-map.ts';
import type { Offset } from '../../engine/kernel/units.ts';
import { batchAt, indexOfOffset, indexOfPosition, type BatchEntry } from '../../engine/log/batch-list.ts';
import { fileStatus, type FileStatus } from '../../engine/machine/disk-view.ts';
import { overlap, PAGE_BYTES, pageCount } from '../../engine/machine/page-ranges.ts';
import { recordCount } from '../../engine/protocol/record-batch.ts';
import { recordsInBatch } from '../focus/log-records.ts';
import type { SegmentRemoval } from './removed-batches.ts';
import type { ByteRange, Lookup, Tile } from './replica-disk-view.ts';
import { batchesIn, endOfBatches, indexOf, type SegmentFile, type StoredIndexEntry } from './segment-files.ts';

/** What decides which batches get a tile of their own. */
export interface TileContext {
  readonly codecs: Codecs;
  /** The offsets whose batches the story or the user is looking at. */
  readonly singledOut: readonly Offset[];
  /** The offsets at which a marker is drawn between two tiles. */
  readonly boundaries: readonly Offset[];
  readonly lookup: Lookup | undefined;
  /** The bytes that are being read from the disk. */
  readonly loading: readonly ByteRange[];
}

interface Source {
  readonly file: SegmentFile;
  readonly status: FileStatus;
  readonly index: readonly StoredIndexEntry[];
  readonly flippedAt: readonly number[];
  readonly context: TileContext;
}

/** A range of a segment's batches by their indexes. */
interface Run {
  readonly from: number;
  readonly end: number;
}

/** Returns about `room` tiles for a segment that is in the log. The batches that it has just lost keep their positions. */
export function tilesOf(
  file: SegmentFile,
  cut: SegmentRemoval | undefined,
  room: number,
  context: TileContext,
): Tile[] {
  const source = sourceOf(file, context);
  const log = batchesIn(file);
  const torn = cut === undefined ? null : tornBatch(cut, file);
  const others = unparsedTiles(source).map((tile) =>
    tile.position === torn?.position ? { ...tile, offsets: { from: torn.baseOffset, end: torn.lastOffset + 1 } } : tile,
  );
  const whole = cut && { ...cut, firstIndex: cut.firstIndex + (torn === null ? 0 : 1) };
  const lost =
    whole === undefined ? [] : lostTiles(whole, Math.max(2, room - log.batches.length - others.length), context);
  const gaps = [...others.map(({ position }) => position), ...(cut === undefined ? [] : [cut.keptBytes])].map(
    (position) => indexOfPosition(log.batches, position),
  );
  const runs = split({ from: 0, end: log.batches.length }, room - others.length - lost.length, {
    required: [...gaps, firstDirtyIndex(source)],
    preferred: preferredCuts(source),
  });
  const stored = [...runs.map((run) => tileOf(source, run)), ...others].sort((a, b) => a.position - b.position);
  const keptCount = stored.filter(({ position }) => position < (cut?.keptBytes ?? 0)).length;
  return stored.toSpliced(keptCount, 0, ...lost);
}

/** Returns the batch of which a power cut has left only a part. */
function tornBatch({ file: before, firstIndex, cause }: SegmentRemoval, after: SegmentFile): BatchEntry | null {
  const { batches } = batchesIn(before);
  const first = firstIndex < batches.length ? batchAt(batches, firstIndex) : null;
  return cause === 'powerCut' && first !== null && first.position < after.image.dataEnd ? first : null;
}

/** Returns the tiles of what a segment has lost, or of a whole segment that the cleaner has replaced. */
export function lostTiles(removal: SegmentRemoval, room: number, context: TileContext): Tile[] {
  const { file, firstIndex, cleaned, keptBytes } = removal;
  const source = sourceOf(file, context);
  const { batches } = batchesIn(file);
  const changes = cleaned?.flatMap((one, i) => (i > 0 && one !== cleaned[i - 1] ? [i] : [])) ?? [];
  const runs = split({ from: firstIndex, end: batches.length }, room, {
    required: [firstDirtyIndex(source)],
    preferred: [...changes, ...corruptCuts(source)],
  });
  const removedOf = ({ from, end }: Run): Tile['removed'] => {
    const [first = 'all', ...rest] = cleaned?.slice(from, end) ?? [];
    return rest.every((one) => one === first) ? first : 'some';
  };
  return [
    ...runs.map((run) => ({ ...tileOf(source, run), removed: removedOf(run) })),
    ...unparsedTiles(source)
      .filter(({ position }) => position >= keptBytes)
      .map((tile) => ({ ...tile, removed: 'all' as const })),
  ].sort((a, b) => a.position - b.position);
}

function sourceOf(file: SegmentFile, context: TileContext): Source {
  const { disk, path } = file;
  const flipped = disk.faults === null ? undefined : mapGet(disk.faults.rot, path);
  return {
    file,
    status: required(fileStatus(disk, path), 'the file of a segment'),
    index: indexOf(file),
    flippedAt: flipped?.map(({ position }) => position) ?? [],
    context,
  };
}

/**
 * Splits a range at the required indexes, and then at the preferred ones until there are `room` runs. What room remains
 * goes to the newest batches.
 */
function split(
  { from, end }: Run,
  room: number,
  cuts: { readonly required: readonly number[]; readonly preferred: readonly number[] },
): readonly Run[] {
  if (from >= end) return [];
  const isInside = (index: number): boolean => from < index && index < end;
  const starts = new Set([from, ...cuts.required.filter(isInside)]);
  const newest = Array.from({ length: Math.max(0, room) }, (_, i) => end - 1 - i);
  for (const index of [...cuts.preferred, ...newest].filter(isInside)) if (starts.size < room) starts.add(index);
  const sorted = [...starts].sort((a, b) => a - b);
  return sorted.map((start, i) => ({ from: start, end: sorted[i + 1] ?? end }));
}

/** Returns the index of the first batch that is not completely on the disk. */
function firstDirtyIndex({ file, status }: Source): number {
  const { batches } = batchesIn(file);
  return status.onDeviceUpTo >= endOfBatches(batchesIn(file))
    ? batches.length
    : indexOfPosition(batches, status.onDeviceUpTo + 1) - 1;
}

function corruptCuts({ file, flippedAt }: Source): readonly number[] {
  const { batches } = batchesIn(file);
  return flippedAt.flatMap((position) => [-1, 0].map((step) => indexOfPosition(batches, position + 1) + step));
}

function preferredCuts(source: Source): readonly number[] {
  const { file, status, context } = source;
  const { batches } = batchesIn(file);
  const { lookup } = context;
  const scanStart = lookup?.baseOffset === file.baseOffset ? lookup.entry?.position : undefined;
  return [
    ...context.singledOut
      .filter((offset) => offset >= file.baseOffset)
      .flatMap((offset) => [0, 1].map((step) => indexOfOffset(batches, offset) + step)),
    ...(scanStart === undefined ? [] : [indexOfPosition(batches, scanStart)]),
    ...corruptCuts(source),
    ...context.boundaries.map((offset) => indexOfOffset(batches, offset)),
    // A batch that straddles the edge of a cold range is not completely cached.
    ...status.coldPages.flatMap(({ from, to }) => [
      indexOfPosition(batches, from * PAGE_BYTES + 1) - 1,
      indexOfPosition(batches, to * PAGE_BYTES),
    ]),
    // It is not completely cold either, and would make a whole evicted range look partly cached.
    ...status.coldPages.flatMap(({ from, to }) => [
      to * PAGE_BYTES < status.dataEnd ? indexOfPosition(batches, to * PAGE_BYTES + 1) - 1 : 0,
      indexOfPosition(batches, from * PAGE_BYTES),
    ]),
  ];
}

function tileOf(source: Source, { from, end }: Run): Tile {
  const { batches } = batchesIn(source.file);
  const [first, last] = [batchAt(batches, from), batchAt(batches, end - 1)];
  return {
    ...bytesTile(source, first.position, last.position + last.sizeBytes),
    batchCount: end - from,
    offsets: { from: first.baseOffset, end: last.lastOffset + 1 },
    label: end - from === 1 ? labelOf(first.bytes, source.context.codecs) : null,
  };
}

function labelOf(batch: Uint8Array, codecs: Codecs): Tile['label'] {
  const count = recordCount(batch);
  if (count === 0) return { kind: 'empty' };
  if (count > 1) return { kind: 'records', count };
  const [record] = recordsInBatch(batch, codecs);
  if (record === undefined) return null;
  if (record.control !== null) return { kind: 'marker', text: record.control };
  return record.key === null ? null : { kind: 'key', text: record.key };
}

/** Returns a tile for each range of bytes that cannot be parsed as a batch. */
function unparsedTiles(source: Source): readonly Tile[] {
  const log = batchesIn(source.file);
  const tail = { position: endOfBatches(log), end: source.file.image.dataEnd };
  return [...log.damaged, tail]
    .filter(({ position, end }) => position < end)
    .map(({ position, end }) => bytesTile(source, position, end))
    .map((tile) => {
      // A wrong length or offset in the batch before it can also make these bytes unreadable.
      const before = indexOfPosition(log.batches, tile.position) - 1;
      const from = before < 0 ? 0 : batchAt(log.batches, before).position;
      const isCorrupt = source.flippedAt.some((at) => from <= at && at < tile.position + tile.sizeBytes);
      return { ...tile, damage: isCorrupt ? 'corrupt' : 'torn' };
    });
}

function bytesTile(source: Source, position: number, end: number): Tile {
  const { status, index, flippedAt, file, context } = source;
  const entries = index.filter((entry) => position <= entry.position && entry.position < end);
  const used = context.lookup?.baseOffset === file.baseOffset ? context.lookup.entry?.position : undefined;
  const entry = entries.find((one) => one.position === used) ?? entries.at(-1);
  return {
    position,
    sizeBytes: end - position,
    batchCount: 0,
    offsets: null,
    label: null,
    isOnDisk: end <= status.onDeviceUpTo,
    cached: cachedShare(source, position, end),
    damage: flippedAt.some((at) => position <= at && at < end) ? 'corrupt' : null,
    removed: 'none',
    indexEntry: entry === undefined ? null : { ...entry, moreCount: entries.length - 1 },
  };
}

function cachedShare({ status, file, context }: Source, position: number, end: number): Tile['cached'] {
  if (end > status.onDeviceUpTo) return 'all';
  if (context.loading.some((range) => range.path === file.path && range.from < end && position < range.end))
    return 'loading';
  const pages = { from: Math.floor(position / PAGE_BYTES), to: Math.ceil(end / PAGE_BYTES) };
  const coldCount = pageCount(overlap(status.coldPages, pages));
  return coldCount === 0 ? 'all' : coldCount === pages.to - pages.from ? 'none' : 'some';
}
