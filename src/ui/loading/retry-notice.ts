import { required } from '../../engine/kernel/assert.ts';

/**
 * Shows the notice of a failed download in `index.html`, and resolves when the user presses Retry. It needs neither React
 * nor the page's strings and styles, because those may be what has failed. Failures that overlap share the notice.
 */
export function offerRetry(error: unknown): Promise<void> {
  const notice = required(document.querySelector<HTMLDialogElement>('#retry-notice'), 'the notice in index.html');
  const part = (name: string): HTMLElement => required(notice.querySelector<HTMLElement>(name), name);
  part('.retry-text').title = String(error);
  show(notice, 'full');
  part('.retry-later').onclick = () => show(notice, 'folded');
  notice.onkeydown = (event) => {
    if (event.key !== 'Escape') return;
    event.preventDefault();
    event.stopPropagation();
    show(notice, 'folded');
  };
  part('.retry-reload').onclick = () => location.reload();
  return new Promise((resolve) => {
    const retry = (): void => {
      notice.close();
      // If this fails too, the host may have replaced the files, or the browser may remember the failure.
      part('.retry-reload').hidden = false;
      resolve();
    };
    part('.retry-button').addEventListener('click', retry, { once: true });
  });
}

/** A folded notice is only its Retry button, at the edge of the window. That stays, because the download still waits. */
function show(notice: HTMLDialogElement, size: 'full' | 'folded'): void {
  notice.close();
  notice.dataset['size'] = size;
  // A modal dialog makes everything else inert, so only another one can be used on top of it.
  if (size === 'full' && document.querySelector('dialog:modal') !== null) notice.showModal();
  else notice.open = true;
}
