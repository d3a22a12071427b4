import { memo } from 'react';
import type { LaneRecord } from '../../../projection/focus/lanes-view.ts';
import { offsetRange } from '../../../projection/narration/format.ts';
import type { OffsetRange } from '../../../projection/view.ts';
import { Glyph } from '../../components/Icon.tsx';
import { useStrings } from '../../context/playground-context.tsx';
import { measure } from '../../interactions/measure.ts';
import { fitName, fitText } from '../../layout/text-measure.ts';
import { KeyShape } from './KeyShape.tsx';
import { LANE_ROWS } from './lane-sizes.ts';
import type { ShareRecords } from '../../../projection/share-groups-view.ts';
import { useIsScripted } from '../../messages/use-is-scripted.ts';

/** A sample value such as `order #1042` is shortened to its number, and one such as `v-29abcde` loses its padding. */
const SERIAL_VALUE = /^\p{L}+ (#[\d-]+) *$|^(v\d*-\d+)abc[a-z…]*$/u;

interface CellProps {
  readonly width: number;
  readonly isCommitted: boolean;
  /** How often the open group processed the records. It is 0 if they were skipped, and 1 if there is nothing to report. */
  readonly times: number;
}

const HEIGHT = LANE_ROWS.track - 8;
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
  const isScripted = useIsScripted();
  const look = lookOf(isScripted(record) ? { ...record, isMine: true } : record, isCommitted);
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

function KeyLabel({ name, width }: { readonly name: string; readonly width: number }) {
  return (
    <>
      <KeyShape name={name} transform="translate(7 10) scale(0.84)" />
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
