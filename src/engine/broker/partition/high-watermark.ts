import type { BrokerId, Offset } from '../../kernel/units.ts';
import { updateHighWatermark } from '../../log/log-state.ts';
import type { Features } from '../../protocol/features.ts';
import type { BrokerScope } from '../contract/contract.ts';
import type { FetchSessionCache } from '../fetch-sessions/session-cache.ts';
import { type MetadataCache, isIsrEligible } from '../metadata/metadata-cache.ts';
import { isCaughtUp } from './follower-replica.ts';
import { isUnderMinIsr, maximalIsr, withLog, type LeaderRole, type Partition } from './partition.ts';

/** The broker state that the replication rules need. */
export interface ReplicationContext {
  readonly brokerId: BrokerId;
  readonly metadata: MetadataCache;
  readonly replicaLagTimeMaxMs: number;
  readonly sessions: FetchSessionCache;
  readonly features: Features;
}

/**
 * Raises a leader's high watermark to the lowest log end offset of itself, the maximal ISR and the live caught-up
 * replicas that may join it (Partition.maybeIncrementLeaderHW). Since 3.7 it does not advance below the effective min
 * ISR. Returns the same object if nothing changes.
 */
export function maybeIncrementLeaderHighWatermark(
  partition: Partition,
  replication: ReplicationContext,
  scope: BrokerScope,
): Partition {
  const { role, log } = partition;
  if (
    role.kind !== 'leader' ||
    (replication.features.holdsBelowMinIsr && isUnderMinIsr(partition, role, replication.features))
  )
    return partition;
  const target = minReplicatedOffset(role, partition.log.logEndOffset, replication, scope);
  return target <= log.highWatermark ? partition : moveHighWatermark(partition, target, replication.brokerId, scope);
}

function minReplicatedOffset(
  role: LeaderRole,
  leaderEndOffset: Offset,
  replication: ReplicationContext,
  scope: BrokerScope,
): Offset {
  const at = {
    leaderEndOffset,
    nowMs: scope.context.nowMs,
    maxLagMs: replication.replicaLagTimeMaxMs,
    sessions: replication.sessions,
  };
  const isr = maximalIsr(role);
  let min = leaderEndOffset;
  for (const follower of role.followers) {
    if (follower.logEndOffset >= min) continue;
    const counts =
      isr.includes(follower.brokerId) || (isCaughtUp(follower, at) && isIsrEligible(replication.metadata, follower));
    if (counts) min = follower.logEndOffset;
  }
  return min;
}

/**
 * Sets the high watermark within the log's bounds. A follower's may decrease, which is not traced. Returns the same
 * object if nothing changes.
 */
export function moveHighWatermark(
  partition: Partition,
  target: Offset,
  brokerId: BrokerId,
  scope: BrokerScope,
): Partition {
  const previous = partition.log.highWatermark;
  const log = updateHighWatermark(partition.log, target);
  if (log === partition.log) return partition;
  if (log.highWatermark > previous) {
    const role = partition.role.kind === 'leader' ? 'leader' : 'follower';
    const { leaderEpoch } = partition;
    scope.effects.push({
      type: 'trace',
      event: {
        type: 'HighWatermarkAdvanced',
        brokerId,
        topic: partition.topic,
        partition: partition.partition,
        role,
        leaderEpoch,
        highWatermark: log.highWatermark,
        previous,
      },
    });
  }
  return withLog(partition, log);
}
