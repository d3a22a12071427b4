import { committedOffsetOf } from '../../../projection/committed.ts';
import type { TruncatedRecord } from '../../../projection/focus/focus-view.ts';
import type { RecordView } from '../../../projection/focus/record-view.ts';
import type { ReplicaView } from '../../../projection/view.ts';
import { usePlayground, useStrings } from '../../context/playground-context.tsx';
import { measure } from '../../interactions/measure.ts';
import { MIN_WIDTH_FOR_VALUES, recordBox } from '../../layout/record-box.ts';
import { levelOf, type TankWindow } from '../../layout/tank-window.ts';
import { fitValue } from '../../layout/text-measure.ts';
import { RecordLabel, type TankRecord } from '../tank/RecordLabel.tsx';

/** Marks that Replicas draws among the records of a tank, upwards from offset 0 at y = 0. */

interface MarkProps {
  readonly replica: ReplicaView;
  readonly brokerId: number;
  readonly window: TankWindow;
  readonly width: number;
  readonly rowHeight: number;
}

/** Outlines the sample record that the story follows. */
export function FollowedRows({
  records,
  window,
  width,
  rowHeight,
}: MarkProps & { readonly records: readonly RecordView[] }) {
  return records
    .filter(({ isMine }) => !isMine)
    .map(({ offset }) => {
      const level = foldAround(window, offset)?.first ?? levelOf(window, offset);
      const { radius, ...box } = recordBox(level, width, rowHeight);
      return <rect key={offset} className="followed-row" {...box} rx={radius} />;
    });
}

function foldAround({ fold }: TankWindow, offset: number): TankWindow['fold'] {
  return fold !== null && fold.first <= offset && offset < fold.end ? fold : null;
}

const OTHERS_WIDTH = 30;

/** Shows the user's message in the folded row that has it, beside the number of other records there. */
export function FoldedMessage({
  replica,
  record,
  isDead,
  window,
  width,
  rowHeight,
}: MarkProps & { readonly record: TankRecord; readonly isDead: boolean }) {
  const { offset } = record;
  const fold = foldAround(window, offset);
  if (fold === null) return null;
  const otherCount = Math.min(fold.end, replica.logEndOffset) - fold.first - 1;
  const top = -(offset + 1) * rowHeight;
  const isDiverged = replica.divergedFrom !== null && offset >= replica.divergedFrom;
  const isCommitted = offset < committedOffsetOf(replica);
  return (
    <g
      className="folded-message"
      data-state={isDiverged ? 'diverged' : isCommitted ? 'wet' : 'dry'}
      transform={`translate(0 ${(offset - fold.first) * rowHeight})`}
    >
      <rect x={1} y={top + 0.75} width={width - 2} height={rowHeight - 1.5} />
      <RecordLabel
        {...{ offset, record, rowHeight }}
        ink="var(--ink)"
        isOutlined={isDead || isDiverged}
        hasStripe={false}
        width={otherCount === 0 ? width : width - OTHERS_WIDTH}
      />
      {otherCount === 0 ? null : (
        <text className="numeral" x={width - OTHERS_WIDTH / 2 - 3} y={top + rowHeight / 2 + 3.6}>
          +{otherCount}
        </text>
      )}
    </g>
  );
}

/**
 * Takes the place of the records that a replica lacks. The first rows show those that it has just truncated, or that a power
 * cut took from its page cache, and the next counts the committed records that it has yet to fetch.
 */
export function MissingRows({
  replica,
  brokerId,
  window,
  behindCount,
  isPoweredOff,
  ...size
}: MarkProps & { readonly behindCount: number; readonly isPoweredOff: boolean }) {
  const { simple } = useStrings().stage;
  const { key, logEndOffset } = replica;
  const former = usePlayground(({ focus }) => {
    const end = focus?.key === key ? focus.replicas.find((row) => row.brokerId === brokerId)?.formerEnd : null;
    return end !== null && end !== undefined && end.offset > logEndOffset && (end.isTruncated || isPoweredOff)
      ? end
      : null;
  });
  const truncated = usePlayground(({ focus }) =>
    focus?.key === key ? focus.replicas.find((row) => row.brokerId === brokerId)?.truncated : undefined,
  );
  const level = Math.max(
    levelOf(window, logEndOffset),
    window.base + Math.min(1, logEndOffset - replica.logStartOffset),
  );
  const behind = (at: number) =>
    behindCount > 0 ? (
      <NoteRow className="behind-row" level={at} texts={[simple.behind(behindCount), `−${behindCount}`]} {...size} />
    ) : null;
  const hasTwoRows = level + 1 < window.base + window.rows;
  if (former === null || (behindCount > 0 && !hasTwoRows)) return behind(level);
  const struckCount = truncated?.length ?? 0;
  const hasRowForEach = level + struckCount + Number(behindCount > 0) <= window.base + window.rows;
  if (truncated?.[0]?.offset === logEndOffset && hasRowForEach && size.width >= MIN_WIDTH_FOR_VALUES)
    return (
      <>
        <g transform={`translate(0 ${(logEndOffset - level) * size.rowHeight})`}>
          {truncated.map((record) => (
            <StruckRow key={record.offset} {...record} {...size} />
          ))}
        </g>
        {behind(level + struckCount)}
      </>
    );
  const range = former.offset - logEndOffset === 1 ? String(logEndOffset) : `${logEndOffset}–${former.offset - 1}`;
  const texts = former.isTruncated ? [simple.truncated(range)] : [simple.lostWithPower(range), simple.lostRange(range)];
  return (
    <>
      <NoteRow className="removed-row" level={level} texts={texts} {...size} />
      {behind(level + 1)}
    </>
  );
}

/** In a narrower tank, the word "truncated" would hide the value. */
const MIN_WIDTH_FOR_STRUCK_NOTE = 200;

/** Draws a truncated record with its value struck out. */
function StruckRow({ offset, value, width, rowHeight }: TruncatedRecord & Pick<MarkProps, 'width' | 'rowHeight'>) {
  const { simple } = useStrings().stage;
  const { radius, ...box } = recordBox(offset, width, rowHeight);
  const note = width < MIN_WIDTH_FOR_STRUCK_NOTE ? '' : simple.truncatedNote;
  return (
    <g className="struck-row">
      <rect {...box} rx={radius} />
      <RecordLabel
        {...{ offset, width, rowHeight }}
        record={{ value, control: null, isMine: false, note }}
        ink="var(--out)"
        isOutlined
        hasStripe={false}
      />
    </g>
  );
}

interface NoteRowProps extends Pick<MarkProps, 'width' | 'rowHeight'> {
  readonly className: string;
  readonly level: number;
  /** The first that fits is shown. */
  readonly texts: readonly string[];
}

function NoteRow({ className, level, texts, width, rowHeight }: NoteRowProps) {
  const { radius, ...box } = recordBox(level, width, rowHeight);
  const font = { size: rowHeight < MIN_ROW_HEIGHT_FOR_NOTE ? 10 : 12, bold: true };
  const text = texts.find((candidate) => measure(candidate, font) < box.width - 6) ?? texts.at(-1) ?? '';
  return (
    <g className={className}>
      <rect {...box} rx={radius} />
      <text x={width / 2} y={box.y + box.height / 2 + font.size / 3} fontSize={font.size}>
        {fitValue(text, font, { width: box.width - 4, measure })}
      </text>
    </g>
  );
}

const MIN_ROW_HEIGHT_FOR_NOTE = 17;

/** Marks the high watermark that a replica's broker knows, which can be below the water. The text under the tank names it. */
export function OwnWatermark({ replica, window, width, rowHeight }: MarkProps) {
  const y = -levelOf(window, replica.highWatermark) * rowHeight;
  return <path className="own-watermark" d={`M0 ${y}H${width - 7}M${width - 1} ${y - 5}l-6 5l6 5z`} />;
}
