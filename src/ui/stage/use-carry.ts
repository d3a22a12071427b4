import { useEffect, useRef, useState, type FocusEvent, type KeyboardEvent, type RefObject } from 'react';
import { usePage } from '../context/playground-context.tsx';
import { pointerWithin } from '../interactions/pointer-within.ts';
import type { Point } from '../layout/geometry.ts';
import { useSend } from '../menus/use-send.ts';
import { dropOn, type Load } from './carry.ts';
import { useGestures } from './gestures.ts';
import { CLICK_PIXELS, isGrip } from './use-zoom.ts';

/** A drag in progress. */
export interface Carrying {
  readonly load: Load;
  /** The machine that the item is over. */
  readonly over: string | null;
  /** The position relative to the stage's top left corner. */
  readonly at: Point;
  readonly by: 'pointer' | 'keys';
}

interface Carry {
  readonly carrying: Carrying | null;
  readonly onKeyDownCapture: (event: KeyboardEvent) => void;
  readonly onFocusCapture: (event: FocusEvent) => void;
}

/** The key that picks up the focused item. */
const CARRY_KEY = 'm';

/**
 * Handles dragging from one machine to another. By keyboard, press M on a machine or partition, Tab to another machine,
 * then Enter. Touch drags only while the stage is not zoomed; otherwise it pans.
 */
export function useCarry(
  layers: RefObject<HTMLElement | null>,
  loadAt: (target: Element, at: Point | null) => Load | null,
): Carry {
  const { playground } = usePage();
  const send = useSend();
  const [carrying, setCarrying] = useState<Carrying | null>(null);
  const letGo = (held: Carrying | null): void => {
    setCarrying(null);
    if (held === null || held.over === null) return;
    const { command } = dropOn(playground.store.getState().view, held.load, held.over);
    if (command !== null) send([command]);
  };
  const subjectOf = (event: MouseEvent): Load | null =>
    event.target instanceof Element && isGrip(event.target) ? loadAt(event.target, placeOf(event)) : null;
  const current = useRef({ subjectOf, letGo });
  useEffect(() => {
    current.current = { subjectOf, letGo };
  });
  useGestures(
    layers,
    (d3, element) => {
      let start: Point = { x: 0, y: 0 };
      let held: Carrying | null = null;
      const hold = (event: MouseEvent, load: Load): Carrying => {
        const over = hostOf(document.elementFromPoint(event.clientX, event.clientY), load);
        const now = { load, over, at: pointerWithin(element, event), by: 'pointer' } as const;
        setCarrying(now);
        return now;
      };
      const leaveFinger = d3.followFinger(element, hold, current);
      const drag = d3
        .drag<HTMLElement, unknown, Load | null>()
        .clickDistance(CLICK_PIXELS)
        .touchable(false)
        .subject(({ sourceEvent }: { readonly sourceEvent: MouseEvent }) => current.current.subjectOf(sourceEvent))
        .on('start', ({ sourceEvent }: { readonly sourceEvent: MouseEvent }) => {
          start = placeOf(sourceEvent);
          held = null;
        })
        .on('drag', ({ sourceEvent, subject }: { readonly sourceEvent: MouseEvent; readonly subject: Load }) => {
          const at = placeOf(sourceEvent);
          if (held !== null || Math.hypot(at.x - start.x, at.y - start.y) > CLICK_PIXELS)
            held = hold(sourceEvent, subject);
        })
        .on('end', () => current.current.letGo(held));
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
    if (carrying === null && event.key === CARRY_KEY) {
      const load = loadAt(target, null);
      if (load !== null) setCarrying({ load, over: null, at: middleOf(target, event.currentTarget), by: 'keys' });
    } else if (carrying !== null && event.key === 'Escape') letGo(null);
    else if (carrying?.by === 'keys' && (event.key === 'Enter' || event.key === ' ')) letGo(carrying);
    else return;
    event.preventDefault();
    event.stopPropagation();
  };
  const onFocusCapture = (event: FocusEvent): void => {
    if (carrying?.by === 'keys')
      setCarrying({
        ...carrying,
        over: hostOf(event.target, carrying.load),
        at: middleOf(event.target, event.currentTarget),
      });
  };
  return { carrying, onKeyDownCapture, onFocusCapture };
}

function placeOf(event: MouseEvent): Point {
  return { x: event.clientX, y: event.clientY };
}

function middleOf(element: Element, stage: Element): Point {
  const box = element.getBoundingClientRect();
  return pointerWithin(stage, { clientX: box.left + box.width / 2, clientY: box.top + Math.min(box.height / 2, 40) });
}

function hostOf(element: Element | null, load: Load): string | null {
  const host = element?.closest<SVGElement>('[data-host]')?.dataset['host'] ?? null;
  return host === load.host ? null : host;
}
