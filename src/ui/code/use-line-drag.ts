import { useRef, useState, type DOMAttributes, type PointerEvent, type RefObject } from 'react';

/** A press that moves less than this is a click. */
const MIN_DRAG_PX = 5;

export interface LineDrag {
  readonly line: number;
  /** The line before which the statement would be dropped. One beyond the last line means the end. */
  readonly beforeLine: number;
}

interface DragHandlers {
  readonly onDrop: (drag: LineDrag) => void;
  readonly onClick: (line: number) => void;
}

/** Lets a mouse or a finger drag a line by its handle. `list` contains the rows, which have a `data-line`. */
export function useLineDrag(list: RefObject<HTMLElement | null>, { onDrop, onClick }: DragHandlers) {
  const [drag, setDrag] = useState<LineDrag | null>(null);
  const press = useRef<{ readonly y: number; hasMoved: boolean } | null>(null);
  const rows = () => Array.from(list.current?.querySelectorAll('[data-line]') ?? []);
  const lineBelow = ({ clientY }: PointerEvent): number =>
    1 +
    rows().filter((row) => {
      const { top, height } = row.getBoundingClientRect();
      return top + height / 2 < clientY;
    }).length;
  const handleOf = (line: number): DOMAttributes<HTMLElement> => ({
    onPointerDown: (event) => {
      if (event.button !== 0) return;
      event.currentTarget.setPointerCapture(event.pointerId);
      press.current = { y: event.clientY, hasMoved: false };
    },
    onPointerMove: (event) => {
      if (press.current === null || !event.currentTarget.hasPointerCapture(event.pointerId)) return;
      press.current.hasMoved ||= Math.abs(event.clientY - press.current.y) >= MIN_DRAG_PX;
      if (!press.current.hasMoved) return;
      const beforeLine = lineBelow(event);
      setDrag({ line, beforeLine });
      // A long program scrolls while the pointer is at the edge of its visible part.
      for (const row of rows().slice(Math.max(0, beforeLine - 2), beforeLine)) row.scrollIntoView({ block: 'nearest' });
    },
    onPointerUp: (event) => {
      if (press.current?.hasMoved === true) onDrop({ line, beforeLine: lineBelow(event) });
    },
    onLostPointerCapture: () => setDrag(null),
    onClick: (event) => {
      event.stopPropagation();
      if (press.current?.hasMoved !== true) onClick(line);
      press.current = null;
    },
  });
  return { drag, handleOf };
}
