import { useEffect, useRef, type DialogHTMLAttributes, type RefObject } from 'react';

/** Returns a ref that opens its dialog. On unmount, focus returns to the opener unless another element has taken it. */
export function useOpenDialog(): RefObject<HTMLDialogElement | null> {
  const dialog = useRef<HTMLDialogElement>(null);
  const opener = useRef<Element | null>(null);
  useEffect(() => {
    opener.current ??= document.activeElement;
    const before = opener.current;
    if (dialog.current?.open === false) dialog.current.showModal();
    // The browser focuses the first control, but Enter must not leave for the manual.
    dialog.current?.querySelector<HTMLElement>('.help-link:focus + button')?.focus();
    return () => {
      if (document.activeElement === document.body && (before instanceof HTMLElement || before instanceof SVGElement))
        before.focus();
    };
  }, []);
  return dialog;
}

/** Returns the handlers that dismiss a dialog on Escape or a backdrop click. */
export function dismissHandlers(close: () => void): DialogHTMLAttributes<HTMLDialogElement> {
  return {
    onClose: close,
    // The close event arrives a frame later, and a key pressed in between would go to the dialog.
    onCancel: ({ target, currentTarget }) => {
      // A file chooser inside the dialog also fires this event.
      if (target !== currentTarget) return;
      // Close it while it is still mounted, so that focus is restored.
      currentTarget.close();
      close();
    },
    onClick: ({ target, currentTarget }) => (target === currentTarget ? close() : undefined),
  };
}
