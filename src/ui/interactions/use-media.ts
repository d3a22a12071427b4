import { useSyncExternalStore } from 'react';
import { onTextSize } from '../app/text-size.ts';
import { inEms } from '../theme/reader-units.ts';

/** Whether a media query holds now. Its pixels are those of the page, which grow with the reader's text. */
export function useMedia(query: string): boolean {
  return useSyncExternalStore(
    (changed) => {
      const list = window.matchMedia(inEms(query));
      list.addEventListener('change', changed);
      const leave = onTextSize(changed);
      return () => {
        list.removeEventListener('change', changed);
        leave();
      };
    },
    () => window.matchMedia(inEms(query)).matches,
  );
}
