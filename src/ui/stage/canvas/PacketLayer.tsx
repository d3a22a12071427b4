import { useEffect, useRef, type RefObject } from 'react';
import type { MessageView, View } from '../../../projection/view.ts';
import type { PlaygroundState } from '../../../app/store/playground-store.ts';
import { focusKey } from '../../../app/store/selectors.ts';
import { useFrame, usePage, usePlayground, useStrings } from '../../context/playground-context.tsx';
import { measure } from '../../interactions/measure.ts';
import { useMedia } from '../../interactions/use-media.ts';
import { cutLabels } from '../../layout/cut-label.ts';
import type { Point, Rect } from '../../layout/geometry.ts';
import type { StageLayout } from '../../layout/stage-types.ts';
import type { Zoom } from '../../layout/zoom.ts';
import type { TagPlace } from '../../layout/tag-placement.ts';
import { readTokens } from './layer-canvas.ts';
import {
  messagesInFocus,
  packetUnder,
  packetsAt,
  routeCache,
  tagsFor,
  type PacketColors,
  type RouteCache,
} from './packet-painter.ts';
import { PacketSurface, paintFrame } from './packet-sprites.ts';
import { isCut } from '../../../projection/lookup.ts';

/** Returns the message drawn at a point of the stage, if any. */
export type PacketHitTest = (at: Point) => MessageView | null;

interface CachedRoutes {
  readonly layout: StageLayout;
  readonly zoom: Zoom;
  readonly routes: RouteCache;
}

interface PacketLayerProps {
  readonly layout: StageLayout;
  readonly hitTest: RefObject<PacketHitTest>;
  readonly zoom: RefObject<Zoom>;
}

/**
 * Messages in flight. They move every frame, so the animation loop draws them. The Details panel has an accessible list
 * of them.
 */
export function PacketLayer({ layout, hitTest, zoom }: PacketLayerProps) {
  const { playground, packets: drawn } = usePage();
  const strings = useStrings();
  const theme = usePlayground((state) => state.preferences.theme);
  const count = usePlayground((state) => state.view.messages.length);
  const packetsRef = useRef<HTMLDivElement>(null);
  const tagsRef = useRef<HTMLDivElement>(null);
  const surface = useRef<PacketSurface | null>(null);
  const cachedRoutes = useRef<CachedRoutes | null>(null);
  const colors = useRef<PacketColors | null>(null);
  const places = useRef(new Map<number, TagPlace>());
  const still = useMedia('(prefers-reduced-motion: reduce)');

  useEffect(() => {
    colors.current = null;
  }, [theme]);

  useFrame((nowUs) => {
    const [packetLayer, tagLayer] = [packetsRef.current, tagsRef.current];
    if (packetLayer === null || tagLayer === null) return;
    surface.current ??= new PacketSurface({ packets: packetLayer, tags: tagLayer });
    // Cached, because reading colours forces a style recalculation of the whole page.
    colors.current ??= readColors(packetLayer);
    const shown = zoom.current;
    if (cachedRoutes.current?.layout !== layout || cachedRoutes.current.zoom !== shown)
      cachedRoutes.current = { layout, zoom: shown, routes: routeCache(layout, shown) };
    const { routes } = cachedRoutes.current;
    const state = playground.store.getState();
    const leaders = layout.form === 'phone' ? leadersInFocus(state) : null;
    const packets = packetsAt({
      layout,
      messages: messagesInFocus(state.view.messages, leaders),
      nowUs,
      routes,
      still,
      strings: strings.stage.tag,
    });
    const tags = tagsFor(packets, places.current, measure, {
      leaders,
      texts: zoomedCutLabels(layout, state.view.links, shown),
    });
    surface.current.show({ packets, tags, colors: colors.current, still }, layout);
    places.current = new Map(tags.map((tag) => [tag.id, tag.place]));
    drawn.paint = (drawing, element) => paintFrame(drawing, { packets, tags, colors: readColors(element), still });
    hitTest.current = (at) => packetUnder(packets, tags, at);
  });
  // A large cluster shows the traffic matrix instead of packets, so reset hit testing and painting on unmount.
  useEffect(
    () => () => {
      hitTest.current = () => null;
      drawn.paint = () => undefined;
    },
    [hitTest, drawn],
  );

  return (
    <div className="sprites" role="img" aria-label={strings.stage.packetsAria(count)}>
      <div ref={packetsRef} />
      <div ref={tagsRef} />
    </div>
  );
}

function leadersInFocus(state: PlaygroundState): string[] {
  const focus = focusKey(state);
  return state.view.brokers
    .filter(({ replicas }) => replicas.some(({ key, role }) => key === focus && role === 'leader'))
    .map(({ host }) => host);
}

function zoomedCutLabels(layout: StageLayout, links: View['links'], { k, x, y }: Zoom): Rect[] {
  if (links.length === 0) return [];
  return cutLabels(layout, (a, b) => isCut(links, a, b), measure).map((label) => ({
    x: label.x * k + x,
    y: label.y * k + y,
    width: label.width * k,
    height: label.height * k,
  }));
}

function readColors(element: Element): PacketColors {
  const tokens = readTokens(element, ['produce', 'fetch', 'control', 'dead', 'bg', 'bg-2']);
  return { ...tokens, ground: tokens.bg, tag: tokens['bg-2'] };
}
