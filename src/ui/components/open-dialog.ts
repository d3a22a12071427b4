import { useEffect, useRef, type DialogHTMLAttributes, type RefObject } from 'react';

/** Opens the dialog that is given this ref. However it leaves the page, the focus goes back to its opener, unless something else has taken it. */
export function useOpenDialog(): RefObject<HTMLDialogElement | null> {
  const dialog = useRef<HTMLDialogElement>(null);
  const opener = useRef<Element | null>(null);
  useEffect(() => {
    opener.current ??= document.activeElement;
    const before = opener.current;
    if (dialog.current?.open === false) dialog.current.showModal();
    return () => {
      if (document.activeElement === document.body && (before instanceof HTMLElement || before instanceof SVGElement))
        before.focus();
    };
  }, []);
  return dialog;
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
