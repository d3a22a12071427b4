import {
  consumerProtocolAssignment,
  consumerProtocolAssignmentCodec,
} from '../../../engine/protocol/generated/consumer-protocol-assignment.ts';
import {
  consumerProtocolSubscription,
  consumerProtocolSubscriptionCodec,
} from '../../../engine/protocol/generated/consumer-protocol-subscription.ts';
import { LONG_MS, type Model, type Move, type Moves } from './model.ts';
import { PREFIX } from './transcript.ts';

const LONG_METADATA = 'x'.repeat(4097);

const inVersion1 = (bytes: Uint8Array): string => Buffer.from([0, 1, ...bytes]).toString('latin1');

function subscription(topic: string): string {
  return inVersion1(consumerProtocolSubscriptionCodec.encode(consumerProtocolSubscription({ topics: [topic] }), 1));
}

function assignment(memberIndex: number): string {
  const assignedPartitions = memberIndex < 2 ? [{ topic: `${PREFIX}a`, partitions: [memberIndex] }] : [];
  return inVersion1(consumerProtocolAssignmentCodec.encode(consumerProtocolAssignment({ assignedPartitions }), 1));
}

export function memberFields(m: Model): Required<Omit<Move<'Heartbeat'>, 'learn'>> {
  const { memberId, epoch, instanceId } = m.member;
  return {
    groupId: m.group(),
    generationId: m.near(epoch),
    memberId: m.usually(memberId, '', 'unknown'),
    groupInstanceId: m.usually(instanceId, null, 'static'),
  };
}

export function committedTopics(m: Model): NonNullable<Move<'OffsetCommit'>['topics']> {
  const partition = {
    partitionIndex: m.partition(),
    committedOffset: m.usually(m.below(50), -1, -5),
    committedLeaderEpoch: m.pick(-1, 0, 3),
    committedMetadata: m.usually('', null, 'note', LONG_METADATA),
  };
  const both = [partition, { partitionIndex: 1 - partition.partitionIndex, committedOffset: 3 }];
  // A commit that stores nothing would leave a group that Kafka 4 shows only later.
  const partitions = partition.committedMetadata === LONG_METADATA ? both : m.usually([partition], both);
  return [{ ...m.topicWithId(), partitions: partitions.map((one) => ({ ...one, commitTimestamp: -1 })) }];
}

/** The requests of group members of both protocols, and of the tools that manage groups. */
export const GROUP_MOVES: Moves = {
  JoinGroup: (m) => {
    const { member } = m;
    const { groupId, memberId, groupInstanceId } = memberFields(m);
    return {
      groupId,
      memberId,
      groupInstanceId,
      sessionTimeoutMs: LONG_MS,
      rebalanceTimeoutMs: LONG_MS,
      protocolType: 'consumer',
      protocols: m
        .usually(['range'], ['range', 'sticky'], ['sticky'], [])
        .map((name) => ({ name, metadata: subscription(m.topic()) })),
      ...m.usually({}, { groupId: '' }, { sessionTimeoutMs: 1 }, { protocolType: '' }, { protocolType: 'connect' }),
      learn: (response) => {
        const { generationId = -1, memberId: given = '' } = response;
        if (generationId >= 0) member.epoch = generationId;
        member.memberId = generationId >= 0 || memberId === '' ? given : '';
      },
    };
  },
  SyncGroup: (m) => ({
    ...memberFields(m),
    protocolType: m.usually('consumer', null, 'connect'),
    protocolName: m.usually('range', null, 'sticky'),
    assignments: m.members
      .map(({ memberId }, i) => ({ memberId, assignment: assignment(i) }))
      .filter(({ memberId }) => memberId !== ''),
  }),
  Heartbeat: (m) => ({ ...memberFields(m), ...m.usually({}, { groupId: '' }) }),
  LeaveGroup: (m, version) => {
    const { groupId, memberId, groupInstanceId } = memberFields(m);
    if (m.flip()) m.member.memberId = '';
    return version < 3 ? { groupId, memberId } : { groupId, members: m.usually([{ memberId, groupInstanceId }], []) };
  },
  ConsumerGroupHeartbeat: (m) => {
    const { member } = m;
    const memberEpoch = member.epoch <= 0 ? m.usually(0, 1, -1) : m.usually(m.near(member.epoch), 0, -1, -1, -2);
    const isFull = memberEpoch === 0 || m.below(4) === 0;
    return {
      groupId: m.group(),
      memberId: member.name,
      memberEpoch,
      instanceId: member.instanceId,
      rackId: null,
      rebalanceTimeoutMs: isFull ? LONG_MS : -1,
      subscribedTopicNames: isFull ? m.some(() => m.topic()) : null,
      subscribedTopicRegex: null,
      // The uniform assignor's result depends on the hashes of random topic ids.
      serverAssignor: isFull ? 'range' : null,
      topicPartitions: memberEpoch === 0 ? [] : m.usually(member.owned, null, []),
      ...m.usually(
        {},
        { groupId: '' },
        { instanceId: '' },
        { rackId: '' },
        { rackId: 'r' },
        { serverAssignor: 'unknown' },
        { rebalanceTimeoutMs: -1 },
        { subscribedTopicNames: null },
        { topicPartitions: null },
        { memberEpoch: -3 },
        { subscribedTopicRegex: m.pick('(', '[a', '*') },
      ),
      learn: (response) => {
        member.memberId = member.name;
        member.epoch = response.memberEpoch ?? 0;
        member.owned = response.assignment?.topicPartitions ?? member.owned;
      },
    };
  },
  OffsetCommit: (m) => {
    const { generationId, ...fields } = memberFields(m);
    return {
      ...fields,
      generationIdOrMemberEpoch: fields.memberId === '' ? m.usually(-1, 0) : generationId,
      retentionTimeMs: -1,
      topics: committedTopics(m),
    };
  },
  OffsetFetch: (m, version) => {
    const { groupId, memberId, generationId } = memberFields(m);
    const topics = version >= 2 && m.flip() ? null : [{ ...m.topicWithId(), partitionIndexes: [m.partition()] }];
    const member = m.pick({ memberId, memberEpoch: generationId }, { memberId: null, memberEpoch: -1 });
    return {
      requireStable: m.flip(),
      ...(version < 8 ? { groupId, topics } : { groups: [{ groupId, ...member, topics }] }),
    };
  },
  OffsetDelete: (m) => ({
    groupId: m.group(),
    topics: [{ name: m.topic(), partitions: [{ partitionIndex: m.partition() }] }],
  }),
  DescribeGroups: (m) => ({ groups: m.some(() => m.group()), includeAuthorizedOperations: m.flip() }),
  ConsumerGroupDescribe: (m) => ({
    groupIds: m.some(() => m.usually(m.group(), '')),
    includeAuthorizedOperations: m.flip(),
  }),
  ListGroups: (m) => ({
    statesFilter: m.pick([], [], ['Stable'], ['empty', 'unknown']),
    typesFilter: m.pick([], [], ['classic'], ['Consumer']),
  }),
  DeleteGroups: (m) => ({ groupsNames: m.some(() => m.group()) }),
};
