import { useId, useState, type KeyboardEvent } from 'react';
import { clamp } from '../../layout/geometry.ts';

interface Cursor {
  /** The props of the list, which keeps the focus while its items come and go. */
  readonly list: {
    readonly role: 'listbox';
    readonly tabIndex: 0;
    readonly 'aria-orientation': 'horizontal';
    readonly 'aria-activedescendant': string | undefined;
    readonly onKeyDown: (event: KeyboardEvent) => void;
  };
  /** The index of the item that Enter opens. */
  readonly index: number;
  readonly idOf: (index: number) => string;
}

/**
 * Makes a row of items one tab stop, with arrow keys inside. Each item starts at an offset, and the cursor stays with its
 * offset when items merge or move. It starts on the last item.
 */
export function useCursor(offsets: readonly number[], open: (index: number) => void): Cursor {
  const id = useId();
  const [offset, setOffset] = useState(Infinity);
  const index = Math.max(
    0,
    offsets.findLastIndex((one) => one <= offset),
  );
  const idOf = (at: number): string => `${id}-${at}`;
  const onKeyDown = (event: KeyboardEvent): void => {
    const to = { ArrowLeft: index - 1, ArrowRight: index + 1, Home: 0, End: offsets.length - 1 }[event.key];
    if (event.key === 'Enter' && offsets.length > 0) open(index);
    else if (to === undefined) return;
    else setOffset(offsets[clamp(to, 0, offsets.length - 1)] ?? Infinity);
    event.preventDefault();
    event.stopPropagation();
  };
  const active = offsets.length === 0 ? undefined : idOf(index);
  return {
    list: {
      role: 'listbox',
      tabIndex: 0,
      'aria-orientation': 'horizontal',
      'aria-activedescendant': active,
      onKeyDown,
    },
    index,
    idOf,
  };
}
