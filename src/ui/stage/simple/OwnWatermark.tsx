import type { ReplicaView } from '../../../projection/view.ts';
import { useStrings } from '../../context/playground-context.tsx';
import { measure } from '../../interactions/measure.ts';
import { clamp } from '../../layout/geometry.ts';
import { levelOf, ownWindow, type TankWindow } from '../../layout/tank-window.ts';

interface OwnWatermarkProps {
  readonly replica: ReplicaView;
  readonly window: TankWindow;
  readonly width: number;
  readonly height: number;
}

const LABEL_HEIGHT = 16;
const FONT = { size: 11, bold: true } as const;

/** Marks the high watermark that a replica's broker knows, which can be below the water. */
export function OwnWatermark({ replica, window: shared, width, height }: OwnWatermarkProps) {
  const text = useStrings().stage.simple.ownWatermark(replica.highWatermark);
  const window = ownWindow(shared, replica);
  const level = (levelOf(window, replica.highWatermark) - window.base) / window.rows;
  // A mark among the folded offsets replaces their label, instead of covering half of it.
  const isFolded = window.base > 0 && level * window.rows < 1;
  const y = clamp(height * (1 - (isFolded ? 0.5 / window.rows : level)), LABEL_HEIGHT / 2, height - LABEL_HEIGHT / 2);
  const labelWidth = isFolded ? width - 4 : measure(text, FONT) + 10;
  const x = width - labelWidth - 2;
  return (
    <g className="own-watermark" transform={`translate(0 ${y})`} pointerEvents="none">
      {level > 0 ? <path d={`M0 0H${x}`} stroke="var(--ink)" strokeWidth={2} /> : null}
      <rect
        x={x}
        y={-LABEL_HEIGHT / 2}
        width={labelWidth}
        height={LABEL_HEIGHT}
        rx={4}
        fill="var(--raised)"
        stroke="var(--ink)"
      />
      <text x={x + 5} y={4} style={{ fill: 'var(--ink)', fontSize: FONT.size, fontWeight: 700 }}>
        {text}
      </text>
    </g>
  );
}
