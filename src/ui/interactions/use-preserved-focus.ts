import { useCallback, useRef, type RefCallback } from 'react';

/**
 * Preserves focus when a button or a row of buttons is remounted. Focus moves to the button with the same text, or else
 * the first.
 */
export function usePreservedFocus(): RefCallback<HTMLElement> {
  const focusedText = useRef<string | null>(null);
  return useCallback((element: HTMLElement) => {
    const buttons = [...element.querySelectorAll('button'), element];
    if (focusedText.current !== null)
      (buttons.find((one) => one.textContent === focusedText.current) ?? buttons[0])?.focus({ preventScroll: true });
    return () => {
      const focused = document.activeElement;
      focusedText.current = focused !== null && element.contains(focused) ? focused.textContent : null;
    };
  }, []);
}
