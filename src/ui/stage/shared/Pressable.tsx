import type { KeyboardEvent, MouseEvent, ReactNode } from 'react';
import { pressable, type PressPoint } from '../../interactions/press.ts';

interface PressableProps {
  readonly press: (at: PressPoint) => void;
  /** The accessible name. It starts with the visible label. */
  readonly label: string;
  readonly hasMenu?: boolean;
  /** Replaces the default key handler, so it must also handle Enter and Space. */
  readonly onKeyDown?: (event: KeyboardEvent) => void;
  /** Sees a click before `press` does, and may stop it. */
  readonly onClickCapture?: ((event: MouseEvent) => void) | undefined;
  /** The hit area, which also shows the focus ring. It contains no text. */
  readonly hit: ReactNode;
  readonly children: ReactNode;
  /** Identify the element for dragging and for styles. */
  readonly 'data-host'?: string;
  readonly 'data-partition'?: string;
  readonly 'data-field'?: true;
  readonly 'data-button'?: true;
}

/**
 * An SVG button with graphics drawn over it. The graphics are siblings of the button, because an accessible name must
 * contain all visible text of its element (WCAG 2.5.3). Clicking them activates the button.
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
