import { useLayoutEffect, useRef, type RefObject } from 'react';

/** As the token `--ease`. One glide adds to another that is under way. */
const GLIDE: KeyframeAnimationOptions = { duration: 200, easing: 'cubic-bezier(0.2, 0.7, 0.2, 1)', composite: 'add' };

/** The rows of a list glide to their new places when others come or go above them. The list must be positioned, as they are measured from it. */
export function useGlide(list: RefObject<HTMLElement | null>): void {
  const tops = useRef(new WeakMap<Element, number>());
  useLayoutEffect(() => {
    if (list.current === null || window.matchMedia('(prefers-reduced-motion: reduce)').matches) return;
    // Where the reader has scrolled, the browser keeps what is seen in its place.
    const isAnchored = isScrolled(list.current);
    for (const row of list.current.children) {
      if (!(row instanceof HTMLElement)) continue;
      const [before, top] = [tops.current.get(row), row.offsetTop];
      tops.current.set(row, top);
      if (isAnchored || before === undefined || before === top || before > window.innerHeight) continue;
      row.animate({ transform: [`translateY(${before - top}px)`, 'translateY(0)'] }, GLIDE);
    }
  });
}

function isScrolled(element: Element | null): boolean {
  return element !== null && (element.scrollTop > 0 || isScrolled(element.parentElement));
}
