import type { RecordView } from '../../../projection/focus/record-view.ts';
import type { ReplicaView } from '../../../projection/view.ts';
import { usePlayground, useStrings } from '../../context/playground-context.tsx';
import { measure } from '../../interactions/measure.ts';
import { recordBox } from '../../layout/record-box.ts';
import { levelOf, type TankWindow } from '../../layout/tank-window.ts';
import { fitValue } from '../../layout/text-measure.ts';

/** Marks that Replicas draws among the records of a tank, upwards from offset 0 at y = 0. */

interface MarkProps {
  readonly replica: ReplicaView;
  readonly brokerId: number;
  readonly window: TankWindow;
  readonly width: number;
  readonly rowHeight: number;
}

/** Outlines the sample record that the story follows, and a folded row that hides the user's message. */
export function FollowedRows({
  replica,
  records,
  window,
  width,
  rowHeight,
}: MarkProps & { readonly records: readonly RecordView[] | null }) {
  const followed = usePlayground(({ stageStory }) =>
    stageStory?.record?.partition === replica.key ? stageStory.record : null,
  );
  const isFolded = (offset: number): boolean =>
    window.fold !== null && window.fold.first <= offset && offset < window.fold.end;
  return records
    ?.filter(({ offset, value, isMine }) =>
      isMine ? isFolded(offset) : followed?.offsets.includes(offset) === true && followed.value === value,
    )
    .map(({ offset }) => {
      const level = isFolded(offset) ? (window.fold?.first ?? offset) : levelOf(window, offset);
      const { radius, ...box } = recordBox(level, width, rowHeight);
      return <rect key={offset} className="followed-row" {...box} rx={radius} />;
    });
}

const REMOVED_FONT = { size: 12, bold: true } as const;

/** Takes the place of the records that a replica has just truncated, or that a power cut took from its page cache. */
export function RemovedRow({
  replica,
  brokerId,
  window,
  width,
  rowHeight,
  isPoweredOff,
}: MarkProps & { readonly isPoweredOff: boolean }) {
  const { simple } = useStrings().stage;
  const { key, logEndOffset } = replica;
  const former = usePlayground(({ focus }) => {
    const end = focus?.key === key ? focus.replicas.find((row) => row.brokerId === brokerId)?.formerEnd : null;
    return end !== null && end !== undefined && end.offset > logEndOffset && (end.isTruncated || isPoweredOff)
      ? end
      : null;
  });
  if (former === null) return null;
  const range = former.offset - logEndOffset === 1 ? String(logEndOffset) : `${logEndOffset}–${former.offset - 1}`;
  const texts = former.isTruncated ? [simple.truncated(range)] : [simple.lostWithPower(range), simple.lostRange(range)];
  const level = Math.max(levelOf(window, logEndOffset), window.base + Math.min(1, logEndOffset));
  const { radius, ...box } = recordBox(level, width, rowHeight);
  const text = texts.find((one) => measure(one, REMOVED_FONT) < box.width - 6) ?? texts.at(-1) ?? '';
  return (
    <g className="removed-row">
      <rect {...box} rx={radius} />
      <text x={width / 2} y={box.y + box.height / 2 + 4}>
        {fitValue(text, REMOVED_FONT, { width: box.width - 4, measure })}
      </text>
    </g>
  );
}

/** Marks the high watermark that a replica's broker knows, which can be below the water. The text under the tank names it. */
export function OwnWatermark({ replica, window, width, rowHeight }: MarkProps) {
  const y = -levelOf(window, replica.highWatermark) * rowHeight;
  return <path className="own-watermark" d={`M0 ${y}H${width - 7}M${width - 1} ${y - 5}l-6 5l6 5z`} />;
}
