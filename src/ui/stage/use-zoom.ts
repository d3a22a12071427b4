import { useRef, useState, type RefObject } from 'react';
import { usePage } from '../context/playground-context.tsx';
import { zoomOf } from '../interactions/pointer-within.ts';
import type { Size } from '../interactions/use-size.ts';
import { GREATEST_ZOOM, WHOLE, within, type Zoom } from '../layout/zoom.ts';
import { useGestures } from './gestures.ts';

export interface StageZoom {
  /** As it is now, also in the middle of a gesture; for who draws in frames. */
  readonly live: RefObject<Zoom>;
  /** As it was when the last gesture ended: details are laid out for this. */
  readonly settled: Zoom;
  readonly to: (zoom: Zoom) => void;
}

/** A press that moves less than this is a click. */
export const CLICK_PIXELS = 4;

/** Wheel, pinch and dragging the ground, by D3. While they last only the `.world` of each layer moves; React draws when they end. */
export function useZoom(layers: RefObject<HTMLElement | null>, size: Size): StageZoom {
  const { frames } = usePage();
  const live = useRef<Zoom>(WHOLE);
  const [settled, setSettled] = useState<Zoom>(WHOLE);
  const moveTo = useRef<((zoom: Zoom) => void) | null>(null);
  useGestures(
    layers,
    (d3, element) => {
      // D3 counts in pixels of the window.
      const enlarged = zoomOf(element);
      const room: [[number, number], [number, number]] = [
        [0, 0],
        [size.width * enlarged, size.height * enlarged],
      ];
      const worlds = element.querySelectorAll('.world');
      const zoom = d3
        .zoom<HTMLElement, unknown>()
        .extent(room)
        .translateExtent(room)
        .scaleExtent([1, GREATEST_ZOOM])
        .clickDistance(CLICK_PIXELS)
        .filter(isOurs)
        .on('zoom', ({ transform }: { readonly transform: Zoom }) => {
          const [k, x, y] = [transform.k, transform.x / enlarged, transform.y / enlarged];
          live.current = { k, x, y };
          for (const world of worlds) world.setAttribute('transform', `translate(${x} ${y}) scale(${k})`);
          frames.wake();
        })
        .on('end', () => setSettled(live.current));
      const selection = d3.select(element).call(zoom).on('dblclick.zoom', null);
      const move = ({ k, x, y }: Zoom): void =>
        zoom.transform(d3.select(element), d3.zoomIdentity.translate(x * enlarged, y * enlarged).scale(k));
      moveTo.current = move;
      if (live.current.k > 1) move(within(live.current, size));
      return () => {
        selection.on('.zoom', null);
      };
    },
    size,
  );
  const to = (zoom: Zoom): void => moveTo.current?.(within(zoom, size));
  return { live, settled, to };
}

/**
 * Within another page the wheel belongs to that page, unless Control is held; a pinch on a touchpad comes as such. Where the style sheet lets a finger scroll
 * over the stage, so does the wheel.
 */
function isOurs(this: HTMLElement, event: MouseEvent | TouchEvent): boolean {
  const scrolls = getComputedStyle(this).touchAction.includes('pan');
  if ('touches' in event) return !scrolls || event.touches.length > 1;
  if (event.type === 'wheel') return event.ctrlKey || (window.self === window.top && !scrolls);
  if (event.type === 'mousedown' && event.target instanceof Element && isGrip(event.target)) return false;
  return !event.ctrlKey && (event.type !== 'mousedown' || event.button === 0);
}

/** Where a drag by mouse carries something instead of moving the stage: on machines; once they fill it, only on what of them can be pressed. */
export function isGrip(target: Element): boolean {
  if (target.closest('[data-host]') === null) return false;
  return target.closest('.zoomed') === null || target.closest('.pressable') !== null;
}
