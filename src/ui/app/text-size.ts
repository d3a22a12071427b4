/** The size of text, in pixels, in a browser whose reader chose none. */
const USUAL_TEXT = 16;

/** Sizes of text are told apart to this part of a pixel, and below so many pixels. */
const STEP = 1 / 64;
const BEYOND = 256;

/** The narrowest window that the page is made for, in its own pixels. */
const NARROWEST = 160;

let factor = 1;
const listeners = new Set<() => void>();

/** How much larger than usual the page is drawn for the sake of the reader's text. */
export function enlargement(): number {
  return factor;
}

/** A media query in the page's own pixels, as the browser must be asked it: its pixels are the window's, whatever the zoom. */
export function inWindowPixels(query: string): string {
  return factor === 1 ? query : query.replace(/([\d.]+)px/g, (_, pixels: string) => `${Number(pixels) * factor}px`);
}

/** Enlarges the page as page zoom would, by the reader's font size or zoom of text, now and whenever that changes. `theme/page.css` does the drawing. */
export function followTextSize(): void {
  // An older browser has no zoom, or would not say where a pointer is within it.
  if (!('currentCSSZoom' in document.documentElement)) return;
  let size = USUAL_TEXT;
  const look = (): void => {
    const before = size;
    size = textSize();
    if (size === USUAL_TEXT && before === USUAL_TEXT) return;
    enlarge(size / USUAL_TEXT);
    for (const listener of listeners) listener();
  };
  look();
  window.addEventListener('resize', look);
  // A part that comes later brings its style sheet.
  document.head.addEventListener('load', () => factor === 1 || fitQueries(), { capture: true });
  // No event tells of another font size, and Chromium's media queries keep silent too. It may keep an element's `font-size: medium` as it was, but not the root's.
  const letter = document.body.appendChild(document.createElement('div'));
  letter.style.cssText = 'position: fixed; top: 0; width: 1rem';
  new ResizeObserver(() => requestAnimationFrame(look)).observe(letter);
}

/** Calls back when the reader's text may have another size. Returns what ends that. */
export function onTextSize(listener: () => void): () => void {
  listeners.add(listener);
  return () => void listeners.delete(listener);
}

function enlarge(wanted: number): void {
  const root = document.documentElement;
  // A small font shrinks nothing: the page's smallest texts are as small as can be read.
  factor = Math.max(1, Math.min(wanted, window.innerWidth / NARROWEST));
  const zoom = textZoom(root);
  root.style.setProperty('--enlarged', String(factor));
  root.style.setProperty('--text-zoom', String(zoom));
  root.toggleAttribute('data-text-zoom', zoom !== 1);
  fitQueries();
}

const WRITTEN = new WeakMap<MediaList, string>();

function fitQueries(): void {
  // The rules of a sheet from elsewhere, as an extension's, may not be read.
  const own = [...document.styleSheets].filter(
    ({ href }) => href === null || href.startsWith(`${window.location.origin}/`),
  );
  for (const rule of own.flatMap((sheet) => [...sheet.cssRules])) {
    if (!(rule instanceof CSSMediaRule)) continue;
    const written = WRITTEN.get(rule.media) ?? rule.media.mediaText;
    WRITTEN.set(rule.media, written);
    rule.media.mediaText = inWindowPixels(written);
  }
}

/** The `em` of media queries, in pixels. They alone are asked, as an element's may be that of another language. */
function textSize(): number {
  if (textIsAtMost(USUAL_TEXT) && !textIsAtMost(USUAL_TEXT - STEP)) return USUAL_TEXT;
  let [below, size] = [0, BEYOND];
  while (size - below > STEP) {
    const middle = (below + size) / 2;
    if (textIsAtMost(middle)) size = middle;
    else below = middle;
  }
  // A hidden frame answers no query.
  return size < BEYOND ? size : USUAL_TEXT;
}

/** Whatever the window's width: each has at least none, and none has a million times the excess. */
function textIsAtMost(pixels: number): boolean {
  return window.matchMedia(`(min-width: calc((1em - ${pixels}px) * 1000000))`).matches;
}

/** By how much the browser itself enlarges fonts and lines that are given in pixels: Firefox does, with "Zoom text only". */
function textZoom(root: HTMLElement): number {
  root.style.lineHeight = '100px';
  const zoom = parseFloat(getComputedStyle(root).lineHeight) / 100;
  root.style.lineHeight = '';
  return zoom;
}
