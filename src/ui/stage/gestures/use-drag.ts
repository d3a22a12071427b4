import { useEffect, useRef, useState, type FocusEvent, type KeyboardEvent, type RefObject } from 'react';
import { usePage } from '../../context/playground-context.tsx';
import { pointerWithin } from '../../interactions/pointer-within.ts';
import type { Point } from '../../layout/geometry.ts';
import { useSend } from '../../menus/use-send.ts';
import { dropOn, type DragItem } from './drag.ts';
import { useGestures } from './gestures.ts';
import { CLICK_PIXELS, isDragHandle } from './use-zoom.ts';

/** A drag in progress. */
export interface DragState {
  readonly load: DragItem;
  /** The machine that the item is over. */
  readonly over: string | null;
  /** The position relative to the stage's top left corner. */
  readonly at: Point;
  readonly by: 'pointer' | 'keys';
}

interface Drag {
  readonly dragging: DragState | null;
  readonly onKeyDownCapture: (event: KeyboardEvent) => void;
  readonly onFocusCapture: (event: FocusEvent) => void;
}

/** The key that picks up the focused item. */
const DRAG_KEY = 'm';

/**
 * Handles dragging from one machine to another. By keyboard, press M on a machine or partition, Tab to another machine,
 * then Enter. Touch drags only while the stage is not zoomed; otherwise it pans.
 */
export function useDrag(
  layers: RefObject<HTMLElement | null>,
  itemAt: (target: Element, at: Point | null) => DragItem | null,
): Drag {
  const { playground } = usePage();
  const send = useSend();
  const [dragging, setDragging] = useState<DragState | null>(null);
  const endDrag = (held: DragState | null): void => {
    setDragging(null);
    if (held === null || held.over === null) return;
    const { command } = dropOn(playground.store.getState().view, held.load, held.over);
    if (command !== null) send([command]);
  };
  const subjectOf = (event: MouseEvent): DragItem | null =>
    event.target instanceof Element && isDragHandle(event.target) ? itemAt(event.target, pointOf(event)) : null;
  const current = useRef({ subjectOf, endDrag });
  useEffect(() => {
    current.current = { subjectOf, endDrag };
  });
  useGestures(
    layers,
    (d3, element) => {
      let start: Point = { x: 0, y: 0 };
      let held: DragState | null = null;
      const hold = (event: MouseEvent, load: DragItem): DragState => {
        const over = hostOf(document.elementFromPoint(event.clientX, event.clientY), load);
        const now = { load, over, at: pointerWithin(element, event), by: 'pointer' } as const;
        setDragging(now);
        return now;
      };
      const leaveFinger = d3.listenForTouchDrag(element, hold, current);
      const drag = d3
        .drag<HTMLElement, unknown, DragItem | null>()
        .clickDistance(CLICK_PIXELS)
        .touchable(false)
        .subject(({ sourceEvent }: { readonly sourceEvent: MouseEvent }) => current.current.subjectOf(sourceEvent))
        .on('start', ({ sourceEvent }: { readonly sourceEvent: MouseEvent }) => {
          start = pointOf(sourceEvent);
          held = null;
        })
        .on('drag', ({ sourceEvent, subject }: { readonly sourceEvent: MouseEvent; readonly subject: DragItem }) => {
          const at = pointOf(sourceEvent);
          if (held !== null || Math.hypot(at.x - start.x, at.y - start.y) > CLICK_PIXELS)
            held = hold(sourceEvent, subject);
        })
        .on('end', () => current.current.endDrag(held));
      const selection = d3.select(element).call(drag);
      return () => {
        selection.on('.drag', null);
        leaveFinger();
      };
    },
    null,
  );

  const onKeyDownCapture = (event: KeyboardEvent): void => {
    const target = event.target instanceof Element ? event.target : null;
    if (target === null || event.ctrlKey || event.metaKey || event.altKey) return;
    if (dragging === null && event.key === DRAG_KEY) {
      const load = itemAt(target, null);
      if (load !== null) setDragging({ load, over: null, at: centreOf(target, event.currentTarget), by: 'keys' });
    } else if (dragging !== null && event.key === 'Escape') endDrag(null);
    else if (dragging?.by === 'keys' && (event.key === 'Enter' || event.key === ' ')) endDrag(dragging);
    else return;
    event.preventDefault();
    event.stopPropagation();
  };
  const onFocusCapture = (event: FocusEvent): void => {
    if (dragging?.by === 'keys')
      setDragging({
        ...dragging,
        over: hostOf(event.target, dragging.load),
        at: centreOf(event.target, event.currentTarget),
      });
  };
  return { dragging, onKeyDownCapture, onFocusCapture };
}

function pointOf(event: MouseEvent): Point {
  return { x: event.clientX, y: event.clientY };
}

function centreOf(element: Element, stage: Element): Point {
  const box = element.getBoundingClientRect();
  return pointerWithin(stage, { clientX: box.left + box.width / 2, clientY: box.top + Math.min(box.height / 2, 40) });
}

function hostOf(element: Element | null, load: DragItem): string | null {
  const host = element?.closest<SVGElement>('[data-host]')?.dataset['host'] ?? null;
  return host === load.host ? null : host;
}
