import { memo } from 'react';
import type { RecordView } from '../../../projection/focus/record-view.ts';
import { useStrings, usePlayground } from '../../context/playground-context.tsx';
import { measure } from '../../interactions/measure.ts';
import { LARGE_ROW_HEIGHT, MIN_WIDTH_FOR_VALUES, recordBox } from '../../layout/record-box.ts';
import { fitValue } from '../../layout/text-measure.ts';

export interface TankRecord extends RecordView {
  /** Takes the place of "yours" on the user's message, and of the end of its value if space is short. */
  readonly note?: string;
  /** Takes the place of the note, if the whole value fits beside it. */
  readonly batchNote?: string;
}

interface RecordLabelProps {
  readonly offset: number;
  /** Undefined while the contents are not known. */
  readonly record: Pick<TankRecord, 'value' | 'control' | 'isMine' | 'note' | 'batchNote'> | undefined;
  readonly ink: string;
  /** Leaves the user's message unfilled, so that a dead or diverged block shows through. */
  readonly isOutlined: boolean;
  /** Whether the stripe of its leader epoch takes the record's left edge. */
  readonly hasStripe: boolean;
  readonly width: number;
  readonly rowHeight: number;
}

/** No tank is wide enough for more characters, and measuring a long text is slow. */
const MAX_VALUE_CHARS = 48;
const MIN_WIDTH_FOR_BODY_TEXT = 150;
const MIN_WIDTH_FOR_PROJECTED_TEXT = 124;
const MIN_WIDTH_FOR_YOURS = 170;
const MIN_WIDTH_FOR_NOTE = 118;

/** Draws a record's offset, and its value if there is space. The user's message is a solid block. */
export const RecordLabel = memo(function RecordLabel({
  offset,
  record,
  ink,
  isOutlined,
  hasStripe,
  width,
  rowHeight,
}: RecordLabelProps) {
  const { radius, ...box } = recordBox(offset, width, rowHeight);
  const isMine = record?.isMine === true;
  const fill = !isMine ? ink : isOutlined ? 'var(--mine)' : 'var(--on-mine)';
  const middle = box.y + box.height / 2;
  return (
    <g data-offset={offset} className={isMine ? 'record mine' : 'record'}>
      <rect
        {...box}
        rx={radius}
        fill={isMine && !isOutlined ? 'var(--mine)' : 'transparent'}
        stroke={isMine ? 'var(--mine)' : 'none'}
      />
      {width < MIN_WIDTH_FOR_VALUES ? (
        <text x={width / 2 + 1.5} y={middle + 3.6} textAnchor="middle" className="numeral" style={{ fill }}>
          {offset}
        </text>
      ) : (
        <OffsetAndValue {...{ offset, record, fill, hasStripe, width, rowHeight }} />
      )}
    </g>
  );
});

function OffsetAndValue({
  offset,
  record,
  fill,
  hasStripe,
  width,
  rowHeight,
}: Omit<RecordLabelProps, 'ink' | 'isOutlined'> & { readonly fill: string }) {
  const { messages } = useStrings().stage;
  const box = recordBox(offset, width, rowHeight);
  const isProjected = usePlayground(({ preferences }) => preferences.projector === true);
  const usualSize = rowHeight < LARGE_ROW_HEIGHT ? 10 : width < MIN_WIDTH_FOR_BODY_TEXT ? 11 : 13;
  const size = isProjected && usualSize > 10 ? (width < MIN_WIDTH_FOR_PROJECTED_TEXT ? 13 : 15) : usualSize;
  const y = box.y + box.height / 2 + size * 0.36;
  const pad = usualSize > 11 ? 8 : usualSize > 10 && !hasStripe ? 3 : 6;
  const offsetEnd = box.x + pad + measure(String(Math.max(10, offset)), { size, mono: true });
  const valueX = offsetEnd + (usualSize > 11 ? 9 : 4);
  const bold = record?.isMine === true;
  const value =
    record === undefined
      ? ''
      : record.control === null
        ? (record.value ?? messages.tombstone)
        : messages.marker(record.control);
  const text = value.slice(0, MAX_VALUE_CHARS).trimEnd();
  const spaceBeside = (label: string): number =>
    box.x + box.width - valueX - (label === '' ? 2 : measure(label, { size: 11 }) + 2 * pad);
  const { note, batchNote } = (width >= MIN_WIDTH_FOR_NOTE ? record : undefined) ?? {};
  const yours =
    batchNote !== undefined && measure(text, { size, bold }) <= spaceBeside(batchNote)
      ? batchNote
      : (note ?? (bold && width >= MIN_WIDTH_FOR_YOURS ? messages.yours : ''));
  return (
    <>
      <text x={offsetEnd} y={y} textAnchor="end" className="numeral" style={{ fill, fontSize: size }}>
        {offset}
      </text>
      <text x={valueX} y={y} style={{ fill, fontSize: size, fontWeight: bold ? 700 : 400 }}>
        {fitValue(text, { size, bold }, { width: spaceBeside(yours), measure })}
      </text>
      {yours === '' ? null : (
        <text x={box.x + box.width - pad} y={y} textAnchor="end" style={{ fill, fontSize: 11 }}>
          {yours}
        </text>
      )}
    </>
  );
}
