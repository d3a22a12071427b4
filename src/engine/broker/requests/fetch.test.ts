import { describe, expect, test } from 'vitest';
import { errorCode } from '../../protocol/errors.ts';
import { fetchRequest, fetchRequestFetchPartition } from '../../protocol/generated/fetch-request.ts';
import {
  advance,
  consumerFetch,
  fetched,
  followerFetch,
  makeFollower,
  makeLeader,
  newTestBroker,
  offsets,
  produce,
  request,
  responseTo,
  sendLeaderAndIsr,
  sendUpdateMetadata,
  testPartition,
  TOPIC,
  TOPIC_ID,
} from '../broker.test-support.ts';

describe('delayed fetches', () => {
  test('delays a fetch without data for its wait time and then returns no records', () => {
    const leader = newTestBroker(1);
    makeLeader(leader, [1]);
    const id = consumerFetch(leader, 0, {}, 300);
    expect(fetched(leader.effects, id)).toBeNull();
    expect(leader.state.delayedFetch.operations.length).toBe(1);
    expect(fetched(advance(leader, 299), id)).toBeNull();
    expect(fetched(advance(leader, 1), id)).toMatchObject({ error: 0, records: 0 });
    expect(leader.state.delayedFetch.operations).toEqual([]);
  });

  test('responds immediately when the wait time is zero', () => {
    const leader = newTestBroker(1);
    makeLeader(leader, [1]);
    const id = consumerFetch(leader, 0, {}, 0);
    expect(fetched(leader.effects, id)).toMatchObject({ error: 0, records: 0 });
  });

  test('waits until minBytes are available', () => {
    const leader = newTestBroker(1);
    makeLeader(leader, [1]);
    const id = consumerFetch(leader, 0, {}, 10_000, 150);
    produce(leader, 1, ['a']);
    expect(fetched(leader.effects, id)).toBeNull();
    produce(leader, 1, ['b']);
    produce(leader, 1, ['c']);
    expect(fetched(leader.effects, id)).toMatchObject({ records: 3 });
  });

  test("completes a follower's fetch on append but not when the high watermark advances", () => {
    const leader = newTestBroker(1);
    makeLeader(leader, [1, 2, 3]);
    followerFetch(leader, 2, 0);
    produce(leader, 1);
    const two = followerFetch(leader, 2, 1);
    followerFetch(leader, 3, 1);
    expect(offsets(leader).hw).toBe(1);
    expect(fetched(leader.effects, two)).toBeNull();
    produce(leader, 1);
    expect(fetched(leader.effects, two)).toMatchObject({ records: 1, hw: 1 });
  });

  test("completes a follower's fetch immediately when the leader steps down", () => {
    const leader = newTestBroker(1);
    makeLeader(leader, [1, 2]);
    const id = followerFetch(leader, 2, 0);
    sendLeaderAndIsr(leader, { leader: 2, replicas: [1, 2], leaderEpoch: 1, partitionEpoch: 1 });
    expect(fetched(leader.effects, id)).toMatchObject({ error: errorCode('FENCED_LEADER_EPOCH') });
  });

  test('immediately returns no records to a consumer beyond the high watermark', () => {
    const leader = newTestBroker(1);
    makeLeader(leader, [1, 2]);
    produce(leader, 1);
    const id = consumerFetch(leader, 1);
    expect(fetched(leader.effects, id)).toMatchObject({ error: 0, records: 0, hw: 0 });
  });

  test('returns records to consumers only up to the high watermark', () => {
    const leader = newTestBroker(1);
    makeLeader(leader, [1, 2]);
    produce(leader, 1);
    produce(leader, 1);
    followerFetch(leader, 2, 1);
    const id = consumerFetch(leader, 0);
    expect(fetched(leader.effects, id)).toMatchObject({ records: 1, hw: 1 });
  });
});

describe('fencing', () => {
  test('returns FENCED_LEADER_EPOCH for an older epoch and UNKNOWN_LEADER_EPOCH for a newer one', () => {
    const leader = newTestBroker(1);
    makeLeader(leader, [1, 2], { leaderEpoch: 3 });
    const older = followerFetch(leader, 2, 0, { currentLeaderEpoch: 2 });
    expect(fetched(leader.effects, older)).toMatchObject({ error: errorCode('FENCED_LEADER_EPOCH') });
    const newer = followerFetch(leader, 2, 0, { currentLeaderEpoch: 4 });
    expect(fetched(leader.effects, newer)).toMatchObject({ error: errorCode('UNKNOWN_LEADER_EPOCH') });
  });

  test('a follower rejects other followers but serves consumers up to its own high watermark', () => {
    const follower = newTestBroker(1);
    makeFollower(follower, 2, [1, 2, 3]);
    const other = followerFetch(follower, 3, 0);
    expect(fetched(follower.effects, other)).toMatchObject({ error: errorCode('NOT_LEADER_OR_FOLLOWER') });
    const consumer = consumerFetch(follower, 0, {}, 0);
    expect(fetched(follower.effects, consumer)).toMatchObject({ error: 0, records: 0, hw: 0 });
  });

  test('returns UNKNOWN_LEADER_EPOCH to an unassigned replica even if the epoch matches', () => {
    const leader = newTestBroker(1);
    makeLeader(leader, [1, 2]);
    const id = followerFetch(leader, 7, 0);
    expect(fetched(leader.effects, id)).toMatchObject({ error: errorCode('UNKNOWN_LEADER_EPOCH') });
  });

  test('rejects an unknown topic id and an unknown partition', () => {
    const leader = newTestBroker(1);
    makeLeader(leader, [1]);
    const partition = fetchRequestFetchPartition({ partition: 0, partitionMaxBytes: 1000 });
    const unknownId = request(
      leader,
      'Fetch',
      fetchRequest({
        maxWaitMs: 500,
        minBytes: 1,
        topics: [{ topic: '', topicId: 'f'.repeat(32), partitions: [partition] }],
      }),
    );
    expect(fetched(leader.effects, unknownId)).toMatchObject({ error: errorCode('UNKNOWN_TOPIC_ID') });
    const unknownPartition = consumerFetch(leader, 0, { partition: 9 });
    expect(fetched(leader.effects, unknownPartition)).toMatchObject({ error: errorCode('UNKNOWN_TOPIC_OR_PARTITION') });
  });

  test('returns OFFSET_OUT_OF_RANGE for an offset outside the log', () => {
    const leader = newTestBroker(1);
    makeLeader(leader, [1]);
    const id = consumerFetch(leader, 5);
    expect(fetched(leader.effects, id)).toMatchObject({ error: errorCode('OFFSET_OUT_OF_RANGE') });
  });
});

describe('diverging epochs', () => {
  test("returns the diverging epoch without records and does not update the follower's state", () => {
    const leader = newTestBroker(1);
    makeLeader(leader, [1, 2]);
    produce(leader, 1);
    sendLeaderAndIsr(leader, { leader: 1, replicas: [1, 2], leaderEpoch: 2, partitionEpoch: 1 });
    const id = followerFetch(leader, 2, 3, { lastFetchedEpoch: 1 });
    expect(fetched(leader.effects, id)).toMatchObject({ error: 0, records: 0, diverging: { epoch: 0, endOffset: 1 } });
    const { role } = testPartition(leader);
    expect(role.kind === 'leader' ? role.followers[0]?.logEndOffset : null).toBe(-1);
  });

  test('returns OFFSET_OUT_OF_RANGE for an epoch that the leader does not know', () => {
    const leader = newTestBroker(1);
    makeLeader(leader, [1, 2]);
    const id = followerFetch(leader, 2, 0, { lastFetchedEpoch: 9 });
    expect(fetched(leader.effects, id)).toMatchObject({ error: errorCode('OFFSET_OUT_OF_RANGE') });
  });
});

describe('limits', () => {
  test('lets only the first batch exceed the limit', () => {
    const leader = newTestBroker(1);
    makeLeader(leader, [1]);
    produce(leader, 1, ['a']);
    produce(leader, 1, ['b']);
    const id = consumerFetch(leader, 0, { partitionMaxBytes: 1 });
    expect(fetched(leader.effects, id)).toMatchObject({ records: 1 });
  });

  test('applies fetch.max.bytes to followers too', () => {
    const leader = newTestBroker(1, { 'fetch.max.bytes': '1024' });
    makeLeader(leader, [1, 2]);
    for (let i = 0; i < 3; i++) produce(leader, 1, ['x'.repeat(600)]);
    const id = followerFetch(leader, 2, 0);
    expect(fetched(leader.effects, id)).toMatchObject({ records: 1 });
  });

  test("returns one partition's records despite an error in another", () => {
    const leader = newTestBroker(1);
    makeLeader(leader, [1]);
    sendUpdateMetadata(leader, [1], { partitionIndex: 1, leader: 2, leaderEpoch: 0, isr: [2], replicas: [2] });
    produce(leader, 1);
    const partitions = [0, 1].map((partition) => fetchRequestFetchPartition({ partition, partitionMaxBytes: 1000 }));
    const id = request(
      leader,
      'Fetch',
      fetchRequest({
        maxWaitMs: 500,
        minBytes: 1,
        maxBytes: 1000,
        topics: [{ topic: TOPIC, topicId: TOPIC_ID, partitions }],
      }),
    );
    const answered = responseTo(leader.effects, id, 'Fetch')?.responses[0]?.partitions;
    expect(answered?.map((each) => [each.partitionIndex, each.errorCode, each.records?.length])).toEqual([
      [0, 0, 1],
      [1, errorCode('NOT_LEADER_OR_FOLLOWER'), 0],
    ]);
  });
});
