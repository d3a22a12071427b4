import { zoomOf } from './pointer-within.ts';

/** As the token `--ease`. */
const GLIDE: KeyframeAnimationOptions = { duration: 200, easing: 'cubic-bezier(0.2, 0.7, 0.2, 1)' };

interface Place {
  readonly top: number;
  readonly bottom: number;
}

/**
 * Places the HTML children of a `.stack`, which the style sheet lays out on one spot, below one another by transforms. When one comes, goes or grows,
 * the others glide; where the reader has scrolled, what is seen stays where it is. Nothing runs in between. Returns what ends it.
 */
export function stackRows(stack: HTMLElement): () => void {
  let places = new Map<HTMLElement, Place>();
  let width = 0;
  let frame = 0;
  const place = (): number => {
    const before = places;
    // A first look and another width are a new page, on which nothing has moved.
    const isNew = stack.offsetWidth !== width;
    width = stack.offsetWidth;
    places = placesOf(stack);
    const scrolled = isNew ? 0 : keepInSight(stack, { before, now: places });
    const glides = !isNew && !window.matchMedia('(prefers-reduced-motion: reduce)').matches;
    const foot = (window.innerHeight - stack.getBoundingClientRect().top) / zoomOf(stack) + stack.scrollTop;
    for (const [row, { top }] of places) {
      const was = before.get(row);
      if (was?.top !== top) row.style.transform = `translateY(${top}px)`;
      if (was === undefined) sizes.observe(row);
      if (!glides || Math.min(top, was?.top ?? top) > foot) continue;
      const way = was === undefined ? 0 : was.top + scrolled - top;
      // A new row is uncovered as the next one gives way. One glide adds to another that is under way.
      if (was === undefined) row.animate({ clipPath: ['inset(0 0 100%)', 'inset(0)'] }, GLIDE);
      else if (way !== 0)
        row.animate({ transform: [`translateY(${way}px)`, 'translateY(0)'] }, { ...GLIDE, composite: 'add' });
    }
    for (const row of before.keys()) if (!places.has(row)) sizes.unobserve(row);
    return [...places.values()].at(-1)?.bottom ?? 0;
  };
  const fit = (height: number): void => {
    cancelAnimationFrame(frame);
    stack.style.gridTemplateRows = `${height}px`;
  };
  const sizes = new ResizeObserver(() => {
    const height = place();
    // While sizes are reported, that of an element further out must not change.
    cancelAnimationFrame(frame);
    frame = requestAnimationFrame(() => fit(height));
  });
  const rows = new MutationObserver(() => fit(place()));
  rows.observe(stack, { childList: true });
  fit(place());
  return () => {
    cancelAnimationFrame(frame);
    sizes.disconnect();
    rows.disconnect();
  };
}

function placesOf(stack: HTMLElement): Map<HTMLElement, Place> {
  const places = new Map<HTMLElement, Place>();
  const gap = parseInt(getComputedStyle(stack).rowGap) || 0;
  let bottom = 0;
  for (const row of stack.children) {
    if (!(row instanceof HTMLElement)) continue;
    const { marginTop, marginBottom } = getComputedStyle(row);
    const top = places.size === 0 ? 0 : bottom + gap;
    bottom = top + row.offsetHeight + (parseInt(marginTop) || 0) + (parseInt(marginBottom) || 0);
    places.set(row, { top, bottom });
  }
  return places;
}

/** Where the top of a stack is scrolled out of sight, scrolls as far as the first row in sight has moved, and says how far that was. */
function keepInSight(
  stack: HTMLElement,
  { before, now }: Readonly<Record<'before' | 'now', ReadonlyMap<HTMLElement, Place>>>,
): number {
  let box: HTMLElement | null = stack;
  while (box !== null && box.scrollTop === 0) box = box.parentElement;
  if (box === null) return 0;
  const edge = box.getBoundingClientRect().top;
  if (box !== stack && stack.getBoundingClientRect().top >= edge) return 0;
  // Places and `scrollTop` are each in their element's own pixels, and the two elements may be zoomed differently.
  const scale = zoomOf(stack) / zoomOf(box);
  for (const [row, { top }] of now) {
    const was = before.get(row);
    if (was === undefined || row.getBoundingClientRect().bottom <= edge) continue;
    const from = box.scrollTop;
    box.scrollTop += (top - was.top) * scale;
    return (box.scrollTop - from) / scale;
  }
  return 0;
}
