import type { BrokerId } from '../../engine/kernel/units.ts';
import type { BrokerView, PartitionView, ReplicaView, View } from '../view.ts';
import { aliveBrokers } from './alive-brokers.ts';

/** What an election would come to as things stand, said before it is held. */
export interface ElectionOutlook {
  readonly preferred: { readonly brokerId: BrokerId; readonly outcome: 'leads' | 'free' | 'refused' };
  readonly unclean: UncleanOutlook;
}

export type UncleanOutlook =
  /** The leader is alive: Kafka holds no election. */
  | { readonly outcome: 'notNeeded'; readonly brokerId: BrokerId }
  /** A member of the ISR is alive and takes over; nothing is lost. */
  | { readonly outcome: 'inSync'; readonly brokerId: BrokerId }
  | { readonly outcome: 'nobody' }
  /** So many committed records at least the new leader lacks: a dead broker's disk knows its last checkpoint only. */
  | { readonly outcome: 'unclean'; readonly brokerId: BrokerId; readonly lostCount: number };

/** By the rules of the controller: the first replica that is alive and in sync leads, and only without one the first that is alive. */
export function electionOutlook(view: Pick<View, 'brokers' | 'truth'>, partition: PartitionView): ElectionOutlook {
  const { brokers } = view;
  const alive = aliveBrokers(view);
  const isAlive = (id: BrokerId): boolean => alive.includes(id) && replicaOn(brokers, id, partition)?.role !== 'failed';
  const first = partition.replicas[0] ?? -1;
  const leader = partition.leader ?? -1;
  const preferred = leader === first ? 'leads' : partition.isr.includes(first) && isAlive(first) ? 'free' : 'refused';
  return { preferred: { brokerId: first, outcome: preferred }, unclean: uncleanOutlook(brokers, partition, isAlive) };
}

function uncleanOutlook(
  brokers: readonly BrokerView[],
  partition: PartitionView,
  isAlive: (id: BrokerId) => boolean,
): UncleanOutlook {
  const { leader, replicas, isr } = partition;
  if (leader !== null && leader >= 0 && isAlive(leader)) return { outcome: 'notNeeded', brokerId: leader };
  const alive = replicas.filter(isAlive);
  const inSync = alive.find((id) => isr.includes(id));
  if (inSync !== undefined) return { outcome: 'inSync', brokerId: inSync };
  const [next] = alive;
  if (next === undefined) return { outcome: 'nobody' };
  // A log end in the ISR promises nothing while the ISR is too small; a high watermark, wherever it is still known, does.
  const committed = Math.max(0, ...replicas.flatMap((id) => replicaOn(brokers, id, partition)?.highWatermark ?? []));
  const own = replicaOn(brokers, next, partition);
  return {
    outcome: 'unclean',
    brokerId: next,
    lostCount: Math.max(0, committed - (own === null ? 0 : (own.divergedFrom ?? own.logEndOffset))),
  };
}

function replicaOn(brokers: readonly BrokerView[], id: BrokerId, partition: PartitionView): ReplicaView | null {
  return (
    brokers.find((broker) => broker.brokerId === id)?.replicas.find((replica) => replica.key === partition.key) ?? null
  );
}
