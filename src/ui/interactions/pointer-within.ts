import type { PressPoint } from './press.ts';

/**
 * How much larger than its own pixels an element is drawn: projector mode enlarges the page (browsers that cannot say
 * so do not), and a low stage is scaled down.
 */
export function zoomOf(element: Element): number {
  const zoom = 'currentCSSZoom' in element && typeof element.currentCSSZoom === 'number' ? element.currentCSSZoom : 1;
  return zoom * Number(element.closest('[data-scale]')?.getAttribute('data-scale') ?? 1);
}

/** Returns the pointer's position in an element's layout pixels. */
export function pointerWithin(
  element: Element,
  pointer: { readonly clientX: number; readonly clientY: number },
): PressPoint {
  const box = element.getBoundingClientRect();
  const zoom = zoomOf(element);
  return { x: (pointer.clientX - box.left) / zoom, y: (pointer.clientY - box.top) / zoom };
}
