import type { KeyboardEvent, ReactNode } from 'react';
import { pressable, type PressPlace } from '../interactions/press.ts';

interface PressableProps {
  readonly press: (at: PressPlace) => void;
  /** Begins with what the thing is called where it is drawn. */
  readonly label: string;
  readonly hasMenu?: boolean;
  /** For a button with keys of its own; Enter and Space are then up to it too. */
  readonly onKeyDown?: (event: KeyboardEvent) => void;
  /** The shape that is pressed, and that shows the focus. It has no text. */
  readonly hit: ReactNode;
  readonly children: ReactNode;
  /** What it stands for, to dragging and to the styles. */
  readonly 'data-host'?: string;
  readonly 'data-partition'?: string;
  readonly 'data-field'?: true;
  readonly 'data-button'?: true;
}

/**
 * A button with figures drawn over it. They are a picture, which its name tells in one sentence, and so are no part of it: a button's name must hold all of its
 * text (WCAG 2.5.3). A press on them is a press on it.
 */
export function Pressable({ press, label, hasMenu = false, onKeyDown, hit, children, ...data }: PressableProps) {
  const { onClick, ...button } = pressable(press);
  return (
    <g
      {...data}
      className="pressable"
      onClick={(event) => {
        event.currentTarget.querySelector('g')?.focus({ preventScroll: true });
        onClick(event);
      }}
    >
      <g
        {...button}
        onKeyDown={onKeyDown ?? button.onKeyDown}
        aria-label={label}
        aria-haspopup={hasMenu ? 'menu' : undefined}
      >
        {hit}
      </g>
      <g className="figures" aria-hidden="true">
        {children}
      </g>
    </g>
  );
}
