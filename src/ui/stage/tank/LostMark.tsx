import type { ReactNode } from 'react';
import type { LossView } from '../../../projection/view.ts';
import { usePage, useStrings } from '../../context/playground-context.tsx';
import { Glyph } from '../../components/Icon.tsx';
import { pressable } from '../../interactions/press.ts';

/**
 * A crossed-out block for a record that was acknowledged and then lost. `y` is its vertical centre; a label may follow
 * the cross.
 */
export function LostMark({ x, y, width = 14 }: { readonly x: number; readonly y: number; readonly width?: number }) {
  return (
    <g className="lost-mark">
      <rect x={x} y={y - 7.5} width={width} height={15} rx={3} fill="var(--out-soft)" stroke="var(--out)" />
      <Glyph name="cross" x={x + 2} y={y - 5} size={10} color="var(--out)" weight={2.6} />
    </g>
  );
}

interface LostButtonProps {
  readonly loss: LossView;
  readonly x: number;
  readonly y: number;
  readonly width?: number;
  /** The label inside the block. */
  readonly children?: ReactNode;
}

/**
 * The lost-record block as a button that opens Why?. It is drawn over the tank, not inside it, because screen readers
 * ignore nested buttons.
 */
export function LostButton({ loss: { key, recordCount }, x, y, width = 14, children }: LostButtonProps) {
  const { playground } = usePage();
  const strings = useStrings();
  return (
    <>
      <g
        {...pressable(() => playground.requestExplanation({ kind: 'lost', key }))}
        aria-label={`${strings.why.lost} ${key}, ${strings.stage.lost(recordCount)}`}
        className="pressable"
      >
        <rect className="hit" x={x - 2} y={y - 10} width={width + 4} height={20} rx={5} fill="transparent" />
        <LostMark x={x} y={y} width={width} />
      </g>
      {children === undefined ? null : (
        <g className="figures" aria-hidden="true">
          {children}
        </g>
      )}
    </>
  );
}
