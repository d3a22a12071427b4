import type { BrokerId } from '../../engine/kernel/units.ts';
import { quorumIdOf } from '../../engine/metadata/hosts.ts';
import { activeControllerOf, fencingOf } from '../../engine/world/quorum-image.ts';
import { isKRaft } from '../narration/format.ts';
import type { PartitionKey, PartitionView } from '../view.ts';
import { quorumHosts } from './quorum-causes.ts';
import {
  isRequest,
  lastStepOf,
  lastCommitOn,
  lastLeaderOrIsrEvent,
  lastMessageToZooKeeper,
  replicaOn,
} from './evidence.ts';
import {
  eventStep,
  factStep,
  hostOfBroker,
  findLastEvent,
  rankOf,
  type ExplanationContext,
} from './explanation-context.ts';
import { downtimeCause, unreachabilityCause } from './unreachability.ts';
import { absenceChain, sessionTimeoutMs, unreachabilityChain, causalChainOf } from './causal-chain.ts';
import { outageFact } from './high-watermark-facts.ts';
import type { Explanation, WhyFact, WhyStep } from './why-view.ts';
import { diagnosisOf } from '../diagnosis/diagnose.ts';

/** Explains the election of the current leader, or why the partition has no leader. */
export function explainLeader(context: ExplanationContext, partition: PartitionView): Explanation {
  const { key, leader, leaderEpoch } = partition;
  const diagnosis = diagnosisOf(partition, context.view);
  const cause = diagnosis.kind === 'unavailable' ? diagnosis.cause : null;
  if (leader === null || cause === 'noLeader' || cause === 'leaderDown')
    return { subject: { type: 'hasNoLeader', key }, steps: leaderlessSteps(context, partition) };
  return {
    subject: { type: 'leads', key, leader, leaderEpoch },
    steps: cause === null ? epochSteps(context, partition) : uninformedLeaderSteps(context, partition),
  };
}

/**
 * Explains what started the current leader epoch: an election, a reassignment or an ISR removal by the controller. If
 * it was not an election, the last election is appended.
 */
export function epochSteps(
  context: ExplanationContext,
  { topic, partition }: Pick<PartitionView, 'topic' | 'partition'>,
  beforeUs = Infinity,
): readonly WhyStep[] {
  const words = context.notableEvents.flatMap((record) => {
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
    ...causalChainOf(context, began.record),
    ...(elected === undefined || elected === began ? [] : [eventStep(elected.record)]),
  ];
}

/**
 * Explains a broker that was elected but is not acting as leader, usually because LeaderAndIsr has not reached it yet.
 */
export function uninformedLeaderSteps(context: ExplanationContext, partition: PartitionView): readonly WhyStep[] {
  const { key, leader, leaderEpoch } = partition;
  const host = hostOfBroker(context, leader ?? -1);
  if (replicaOn(context, leader, key)?.role === 'failed') {
    const failed = findLastEvent(context.notableEvents, 'LogDirFailed', (_, record) => record.host === host);
    return [
      factStep(context, { type: 'logOffline', leader: leader ?? -1 }, { host, key, by: failed }),
      ...(failed === null ? [] : causalChainOf(context, failed)),
    ];
  }
  if (context.view.brokers.some((broker) => broker.host === host && broker.process === 'starting'))
    return leaderlessSteps(context, partition);
  const by = lastCommitOn(context, partition) ?? lastLeaderOrIsrEvent(context, partition);
  const step = factStep(context, { type: 'leaderNotNotified', leader: leader ?? -1, leaderEpoch }, { host, key, by });
  const message = context.view.messages.find(({ api, to }) => api === 'LeaderAndIsr' && to === host);
  return [
    message === undefined ? step : { ...step, message },
    ...(by === null ? [] : causalChainOf(context, by).slice(1)),
  ];
}

/**
 * Explains a partition without a working leader: the failure is not detected yet, the control plane has no quorum, or no ISR
 * member is alive.
 */
export function leaderlessSteps(context: ExplanationContext, partition: PartitionView): readonly WhyStep[] {
  const { key, isr, leader } = partition;
  const { view } = context;
  const by = lastLeaderOrIsrEvent(context, partition);
  if (leader === null) {
    const created = lastCommitOn(context, partition);
    const chain = created === null ? [] : causalChainOf(context, created).slice(1);
    return [factStep(context, { type: 'justCreated' }, { host: null, key, by: created }), ...chain];
  }
  const diagnosis = diagnosisOf(partition, view);
  if (diagnosis.kind === 'unavailable' && leader < 0) {
    const fact = outageFact(partition, diagnosis);
    const step = factStep(context, fact, { host: null, key, by });
    const noQuorum = diagnosis.awaits === 'quorum' ? quorumSteps(context) : null;
    if (noQuorum !== null) return [step, ...noQuorum];
    if (fact.type === 'electing') return [step, ...(by === null ? [] : causalChainOf(context, by))];
    const awaited = fact.type !== 'emptyIsr' ? isr : fact.elr.length > 0 ? fact.elr : fact.lastKnownElr;
    return [step, ...awaited.flatMap((id) => absenceChain(context, id))];
  }
  const host = hostOfBroker(context, leader);
  const silence = absenceChain(context, leader);
  const down = factStep(context, { type: 'leaderDown', leader }, { host, key, by });
  const quorum = quorumSteps(context);
  if (quorum !== null) return [down, ...silence, ...quorum];
  if (isKRaft(view.run.servers)) return [down, ...fencingSteps(context, leader, key), ...silence];
  const timeoutMs = sessionTimeoutMs(context, leader);
  if (!view.metadata.liveBrokers.includes(leader) || timeoutMs === null || host === null) return [down, ...silence];
  return [
    down,
    factStep(
      context,
      { type: 'sessionLasts', brokerId: leader, timeoutMs },
      { host, key, by: lastMessageToZooKeeper(context, host) },
    ),
    ...silence,
  ];
}

/** Reports when the active controller will fence a broker that cannot reach it, if that is before `beforeUs`. */
export function fencingSteps(
  context: ExplanationContext,
  brokerId: BrokerId,
  key: PartitionKey,
  beforeUs = Infinity,
): readonly WhyStep[] {
  const fencing = fencingOf(context.world, brokerId);
  const host = hostOfBroker(context, brokerId);
  const controller = findLastEvent(context.notableEvents, 'ControllerActivated', () => true)?.host;
  if (fencing === null || fencing.atUs >= beforeUs || host === null || controller === undefined) return [];
  const isStarting = context.view.brokers.some((broker) => broker.host === host && broker.process === 'starting');
  if (!isStarting && unreachabilityCause(context.notableEvents, host, context.world.nowUs, [controller]) === null)
    return [];
  const from = rankOf(context, host);
  const by = lastStepOf(context, controller, (step) => isRequest(step, { from, api: 'BrokerHeartbeat' }));
  return [factStep(context, { type: 'fencedAt', brokerId, ...fencing }, { host, key, by })];
}

/** Explains why ZooKeeper has no quorum, or why KRaft has no working active controller. Returns null otherwise. */
export function quorumSteps(context: ExplanationContext): readonly WhyStep[] | null {
  const { notableEvents: entry, world, view } = context;
  const hosts = quorumHosts(context);
  const needed = Math.floor(hosts.length / 2) + 1;
  const hasControllers = isKRaft(view.run.servers);
  if (!hasControllers && view.quorum.inQuorumCount >= needed) return null;
  const up = hosts.filter((host) => downtimeCause(entry, host, world.nowUs) === null);
  const running = Math.max(
    0,
    ...up.map((host) => up.filter((other) => unreachabilityCause(entry, other, world.nowUs, [host]) === null).length),
  );
  const active = activeControllerOf(world)?.config.nodeId;
  if (running >= needed && up.some((host) => quorumIdOf(view.run.servers, host) === active)) return null;
  const by = findLastEvent(entry, hasControllers ? 'ControllerDeactivated' : 'ZooKeeperQuorumLost', () => true);
  const fact: WhyFact = { type: 'quorum', running, servers: hosts.length, needed };
  return [
    factStep(context, fact, { host: by?.host ?? null, key: null, by }),
    ...hosts.flatMap((host) => unreachabilityChain(context, host, world.nowUs, hosts)),
  ];
}
