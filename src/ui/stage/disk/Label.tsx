import type { ReactNode } from 'react';
import type { Span } from './disk-frame.ts';

interface LabelProps {
  /** The label stays inside this extent. */
  readonly within: Span;
  /** It is as near to being centred on this as it can be. */
  readonly x: number;
  readonly y: number;
  readonly tone: string;
  readonly children: ReactNode;
}

/** A line of text whose width is not known in advance. */
export function Label({ within, x, y, tone, children }: LabelProps) {
  const [left, width] = [within.x + 6, within.width - 12];
  // A percentage in `translate` refers to the label's own width.
  const translate = `clamp(${left - x}px, -50%, ${left + width - x}px - 100%)`;
  return (
    <p className={`disk-label ${tone}`} style={{ left: x, top: y, width: 'max-content', maxWidth: width, translate }}>
      <span>{children}</span>
    </p>
  );
}
