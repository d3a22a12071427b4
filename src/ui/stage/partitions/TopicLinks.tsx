import { memo, useEffect, useMemo, useState, type RefObject } from 'react';
import { focusKey } from '../../../app/store/selectors.ts';
import type { TopicSection } from '../../../projection/lanes/topic-sections.ts';
import { usePage, usePlayground } from '../../context/playground-context.tsx';
import type { Rect } from '../../layout/geometry.ts';
import { LinkShape, Packets, type MovingRecords } from '../simple/LinkParts.tsx';
import { routeLink, topicLinksOf, type TopicLink } from './topic-links.ts';

interface OverlayProps {
  readonly area: RefObject<HTMLElement | null>;
  /** This changes when cards appear or disappear. */
  readonly layoutKey: string;
}

/** Draws the links between the lanes and the clients, and the records in flight on them. */
export function TopicLinks({ sections, ...overlay }: OverlayProps & { readonly sections: readonly TopicSection[] }) {
  const links = usePlayground((state) => topicLinksOf(state.view.run, state.view, sections, focusKey(state)));
  return <Overlay {...overlay} links={links} />;
}

const Overlay = memo(function Overlay({
  area,
  layoutKey,
  links,
}: OverlayProps & { readonly links: readonly TopicLink[] }) {
  const { store } = usePage().playground;
  const [ends, setEnds] = useState<ReadonlyMap<string, Rect>>(new Map());
  useEffect(() => {
    const element = area.current;
    if (element === null) return undefined;
    const read = (): void => setEnds(measureEnds(element));
    const observer = new ResizeObserver(read);
    for (const part of [element, ...element.querySelectorAll('[data-link-end], [data-scrolls]')])
      observer.observe(part);
    element.addEventListener('scroll', read, true);
    return () => {
      observer.disconnect();
      element.removeEventListener('scroll', read, true);
    };
  }, [area, layoutKey, links]);
  const routed = useMemo(() => links.map((link) => ({ ...link, path: routeLink(link, ends) })), [links, ends]);
  const inFlight = (): readonly MovingRecords[] =>
    (store.getState().focus?.lanes?.transfers ?? []).map((transfer) => ({
      ...transfer,
      path: routed.find(
        ({ kind, key, client }) => kind === transfer.kind && key === transfer.key && client === transfer.client,
      )?.path,
    }));
  return (
    <>
      <svg className="simple-overlay" aria-hidden="true">
        {routed.map(({ kind, path, isBroken }, i) =>
          path === undefined ? null : <LinkShape key={i} kind={kind} path={path} isBroken={isBroken} />,
        )}
      </svg>
      <svg className="simple-overlay moving" aria-hidden="true">
        <Packets inFlight={inFlight} />
      </svg>
    </>
  );
});

/** Returns the places of the link ends that are not scrolled out of view. */
function measureEnds(area: HTMLElement): ReadonlyMap<string, Rect> {
  const origin = area.getBoundingClientRect();
  // Projector mode zooms the page.
  const zoom = origin.width / area.offsetWidth || 1;
  const scrolling = [...area.querySelectorAll('[data-scrolls]')].map((element) => ({
    element,
    box: element.getBoundingClientRect(),
  }));
  const ends = new Map<string, Rect>();
  for (const end of area.querySelectorAll<HTMLElement>('[data-link-end]')) {
    const { left, top, width, height } = end.getBoundingClientRect();
    const middle = top + height / 2;
    if (scrolling.some(({ element, box }) => element.contains(end) && (middle < box.top || middle > box.bottom)))
      continue;
    ends.set(end.dataset['linkEnd'] ?? '', {
      x: (left - origin.left) / zoom,
      y: (top - origin.top) / zoom,
      width: width / zoom,
      height: height / zoom,
    });
  }
  return ends;
}
