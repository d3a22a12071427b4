import { createContext, useCallback, useContext, useMemo, useSyncExternalStore } from 'react';

/** The media queries that have a fixed result in a part of the page. */
export const FixedMediaContext = createContext<Readonly<Record<string, boolean>>>({});

/** Whether a media query holds now. */
export function useMedia(query: string): boolean {
  const fixed = useContext(FixedMediaContext)[query];
  const list = useMemo(() => window.matchMedia(query), [query]);
  const subscribe = useCallback(
    (changed: () => void) => {
      list.addEventListener('change', changed);
      return () => list.removeEventListener('change', changed);
    },
    [list],
  );
  return useSyncExternalStore(subscribe, () => fixed ?? list.matches);
}
