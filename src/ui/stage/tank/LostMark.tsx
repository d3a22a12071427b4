import { Glyph } from '../../components/Icon.tsx';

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
