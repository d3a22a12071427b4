import { memo } from 'react';
import type { View } from '../../../projection/view.ts';
import { setUiState, type PlaygroundState } from '../../../app/store/playground-store.ts';
import { isDown, isServing } from '../../../projection/leading-replica.ts';
import { brokerByHost, brokerOutlines } from '../../../app/store/selectors.ts';
import { usePage, usePlayground, useStrings } from '../../context/playground-context.tsx';
import { Glyph } from '../../components/Icon.tsx';
import { measure } from '../../interactions/measure.ts';
import { pressable } from '../../interactions/press.ts';
import { brokerPairs, cutLabels, type CutLabel } from '../../layout/cut-label.ts';
import {
  busPort,
  clientBusPort,
  gutterY,
  haveGutter,
  routeOf,
  sessionRoute,
  type Route,
  ensembleRoute,
} from '../../layout/routes.ts';
import type { PlacedCard, StageLayout } from '../../layout/stage-types.ts';
import { pointAlong, trackPath } from '../../layout/track.ts';
import { sessionAppearance } from '../shared/appearance.ts';
import { SvgText } from '../shared/SvgText.tsx';
import { sessionLabels } from './session-labels.ts';
import { isCut } from '../../../projection/lookup.ts';

/** Draws the network links beneath everything else. Clicking a link opens its menu. */
export const NetworkLinks = memo(function NetworkLinks({ layout }: { readonly layout: StageLayout }) {
  const isPhone = layout.form === 'phone';
  const pairs = brokerPairs(layout);
  // Draw shorter links last, so that a click between two neighbours on a shared line selects theirs.
  const longestFirst = pairs.toSorted(([a, b], [c, d]) => d.x - c.x - (b.x - a.x));
  return (
    <g>
      <Wiring layout={layout} />
      <ClientTracks layout={layout} />
      <ControlTracks layout={layout} />
      <EnsembleTracks layout={layout} />
      {layout.cards.map((card) => (
        <SessionLine key={card.host} layout={layout} card={card} />
      ))}
      {(isPhone ? longestFirst : pairs).map(([a, b]) => (
        <BrokerLink key={`${a.host} ${b.host}`} layout={layout} a={a} b={b} />
      ))}
      {isPhone ? <BusPorts layout={layout} /> : null}
    </g>
  );
});

/** Draws the labels of cut links above the packets in their lane. */
export const LinkLabels = memo(function LinkLabels({ layout }: { readonly layout: StageLayout }) {
  const links = usePlayground((state) => state.view.links);
  return cutLabels(layout, (a, b) => isCut(links, a, b), measure).map((label) => (
    <CutLinkLabel key={label.text} label={label} />
  ));
});

/** Returns the brokers that are down. Their links are inactive even if other machines have stale metadata. */
function useDownHosts(): readonly string[] {
  return usePlayground(brokerOutlines).flatMap((broker) => (isDown(broker) ? broker.host : []));
}

function openLink(
  playground: ReturnType<typeof usePage>['playground'],
  a: string,
  b: string,
): (at: { readonly x: number; readonly y: number }) => void {
  return (at) =>
    setUiState(playground.store, { menu: { kind: 'link', host: a, peer: b, at }, selected: { kind: 'link', a, b } });
}

/** Draws a broker's session with the control plane as a line from the strip, broken and labelled if the session is lost. */
const SessionLine = memo(function SessionLine({
  layout,
  card,
}: {
  readonly layout: StageLayout;
  readonly card: PlacedCard;
}) {
  const broker = usePlayground((state) => brokerByHost(state.view, card.host));
  const links = usePlayground((state) => state.view.links);
  const quorum = usePlayground((state) => state.view.quorum);
  const metadata = usePlayground((state) => state.view.metadata);
  const { playground } = usePage();
  const strings = useStrings();
  if (broker === null) return null;
  const appearance = sessionAppearance(broker, { links, quorum, metadata });
  const { track } = sessionRoute(layout, card, 'down');
  const isConnecting = appearance.word === 'connecting';
  const color = appearance.whole ? 'var(--isr)' : isConnecting ? 'var(--dirty)' : 'var(--out)';
  const start = pointAlong(track, 0);
  const end = pointAlong(track, track.length);
  const middle = pointAlong(track, track.length / 2);
  const straight = card.row === 0;
  const space = card.width - (layout.form === 'phone' ? 50 : 40);
  const labels = sessionLabels(strings, appearance.word, broker.registration);
  const word =
    (layout.form === 'phone' ? undefined : labels.find((text) => measure(text, { size: 11 }) <= space)) ??
    labels.at(-1) ??
    '';
  const openMenu = (at: { readonly x: number; readonly y: number }): void =>
    setUiState(playground.store, {
      menu: { kind: 'machine', host: card.host, peer: null, at },
      selected: { kind: 'machine', host: card.host },
    });
  return (
    <g>
      <g
        {...pressable(openMenu)}
        tabIndex={-1}
        aria-label={strings.stage.linkAria(
          strings.stage.broker(card.brokerId),
          broker.registration === undefined ? 'ZooKeeper' : strings.controlPlane.quorum,
          word || strings.details.sessions.connected,
        )}
        className="pressable cable"
      >
        <path className="cable-hit" d={trackPath(track)} />
        <path
          d={trackPath(track)}
          fill="none"
          stroke={color}
          strokeWidth={1.5}
          strokeDasharray={appearance.whole ? undefined : '3 3'}
          strokeOpacity={appearance.whole ? 0.8 : 1}
        />
      </g>
      {appearance.whole || isConnecting ? null : (
        <BrokenMark x={middle.x} y={straight ? layout.sessionTextY - 4 : middle.y} />
      )}
      {word === '' || !straight ? null : (
        <SvgText x={middle.x + 14} y={layout.sessionTextY} text={word} size={11} color={color} maxWidth={space} />
      )}
      <Port x={start.x} y={start.y} color={color} />
      <Port x={end.x} y={end.y} color={color} />
    </g>
  );
});

function BrokenMark({ x, y }: { readonly x: number; readonly y: number }) {
  return (
    <g>
      <circle cx={x} cy={y} r={8} fill="var(--bg)" stroke="var(--out)" strokeWidth={1.3} />
      <Glyph name="cross" x={x - 5} y={y - 5} size={10} color="var(--out)" weight={2.4} />
    </g>
  );
}

function CutLinkLabel({ label: { text, hosts, x, y, width, height } }: { readonly label: CutLabel }) {
  const { playground } = usePage();
  return (
    // The link itself is the tab stop.
    <g onClick={pressable(openLink(playground, ...hosts)).onClick} aria-hidden="true" className="pressable">
      <rect x={x} y={y} width={width} height={height} rx={8} fill="var(--bg)" stroke="var(--out)" strokeWidth={1.3} />
      <Glyph name="cross" x={x + 5} y={y + 3} size={10} color="var(--out)" weight={2.4} />
      <SvgText x={x + 19} y={y + 12} text={text} size={11} color="var(--out)" />
    </g>
  );
}

export function Port({ x, y, color }: { readonly x: number; readonly y: number; readonly color: string }) {
  return <circle cx={x} cy={y} r={3} fill="var(--card)" stroke={color} strokeWidth={1.5} />;
}

/**
 * Draws the link between two brokers, across the gutter for neighbours and below the cards otherwise, with a line in
 * each lane that it uses.
 */
const BrokerLink = memo(function BrokerLink({
  layout,
  a,
  b,
}: {
  readonly layout: StageLayout;
  readonly a: PlacedCard;
  readonly b: PlacedCard;
}) {
  const cut = usePlayground((state) => isCut(state.view.links, a.host, b.host));
  const fetches = usePlayground((state) => fetchesBetween(state.view, a.brokerId, b.brokerId));
  const { playground } = usePage();
  const strings = useStrings();
  const isDead = useDownHosts().some((host) => host === a.host || host === b.host);
  const neighbours = haveGutter(layout, a, b);
  if (!neighbours && !cut && !fetches) return null;
  const forth = routeOf(layout, a.host, b.host, 'fetch');
  const back = routeOf(layout, b.host, a.host, 'fetch');
  if (forth === null || back === null) return null;
  const label = strings.stage.linkAria(
    strings.stage.broker(a.brokerId),
    strings.stage.broker(b.brokerId),
    cut ? strings.stage.linkCut : strings.stage.linkWhole,
  );
  const color = cut ? 'var(--out)' : isDead ? 'var(--dead)' : 'var(--fetch)';
  const middle = pointAlong(forth.track, forth.track.length / 2);
  const isPhone = layout.form === 'phone';
  const isShared = isPhone || (!neighbours && layout.cards.length > 3);
  // With many brokers, each direction also has its own lane below them.
  const lanes = neighbours || forth.tagBounds?.y !== back.tagBounds?.y ? [forth, back] : [forth];
  return (
    <g
      {...pressable(openLink(playground, a.host, b.host))}
      aria-label={label}
      aria-haspopup="menu"
      className="pressable cable"
    >
      {neighbours ? (
        <rect
          className="hit gutter-hit"
          x={a.x + a.width + 4}
          y={gutterY(layout, a, true) - 14}
          width={Math.max(8, layout.gap - 8)}
          height={gutterY(layout, a, false) - gutterY(layout, a, true) + 28}
          rx={8}
          fill="transparent"
        />
      ) : (
        <path className="cable-hit" d={trackPath(forth.track)} />
      )}
      {(isPhone && !cut ? [] : lanes).map((route, i) => {
        const start = pointAlong(route.track, 0);
        const end = pointAlong(route.track, route.track.length);
        return (
          <g key={i} transform={cut && isShared ? `translate(${-CUT_LINK_OFFSET} ${-CUT_LINK_OFFSET})` : undefined}>
            <path
              d={trackPath(route.track)}
              fill="none"
              stroke={color}
              strokeWidth={1.3}
              strokeDasharray={cut ? '3 4' : isDead ? '1.5 3' : undefined}
              strokeOpacity={cut || isDead ? 0.8 : fetches ? 0.5 : 0.22}
            />
            {cut ? null : <Port x={start.x} y={start.y} color={color} />}
            {cut ? null : <Port x={end.x} y={end.y} color={color} />}
          </g>
        );
      })}
      {cut && neighbours ? <BrokenMark x={middle.x} y={middle.y} /> : null}
    </g>
  );
});

/** Returns whether either broker, by its own state, follows the other for some partition. */
function fetchesBetween(view: View, a: number, b: number): boolean {
  return view.brokers.some(
    (broker) =>
      (broker.brokerId === a || broker.brokerId === b) &&
      isServing(broker.process) &&
      broker.replicas.some(
        (replica) => replica.role === 'follower' && replica.leader === (broker.brokerId === a ? b : a),
      ),
  );
}

/**
 * Draws all possible routes faintly beneath the active links, so that every packet has a track. It changes only when a
 * link is cut.
 */
const Wiring = memo(function Wiring({ layout }: { readonly layout: StageLayout }) {
  const links = usePlayground((state) => state.view.links);
  const { cards, left, right, admins } = layout;
  const above = cards.flatMap(({ host: to }) =>
    cards.map(({ host }) => (host === to ? null : routeOf(layout, host, to, 'control'))),
  );
  const below = cards.flatMap(({ host: to }) =>
    [...cards, ...left.boxes, ...right.boxes, ...admins].map(({ host }) =>
      host === to || isCut(links, host, to) ? null : routeOf(layout, host, to, 'fetch'),
    ),
  );
  const pathOf = (ways: readonly (Route | null)[]): string =>
    ways.map((way) => (way === null ? '' : trackPath(way.track))).join('');
  return (
    <g fill="none">
      <path d={pathOf(above)} stroke="var(--line-2)" strokeOpacity={0.45} />
      <path
        d={pathOf(below)}
        stroke="var(--line-2)"
        {...(layout.form === 'phone' ? { strokeWidth: 1.3 } : { strokeOpacity: 0.45 })}
      />
    </g>
  );
});

/** Draws the coloured ports of a phone's bus, which is itself neutral because all traffic shares it. */
const BusPorts = memo(function BusPorts({ layout }: { readonly layout: StageLayout }) {
  const down = useDownHosts();
  const { cards, left, right } = layout;
  return [
    ...cards.map((card) => (
      <Port key={card.host} {...busPort(card)} color={down.includes(card.host) ? 'var(--dead)' : 'var(--fetch)'} />
    )),
    ...left.boxes.map((box) => <Port key={box.host} {...clientBusPort(layout, box)} color="var(--produce)" />),
    ...right.boxes.map((box) => <Port key={box.host} {...clientBusPort(layout, box)} color="var(--fetch)" />),
  ];
});

/** The offset of a cut link from the lane that intact links share. */
const CUT_LINK_OFFSET = 4;

/** Draws a link from a client or the controller to a broker. A cut link is dashed, with a cross at its end. */
function RoutedLink({
  route,
  color,
  cut,
}: {
  readonly route: Route | null;
  readonly color: string;
  readonly cut: boolean;
}) {
  if (route === null) return null;
  const { track } = route;
  const start = pointAlong(track, 0);
  const end = pointAlong(track, track.length);
  if (!cut)
    return (
      <g>
        <path d={trackPath(track)} fill="none" stroke={color} strokeWidth={1.3} strokeOpacity={0.5} />
        <Port x={start.x} y={start.y} color={color} />
        <Port x={end.x} y={end.y} color={color} />
      </g>
    );
  // The direction towards the card at the link's end.
  const side = Math.sign(end.y - pointAlong(track, track.length - 1).y);
  return (
    <g transform={`translate(${-CUT_LINK_OFFSET} ${side * CUT_LINK_OFFSET})`}>
      <path d={trackPath(track)} fill="none" stroke="var(--out)" strokeWidth={1.3} strokeDasharray="3 4" />
      <Glyph
        name="cross"
        x={end.x - 7}
        y={end.y - side * (CUT_LINK_OFFSET + 5) - 6}
        size={12}
        color="var(--out)"
        weight={2.6}
      />
    </g>
  );
}

/** Draws each client's links to its leaders and coordinator according to its own metadata, and all of its cut links. */
const ClientTracks = memo(function ClientTracks({ layout }: { readonly layout: StageLayout }) {
  const producers = usePlayground((state) => state.view.producers);
  const consumers = usePlayground((state) => state.view.consumers);
  const externals = usePlayground((state) => state.view.externals);
  const links = usePlayground((state) => state.view.links);
  const down = useDownHosts();
  const waysOf = (from: string, inUse: readonly number[], color: string) =>
    layout.cards.map(({ host, brokerId }) => {
      const cut = isCut(links, from, host);
      const isLit = layout.form === 'wide' && inUse.includes(brokerId) && !down.includes(host);
      return cut || isLit ? (
        <RoutedLink key={`${from} ${host}`} route={routeOf(layout, from, host, 'produce')} color={color} cut={cut} />
      ) : null;
    });
  return (
    <g>
      {producers.flatMap(({ host, leaders }) =>
        waysOf(
          host,
          leaders.map((row) => row.leader),
          'var(--produce)',
        ),
      )}
      {consumers.flatMap(({ host, positions, member, processor, share }) =>
        waysOf(
          host,
          processor?.step === 'fenced'
            ? []
            : [...positions.map((row) => row.leader), ...(share?.brokers ?? []), member?.coordinator ?? -1],
          'var(--fetch)',
        ),
      )}
      {consumers.flatMap(({ host, processor }) =>
        processor === undefined ? [] : [<g key={host}>{waysOf(host, processor.outputBrokers, 'var(--produce)')}</g>],
      )}
      {externals.flatMap(({ host, brokers, side }) =>
        waysOf(host, brokers, side === 'producer' ? 'var(--produce)' : 'var(--fetch)'),
      )}
      {layout.admins.flatMap(({ host }) => waysOf(host, [], 'none'))}
    </g>
  );
});

/** Draws the controller's links to each live broker and any that are cut. */
const ControlTracks = memo(function ControlTracks({ layout }: { readonly layout: StageLayout }) {
  const controller = usePlayground(controllerHost);
  const liveBrokers = usePlayground((state) => state.view.metadata.liveBrokers);
  const links = usePlayground((state) => state.view.links);
  const down = useDownHosts();
  if (controller === null) return null;
  return (
    <g>
      {layout.cards.map((card) => {
        const cut = isCut(links, controller, card.host);
        const isLit = liveBrokers.includes(card.brokerId) && !down.includes(card.host);
        if (card.host === controller || !(isLit || cut)) return null;
        return (
          <RoutedLink
            key={card.host}
            route={routeOf(layout, controller, card.host, 'control')}
            color="var(--control)"
            cut={cut}
          />
        );
      })}
    </g>
  );
});

/** Draws the links between the ZooKeeper servers above their strip. */
const EnsembleTracks = memo(function EnsembleTracks({ layout }: { readonly layout: StageLayout }) {
  const ways = layout.servers.flatMap((from) =>
    layout.servers.map((to) => (from === to ? null : ensembleRoute(layout, from.host, to.host))),
  );
  return (
    <g fill="none" stroke="var(--control)" opacity={0.22}>
      {ways.map((way, i) => (way === null ? null : <path key={i} d={trackPath(way.track)} />))}
    </g>
  );
});

function controllerHost(state: PlaygroundState): string | null {
  const { metadata, brokers } = state.view;
  return brokers.find((broker) => broker.brokerId === metadata.controller && isServing(broker.process))?.host ?? null;
}
