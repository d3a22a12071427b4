import type { Model, Moves } from './model.ts';
import type { BatchSpec } from './transcript.ts';

const leaderEpoch = (m: Model): number => m.usually(m.pick(-1, 0), 1, -2);

/** The requests that write and read partitions. */
export const LOG_MOVES: Moves = {
  Produce: (m) => {
    const { transactionalId, producerId, producerEpoch, sequences } = m.producer;
    const [topic, index, isPlain] = [m.topicWithId(), m.partition(), m.below(4) === 0];
    const key = [topic.name, index, producerId, producerEpoch].join();
    const baseSequence = m.near(sequences.get(key) ?? 0);
    const isTransactional = !isPlain && transactionalId !== null && m.usually(true, true, false);
    const batch: BatchSpec = {
      timestamps: Array.from({ length: 1 + m.below(m.batchRecords) }, () => 1000 * (1 + m.below(9))),
      ...(!isPlain && { producerId, producerEpoch: Math.max(0, m.near(producerEpoch)), baseSequence, isTransactional }),
      ...m.usually(
        {},
        { flaw: 'noKey' },
        { flaw: 'crc' },
        { flaw: 'large' },
        { flaw: 'truncated' },
        { baseOffset: 5 },
        { isControl: true },
        { timestamps: [-1] },
      ),
    };
    return {
      transactionalId: isTransactional ? m.usually(transactionalId, transactionalId, null) : null,
      acks: m.usually(-1, 1, 1, 2),
      timeoutMs: 5000,
      topicData: [
        {
          ...topic,
          partitionData: [
            { index, records: m.usually([batch], [batch], [], [batch, batch]) },
            ...m.usually([], [{ index: index + 1, records: [batch] }]),
          ],
        },
      ],
      learn: ({ responses }) => {
        if (!isPlain && responses?.[0]?.partitionResponses?.[0]?.baseOffset !== -1)
          sequences.set(key, baseSequence + batch.timestamps.length);
      },
    };
  },
  Fetch: (m) => {
    const { name: topic, topicId } = m.topicWithId();
    const [sessionId, sessionEpoch] = m.pick([0, -1], [0, -1], [m.session.id, m.near(m.session.epoch)]);
    const partition = {
      partition: m.partition(),
      currentLeaderEpoch: leaderEpoch(m),
      fetchOffset: m.usually(m.pick(0, 0, 1, 3), -1, 99),
      lastFetchedEpoch: m.usually(-1, 0, 1),
      logStartOffset: -1,
      partitionMaxBytes: m.usually(100_000, 0, 1),
    };
    return {
      clusterId: null,
      replicaId: -1,
      replicaState: { replicaId: -1, replicaEpoch: -1 },
      maxBytes: m.usually(100_000, 0, 1),
      isolationLevel: m.below(2),
      sessionId,
      sessionEpoch,
      topics: m.usually(
        [
          {
            topic,
            topicId,
            partitions: m.usually([partition], [partition, { ...partition, partition: 1 - partition.partition }]),
          },
        ],
        [],
      ),
      forgottenTopicsData: m.usually([], [{ topic, topicId, partitions: [0] }]),
      learn: ({ sessionId: id = 0 }) => {
        if (sessionEpoch >= 0) Object.assign(m.session, { id, epoch: id === 0 ? 0 : sessionEpoch + 1 });
      },
    };
  },
  ListOffsets: (m) => ({
    replicaId: -1,
    isolationLevel: m.below(2),
    timeoutMs: 5000,
    topics: [
      {
        name: m.topic(),
        partitions: m.some(() => ({
          partitionIndex: m.partition(),
          currentLeaderEpoch: leaderEpoch(m),
          timestamp: m.usually(m.pick(-1, -2, -3, 0, 5000, 8500), -4, -5, -6, -7),
        })),
      },
    ],
  }),
  OffsetForLeaderEpoch: (m) => ({
    replicaId: -1,
    topics: m.some(() => ({
      topic: m.topic(),
      partitions: [{ partition: m.partition(), currentLeaderEpoch: leaderEpoch(m), leaderEpoch: m.near(0) }],
    })),
  }),
  DeleteRecords: (m) => ({
    timeoutMs: 5000,
    topics: [
      { name: m.topic(), partitions: [{ partitionIndex: m.partition(), offset: m.usually(m.below(3), -1, -2, 99) }] },
    ],
  }),
  DescribeProducers: (m) => ({ topics: m.some(() => ({ name: m.topic(), partitionIndexes: [m.partition()] })) }),
  DescribeLogDirs: (m) => ({ topics: m.some(() => ({ topic: m.topic(), partitions: [m.partition()] })) }),
};
