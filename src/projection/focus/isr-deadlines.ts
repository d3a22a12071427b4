import { REPLICA_MANAGER } from '../../engine/broker/contract/owners.ts';
import { lastCaughtUpMs } from '../../engine/broker/partition/follower-replica.ts';
import type { Partition } from '../../engine/broker/partition/partition.ts';
import { ISR_EXPIRATION, isrExpirationMs } from '../../engine/broker/tasks.ts';
import { mapGet } from '../../engine/kernel/persistent-map.ts';
import { US_PER_MS } from '../../engine/kernel/units.ts';
import { brokerInProcess } from '../../engine/machine/process-kinds.ts';
import type { Runner } from '../../engine/machine/runner.ts';
import type { World } from '../../engine/world/world-state.ts';
import { instantOfDate } from '../clock.ts';
import { unusualLinksOf } from '../links.ts';
import type { IsrDeadline } from './focus-view.ts';
import { brokerRunner } from './replica-log.ts';

/** A healthy follower is behind for a moment after each append, but never for this share of the limit. */
const LATE_SHARE = 0.75;

/**
 * Returns when a leader will ask to remove each follower that is not keeping up. That is the first of its periodic
 * checks at which the follower has been behind for longer than `replica.lag.time.max.ms` (ReplicaManager.maybeShrinkIsr).
 */
export function isrDeadlinesOf(world: World, partition: Partition | null): readonly IsrDeadline[] {
  if (partition?.role.kind !== 'leader') return [];
  const { followers, committedIsr, pendingIsr } = partition.role;
  const leader = world.runners.find(({ state }) => {
    const partitions = brokerInProcess(state.process.state)?.partitions;
    return partitions !== undefined && mapGet(partitions, partition.key) === partition;
  });
  const broker = brokerInProcess(leader?.state.process.state);
  const check = leader?.state.process.timers.find(
    ({ owner, name }) => owner === REPLICA_MANAGER && name === ISR_EXPIRATION,
  );
  if (leader === undefined || broker === null || check === undefined) return [];
  const maxLagUs = broker.config.replicaLagTimeMaxMs * US_PER_MS;
  const periodUs = isrExpirationMs(broker) * US_PER_MS;
  return followers.flatMap((follower): IsrDeadline[] => {
    const { brokerId, logEndOffset } = follower;
    if (pendingIsr?.change === 'shrink' && pendingIsr.replicas.includes(brokerId)) return [{ brokerId, timer: null }];
    if (!committedIsr.includes(brokerId) || logEndOffset === partition.log.logEndOffset) return [];
    const sinceUs = instantOfDate(world, lastCaughtUpMs(follower, broker.fetchSessions));
    const isLate = world.nowUs - sinceUs > LATE_SHARE * maxLagUs;
    // A Fetch shows that the follower was caught up at its previous Fetch, so the lag reaches two round trips.
    if (!isLate && 2 * roundTripUs(leader, brokerRunner(world, brokerId)) <= maxLagUs) return [];
    // The leader compares whole milliseconds.
    const skippedChecks = Math.max(0, Math.ceil((sinceUs + maxLagUs + US_PER_MS - check.atUs) / periodUs));
    const atUs = check.atUs + skippedChecks * periodUs;
    return [{ brokerId, timer: { atUs, timeoutMs: (atUs - sinceUs) / US_PER_MS } }];
  });
}

/** Returns the round trip between two machines if their link is faulty, and otherwise 0. */
function roundTripUs(a: Runner, b: Runner | undefined): number {
  const oneWayUs = (from: Runner, to: Runner): number => {
    const link = unusualLinksOf(from).find((one) => one.to === to.environment.spec.rank)?.link;
    return link?.cut === true ? Infinity : (link?.settings.latencyUs ?? 0);
  };
  return b === undefined ? 0 : oneWayUs(a, b) + oneWayUs(b, a);
}
