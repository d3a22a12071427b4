import { describe, expect, test } from 'vitest';
import { errorCode } from '../../protocol/errors.ts';
import {
  fetchResponse,
  fetchResponseFetchableTopicResponse,
  fetchResponsePartitionData,
  type FetchResponsePartitionData,
} from '../../protocol/generated/fetch-response.ts';
import {
  listOffsetsResponse,
  listOffsetsResponseListOffsetsPartitionResponse,
} from '../../protocol/generated/list-offsets-response.ts';
import type { RequestFrame } from '../../protocol/wire.ts';
import {
  acceptConnection,
  advance,
  respondTo,
  connects,
  makeFollower,
  newTestBroker,
  offsets,
  sentRequests,
  testBatch,
  testPartition,
  TOPIC,
  TOPIC_ID,
  type OpenConnection,
  type TestBroker,
} from '../broker.test-support.ts';
import { getFetcher } from './fetcher-state.ts';

interface Following {
  readonly follower: TestBroker;
  readonly to: OpenConnection;
  /** The follower's request in flight. */
  sent: RequestFrame;
}

/** Starts broker 1 as a follower of broker 2, with its first fetch in flight. */
function startFollowing(): Following {
  const follower = newTestBroker(1);
  makeFollower(follower, 2, [1, 2]);
  const to = connects(follower.effects)[0];
  if (to === undefined) throw new Error('a connection to the leader expected');
  const sent = sentRequests(acceptConnection(follower, to))[0]?.frame;
  if (sent === undefined) throw new Error('a fetch expected');
  return { follower, to, sent };
}

function takeSent(following: Following): RequestFrame | null {
  const sent = sentRequests(following.follower.effects)[0]?.frame ?? null;
  if (sent !== null) following.sent = sent;
  return sent;
}

function respondToFetch(following: Following, fields: Partial<FetchResponsePartitionData>): void {
  const partitions = [fetchResponsePartitionData({ highWatermark: 0, logStartOffset: 0, ...fields })];
  respondTo(
    following.follower,
    following.to,
    following.sent,
    'Fetch',
    fetchResponse({ responses: [fetchResponseFetchableTopicResponse({ topicId: TOPIC_ID, partitions })] }),
  );
  takeSent(following);
}

function respondToListOffsets(following: Following, offset: number, error = 0): void {
  const partitions = [listOffsetsResponseListOffsetsPartitionResponse({ offset, errorCode: error, leaderEpoch: 0 })];
  respondTo(
    following.follower,
    following.to,
    following.sent,
    'ListOffsets',
    listOffsetsResponse({ topics: [{ name: TOPIC, partitions }] }),
  );
  takeSent(following);
}

/** Replicates three records of epoch 0 and leaves the next fetch in flight. */
function withThreeRecords(): Following {
  const following = startFollowing();
  const records = [0, 1, 2].map((baseOffset) => testBatch(['m'], { baseOffset, partitionLeaderEpoch: 0 }));
  respondToFetch(following, { records, highWatermark: 3 });
  expect(offsets(following.follower)).toEqual({ leo: 3, hw: 3 });
  return following;
}

function fetchOffset(sent: RequestFrame): number | null {
  return sent.api === 'Fetch' ? (sent.body.topics[0]?.partitions[0]?.fetchOffset ?? null) : null;
}

describe('OFFSET_OUT_OF_RANGE at a follower', () => {
  const outOfRange = { errorCode: errorCode('OFFSET_OUT_OF_RANGE'), highWatermark: -1 };

  test("truncates to the leader's log end offset when that is lower", () => {
    const following = withThreeRecords();
    respondToFetch(following, outOfRange);
    expect(following.sent).toMatchObject({
      api: 'ListOffsets',
      body: { replicaId: 1, topics: [{ name: TOPIC, partitions: [{ timestamp: -1, currentLeaderEpoch: 0 }] }] },
    });
    respondToListOffsets(following, 1);
    expect(offsets(following.follower)).toEqual({ leo: 1, hw: 1 });
    expect(fetchOffset(following.sent)).toBe(1);
    expect(following.follower.traces.find((event) => event.type === 'LogTruncated')).toMatchObject({
      from: 3,
      to: 1,
      reason: 'outOfRange',
    });
  });

  test("restarts the log at the leader's start offset when that is past its end", () => {
    const following = withThreeRecords();
    respondToFetch(following, outOfRange);
    respondToListOffsets(following, 20);
    expect(following.sent).toMatchObject({
      api: 'ListOffsets',
      body: { topics: [{ partitions: [{ timestamp: -2 }] }] },
    });
    respondToListOffsets(following, 10);
    expect(testPartition(following.follower).log).toMatchObject({
      logStartOffset: 10,
      logEndOffset: 10,
      highWatermark: 10,
    });
    expect(fetchOffset(following.sent)).toBe(10);
  });

  test('keeps the log if the leader has caught up in the meantime', () => {
    const following = withThreeRecords();
    respondToFetch(following, outOfRange);
    respondToListOffsets(following, 5);
    respondToListOffsets(following, 0);
    expect(offsets(following.follower)).toEqual({ leo: 3, hw: 3 });
    expect(fetchOffset(following.sent)).toBe(3);
  });

  test('backs off when ListOffsets returns an error', () => {
    const following = withThreeRecords();
    respondToFetch(following, outOfRange);
    respondToListOffsets(following, -1, errorCode('NOT_LEADER_OR_FOLLOWER'));
    expect(sentRequests(following.follower.effects)).toEqual([]);
    expect(sentRequests(advance(following.follower, 999))).toEqual([]);
    expect(sentRequests(advance(following.follower, 1)).map((each) => each.frame.api)).toEqual(['Fetch']);
  });
});

describe('fetch responses', () => {
  test('marks the partition as failed when fetched records are out of order', () => {
    const following = withThreeRecords();
    respondToFetch(following, { records: [testBatch(['x'], { baseOffset: 1, partitionLeaderEpoch: 0 })] });
    expect(following.follower.state.failedPartitions).toEqual(['orders-0']);
    expect(getFetcher(following.follower.state, 'fetcher-0-2')?.partitions).toEqual([]);
    expect(offsets(following.follower).leo).toBe(3);
  });

  test.each([
    'UNKNOWN_LEADER_EPOCH',
    'NOT_LEADER_OR_FOLLOWER',
    'UNKNOWN_TOPIC_OR_PARTITION',
    'UNKNOWN_TOPIC_ID',
    'INCONSISTENT_TOPIC_ID',
    'KAFKA_STORAGE_ERROR',
  ] as const)('retries after replica.fetch.backoff.ms on %s', (error) => {
    const following = withThreeRecords();
    respondToFetch(following, { errorCode: errorCode(error), highWatermark: -1 });
    expect(sentRequests(following.follower.effects)).toEqual([]);
    expect(sentRequests(advance(following.follower, 999))).toEqual([]);
    expect(sentRequests(advance(following.follower, 1)).map((each) => each.frame.api)).toEqual(['Fetch']);
    expect(following.follower.state.failedPartitions).toEqual([]);
  });

  test('fetches a corrupt batch again after a backoff', () => {
    const following = withThreeRecords();
    const damaged = testBatch(['x'], { baseOffset: 3, partitionLeaderEpoch: 0 });
    damaged[damaged.length - 1] = (damaged[damaged.length - 1] ?? 0) ^ 1;
    respondToFetch(following, { records: [damaged] });
    expect(offsets(following.follower).leo).toBe(3);
    expect(sentRequests(advance(following.follower, 1000)).map((each) => fetchOffset(each.frame))).toEqual([3]);
  });

  test("adopts the leader's high watermark up to its own log end, even if it decreases", () => {
    const following = withThreeRecords();
    respondToFetch(following, {
      records: [testBatch(['x'], { baseOffset: 3, partitionLeaderEpoch: 0 })],
      highWatermark: 9,
    });
    expect(offsets(following.follower)).toEqual({ leo: 4, hw: 4 });
    respondToFetch(following, { highWatermark: 2 });
    expect(offsets(following.follower)).toEqual({ leo: 4, hw: 2 });
  });

  test('truncates on a diverging epoch and ignores the high watermark in that response', () => {
    const following = withThreeRecords();
    respondToFetch(following, { divergingEpoch: { epoch: 0, endOffset: 2 }, highWatermark: 9 });
    expect(offsets(following.follower)).toEqual({ leo: 2, hw: 2 });
    expect(fetchOffset(following.sent)).toBe(2);
  });

  test('sends the last fetched epoch and the replica id and epoch', () => {
    const following = withThreeRecords();
    expect(following.sent).toMatchObject({
      api: 'Fetch',
      clientId: 'broker-1-fetcher-0',
      body: {
        replicaState: { replicaId: 1, replicaEpoch: 101 },
        maxWaitMs: 500,
        minBytes: 1,
        sessionId: 0,
        sessionEpoch: 0,
        topics: [
          {
            topicId: TOPIC_ID,
            partitions: [{ fetchOffset: 3, lastFetchedEpoch: 0, currentLeaderEpoch: 0, logStartOffset: 0 }],
          },
        ],
      },
    });
  });
});

test('a follower does not truncate to a log end that it requested in an earlier leader epoch', () => {
  const following = startFollowing();
  respondToFetch(following, { records: [testBatch(['a'], { baseOffset: 0, partitionLeaderEpoch: 0 })] });
  respondToFetch(following, { errorCode: errorCode('OFFSET_OUT_OF_RANGE') });
  makeFollower(following.follower, 2, [1, 2], { leaderEpoch: 1 });
  respondToListOffsets(following, 0);
  expect(offsets(following.follower).leo).toBe(1);
});
