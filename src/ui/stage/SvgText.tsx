import { memo, type CSSProperties } from 'react';
import type { TermId } from '../i18n/terms.ts';
import { measure } from '../interactions/measure.ts';
import { fitText } from '../layout/text-measure.ts';
import { CutName } from './CutName.tsx';

interface SvgTextProps {
  readonly x: number;
  readonly y: number;
  readonly text: string;
  readonly size?: number;
  readonly bold?: boolean;
  readonly mono?: boolean;
  readonly color?: string;
  readonly anchor?: 'start' | 'middle' | 'end';
  /** Cut with an ellipsis beyond this; the whole text is in the tooltip then. */
  readonly room?: number;
  /** A name keeps what tells it from the others when it is cut. */
  readonly isName?: boolean;
  /** What explains it under the pointer. */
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
  room,
  isName = false,
  term,
}: SvgTextProps) {
  const shown = room === undefined ? text : fitText(text, { size, bold, mono }, { width: room, measure });
  const style: CSSProperties = {
    fontSize: size,
    fill: color,
    ...(bold ? { fontWeight: 700 } : {}),
    ...(mono ? { fontFamily: 'var(--mono)' } : {}),
  };
  return (
    <text x={x} y={y} textAnchor={anchor} style={style} data-term={term}>
      {shown === text || room === undefined ? (
        text
      ) : isName ? (
        <CutName name={text} room={room} size={size} bold={bold} />
      ) : (
        <>
          {shown}
          <title>{text}</title>
        </>
      )}
    </text>
  );
});
