import { useContext, useLayoutEffect, useRef, type ReactNode } from 'react';
import { PageContext } from '../../context/playground-context.tsx';

interface EasedProps {
  readonly x: number;
  readonly y: number;
  /**
   * Identifies the scale of `y`, such as a log and its row height. If it changes or is null, the group moves without
   * animation.
   */
  readonly scale: string | null;
  readonly children: ReactNode;
}

/** These match the CSS tokens `--slow` and `--ease`. */
const EASE_MS = 360;
const EASE_POWER = 5;
/** The animation snaps to its target once it is closer than this. */
const SNAP_DISTANCE_PX = 0.3;

/**
 * An SVG group whose vertical position is animated by the frame loop. A CSS transition would split the stage into
 * layers and repaint all of it at the start and end.
 */
export function Eased({ x, y, scale, children }: EasedProps) {
  const page = useContext(PageContext);
  const group = useRef<SVGGElement>(null);
  const shown = useRef({ y, scale });
  useLayoutEffect(() => {
    const place = (at: number): void => {
      shown.current = { y: at, scale };
      group.current?.setAttribute('transform', `translate(${x} ${at})`);
    };
    const distance = scale !== null && scale === shown.current.scale ? y - shown.current.y : 0;
    if (distance === 0 || page === null || !shouldAnimate()) return place(y);
    const { frames } = page;
    place(y - distance);
    const startMs = performance.now();
    const stop = frames.add(() => {
      const left = distance * Math.max(0, 1 - (performance.now() - startMs) / EASE_MS) ** EASE_POWER;
      const isThere = Math.abs(left) < SNAP_DISTANCE_PX;
      place(isThere ? y : y - left);
      if (isThere) stop();
      else frames.wake();
    });
    return stop;
  }, [page, x, y, scale]);
  return <g ref={group}>{children}</g>;
}

function shouldAnimate(): boolean {
  return !window.matchMedia('(prefers-reduced-motion: reduce)').matches;
}
