import { useLayoutEffect, useRef, useState, type CSSProperties, type ReactNode, type SyntheticEvent } from 'react';
import { select } from '../../../app/store/selection.ts';
import { usePage, usePanelStrings } from '../../context/playground-context.tsx';
import { BrokerColumn, ZoneFrames } from './BrokerColumns.tsx';
import { SCROLLBAR } from './grid-frame.ts';
import { MoveMenu, MovingReplica, RequestedReplica } from './MovingReplica.tsx';
import { NAME_COLUMN, PartitionRow } from './PartitionRow.tsx';
import { OtherRows } from './OtherRows.tsx';
import { TopicHeading } from './TopicHeading.tsx';
import { elementAt, placeAt, useGridKeys } from './use-grid-keys.ts';
import type { GridScene } from './use-grid-scene.ts';
import { replicaAt, useReplicaDrag, useReplicaMove, type ReplicaId } from './use-replica-move.ts';
import { openSubject } from './open-menu.ts';

/** Draws the columns and the lines that are in view, and handles their clicks, keys and drags. */
export function Grid({ scene, children }: { readonly scene: GridScene; readonly children: ReactNode }) {
  const { store } = usePage().playground;
  const strings = usePanelStrings().cluster;
  const { frame, columns, lines, plan, selected } = scene;
  const grid = useRef<HTMLDivElement>(null);
  const mover = useReplicaMove();
  const { move } = mover;
  const [held, setHeld] = useState<ReplicaId | null>(null);
  const drag = useReplicaDrag(scene, mover, setHeld);
  const activate = (target: HTMLElement): void => {
    const place = placeAt(target);
    if (place === null || !lines.some(({ id, kind }) => id === place.id && kind === 'row')) return;
    const subject = { kind: 'partition', key: place.id } as const;
    select(store, subject);
    if (place.id !== selected) return;
    if (place.column === NAME_COLUMN) openSubject(store, subject, target, { level: 'replicas' });
    const chosenBroker = replicaAt(target)?.brokerId;
    if (chosenBroker !== undefined) openSubject(store, subject, target, { level: 'disk', chosenBroker });
  };
  const keys = useGridKeys(grid, scene, mover, activate);
  const isSteering = move !== null && move.x === null && !move.isReturning;
  useLayoutEffect(() => (isSteering ? grid.current?.focus({ preventScroll: true }) : undefined), [isSteering]);
  const swallowGesture = (event: SyntheticEvent): void => {
    if (!drag.isGesture()) return;
    event.preventDefault();
    event.stopPropagation();
  };
  const shownIds = lines.flatMap(({ id, kind, topic }) => (kind === 'rest' ? topic.keys : id)).join();
  const heldColumn = scene.brokers.findIndex(({ brokerId }) => brokerId === held?.brokerId);
  return (
    <>
      <Scroller scene={scene}>
        <ZoneFrames frame={frame} columns={columns} />
        {columns.map((column) => (
          <BrokerColumn
            key={column.host}
            {...{ column, frame, namesSide: scene.walls.length === 0 }}
            isTarget={move?.to === column.brokerId && move.to !== move.brokerId}
          />
        ))}
        {children}
        <div
          ref={grid}
          role="grid"
          className="grid-lines"
          style={{ left: frame.grid.x, width: frame.grid.width }}
          tabIndex={-1}
          hidden={lines.length === 0}
          aria-label={strings.grid}
          aria-rowcount={plan.lines.length}
          onClickCapture={(event) => event.detail > 0 && swallowGesture(event)}
          onContextMenuCapture={swallowGesture}
          onClick={({ target }) =>
            target instanceof Element && activate(target.closest<HTMLElement>('div') ?? document.body)
          }
          onKeyDown={keys.onKeyDown}
          onFocus={keys.onFocus}
          onBlur={({ target, currentTarget }) => isSteering && target === currentTarget && mover.setMove(null)}
          {...drag.handlers}
        >
          {lines.map(({ id, kind, topic, y, height }) => {
            const stop = keys.stop.id === id ? keys.stop.column : null;
            const line = { id, y, height, frame, columns, stop, index: plan.lines.findIndex((one) => one.id === id) };
            if (kind === 'rest') return <OtherRows key={id} {...line} topic={topic} />;
            return kind === 'row' ? (
              <PartitionRow
                key={id}
                {...line}
                isSelected={id === selected}
                lifted={move?.key === id ? move.brokerId : null}
              />
            ) : (
              <TopicHeading
                key={id}
                {...line}
                {...{ topic, shownIds }}
                isFolded={kind === 'folded'}
                onFold={scene.setFolded}
              />
            );
          })}
        </div>
      </Scroller>
      {mover.request === null ? null : <RequestedReplica request={mover.request} scene={scene} />}
      {move === null ? null : <MovingReplica move={move} scene={scene} />}
      {held === null ? null : (
        <MoveMenu
          replica={held}
          scene={scene}
          anchor={() => elementAt(grid.current, { id: held.key, column: heldColumn })}
          onChoose={(to) => mover.drop(held, to)}
          onClose={() => setHeld(null)}
        />
      )}
    </>
  );
}

/** The distance that scrolls one line, and one column. */
const LINE_STEP = 32;
const COLUMN_STEP = 56;
/** The room around the grid for outlines and lesson marks. */
const BLEED = 16;

/**
 * Scrolls by whole lines and columns, as a spreadsheet does. The content stays in place, so that it keeps the
 * coordinates of the drawing and no cell is cut off.
 */
function Scroller({ scene, children }: { readonly scene: GridScene; readonly children: ReactNode }) {
  const { frame, plan, brokers, scroll } = scene;
  const element = useRef<HTMLDivElement>(null);
  const hiddenCount = Math.max(0, brokers.length - frame.columnCount);
  const scrollOf = ({ scrollLeft, scrollTop }: HTMLElement) => ({
    column: Math.round(scrollLeft / COLUMN_STEP),
    line: Math.round(scrollTop / LINE_STEP),
  });
  useLayoutEffect(() => {
    const target = element.current;
    if (target === null || hiddenCount + plan.maxScroll === 0) return;
    if (scrollOf(target).column !== scroll.column) target.scrollLeft = scroll.column * COLUMN_STEP;
    if (scrollOf(target).line !== scroll.line) target.scrollTop = scroll.line * LINE_STEP;
  }, [scroll.column, scroll.line, hiddenCount, plan.maxScroll]);
  const [left, top] = [frame.grid.x - 6, frame.grid.y - BLEED];
  const [width, height] = [frame.grid.width + 6, frame.grid.height + BLEED + 6];
  const style: CSSProperties = {
    left,
    top,
    width: width + 6,
    height: height + (hiddenCount > 0 ? SCROLLBAR : 0),
    overflowX: hiddenCount > 0 ? 'scroll' : 'hidden',
    overflowY: plan.maxScroll > 0 ? 'scroll' : 'hidden',
  };
  return (
    <div
      ref={element}
      className="grid-scroller"
      style={style}
      tabIndex={-1}
      onScroll={({ currentTarget }) => {
        const next = scrollOf(currentTarget);
        if (next.column !== scroll.column || next.line !== scroll.line) scene.scrollTo(next);
      }}
    >
      <div
        style={{
          width: `calc(100% + ${hiddenCount * COLUMN_STEP}px)`,
          height: `calc(100% + ${plan.maxScroll * LINE_STEP}px)`,
        }}
      >
        <div className="grid-window">
          <div style={{ left: -left, top: -top }}>{children}</div>
        </div>
      </div>
    </div>
  );
}
