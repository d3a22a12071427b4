import type { ByteRange, ReplicaDiskView, SegmentView, Tile } from '../../../projection/disk/replica-disk-view.ts';
import type { OffsetRange, PartitionView } from '../../../projection/view.ts';
import type { DiskFrame, PlacedHidden, PlacedSegment, PlacedTile } from './disk-frame.ts';

/** Everything that the parts of the drawing share. */
export interface DiskScene {
  readonly frame: DiskFrame;
  readonly disk: ReplicaDiskView;
  readonly partition: Pick<PartitionView, 'key' | 'topic' | 'partition'>;
  readonly host: string;
  readonly segments: readonly PlacedSegment[];
  readonly hidden: readonly PlacedHidden[];
}

/** A movement takes this many times as long as an effect on Replicas, because no slow message precedes it. */
export const SLIDE_SETTLES = 3;

/** Returns the tiles that are still in the log. */
export function storedTiles(segments: readonly PlacedSegment[]): readonly PlacedTile[] {
  return segments.flatMap(({ tiles }) => tiles).filter(({ tile }) => tile.removed !== 'all');
}

export function hasOffsets({ offsets }: Tile, range: OffsetRange): boolean {
  return offsets !== null && offsets.from < range.end && range.from < offsets.end;
}

export function hasOffset(tile: Tile, offset: number): boolean {
  return hasOffsets(tile, { from: offset, end: offset + 1 });
}

export function hasBytes({ position, sizeBytes, removed }: Tile, path: string, ranges: readonly ByteRange[]): boolean {
  return (
    removed === 'none' &&
    ranges.some((range) => range.path === path && range.from < position + sizeBytes && position < range.end)
  );
}

/** Returns the position of a marker below an offset, or null if that place is not drawn. */
export function boundaryX(segments: readonly PlacedSegment[], offset: number): number | null {
  const tiles = storedTiles(segments);
  const before = tiles.find(({ tile }) => tile.offsets?.end === offset);
  const after = tiles.find(({ tile }) => tile.offsets?.from === offset);
  if (after !== undefined) return after.x - 2;
  if (before !== undefined) return before.x + before.width + 2;
  const empty = segments.find(({ segment }) => segment.baseOffset === offset && segment.state !== 'removed');
  return empty === undefined ? null : empty.x + 4;
}

export function isInLog({ state }: SegmentView): boolean {
  return state === 'active' || state === 'closed';
}

/** Returns why the end of a segment is struck out, if it is. That label takes the place of its index entries. */
export function lossOf(
  { changes }: ReplicaDiskView,
  { tiles }: SegmentView,
): 'powerCut' | 'truncation' | 'recovery' | null {
  const cause = changes.removal?.cause;
  const isOfEnd = cause === 'powerCut' || cause === 'truncation' || cause === 'recovery';
  return isOfEnd && tiles.some(isLost) ? cause : null;
}

/** Returns whether the latest recovery has checked a tile's batches. */
export function isChecked({ changes: { recovery } }: ReplicaDiskView, segment: SegmentView, tile: Tile): boolean {
  return recovery?.segments.includes(segment.baseOffset) === true && (tile.offsets?.end ?? Infinity) <= recovery.end;
}

export function isLost({ removed, damage, offsets }: Tile): boolean {
  return removed === 'all' || (damage === 'torn' && offsets !== null);
}
