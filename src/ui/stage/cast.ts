import type { PlaygroundState } from '../../app/store/playground-store.ts';
import { share } from '../../projection/share.ts';
import type { PartitionView } from '../../projection/view.ts';
import type { StageInput } from '../layout/stage-types.ts';
import { consumerHeight, PRODUCER_HEIGHT } from './client-sizes.ts';

/** Who is there: all that the layout needs to know of a run. */
export type Cast = Omit<StageInput, 'width' | 'height' | 'focus'>;

/** Kafka's own topics are left out, unless somebody looks at one of their partitions. */
export function shownPartitions<Row extends Pick<PartitionView, 'topic' | 'key'>>(
  partitions: readonly Row[],
  chosen: string | null,
): readonly Row[] {
  const isHidden = ({ topic, key }: Row): boolean => topic.startsWith('__') && key !== chosen;
  return partitions.some(isHidden) ? partitions.filter((row) => !isHidden(row)) : partitions;
}

/** A selector that gives the same cast as long as nobody came or went, so that nothing needs a new place. */
export function castKeeper(): (state: PlaygroundState) => Cast {
  let kept: Cast | null = null;
  let seen: { readonly partitions: readonly PartitionView[]; readonly chosen: string | null } | null = null;
  return ({ view, look }) => {
    const { chosenPartition: chosen } = look;
    const isSeen = kept !== null && seen?.partitions === view.partitions && seen.chosen === chosen;
    const next: Cast = {
      brokers: view.brokers.map(({ host, brokerId }) => ({ host, brokerId })),
      servers: view.quorum.servers.map((row) => row.host),
      producers: view.producers.map(({ host }) => ({ host, height: PRODUCER_HEIGHT })),
      consumers: view.consumers.map((row) => ({
        host: row.host,
        height: consumerHeight(row.positions.length),
        group: row.group,
      })),
      admins: view.admins.map((row) => row.host),
      partitions:
        kept !== null && isSeen
          ? kept.partitions
          : shownPartitions(view.partitions, chosen).map(({ key, topic, partition, replicas }) => ({
              key,
              topic,
              partition,
              replicas,
            })),
    };
    seen = { partitions: view.partitions, chosen };
    kept = kept === null ? next : share(kept, next);
    return kept;
  };
}
