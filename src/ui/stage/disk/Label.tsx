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
  const share = Math.min(1, Math.max(0, (x - within.x) / within.width));
  return (
    <p className={`disk-label ${tone}`} style={{ left: within.x + 6, top: y, width: within.width - 12 }}>
      <i style={{ flexGrow: share }} />
      <span>{children}</span>
      <i style={{ flexGrow: 1 - share }} />
    </p>
  );
}
