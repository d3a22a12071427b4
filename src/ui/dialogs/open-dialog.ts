import type { DialogHTMLAttributes } from 'react';

/** Over the page, where it keeps the focus. In the gallery, which shows many at once, it stays within its frame. */
export function openDialog(dialog: HTMLDialogElement | null): void {
  if (dialog === null || dialog.open) return;
  if (dialog.closest('[data-exhibit]') === null) dialog.showModal();
  else dialog.open = true;
}

/** The ways out of a dialog that the browser has: Escape, and a press beside it. */
export function waysOut(close: () => void): DialogHTMLAttributes<HTMLDialogElement> {
  return {
    onClose: close,
    // The browser tells of the closing a frame later; a key that came in between would be taken for the dialog's.
    onCancel: ({ target, currentTarget }) => {
      // A file chooser within it is cancelled too.
      if (target !== currentTarget) return;
      // While it is still on the page, so that the focus goes back to where it was.
      currentTarget.close();
      close();
    },
    onClick: ({ target, currentTarget }) => (target === currentTarget ? close() : undefined),
  };
}
