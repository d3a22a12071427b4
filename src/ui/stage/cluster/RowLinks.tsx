import { memo, useCallback, useMemo, type RefObject } from 'react';
import type { RowLink } from '../../../projection/grid/grid-view.ts';
import { rowLinksOf } from '../../../projection/grid/row-links.ts';

import type { StoryMessage } from '../../../projection/story/story-view.ts';
import { usePage, usePlayground } from '../../context/playground-context.tsx';

import { StoryMessages } from '../motion/StoryMessages.tsx';
import { useAnchors } from '../shared/use-anchors.ts';
import { pathOfLink, routeMessage, type ClientEnds } from './grid-routes.ts';
import { hasRoomForRates } from './grid-lines.ts';
import { LinkRates, rateOfLink, thicknessOf } from './LinkRates.tsx';
import { LinkLine } from './LinkLine.tsx';
import { selectedRow } from '../../../app/store/cluster-rows.ts';
import type { GridScene } from './use-grid-scene.ts';

const NO_LINKS: readonly RowLink[] = [];
/** A link leaves a card at the height of its name. */
const NAME_Y = 22;

interface RowLinksProps {
  readonly scene: GridScene;
  readonly root: RefObject<HTMLElement | null>;
}

/** Draws the links of the selected row, and the story's messages on them. Under load, they thicken with their bytes instead. */
export const RowLinks = memo(function RowLinks({ scene, root }: RowLinksProps) {
  const { store } = usePage().playground;
  const links = usePlayground((state) => {
    const partition = selectedRow(state);
    return partition === null ? NO_LINKS : rowLinksOf(partition, state.view);
  });
  const rates = usePlayground(({ view }) => view.load?.links);
  const capacity = usePlayground(({ view }) => view.run.hardware?.networkBytesPerSecond);
  const rateOf = (link: RowLink) => rateOfLink(rates, scene, link);
  const ends = useClientEnds(root, scene.frame, links);
  const hasBothEnds = ({ role, host }: RowLink): boolean => role === 'follower' || ends.has(`${role} ${host}`);
  const route = useCallback(
    (message: StoryMessage) => routeMessage(scene, ends, store.getState().view, message),
    [scene, ends, store],
  );
  return (
    <>
      <svg className="grid-wires">
        {links.map((link) => {
          // A phone has no room for the links of clients, whose messages enter at the ends of the row.
          const isDrawn = scene.frame.form !== 'phone' || link.role === 'follower';
          const path = isDrawn ? pathOfLink(scene, ends, link) : undefined;
          const tone = !link.isLive ? 'dead' : link.role === 'producer' ? 'produce' : 'fetch';
          return path === undefined ? null : (
            <LinkLine
              key={`${link.role} ${link.host}`}
              ends={[link.host, link.server]}
              className={link.isLive && rateOf(link)?.kind === 'move' ? 'move' : tone}
              path={path}
              width={link.isLive ? thicknessOf(rateOf(link), capacity) : undefined}
            />
          );
        })}
      </svg>
      {scene.frame.load === null ? (
        <StoryMessages route={route} />
      ) : hasRoomForRates(scene.plan) ? (
        <LinkRates scene={scene} links={links.filter(hasBothEnds).map((link) => ({ link, rate: rateOf(link) }))} />
      ) : null}
    </>
  );
});

/** Each anchor is named `ROLE HOST…`, after the clients that its card or menu stands for. */
function useClientEnds(root: RowLinksProps['root'], frame: GridScene['frame'], links: readonly RowLink[]): ClientEnds {
  const anchors = useAnchors(
    root,
    useMemo(() => [frame, links], [frame, links]),
  );
  return useMemo(() => {
    const ends = [...anchors].flatMap(([name, { y, height }]) => {
      const [role, ...hosts] = name.split(' ');
      return hosts.map((host) => [`${role} ${host}`, y + Math.min(NAME_Y, height / 2)] as const);
    });
    return new Map(ends);
  }, [anchors]);
}
