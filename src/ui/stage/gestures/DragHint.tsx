import { usePlayground, useStrings } from '../../context/playground-context.tsx';
import { Icon } from '../../components/Icon.tsx';
import type { IconName } from '../../components/icons.ts';
import type { Dictionary } from '../../i18n/en.ts';
import { bottomOf, clamp, rightOf, type Point, type Rect } from '../../layout/geometry.ts';
import type { StageLayout } from '../../layout/stage-types.ts';
import type { Zoom } from '../../layout/zoom.ts';
import { dropOn, type DropResult, type DragItem } from './drag.ts';
import type { DragState } from './use-drag.ts';
import { machinesOf } from '../../layout/lesson-markers.ts';

interface DragHintProps {
  readonly layout: StageLayout;
  readonly zoom: Zoom;
  readonly dragging: DragState;
}

const HINT_WIDTH = 250;

/** Shows a drag's source, its valid targets and what dropping would do. */
export function DragHint({ layout, zoom, dragging }: DragHintProps) {
  const strings = useStrings();
  const view = usePlayground((state) => state.view);
  const { load, over, at: hand } = dragging;
  const boxes = machinesOf(layout);
  const from = boxes.find((box) => box.host === load.host);
  const drop = over === null ? null : dropOn(view, load, over);
  return (
    <div className="carry">
      <svg width={layout.width} height={layout.height} aria-hidden="true">
        {boxes.map((box) => {
          if (box.host === load.host || dropOn(view, load, box.host).command === null) return null;
          const { x, y, width, height } = zoomedRect(box, zoom);
          const isOver = box.host === over;
          return (
            <rect
              key={box.host}
              x={x - 3}
              y={y - 3}
              width={width + 6}
              height={height + 6}
              rx={16}
              fill={isOver ? 'var(--focus)' : 'none'}
              fillOpacity={0.12}
              stroke="var(--focus)"
              strokeWidth={isOver ? 3 : 1.5}
              strokeDasharray={isOver ? undefined : '5 4'}
            />
          );
        })}
        {from === undefined ? null : (
          <Tether from={nearestTo(zoomedRect(from, zoom), hand)} to={hand} isBroken={drop?.id === 'cut'} />
        )}
      </svg>
      <p
        role="status"
        style={{
          left: clamp(hand.x + 14, 8, Math.max(8, layout.width - HINT_WIDTH - 8)),
          top: clamp(hand.y + 16, 8, layout.height - 54),
          maxWidth: HINT_WIDTH,
        }}
      >
        <Icon name={drop === null ? (load.kind === 'cable' ? 'cable' : 'move') : ICONS[drop.id]} size={15} />
        {hintText(strings, { load, over, drop, by: dragging.by })}
      </p>
    </div>
  );
}

const ICONS: Readonly<Record<DropResult['id'], IconName>> = {
  cut: 'cut',
  heal: 'cable',
  move: 'move',
  moveLead: 'move',
  has: 'info',
  noCable: 'info',
  noBroker: 'info',
  moving: 'clock',
};

function hintText(
  strings: Dictionary,
  held: {
    readonly load: DragItem;
    readonly over: string | null;
    readonly drop: DropResult | null;
    readonly by: DragState['by'];
  },
): string {
  const { carry, broker } = strings.stage;
  const nameOf = (host: string): string => (/^b\d+$/.test(host) ? broker(Number(host.slice(1))) : host);
  const { load, over, drop } = held;
  if (over === null || drop === null) {
    const what = load.kind === 'cable' ? carry.cable(nameOf(load.host)) : carry.replica(load.key, nameOf(load.host));
    return `${what} ${held.by === 'keys' ? carry.byKeys : carry.byPointer}`;
  }
  return carry.drops[drop.id]({
    from: nameOf(load.host),
    to: nameOf(over),
    key: load.kind === 'replica' ? load.key : '',
  });
}

function Tether({ from, to, isBroken }: { readonly from: Point; readonly to: Point; readonly isBroken: boolean }) {
  return (
    <g stroke="var(--focus)" strokeWidth={2}>
      <path d={`M${from.x} ${from.y}L${to.x} ${to.y}`} strokeDasharray={isBroken ? '4 6' : undefined} />
      <circle cx={from.x} cy={from.y} r={4} fill="var(--card)" />
      <circle cx={to.x} cy={to.y} r={5} fill="var(--focus)" />
    </g>
  );
}

function zoomedRect({ x, y, width, height }: Rect, zoom: Zoom): Rect {
  return { x: x * zoom.k + zoom.x, y: y * zoom.k + zoom.y, width: width * zoom.k, height: height * zoom.k };
}

function nearestTo(rect: Rect, at: Point): Point {
  return { x: clamp(at.x, rect.x, rightOf(rect)), y: clamp(at.y, rect.y, bottomOf(rect)) };
}
