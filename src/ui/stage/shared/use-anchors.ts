import { useEffect, useMemo, useState, type RefObject } from 'react';
import { share } from '../../../projection/share.ts';
import type { Rect } from '../../layout/geometry.ts';

/** The boxes of the named elements of a stage, in that stage's own pixels. The stage itself has the empty name. */
export type Anchors = ReadonlyMap<string, Rect>;

/**
 * Measures the elements that links start or end at, which are named by `data-link-end` or `data-anchor`. It measures
 * again when `layout` changes, when a `data-scrolls` element scrolls, when a `data-cards` element gains or loses a
 * child, and when one of these or a link end changes its size.
 */
export function useAnchors(area: RefObject<HTMLElement | null>, layout: unknown): Anchors {
  const [anchors, setAnchors] = useState<readonly (readonly [string, Rect])[]>([]);
  useEffect(() => {
    const element = area.current;
    if (element === null) return undefined;
    const read = (): void => {
      const measured = [...measureAnchors(element)];
      setAnchors((before) => share(before, measured));
    };
    // An observer reports each element at once.
    const resizes = new ResizeObserver(read);
    const observe = (): void => {
      for (const part of [element, ...element.querySelectorAll('[data-link-end], [data-scrolls], [data-cards]')])
        resizes.observe(part);
    };
    const additions = new MutationObserver(observe);
    for (const list of element.querySelectorAll('[data-cards]')) additions.observe(list, { childList: true });
    observe();
    element.addEventListener('scroll', read, true);
    return () => {
      resizes.disconnect();
      additions.disconnect();
      element.removeEventListener('scroll', read, true);
    };
  }, [area, layout]);
  return useMemo(() => new Map(anchors), [anchors]);
}

/** Returns the boxes of the anchors that are not scrolled out of view. */
export function measureAnchors(area: HTMLElement): Anchors {
  const origin = area.getBoundingClientRect();
  // Projector mode zooms the page.
  const zoom = origin.width / area.offsetWidth || 1;
  const boxOf = ({ left, top, width, height }: DOMRect): Rect => ({
    x: (left - origin.left) / zoom,
    y: (top - origin.top) / zoom,
    width: width / zoom,
    height: height / zoom,
  });
  const scrolling = [...area.querySelectorAll('[data-scrolls]')].map((element) => ({
    element,
    box: element.getBoundingClientRect(),
  }));
  const anchors = new Map([['', boxOf(origin)]]);
  for (const anchor of area.querySelectorAll<HTMLElement>('[data-link-end], [data-anchor]')) {
    const bounds = anchor.getBoundingClientRect();
    const middle = bounds.top + bounds.height / 2;
    if (!scrolling.some(({ element, box }) => element.contains(anchor) && (middle < box.top || middle > box.bottom)))
      anchors.set(anchor.dataset['linkEnd'] ?? anchor.dataset['anchor'] ?? '', boxOf(bounds));
  }
  return anchors;
}
