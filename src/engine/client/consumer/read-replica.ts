import { assignFields } from '../../kernel/mutable.ts';
import { mapGet } from '../../kernel/persistent-map.ts';
import { msToUs } from '../../kernel/units.ts';
import type { NodeAddress } from '../../network-client/contract.ts';
import type { ErrorName } from '../../protocol/errors.ts';
import type { FetchResponsePartitionData } from '../../protocol/generated/fetch-response.ts';
import { leaderOf, replicaIfOnline, requestUpdate } from '../shared/metadata.ts';
import type { ClientTrace } from '../trace.ts';
import { copyConsumed, NO_PREFERRED_REPLICA, type ConsumedPartition, type Work } from './state/consumer-state.ts';
import { putPartition } from './state/put-partition.ts';

/** The reason for switching between the leader and a preferred read replica (KIP-392). */
type Reason = Extract<ClientTrace, { type: 'ReadReplicaChanged' }>['reason'];

/** Returns the broker to fetch from, or null while no leader is known (AbstractFetch.selectReadReplica). */
export function selectReadReplica(work: Work, part: ConsumedPartition): NodeAddress | null {
  const { metadata } = work.state;
  const leader = leaderOf(metadata, part.topic, part.partition);
  if (leader === null || part.preferredReadReplica === NO_PREFERRED_REPLICA) return leader;
  const isExpired = work.scope.context.nowUs > part.preferredUntilUs;
  const closest = isExpired ? null : replicaIfOnline(metadata, part, part.preferredReadReplica);
  if (closest !== null) return closest;
  if (!isExpired) work.state.metadata = requestUpdate(metadata);
  leaveReadReplica(work, part, isExpired ? 'expired' : 'unavailable');
  return leader;
}

/** Switches to the replica that the leader recommended, until `metadata.max.age.ms` passes or that replica fails. */
export function switchReadReplica(work: Work, part: ConsumedPartition, data: FetchResponsePartitionData): void {
  const { preferredReadReplica } = data;
  const preferredUntilUs = work.scope.context.nowUs + msToUs(work.state.metadata.config.maxAgeMs);
  const lease = preferredReadReplica === part.preferredReadReplica ? {} : { preferredReadReplica, preferredUntilUs };
  putPartition(
    work,
    assignFields(copyConsumed(part), {
      highWatermark: data.highWatermark,
      logStartOffset: data.logStartOffset,
      ...lease,
    }),
  );
  trace(work, part, preferredReadReplica, 'closest');
}

/** Switches back to fetching from the leader (SubscriptionState.clearPreferredReadReplica). */
export function returnToLeader(work: Work, key: string, why: ErrorName | 'disconnected'): void {
  const part = mapGet(work.state.partitions, key);
  if (part === undefined || part.preferredReadReplica === NO_PREFERRED_REPLICA) return;
  leaveReadReplica(work, part, why === 'OFFSET_OUT_OF_RANGE' ? 'offsetOutOfRange' : 'unavailable');
}

function leaveReadReplica(work: Work, part: ConsumedPartition, reason: Reason): void {
  putPartition(work, assignFields(copyConsumed(part), { preferredReadReplica: NO_PREFERRED_REPLICA }));
  trace(work, part, leaderOf(work.state.metadata, part.topic, part.partition)?.nodeId ?? NO_PREFERRED_REPLICA, reason);
}

function trace(work: Work, part: ConsumedPartition, replica: number, reason: Reason): void {
  const { topic, partition } = part;
  work.scope.effects.push({
    type: 'trace',
    event: { type: 'ReadReplicaChanged', client: work.state.config.clientId, topic, partition, replica, reason },
  });
}
