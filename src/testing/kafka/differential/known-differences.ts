import type { Difference } from './compare.ts';
import { formatValue } from './transcript.ts';

interface KnownDifference {
  /** The entry in docs/reference/fidelity.md. */
  readonly description: string;
  /** Matches the text of a `Difference`. It is null if the generator avoids the case. */
  readonly pattern: RegExp | null;
  /** Narrows a pattern that would otherwise hide other faults. */
  readonly condition?: (difference: Difference) => boolean;
}

/** The differences that stay on purpose. */
export const KNOWN_DIFFERENCES: readonly KnownDifference[] = [
  {
    description: 'ApiVersions omits the APIs and old versions that are not served, so that clients do not use them.',
    pattern: /ApiVersions.apiKeys: .*Highwater nothing|^3.9 ApiVersions.apiKeys.minVersion: Kafka 0/,
  },
  {
    description: 'In ZooKeeper mode, ApiVersions has no features epoch, because feature versions are never read.',
    pattern: /^3.9 ApiVersions.finalizedFeaturesEpoch/,
  },
  {
    description: 'DescribeLogDirs reports no volume sizes, because a simulated log directory has no volume of its own.',
    pattern: /DescribeLogDirs.results.(total|usable)Bytes/,
  },
  {
    description:
      'AlterConfigs with the same resource twice gets INVALID_REQUEST, because Kafka sent no response in 30 s.',
    pattern: null,
  },
  {
    description:
      "A group's replacement leader is its first member by id, because Kafka's choice depends on random ids.",
    pattern: /JoinGroup.(leader: Kafka "\S+", Highwater "\S+"|members: .*nothing)/,
    condition: ({ history }) =>
      // A conversion to the classic protocol chooses a leader too.
      history.some(
        ({ request, responses }) =>
          request.api === 'ConsumerGroupHeartbeat' && formatValue(responses).includes('"NONE"'),
      ) ||
      (Object.keys(history.at(-1)?.responses ?? {}).length > 1 &&
        history.some(({ request }) => request.api === 'LeaveGroup')),
  },
  {
    description:
      'A classic member of a KIP-848 group gets a random id, so the range assignor may order it differently.',
    pattern: /^4.4 \w*Group\S*[aA]ssignment[.:]/,
    condition: ({ history }) => formatValue(history).includes('"member#'),
  },
  {
    description:
      'After DeleteRecords inside a batch of an open transaction, the last stable offset is the log start offset. Kafka 4 reports the start of that batch, which no consumer can fetch.',
    pattern: /^4.4 (Fetch\S+lastStableOffset|ListOffsets\S+offset): Kafka \d/,
    condition: ({ text, history }) => {
      const [theirs = 0, ours = 0] = /Kafka (\d+), Highwater (\d+)/.exec(text)?.slice(1).map(Number) ?? [];
      const isCommittedRead = text.includes('Fetch') || history.at(-1)?.request.body['isolationLevel'] === 1;
      return isCommittedRead && theirs < ours && formatValue(history).includes(`lowWatermark:${ours},`);
    },
  },
  {
    description:
      'A KIP-848 target assignment is computed at once, as with `group.consumer.assignment.interval.ms=0`, because the delay only saves processing time.',
    pattern: null,
  },
  {
    description:
      'A group whose first commit or offset reset stored nothing is listed at once. Kafka 4 hides it until an unrelated write, as a side effect of its snapshots.',
    pattern: null,
  },
  {
    description:
      "A KIP-848 member that joins without topics gets no target partitions. Kafka can give it some of the other members', which nobody then reads.",
    pattern: /^4.4 \w*Group\S*[aA]ssignment[.:]/,
    condition: ({ history }) =>
      history.some(
        ({ request, responses }) =>
          /memberEpoch:0.*subscribedTopicNames:\[\]/.test(formatValue(request)) &&
          formatValue(responses).includes('"NONE"'),
      ),
  },
  {
    description:
      'An empty KIP-848 group survives a JoinGroup with an unknown member id. Kafka drops it from memory without writing a record, so it would return after a failover.',
    pattern: /^4.4 (\w*Group|\w*Offset(Commit|Fetch|Delete))/,
    condition: followsRejectedJoin,
  },
  {
    description:
      'A heartbeat that is rejected leaves a classic group alone. Kafka may already have failed its waiting joins for a conversion that it then abandons.',
    pattern: /^4.4 (Join|Sync)Group: Kafka \{errorCode:"REBALANCE_IN_PROGRESS".*Highwater nothing/,
    condition: ({ history }) => formatValue(history.at(-1)?.responses).includes('INVALID_REGULAR_EXPRESSION'),
  },
  {
    description:
      "Of several invalid configs, an error names the first in the request, because Kafka's choice follows the order of a hash map.",
    pattern: /(AlterConfigs|CreateTopics)\S+errorMessage: Kafka "(Can't|Invalid|Unknown topic config)/,
    condition: ({ history }) => /configs:\[\{[^}]*\},\{/.test(formatValue(history.at(-1)?.request)),
  },
  {
    description:
      'A manual assignment for partition -1 is rejected as in Kafka 4, because Kafka 3.9 overlooks it and fails later.',
    pattern: /^3.9 CreateTopics.topics.errorCode: .*Highwater "INVALID_REPLICA_ASSIGNMENT"/,
    condition: ({ history }) => formatValue(history.at(-1)?.request).includes('partitionIndex:-1'),
  },
  {
    description:
      "A TxnOffsetCommit that the log rejects for its old epoch leaves the producer's pending offsets alone, as in Kafka 4. Kafka 3.9 forgets them although they are in the log.",
    pattern: /^3.9 OffsetFetch\S+partitions.errorCode: Kafka "NONE", Highwater "UNSTABLE_OFFSET_COMMIT"/,
    condition: ({ history }) =>
      /"NONE".*"INVALID_PRODUCER_EPOCH"/s.test(
        formatValue(history.flatMap(({ request, responses }) => (request.api === 'TxnOffsetCommit' ? responses : []))),
      ),
  },
  {
    description:
      "The members of a share group may get each other's partitions, because Kafka's choice follows the hashes of random ids.",
    pattern: /^4.4 ShareGroup\S+assignment[.:]/,
    condition: ({ history }) =>
      new Set(
        history.flatMap(({ request }) => (request.api === 'ShareGroupHeartbeat' ? [request.body['memberId']] : [])),
      ).size > 1,
  },
  {
    description:
      'INVALID_RECORD_STATE has the same message for a whole batch as for a part of it, because the leader keeps both as ranges.',
    pattern: /^4.4 Share\S+Message: Kafka "(Member is not the owner of batch|The batch cannot be acknowledged)/,
  },
  {
    description:
      'A ShareFetch that finds records in one partition does not report another whose state is still being read. In Kafka, that is a race between threads.',
    pattern: /^4.4 ShareFetch.responses(.partitions)?: .*nothing/,
    condition: ({ text, history }) =>
      /UNKNOWN_SERVER_ERROR|acquiredRecords:\[(\]|\{firstOffset:0,lastOffset:\d+,deliveryCount:1)/.test(text) &&
      formatValue(history.at(-1)?.responses).split('partitionIndex').length > (text.includes('Kafka nothing') ? 1 : 2),
  },
  {
    description:
      'A member that lists a protocol twice counts once, because Kafka counts it twice and then fails the joins of its group.',
    pattern: null,
  },
  {
    description:
      'A partition that a request names twice is usually handled twice, whereas Kafka keeps one entry. Clients merge their entries, so they never send this.',
    pattern: null,
  },
  {
    description:
      'An undefined isolation level or acquire mode, or a negative byte limit in ShareFetch, is accepted, because Kafka has no error for it but UNKNOWN_SERVER_ERROR.',
    pattern: null,
  },
  {
    description:
      "After DeleteRecords, a share group's start offset at once passes the finished records that follow. Kafka stops at the log start offset until the next acknowledgment. Neither delivers those records again.",
    pattern: /^4.4 DescribeShareGroupOffsets.groups.topics.partitions.startOffset:/,
    condition: ({ text, history }) => {
      const [, kafka, highwater] = /Kafka ([1-9][0-9]*), Highwater ([0-9]+)/.exec(text) ?? [];
      return (
        Number(highwater) > Number(kafka) &&
        history.some(({ responses }) => formatValue(responses).includes(`lowWatermark:${kafka},`))
      );
    },
  },
  {
    description:
      'After a fetch for a share partition whose state was deleted, an acknowledgment gets UNKNOWN_TOPIC_OR_PARTITION, because the leader has dropped the partition. Kafka may still have it cached, and answers INVALID_RECORD_STATE.',
    pattern:
      /^4.4 ShareAcknowledge.responses.partitions.errorCode: Kafka "INVALID_RECORD_STATE", Highwater "UNKNOWN_TOPIC_OR_PARTITION"/,
    condition: ({ history }) =>
      history.at(-2)?.request.api === 'ShareFetch' &&
      history.some(({ request }) => /^Delete(Groups|ShareGroupOffsets)$/.test(request.api)),
  },
];

export function isKnown(difference: Difference): boolean {
  return KNOWN_DIFFERENCES.some(
    ({ pattern, condition }) => pattern?.test(difference.text) === true && (condition?.(difference) ?? true),
  );
}

/** Returns whether a JoinGroup had an unknown member id when a member had just left a KIP-848 group. */
function followsRejectedJoin({ history }: Difference): boolean {
  const states = new Map<unknown, 'running' | 'left'>();
  return history.slice(0, -1).some(({ request: { id, api, body }, responses }) => {
    const [groupId, response] = [body['groupId'], formatValue(responses[id])];
    if (api === 'JoinGroup' && states.get(groupId) === 'left' && response.includes('UNKNOWN_MEMBER_ID')) return true;
    if (!response.includes('errorCode:"NONE"')) return false;
    if (api === 'ConsumerGroupHeartbeat') states.set(groupId, body['memberEpoch'] === -1 ? 'left' : 'running');
    if (api === 'LeaveGroup' && states.has(groupId)) states.set(groupId, 'left');
    // Only a classic group has a leader.
    if (api === 'JoinGroup' && !response.includes('leader:""')) states.delete(groupId);
    return false;
  });
}
