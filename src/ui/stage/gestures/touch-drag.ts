import type { DragItem } from './drag.ts';

/** A touch that moves less than this is a tap. */
const TAP_PIXELS = 12;

interface DragHandlers<Held> {
  readonly subjectOf: (event: MouseEvent) => DragItem | null;
  /** Ends the drag. Null cancels it. */
  readonly endDrag: (held: Held | null) => void;
}

/**
 * Handles one-finger dragging while the stage is not zoomed, and returns a cleanup function. It uses pointer events
 * because d3-zoom consumes touch events. A second finger turns the gesture into a pinch.
 */
export function listenForTouchDrag<Held>(
  element: HTMLElement,
  hold: (event: MouseEvent, load: DragItem) => Held,
  handlers: { readonly current: DragHandlers<Held> },
): () => void {
  const over = new AbortController();
  let grip: { readonly load: DragItem; readonly from: PointerEvent; held: Held | null } | null = null;
  const on = (type: `pointer${'down' | 'move' | 'up' | 'cancel'}`, listener: (event: PointerEvent) => void): void =>
    element.addEventListener(type, (event) => (event.pointerType === 'touch' ? listener(event) : undefined), {
      signal: over.signal,
    });
  const end = (held: Held | null): void => {
    if (grip !== null) handlers.current.endDrag(held);
    grip = null;
  };
  on('pointerdown', (event) => {
    end(null);
    const isWhole = event.target instanceof Element && event.target.closest('.zoomed') === null;
    const load = event.isPrimary && isWhole ? handlers.current.subjectOf(event) : null;
    if (load !== null) grip = { load, from: event, held: null };
  });
  on('pointermove', (event) => {
    if (grip === null) return;
    const far = Math.hypot(event.clientX - grip.from.clientX, event.clientY - grip.from.clientY);
    if (grip.held !== null || far > TAP_PIXELS) grip.held = hold(event, grip.load);
  });
  on('pointerup', () => end(grip?.held ?? null));
  on('pointercancel', () => end(null));
  return () => over.abort();
}
