import { memo, useId, type ReactNode } from 'react';
import type { ReplicaView } from '../../../projection/view.ts';
import { levelOf, ownWindow, type TankWindow } from '../../layout/tank-window.ts';
import { segmentBoundaryPath, waveClosed, waveOpen, tankPath } from './shapes.ts';
import type { ReplicaAppearance } from '../shared/appearance.ts';
import { Eased } from '../shared/Eased.tsx';
import { isSunk, PINNED_ROWS, PinnedRecord } from './PinnedRecord.tsx';
import { rangeText } from './Holes.tsx';
import { Records } from './Records.tsx';
import type { TankRecord } from './RecordLabel.tsx';
import { Settling, type Rise } from './Settling.tsx';
import { LARGE_ROW_HEIGHT, MIN_WIDTH_FOR_VALUES } from '../../layout/record-box.ts';
import { useStrings } from '../../context/playground-context.tsx';
import { committedOffsetOf } from '../../../projection/committed.ts';

interface TankProps {
  readonly replica: ReplicaView;
  readonly appearance: ReplicaAppearance;
  readonly isDead: boolean;
  readonly window: TankWindow;
  /** The window of this tank, if it is not the usual adaptation of the shared one. */
  readonly own?: TankWindow;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  /** Whether the blocks show their offsets. */
  readonly numbered: boolean;
  /** The contents of the records, for a tank of the partition in focus. */
  readonly contents?: readonly TankRecord[] | null;
  /** A record that stays in view after it has sunk into the summary. */
  readonly pinned?: TankRecord | undefined;
  /** Omits the leader epoch stripes. */
  readonly hidesEpochs?: boolean;
  /** Makes the water and the records move in virtual time. */
  readonly rise?: Rise;
  /** Marks that move with the records. Offset 0 starts at y = 0. */
  readonly children?: ReactNode;
}

const RIMS = {
  leader: { color: 'var(--leader-rim)', weight: 2.4, dash: undefined, opacity: 1 },
  isr: { color: 'var(--isr)', weight: 1.4, dash: undefined, opacity: 0.75 },
  out: { color: 'var(--out)', weight: 1.5, dash: '4 3', opacity: 1 },
  coming: { color: 'var(--accent)', weight: 1.5, dash: '4 3', opacity: 1 },
  going: { color: 'var(--accent)', weight: 1.4, dash: undefined, opacity: 0.75 },
  ghost: { color: 'var(--leader-rim)', weight: 2, dash: '3 4', opacity: 1 },
  dead: { color: 'var(--dead)', weight: 1.3, dash: '4 3', opacity: 1 },
} as const;

/** A narrower bar gets only a thin outline, which would otherwise hide its contents. Its cap shows the role. */
const MIN_WIDTH_FOR_RIM = 6;
const BAR_RIM = { color: 'var(--line-2)', weight: 0.7, dash: undefined, opacity: 1 } as const;
const BAR_RIMS = {
  leader: BAR_RIM,
  isr: BAR_RIM,
  ghost: BAR_RIM,
  coming: { ...BAR_RIM, color: 'var(--accent)' },
  going: { ...BAR_RIM, color: 'var(--accent)' },
  out: { ...BAR_RIM, color: 'var(--out)' },
  dead: { ...BAR_RIM, color: 'var(--dead)', dash: '2 2' },
} as const;

/**
 * Draws a replica's log as a tank. Records stack upwards by offset, and water covers the committed ones.
 * The contents move together when the visible range advances. Only wide tanks animate: narrow ones are many, and the
 * effect would not be noticed.
 */
export const Tank = memo(function Tank({
  replica,
  appearance,
  isDead,
  window: shared,
  own: window = ownWindow(shared, replica),
  x,
  y,
  width,
  height,
  numbered,
  contents = null,
  pinned,
  hidesEpochs = false,
  rise,
  children,
}: TankProps) {
  const clip = useId();
  const rowHeight = height / window.rows;
  const wide = width > 30;
  const rim = width < MIN_WIDTH_FOR_RIM ? BAR_RIMS[isDead ? 'dead' : appearance] : RIMS[isDead ? 'dead' : appearance];
  const vessel = tankPath(
    { x, y, width, height },
    rowHeight >= LARGE_ROW_HEIGHT && wide ? 12 : wide ? 5 : Math.min(4, width / 3),
  );
  const below = window.base > replica.logStartOffset;
  const isPinned = pinned !== undefined && below && isSunk(pinned, replica, window);
  return (
    <g>
      <clipPath id={clip}>
        <path d={`${vessel}z`} />
      </clipPath>
      <path d={`${vessel}z`} fill="var(--well)" />
      <g clipPath={`url(#${clip})`}>
        <Moving
          x={x}
          y={y + height + window.base * rowHeight}
          scale={wide ? `${replica.key} ${rowHeight}` : null}
          rise={rise}
          distance={window.base === shared.base ? (rise?.slidRows ?? 0) * rowHeight : 0}
        >
          <Water
            rise={rise}
            replica={replica}
            window={window}
            isDead={isDead}
            width={width}
            rowHeight={rowHeight}
            wide={wide}
            depth={height + window.base * rowHeight}
          />
          {isDead ? null : <UnstableRange replica={replica} width={width} rowHeight={rowHeight} />}
          <Records
            replica={replica}
            isDead={isDead}
            first={below ? window.base + (isPinned ? PINNED_ROWS : 1) : replica.logStartOffset}
            fold={window.fold}
            width={width}
            rowHeight={rowHeight}
            numbered={numbered}
            contents={contents}
            hasEpochs={!hidesEpochs}
          />
          {wide ? <SegmentBoundaries replica={replica} window={window} width={width} rowHeight={rowHeight} /> : null}
          {children}
        </Moving>
        {isPinned ? (
          <g transform={`translate(${x} ${y + height})`}>
            <PinnedRecord record={pinned} end={window.base + PINNED_ROWS} {...{ replica, isDead, width, rowHeight }} />
          </g>
        ) : below ? (
          <SummaryRow
            replica={replica}
            base={window.base}
            isDead={isDead}
            x={x}
            y={y + height}
            width={width}
            height={numbered ? rowHeight : Math.max(rowHeight, MIN_SUMMARY_HEIGHT)}
            numbered={numbered}
          />
        ) : null}
      </g>
      <path
        d={vessel}
        fill="none"
        stroke={rim.color}
        strokeWidth={rim.weight}
        strokeDasharray={rim.dash}
        strokeLinecap="round"
        strokeLinejoin="round"
        strokeOpacity={rim.opacity}
      />
    </g>
  );
});

interface MovingProps {
  readonly x: number;
  readonly y: number;
  readonly scale: string | null;
  readonly rise: Rise | undefined;
  /** How far the group moves down during the rise. */
  readonly distance: number;
  readonly children: ReactNode;
}

function Moving({ rise, distance, scale, ...group }: MovingProps) {
  return rise === undefined ? (
    <Eased scale={scale} {...group} />
  ) : (
    <Settling sinceUs={rise.sinceUs} distance={distance} {...group} />
  );
}

interface WaterProps {
  readonly rise: Rise | undefined;
  readonly window: TankWindow;
  readonly replica: ReplicaView;
  readonly isDead: boolean;
  readonly width: number;
  readonly rowHeight: number;
  readonly wide: boolean;
  readonly depth: number;
}

/**
 * Draws the water downwards from its surface, so that a rise is a single translation. A dead broker's tank is striped
 * up to its flushed offset, which may be above or below the surface, unless the stripes would obscure values.
 */
function Water({ rise, replica, window, isDead, width, rowHeight, wide, depth }: WaterProps) {
  const flushedHeight =
    isDead && width < MIN_WIDTH_FOR_VALUES && replica.flushedOffset > replica.logStartOffset
      ? levelOf(window, replica.flushedOffset) * rowHeight
      : 0;
  const stripes = (y: number) =>
    flushedHeight > 0 ? <rect x={0} y={y} width={width} height={flushedHeight} fill="url(#dead-water)" /> : null;
  if (committedOffsetOf(replica) <= replica.logStartOffset) return stripes(-flushedHeight);
  // Only a small wave fits between two numbers.
  const amplitude = wide && rowHeight < LARGE_ROW_HEIGHT ? 0.7 : 1.3;
  const surface = committedOffsetOf(replica) * rowHeight;
  return (
    <Moving
      x={0}
      y={-surface}
      scale={wide ? `${replica.key} ${rowHeight}` : null}
      rise={rise}
      distance={Math.min(0, (rise?.from ?? 0) * rowHeight - surface)}
    >
      <path
        d={waveClosed(width, amplitude, depth + surface)}
        // Without stripes, grey would look like the legend's uncommitted records.
        fill={isDead && width < MIN_WIDTH_FOR_VALUES ? 'var(--dead-fill)' : 'url(#water)'}
        fillOpacity={isDead ? 0.45 : 1}
      />
      {stripes(surface - flushedHeight)}
      <path
        d={waveOpen(width, amplitude)}
        fill="none"
        stroke={isDead ? 'var(--dead)' : 'var(--surf)'}
        strokeWidth={wide ? 1.8 : 1.6}
      />
    </Moving>
  );
}

/** Marks the boundaries between log segments. */
function SegmentBoundaries({ replica, window, width, rowHeight }: UnstableRangeProps & Pick<TankProps, 'window'>) {
  const seams = replica.rolledAt
    .filter((offset) => offset > window.base)
    .map((offset) => segmentBoundaryPath(-levelOf(window, offset) * rowHeight, width));
  return seams.length === 0 ? null : <path className="seams" d={seams.join('')} fill="var(--ink)" />;
}

interface UnstableRangeProps {
  readonly replica: ReplicaView;
  readonly width: number;
  readonly rowHeight: number;
}

/**
 * Hatches the records between the last stable offset and the high watermark, which `read_committed` consumers cannot
 * read yet.
 */
function UnstableRange({ replica, width, rowHeight }: UnstableRangeProps) {
  const { lastStableOffset } = replica;
  const highWatermark = committedOffsetOf(replica);
  if (lastStableOffset >= Math.min(highWatermark, replica.highWatermark)) return null;
  return (
    <g>
      <rect
        x={0}
        y={(0 - highWatermark) * rowHeight}
        width={width}
        height={(highWatermark - lastStableOffset) * rowHeight}
        fill="url(#hatch-open)"
      />
      <path
        d={`M0 ${(0 - lastStableOffset) * rowHeight}h${width}`}
        stroke="var(--on-water)"
        strokeWidth={1.8}
        strokeDasharray="4 2"
      />
    </g>
  );
}

/** The minimum height of the summary row in a bar without numbers, so that it stays visible. */
const MIN_SUMMARY_HEIGHT = 6;

interface SummaryRowProps {
  readonly replica: ReplicaView;
  readonly base: number;
  readonly isDead: boolean;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  readonly numbered: boolean;
}

/**
 * The bottom row of a tank, which summarises the lowest visible record and all earlier ones. The visible range is
 * chosen so that all or none of them are committed.
 */
function SummaryRow({ replica, base, isDead, x, y, width, height, numbered }: SummaryRowProps) {
  const end = Math.min(base + 1, replica.logEndOffset);
  if (end <= replica.logStartOffset) return null;
  const isWet = committedOffsetOf(replica) >= end;
  const ink = isDead ? 'var(--ink-2)' : isWet ? 'var(--on-water)' : 'var(--on-dry)';
  const box = { x, y: y - height, width, height };
  const isLarge = height >= LARGE_ROW_HEIGHT && width >= MIN_WIDTH_FOR_VALUES;
  // Stripes would obscure the numbers.
  const deadFill = !numbered && replica.flushedOffset >= end ? 'url(#dead-water)' : 'var(--dead-fill)';
  return (
    <g data-summary>
      <rect {...box} fill={isDead ? deadFill : isWet ? 'var(--water-2)' : 'var(--well)'} />
      {isDead && isWet && width >= MIN_WIDTH_FOR_VALUES ? (
        <rect {...box} fill="var(--water-2)" fillOpacity={0.45} />
      ) : null}
      {isWet ? null : (
        <rect
          {...box}
          fill={isDead ? 'none' : 'var(--dry-fill)'}
          stroke={isDead ? 'var(--dead)' : 'var(--dry)'}
          strokeDasharray="3 2"
        />
      )}
      {numbered ? (
        <text
          x={x + width / 2}
          y={y - height / 2 + 3.6}
          textAnchor="middle"
          className={isLarge ? 'summary' : 'numeral'}
          style={{ fill: ink }}
        >
          {isLarge ? (
            <OffsetsText range={rangeText(replica, replica.logStartOffset, end)} />
          ) : (
            rangeText(replica, replica.logStartOffset, end)
          )}
        </text>
      ) : null}
    </g>
  );
}

function OffsetsText({ range }: { readonly range: string }) {
  return useStrings().stage.messages.offsets(range);
}
