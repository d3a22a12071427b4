import type { Member, Model, Move, Moves } from './model.ts';
import { PREFIX } from './transcript.ts';

type Topics = NonNullable<Move<'ShareAcknowledge'>['topics']>;

const RELEASE = 2;

/** Returns acknowledgments for some of the records that a member, usually the acting one, has acquired. */
function acknowledgments(m: Model, isRenewAck: boolean): Topics {
  const { held } = m.usually(m.member, ...m.members);
  const [
    range = { topicId: m.topicWithId().topicId, partitionIndex: m.partition(), firstOffset: m.below(5), lastOffset: 4 },
  ] = held.splice(m.below(held.length + 1) - 1, 1);
  const { topicId, partitionIndex, firstOffset } = range;
  const lastOffset = m.pick(range.lastOffset, range.lastOffset, firstOffset);
  if (isRenewAck) held.push(range);
  else if (lastOffset < range.lastOffset) held.push({ ...range, firstOffset: lastOffset + 1 });
  const type = (): number => (isRenewAck ? 4 : m.pick(1, 1, 2, 2, 2, 2, 2, 3, 0));
  const batch = {
    firstOffset,
    lastOffset: m.near(lastOffset),
    acknowledgeTypes: m.usually(Array.from({ length: m.pick(1, 1, lastOffset - firstOffset + 1) }, type), [], [4], [9]),
  };
  return [
    { topicId, partitions: [{ partitionIndex, acknowledgementBatches: m.usually([batch], [], [batch, batch]) }] },
  ];
}

function releasesRecords(topics: Topics): boolean {
  return topics
    .flatMap(({ partitions = [] }) => partitions)
    .flatMap(({ acknowledgementBatches = [] }) => acknowledgementBatches)
    .some(({ acknowledgeTypes = [] }) => acknowledgeTypes.includes(RELEASE));
}

function sessionFields(m: Model): { groupId: string | null; memberId: string | null; shareSessionEpoch: number } {
  const { name, sessionEpoch } = m.member;
  return {
    groupId: `${PREFIX}g`,
    memberId: name,
    shareSessionEpoch: sessionEpoch,
    ...m.usually(
      {},
      { groupId: null },
      { memberId: m.pick(null, '') },
      { shareSessionEpoch: -1 },
      { shareSessionEpoch: m.pick(0, -1, -2, sessionEpoch + 1) },
    ),
  };
}

function learnSession(member: Member, sentEpoch: number, error: unknown): void {
  if (error === 'NONE') member.sessionEpoch = sentEpoch + 1;
  else if (error !== 'INVALID_REQUEST') member.sessionEpoch = 0;
}

/** Returns a request to the share coordinator, for a group that no leader uses. */
function stateRequest(m: Model): Move<'WriteShareGroupState'> & { readonly learn?: never } {
  const firstOffset = m.below(9);
  const stateBatches = [
    {
      firstOffset,
      lastOffset: firstOffset + m.below(4),
      deliveryState: m.pick(0, 2, 4),
      deliveryCount: 1 + m.below(3),
    },
  ];
  const partition = {
    partition: m.partition(),
    stateEpoch: m.near(1),
    leaderEpoch: m.near(0),
    startOffset: m.below(4) - 1,
    deliveryCompleteCount: m.below(3),
    stateBatches,
  };
  return {
    groupId: m.usually(`${PREFIX}state`, ''),
    topics: [{ topicId: m.topicWithId().topicId, partitions: m.usually([partition], []) }],
  };
}

export const STATE_MOVES: Moves = {
  InitializeShareGroupState: stateRequest,
  ReadShareGroupState: stateRequest,
  WriteShareGroupState: stateRequest,
  DeleteShareGroupState: stateRequest,
  ReadShareGroupStateSummary: stateRequest,
};

/** The requests of share consumers, and of the tools that manage their groups. */
export const SHARE_MOVES: Moves = {
  IncrementalAlterConfigs: (m) => ({
    resources: [
      {
        resourceType: 32,
        resourceName: `${PREFIX}g`,
        configs: [
          { name: 'share.auto.offset.reset', value: m.usually(m.pick('earliest', 'earliest', 'latest'), 'none') },
          m.pick(
            { name: 'share.isolation.level', value: m.usually('read_committed', 'serializable') },
            { name: 'share.isolation.level', value: 'read_committed' },
            { name: 'share.delivery.count.limit', value: m.usually(m.pick('2', '3', '4'), '11') },
            { name: 'share.renew.acknowledge.enable', value: 'false' },
          ),
          { name: 'share.partition.max.record.locks', value: '100' },
        ],
      },
    ],
  }),
  ShareGroupHeartbeat: (m) => {
    const { member } = m;
    const memberEpoch =
      member.epoch <= 0 ? m.usually(0, 1, -1) : m.usually(m.pick(m.near(member.epoch), member.epoch, -1), 0, -2);
    return {
      groupId: m.group(),
      memberId: member.name,
      memberEpoch,
      rackId: null,
      subscribedTopicNames: memberEpoch === 0 || m.below(4) === 0 ? m.some(() => m.topic()) : null,
      ...m.usually({}, { groupId: '' }, { memberId: '' }, { rackId: '' }, { rackId: 'r' }),
      learn: (response) => {
        member.epoch = response.memberEpoch ?? 0;
      },
    };
  },
  ShareFetch: (m, version) => {
    const { member } = m;
    const fields = sessionFields(m);
    const { topicId } = m.topicWithId();
    const isRenewAck = version >= 2 && m.usually(false, true);
    const acknowledges = m.usually(member.held.length > 0 && member.sessionEpoch > 0 && m.flip(), true);
    const request: Move<'ShareFetch'> = {
      ...fields,
      isRenewAck,
      ...(isRenewAck && m.usually(true, false)
        ? {}
        : {
            maxWaitMs: 100,
            minBytes: 1,
            maxBytes: m.usually(100_000, 0, 1),
            maxRecords: m.usually(m.pick(1, 2, 5, 500), 0),
          }),
      batchSize: m.pick(1, 3, 500),
      shareAcquireMode: version >= 2 ? m.below(2) : 0,
      topics: acknowledges
        ? acknowledgments(m, isRenewAck)
        : [{ topicId, partitions: [{ partitionIndex: m.partition() }] }],
      forgottenTopicsData: m.usually([], [{ topicId, partitions: [m.partition()] }]),
      learn: ({ errorCode, responses = [] }) => {
        learnSession(member, fields.shareSessionEpoch, errorCode);
        for (const topic of responses)
          for (const { partitionIndex = 0, acquiredRecords = [] } of topic.partitions ?? [])
            for (const { firstOffset = 0, lastOffset = 0 } of acquiredRecords)
              member.held.push({ topicId: topic.topicId ?? '', partitionIndex, firstOffset, lastOffset });
      },
    };
    // Kafka stores a fetch's acknowledgments while it acquires records, so threads decide whether it gets a released one.
    return releasesRecords(request.topics ?? []) ? { ...request, maxRecords: 0 } : request;
  },
  ShareAcknowledge: (m, version) => {
    const { member } = m;
    const fields = sessionFields(m);
    const isRenewAck = version >= 2 && m.below(5) === 0;
    return {
      ...fields,
      isRenewAck,
      topics: acknowledgments(m, isRenewAck),
      learn: ({ errorCode }) => learnSession(member, fields.shareSessionEpoch, errorCode),
    };
  },
  ShareGroupDescribe: (m) => ({
    groupIds: m.some(() => m.usually(m.group(), '')),
    includeAuthorizedOperations: m.flip(),
  }),
  // Kafka retries for half a minute before it answers about a partition that does not exist.
  DescribeShareGroupOffsets: (m) => ({
    groups: [{ groupId: m.group(), topics: m.flip() ? null : [{ topicName: m.topic(), partitions: [0] }] }],
  }),
  AlterShareGroupOffsets: (m) => ({
    groupId: m.usually(m.group(), ''),
    topics: [
      { topicName: m.topic(), partitions: [{ partitionIndex: m.usually(0, 1, 7), startOffset: m.usually(0, -1, 2) }] },
    ],
  }),
  DeleteShareGroupOffsets: (m) => ({
    groupId: m.usually(m.group(), ''),
    topics: m.usually([{ topicName: m.topic() }], []),
  }),
};
