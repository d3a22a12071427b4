import { useEffect, type RefObject } from 'react';

/**
 * Keeps an element at the greatest height it has had at this width, so that changing text does not move the content
 * below it.
 */
export function useTallest(element: RefObject<HTMLElement | null>): void {
  useEffect(() => {
    const target = element.current;
    if (target === null) return;
    let width = 0;
    const observer = new ResizeObserver(() => {
      if (target.offsetWidth !== width) target.style.minHeight = '';
      width = target.offsetWidth;
      target.style.minHeight = `${target.offsetHeight}px`;
    });
    observer.observe(target);
    return () => observer.disconnect();
  }, [element]);
}
