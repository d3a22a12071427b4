import type { BrokerId } from '../../engine/kernel/units.ts';
import type { BrokerView, PartitionView, ReplicaView, View } from '../view.ts';
import { aliveBrokers } from './alive-brokers.ts';
import { committedOffsetOf, highWatermarkOf } from '../committed.ts';
import { diagnosisOf } from '../diagnosis/diagnose.ts';

/** The predicted outcomes of a preferred and an unclean election in the current state. */
export interface ElectionPreview {
  readonly preferred: { readonly brokerId: BrokerId; readonly outcome: 'leads' | 'free' | 'refused' | 'emptyDisk' };
  readonly unclean: UncleanPreview;
}

export type UncleanPreview =
  /** The leader is alive, so Kafka holds no election. */
  | { readonly outcome: 'notNeeded'; readonly brokerId: BrokerId }
  /** A live ISR member becomes leader, and no records are lost. */
  | { readonly outcome: 'inSync'; readonly brokerId: BrokerId }
  | { readonly outcome: 'nobody' }
  /** `lostCount` is the number of committed records that the broker lacks. */
  | { readonly outcome: 'unclean'; readonly brokerId: BrokerId; readonly lostCount: number };

/**
 * Predicts elections with the controller's rules: the first live in-sync replica wins, or else the first live replica.
 */
export function previewElections(view: View, partition: PartitionView): ElectionPreview {
  const { brokers } = view;
  const alive = aliveBrokers(view);
  const isAlive = (id: BrokerId): boolean => alive.includes(id) && replicaOn(brokers, id, partition)?.role !== 'failed';
  const diagnosis = diagnosisOf(partition, view);
  const [empty] =
    diagnosis.kind === 'unavailable' && diagnosis.awaits === 'preferredElection' ? diagnosis.candidates : [];
  if (empty !== undefined)
    return {
      preferred: { brokerId: empty, outcome: 'emptyDisk' },
      unclean: { outcome: 'unclean', brokerId: empty, lostCount: highWatermarkOf(view, partition.key) },
    };
  const first = partition.replicas[0] ?? -1;
  const leader = partition.leader ?? -1;
  const preferred = leader === first ? 'leads' : partition.isr.includes(first) && isAlive(first) ? 'free' : 'refused';
  return {
    preferred: { brokerId: first, outcome: preferred },
    unclean: previewUncleanElection(view, partition, isAlive),
  };
}

function previewUncleanElection(
  view: View,
  partition: PartitionView,
  isAlive: (id: BrokerId) => boolean,
): UncleanPreview {
  const { leader, replicas, isr } = partition;
  if (leader !== null && leader >= 0 && isAlive(leader)) return { outcome: 'notNeeded', brokerId: leader };
  const alive = replicas.filter(isAlive);
  const inSync = alive.find((id) => isr.includes(id));
  if (inSync !== undefined) return { outcome: 'inSync', brokerId: inSync };
  const [next] = alive;
  if (next === undefined) return { outcome: 'nobody' };
  const own = replicaOn(view.brokers, next, partition);
  return {
    outcome: 'unclean',
    brokerId: next,
    lostCount: Math.max(0, highWatermarkOf(view, partition.key) - (own === null ? 0 : committedOffsetOf(own))),
  };
}

function replicaOn(brokers: readonly BrokerView[], id: BrokerId, partition: PartitionView): ReplicaView | null {
  return (
    brokers.find((broker) => broker.brokerId === id)?.replicas.find((replica) => replica.key === partition.key) ?? null
  );
}
