import { Menu } from '@base-ui/react/menu';
import { usePage, usePanelStrings, usePlayground } from '../../context/playground-context.tsx';
import { bottomOf, clamp } from '../../layout/geometry.ts';
import { CellFace, insetOf } from './Cell.tsx';
import { middleOf } from './grid-frame.ts';
import { gridRow } from './grid-selectors.ts';
import type { GridScene } from './use-grid-scene.ts';
import { checkMove, type ReplicaId, type ReplicaMove } from './use-replica-move.ts';

const HINT_WIDTH = 132;
const HINT_HEIGHT = 84;

/** Draws the lifted replica, its slot in the column below it, and what dropping it there would do. */
export function MovingReplica({ move, scene }: { readonly move: ReplicaMove; readonly scene: GridScene }) {
  const strings = usePanelStrings().cluster;
  const { key, brokerId, to, x, isReturning } = move;
  const { frame, plan } = scene;
  const cell = usePlayground((state) => gridRow(state, key)?.cells.find((one) => one.brokerId === brokerId));
  const refusal = usePlayground((state) => {
    const outcome = checkMove(state, move, to, strings);
    return typeof outcome === 'string' ? outcome : null;
  });
  const line = scene.lines.find(({ id }) => id === key);
  const column = scene.columns.find((one) => one.brokerId === to);
  if (cell === undefined || line === undefined || column === undefined) return null;
  const width = column.width - 2 * insetOf(column);
  const top = line.y + (line.height - plan.cellHeight) / 2;
  const left = clamp(x ?? middleOf(column), frame.columnsX, frame.statusX) - width / 2;
  const isBelow = top + plan.cellHeight + HINT_HEIGHT < bottomOf(frame.strip);
  return (
    <>
      {to === brokerId || refusal !== null ? null : (
        <span className="replica-slot" style={{ left: column.x + insetOf(column), top, width }} />
      )}
      <div
        className={`replica-cell ${cell.state} moving${x === null ? ' sliding' : ''}`}
        style={{ left, top: isReturning ? top : top + 8, width }}
        aria-hidden="true"
      >
        <CellFace cell={cell} detail={frame.cells} />
      </div>
      <p
        role="status"
        className={`move-hint${refusal === null || to === brokerId ? '' : ' bad'}${isBelow ? '' : ' above'}`}
        style={{
          left: clamp(middleOf(column) - HINT_WIDTH / 2, 0, frame.width - HINT_WIDTH),
          top: isBelow ? top + plan.cellHeight + 22 : top - 8,
          width: HINT_WIDTH,
        }}
        hidden={isReturning}
      >
        {to === brokerId
          ? strings.chooseBroker
          : (refusal ?? (
              <>
                <b>{strings.moveIt}</b> {strings.fromTo(brokerId, to)}
              </>
            ))}
      </p>
    </>
  );
}

interface MoveMenuProps {
  readonly replica: ReplicaId;
  readonly scene: GridScene;
  readonly anchor: () => Element | null;
  readonly onChoose: (to: number) => void;
  readonly onClose: () => void;
}

/** Lists the brokers to which a replica can move, for a touch screen. */
export function MoveMenu({ replica, scene, anchor, onChoose, onClose }: MoveMenuProps) {
  const { store } = usePage().playground;
  const { cluster: strings, stage } = usePanelStrings();
  const stored = gridRow(store.getState(), replica.key)?.cells.filter(({ state }) => state !== 'deleted') ?? [];
  const others = scene.brokers.filter(({ brokerId }) => !stored.some((cell) => cell.brokerId === brokerId));
  return (
    <Menu.Root open modal={false} onOpenChange={onClose}>
      <Menu.Portal>
        <Menu.Positioner className="popup-layer" anchor={anchor} sideOffset={4}>
          <Menu.Popup className="menu-list" aria-label={strings.moveTo}>
            <div className="menu-group-heading">{strings.moveTo}</div>
            {others.map(({ brokerId }) => (
              <Menu.Item key={brokerId} className="menu-item" onClick={() => onChoose(brokerId)}>
                {stage.broker(brokerId)}
              </Menu.Item>
            ))}
            {others.length > 0 ? null : (
              <Menu.Item className="menu-item" disabled>
                {strings.noFreeBroker}
              </Menu.Item>
            )}
          </Menu.Popup>
        </Menu.Positioner>
      </Menu.Portal>
    </Menu.Root>
  );
}
