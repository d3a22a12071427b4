import { lastCaughtUpMs } from '../../engine/broker/partition/follower-replica.ts';
import { mapGet } from '../../engine/kernel/persistent-map.ts';
import type { BrokerId, EpochMs } from '../../engine/kernel/units.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import { runningBrokers } from '../leaders.ts';
import type { PartitionView } from '../view.ts';
import { lastCommitOn, lastFetch, lastLeaderOrIsrEvent, replicaOn } from './evidence.ts';
import { factStep, hostOfBroker, findLastEvent, type ExplanationContext } from './explanation-context.ts';
import { epochSteps, fencingSteps, leaderlessSteps, quorumSteps, uninformedLeaderSteps } from './leader-rules.ts';
import { downtimeCause, unreachabilityCause } from './unreachability.ts';
import { brokerConfig, unreachabilityChain, causalChainOf } from './causal-chain.ts';
import { highWatermarkFacts } from './high-watermark-facts.ts';
import type { Explanation, HighWatermarkFact, WhyFact, WhyStep, WhySubject } from './why-view.ts';
import { instantOfDate } from '../clock.ts';

const US_PER_MS = 1000;

/** Explains why a replica is in or out of the ISR. */
export function explainReplica(context: ExplanationContext, partition: PartitionView, brokerId: BrokerId): Explanation {
  const { key, isr, leader } = partition;
  const subject: WhySubject = { type: isr.includes(brokerId) ? 'inIsr' : 'outOfIsr', key, brokerId };
  if (subject.type === 'outOfIsr') return { subject, steps: outOfSyncSteps(context, partition, brokerId) };
  const host = hostOfBroker(context, brokerId);
  if (brokerId === leader) {
    if (lastLeaderAndIsr(context, partition)?.leader !== brokerId)
      return { subject, steps: uninformedLeaderSteps(context, partition) };
    const leads = factStep(
      context,
      { type: 'isLeader', brokerId },
      { host, key, by: lastLeaderOrIsrEvent(context, partition) },
    );
    return { subject, steps: [leads, ...epochSteps(context, partition)] };
  }
  return { subject, steps: inSyncSteps(context, partition, brokerId) };
}

/**
 * Explains ISR membership: the replica is caught up, is within its allowed lag, or has no leader that could remove it.
 */
function inSyncSteps(context: ExplanationContext, partition: PartitionView, brokerId: BrokerId): readonly WhyStep[] {
  const { key, leader } = partition;
  const host = hostOfBroker(context, brokerId);
  const replica = replicaOn(context, leader, key);
  const known = replica?.followers.find((row) => row.brokerId === brokerId)?.logEndOffset ?? null;
  const leaderRuns =
    downtimeCause(context.notableEvents, hostOfBroker(context, leader ?? -1) ?? '', context.world.nowUs) === null;
  if (leader !== null && leader >= 0 && leaderRuns && replica?.role !== 'leader')
    return uninformedLeaderSteps(context, partition);
  if (leader === null || leader < 0 || replica?.role !== 'leader')
    return [
      factStep(
        context,
        { type: 'isrUnchanged', leader: leader ?? -1 },
        { host, key, by: lastLeaderOrIsrEvent(context, partition) },
      ),
      ...leaderlessSteps(context, partition),
    ];
  const behind = highWatermarkFacts(context.view, partition).find(
    (fact) => 'brokerId' in fact && fact.brokerId === brokerId,
  );
  const silence =
    host === null ? [] : unreachabilityChain(context, host, context.world.nowUs, [hostOfBroker(context, leader)]);
  // The ISR cannot shrink while the control plane has no quorum.
  const undecided = silence.length === 0 ? [] : (quorumSteps(context) ?? []);
  const joined = isrChange(
    context,
    partition,
    (before, after) => !before.includes(brokerId) && after.includes(brokerId),
  );
  const chain = silence.length > 0 || joined === null ? undecided : causalChainOf(context, joined);
  if (behind !== undefined && 'brokerId' in behind) return [...followerBehind(context, partition, behind), ...chain];
  const by = lastFetch(context, partition, brokerId);
  const caughtUp = factStep(context, { type: 'caughtUp', brokerId, offset: known ?? 0 }, { host, key, by });
  return [caughtUp, ...allowedLagSteps(context, partition, brokerId), ...silence, ...chain];
}

function outOfSyncSteps(context: ExplanationContext, partition: PartitionView, brokerId: BrokerId): readonly WhyStep[] {
  if (partition.leader === null) return leaderlessSteps(context, partition);
  const host = hostOfBroker(context, brokerId);
  const runs = host !== null && unreachabilityCause(context.notableEvents, host, context.world.nowUs) === null;
  const now = runs ? rejoinSteps(context, partition, brokerId) : [];
  // ZooKeeper commits a change before the controller gets the response and emits its event.
  const commit =
    lastLeaderAndIsr(context, partition)?.isr.includes(brokerId) === true ? lastCommitOn(context, partition) : null;
  if (commit !== null) {
    const causes = causalChainOf(context, commit).slice(1);
    return [...now, ...(causes.length > 0 ? causes : unreachabilityChain(context, host ?? '', context.world.nowUs))];
  }
  const change = isrChange(
    context,
    partition,
    (before, after) => before.includes(brokerId) && !after.includes(brokerId),
  );
  // For a replica that was never in the ISR, explain what prevents it from fetching.
  return [
    ...now,
    ...(change === null
      ? unreachabilityChain(context, host ?? '', context.world.nowUs)
      : causalChainOf(context, change)),
  ];
}

/** Returns the leader and ISR from the controller's latest event for the partition. */
function lastLeaderAndIsr(
  context: ExplanationContext,
  partition: PartitionView,
): { readonly leader: BrokerId; readonly isr: readonly BrokerId[] } | null {
  const event = lastLeaderOrIsrEvent(context, partition)?.event;
  return event?.type === 'IsrChanged' || event?.type === 'LeaderElected' ? event : null;
}

/** Explains a lagging in-sync replica: its fetch offset, how long it may lag, and why it is not fetching. */
export function followerBehind(
  context: ExplanationContext,
  partition: PartitionView,
  fact: Extract<HighWatermarkFact, { readonly brokerId: BrokerId }>,
): readonly WhyStep[] {
  const { key, leader } = partition;
  const host = hostOfBroker(context, fact.brokerId);
  const leaderHost = hostOfBroker(context, leader ?? -1);
  if (host === null || leaderHost === null) return [];
  const step = factStep(context, fact, {
    host,
    key,
    by: lastFetch(context, partition, fact.brokerId) ?? lastLeaderOrIsrEvent(context, partition),
  });
  // For a running follower, link to its in-flight Fetch request or response.
  const message = context.view.messages.find(
    ({ api, from, to, held }) =>
      api === 'Fetch' && !held && ((from === host && to === leaderHost) || (from === leaderHost && to === host)),
  );
  const silence = unreachabilityChain(context, host, context.world.nowUs, [leaderHost]);
  return [
    silence.length > 0 || message === undefined ? step : { ...step, message },
    ...allowedLagSteps(context, partition, fact.brokerId),
    ...silence,
  ];
}

/** Reports how long a follower may lag, including the deadline if the follower is unreachable. */
function allowedLagSteps(
  context: ExplanationContext,
  partition: PartitionView,
  brokerId: BrokerId,
): readonly WhyStep[] {
  const { key, leader } = partition;
  const { world, notableEvents: entry } = context;
  const caughtUpMs = caughtUpAt(context, partition, brokerId);
  const maxLagMs = leader === null ? undefined : brokerConfig(context, leader)?.replicaLagTimeMaxMs;
  const host = hostOfBroker(context, brokerId);
  if (caughtUpMs === null || maxLagMs === undefined || host === null) return [];
  if (replicaOn(context, leader, key)?.isr.includes(brokerId) !== true) return [];
  const untilUs = Math.max(0, instantOfDate(world, caughtUpMs)) + maxLagMs * US_PER_MS;
  const isSilent = unreachabilityCause(entry, host, world.nowUs, [hostOfBroker(context, leader ?? -1)]) !== null;
  const fenced = fencingSteps(context, brokerId, key, untilUs);
  if (fenced.length > 0) return fenced;
  const fact: WhyFact = isSilent
    ? { type: 'mayLag', brokerId, maxLagMs, untilUs, isOver: untilUs <= world.nowUs }
    : { type: 'lagLimit', maxLagMs };
  return [factStep(context, fact, { host, key, by: lastFetch(context, partition, brokerId) })];
}

/** Returns when the leader last saw the follower caught up, or null if the leader does not track it. */
function caughtUpAt({ world }: ExplanationContext, { key, leader }: PartitionView, brokerId: BrokerId): EpochMs | null {
  const broker = runningBrokers(world).find(({ identity }) => identity.brokerId === leader);
  const role = broker === undefined ? undefined : mapGet(broker.partitions, key)?.role;
  const follower = role?.kind === 'leader' ? role.followers.find((one) => one.brokerId === brokerId) : undefined;
  return broker === undefined || follower === undefined ? null : lastCaughtUpMs(follower, broker.fetchSessions);
}

/** Explains each replica outside the ISR: why it is unreachable, or how far it has caught up. */
export function outOfSyncReplicaSteps(context: ExplanationContext, partition: PartitionView): readonly WhyStep[] {
  return partition.replicas.flatMap((brokerId) => {
    const host = hostOfBroker(context, brokerId);
    if (host === null || partition.isr.includes(brokerId)) return [];
    const silence = unreachabilityChain(context, host, context.world.nowUs);
    return silence.length > 0 ? silence : rejoinSteps(context, partition, brokerId);
  });
}

/** Explains a running replica outside the ISR: it is starting, catching up, or waiting for the ISR expansion. */
function rejoinSteps(context: ExplanationContext, partition: PartitionView, brokerId: BrokerId): readonly WhyStep[] {
  const { key, leader, leaderEpoch } = partition;
  const host = hostOfBroker(context, brokerId);
  const replica = replicaOn(context, leader, key);
  if (replica === null || leader === null || leader < 0) return [];
  const isStarting = context.view.brokers.find((broker) => broker.brokerId === brokerId)?.process === 'starting';
  if (isStarting) {
    const by = findLastEvent(context.notableEvents, 'ProcessStarting', (_, record) => record.host === host);
    return [factStep(context, { type: 'starts', brokerId }, { host, key, by })];
  }
  const offset = replica.followers.find((row) => row.brokerId === brokerId)?.logEndOffset ?? null;
  const { highWatermark } = replica;
  const fact: WhyFact =
    offset === null
      ? { type: 'notFetched', brokerId, leader, leaderEpoch }
      : offset < highWatermark
        ? { type: 'needsHighWatermark', brokerId, offset, highWatermark }
        : { type: 'isrExpansionRequested', brokerId, leader };
  return [factStep(context, fact, { host, key, by: lastFetch(context, partition, brokerId) })];
}

/** Returns the latest ISR change, with or without an election, that matches the predicate. */
function isrChange(
  { notableEvents: entry }: ExplanationContext,
  { topic, partition }: PartitionView,
  did: (before: readonly BrokerId[], after: readonly BrokerId[]) => boolean,
): TraceRecord | null {
  let after: { readonly isr: readonly BrokerId[]; readonly record: TraceRecord } | null = null;
  for (let i = entry.length - 1; i >= 0; i--) {
    const record = entry[i] as TraceRecord;
    const { event } = record;
    if (
      (event.type !== 'IsrChanged' && event.type !== 'LeaderElected') ||
      event.topic !== topic ||
      event.partition !== partition
    )
      continue;
    if (after !== null && did(event.isr, after.isr)) return after.record;
    after = { isr: event.isr, record };
  }
  return null;
}
