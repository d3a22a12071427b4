import { memo } from 'react';
import { Glyph } from '../components/Icon.tsx';
import type { PlacedMark } from '../layout/flow-layout.ts';
import type { MarkStyle } from './flow-text.ts';

const TONES: Readonly<Record<MarkStyle['tone'], string>> = {
  out: 'var(--out)',
  isr: 'var(--isr)',
  leader: 'var(--leader)',
  control: 'var(--control)',
  plain: 'var(--ink-2)',
};
const GLYPHS = {
  cross: 'cross',
  crown: 'crown',
  minus: 'minus',
  plus: 'plus',
  diamond: 'hexagon',
  dot: 'info',
} as const;

interface MarksProps {
  readonly marks: readonly PlacedMark[];
  readonly lookOf: (mark: PlacedMark['mark']) => MarkStyle | null;
}

/** Draws each event as a disc on its node's column, with a label. */
export const FlowMarks = memo(function FlowMarks({ marks, lookOf }: MarksProps) {
  return (
    <g aria-hidden="true">
      {marks.map((placed) => {
        const look = lookOf(placed.mark);
        return look === null ? null : <Mark key={placed.mark.key} placed={placed} look={look} />;
      })}
    </g>
  );
});

function Mark({ placed, look }: { readonly placed: PlacedMark; readonly look: MarkStyle }) {
  const { at, pill, text } = placed;
  const color = TONES[look.tone];
  const isCrown = look.shape === 'crown';
  return (
    <g>
      <title>{text}</title>
      <circle
        cx={at.x}
        cy={at.y}
        r={9}
        fill={isCrown ? 'var(--leader-fill)' : 'var(--bg)'}
        stroke={color}
        strokeWidth={1.6}
      />
      <Glyph
        name={GLYPHS[look.shape]}
        x={at.x - 6}
        y={at.y - 6.2}
        size={12}
        color={isCrown ? 'var(--on-leader)' : color}
        weight={2}
      />
      {pill === null ? null : (
        <>
          <rect
            x={pill.x + 0.5}
            y={pill.y + 0.5}
            width={pill.width - 1}
            height={pill.height - 1}
            rx={6}
            fill="var(--card)"
            stroke={color}
          />
          <text x={pill.x + 8} y={pill.y + 14.5} style={{ fill: color, fontSize: 12, fontWeight: 700 }}>
            {text}
          </text>
        </>
      )}
    </g>
  );
}
