import type { LossView, ReplicaView } from '../../../projection/view.ts';
import { useStrings, usePage } from '../../context/playground-context.tsx';
import { epochAt, spreadLabels } from '../../layout/tank-window.ts';
import { SvgText } from '../../components/SvgText.tsx';
import { committedOffsetOf } from '../../../projection/committed.ts';

export const LENS_HEIGHT = 198;
export const LENS_TOP = 26;
export const LABELS_WIDTH = 68;

export interface LensLinesProps {
  readonly loss: LossView | undefined;
  readonly leading: ReplicaView;
  readonly rows: readonly ReplicaView[];
  readonly x0: number;
  readonly x1: number;
  readonly heightOf: (offset: number) => number;
}

export interface LensLabel {
  readonly y: number;
  readonly kind: 'end' | 'differs' | 'epochs' | 'water' | 'stable' | 'lost';
  readonly text: string;
  readonly color: string;
  /** The start of the label's line, or null if it has none. */
  readonly x0: number | null;
  readonly dash: string;
}

/** Draws the leader's high watermark across all tanks, its log end offset and any point of divergence. */
export function LensLines({ leading, loss, rows, x0, x1, heightOf }: LensLinesProps) {
  const strings = useStrings();
  const { playground } = usePage();
  // This is pointer-only, because it is inside an image. The note below has a button.
  const asksWhy = {
    className: 'pressable',
    onClick: () => playground.requestExplanation({ kind: 'lost', key: leading.key }),
  };
  const apart = rows.find((row) => row.divergedFrom !== null);
  const top = LENS_TOP + 6;
  const bottom = LENS_TOP + LENS_HEIGHT;
  const labels: LensLabel[] = [];
  labels.push({
    kind: 'end',
    y: heightOf(leading.logEndOffset),
    text: strings.stage.logEnd(leading.logEndOffset),
    color: 'var(--ink-2)',
    x0: x0 + 60,
    dash: '2 3',
  });
  if (apart !== undefined && apart.divergedFrom !== null && apart.divergedFrom < leading.logEndOffset) {
    const mine = epochAt(apart.epochs, apart.divergedFrom);
    const theirs = epochAt(leading.epochs, apart.divergedFrom);
    labels.push({
      kind: 'differs',
      y: heightOf(apart.divergedFrom) - 10,
      text: strings.panel.differs(apart.divergedFrom),
      color: 'var(--out)',
      x0: null,
      dash: '',
    });
    labels.push({
      kind: 'epochs',
      y: heightOf(apart.divergedFrom) + 3,
      text: strings.panel.epochs(mine, theirs),
      color: 'var(--ink-2)',
      x0: null,
      dash: '',
    });
  }
  labels.push({
    kind: 'water',
    y: heightOf(committedOffsetOf(leading)),
    text: strings.stage.highWatermark(committedOffsetOf(leading)),
    color: 'var(--surf)',
    x0,
    dash: '5 3',
  });
  const { lastStableOffset } = leading;
  if (lastStableOffset < leading.highWatermark)
    labels.push({
      kind: 'stable',
      y: heightOf(lastStableOffset),
      text: strings.stage.lastStable(lastStableOffset),
      color: 'var(--ink)',
      x0,
      dash: '4 2',
    });
  if (loss !== undefined)
    labels.push({
      kind: 'lost',
      y: heightOf(loss.fromOffset),
      text: strings.stage.lost(loss.recordCount),
      color: 'var(--out)',
      x0,
      dash: '1 2',
    });
  labels.sort((a, b) => a.y - b.y);
  const heights = spreadLabels(
    labels.map((label) => Math.max(top, Math.min(bottom, label.y))),
    14,
    bottom,
  );
  return (
    <g>
      {labels.map((label, i) => {
        const y = heights[i] ?? label.y;
        const lineY = Math.max(top, Math.min(bottom, label.y));
        return (
          <g key={label.kind} {...(label.kind === 'lost' ? asksWhy : {})}>
            {label.x0 === null ? null : (
              <path
                d={`M${label.x0} ${lineY}H${x1}L${x1 + 5} ${y}`}
                fill="none"
                stroke={label.color}
                strokeWidth={1.3}
                strokeDasharray={label.dash}
              />
            )}
            <SvgText
              x={x1 + 7}
              y={y + 4}
              text={label.text}
              size={11}
              bold
              color={label.color}
              maxWidth={LABELS_WIDTH}
            />
          </g>
        );
      })}
    </g>
  );
}
