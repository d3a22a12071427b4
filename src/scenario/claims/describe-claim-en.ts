import type { Bounds, Claim, EventPattern, ClaimOf, Limit } from '../../engine/world/claim.ts';
import { unreachable } from '../../engine/kernel/assert.ts';
import { keyOf } from './claim-context.ts';
import { listOf, patternText } from './values.ts';
import type { ClusterMode } from '../../engine/world/scenario.ts';
import { guaranteesEn } from './guarantees-en.ts';

export type LossCause = ClaimOf<'promiseVoided'>['kind'];

/** The faults after which Kafka may lose acknowledged records. */
export const LOSS_CAUSES_EN: Readonly<Record<LossCause, string>> = {
  'unclean election': 'an unclean leader election',
  'power cut of every in-sync copy': 'a power cut on every in-sync replica',
  'power cut of a replica counted in sync': 'a power cut on an in-sync replica',
  'replaced disk': 'a replaced disk',
  'corruption on disk': 'disk corruption',
  'truncation by an older rule': 'legacy log truncation',
};

const BOTTLENECKS: Readonly<Record<Limit | 'network', string>> = {
  none: 'there is no bottleneck',
  network: 'the bottleneck is the network card',
  networkIn: 'the bottleneck is the incoming side of the network card',
  networkOut: 'the bottleneck is the outgoing side of the network card',
  disk: 'the bottleneck is the disk',
  requestThreads: 'the bottleneck is the request threads',
  producerCpu: 'the bottleneck is the producer’s CPU',
  consumerProcessing: 'the bottleneck is the consumer’s processing',
  quota: 'only a quota holds a client back',
  followerRoundTrip: 'the bottleneck is the round trip to the followers',
  clientRoundTrip: 'the bottleneck is the round trip between a client and the leaders',
  requestHandling: 'the bottleneck is the time for each request of one connection',
  diskWait: 'the bottleneck is each request’s wait for the disk',
  stalled: 'a client is stalled',
};

const CHANGES = { higher: 'higher than', lower: 'lower than', unchanged: 'about the same as' } as const;

/** Describes a claim in one English sentence. */
export function claimInEnglish(claim: Claim, mode: ClusterMode): string {
  const node = mode === 'kraft' ? 'node' : 'broker';
  const at = `At ${seconds(claim.atMs)}`;
  switch (claim.type) {
    case 'leader':
      return `${at}, ${claim.leader < 0 ? `${keyOf(claim)} has no leader` : `broker ${claim.leader} is the leader of ${keyOf(claim)}`}${claim.leaderEpoch === undefined ? '' : ` in leader epoch ${claim.leaderEpoch}`}.`;
    case 'isr':
      return `${at}, the ISR of ${keyOf(claim)} is ${listOf(claim.isr)}${claim.anyOrder === true ? ', in any order' : ''}.`;
    case 'replica': {
      const fields = [
        claim.role === undefined ? '' : `role ${claim.role}`,
        claim.leader === undefined ? '' : `leader ${claim.leader}`,
        claim.leaderEpoch === undefined ? '' : `leader epoch ${claim.leaderEpoch}`,
        claim.highWatermark === undefined ? '' : `high watermark ${claim.highWatermark}`,
        claim.logEndOffset === undefined ? '' : `log end offset ${claim.logEndOffset}`,
      ];
      return `${at}, the replica of ${keyOf(claim)} on broker ${claim.brokerId} has ${fields.filter((field) => field !== '').join(', ')}.`;
    }
    case 'highWatermark':
      return `${at}, the high watermark of ${keyOf(claim)}${onBroker(claim)} is ${bounds(claim)}.`;
    case 'highWatermarkUnchanged':
      return `From ${seconds(claim.fromMs)} to ${seconds(claim.atMs)}, the high watermark of ${keyOf(claim)}${onBroker(claim)} does not change.`;
    case 'logEquals':
      return `${at}, ${claim.brokerId === undefined ? `every replica of ${keyOf(claim)}` : `the log of ${keyOf(claim)} on broker ${claim.brokerId}`} contains exactly ${listOf(claim.records)}.`;
    case 'logsAgree':
      return `${at}, all replicas of ${keyOf(claim)} are running, have every committed record and do not diverge.`;
    case 'recordLost':
      return `By ${seconds(claim.atMs)}, the record ${claim.value} of ${keyOf(claim)} was acknowledged and has been lost from every replica.`;
    case 'acknowledged':
      return `${during(claim)}, ${bounds(claim)} ${isOne(claim) ? 'record' : 'records'}${ofPartition(claim)} ${isOne(claim) ? 'is' : 'are'} acknowledged${claim.client === undefined ? '' : ` to ${claim.client}`}${acks(claim.acks)}.`;
    case 'consumed':
      return `${at}, ${claim.client} has read ${keyOf(claim)} up to ${bounds(claim)}.`;
    case 'controller': {
      const epoch =
        claim.epoch === undefined
          ? claim.epochAtLeast === undefined
            ? ''
            : `at least ${claim.epochAtLeast}`
          : String(claim.epoch);
      if (claim.brokerId === undefined) return `${at}, the controller epoch is ${epoch}.`;
      return `${at}, ${claim.brokerId < 0 ? 'there is no controller' : `${node} ${claim.brokerId} is the controller`}${epoch === '' ? '' : `, in controller epoch ${epoch}`}.`;
    }
    case 'activeControllers':
      return `${at}, ${claim.count} ${node}${claim.count === 1 ? ' acts' : 's act'} as the controller${claim.brokerId === undefined ? '' : `, including ${node} ${claim.brokerId}`} (ActiveControllerCount).`;
    case 'liveBrokers':
      if (mode === 'kraft') return `${at}, the unfenced brokers are ${listOf(claim.brokerIds)}.`;
      return `${at}, the brokers registered in ZooKeeper are ${listOf(claim.brokerIds)}.`;
    case 'zooKeeperQuorum':
      if (mode === 'kraft')
        return `${at}, ${claim.leader === undefined ? `the controllers have ${claim.holds ? 'a' : 'no'} quorum` : `node ${claim.leader} is the leader of the controller quorum`}.`;
      return `${at}, ZooKeeper has ${claim.leader === undefined ? (claim.holds ? 'a quorum' : 'no quorum') : `a quorum with zk${claim.leader} as its leader`}.`;
    case 'process':
      return `${at}, the process of ${claim.machine} is ${claim.is}.`;
    case 'traceCount':
      return `${during(claim)}, ${patternText(claim)} ${times(claim)}.`;
    case 'inOrder':
      return `${during(claim)}, these events occur in order: ${claim.events.map((one: EventPattern) => patternText(one)).join(', then ')}.`;
    case 'refused':
      return `${during(claim)}, ${claim.client ?? 'a client'} receives ${claim.error}.`;
    case 'commandRefused':
      return `${during(claim)}, the command ${claim.command} is rejected${claim.because === undefined ? '' : ` (“${claim.because}”)`}.`;
    case 'bottleneck':
      return `${during(claim)}, ${BOTTLENECKS[claim.is]}${claim.machines === undefined ? '' : ` (${claim.machines.join(', ')})`}.`;
    case 'throughput':
      return `${during(claim)}, the throughput is ${CHANGES[claim.is]} from ${seconds(claim.fromMs)} to ${seconds(claim.fromMs + claim.atMs - claim.sinceMs)}.`;
    case 'noAcknowledgedRecordLost':
      return `${at}, no acknowledged record${claim.topic === undefined ? '' : ` of ${claim.topic}`} is lost${acks(claim.acks)}.`;
    case 'promiseVoided':
      return `By ${seconds(claim.atMs)}, ${keyOf(claim)} has lost its durability guarantee after ${LOSS_CAUSES_EN[claim.kind]}.`;
    case 'guaranteeHolds':
      return `${at}, ${guaranteesEn.clauses[claim.guarantee]}${claim.group === undefined ? '' : ` (only group ${claim.group} is checked)`}.`;
    case 'invariantsHold':
      return `Up to ${seconds(claim.atMs)}, every invariant holds.`;
    default:
      return unreachable(claim);
  }
}

function seconds(ms: number): string {
  return `${Math.round(ms) / 1000} s`;
}

function during(span: { readonly sinceMs?: number; readonly atMs: number }): string {
  return span.sinceMs === undefined
    ? `Up to ${seconds(span.atMs)}`
    : `From ${seconds(span.sinceMs)} to ${seconds(span.atMs)}`;
}

function onBroker({ brokerId }: { readonly brokerId?: number }): string {
  return brokerId === undefined ? '' : ` on broker ${brokerId}`;
}

function ofPartition({ topic, partition }: { readonly topic?: string; readonly partition?: number }): string {
  if (topic !== undefined && partition !== undefined) return ` of ${topic}-${partition}`;
  return topic === undefined ? '' : ` of ${topic}`;
}

function acks(value: -1 | 0 | 1 | undefined): string {
  return value === undefined ? '' : ` (acks=${value === -1 ? 'all' : value})`;
}

function bounds({ atLeast, atMost }: Bounds): string {
  if (atLeast === atMost) return `exactly ${atLeast}`;
  if (atMost === undefined) return `at least ${atLeast}`;
  return atLeast === undefined ? `at most ${atMost}` : `${atLeast} to ${atMost}`;
}

function times(claim: Bounds): string {
  if (claim.atMost === 0) return 'never happens';
  return `happens ${bounds(claim)} ${isOne(claim) ? 'time' : 'times'}`;
}

function isOne({ atLeast, atMost }: Bounds): boolean {
  return (atMost ?? atLeast) === 1;
}
