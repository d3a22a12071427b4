import { lastCaughtUpMs } from '../../engine/broker/partition/follower-replica.ts';
import { mapGet } from '../../engine/kernel/persistent-map.ts';
import type { BrokerId, EpochMs } from '../../engine/kernel/units.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import { runningBrokers } from '../leaders.ts';
import type { PartitionView } from '../view.ts';
import { lastCommitOn, lastFetch, lastWordOn, replicaOn } from './evidence.ts';
import { factStep, hostOfBroker, lastTold, type Inquiry } from './inquiry.ts';
import { epochSteps, leaderless, quorumSteps, unheard } from './leader-rules.ts';
import { downBy, silencedBy } from './silence.ts';
import { brokerConfig, silenceStory, storyOf } from './story.ts';
import { waterFacts } from './water-facts.ts';
import type { Explained, WaterFact, WhyFact, WhyStep, WhySubject } from './why-view.ts';

const US_PER_MS = 1000;

/** Explains why a replica is in or out of the ISR. */
export function explainReplica(inquiry: Inquiry, partition: PartitionView, brokerId: BrokerId): Explained {
  const { key, isr, leader } = partition;
  const subject: WhySubject = { type: isr.includes(brokerId) ? 'inIsr' : 'outOfIsr', key, brokerId };
  if (subject.type === 'outOfIsr') return { subject, steps: outside(inquiry, partition, brokerId) };
  const host = hostOfBroker(inquiry, brokerId);
  if (brokerId === leader) {
    if (lastWord(inquiry, partition)?.leader !== brokerId) return { subject, steps: unheard(inquiry, partition) };
    const leads = factStep(inquiry, { type: 'isLeader', brokerId }, { host, key, by: lastWordOn(inquiry, partition) });
    return { subject, steps: [leads, ...epochSteps(inquiry, partition)] };
  }
  return { subject, steps: inside(inquiry, partition, brokerId) };
}

/**
 * Explains ISR membership: the replica is caught up, is within its allowed lag, or has no leader that could remove it.
 */
function inside(inquiry: Inquiry, partition: PartitionView, brokerId: BrokerId): readonly WhyStep[] {
  const { key, leader } = partition;
  const host = hostOfBroker(inquiry, brokerId);
  const replica = replicaOn(inquiry, leader, key);
  const known = replica?.followers.find((row) => row.brokerId === brokerId)?.logEndOffset ?? null;
  const leaderRuns = downBy(inquiry.told, hostOfBroker(inquiry, leader ?? -1) ?? '', inquiry.world.nowUs) === null;
  if (leader !== null && leader >= 0 && leaderRuns && replica?.role !== 'leader') return unheard(inquiry, partition);
  if (leader === null || leader < 0 || replica?.role !== 'leader')
    return [
      factStep(inquiry, { type: 'isrStands', leader: leader ?? -1 }, { host, key, by: lastWordOn(inquiry, partition) }),
      ...leaderless(inquiry, partition),
    ];
  const behind = waterFacts(inquiry.view, partition).find((fact) => 'brokerId' in fact && fact.brokerId === brokerId);
  const silence =
    host === null ? [] : silenceStory(inquiry, host, inquiry.world.nowUs, [hostOfBroker(inquiry, leader)]);
  // The ISR cannot shrink while ZooKeeper has no quorum.
  const undecided = silence.length === 0 ? [] : (quorumSteps(inquiry) ?? []);
  const joined = isrChange(
    inquiry,
    partition,
    (before, after) => !before.includes(brokerId) && after.includes(brokerId),
  );
  const story = silence.length > 0 || joined === null ? undecided : storyOf(inquiry, joined);
  if (behind !== undefined && 'brokerId' in behind) return [...followerBehind(inquiry, partition, behind), ...story];
  const by = lastFetch(inquiry, partition, brokerId);
  const caughtUp = factStep(inquiry, { type: 'caughtUp', brokerId, offset: known ?? 0 }, { host, key, by });
  return [caughtUp, ...patience(inquiry, partition, brokerId), ...silence, ...story];
}

function outside(inquiry: Inquiry, partition: PartitionView, brokerId: BrokerId): readonly WhyStep[] {
  if (partition.leader === null) return leaderless(inquiry, partition);
  const host = hostOfBroker(inquiry, brokerId);
  const runs = host !== null && silencedBy(inquiry.told, host, inquiry.world.nowUs) === null;
  const now = runs ? comesBack(inquiry, partition, brokerId) : [];
  // ZooKeeper commits a change before the controller gets the response and emits its event.
  const commit =
    lastWord(inquiry, partition)?.isr.includes(brokerId) === true ? lastCommitOn(inquiry, partition) : null;
  if (commit !== null) return [...now, ...storyOf(inquiry, commit).slice(1)];
  const change = isrChange(
    inquiry,
    partition,
    (before, after) => before.includes(brokerId) && !after.includes(brokerId),
  );
  // For a replica that was never in the ISR, explain what prevents it from fetching.
  return [
    ...now,
    ...(change === null ? silenceStory(inquiry, host ?? '', inquiry.world.nowUs) : storyOf(inquiry, change)),
  ];
}

/** Returns the leader and ISR from the controller's latest event for the partition. */
function lastWord(
  inquiry: Inquiry,
  partition: PartitionView,
): { readonly leader: BrokerId; readonly isr: readonly BrokerId[] } | null {
  const event = lastWordOn(inquiry, partition)?.event;
  return event?.type === 'IsrChanged' || event?.type === 'LeaderElected' ? event : null;
}

/** Explains a lagging in-sync replica: its fetch offset, how long it may lag, and why it is not fetching. */
export function followerBehind(
  inquiry: Inquiry,
  partition: PartitionView,
  fact: Extract<WaterFact, { readonly brokerId: BrokerId }>,
): readonly WhyStep[] {
  const { key, leader } = partition;
  const host = hostOfBroker(inquiry, fact.brokerId);
  const leaderHost = hostOfBroker(inquiry, leader ?? -1);
  if (host === null || leaderHost === null) return [];
  const step = factStep(inquiry, fact, {
    host,
    key,
    by: lastFetch(inquiry, partition, fact.brokerId) ?? lastWordOn(inquiry, partition),
  });
  // For a running follower, link to its in-flight Fetch request or response.
  const message = inquiry.view.messages.find(
    ({ api, from, to, held }) =>
      api === 'Fetch' && !held && ((from === host && to === leaderHost) || (from === leaderHost && to === host)),
  );
  const silence = silenceStory(inquiry, host, inquiry.world.nowUs, [leaderHost]);
  return [
    silence.length > 0 || message === undefined ? step : { ...step, message },
    ...patience(inquiry, partition, fact.brokerId),
    ...silence,
  ];
}

/** Reports how long a follower may lag, including the deadline if the follower is unreachable. */
function patience(inquiry: Inquiry, partition: PartitionView, brokerId: BrokerId): readonly WhyStep[] {
  const { key, leader } = partition;
  const { world, told } = inquiry;
  const caughtUpMs = caughtUpAt(inquiry, partition, brokerId);
  const maxLagMs = leader === null ? undefined : brokerConfig(inquiry, leader)?.replicaLagTimeMaxMs;
  const host = hostOfBroker(inquiry, brokerId);
  if (caughtUpMs === null || maxLagMs === undefined || host === null) return [];
  if (replicaOn(inquiry, leader, key)?.isr.includes(brokerId) !== true) return [];
  const untilUs = (Math.max(0, caughtUpMs - world.scenario.cluster.epochMs) + maxLagMs) * US_PER_MS;
  const isSilent = silencedBy(told, host, world.nowUs, [hostOfBroker(inquiry, leader ?? -1)]) !== null;
  const fact: WhyFact = isSilent
    ? { type: 'mayLag', brokerId, maxLagMs, untilUs, isOver: untilUs <= world.nowUs }
    : { type: 'staysWhile', maxLagMs };
  return [factStep(inquiry, fact, { host, key, by: lastFetch(inquiry, partition, brokerId) })];
}

/** Returns when the leader last saw the follower caught up, or null if the leader does not track it. */
function caughtUpAt({ world }: Inquiry, { key, leader }: PartitionView, brokerId: BrokerId): EpochMs | null {
  const broker = runningBrokers(world).find(({ identity }) => identity.brokerId === leader);
  const role = broker === undefined ? undefined : mapGet(broker.partitions, key)?.role;
  const follower = role?.kind === 'leader' ? role.followers.find((one) => one.brokerId === brokerId) : undefined;
  return broker === undefined || follower === undefined ? null : lastCaughtUpMs(follower, broker.fetchSessions);
}

/** Explains each replica outside the ISR: why it is unreachable, or how far it has caught up. */
export function outsiders(inquiry: Inquiry, partition: PartitionView): readonly WhyStep[] {
  return partition.replicas.flatMap((brokerId) => {
    const host = hostOfBroker(inquiry, brokerId);
    if (host === null || partition.isr.includes(brokerId)) return [];
    const silence = silenceStory(inquiry, host, inquiry.world.nowUs);
    return silence.length > 0 ? silence : comesBack(inquiry, partition, brokerId);
  });
}

/** Explains a running replica outside the ISR: it is starting, catching up, or waiting for the ISR expansion. */
function comesBack(inquiry: Inquiry, partition: PartitionView, brokerId: BrokerId): readonly WhyStep[] {
  const { key, leader, leaderEpoch } = partition;
  const host = hostOfBroker(inquiry, brokerId);
  const replica = replicaOn(inquiry, leader, key);
  if (replica === null || leader === null || leader < 0) return [];
  const isStarting = inquiry.view.brokers.find((broker) => broker.brokerId === brokerId)?.process === 'starting';
  if (isStarting) {
    const by = lastTold(inquiry.told, 'ProcessStarting', (_, record) => record.host === host);
    return [factStep(inquiry, { type: 'starts', brokerId }, { host, key, by })];
  }
  const offset = replica.followers.find((row) => row.brokerId === brokerId)?.logEndOffset ?? null;
  const { highWatermark } = replica;
  const fact: WhyFact =
    offset === null
      ? { type: 'notFetched', brokerId, leader, leaderEpoch }
      : offset < highWatermark
        ? { type: 'needsHighWatermark', brokerId, offset, highWatermark }
        : { type: 'askedIn', brokerId, leader };
  return [factStep(inquiry, fact, { host, key, by: lastFetch(inquiry, partition, brokerId) })];
}

/** Returns the latest ISR change, with or without an election, that matches the predicate. */
function isrChange(
  { told }: Inquiry,
  { topic, partition }: PartitionView,
  did: (before: readonly BrokerId[], after: readonly BrokerId[]) => boolean,
): TraceRecord | null {
  let after: { readonly isr: readonly BrokerId[]; readonly record: TraceRecord } | null = null;
  for (let i = told.length - 1; i >= 0; i--) {
    const record = told[i] as TraceRecord;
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
