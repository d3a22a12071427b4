import { useMemo } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { brokerByHost, brokerOutlines, isFigure, isTaught } from '../../../app/store/selectors.ts';
import { isDown, isServing } from '../../../projection/leading-replica.ts';
import { replicaOn } from '../../../projection/lookup.ts';
import type { PartitionView, View } from '../../../projection/view.ts';
import { usePlayground } from '../../context/playground-context.tsx';
import type { Size } from '../../interactions/use-size.ts';
import { layoutSimple, type SimpleForm, type SimpleLayout } from '../../layout/simple-layout.ts';
import { followerRows } from '../../layout/simple-links.ts';
import { betweenClients, byZone, zoneColumnsOf, type ZoneColumns } from '../../layout/zone-layout.ts';
import { readerOf, writerOf } from './partition-clients.ts';
import { shownDetailsOf, type ShownDetails } from './shown-details.ts';
import { shownLeaderOf } from './shown-leadership.ts';

/** A larger cluster, like a figure, shows only the brokers that have a replica of the partition. */
export const MAX_BROKERS = 7;
const MAX_SMALL_BROKERS = 4;

/** What the parts of the Replicas view share. It changes only when something moves to another place. */
export interface ReplicaScene {
  readonly layout: SimpleLayout;
  /** The row of each follower's link. */
  readonly rows: ReadonlyMap<string, number>;
  /** Null unless the zones are drawn around their machines. */
  readonly columns: ZoneColumns | null;
  readonly details: ShownDetails;
  readonly hasProducer: boolean;
  readonly hasConsumer: boolean;
}

interface SceneInput extends Pick<ReplicaScene, 'hasProducer' | 'hasConsumer'> {
  readonly size: Size | null;
  readonly form: SimpleForm;
  readonly partition: PartitionView | null;
}

/** Lays out the Replicas view. Returns null until its size is known. */
export function useReplicaScene({ size, form, partition, hasProducer, hasConsumer }: SceneInput): ReplicaScene | null {
  const all = usePlayground(brokerOutlines);
  // A small embed has no room for Details.
  const details = usePlayground(
    useShallow(({ uiState }) => shownDetailsOf({ ...uiState, showsDetails: uiState.showsDetails && form !== 'small' })),
  );
  const zones = usePlayground(({ view }) => view.zones);
  const servers = usePlayground(({ view }) => view.run.servers);
  const producer = usePlayground(({ view }) => writerOf(view, partition?.topic)?.host);
  const consumer = usePlayground(({ view }) => readerOf(view, partition?.key ?? '')?.host);
  const hasSeveralConsumers = usePlayground(({ view }) => view.consumers.length > 1);
  const otherProducerCount = usePlayground(({ view }) => Math.max(0, view.producers.length - 1));
  const leader = usePlayground(({ view }) =>
    partition === null ? null : (shownLeaderOf(view, partition)?.host ?? null),
  );
  const hasPosts = usePlayground((state) => {
    if (form === 'small' || !isTaught(state, 'committedRecord')) return false;
    const broker = brokerByHost(state.view, leader ?? '');
    return broker !== null && !isDown(broker) && replicaOn(broker, partition?.key ?? '')?.role === 'leader';
  });
  const slowest = usePlayground(({ view }) => (partition === null ? undefined : slowestFollower(view, partition)));
  const omitted = usePlayground(
    useShallow((state) =>
      isFigure(state)
        ? { producer: !hasProducer, consumer: !hasConsumer, strip: state.uiState.revealed?.controlPlane === false }
        : undefined,
    ),
  );
  const replicas = partition?.replicas;
  return useMemo(() => {
    if (size === null) return null;
    const ordered = betweenClients(zones, { producer, consumer });
    const brokers = byZone(all, ordered).map(({ host, brokerId }) => ({
      host,
      hasReplica: replicas?.includes(brokerId) === true,
    }));
    const hosts = servers.map(({ host }) => host);
    const columns = form === 'narrow' || form === 'small' ? null : zoneColumnsOf(ordered, brokers, hosts);
    const hosting = brokers.filter(({ hasReplica }) => hasReplica);
    const shown =
      omitted === undefined && brokers.length <= (form === 'small' ? MAX_SMALL_BROKERS : MAX_BROKERS)
        ? brokers
        : (hosting.length > 0 ? hosting : brokers).slice(0, MAX_BROKERS);
    const detailRows = Number(details.offsets) + Number(details.epochs);
    const input = { ...size, form, leader, hasPosts, detailRows, hasUnflushedCount: details.disk, hasSeveralConsumers };
    const layout = layoutSimple(
      columns === null
        ? { ...input, brokers: shown, omitted, otherProducerCount }
        : { ...input, brokers: columns.slots, zoneRows: columns.rowCount },
    );
    return { layout, rows: followerRows(layout, slowest), columns, details, hasProducer, hasConsumer };
  }, [
    size,
    form,
    all,
    zones,
    servers,
    replicas,
    leader,
    hasPosts,
    slowest,
    details,
    omitted,
    producer,
    consumer,
    hasSeveralConsumers,
    otherProducerCount,
    hasProducer,
    hasConsumer,
  ]);
}

/** Returns a follower with a lasting reason to be slow. The lowest log end offset would change with every record. */
function slowestFollower({ brokers, links }: View, { replicas, leader, isr }: PartitionView): string | undefined {
  const followers = brokers.filter(({ brokerId }) => brokerId !== leader && replicas.includes(brokerId));
  return (
    followers.find(({ host }) => links.some(({ a, b }) => a === host || b === host)) ??
    followers.find(({ brokerId, process }) => !isr.includes(brokerId) || !isServing(process))
  )?.host;
}
