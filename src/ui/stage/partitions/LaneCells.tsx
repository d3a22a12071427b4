import { memo } from 'react';
import type { LaneRecord } from '../../../projection/focus/lanes-view.ts';
import { offsetRange } from '../../../projection/narration/format.ts';
import type { OffsetRange } from '../../../projection/view.ts';
import { Icon } from '../../components/Icon.tsx';
import { useStrings } from '../../context/playground-context.tsx';
import { measure } from '../../interactions/measure.ts';
import { fitName } from '../../layout/text-measure.ts';
import { LogCell, RecordKey } from '../shared/Log.tsx';
import type { ShareRecords } from '../../../projection/share-groups-view.ts';
import { useIsScripted } from '../../messages/use-is-scripted.ts';
import { shortValue } from '../shared/short-value.ts';
import { useSubject } from '../shared/use-subject.ts';

interface CellProps {
  readonly partitionKey: string;
  readonly index: number;
  readonly width: number;
  readonly isCommitted: boolean;
  /** How often the open group processed the records. It is 0 if they were skipped, and 1 if there is nothing to report. */
  readonly times: number;
}

export function lookOf({ control, isMine, transaction }: LaneRecord, isCommitted: boolean): string {
  if (control !== null) return 'marker';
  if (transaction?.state === 'aborted') return 'aborted';
  if (isMine) return 'mine';
  return isCommitted ? (transaction?.state ?? 'committed') : 'uncommitted';
}

export const RecordCell = memo(function RecordCell({
  partitionKey,
  index,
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
  const subject = useSubject({ kind: 'record', key: partitionKey, offset });
  const look = lookOf(isScripted(record) ? { ...record, isMine: true } : record, isCommitted);
  const isFault = warning !== null || (times !== 1 && control === null);
  return (
    <LogCell
      index={index}
      offset={offset}
      label={hasOffset ? offset : null}
      look={look}
      badge={isFault ? (warning ?? lane.badge(times)) : null}
      data-fault={isFault ? '' : undefined}
      data-tombstone={value === null && control === null ? '' : undefined}
      data-share={shareState}
      data-subject={subject}
    >
      {control === null ? (
        <>
          {key === null ? null : (
            <RecordKey name={key}>{fitName(key, { size: 12, bold: true }, { width: width - 26, measure })}</RecordKey>
          )}
          <span>{value === null ? lane.tombstone : shortValue(value, width - 14)}</span>
        </>
      ) : (
        <>
          <Icon name={control === 'COMMIT' ? 'check' : 'cross'} size={12} />
          {control}
        </>
      )}
    </LogCell>
  );
});

/** Shows a range of offsets that are folded away, or whose records are gone. */
export const RangeCell = memo(function RangeCell({
  partitionKey,
  index,
  kind,
  from,
  end,
  width,
  times,
  isCommitted,
}: CellProps & OffsetRange & { readonly kind: 'fold' | 'compacted' | 'deleted' | 'missing' }) {
  const { lane } = useStrings().stage.partitions;
  const subject = useSubject({ kind: 'record', key: partitionKey, offset: from });
  const range = offsetRange(from, end);
  const fits = measure(range, { size: 11 }) <= width - 6;
  const lines =
    kind === 'fold'
      ? fits
        ? [range]
        : [`${from}–`, String(end - 1)]
      : [fits ? range : `…${end - 1}`, lane.ranges[kind]];
  return (
    <LogCell
      index={index}
      offset={from}
      look={kind === 'fold' && !isCommitted ? 'dry-fold' : kind}
      badge={times === 1 || kind === 'compacted' ? null : lane.badge(times)}
      title={lane.rangeHints[kind](range)}
      data-subject={kind === 'fold' ? undefined : subject}
      data-range
    >
      {lines.map((line, i) => (
        <span key={i}>{line}</span>
      ))}
    </LogCell>
  );
});
