import type { PageTools } from '../context/playground-context.tsx';
import { captionOf, stagePicture } from './stage-picture.ts';

/**
 * From now on the page is printed as one sheet: its picture in the light theme, which fits any paper, and what is told of it. The page itself cannot be
 * printed well, as the stage is laid out by script and paper gives it no time for that. Answers with what ends this.
 */
export function printAsSheet({ playground, packets }: Pick<PageTools, 'playground' | 'packets'>): () => void {
  const sheet = Object.assign(document.createElement('div'), { className: 'print-sheet' });
  const before = (): void => {
    const picture = stagePicture({ theme: 'light', caption: captionOf(playground.store.getState()), packets });
    if (picture === null) return;
    const told = Array.from(document.querySelectorAll('.narrator-line, .standing'), ({ textContent }) =>
      Object.assign(document.createElement('p'), { textContent }),
    );
    sheet.replaceChildren(new DOMParser().parseFromString(picture.svg, 'image/svg+xml').documentElement, ...told);
    // First, so that its gradients and clips are found before the page's, which have the same ids and are not displayed.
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
