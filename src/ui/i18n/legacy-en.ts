import type { TruncationRule } from '../../engine/protocol/features.ts';

/** A legacy behaviour and the Kafka versions that had it. */
export type Rule = readonly [text: string, versions: string];

/** Strings for runs that use behaviour from before Kafka 3.9. */
export interface LegacyStrings {
  readonly pill: (count: number) => string;
  readonly pillShort: string;
  readonly truncation: Readonly<Record<Exclude<TruncationRule, 'fetch'>, Rule>>;
  readonly fencesLeaderEpochs: Rule;
  readonly isrWriter: Rule;
  readonly fencesBrokerEpochs: Rule;
  readonly uncleanByDefault: Rule;
  readonly holdsBelowMinIsr: Rule;
  readonly consumerGroupProtocol: Rule;
  readonly eligibleLeaderReplicas: Rule;
}

export const legacyEn: LegacyStrings = {
  pill: (count: number) => (count === 1 ? '1 rule differs' : `${count} rules differ`),
  pillShort: 'Legacy',
  truncation: {
    highWatermark: [
      'After a leader change, a follower truncates its log to its own high watermark.',
      'up to 0.10.2, before KIP-101',
    ],
    epochEnd: [
      'A follower asks the leader once for the end offset of its latest leader epoch, and truncates there.',
      '0.11 to 1.1, before KIP-279',
    ],
    commonEpoch: [
      'Before fetching, a follower requests epoch end offsets until it finds a leader epoch that both logs share.',
      '2.0 to 2.6',
    ],
  },
  fencesLeaderEpochs: [
    'Requests carry no leader epoch, so a stale leader or follower is not detected.',
    'up to 2.0, before KIP-320',
  ],
  isrWriter: [
    'Leaders write the ISR directly to ZooKeeper, and the controller reads it later.',
    'up to 2.6, before KIP-497',
  ],
  fencesBrokerEpochs: ['The controller can miss a quick broker restart.', 'up to 2.1, before KIP-380'],
  uncleanByDefault: ['unclean.leader.election.enable defaults to true.', 'up to 0.10.2'],
  consumerGroupProtocol: [
    'Groups can use the consumer protocol (KIP-848): the coordinator assigns partitions and the group keeps reading.',
    '3.9 with KRaft only; here with ZooKeeper',
  ],
  eligibleLeaderReplicas: ['The controller does not track eligible leader replicas.', 'up to 4.0, before KIP-966'],
  holdsBelowMinIsr: [
    'The high watermark advances even while the ISR is smaller than min.insync.replicas.',
    'up to 3.6',
  ],
};
