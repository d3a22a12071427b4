import type { FeatureSwitches } from '../protocol/features.ts';
import { newChecker, observe, violationsOf, lossesOf } from './checker.ts';
import type { TraceRecord } from '../machine/contract.ts';

/** Checks a synthetic trace whose events are one microsecond apart. */
export function check(
  lines: readonly HostEvent[],
  features: FeatureSwitches = {},
): { readonly violations: string[]; readonly losses: string[] } {
  const checker = newChecker(features);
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

export const leads = (brokerId: number, leaderEpoch: number, logEndOffset = 0): HostEvent => [
  `b${brokerId}`,
  {
    type: 'BecameLeader',
    ...on(brokerId),
    topicId: 'first',
    leaderEpoch,
    isr: [1, 2, 3],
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
