import { useEffect, useEffectEvent, type RefObject } from 'react';
import type * as D3Gestures from './d3-gestures.ts';

/** The D3 modules for zooming and dragging. They load lazily, since they are not needed for the first render. */
export type Gestures = typeof D3Gestures;

/** Attaches D3 listeners to an element once D3 has loaded. `listen` returns a cleanup function. */
export function useGestures(
  element: RefObject<HTMLElement | null>,
  listen: (d3: Gestures, element: HTMLElement) => () => void,
  resetKey: unknown,
): void {
  const begin = useEffectEvent(listen);
  useEffect(() => {
    let end = (): void => undefined;
    let isUnmounted = false;
    void import('./d3-gestures.ts').then((d3) => {
      if (!isUnmounted && element.current !== null) end = begin(d3, element.current);
    });
    return () => {
      isUnmounted = true;
      end();
    };
  }, [element, resetKey]);
}
