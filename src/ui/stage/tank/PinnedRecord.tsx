import { committedOffsetOf } from '../../../projection/committed.ts';
import type { ReplicaView } from '../../../projection/view.ts';
import { recordBox } from '../../layout/record-box.ts';
import type { TankWindow } from '../../layout/tank-window.ts';
import { rangeText } from './Holes.tsx';
import { RecordLabel, type TankRecord } from './RecordLabel.tsx';

/** A pinned record takes the summary's row and the next. */
export const PINNED_ROWS = 2;
/** In a lower row, the bands around the record have dots in place of their offsets. */
const MIN_ROW_HEIGHT_FOR_RANGES = 20;

/** Returns whether a record has sunk into the summary, and the tank has enough committed rows to pin it. */
export function isSunk({ offset }: TankRecord, replica: ReplicaView, { base }: TankWindow): boolean {
  return replica.logStartOffset <= offset && offset <= base && base + PINNED_ROWS <= committedOffsetOf(replica);
}

interface PinnedRecordProps {
  readonly record: TankRecord;
  readonly replica: ReplicaView;
  /** The first offset that has a row of its own. */
  readonly end: number;
  readonly isDead: boolean;
  readonly width: number;
  readonly rowHeight: number;
}

/** Draws the bottom of a tank upwards from y = 0: a record, between two bands that represent the others below `end`. */
export function PinnedRecord({ record, replica, end, isDead, width, rowHeight }: PinnedRecordProps) {
  const { offset } = record;
  const box = { y: -PINNED_ROWS * rowHeight, width, height: PINNED_ROWS * rowHeight };
  const { radius, ...block } = recordBox(offset, width, rowHeight);
  const ink = isDead ? 'var(--ink-2)' : 'var(--on-water)';
  const band = (first: number, bandEnd: number, middle: number) =>
    first === bandEnd ? null : (
      <text x={width / 2} y={3.6 - middle * rowHeight} textAnchor="middle" className="numeral" style={{ fill: ink }}>
        {rowHeight < MIN_ROW_HEIGHT_FOR_RANGES ? '⋯' : rangeText(replica, first, bandEnd)}
      </text>
    );
  return (
    <g className="pinned-record">
      {isDead ? <rect {...box} fill="var(--dead-fill)" /> : null}
      <rect {...box} fill="var(--water-2)" fillOpacity={isDead ? 0.45 : 1} />
      {band(replica.logStartOffset, offset, 0.3)}
      <g data-state={isDead ? 'dead' : 'wet'} transform={`translate(0 ${(offset - 0.5) * rowHeight})`}>
        <rect {...block} rx={radius} fill="var(--well)" />
        <RecordLabel {...{ offset, record, ink, width, rowHeight }} isOutlined={isDead} hasStripe={false} />
      </g>
      {band(offset + 1, end, 1.72)}
    </g>
  );
}
