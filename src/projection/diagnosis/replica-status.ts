import { isDown, isServing } from '../leading-replica.ts';
import { replicaOn } from '../lookup.ts';
import type { BrokerView, PartitionView, View } from '../view.ts';
import { diagnosisOf, obstacleToLeader } from './diagnose.ts';

/** A replica's role in its partition, and what it is doing. */
export interface ReplicaStatus {
  /** An `idleLeader` or `idleFollower` has its role in the metadata, but does not perform it. */
  readonly role:
    | 'leader'
    | 'idleLeader'
    | 'staleLeader'
    | 'inSync'
    | 'idleFollower'
    | 'outOfSync'
    | 'moving'
    | 'offline';
  readonly activity:
    | 'takesWrites'
    | 'belowMinIsr'
    | 'unavailable'
    | 'notNotified'
    | 'staleMetadata'
    | 'inSync'
    | 'outOfIsr'
    | 'noLeader'
    | 'linkCut'
    | 'coming'
    | 'going';
}

export function replicaStatusOf(partition: PartitionView, view: View, broker: BrokerView): ReplicaStatus {
  const { brokerId } = broker;
  const diagnosis = diagnosisOf(partition, view);
  if (partition.leader === brokerId)
    return diagnosis.kind === 'unavailable'
      ? { role: 'idleLeader', activity: diagnosis.cause === 'notNotified' ? 'notNotified' : 'unavailable' }
      : { role: 'leader', activity: diagnosis.acceptsWrites ? 'takesWrites' : 'belowMinIsr' };
  const ownRole = replicaOn(broker, partition.key)?.role;
  const isInIsr = partition.isr.includes(brokerId);
  if (isDown(broker) || ownRole === 'failed') return { role: 'offline', activity: 'unavailable' };
  if (ownRole === 'leader') return { role: 'staleLeader', activity: 'staleMetadata' };
  if (partition.removing.includes(brokerId)) return { role: 'moving', activity: 'going' };
  if (partition.leader === null || (partition.adding.includes(brokerId) && !isInIsr))
    return { role: 'moving', activity: 'coming' };
  if (!isInIsr) return { role: 'outOfSync', activity: 'outOfIsr' };
  if (!isServing(broker.process) || broker.recovering) return { role: 'idleFollower', activity: 'unavailable' };
  return { role: 'inSync', activity: obstacleToLeader(view, partition, broker.host) ?? 'inSync' };
}
