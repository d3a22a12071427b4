import type { TruncationRule } from '../../engine/protocol/features.ts';

/** A legacy behaviour and the Kafka versions that had it. */
export type Rule = readonly [text: string, versions: string];

/** Strings for runs that use behaviour from before Kafka 3.9. */
export interface LegacyStrings {
  readonly pill: (count: number) => string;
  readonly pillShort: (count: number) => string;
  readonly title: string;
  readonly note: string;
  readonly playToday: string;
  readonly truncation: Readonly<Record<Exclude<TruncationRule, 'fetch'>, Rule>>;
  readonly fencesLeaderEpochs: Rule;
  readonly isrWriter: Rule;
  readonly fencesBrokerEpochs: Rule;
  readonly uncleanByDefault: Rule;
  readonly holdsBelowMinIsr: Rule;
  readonly consumerGroupProtocol: Rule;
}

export const legacyEn: LegacyStrings = {
  pill: (count: number) => (count === 1 ? '1 other rule' : `${count} other rules`),
  pillShort: (count: number) => `${count} other`,
  title: 'Not as in Kafka 3.9',
  note: 'Kafka 3.9 does otherwise; the scenario asks for these.',
  playToday: 'Play the same by the rules of 3.9',
  truncation: {
    highWatermark: [
      'A follower of a new leader cuts its log to its own high watermark.',
      'up to 0.10.2, before KIP-101',
    ],
    epochEnd: [
      'A follower asks once where its latest leader epoch ends at the leader, and cuts its log there.',
      '0.11 to 1.1, before KIP-279',
    ],
    commonEpoch: [
      'Before it fetches, a follower asks where epochs end at the leader until both know the epoch.',
      '2.0 to 2.6',
    ],
  },
  fencesLeaderEpochs: [
    'Requests name no leader epoch: nobody notices that a leader or a follower is out of date.',
    'up to 2.0, before KIP-320',
  ],
  isrWriter: [
    'Leaders write the ISR to ZooKeeper themselves, and the controller reads of it later.',
    'up to 2.6, before KIP-497',
  ],
  fencesBrokerEpochs: [
    'A broker that is back before the controller looks was never away to it.',
    'up to 2.1, before KIP-380',
  ],
  uncleanByDefault: ['unclean.leader.election.enable is true unless it is set.', 'up to 0.10.2'],
  consumerGroupProtocol: [
    'Groups may use the next generation protocol (KIP-848): their coordinator assigns, and nobody has to stop.',
    '3.9 with KRaft only; here with ZooKeeper',
  ],
  holdsBelowMinIsr: ['The high watermark rises even while the ISR is smaller than min.insync.replicas.', 'up to 3.6'],
};
