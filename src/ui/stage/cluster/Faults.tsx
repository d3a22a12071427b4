import { useRef, type CSSProperties } from 'react';
import { brokerIdOf } from '../../../engine/metadata/hosts.ts';
import { linkSubject } from '../../../projection/story/narration/report-subject.ts';
import type { LinkView } from '../../../projection/view.ts';
import { Icon } from '../../components/Icon.tsx';
import { ActionMenu } from '../../components/ActionMenu.tsx';
import { usePage, usePanelStrings, usePlayground } from '../../context/playground-context.tsx';
import { bottomOf } from '../../layout/geometry.ts';
import { linkOutline } from '../../layout/simple-layout.ts';
import { middleOf } from './grid-frame.ts';
import { networkFaults } from './grid-selectors.ts';
import { openMenu, pointBelow } from './open-menu.ts';
import type { GridScene } from './use-grid-scene.ts';
import { useSubject } from '../shared/use-subject.ts';

/** More faulty links than this are counted instead of drawn. */
const MAX_DRAWN = 3;

/** Returns a function that names a machine, for a sentence. */
export function useMachineName(): (host: string) => string {
  const strings = usePanelStrings().cluster;
  const servers = usePlayground(({ view }) => view.run.servers);
  return (host) => {
    const id = brokerIdOf(servers, host);
    return id === null ? host : strings.broker(id);
  };
}

interface BadgeProps {
  readonly links: readonly LinkView[];
  readonly hasText?: boolean;
  readonly style?: CSSProperties;
}

/** Marks faulty links. It opens the menu of the only one, or else lists them. */
export function FaultBadge({ links, hasText = true, style }: BadgeProps) {
  const { store } = usePage().playground;
  const { faults } = usePanelStrings().cluster;
  const nameOf = useMachineName();
  const element = useRef<HTMLSpanElement>(null);
  const actions = links.map(({ a, b, cut }) => {
    const [from, to] = cut === 'bToA' ? [nameOf(b), nameOf(a)] : [nameOf(a), nameOf(b)];
    return {
      text: faults.describe[cut === 'no' ? 'slow' : cut === 'both' ? 'cut' : 'oneWay'](from, to),
      press: () => element.current !== null && openMenu(store, { kind: 'link', a, b }, pointBelow(element.current)),
    };
  });
  const subject = useSubject(...links.map(({ a, b }) => linkSubject(a, b)));
  const [first] = actions;
  if (first === undefined) return null;
  const cutCount = links.filter(({ cut }) => cut !== 'no').length;
  const text =
    links.length === 1 && cutCount === 1 && links[0]?.cut !== 'both'
      ? faults.oneWay
      : faults.count(cutCount, links.length - cutCount);
  const face = (
    <>
      <Icon name={cutCount > 0 ? 'cross' : 'clock'} size={13} />
      {hasText ? text : null}
    </>
  );
  return (
    <span
      ref={element}
      className={cutCount > 0 ? 'fault-badge' : 'fault-badge slow'}
      data-subject={subject}
      style={style}
    >
      {links.length === 1 ? (
        <button
          type="button"
          aria-label={hasText && !first.text.includes(text) ? `${text}: ${first.text}` : first.text}
          title={first.text}
          aria-haspopup="menu"
          onClick={first.press}
        >
          {face}
        </button>
      ) : (
        <ActionMenu className="fault-list" label={text} actions={actions}>
          {face}
        </ActionMenu>
      )}
    </span>
  );
}

/** Draws the faulty links between brokers above the columns, and a split as a wall. */
export function BrokerFaults({ scene: { frame, columns, walls } }: { readonly scene: GridScene }) {
  const { split, betweenBrokers } = usePlayground(networkFaults);
  const [top, bottom] = [frame.grid.y, bottomOf(frame.grid)];
  const wallXs = columns.flatMap((column, i) => {
    const before = columns[i - 1];
    return before !== undefined && walls.includes(column.index) ? [(before.x + before.width + column.x) / 2] : [];
  });
  const links = wallXs.length > 0 ? betweenBrokers : [...split, ...betweenBrokers];
  const arcs = links.flatMap((link) => {
    const [from, to] = columns.filter(({ host }) => host === link.a || host === link.b).map(middleOf);
    return from === undefined || to === undefined ? [] : [{ link, from, to }];
  });
  const isCounted = links.length > MAX_DRAWN || (wallXs.length === 0 && split.length > 0) || arcs.length < links.length;
  const pitch = frame.columnWidth + frame.columnGap;
  const taken: number[] = [];
  const drawn = (isCounted ? [] : arcs)
    .toSorted((a, b) => a.to - a.from - (b.to - b.from))
    .map((arc) => {
      const places = [(arc.from + arc.to) / 2, arc.from + pitch / 2, arc.to - pitch / 2, arc.from + pitch];
      const x = places.find((place) => taken.every((other) => Math.abs(other - place) > pitch / 3)) ?? arc.from;
      taken.push(x);
      return { ...arc, x };
    });
  const y = top - 9;
  // The columns' own corners may name their sides, and the clients' menus may have the corners of the grid.
  const countX =
    split.length > 0 && frame.clients !== 'menus' ? frame.statusX + 44 : (frame.columnsX + frame.statusX) / 2;
  return (
    <>
      <svg className="grid-wires" aria-hidden="true">
        {wallXs.map((x) => (
          <path key={x} className="wall" d={`M${x} ${top}V${bottom + 4}`} />
        ))}
        {drawn.map(({ link, from, to }) => (
          <path
            key={`${link.a} ${link.b}`}
            className={link.cut === 'no' ? 'faulty slow' : 'faulty'}
            d={linkOutline([
              { x: from, y: top },
              { x: from, y },
              { x: to, y },
              { x: to, y: top },
            ])}
          />
        ))}
      </svg>
      {wallXs.map((x) => (
        <FaultBadge key={x} links={split} hasText={false} style={{ left: x, top: frame.columnsTop + 16 }} />
      ))}
      {drawn.map(({ link, from, to, x }) => (
        <FaultBadge
          key={`${link.a} ${link.b}`}
          links={[link]}
          hasText={drawn.length === 1 ? to - from > 90 : pitch > 160}
          style={{ left: x, top: y }}
        />
      ))}
      {isCounted ? <FaultBadge links={links} style={{ left: countX, top: y }} /> : null}
    </>
  );
}
