import { memo, useMemo, type RefObject } from 'react';
import { focusKey } from '../../../app/store/selectors.ts';
import type { CoordinatedTransaction } from '../../../projection/focus/lanes-view.ts';
import type { TopicSection } from '../../../projection/lanes/topic-sections.ts';
import { usePlayground } from '../../context/playground-context.tsx';
import { linkOutline } from '../../layout/simple-layout.ts';
import type { MessageRouter } from '../motion/message-route.ts';
import { StoryMessages } from '../motion/StoryMessages.tsx';
import { useAnchors } from '../shared/use-anchors.ts';
import { laneGeometryOf } from './lane-sizes.ts';
import type { Browsed } from './LaneCard.tsx';
import type { StagePlan } from './stage-plan.ts';
import { topicLinksOf } from './topic-links.ts';
import { routeLinks, routeMessage, type RoutedLink } from './topic-routes.ts';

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
  const ends = useAnchors(
    area,
    useMemo(() => [layoutKey, unrouted], [layoutKey, unrouted]),
  );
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
