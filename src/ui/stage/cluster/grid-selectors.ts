import type { PlaygroundState } from '../../../app/store/playground-store.ts';
import { gridRowOf } from '../../../projection/grid/grid-row.ts';
import { gridTopicsOf } from '../../../projection/grid/grid-topics.ts';
import type { GridRow, GridTopic } from '../../../projection/grid/grid-view.ts';
import { networkFaultsOf, type NetworkFaults } from '../../../projection/grid/network-faults.ts';
import { partitionsByKey } from '../../../projection/lookup.ts';
import { memoize } from '../../../projection/memoize.ts';
import type { View } from '../../../projection/view.ts';
import type { GridBroker } from './grid-frame.ts';
import { shownTopicNames } from '../../../app/store/cluster-rows.ts';

export function gridTopics(state: PlaygroundState): readonly GridTopic[] {
  return gridTopicsOf(state.view.run, shownTopicNames(state), state.view.partitions);
}

export function gridRow({ view }: Pick<PlaygroundState, 'view'>, key: string): GridRow | null {
  const partition = partitionsByKey(view.partitions).get(key);
  return partition === undefined ? null : gridRowOf(partition, view);
}

const brokersOf = memoize(
  (_run: View['run'], zones: View['zones'], brokers: View['brokers']): readonly GridBroker[] => {
    const placeOf = ({ rack }: GridBroker): number =>
      rack === null ? zones.length : zones.findIndex((zone) => zone.rack === rack);
    return brokers
      .map(({ host, brokerId, rack }) => ({ host, brokerId, rack: zones.length < 2 ? null : rack }))
      .sort((a, b) => placeOf(a) - placeOf(b));
  },
);

/** Returns the brokers in the order of their columns, which is by zone and then by id. */
export function gridBrokers({ view }: PlaygroundState): readonly GridBroker[] {
  return brokersOf(view.run, view.zones, view.brokers);
}

const hostsOf = memoize((_run: View['run'], brokers: readonly GridBroker[], quorum: View['quorum']) => ({
  brokers: brokers.map(({ host }) => host),
  servers: quorum.servers.map(({ host }) => host),
}));

export function networkFaults(state: PlaygroundState): NetworkFaults {
  const { run, quorum, links } = state.view;
  const { brokers, servers } = hostsOf(run, gridBrokers(state), quorum);
  return networkFaultsOf(links, brokers, servers);
}
