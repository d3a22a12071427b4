import { memo, useId } from 'react';
import type { GridCell } from '../../../projection/grid/grid-view.ts';
import { brokerById, replicaOn } from '../../../projection/lookup.ts';
import { Icon } from '../../components/Icon.tsx';
import { usePanelStrings, usePlayground } from '../../context/playground-context.tsx';
import { LessonMarks } from '../shared/CardParts.tsx';
import { IsrCountdown, isrDeadlineOf } from '../simple/IsrCountdown.tsx';
import { CELL_ICONS, cellName, cellWord } from './cell-look.ts';
import type { GridColumn, GridFrame } from './grid-frame.ts';
import { useSubject } from '../shared/use-subject.ts';

/** The space between a cell and the edges of its column. */
export function insetOf({ width }: GridColumn): number {
  return width < 100 ? 4 : 6;
}

function countdownLengthOf({ width }: GridColumn): 'long' | 'short' | 'none' {
  return width >= 185 ? 'long' : width >= 145 ? 'short' : 'none';
}

interface CellProps {
  readonly rowKey: string;
  readonly cell: GridCell;
  readonly column: GridColumn;
  /** The left edge of the row. */
  readonly left: number;
  readonly detail: GridFrame['cells'];
  readonly isStop: boolean;
  readonly isLifted: boolean;
}

/** The subjects of a lesson that a cell in each state is part of. */
const ROLES: Partial<Record<GridCell['state'], readonly ('leader' | 'isr')[]>> = {
  leader: ['leader', 'isr'],
  downLeader: ['leader'],
  elected: ['leader', 'isr'],
  inSync: ['isr'],
  preferred: ['isr'],
};

/** One replica. The grid handles its clicks, keys and drags. */
export const Cell = memo(function Cell({ rowKey, cell: given, column, left, detail, isStop, isLifted }: CellProps) {
  const strings = usePanelStrings().cluster;
  const revealed = usePlayground(({ uiState }) => uiState.revealed);
  const hasMarks = usePlayground(({ uiState }) => uiState.marks.length > 0);
  const cell: GridCell = given.state === 'eligible' && revealed?.elr === false ? { ...given, state: 'behind' } : given;
  const name = cellName(rowKey, cell, strings);
  const timer = usePlayground((state) => isrDeadlineOf(state, rowKey, cell.brokerId)?.timer ?? null);
  const subject = useSubject(
    { kind: 'replica', key: rowKey, host: column.host },
    ...(ROLES[cell.state] ?? []).map((kind) => ({ kind, key: rowKey })),
  );
  const offsetId = useId();
  const hasOffset = detail === 'numbers' && revealed?.offsets !== false && cell.state !== 'deleted';
  return (
    <div
      role="gridcell"
      className={`replica-cell ${cell.state}${isLifted ? ' lifted' : ''}`}
      style={{ left: column.x + insetOf(column) - left, width: column.width - 2 * insetOf(column) }}
      tabIndex={isStop ? 0 : -1}
      aria-describedby={hasOffset ? offsetId : undefined}
      title={detail === 'icons' ? name : undefined}
      data-subject={subject}
      data-column={column.index}
      data-replica={`${rowKey} ${cell.brokerId}`}
    >
      <span className="sr-only cell-name">{name}</span>
      {timer === null ? (
        <CellFace cell={cell} column={column} detail={detail} />
      ) : (
        <IsrCountdown timer={timer} length={detail === 'icons' ? 'none' : countdownLengthOf(column)} />
      )}
      {hasOffset ? <LogEndOffset id={offsetId} rowKey={rowKey} brokerId={cell.brokerId} /> : null}
      {!hasMarks ? null : (
        <LessonMarks
          isAt={(target) => target.kind === 'partition' && target.key === rowKey && target.host === column.host}
        />
      )}
    </div>
  );
});

/** The water, icon and word of a cell. */
export function CellFace({ cell, column, detail }: Pick<CellProps, 'cell' | 'column' | 'detail'>) {
  const strings = usePanelStrings().cluster;
  const { state, absence, percent } = cell;
  const icon = state === 'down' && absence !== 'down' ? (absence === 'paused' ? 'pause' : 'clock') : CELL_ICONS[state];
  return (
    <>
      {percent < 100 ? <span className="cell-water" style={{ width: `${percent}%` }} /> : null}
      {icon === null ? null : <Icon name={icon} size={icon === 'crown' ? 16 : 13} />}
      {detail !== 'icons' ? (
        <span className="cell-word" aria-hidden="true">
          {cellWord(cell, strings, column.width >= 90 + 6 * String(cell.behindCount).length)}
        </span>
      ) : state === 'stale' ? (
        <span aria-hidden="true">?</span>
      ) : null}
      {state === 'preferred' ? <Icon name="crownOutline" size={15} /> : null}
    </>
  );
}

interface OffsetProps {
  readonly id: string;
  readonly rowKey: string;
  readonly brokerId: number;
}

/** The offset describes its cell, because a name that changed with every record would be announced each time. */
function LogEndOffset({ id, rowKey, brokerId }: OffsetProps) {
  const offset = usePlayground(({ view }) => replicaOn(brokerById(view, brokerId), rowKey)?.logEndOffset);
  return (
    <span id={id} className="cell-offset" aria-hidden="true">
      {offset}
    </span>
  );
}
