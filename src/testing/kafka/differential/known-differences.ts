import type { Difference } from './compare.ts';
import type { Move } from './model.ts';
import { formatValue, type Transcript } from './transcript.ts';

interface KnownDifference {
  /** `deliberate` differences stay, and `open` ones have not been fixed yet. */
  readonly status: 'deliberate' | 'open';
  /** The entry in docs/fidelity.md. */
  readonly description: string;
  /** Matches the text of a `Difference`. It is null if the generator avoids the case. */
  readonly pattern: RegExp | null;
  /** Narrows a pattern that would otherwise hide other faults. */
  readonly condition?: (history: Transcript) => boolean;
}

export const KNOWN_DIFFERENCES: readonly KnownDifference[] = [
  {
    status: 'deliberate',
    description: 'ApiVersions omits the APIs and old versions that are not served, so that clients do not use them.',
    pattern: /ApiVersions.apiKeys: .*Highwater nothing|^3.9 ApiVersions.apiKeys.minVersion: Kafka 0/,
  },
  {
    status: 'deliberate',
    description: 'In ZooKeeper mode, ApiVersions has no features epoch, because feature versions are never read.',
    pattern: /^3.9 ApiVersions.finalizedFeaturesEpoch/,
  },
  {
    status: 'deliberate',
    description: 'DescribeLogDirs reports no volume sizes, because a simulated log directory has no volume of its own.',
    pattern: /DescribeLogDirs.results.(total|usable)Bytes/,
  },
  {
    status: 'deliberate',
    description:
      'AlterConfigs with the same resource twice gets INVALID_REQUEST, because Kafka sent no response in 30 s.',
    pattern: null,
  },
  {
    status: 'deliberate',
    description:
      "A group's replacement leader is its first member by id, because Kafka's choice depends on random ids.",
    pattern: /JoinGroup.(leader: Kafka "\S+", Highwater "\S+"|members: .*nothing)/,
    condition: (history) =>
      Object.keys(history.at(-1)?.responses ?? {}).length > 1 &&
      history.some(({ request }) => request.api === 'LeaveGroup'),
  },
  {
    status: 'deliberate',
    description:
      'A classic member of a KIP-848 group gets a random id, so the range assignor may order it differently.',
    pattern: /^4.4 \w*Group\S*[aA]ssignment[.:]/,
    condition: (history) => formatValue(history).includes('"member#'),
  },
  {
    status: 'open',
    description: 'After a transactional batch has failed, Kafka can reject higher sequences that Highwater accepts.',
    pattern: /Produce\S+errorCode: Kafka "OUT_OF_ORDER_SEQUENCE_NUMBER", Highwater "NONE"/,
    condition: followsFailedBatch,
  },
  {
    status: 'open',
    description: 'In ZooKeeper mode, TxnOffsetCommit 4 is not verified, so a late or fenced commit can succeed.',
    pattern:
      /^3.9 TxnOffsetCommit\S+errorCode: Kafka "(INVALID_(PRODUCER_\w+|REQUEST)|TRANSACTION_ABORTABLE)".*\(v4\)$/,
  },
  {
    status: 'open',
    description:
      'A marker of transaction version 2 ends an open transaction even if it does not raise the epoch (KIP-1228).',
    pattern: /^4.4 WriteTxnMarkers\S+: Kafka "INVALID_PRODUCER_EPOCH".*\(v2\)$/,
  },
  {
    status: 'open',
    description:
      'Some admin errors, and an invalid regular expression or key type, have the same code but another message.',
    pattern:
      /^\S+ (AlterPartitionReassignments|CreateTopics|DescribeConfigs|DescribeProducers|FindCoordinator|IncrementalAlterConfigs|UpdateFeatures)\S*\.errorMessage:|errorMessage: Kafka "SubscribedTopicRegex/,
  },
  {
    status: 'open',
    description: 'DescribeQuorum describes the metadata log whichever partition it names.',
    pattern: /DescribeQuorum.topics.(topicName|partitions.errorCode: Kafka "UNKNOWN_TOPIC_OR_PARTITION")/,
  },
  {
    status: 'open',
    description:
      'AddRaftVoter and RemoveRaftVoter without a directory id fail with another error than INVALID_REQUEST.',
    pattern: /RaftVoter.errorCode: Kafka "INVALID_REQUEST", Highwater "UNSUPPORTED_VERSION"/,
  },
  {
    status: 'open',
    description: 'In ZooKeeper mode, the response to ElectLeaders misnames a negative partition.',
    pattern: /^3.9 ElectLeaders\S+(partitionId: Kafka -1|topic: .*-" )/,
  },
  {
    status: 'open',
    description:
      'During an open transaction, a batch with a higher epoch is verified and fenced. Kafka 3.9 does not verify it.',
    pattern: /^3.9 Produce\S+errorCode: Kafka "(?!NONE)\w+", Highwater "INVALID_PRODUCER_EPOCH"/,
  },
  {
    status: 'open',
    description:
      "After InitProducerId, DescribeTransactions has no start time. Kafka 3.9 keeps the last transaction's.",
    pattern: /^3.9 DescribeTransactions\S+StartTimeMs: Kafka "time", Highwater -1/,
  },
];

export function isKnown({ text, history }: Difference): boolean {
  return KNOWN_DIFFERENCES.some(
    ({ pattern, condition }) => pattern?.test(text) === true && (condition?.(history) ?? true),
  );
}

/** Returns whether the last batch's producer had a transactional batch with a lower sequence rejected. */
function followsFailedBatch(history: Transcript): boolean {
  const batches = history.map(({ request, responses }) => ({
    ...(request.body as Move<'Produce'>).topicData?.[0]?.partitionData?.[0]?.records?.[0],
    hasFailed: formatValue(responses).includes('baseOffset:-1'),
  }));
  const { producerId, baseSequence = 0 } = batches.at(-1) ?? {};
  return batches.some(
    (one) =>
      one.hasFailed &&
      one.isTransactional === true &&
      one.producerId === producerId &&
      (one.baseSequence ?? 0) < baseSequence,
  );
}
