import { memo, useEffect, useMemo, useState, type RefObject } from 'react';
import { focusKey } from '../../../app/store/selectors.ts';
import type { CoordinatedTransaction } from '../../../projection/focus/lanes-view.ts';
import type { TopicSection } from '../../../projection/lanes/topic-sections.ts';
import { share } from '../../../projection/share.ts';
import { usePlayground } from '../../context/playground-context.tsx';
import type { Rect } from '../../layout/geometry.ts';
import { linkOutline } from '../../layout/simple-layout.ts';
import type { MessageRouter } from '../motion/message-route.ts';
import { StoryMessages } from '../motion/StoryMessages.tsx';
import { laneGeometryOf } from './lane-sizes.ts';
import type { Browsed } from './LaneCard.tsx';
import type { StagePlan } from './stage-plan.ts';
import { topicLinksOf } from './topic-links.ts';
import { routeLinks, routeMessage, type Ends, type RoutedLink } from './topic-routes.ts';

interface TopicLinksProps {
  readonly area: RefObject<HTMLElement | null>;
  readonly sections: readonly TopicSection[];
  readonly transactions: readonly CoordinatedTransaction[];
  readonly plan: StagePlan;
  readonly browsed: Browsed | null;
  /** This changes when cards appear or disappear. */
  readonly layoutKey: string;
}

/** Draws the links from the clients to the lanes and coordinators, and the messages that travel on them. */
export function TopicLinks({ area, sections, transactions, plan, browsed, layoutKey }: TopicLinksProps) {
  const { isNarrow, open, laneForm: form, canGrow } = plan;
  const unrouted = usePlayground((state) =>
    topicLinksOf(state.view.run, state.view, sections, transactions, focusKey(state)),
  );
  const ends = useEnds(area, layoutKey, unrouted);
  const links = useMemo(() => routeLinks(unrouted, ends, isNarrow), [unrouted, ends, isNarrow]);
  const logs = usePlayground(({ focus }) => focus?.lanes?.logs);
  const nextSlotXs = useMemo(
    () =>
      new Map(
        open.map((lane) => {
          const log = logs?.find(({ key }) => key === lane.key);
          const space = { form, canGrow, browsed: browsed?.key === lane.key ? browsed.offset : null };
          const width = Math.floor(ends.get(`track ${lane.key}`)?.width ?? 0);
          return [lane.key, laneGeometryOf(lane, log, width, space).nextSlotX];
        }),
      ),
    [open, logs, form, canGrow, browsed, ends],
  );
  const route: MessageRouter = (message) => routeMessage(message, { links, ends, nextSlotXs, isNarrow });
  return (
    <>
      <Wires links={links} />
      <StoryMessages route={route} />
    </>
  );
}

/** Draws each link as a thin line, or dashed with a cross while nothing gets through. */
const Wires = memo(function Wires({ links }: { readonly links: readonly RoutedLink[] }) {
  return (
    <svg className="topic-wires" aria-hidden="true">
      {links.map(({ kind, line, wire }, i) => {
        const [before, end] = wire.slice(-2);
        if (line === 'none' || before === undefined || end === undefined) return null;
        return (
          <g key={i} data-kind={kind} data-line={line}>
            <path d={linkOutline(wire)} />
            {line === 'broken' ? (
              <path className="cross" d={`M${(before.x + end.x) / 2 - 4} ${end.y - 4}l8 8m0 -8l-8 8`} />
            ) : null}
          </g>
        );
      })}
    </svg>
  );
});

/** Measures the link ends whenever a card appears, changes its size or scrolls. */
function useEnds(area: RefObject<HTMLElement | null>, layoutKey: string, links: unknown): Ends {
  const [ends, setEnds] = useState<readonly (readonly [string, Rect])[]>([]);
  useEffect(() => {
    const element = area.current;
    if (element === null) return undefined;
    const read = (): void => {
      const measured = [...measureEnds(element)];
      setEnds((before) => share(before, measured));
    };
    const resizes = new ResizeObserver(read);
    const observe = (): void => {
      for (const part of [element, ...element.querySelectorAll('[data-link-end], [data-scrolls], .sessions')])
        resizes.observe(part);
    };
    // The card of a share group loads later than its links appear.
    const additions = new MutationObserver(observe);
    for (const list of element.querySelectorAll('.readers')) additions.observe(list, { childList: true });
    observe();
    element.addEventListener('scroll', read, true);
    return () => {
      resizes.disconnect();
      additions.disconnect();
      element.removeEventListener('scroll', read, true);
    };
  }, [area, layoutKey, links]);
  return useMemo(() => new Map(ends), [ends]);
}

/** Returns the places of the link ends that are not scrolled out of view. */
function measureEnds(area: HTMLElement): Ends {
  const origin = area.getBoundingClientRect();
  // Projector mode zooms the page.
  const zoom = origin.width / area.offsetWidth || 1;
  const scrolling = [...area.querySelectorAll('[data-scrolls]')].map((element) => ({
    element,
    box: element.getBoundingClientRect(),
  }));
  const ends = new Map<string, Rect>();
  for (const end of area.querySelectorAll<HTMLElement>('[data-link-end], [data-anchor]')) {
    const { left, top, width, height } = end.getBoundingClientRect();
    const middle = top + height / 2;
    if (scrolling.some(({ element, box }) => element.contains(end) && (middle < box.top || middle > box.bottom)))
      continue;
    ends.set(end.dataset['linkEnd'] ?? end.dataset['anchor'] ?? '', {
      x: (left - origin.left) / zoom,
      y: (top - origin.top) / zoom,
      width: width / zoom,
      height: height / zoom,
    });
  }
  return ends;
}
