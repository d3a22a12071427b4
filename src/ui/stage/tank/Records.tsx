import { memo, useMemo } from 'react';
import { range } from 'd3-array';
import type { ReplicaView } from '../../../projection/view.ts';
import type { Rect } from '../../layout/geometry.ts';
import { epochAt, type TankWindow } from '../../layout/tank-window.ts';
import { HoleMark, isHole } from './Holes.tsx';
import { roundedBox } from './shapes.ts';
import { RecordLabel, type TankRecord } from './RecordLabel.tsx';
import { MIN_WIDTH_FOR_VALUES, recordBox, type RecordBox } from '../../layout/record-box.ts';
import { committedOffsetOf } from '../../../projection/committed.ts';

interface RecordsProps {
  readonly replica: ReplicaView;
  readonly isDead: boolean;
  /** The first offset that is drawn as its own block. */
  readonly first: number;
  readonly fold: TankWindow['fold'];
  readonly width: number;
  readonly rowHeight: number;
  readonly numbered: boolean;
  /** The contents of the records, or null if they are not known. */
  readonly contents: readonly TankRecord[] | null;
  readonly hasEpochs: boolean;
}

/**
 * Draws a tank's records as blocks, upwards from offset 0 at y = 0. Adjacent blocks that look the same share one path,
 * since a stage has hundreds.
 */
export function Records({ replica, isDead, first, fold, contents, hasEpochs, ...sizes }: RecordsProps) {
  const byOffset = useMemo(() => new Map(contents?.map((record) => [record.offset, record])), [contents]);
  const blocks = (from: number, end: number) =>
    runsOf(replica, { first: Math.max(first, from), end: Math.min(end, replica.logEndOffset) }, isDead).map(
      (run, i) => (
        <g key={i} data-state={run.state}>
          <Blocks {...run} {...sizes} hasEpochs={hasEpochs} />
          {sizes.numbered && !run.isGone
            ? range(run.first, run.end).map((offset) => (
                <RecordLabel
                  key={offset}
                  offset={offset}
                  record={byOffset.get(offset)}
                  ink={BLOCKS[run.state].ink}
                  isOutlined={isDead || run.state === 'diverged'}
                  hasStripe={hasEpochs}
                  width={sizes.width}
                  rowHeight={sizes.rowHeight}
                />
              ))
            : null}
        </g>
      ),
    );
  if (fold === null) return blocks(first, replica.logEndOffset);
  const last = Math.min(fold.end, replica.logEndOffset) - 1;
  return (
    <>
      {blocks(first, fold.first)}
      {last < fold.first ? null : (
        <CollapsedRow
          level={fold.first}
          count={last + 1 - fold.first}
          state={blockState(replica, last, isDead)}
          {...sizes}
        />
      )}
      <g transform={`translate(0 ${(fold.end - fold.first - 1) * sizes.rowHeight})`}>
        {blocks(fold.end, replica.logEndOffset)}
      </g>
    </>
  );
}

type CollapsedRowProps = Pick<RecordsProps, 'width' | 'rowHeight' | 'numbered'> & {
  readonly level: number;
  readonly count: number;
  readonly state: BlockState;
};

/** The length of `11–26`. A longer label would touch the tank's walls. */
const MAX_RANGE_LENGTH = 5;

/** A row that stands for many records. It shows their offset range or count, or an axis break in a narrow tank. */
function CollapsedRow({ level, count, state, width, rowHeight, numbered }: CollapsedRowProps) {
  const y = -(level + 0.5) * rowHeight;
  const { ink, fill, stroke, dash } = BLOCKS[state];
  if (!numbered) return <path d={`M0 ${y}l${width} -4M0 ${y + 4}l${width} -4`} stroke={stroke} strokeWidth={1.2} />;
  // A diverged row shows a count: a red range would suggest that all records differ from the leader's, when only the
  // last may.
  const which = count === 1 ? String(level) : `${level}–${level + count - 1}`;
  return (
    <>
      <path
        d={`M0 ${y + rowHeight / 2 - 1}V${y - rowHeight / 2}h${width}v${rowHeight - 1}`}
        fill={fill}
        stroke={stroke}
        strokeDasharray={dash}
      />
      <text x={width / 2} y={y + 3.6} textAnchor="middle" className="numeral" style={{ fill: ink, fontWeight: 700 }}>
        {(which.length > MAX_RANGE_LENGTH && width < MIN_WIDTH_FOR_VALUES) || state === 'diverged'
          ? `+${count}`
          : which}
      </text>
    </>
  );
}

/** Consecutive records that look the same. `end` is exclusive. */
interface BlockRun {
  readonly first: number;
  end: number;
  readonly epoch: number;
  readonly state: BlockState;
  /** Removed by compaction. */
  readonly isGone: boolean;
  /** Unflushed on a dead broker. */
  readonly isAtRisk: boolean;
}

function runsOf(replica: ReplicaView, { first, end }: Pick<BlockRun, 'first' | 'end'>, isDead: boolean): BlockRun[] {
  const runs: BlockRun[] = [];
  for (let offset = first; offset < end; offset++) {
    const [epoch, state] = [epochAt(replica.epochs, offset), blockState(replica, offset, isDead)];
    const [isGone, isAtRisk] = [isHole(replica.holes, offset), isDead && offset >= replica.flushedOffset];
    const last = runs.at(-1);
    if (last?.epoch === epoch && last.state === state && last.isGone === isGone && last.isAtRisk === isAtRisk)
      last.end++;
    else runs.push({ first: offset, end: offset + 1, epoch, state, isGone, isAtRisk });
  }
  return runs;
}

/** A narrower bar shows a gap instead of dots. */
const MIN_WIDTH_FOR_DOTS = 8;

/** In a shorter row the dashed border would overlap the number, so adjacent blocks share one border line. */
const MIN_FRAMED_ROW_HEIGHT = 16;

type BlockState = 'wet' | 'dry' | 'diverged' | 'dead' | 'deadDry';

function blockState(replica: ReplicaView, offset: number, isDead: boolean): BlockState {
  if (replica.divergedFrom !== null && offset >= replica.divergedFrom) return 'diverged';
  const wet = offset < committedOffsetOf(replica);
  if (isDead) return wet ? 'dead' : 'deadDry';
  return wet ? 'wet' : 'dry';
}

const BLOCKS = {
  wet: { fill: 'var(--cell-fill)', stroke: 'var(--cell)', dash: undefined, ink: 'var(--on-water)' },
  dry: { fill: 'var(--dry-fill)', stroke: 'var(--dry)', dash: '3 2', ink: 'var(--on-dry)' },
  diverged: { fill: 'var(--out-soft)', stroke: 'var(--out)', dash: '3 2', ink: 'var(--out)' },
  dead: { fill: 'none', stroke: 'var(--dead)', dash: undefined, ink: 'var(--ink-2)' },
  deadDry: { fill: 'none', stroke: 'var(--dead)', dash: '3 2', ink: 'var(--ink-2)' },
} as const;

type BlocksProps = BlockRun & Pick<RecordsProps, 'width' | 'rowHeight' | 'numbered' | 'hasEpochs'>;

const Blocks = memo(function Blocks({
  first,
  end,
  epoch,
  state,
  isGone,
  isAtRisk,
  width,
  rowHeight,
  numbered,
  hasEpochs,
}: BlocksProps) {
  const appearance = BLOCKS[state];
  const offsets = range(first, end);
  const middleOf = (offset: number): number => -(offset + 0.5) * rowHeight;
  if (isGone)
    return width < MIN_WIDTH_FOR_DOTS
      ? null
      : offsets.map((offset) => (
          <HoleMark key={offset} x={width / 2} y={middleOf(offset)} color={appearance.ink} dots={width > 30 ? 3 : 1} />
        ));
  const isDead = state === 'dead' || state === 'deadDry';
  const boxes = offsets.map((offset) => recordBox(offset, width, rowHeight));
  const dash = isDead && isAtRisk ? '1.5 2' : appearance.dash;
  const outlineOf = (box: RecordBox): string =>
    numbered && dash !== undefined && rowHeight < MIN_FRAMED_ROW_HEIGHT
      ? `M${box.x} ${(box.y + box.height).toFixed(2)}V${(box.y - 1.25).toFixed(2)}h${box.width}V${(box.y + box.height).toFixed(2)}`
      : roundedBox(box, box.radius);
  const stripeOf = ({ x, y, height }: Rect): Rect => ({
    x: x + 0.5,
    y: y + 0.5,
    width: width > 30 ? 3.5 : 2.2,
    height: Math.max(1, height - 1),
  });
  return (
    <>
      <path
        d={boxes.map(outlineOf).join('')}
        fill={isDead && isAtRisk ? 'var(--dead-fill)' : appearance.fill}
        stroke={appearance.stroke}
        strokeOpacity={isDead && !isAtRisk ? 0.55 : 1}
        strokeWidth={state === 'diverged' ? 1.3 : 1}
        strokeDasharray={dash}
      />
      {width > 10 && hasEpochs ? (
        <EpochStripes epoch={epoch} boxes={boxes.map(stripeOf)} opacity={isDead ? 0.6 : 1} />
      ) : null}
    </>
  );
});

const EPOCH_COLORS = 4;

/** Draws the leader epoch stripe. Even epochs are split in two, so that an epoch change is visible without colour. */
export function EpochStripes({
  epoch,
  boxes,
  opacity = 1,
}: {
  readonly epoch: number;
  readonly boxes: readonly Rect[];
  readonly opacity?: number;
}) {
  const stripes = boxes.map(({ x, y, width, height }) => {
    const part = (top: number, length: number): string =>
      `M${x} ${top.toFixed(2)}h${width}v${length.toFixed(2)}h${-width}z`;
    const half = Math.max(0.5, (height - 3) / 2);
    return epoch % 2 === 0 ? part(y, half) + part(y + half + 3, half) : part(y, height);
  });
  return (
    <path
      d={stripes.join('')}
      fill={`var(--e${((epoch + EPOCH_COLORS - 1) % EPOCH_COLORS) + 1})`}
      fillOpacity={opacity}
    />
  );
}
