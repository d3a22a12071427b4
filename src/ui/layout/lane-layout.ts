import type { LaneLog, LaneRecord } from '../../projection/focus/lanes-view.ts';
import { anchorsOf, lockedOffsetsOf, recentFaultsOf, type Lane } from '../../projection/lanes/lane.ts';
import { NEWEST_OFFSETS, type OffsetRange } from '../../projection/view.ts';

/** A run of offsets: one record, or offsets that are folded away, compacted, deleted, or committed and then lost. */
type Piece = OffsetRange &
  (
    | { readonly kind: 'record'; readonly record: LaneRecord }
    | { readonly kind: 'fold' | 'compacted' | 'deleted' | 'missing' }
  );

export type Slot = Piece & { readonly x: number; readonly width: number };

/** The widths include the space between slots. */
const WIDTHS = { record: 70, fold: 50, compacted: 44, deleted: 60, missing: 60 } as const;
/** The state of a record in a share group is written under it. */
const SHARE_WIDTHS = { ...WIDTHS, record: 82 } as const;
/** A phone has room for two locked records between these folds. */
const NARROW_SHARE_WIDTHS = { ...SHARE_WIDTHS, fold: 34 } as const;
const FIRST_X = 3;
const NARROW_BELOW_WIDTH = 400;

/**
 * Divides a lane's offsets into slots from left to right. It shows the newest record and the records at the marks, and
 * then as many of the newest as fit. If the user browses an offset, it shows the records around that instead.
 */
export function layoutLane(
  lane: Lane,
  log: LaneLog | undefined,
  width: number,
  browsed: number | null,
  alsoShown: readonly number[] = [],
): readonly Slot[] {
  const isNarrow = width < NARROW_BELOW_WIDTH;
  const shares = lane.progress.flatMap(({ share }) => share ?? []);
  const widths = shares.length === 0 ? WIDTHS : isNarrow ? NARROW_SHARE_WIDTHS : SHARE_WIDTHS;
  const widthOf = (row: readonly Piece[]): number => row.reduce((sum, { kind }) => sum + widths[kind], 0);
  // Where there is room, repeated or skipped records fold separately from the others, so that their fold can be marked.
  const edges = isNarrow
    ? []
    : recentFaultsOf(lane)
        .slice(0, 1)
        .flatMap(({ from, end }) => [from, end]);
  const pieces = piecesOf(lane, log).flatMap((piece) => {
    const starts = [
      piece.from,
      ...edges.filter((edge) => piece.kind === 'fold' && piece.from < edge && edge < piece.end),
    ];
    return starts.map((from, i) => ({ ...piece, from, end: starts[i + 1] ?? piece.end }));
  });
  const indexOf = (offset: number): number => pieces.findIndex(({ from, end }) => from <= offset && offset < end);
  const centre = browsed === null || indexOf(browsed) < 0 ? null : indexOf(browsed);
  const mine = pieces.findLastIndex((piece) => piece.kind === 'record' && piece.record.isMine);
  // A narrow lane may have no room for the newest record beside those that a share group has locked.
  const locked = isNarrow ? shares.flatMap(lockedOffsetsOf).map(indexOf) : [];
  const wanted =
    centre === null ? [...locked, pieces.length - 1, ...[...alsoShown, ...anchorsOf(lane)].map(indexOf), mine] : [];
  const distance = (i: number): number => Math.abs(i - (centre ?? pieces.length));
  const shown = new Set<number>();
  const show = (i: number): boolean => {
    if (shown.has(i)) return true;
    shown.add(i);
    return FIRST_X + widthOf(folded(pieces, shown, edges)) <= width || !shown.delete(i);
  };
  // Filling up from the newest needs no fold in the middle, so that is tried first.
  const nearest = pieces.map((_, i) => i).sort((a, b) => distance(a) - distance(b));
  nearest.every(show);
  if (wanted.some((i) => i >= 0 && !shown.has(i))) {
    shown.clear();
    wanted.forEach(show);
    nearest.every(show);
  }
  const row = folded(pieces, shown, edges);
  return row.map((piece, i) => ({ ...piece, x: FIRST_X + widthOf(row.slice(0, i)), width: widths[piece.kind] }));
}

/** Covers every offset of the log. Offsets whose records the page does not have are folded. */
function piecesOf(
  { source, logStartOffset, logEndOffset, highWatermark, isCompacted, progress }: Lane,
  log: LaneLog | undefined,
): readonly Piece[] {
  // Records that were deleted before a group had read them get a slot of their own.
  const missed = progress
    .flatMap(({ faults }) => faults)
    .findLast(({ times, end }) => times === 0 && end <= logStartOffset && end > logEndOffset - NEWEST_OFFSETS);
  const edges = [...new Set([0, missed?.from ?? 0, missed?.end ?? 0, logStartOffset])];
  const pieces = edges.slice(1).map((end, i): Piece => ({ kind: 'deleted', from: edges[i] ?? 0, end }));
  const fillUpTo = (end: number): void => {
    const from = pieces.at(-1)?.end ?? 0;
    const wasRead = log?.windows.some((window) => window.from <= from && end <= window.end) === true;
    if (from < end) pieces.push({ kind: wasRead && isCompacted ? 'compacted' : 'fold', from, end });
  };
  for (const record of log?.records ?? []) {
    if (record.offset < logStartOffset) continue;
    fillUpTo(record.offset);
    pieces.push({ kind: 'record', from: record.offset, end: record.offset + 1, record });
  }
  fillUpTo(log?.windows.at(-1)?.end ?? logEndOffset);
  // A disk fault has removed committed records, and no new leader has lowered the high watermark yet.
  const from = Math.max(logEndOffset, pieces.at(-1)?.end ?? 0);
  if (source !== null && from < highWatermark) pieces.push({ kind: 'missing', from, end: highWatermark });
  return pieces;
}

function folded(pieces: readonly Piece[], shown: ReadonlySet<number>, edges: readonly number[]): readonly Piece[] {
  const row: Piece[] = [];
  for (const [i, piece] of pieces.entries()) {
    if (piece.kind === 'deleted' || piece.kind === 'missing' || (shown.has(i) && piece.kind !== 'fold'))
      row.push(piece);
    else
      row.push({
        kind: 'fold',
        from: (row.at(-1)?.kind === 'fold' && !edges.includes(piece.from) ? row.pop() : piece)?.from ?? 0,
        end: piece.end,
      });
  }
  return row;
}

/** Returns the left edge of an offset. An offset past the log end stands at that end. */
export function xOfOffset(slots: readonly Slot[], offset: number): number {
  const slot = slots.find(({ end }) => offset < end) ?? slots.at(-1);
  return slot === undefined
    ? FIRST_X
    : slot.x + slot.width * Math.min(1, (offset - slot.from) / (slot.end - slot.from));
}

/** A bracket above the records of one transaction or segment. */
export interface Bracket extends OffsetRange {
  readonly kind: 'open' | 'committed' | 'aborted' | 'segment' | 'activeSegment';
}

/** Returns the brackets of the transactions that are in view, or else those of the segments. */
export function bracketsOf({ rolledAt, logStartOffset }: Lane, slots: readonly Slot[]): readonly Bracket[] {
  const transactions: (Bracket & { readonly id: string })[] = [];
  for (const slot of slots) {
    if (slot.kind !== 'record' || slot.record.transaction === null) continue;
    const { id, state } = slot.record.transaction;
    const last = transactions.at(-1);
    const continued =
      last?.id === id && !slots.some(({ kind, from }) => kind === 'record' && last.end <= from && from < slot.from)
        ? transactions.pop()
        : undefined;
    transactions.push({ id, kind: state, from: continued?.from ?? slot.from, end: slot.end });
  }
  if (transactions.length > 0 || rolledAt === null) return transactions;
  const end = slots.findLast(({ kind }) => kind !== 'missing')?.end ?? 0;
  // Only the newest boundaries are known, so the brackets cover the offsets after the last fold.
  const start = Math.max(slots.findLast(({ kind }) => kind === 'fold')?.end ?? logStartOffset, end - NEWEST_OFFSETS);
  const bases = [start, ...rolledAt.filter((offset) => offset > start)];
  return bases
    .map((from, i): Bracket => ({
      kind: i === bases.length - 1 ? 'activeSegment' : 'segment',
      from,
      end: bases[i + 1] ?? end,
    }))
    .filter((bracket) => bracket.from < bracket.end);
}
