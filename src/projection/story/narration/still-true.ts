import { isServing } from '../../leading-replica.ts';
import { isCut, processOnHost } from '../../lookup.ts';
import { partitionOf } from '../../narration/event-subject.ts';
import type { DisplayEvent, EventView, ProcessView, View } from '../../view.ts';

/** Returns false if the state that an event reports has changed since, so that its sentence would mislead. */
export function isStillTrue(entry: EventView, view: View): boolean {
  const { event, host } = entry;
  const { brokers, metadata } = view;
  const partition = view.partitions.find(({ key }) => key === partitionOf(entry));
  switch (event.type) {
    case 'LeaderElected':
      return partition?.leader === event.leader;
    case 'IsrChanged':
      return partition?.isr.join() === event.isr.join();
    case 'BrokerFenced':
    case 'BrokerUnfenced':
      return metadata.liveBrokers.includes(event.brokerId) === (event.type === 'BrokerUnfenced');
    case 'ControllerElected':
      return metadata.controller === event.brokerId;
    case 'ControllerActivated':
      return metadata.controller === event.nodeId;
    case 'FaultInjected':
      return view.pendingFaults.some(({ clientId, api }) => clientId === host && api === event.api);
    case 'GroupRebalanceStarted':
      return view.groups.some(({ groupId, state }) => groupId === event.groupId && state.endsWith('Rebalance'));
    case 'ZoneFailed':
    case 'ZoneRestored':
      return view.zones.some(
        ({ rack, isOff, isIsolated }) =>
          rack === event.rack &&
          { powerOff: isOff, start: !isOff, isolate: isIsolated, reconnect: !isIsolated }[event.action],
      );
    case 'LinksCut':
    case 'LinksHealed':
      return event.peers.every((peer) => isCut(view.links, host, peer) === (event.type === 'LinksCut'));
    case 'ZooKeeperSessionLost':
      return brokers.find((row) => row.host === host)?.session !== 'connected';
    case 'ProcessStopping':
      // A client or ZooKeeper server counts as running while it shuts down.
      return isServing(processOnHost(view, host) ?? 'stopped');
    default: {
      const reported = REPORTED_STATES[event.type];
      return reported === undefined || reported === processOnHost(view, host);
    }
  }
}

const REPORTED_STATES: Readonly<Partial<Record<DisplayEvent['type'], ProcessView>>> = {
  ProcessKilled: 'killed',
  PoweredOff: 'off',
  ProcessPaused: 'paused',
  ProcessStarting: 'starting',
};
