import { memo } from 'react';
import { isTaught } from '../../../app/store/selectors.ts';
import { parsePartitionName } from '../../../engine/kernel/partition-name.ts';
import type { GridRow } from '../../../projection/grid/grid-view.ts';
import { historiesOf } from '../../../projection/grid/partition-history.ts';
import { Icon } from '../../components/Icon.tsx';
import { usePage, usePanelStrings, usePlayground } from '../../context/playground-context.tsx';
import { LessonMarks } from '../shared/CardParts.tsx';
import { STATUS_TONES, statusDetail } from './cell-look.ts';
import { Cell } from './Cell.tsx';
import { Crown } from './Crown.tsx';
import { Entrance } from '../motion/Entrance.tsx';
import type { GridColumn, GridFrame } from './grid-frame.ts';
import { MIN_TWO_LINE_PITCH } from './grid-lines.ts';
import { gridRow } from './grid-selectors.ts';
import { MenuButton } from './MenuButton.tsx';
import { contextMenuOf } from './open-menu.ts';

/** The places of a line's name and of its fold button, which come before the brokers' columns. */
export const NAME_COLUMN = -1;
export const FOLD_COLUMN = -2;
/** Only this many rows of a new topic wait for the one above. */
const MAX_STAGGERED = 8;

export interface LineProps {
  readonly id: string;
  readonly index: number;
  readonly y: number;
  readonly height: number;
  readonly frame: GridFrame;
  readonly columns: readonly GridColumn[];
  /** The column that has the grid's Tab stop, if that is in this line. */
  readonly stop: number | null;
}

interface RowProps extends LineProps {
  readonly isSelected: boolean;
  /** The broker whose replica the user is moving. */
  readonly lifted: number | null;
}

export const PartitionRow = memo(function PartitionRow(props: RowProps) {
  const { id, index, y, height, frame, columns, stop, isSelected, lifted } = props;
  const { store } = usePage().playground;
  const strings = usePanelStrings().cluster;
  const row = usePlayground((state) => gridRow(state, id));
  const { topic, partition } = parsePartitionName(id);
  const createdUs = usePlayground(({ view, stageStory }) => {
    const atUs = historiesOf(view.events).get(id)?.createdUs;
    return atUs === undefined ? null : atUs + (Math.min(partition, MAX_STAGGERED) * (stageStory?.settleUs ?? 0)) / 2;
  });
  if (row === null) return null;
  const left = frame.grid.x;
  const elected = columns.find(({ brokerId }) =>
    row.cells.some((one) => one.brokerId === brokerId && one.state === 'elected'),
  );
  return (
    <div
      role="row"
      className={isSelected ? 'partition-row selected' : 'partition-row'}
      style={{ top: y, height }}
      aria-rowindex={index + 1}
      aria-selected={isSelected}
      data-line={id}
      {...contextMenuOf(store, { kind: 'partition', key: id })}
    >
      <div
        role="rowheader"
        className="row-name"
        style={{ maxWidth: frame.columnsX - left - (isSelected ? 28 : 12) }}
        tabIndex={stop === NAME_COLUMN ? 0 : -1}
        title={isSelected ? strings.showReplicas(id) : id}
        aria-label={`${id}, ${statusText(row, strings)}`}
        data-column={NAME_COLUMN}
      >
        <span>{topic}</span>-{partition}
        {isSelected ? <Icon name="chevronRight" size={10} /> : null}
        <LessonMarks
          isAt={(target) =>
            target.kind === 'partition' && target.key === id && !columns.some(({ host }) => host === target.host)
          }
        />
      </div>
      {isSelected ? <RowMenuButton rowKey={id} /> : null}
      {columns.map((column) => {
        const cell = row.cells.find(({ brokerId }) => brokerId === column.brokerId);
        const [isStop, isLifted] = [stop === column.index, lifted === column.brokerId];
        return cell === undefined ? null : (
          <Cell key={column.host} rowKey={id} detail={frame.cells} {...{ cell, column, left, isStop, isLifted }} />
        );
      })}
      <Status row={row} frame={frame} height={height} />
      {elected === undefined ? null : <Crown rowKey={id} to={elected} columns={columns} left={left} />}
      <Entrance sinceUs={createdUs} />
    </div>
  );
});

function RowMenuButton({ rowKey }: { readonly rowKey: string }) {
  return usePlayground((state) => isTaught(state, 'menus')) ? (
    <span role="gridcell" className="row-menu">
      <MenuButton subject={{ kind: 'partition', key: rowKey }} name={rowKey} tabIndex={-1} />
    </span>
  ) : null;
}

function statusText(row: GridRow, strings: Parameters<typeof statusDetail>[1]): string {
  return [strings.statuses[row.status.kind], statusDetail(row, strings)].filter(Boolean).join(', ');
}

/** A row with room for one line keeps the part of its status that says most. */
function Status({ row, frame, height }: { readonly row: GridRow } & Pick<LineProps, 'frame' | 'height'>) {
  const strings = usePanelStrings().cluster;
  const { kind } = row.status;
  const [word, detail] = [strings.statuses[kind], statusDetail(row, strings)];
  const hasTwoLines = frame.heads === 'full' && height >= MIN_TWO_LINE_PITCH;
  return (
    <p
      className={`row-status ${STATUS_TONES[kind]}`}
      style={frame.form === 'phone' ? undefined : { left: frame.statusX - frame.grid.x + 3 }}
      title={hasTwoLines ? undefined : statusText(row, strings)}
      aria-hidden="true"
    >
      {kind === 'healthy' ? null : <b>{hasTwoLines || kind !== 'underReplicated' ? word : detail}</b>}
      {kind === 'healthy' || hasTwoLines ? <span>{detail}</span> : null}
    </p>
  );
}
