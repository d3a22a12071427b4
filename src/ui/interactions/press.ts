import type { KeyboardEvent, MouseEvent } from 'react';

/** The position of a click, used to place the menu that it opens. */
export interface PressPoint {
  readonly x: number;
  readonly y: number;
}

export interface PressProps {
  readonly role: 'button';
  readonly tabIndex: number;
  readonly onClick: (event: MouseEvent) => void;
  readonly onKeyDown: (event: KeyboardEvent) => void;
}

/** Returns the props that make an SVG element a button, activated by click, Enter or Space. */
export function pressable(press: (at: PressPoint) => void): PressProps {
  return {
    role: 'button',
    tabIndex: 0,
    onClick: (event) => {
      event.stopPropagation();
      press({ x: event.clientX, y: event.clientY });
    },
    onKeyDown: (event) => {
      if (event.key !== 'Enter' && event.key !== ' ') return;
      event.preventDefault();
      event.stopPropagation();
      const box = event.currentTarget.getBoundingClientRect();
      press({ x: box.left + Math.min(box.width / 2, 80), y: box.top + Math.min(box.height, 40) });
    },
  };
}
