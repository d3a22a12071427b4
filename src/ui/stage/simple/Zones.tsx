import { useShallow } from 'zustand/react/shallow';
import { focusKey, focusPartition, showsPartitions } from '../../../app/store/selectors.ts';
import { processOnHost } from '../../../projection/lookup.ts';
import { byteSize } from '../../../projection/narration/format.ts';
import { isDown } from '../../../projection/leading-replica.ts';
import { TRAFFIC_KINDS, type ZoneView } from '../../../projection/zones-view.ts';
import { Icon } from '../../components/Icon.tsx';
import { usePlayground, useStrings } from '../../context/playground-context.tsx';
import { serverRoleText } from '../../i18n/quorum-status.ts';
import type { SimpleLayout } from '../../layout/simple-layout.ts';
import type { ZoneColumns } from '../../layout/zone-layout.ts';
import { useSend } from '../../menus/use-send.ts';
import { LessonMarks, MachineButton } from '../shared/CardParts.tsx';
import { bottomOf, rightOf } from '../../layout/geometry.ts';
import { readerOf, writerOf } from './partition-clients.ts';
import { ZONE_ICONS, zoneActionsOf } from '../../menus/zone-actions.ts';
import { useGuard } from '../../components/use-guard.ts';
import { useSubject } from '../shared/use-subject.ts';

/** The space between a zone's outline and its cards. */
const ZONE_MARGIN = 9;

/** Outlines each zone around its replicas and clients, with its name and its other servers under the controller strip. */
export function ZoneFrames({ columns, layout }: { readonly columns: ZoneColumns; readonly layout: SimpleLayout }) {
  const producer = usePlayground((state) => writerOf(state.view, focusPartition(state)?.topic)?.host ?? '');
  const consumer = usePlayground((state) => readerOf(state.view, focusKey(state) ?? '')?.host ?? '');
  return columns.zones.map(({ zone, slots, rows }, i) => {
    const cards = layout.cards.filter(({ host }) => slots.includes(host));
    // On a medium stage both clients share a column, so they only name their zones.
    const hasClient = (host: string): boolean => layout.form === 'wide' && zone.hosts.includes(host);
    const left = i === 0 && hasClient(producer) ? -5 : Math.min(...cards.map(({ x }) => x)) - ZONE_MARGIN;
    const right =
      i === columns.zones.length - 1 && hasClient(consumer)
        ? layout.width + 5
        : Math.max(...cards.map(rightOf)) + ZONE_MARGIN;
    return (
      <div
        key={zone.rack}
        className={`${classOf(zone)} zone-frame`}
        style={{ left, width: right - left, height: layout.height, paddingTop: bottomOf(layout.strip) + 1 }}
      >
        <ZoneHeader zone={zone} />
        <div className="zone-rows">
          {rows.map((host) => (
            <ServerRow key={host} host={host} />
          ))}
        </div>
      </div>
    );
  });
}

/** Lists the zones with their machines, above a stage that has no room for their frames. */
export function ZoneBar() {
  const strings = useStrings().zones;
  const zones = usePlayground(({ view }) => view.zones);
  return zones.length < 2 ? null : (
    <div className="zone-bar" role="group" aria-label={strings.title}>
      {zones.map((zone) => (
        <div key={zone.rack} className={classOf(zone)}>
          <ZoneHeader zone={zone} />
          <small title={zone.hosts.join(', ')}>{zone.hosts.join(', ')}</small>
        </div>
      ))}
      <CrossZoneFigure />
    </div>
  );
}

function classOf({ isOff, isIsolated }: ZoneView): string {
  return isOff ? 'zone is-off' : isIsolated ? 'zone is-isolated' : 'zone';
}

function ZoneHeader({ zone }: { readonly zone: ZoneView }) {
  const guard = useGuard();
  const { rack } = zone;
  const subject = useSubject({ kind: 'zone', rack });
  const { zones } = useStrings();
  const send = useSend();
  return (
    <div className="zone-head">
      <b data-subject={subject} title={zones.name(rack)}>
        {zones.name(rack)}
      </b>
      {zoneActionsOf(zone).map((action, i) => (
        <button
          key={i}
          type="button"
          className={action === 'start' || action === 'reconnect' ? 'btn process-button go' : 'btn process-button'}
          aria-label={zones.command[action](rack)}
          title={zones.command[action](rack)}
          {...guard({ type: 'zone', rack, action })}
          onClick={() => send([{ type: 'zone', rack, action }])}
        >
          <Icon name={ZONE_ICONS[action]} size={12} />
          <span>{zones.actions[action]}</span>
        </button>
      ))}
    </div>
  );
}

/** A controller, a ZooKeeper server, or a broker without a replica of the partition. */
function ServerRow({ host }: { readonly host: string }) {
  const strings = useStrings();
  const { name, status, isFailed } = usePlayground(
    useShallow(({ view }) => {
      const { mode } = view.run;
      const broker = view.brokers.find((one) => one.host === host);
      const server = broker === undefined ? view.quorum.servers.find((one) => one.host === host) : undefined;
      const process = processOnHost(view, host) ?? 'off';
      const role = server === undefined ? strings.zones.noReplica : serverRoleText(strings, server, mode);
      return {
        name:
          broker !== undefined
            ? strings.stage.broker(broker.brokerId)
            : mode === 'kraft'
              ? strings.controlPlane.controller(server?.serverId ?? 0)
              : host,
        status: process === 'running' ? role : strings.stage.processes[process],
        isFailed: isDown({ process }),
      };
    }),
  );
  return (
    <div className="zone-row" title={`${name}: ${status}`}>
      <LessonMarks isAt={(target) => target.kind === 'machine' && target.host === host} />
      <MachineButton host={host} name={name} />
      <small className={isFailed ? 'bad' : undefined}>{status}</small>
    </div>
  );
}

/** Shows the traffic of what the stage draws: one partition, one topic or the cluster. */
export function CrossZoneFigure() {
  const { zones } = useStrings();
  const rates = usePlayground(
    useShallow((state) => {
      const focus = focusPartition(state);
      const rows = state.view.crossZoneTraffic.filter(
        ({ key, topic }) =>
          state.uiState.level === 'cluster' || (showsPartitions(state) ? topic === focus?.topic : key === focus?.key),
      );
      return TRAFFIC_KINDS.map((kind) => Math.round(rows.reduce((sum, row) => sum + row[kind], 0)));
    }),
  );
  return (
    <span className="zone-traffic" title={zones.trafficHint}>
      <b>{`${zones.traffic} ${byteSize(rates.reduce((sum, rate) => sum + rate))}/s`}</b>{' '}
      <span>{TRAFFIC_KINDS.map((kind, i) => `${zones.kinds[kind]} ${byteSize(rates[i] ?? 0)}/s`).join(' · ')}</span>
    </span>
  );
}

/** Says which zone a client is in, and which broker it reads from. */
export function ClientZone({ host, source }: { readonly host: string; readonly source?: number | undefined }) {
  const { zones } = useStrings();
  const zone = usePlayground(({ view }) => view.zones.find(({ hosts }) => hosts.includes(host)));
  return zone === undefined ? null : (
    <p className={`${classOf(zone)} client-zone`}>
      <b>{zones.name(zone.rack)}</b>
      {source === undefined || source < 0 ? '' : ` · ${zones.fetchesFrom(source)}`}
    </p>
  );
}
