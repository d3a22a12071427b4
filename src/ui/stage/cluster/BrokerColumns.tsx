import { memo } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { select } from '../../../app/store/selection.ts';
import { brokerByHost } from '../../../app/store/selectors.ts';
import { absenceOf } from '../../../projection/grid/grid-row.ts';
import { leaderCountOf } from '../../../projection/grid/grid-topics.ts';
import { isDown } from '../../../projection/leading-replica.ts';
import { Icon } from '../../components/Icon.tsx';
import { ActionMenu } from '../../components/ActionMenu.tsx';
import { useGuard } from '../../components/use-guard.ts';
import { usePage, usePanelStrings, usePlayground } from '../../context/playground-context.tsx';
import { bottomOf, rightOf } from '../../layout/geometry.ts';
import { useSend } from '../../menus/use-send.ts';
import { ZONE_ICONS, zoneActionsOf } from '../../menus/zone-actions.ts';
import { useHasSlowNetwork } from '../shared/broker-chips.ts';
import { below, LessonMarks, ProcessButton } from '../shared/CardParts.tsx';
import { Entrance } from '../motion/Entrance.tsx';
import type { GridColumn, GridFrame } from './grid-frame.ts';
import { gridTopics, networkFaults } from './grid-selectors.ts';
import { contextMenuOf, openMenu } from './open-menu.ts';

interface ColumnProps {
  readonly column: GridColumn;
  readonly frame: GridFrame;
  /** Whether a replica is being dragged over it. */
  readonly isTarget: boolean;
  /** Whether it names its side of a split, because no wall separates the sides. */
  readonly namesSide: boolean;
}

/** A broker's card, over which the rows draw its replicas. */
export const BrokerColumn = memo(function BrokerColumn({ column, frame, isTarget, namesSide }: ColumnProps) {
  const { store } = usePage().playground;
  const { cluster: strings, stage } = usePanelStrings();
  const { host, brokerId, x, width } = column;
  const { process, absence, addedUs } = usePlayground(
    useShallow(({ view, time }) => {
      const broker = brokerByHost(view, host) ?? undefined;
      const sinceUs = broker?.process === 'starting' ? broker.processSinceUs : null;
      const isAdded = time.userCommands.some(({ type, atUs }) => type === 'addBroker' && atUs === sinceUs);
      return { process: broker?.process ?? 'off', absence: absenceOf(broker), addedUs: isAdded ? sinceUs : null };
    }),
  );
  const side = usePlayground((state) => networkFaults(state).sides.findIndex((hosts) => hosts.includes(host)));
  const isSlow = useHasSlowNetwork(host) && absence === null;
  const name = stage.broker(brokerId);
  const subject = { kind: 'machine', host } as const;
  return (
    <section
      className={`broker-column${isDown({ process }) ? ' dead' : ''}${isTarget ? ' target' : ''}`}
      style={{ left: x, top: frame.columnsTop, width, height: bottomOf(frame.grid) - frame.columnsTop }}
      aria-label={name}
      data-broker={host}
      onClick={({ target }) => target instanceof Element && target.closest('button') === null && select(store, subject)}
      {...contextMenuOf(store, subject)}
    >
      <button
        type="button"
        className="column-name"
        aria-label={name}
        title={`${name}: ${isSlow ? stage.chips.slow : stage.processes[process]}`}
        aria-haspopup="menu"
        onClick={(event) => openMenu(store, subject, below(event))}
      >
        {frame.form === 'phone' ? <small>{strings.things.broker} </small> : null}
        <span className={`process-mark ${process === 'stopping' ? 'starting' : (absence ?? (isSlow ? 'slow' : 'up'))}`}>
          {absence === 'down' || absence === 'paused' ? (
            <Icon name={absence === 'down' ? 'cross' : 'pause'} size={12} />
          ) : isSlow ? (
            <Icon name="clock" size={12} />
          ) : null}
        </span>
        <b>{frame.heads === 'ids' ? brokerId : name}</b>
        {width < (frame.heads === 'ids' ? 56 : 92) ? null : <Icon name="chevronDown" size={10} />}
      </button>
      {frame.heads === 'full' ? (
        <div className="column-tools">
          <LeaderCount brokerId={brokerId} hasWord={width > 150} />
          <ProcessButton machine={{ host, process }} name={name} ends="kill" />
        </div>
      ) : null}
      {namesSide && side >= 0 ? <b className={`column-side side-${side % 2}`}>{strings.side(side)}</b> : null}
      <LessonMarks isAt={(target) => target.kind === 'machine' && target.host === host} />
      <Entrance sinceUs={addedUs} />
    </section>
  );
});

function LeaderCount({ brokerId, hasWord }: { readonly brokerId: number; readonly hasWord: boolean }) {
  const strings = usePanelStrings().cluster;
  const count = usePlayground((state) => leaderCountOf(state.view, gridTopics(state), brokerId));
  return (
    <span className="leader-count" title={`${count} ${strings.leaders(count)}`}>
      <Icon name="crown" size={13} />
      <b>{count}</b> <span className={hasWord ? undefined : 'sr-only'}>{strings.leaders(count)}</span>
    </span>
  );
}

/** Outlines the columns of each zone, under its name. */
export function ZoneFrames({ frame, columns }: { readonly frame: GridFrame; readonly columns: readonly GridColumn[] }) {
  const guard = useGuard();
  const send = useSend();
  const { zones: strings, cluster } = usePanelStrings();
  const zones = usePlayground(({ view }) => view.zones);
  return zones.map((zone) => {
    const { rack, isOff, isIsolated } = zone;
    const own = columns.filter((column) => column.rack === rack);
    const [first, last] = [own[0], own.at(-1)];
    if (first === undefined || last === undefined) return null;
    const width = rightOf({ ...last, y: 0, height: 0 }) - first.x + 10;
    const actions = zoneActionsOf(zone).map((action) => {
      const does = { type: 'zone', rack, action } as const;
      return { action, text: strings.command[action](rack), icon: ZONE_ICONS[action], does, press: () => send([does]) };
    });
    const repair = actions.find(({ action }) => action === 'start' || action === 'reconnect');
    return (
      <div
        key={rack}
        className={repair === undefined ? 'grid-zone' : 'grid-zone bad'}
        style={{ left: first.x - 5, top: frame.grid.y, width, height: frame.grid.height + 4 }}
      >
        <ActionMenu className="zone-name" label={strings.name(rack)} actions={actions}>
          <b>{width < 80 ? rack : strings.name(rack)}</b>
          <Icon name="chevronDown" size={10} />
        </ActionMenu>
        {(isOff || isIsolated) && width > 130 ? (
          <b className="zone-state">{cluster.zoneStates[isOff ? 'off' : 'isolated']}</b>
        ) : null}
        {repair === undefined || width < 215 ? null : (
          <button
            type="button"
            className="btn process-button go"
            aria-label={repair.text}
            {...guard(repair.does)}
            onClick={repair.press}
          >
            {strings.actions[repair.action]}
          </button>
        )}
      </div>
    );
  });
}
