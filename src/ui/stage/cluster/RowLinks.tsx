import { memo, useCallback, useLayoutEffect, useState, type RefObject } from 'react';
import type { RowLink } from '../../../projection/grid/grid-view.ts';
import { rowLinksOf } from '../../../projection/grid/row-links.ts';
import { share } from '../../../projection/share.ts';
import type { StoryMessage } from '../../../projection/story/story-view.ts';
import { usePage, usePlayground } from '../../context/playground-context.tsx';
import { clamp, type Point } from '../../layout/geometry.ts';
import { StoryMessages } from '../motion/StoryMessages.tsx';
import { pathOfLink, routeMessage, type Anchors } from './grid-routes.ts';
import { LinkLine } from './LinkLine.tsx';
import { selectedRow } from './shown-rows.ts';
import type { GridScene } from './use-grid-scene.ts';

const NO_LINKS: readonly RowLink[] = [];
/** A link leaves a card at the height of its name. */
const NAME_Y = 22;

interface RowLinksProps {
  readonly scene: GridScene;
  readonly root: RefObject<HTMLElement | null>;
}

/** Draws the links of the selected row, and the story's messages on them. */
export const RowLinks = memo(function RowLinks({ scene, root }: RowLinksProps) {
  const { store } = usePage().playground;
  const links = usePlayground((state) => {
    const partition = selectedRow(state);
    return partition === null ? NO_LINKS : rowLinksOf(partition, state.view);
  });
  const anchors = useAnchors(root, scene.frame, links);
  const route = useCallback(
    (message: StoryMessage) => routeMessage(scene, anchors, store.getState().view, message),
    [scene, anchors, store],
  );
  return (
    <>
      <svg className="grid-wires">
        {links.map((link) => {
          const path = pathOfLink(scene, anchors, link);
          const tone = !link.isLive ? 'dead' : link.role === 'producer' ? 'produce' : 'fetch';
          return path === undefined ? null : (
            <LinkLine key={`${link.role} ${link.host}`} ends={[link.host, link.server]} className={tone} path={path} />
          );
        })}
      </svg>
      <StoryMessages route={route} />
    </>
  );
});

/** Measures the clients' cards, whose heights depend on their texts. */
function useAnchors(root: RowLinksProps['root'], frame: GridScene['frame'], links: readonly RowLink[]): Anchors {
  const [anchors, setAnchors] = useState<Anchors>({});
  const measure = useCallback(() => {
    const sides = [...(root.current?.querySelectorAll<HTMLElement>('[data-side]') ?? [])];
    const measured = Object.fromEntries(sides.flatMap(anchorsIn));
    setAnchors((known) => share<Anchors>(known, measured));
  }, [root]);
  useLayoutEffect(measure, [measure, frame, links]);
  useLayoutEffect(() => {
    const observer = new ResizeObserver(measure);
    const sides = [...(root.current?.querySelectorAll<HTMLElement>('[data-side]') ?? [])];
    for (const side of sides) {
      for (const list of side.children) observer.observe(list);
      side.addEventListener('scroll', measure);
    }
    return () => {
      observer.disconnect();
      for (const side of sides) side.removeEventListener('scroll', measure);
    };
  }, [measure, root, frame]);
  return anchors;
}

/** Each element with `data-hosts` stands for the clients that it lists. */
function anchorsIn(side: HTMLElement): readonly (readonly [string, Point])[] {
  const role = side.dataset['side'];
  const isMenu = side.classList.contains('client-menus');
  return [...side.querySelectorAll<HTMLElement>('[data-hosts]')].flatMap((card) => {
    let [left, top] = [0, -side.scrollTop];
    const outer = card.closest<HTMLElement>('.client-card') ?? card;
    for (let at: Element | null = card; at instanceof HTMLElement && at !== side; at = at.offsetParent)
      top += at.offsetTop;
    left += outer.offsetLeft + ((role === 'producer') === isMenu ? 0 : outer.offsetWidth);
    const y = clamp(top + Math.min(NAME_Y, card.offsetHeight / 2), 0, side.offsetHeight);
    const point = { x: side.offsetLeft + left, y: side.offsetTop + y };
    return (card.dataset['hosts'] ?? '').split(' ').map((host) => [`${role} ${host}`, point] as const);
  });
}
