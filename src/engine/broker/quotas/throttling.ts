import { assignFields } from '../../kernel/mutable.ts';
import { MAX_LONG, type BrokerId, type EpochMs } from '../../kernel/units.ts';
import type { BrokerConfig } from '../contract/broker-config.ts';
import { copyBroker, type BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import type { Partition } from '../partition/partition.ts';
import { bytesPerSecond, idleRate, type ReplicationRates, type ThrottledSide } from '../state/replication-quota.ts';
import { NO_RATE, purgeSamples, recordBytes, type RateWindows, type SampledRate } from '../state/sampled-rate.ts';

export const NO_REPLICATION_RATES: ReplicationRates = { leader: NO_RATE, follower: NO_RATE };

/** Returns whether this side has a quota. Without one, no bytes are counted. */
export function hasQuota(state: BrokerState, side: ThrottledSide): boolean {
  return quotaOf(state.config, side) !== null;
}

/** Returns the quota in bytes per second, or null if it is unlimited. */
function quotaOf(config: BrokerConfig, side: ThrottledSide): number | null {
  const bytes = side === 'leader' ? config.leaderReplicationThrottledRate : config.followerReplicationThrottledRate;
  return bytes >= MAX_LONG ? null : bytes;
}

/**
 * Returns whether the topic lists this replica, as `*` or as `0:1` for partition 0 on broker 1. `Simplified:` the list
 * applies from topic creation; with ZooKeeper, Kafka reads it only on a config change and at startup.
 */
export function isThrottled({ log }: Partition, side: ThrottledSide, brokerId: BrokerId): boolean {
  const replicas =
    side === 'leader' ? log.config.leaderReplicationThrottledReplicas : log.config.followerReplicationThrottledReplicas;
  return replicas.length > 0 && (replicas[0] === '*' || replicas.includes(`${log.partition}:${brokerId}`));
}

function windowsOf(state: BrokerState, nowMs: EpochMs): RateWindows & { readonly nowMs: EpochMs } {
  return {
    sampleCount: state.config.replicationQuotaWindowNum,
    windowMs: state.config.replicationQuotaWindowSizeSeconds * 1000,
    nowMs,
  };
}

function isExceeded(state: BrokerState, side: ThrottledSide, nowMs: EpochMs): boolean {
  const quota = quotaOf(state.config, side);
  const at = windowsOf(state, nowMs);
  return quota !== null && bytesPerSecond(purgeSamples(state.replicationRates[side], at), at) > quota;
}

/**
 * Returns whether to withhold records from a follower (ReplicaManager.shouldLeaderThrottle). An in-sync follower is
 * never throttled, so that it stays in the ISR.
 */
export function shouldLeaderThrottle(
  state: BrokerState,
  partition: Partition,
  replicaId: BrokerId,
  nowMs: EpochMs,
): boolean {
  if (replicaId < 0 || quotaOf(state.config, 'leader') === null || partition.role.kind !== 'leader') return false;
  if (partition.role.committedIsr.includes(replicaId) || !isThrottled(partition, 'leader', state.identity.brokerId))
    return false;
  return isExceeded(state, 'leader', nowMs);
}

/**
 * Returns whether a follower should skip the partition in its next fetch (RemoteLeaderEndPoint.shouldFollowerThrottle).
 */
export function shouldFollowerThrottle(
  state: BrokerState,
  partition: Partition,
  lag: number | null,
  nowMs: EpochMs,
): boolean {
  if (quotaOf(state.config, 'follower') === null || (lag !== null && lag <= 0)) return false;
  return isThrottled(partition, 'follower', state.identity.brokerId) && isExceeded(state, 'follower', nowMs);
}

/** Resets obsolete samples before the quota is checked. */
export function purgeObsoleteSamples(state: BrokerState, side: ThrottledSide, scope: BrokerScope): BrokerState {
  if (!hasQuota(state, side)) return state;
  const known = state.replicationRates[side];
  const purged = purgeSamples(known, windowsOf(state, scope.context.nowMs));
  return purged === known
    ? state
    : assignFields(copyBroker(state), { replicationRates: withRate(state.replicationRates, side, purged) });
}

function withRate(rates: ReplicationRates, side: ThrottledSide, rate: SampledRate): ReplicationRates {
  return side === 'leader' ? { leader: rate, follower: rates.follower } : { leader: rates.leader, follower: rate };
}

/** Records the bytes sent to a follower or received from a leader, if this side has a quota. */
export function recordTransfer(
  state: BrokerState,
  side: ThrottledSide,
  bytes: number,
  scope: BrokerScope,
): BrokerState {
  if (!hasQuota(state, side)) return state;
  const at = windowsOf(state, scope.context.nowMs);
  const known = state.replicationRates[side];
  // Kafka's leader records every follower response, so it always has samples.
  const before = side === 'leader' && isStale(known, at) ? idleRate(at) : known;
  return assignFields(copyBroker(state), {
    replicationRates: withRate(state.replicationRates, side, recordBytes(before, bytes, at)),
  });
}

function isStale({ samples, current }: SampledRate, at: RateWindows & { readonly nowMs: EpochMs }): boolean {
  const last = samples[current];
  return last === undefined || at.nowMs - last.lastEventMs >= at.sampleCount * at.windowMs;
}
