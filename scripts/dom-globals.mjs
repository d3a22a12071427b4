import { Window } from 'happy-dom';

/** Importing this module defines the globals that the page's components need in Node. */
export const window = new Window();
for (const name of [
  'window',
  'document',
  'navigator',
  'Element',
  'HTMLElement',
  'SVGElement',
  'ResizeObserver',
  'MutationObserver',
  'matchMedia',
  'getComputedStyle',
])
  globalThis[name] ??= window[name];
