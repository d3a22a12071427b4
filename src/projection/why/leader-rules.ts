import type { PartitionView } from '../view.ts';
import { lastCommitOn, lastWordOn, lastWordToZooKeeper, replicaOn } from './evidence.ts';
import { eventStep, factStep, hostOfBroker, lastTold, type Inquiry } from './inquiry.ts';
import { downBy, silencedBy } from './silence.ts';
import { absenceStory, sessionTimeoutMs, silenceStory, storyOf } from './story.ts';
import { withoutLeader } from './water-facts.ts';
import type { Explained, WhyFact, WhyStep } from './why-view.ts';

/** Explains the election of the current leader, or why the partition has no leader. */
export function explainLeader(inquiry: Inquiry, partition: PartitionView): Explained {
  const { key, leader, leaderEpoch } = partition;
  const host = leader === null || leader < 0 ? null : hostOfBroker(inquiry, leader);
  const leads = host !== null && leader !== null && downBy(inquiry.told, host, inquiry.world.nowUs) === null;
  if (!leads) return { subject: { type: 'nobodyLeads', key }, steps: leaderless(inquiry, partition) };
  const hasHeard = replicaOn(inquiry, leader, key)?.role === 'leader';
  return {
    subject: { type: 'leads', key, leader, leaderEpoch },
    steps: hasHeard ? epochSteps(inquiry, partition) : unheard(inquiry, partition),
  };
}

/**
 * Explains what started the current leader epoch: an election, a reassignment or an ISR removal by the controller. If
 * it was not an election, the last election is appended.
 */
export function epochSteps(
  inquiry: Inquiry,
  { topic, partition }: Pick<PartitionView, 'topic' | 'partition'>,
  beforeUs = Infinity,
): readonly WhyStep[] {
  const words = inquiry.told.flatMap((record) => {
    const { event, id } = record;
    const isWord = event.type === 'LeaderElected' || event.type === 'LeaderEpochRaised' || event.type === 'IsrChanged';
    return isWord && event.topic === topic && event.partition === partition && id.atUs < beforeUs
      ? [{ record, event }]
      : [];
  });
  const epoch = words.at(-1)?.event.leaderEpoch;
  const began = words.find(({ event }) => event.leaderEpoch === epoch);
  const elected = words.findLast(({ event }) => event.type === 'LeaderElected');
  if (began === undefined) return [];
  return [
    ...storyOf(inquiry, began.record),
    ...(elected === undefined || elected === began ? [] : [eventStep(elected.record)]),
  ];
}

/**
 * Explains a broker that was elected but is not acting as leader, usually because LeaderAndIsr has not reached it yet.
 */
export function unheard(inquiry: Inquiry, partition: PartitionView): readonly WhyStep[] {
  const { key, leader, leaderEpoch } = partition;
  const host = hostOfBroker(inquiry, leader ?? -1);
  if (replicaOn(inquiry, leader, key)?.role === 'failed') {
    const failed = lastTold(inquiry.told, 'LogDirFailed', (_, record) => record.host === host);
    return [
      factStep(inquiry, { type: 'logOffline', leader: leader ?? -1 }, { host, key, by: failed }),
      ...(failed === null ? [] : storyOf(inquiry, failed)),
    ];
  }
  if (inquiry.view.brokers.some((broker) => broker.host === host && broker.process === 'starting'))
    return leaderless(inquiry, partition);
  const by = lastCommitOn(inquiry, partition) ?? lastWordOn(inquiry, partition);
  const step = factStep(inquiry, { type: 'hearsLater', leader: leader ?? -1, leaderEpoch }, { host, key, by });
  const message = inquiry.view.messages.find(({ api, to }) => api === 'LeaderAndIsr' && to === host);
  return [message === undefined ? step : { ...step, message }, ...(by === null ? [] : storyOf(inquiry, by).slice(1))];
}

/**
 * Explains a partition without a working leader: the failure is not detected yet, ZooKeeper has no quorum, or no ISR
 * member is alive.
 */
export function leaderless(inquiry: Inquiry, partition: PartitionView): readonly WhyStep[] {
  const { key, isr, leader } = partition;
  const { view } = inquiry;
  const by = lastWordOn(inquiry, partition);
  if (leader === null) {
    const created = lastCommitOn(inquiry, partition);
    const story = created === null ? [] : storyOf(inquiry, created).slice(1);
    return [factStep(inquiry, { type: 'justCreated' }, { host: null, key, by: created }), ...story];
  }
  if (leader < 0) {
    const fact = withoutLeader(view, partition);
    const step = factStep(inquiry, fact, { host: null, key, by });
    if (fact.type === 'electing') return [step, ...(by === null ? [] : storyOf(inquiry, by))];
    return [step, ...isr.flatMap((id) => absenceStory(inquiry, id))];
  }
  const host = hostOfBroker(inquiry, leader);
  const silence = absenceStory(inquiry, leader);
  const down = factStep(inquiry, { type: 'leaderDown', leader }, { host, key, by });
  const quorum = quorumSteps(inquiry);
  if (quorum !== null) return [down, ...silence, ...quorum];
  const timeoutMs = sessionTimeoutMs(inquiry, leader);
  if (!view.metadata.liveBrokers.includes(leader) || timeoutMs === null || host === null) return [down, ...silence];
  return [
    down,
    factStep(
      inquiry,
      { type: 'sessionLasts', brokerId: leader, timeoutMs },
      { host, key, by: lastWordToZooKeeper(inquiry, host) },
    ),
    ...silence,
  ];
}

/** Explains why ZooKeeper has no quorum. Returns null if it has one. */
export function quorumSteps(inquiry: Inquiry): readonly WhyStep[] | null {
  const { servers, inQuorumCount } = inquiry.view.quorum;
  const needed = Math.floor(servers.length / 2) + 1;
  if (inQuorumCount >= needed) return null;
  const { told, world } = inquiry;
  const hosts = servers.map(({ host }) => host);
  const up = hosts.filter((host) => downBy(told, host, world.nowUs) === null);
  const running = Math.max(
    0,
    ...up.map((host) => up.filter((other) => silencedBy(told, other, world.nowUs, [host]) === null).length),
  );
  const by = lastTold(told, 'ZooKeeperQuorumLost', () => true);
  const fact: WhyFact = { type: 'quorum', running, servers: servers.length, needed };
  return [
    factStep(inquiry, fact, { host: by?.host ?? null, key: null, by }),
    ...hosts.flatMap((host) => silenceStory(inquiry, host, world.nowUs, hosts)),
  ];
}
