import { useEffect, useEffectEvent, type RefObject } from 'react';
import type * as D3Gestures from './d3-gestures.ts';

/** What of D3 moves and drags the stage; a script of its own, as nobody drags before there is a picture. */
export type Gestures = typeof D3Gestures;

/** Lets D3 listen to an element once its script is there; `listen` answers with what ends that. */
export function useGestures(
  element: RefObject<HTMLElement | null>,
  listen: (d3: Gestures, element: HTMLElement) => () => void,
  anewFor: unknown,
): void {
  const begin = useEffectEvent(listen);
  useEffect(() => {
    let end = (): void => undefined;
    let isOver = false;
    void import('./d3-gestures.ts').then((d3) => {
      if (!isOver && element.current !== null) end = begin(d3, element.current);
    });
    return () => {
      isOver = true;
      end();
    };
  }, [element, anewFor]);
}
