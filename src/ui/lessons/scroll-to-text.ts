/** Scrolls a lesson's text into view. A frame waits until it has the focus, because its host would scroll too. */
export function scrollToText(element: Element | null | undefined): void {
  if (window.parent === window || document.hasFocus()) element?.scrollIntoView({ block: 'nearest' });
}
