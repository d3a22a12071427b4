import type { FeatureSwitches } from '../protocol/features.ts';
import { newTraceChecker, observe, violationsOf, lossesOf } from './checker.ts';
import type { TraceRecord } from '../machine/contract.ts';

/** Checks a synthetic trace whose events are one microsecond apart. */
export function check(
  lines: readonly HostEvent[],
  features: FeatureSwitches = {},
  checker = newTraceChecker(features),
): { readonly violations: string[]; readonly losses: string[] } {
  lines.forEach(([host, event], i) =>
    observe(checker, { id: { atUs: i, host, step: i } as unknown as TraceRecord['id'], host, event }),
  );
  return {
    violations: violationsOf(checker).map((one) => one.invariant),
    losses: lossesOf(checker).map((one) => `${one.kind} from ${one.fromOffset}`),
  };
}

export type HostEvent = readonly [host: string, event: TraceEvent];

export const on = (brokerId: number) => ({ brokerId, topic: 'orders', partition: 0 });

export const leads = (brokerId: number, leaderEpoch: number, logEndOffset = 0, isr = [1, 2, 3]): HostEvent => [
  `b${brokerId}`,
  {
    type: 'BecameLeader',
    ...on(brokerId),
    topicId: 'first',
    leaderEpoch,
    isr,
    logEndOffset,
    highWatermark: 0,
  },
];

export const appends = (
  brokerId: number,
  leaderEpoch: number,
  baseOffset: number,
  batchCrc = 100 + baseOffset,
  role: 'leader' | 'follower' = 'leader',
): HostEvent => {
  const batch = {
    baseOffset,
    logEndOffset: baseOffset + 1,
    sizeBytes: 70,
    batchCrc,
    sentCrc: batchCrc,
    producer: null,
  };
  return [`b${brokerId}`, { type: 'RecordsAppended', ...on(brokerId), role, leaderEpoch, ...batch }];
};

export const highWatermark = (
  brokerId: number,
  leaderEpoch: number,
  to: number,
  role: 'leader' | 'follower' = 'leader',
  previous = to - 1,
): HostEvent => [
  `b${brokerId}`,
  { type: 'HighWatermarkAdvanced', ...on(brokerId), role, leaderEpoch, highWatermark: to, previous },
];

export type TraceEvent = TraceRecord['event'];

export const elected = (
  leader: number,
  leaderEpoch: number,
  isr: number[],
  strategy: 'offline' | 'unclean' | 'newPartition' = 'offline',
  replicas = [1, 2, 3],
): HostEvent => [
  'b9',
  {
    type: 'LeaderElected',
    topic: 'orders',
    topicId: 'first',
    partition: 0,
    leader,
    leaderEpoch,
    isr,
    replicas,
    controllerEpoch: 1,
    strategy,
  },
];

export const acknowledged = (baseOffset: number, acks: -1 | 1 = -1, sentCrc = 100 + baseOffset): HostEvent => {
  const batch = { baseOffset, recordCount: 1, values: ['v'], sentCrc };
  return ['p', { type: 'RecordsAcknowledged', client: 'p', topic: 'orders', partition: 0, acks, ...batch, nodeId: 1 }];
};
