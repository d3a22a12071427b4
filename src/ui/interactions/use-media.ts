import { useSyncExternalStore } from 'react';
import { inWindowPixels, onTextSize } from '../app/text-size.ts';

/** Whether a media query holds now. Its pixels are those of the page, which grow with the reader's text. */
export function useMedia(query: string): boolean {
  const asked = useSyncExternalStore(onTextSize, () => inWindowPixels(query));
  return useSyncExternalStore(
    (changed) => {
      const list = window.matchMedia(asked);
      list.addEventListener('change', changed);
      return () => list.removeEventListener('change', changed);
    },
    () => window.matchMedia(asked).matches,
  );
}
