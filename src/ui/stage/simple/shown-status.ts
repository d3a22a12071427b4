import type { PlaygroundState } from '../../../app/store/playground-store.ts';
import { hasSlowNetwork, isSlow } from '../../../projection/configs/link-speed.ts';
import { replicaStatusOf, type ReplicaStatus } from '../../../projection/diagnosis/replica-status.ts';
import { brokerById } from '../../../projection/lookup.ts';
import type { BrokerView, PartitionView } from '../../../projection/view.ts';
import { isrDeadlineOf } from './IsrCountdown.tsx';
import { shownIsrOf } from './shown-leadership.ts';

export interface ShownStatus {
  readonly role: ReplicaStatus['role'];
  readonly activity: ReplicaStatus['activity'] | 'joiningIsr' | 'removalPending' | 'leavingIsr' | 'linkSlow';
}

/** Returns the status on a replica's card. Like the outline, it is in or out of the ISR only once the leader knows that. */
export function shownStatusOf(state: PlaygroundState, partition: PartitionView, broker: BrokerView): ShownStatus {
  const { view } = state;
  const status = replicaStatusOf(partition, view, broker);
  if (status.role !== 'inSync' && status.role !== 'outOfSync') return status;
  const isOutlined = shownIsrOf(view, partition).includes(broker.brokerId);
  if (status.role === 'outOfSync') return isOutlined ? { role: 'idleFollower', activity: 'leavingIsr' } : status;
  if (!isOutlined)
    return { role: 'idleFollower', activity: status.activity === 'inSync' ? 'joiningIsr' : status.activity };
  const deadline = isrDeadlineOf(state, partition.key, broker.brokerId);
  if (deadline?.timer === null) return { role: 'idleFollower', activity: 'removalPending' };
  const leader = brokerById(view, partition.leader)?.host ?? '';
  // A leader whose own network is slow says so itself.
  const hasSlowLink = isSlow(view, { from: broker.host, to: leader }) && !hasSlowNetwork(view, leader);
  return status.activity === 'inSync' && hasSlowLink ? { role: 'inSync', activity: 'linkSlow' } : status;
}
