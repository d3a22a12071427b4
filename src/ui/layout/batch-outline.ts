import type { OffsetRange } from '../../projection/view.ts';
import { recordBox } from './record-box.ts';
import { levelOf, type TankWindow } from './tank-window.ts';

interface OutlinedTank {
  readonly window: TankWindow;
  readonly logEndOffset: number;
  readonly width: number;
  readonly rowHeight: number;
}

/** The rows of a batch's outline, counted from offset 0. It is open where the batch continues in a row that it shares. */
export interface OutlinedRows extends OffsetRange {
  readonly isOpenBelow: boolean;
  readonly isOpenAbove: boolean;
}

/** Returns the rows that show only this batch's records, or null if there are none. */
export function outlinedRows(
  batch: OffsetRange,
  { window, logEndOffset }: Pick<OutlinedTank, 'window' | 'logEndOffset'>,
): OutlinedRows | null {
  const { base, fold } = window;
  const splitsFold = (offset: number): boolean =>
    fold !== null && fold.first < offset && offset < Math.min(fold.end, logEndOffset);
  const first = levelOf(window, batch.from);
  const from = Math.max(first, base);
  const end = levelOf(window, batch.end) - Number(splitsFold(batch.end));
  if (from >= end) return null;
  return { from, end, isOpenBelow: first < base || splitsFold(batch.from), isOpenAbove: splitsFold(batch.end) };
}

/** Returns the path around a batch's records, in a tank whose offset 0 starts at y = 0. It is empty if none is in view. */
export function batchOutlinePath(batch: OffsetRange, tank: OutlinedTank): string {
  const rows = outlinedRows(batch, tank);
  if (rows === null) return '';
  const { width, rowHeight } = tank;
  const block = recordBox(0, width, rowHeight);
  // The outline runs through the gap between two blocks, and leaves room for its neighbour's.
  const margin = (rowHeight - block.height) / 2 - 1;
  const left = block.x - Math.min(block.x / 2, 2 * margin + 1);
  const right = width - left;
  const radius = block.radius + 1;
  const edge = (y: number, inwards: number, isOpen: boolean): string =>
    isOpen
      ? `M${left} ${y + inwards}V${y}M${right} ${y + inwards}V${y}`
      : `M${left} ${y + inwards}Q${left} ${y} ${left + radius} ${y}H${right - radius}Q${right} ${y} ${right} ${y + inwards}`;
  const [top, bottom] = [1 - rows.end * rowHeight, -1 - rows.from * rowHeight];
  const sides = [left, right].map((x) => `M${x} ${top + radius}V${bottom - radius}`).join('');
  return edge(top, radius, rows.isOpenAbove) + sides + edge(bottom, -radius, rows.isOpenBelow);
}
