import { Menu } from '@base-ui/react/menu';
import { usePage, usePanelStrings, usePlayground } from '../../context/playground-context.tsx';
import { bottomOf, clamp } from '../../layout/geometry.ts';
import { CellFace, insetOf } from './Cell.tsx';
import { middleOf, type GridColumn } from './grid-frame.ts';
import type { PlacedLine } from './grid-lines.ts';
import { gridRow } from './grid-selectors.ts';
import type { GridScene } from './use-grid-scene.ts';
import { checkMove, type MoveRequest, type ReplicaId, type ReplicaMove } from './use-replica-move.ts';

const HINT_WIDTH = 140;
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
  const slot = slotOf(scene, line, column);
  const { width, top } = slot;
  const left = clamp(x ?? middleOf(column), frame.columnsX, frame.statusX) - width / 2;
  const isBelow = top + plan.cellHeight + HINT_HEIGHT < bottomOf(frame.strip);
  return (
    <>
      {to === brokerId || refusal !== null ? null : <span className="replica-slot" style={slot} />}
      <div
        className={`replica-cell ${cell.state} moving${x === null ? ' sliding' : ''}`}
        style={{ left, top: isReturning ? top : top + 8, width }}
        aria-hidden="true"
      >
        <CellFace cell={cell} column={column} detail={frame.cells} />
      </div>
      <p
        role="status"
        className={`move-hint${refusal === null || to === brokerId ? '' : ' bad'}${isBelow ? '' : ' above'}`}
        style={{
          left: clamp(middleOf(column), HINT_WIDTH / 2, frame.width - HINT_WIDTH / 2),
          top: isBelow ? top + plan.cellHeight + 22 : top - 8,
          maxWidth: HINT_WIDTH,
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

/** Marks the place of a new replica from the drop until Kafka answers, which takes seconds in slow motion. */
export function RequestedReplica({ request, scene }: { readonly request: MoveRequest; readonly scene: GridScene }) {
  const strings = usePanelStrings().cluster;
  const { key, to, atUs } = request;
  const isPending = usePlayground((state) => {
    const { events, nowUs } = state.view;
    const answer = events.findLast(({ event }) => event.type === 'CommandDone' || event.type === 'CommandRefused');
    const isIssued = state.time.userCommands.some(
      (one) => one.type === 'alterPartitionReassignments' && one.atUs >= atUs && one.atUs <= nowUs,
    );
    return (
      isIssued &&
      (answer?.atUs ?? 0) <= atUs &&
      gridRow(state, key)?.cells.every(({ brokerId }) => brokerId !== to) === true
    );
  });
  const line = scene.lines.find(({ id }) => id === key);
  const column = scene.columns.find(({ brokerId }) => brokerId === to);
  return !isPending || line === undefined || column === undefined ? null : (
    <span className="replica-slot" style={slotOf(scene, line, column)} role="status">
      <span className={scene.frame.cells === 'icons' ? 'sr-only' : undefined}>{strings.requested}</span>
    </span>
  );
}

function slotOf({ plan }: GridScene, { y, height }: PlacedLine, column: GridColumn) {
  return {
    left: column.x + insetOf(column),
    top: y + (height - plan.cellHeight) / 2,
    width: column.width - 2 * insetOf(column),
  };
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
