import { useId, type CSSProperties, type KeyboardEvent } from 'react';
import { offsetRange } from '../../../../projection/narration/format.ts';
import type { RaftNodeView, RaftView } from '../../../../projection/quorum/raft-view.ts';
import { usePanelStrings, usePlayground } from '../../../context/playground-context.tsx';
import { measure } from '../../../interactions/measure.ts';
import { Entrance } from '../../motion/Entrance.tsx';
import { useSubject } from '../../shared/use-subject.ts';
import { tankPath, waveClosed, waveOpen } from '../../tank/shapes.ts';
import { tankContentsOf, type LogWindow, type TankContents, type TankRow } from './log-window.ts';
import type { ChosenRecord } from './RecordLine.tsx';
import { rowTitles } from './record-title.ts';

export interface MetadataTankProps {
  readonly node: RaftNodeView;
  readonly box: CSSProperties;
  readonly look: 'active' | 'standby' | 'dead';
  readonly window: LogWindow;
  readonly levelCount: number;
  readonly highWatermark: number | null;
  readonly mine: RaftView['mine'];
  /** How many levels the rows slide down from `slideUs` on. */
  readonly slidLevels: number;
  readonly slideUs: number | null;
  /** With Details, the water follows the controller's own high watermark, and each row names its epoch. */
  readonly showsDetails: boolean;
  readonly chosenOffset: number | null;
  readonly onChoose: (record: ChosenRecord) => void;
}

const MIN_WIDTH_FOR_TITLES = 100;
/** The margins, borders and gaps of a row. */
const ROW_PADDING = 29;
/** Removed records stay struck out for this long. */
const STRUCK_US = 2_000_000;

/** Draws one controller's metadata log as a tank. It is one Tab stop, in which the arrow keys choose a record. */
export function MetadataTank(props: MetadataTankProps) {
  const { node, box, look, window, levelCount, slidLevels, slideUs, showsDetails, chosenOffset, onChoose } = props;
  const strings = usePanelStrings().controllers;
  const id = useId();
  const [width, height] = [Number(box.width), Number(box.height)];
  const levelHeight = height / levelCount;
  const highWatermark = (showsDetails && look !== 'dead' ? node.highWatermark : props.highWatermark) ?? -1;
  const contents = tankContentsOf(node, window, highWatermark);
  const { rows, wetLevels, behindLevel } = contents;
  const chosen = rows.find(({ from, end }) => chosenOffset !== null && from <= chosenOffset && chosenOffset < end);
  const choose = (row: TankRow | undefined): void => row && onChoose({ nodeId: node.id, offset: row.from });
  const step = (event: KeyboardEvent): void => {
    const by = event.key === 'ArrowUp' ? 1 : event.key === 'ArrowDown' ? -1 : 0;
    if (by === 0) return;
    event.preventDefault();
    event.stopPropagation();
    choose(chosen === undefined ? rows.at(-1) : rows[rows.indexOf(chosen) + by]);
  };
  const subject = useSubject({ kind: 'metadataLog', host: node.host });
  const vessel = tankPath({ x: 0, y: 0, width, height }, 12);
  const surface = height - wetLevels * levelHeight;
  const style = { ...box, '--level': `${levelHeight}px`, '--slid': behindLevel === null ? slidLevels : 0 };
  return (
    <div
      className={`metadata-tank ${look}${width < MIN_WIDTH_FOR_TITLES ? ' bare' : ''}`}
      style={style}
      data-subject={subject}
    >
      <Entrance sinceUs={slidLevels === 0 ? null : slideUs} />
      <svg width={width} height={height} aria-hidden="true">
        <clipPath id={id}>
          <path d={`${vessel}z`} />
        </clipPath>
        <path d={`${vessel}z`} fill="var(--well)" />
        {wetLevels === 0 ? null : (
          <g clipPath={`url(#${id})`}>
            <g transform={`translate(0 ${surface})`}>
              <path d={waveClosed(width, 1.3, height)} className="water" />
              <path d={waveOpen(width, 1.3)} className="wave" />
            </g>
          </g>
        )}
        <path d={vessel} className="rim" />
      </svg>
      {rows.length === 0 ? null : (
        <div
          className="metadata-rows"
          role="listbox"
          tabIndex={0}
          aria-label={strings.logOf(node.id)}
          aria-activedescendant={chosen && `${id}-${chosen.from}`}
          onKeyDown={step}
        >
          {rows.toReversed().map((row) => (
            <Row
              key={row.from}
              id={`${id}-${row.from}`}
              {...{ row, showsDetails, width }}
              isMine={isMine(row, props.mine)}
              isChosen={row === chosen}
              onClick={() => choose(row)}
            />
          ))}
        </div>
      )}
      <Marks node={node} contents={contents} levelCount={levelCount} behindCount={highWatermark - node.logEndOffset} />
    </div>
  );
}

function isMine({ from, end, group }: TankRow, mine: RaftView['mine']): boolean {
  const isChange = group !== null && group.record.type !== 'NoOpRecord';
  return isChange && group.epoch === mine?.epoch && mine.from <= from && end <= mine.end;
}

interface RowProps {
  readonly id: string;
  readonly row: TankRow;
  /** That of the tank. */
  readonly width: number;
  readonly isMine: boolean;
  readonly isChosen: boolean;
  readonly showsDetails: boolean;
  readonly onClick: () => void;
}

function Row({ id, row, width, isMine: isOwn, isChosen, showsDetails, onClick }: RowProps) {
  const strings = usePanelStrings().controllers;
  const { from, end, level, group, look } = row;
  const isMarked = usePlayground(({ uiState }) => isChosen && uiState.subjects?.[0]?.kind === 'metadataRecord');
  const [range, type] = [offsetRange(from, end), group?.record.type];
  const hasEpoch = showsDetails && group !== null && type !== 'LeaderChangeMessage';
  const epoch = hasEpoch ? strings.status.epoch(group.epoch) : '';
  const titles = rowTitles(strings, group, end - from);
  const [title = ''] = titles;
  const room =
    width - ROW_PADDING - measure(range, { size: 11, mono: true }) - (hasEpoch ? measure(epoch, { size: 11 }) + 6 : 0);
  const fitting = titles.find(
    (text) => measure(text, { size: 12, bold: isOwn || type === 'LeaderChangeMessage' }) < room,
  );
  const classes = ['metadata-row', look, isOwn && 'mine', type === 'LeaderChangeMessage' && 'epoch-start'];
  return (
    <div
      id={id}
      role="option"
      aria-selected={isChosen}
      aria-label={[range, fitting, epoch, strings.rowLooks[look]].filter(Boolean).join(', ')}
      title={title}
      className={classes.filter(Boolean).join(' ')}
      style={{ '--at': level } as CSSProperties}
      data-from={from}
      data-end={end}
      data-epoch={group?.epoch}
      data-subject={isMarked ? '' : undefined}
      onClick={onClick}
    >
      <span className="mono">{range}</span>
      <span className="row-title">{fitting}</span>
      {hasEpoch ? <span className="row-epoch">{epoch}</span> : null}
    </div>
  );
}

interface MarksProps {
  readonly node: RaftNodeView;
  readonly contents: TankContents;
  readonly levelCount: number;
  readonly behindCount: number;
}

/** Draws the bottom row, and above the records either those that were just removed or the count of missing ones. */
function Marks({ node, contents: { summary, rows, wetLevels, behindLevel }, levelCount, behindCount }: MarksProps) {
  const { marks } = usePanelStrings().controllers;
  const { truncation, logEndOffset, host } = node;
  const isStruck = usePlayground(
    ({ view }) => truncation?.from === logEndOffset && view.nowUs < truncation.atUs + STRUCK_US,
  );
  const subject = useSubject({ kind: 'snapshot', host });
  const freeLevel = (rows.at(-1)?.level ?? (summary?.levelCount ?? 0) - 1) + 1;
  const range = offsetRange(0, summary?.end ?? 0);
  return (
    <>
      {summary === null ? null : (
        <p
          className={`metadata-summary${summary.isSnapshot ? ' snapshot' : ''}${wetLevels === 0 ? '' : ' wet'}`}
          style={{ '--levels': summary.levelCount } as CSSProperties}
          data-subject={subject}
        >
          <span className="row-title">{summary.isSnapshot ? marks.snapshot : marks.offsets}</span> {range}
        </p>
      )}
      {freeLevel >= levelCount ? null : isStruck && truncation !== null ? (
        <p className="metadata-mark struck" style={{ '--at': freeLevel } as CSSProperties}>
          <s className="mono">{offsetRange(truncation.from, truncation.end)}</s>
          <span className="row-title">{marks.removed}</span>
        </p>
      ) : behindLevel === null ? null : (
        <p className="metadata-mark" style={{ '--at': behindLevel } as CSSProperties}>
          {marks.behind(behindCount)}
        </p>
      )}
    </>
  );
}
