import type { PageTools } from '../context/playground-context.tsx';
import { captionOf, exportStageImage } from './stage-image.ts';

/**
 * Makes the page print as one sheet with a light-themed image and its narration. The live page prints badly, because
 * its layout needs scripts to run. Returns a function that removes the listeners.
 */
export function printAsSheet({ playground }: Pick<PageTools, 'playground'>): () => void {
  const sheet = Object.assign(document.createElement('div'), { className: 'print-sheet' });
  const before = (): void => {
    const picture = exportStageImage({
      theme: 'light',
      caption: captionOf(playground.store.getState()),
    });
    if (picture === null) return;
    const narration = Array.from(document.querySelectorAll('.narrator-line, .standing'), ({ textContent }) =>
      Object.assign(document.createElement('p'), { textContent }),
    );
    sheet.replaceChildren(new DOMParser().parseFromString(picture.svg, 'image/svg+xml').documentElement, ...narration);
    // Prepend it, so that its gradients and clip paths take priority over the hidden page's, which have the same ids.
    document.body.prepend(sheet);
  };
  const after = (): void => sheet.remove();
  window.addEventListener('beforeprint', before);
  window.addEventListener('afterprint', after);
  return () => {
    window.removeEventListener('beforeprint', before);
    window.removeEventListener('afterprint', after);
  };
}
