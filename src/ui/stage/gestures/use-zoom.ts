import { useRef, useState, type RefObject } from 'react';
import { usePage } from '../../context/playground-context.tsx';
import { zoomOf } from '../../interactions/pointer-within.ts';
import type { Size } from '../../interactions/use-size.ts';
import { MAX_ZOOM, NO_ZOOM, clampZoom, type Zoom } from '../../layout/zoom.ts';
import { useGestures } from './gestures.ts';

export interface StageZoom {
  /** The current zoom, updated during gestures, for code that draws every frame. */
  readonly live: RefObject<Zoom>;
  /** The zoom at the end of the last gesture, which determines the level of detail. */
  readonly settled: Zoom;
  readonly to: (zoom: Zoom) => void;
}

/** A press that moves less than this is a click. */
export const CLICK_PIXELS = 4;

/**
 * Handles wheel zoom, pinch and panning with D3. During a gesture only each layer's `.world` is transformed; React
 * renders when it ends.
 */
export function useZoom(layers: RefObject<HTMLElement | null>, size: Size): StageZoom {
  const { frames } = usePage();
  const live = useRef<Zoom>(NO_ZOOM);
  const [settled, setSettled] = useState<Zoom>(NO_ZOOM);
  const moveTo = useRef<((zoom: Zoom) => void) | null>(null);
  useGestures(
    layers,
    (d3, element) => {
      // D3 works in viewport pixels.
      const enlarged = zoomOf(element);
      const space: [[number, number], [number, number]] = [
        [0, 0],
        [size.width * enlarged, size.height * enlarged],
      ];
      const worlds = element.querySelectorAll('.world');
      const zoom = d3
        .zoom<HTMLElement, unknown>()
        .extent(space)
        .translateExtent(space)
        .scaleExtent([1, MAX_ZOOM])
        .clickDistance(CLICK_PIXELS)
        .filter(isZoomGesture)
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
      if (live.current.k > 1) move(clampZoom(live.current, size));
      return () => {
        selection.on('.zoom', null);
      };
    },
    size,
  );
  const to = (zoom: Zoom): void => moveTo.current?.(clampZoom(zoom, size));
  return { live, settled, to };
}

/**
 * Checks whether the stage handles a gesture. In an iframe, or where CSS allows touch scrolling, the wheel scrolls the
 * page unless Control is held. A touchpad pinch arrives as Control + wheel.
 */
function isZoomGesture(this: HTMLElement, event: MouseEvent | TouchEvent): boolean {
  const scrolls = getComputedStyle(this).touchAction.includes('pan');
  if ('touches' in event) return !scrolls || event.touches.length > 1;
  if (event.type === 'wheel') return event.ctrlKey || (window.self === window.top && !scrolls);
  if (event.type === 'mousedown' && event.target instanceof Element && isDragHandle(event.target)) return false;
  return !event.ctrlKey && (event.type !== 'mousedown' || event.button === 0);
}

/**
 * Checks whether a mouse drag from this element drags an item instead of panning. That is anywhere on a machine, or
 * only on its buttons when zoomed in.
 */
export function isDragHandle(target: Element): boolean {
  if (target.closest('[data-host]') === null) return false;
  return target.closest('.zoomed') === null || target.closest('.pressable') !== null;
}
