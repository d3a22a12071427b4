import { memo } from 'react';
import type { LaneRecord } from '../../../projection/focus/lanes-view.ts';
import { offsetRange } from '../../../projection/narration/format.ts';
import type { OffsetRange } from '../../../projection/view.ts';
import { Glyph } from '../../components/Icon.tsx';
import { usePlayground, useStrings } from '../../context/playground-context.tsx';
import { measure } from '../../interactions/measure.ts';
import { fitName, fitText } from '../../layout/text-measure.ts';
import { LANE_ROWS } from './lane-sizes.ts';
import type { ShareRecords } from '../../../projection/share-groups-view.ts';

/** A sample value such as `order #1042` is shortened to its number, and one such as `v-29abcde` loses its padding. */
const SERIAL_VALUE = /^\p{L}+ (#[\d-]+) *$|^(v\d*-\d+)abc[a-z…]*$/u;

interface CellProps {
  readonly width: number;
  readonly isCommitted: boolean;
  /** How often the open group processed the records. It is 0 if they were skipped, and 1 if there is nothing to report. */
  readonly times: number;
}

const HEIGHT = LANE_ROWS.track - 8;
const KEY_SHAPES = [
  'M6 1a5 5 0 1 0 .01 0z',
  'M1.5 1.5h9v9h-9z',
  'M6 0l6 6-6 6-6-6z',
  'M4 .5h4V4h3.5v4H8v3.5H4V8H.5V4H4z',
  'M6 0l1.9 3.7 4.1.7-2.9 3 .6 4.1L6 9.6l-3.7 1.9.6-4.1L0 4.4l4.1-.7z',
  'M0 9.5V8.5a6 6 0 0 1 12 0v1z',
] as const;
const HATCHING = Array.from({ length: 6 }, (_, i) => `M${6 + 8 * i} ${HEIGHT + 3}l20 ${2 - HEIGHT}`).join('');

/** Shortens a sample value to its number, and any other value to the width. */
export function shortValue(value: string, width: number): string {
  const [, number, name] = SERIAL_VALUE.exec(value) ?? [];
  return fitText(number ?? name ?? value, { size: 12 }, { width, measure });
}

export function lookOf({ control, isMine, transaction }: LaneRecord, isCommitted: boolean): string {
  if (control !== null) return 'marker';
  if (transaction?.state === 'aborted') return 'aborted';
  if (isMine) return 'mine';
  return isCommitted ? (transaction?.state ?? 'committed') : 'uncommitted';
}

export const RecordCell = memo(function RecordCell({
  record,
  width,
  times,
  isCommitted,
  hasOffset,
  warning,
  shareState,
}: CellProps & {
  readonly record: LaneRecord;
  readonly hasOffset: boolean;
  readonly warning: string | null;
  readonly shareState: ShareRecords['state'] | undefined;
}) {
  const { lane } = useStrings().stage.partitions;
  const { offset, key, value, control } = record;
  const look = lookOf(record, isCommitted);
  const isFault = warning !== null || (times !== 1 && control === null);
  return (
    <>
      {hasOffset ? (
        <text className="lane-offset" x={5} y={-4}>
          {offset}
        </text>
      ) : null}
      <g
        className={isFault ? 'lane-cell fault' : 'lane-cell'}
        data-look={look}
        data-tombstone={value === null && control === null ? '' : undefined}
        data-share={shareState}
      >
        <rect x={2.5} y={4} width={width - 5} height={HEIGHT} rx={6} />
        {look === 'aborted' || shareState === 'archived' ? <path className="hatching" d={HATCHING} /> : null}
        {control === null ? (
          <>
            {key === null ? null : <KeyLabel name={key} width={width - 24} />}
            <text x={value === null ? 5 : 7} y={key === null ? 26 : 34}>
              {value === null ? lane.tombstone : shortValue(value, width - 12)}
            </text>
          </>
        ) : (
          <>
            <Glyph
              name={control === 'COMMIT' ? 'check' : 'cross'}
              x={width / 2 - 6}
              y={8}
              size={12}
              color="var(--card)"
              weight={2.2}
            />
            <text x={width / 2} y={34}>
              {control}
            </text>
          </>
        )}
      </g>
      {isFault ? <Badge right={width} text={warning ?? lane.badge(times)} /> : null}
    </>
  );
});

/** The sample keys take the shapes in order, so that the first six all differ. */
function KeyLabel({ name, width }: { readonly name: string; readonly width: number }) {
  const sample = usePlayground(({ focus }) => focus?.lanes?.samples[0]?.keys.indexOf(name) ?? -1);
  const shape =
    (sample >= 0 ? sample : [...name].reduce((sum, letter) => sum + letter.charCodeAt(0), 0)) % KEY_SHAPES.length;
  return (
    <>
      <path
        className="key-shape"
        d={KEY_SHAPES[shape]}
        transform="translate(7 10) scale(0.84)"
        fill={`var(--key-${shape})`}
      />
      <text className="key-name" x={20} y={19}>
        {fitName(name, { size: 12, bold: true }, { width, measure })}
      </text>
    </>
  );
}

/** Stands for offsets that are folded away, or whose records are gone. */
export const RangeCell = memo(function RangeCell({
  kind,
  from,
  end,
  width,
  times,
  isCommitted,
}: CellProps & OffsetRange & { readonly kind: 'fold' | 'compacted' | 'deleted' | 'missing' }) {
  const { lane } = useStrings().stage.partitions;
  const range = offsetRange(from, end);
  const fits = measure(range, { size: 11 }) <= width - 6;
  const lines =
    kind === 'fold'
      ? fits
        ? [range]
        : [`${from}–`, String(end - 1)]
      : [fits ? range : `…${end - 1}`, lane.ranges[kind]];
  return (
    <>
      <g className="lane-range" data-look={kind === 'fold' && !isCommitted ? 'dry-fold' : kind}>
        <title>{lane.rangeHints[kind](range)}</title>
        <rect x={2.5} y={4} width={width - 5} height={HEIGHT} rx={6} />
        {lines.map((line, i) => (
          <text key={i} x={width / 2} y={lines.length === 1 ? 26 : 19 + 14 * i}>
            {line}
          </text>
        ))}
      </g>
      {times === 1 || kind === 'compacted' ? null : <Badge right={width} text={lane.badge(times)} />}
    </>
  );
});

function Badge({ right, text }: { readonly right: number; readonly text: string }) {
  const width = measure(text, { size: 11, bold: true }) + 7;
  return (
    <g className="lane-badge">
      <rect x={right - width - 1} y={-8} width={width} height={15} rx={7.5} />
      <text x={right - width / 2 - 1} y={3.5}>
        {text}
      </text>
    </g>
  );
}
