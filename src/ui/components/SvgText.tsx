import { memo, type CSSProperties } from 'react';
import type { TermId } from '../i18n/terms.ts';
import { measure } from '../interactions/measure.ts';
import { fitText } from '../layout/text-measure.ts';
import { TruncatedName } from './TruncatedName.tsx';

interface SvgTextProps {
  readonly x: number;
  readonly y: number;
  readonly text: string;
  readonly size?: number;
  readonly bold?: boolean;
  readonly mono?: boolean;
  readonly color?: string;
  readonly anchor?: 'start' | 'middle' | 'end';
  /** Longer text is truncated with an ellipsis and shown in full in a tooltip. */
  readonly maxWidth?: number;
  /** Truncation keeps the distinguishing part of a name. */
  readonly isName?: boolean;
  /** The glossary term that is shown on hover. */
  readonly term?: TermId | undefined;
}

/** One line of text on the stage. */
export const SvgText = memo(function SvgText({
  x,
  y,
  text,
  size = 12,
  bold = false,
  mono = false,
  color = 'var(--ink)',
  anchor = 'start',
  maxWidth: space,
  isName = false,
  term,
}: SvgTextProps) {
  const shown = space === undefined ? text : fitText(text, { size, bold, mono }, { width: space, measure });
  const style: CSSProperties = {
    fontSize: size,
    fill: color,
    ...(bold ? { fontWeight: 700 } : {}),
    ...(mono ? { fontFamily: 'var(--mono)' } : {}),
  };
  return (
    <text x={x} y={y} textAnchor={anchor} style={style} data-term={term}>
      {shown === text || space === undefined ? (
        text
      ) : isName ? (
        <TruncatedName name={text} maxWidth={space} size={size} bold={bold} />
      ) : (
        <>
          {shown}
          <title>{text}</title>
        </>
      )}
    </text>
  );
});
