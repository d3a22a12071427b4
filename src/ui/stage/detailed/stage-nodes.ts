import type { PlaygroundState } from '../../../app/store/playground-store.ts';
import { share } from '../../../projection/share.ts';
import type { ExternalClientView } from '../../../projection/machines-view.ts';
import type { PartitionView, View } from '../../../projection/view.ts';
import type { StageInput } from '../../layout/stage-types.ts';
import { consumerHeight, PRODUCER_HEIGHT } from '../shared/client-sizes.ts';
import { shownPartitions } from '../../../projection/lookup.ts';
import { byZone } from '../../layout/zone-layout.ts';

/** The machines and partitions of a run, which is all that the layout depends on. */
export type StageNodes = Omit<StageInput, 'width' | 'height' | 'focus'>;

/**
 * Creates a selector that returns the same object until a machine or partition is added or removed, which avoids a new
 * layout.
 */
export function createNodesSelector(): (state: PlaygroundState) => StageNodes {
  let cached: StageNodes | null = null;
  let seen: { readonly partitions: readonly PartitionView[]; readonly chosen: string | null } | null = null;
  return ({ view, uiState: appearance }) => {
    const { chosenPartition: chosen } = appearance;
    const isSeen = cached !== null && seen?.partitions === view.partitions && seen.chosen === chosen;
    const next: StageNodes = {
      brokers: byZone(view.brokers, view.zones).map(({ host, brokerId }) => ({ host, brokerId })),
      servers: view.quorum.servers.map((row) => row.host),
      mode: view.run.mode,
      producers: [
        ...view.producers.map(({ host }) => ({ host, height: PRODUCER_HEIGHT })),
        ...externalNodes(view, 'producer'),
      ],
      consumers: [
        ...view.consumers.map((row) => ({
          host: row.host,
          height: consumerHeight(row.positions.length),
          group: row.group,
        })),
        ...externalNodes(view, 'consumer').map((node) => ({ ...node, group: null })),
      ],
      admins: view.admins.map((row) => row.host),
      partitions:
        cached !== null && isSeen
          ? cached.partitions
          : shownPartitions(view.partitions, chosen).map(({ key, topic, partition, replicas }) => ({
              key,
              topic,
              partition,
              replicas,
            })),
    };
    seen = { partitions: view.partitions, chosen };
    cached = cached === null ? next : share(cached, next);
    return cached;
  };
}

/** Returns the real clients on one side. Each box has a row for the requests, the status and each kind of record. */
function externalNodes({ externals }: View, side: ExternalClientView['side']): StageNodes['producers'] {
  return externals
    .filter((client) => client.side === side)
    .map(({ host, produced, fetched }) => ({
      host,
      height: consumerHeight(1 + Number(produced !== null) + Number(fetched !== null)),
    }));
}
