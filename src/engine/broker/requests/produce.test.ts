import { describe, expect, test } from 'vitest';
import { errorCode } from '../../protocol/errors.ts';
import { produceRequest } from '../../protocol/generated/produce-request.ts';
import {
  advance,
  followerFetch,
  makeFollower,
  makeLeader,
  newTestBroker,
  offsets,
  produce,
  produceError,
  produceNow,
  request,
  responseTo,
  sendLeaderAndIsr,
  sendUpdateMetadata,
  testBatch,
  TOPIC,
} from '../broker.test-support.ts';
import { ZERO_UUID } from '../../protocol/codec.ts';

describe('Produce', () => {
  test('responds to acks=1 with the offset once the leader has appended', () => {
    const leader = newTestBroker(1);
    makeLeader(leader, [1, 2]);
    produce(leader, 1, ['a', 'b']);
    const id = produce(leader, 1);
    expect(responseTo(leader.effects, id, 'Produce')?.responses[0]?.partitionResponses[0]).toMatchObject({
      errorCode: 0,
      baseOffset: 2,
      logStartOffset: 0,
    });
  });

  test('sends no response for acks=0 and closes the connection on an error', () => {
    const leader = newTestBroker(1);
    makeLeader(leader, [1]);
    const fine = produce(leader, 0);
    expect(leader.effects).toContainEqual({ type: 'finish', requestId: fine });
    sendLeaderAndIsr(leader, { leader: 2, replicas: [1, 2], leaderEpoch: 1, partitionEpoch: 1 });
    sendUpdateMetadata(leader, [1, 2]);
    sendLeaderAndIsr(leader, { leader: 2, replicas: [1, 2], leaderEpoch: 1, partitionEpoch: 1 });
    const refused = produce(leader, 0);
    expect(leader.effects).toContainEqual({ type: 'closeRequest', requestId: refused });
    expect(leader.effects.some((effect) => effect.type === 'respond')).toBe(false);
  });

  test('responds to acks=all with the offset once the high watermark passes it', () => {
    const leader = newTestBroker(1);
    makeLeader(leader, [1, 2]);
    const id = produce(leader, -1);
    expect(produceError(leader.effects, id)).toBeNull();
    followerFetch(leader, 2, 1);
    expect(responseTo(leader.effects, id, 'Produce')?.responses[0]?.partitionResponses[0]).toMatchObject({
      errorCode: 0,
      baseOffset: 0,
    });
  });

  test('responds to acks=all immediately when the ISR contains only the leader', () => {
    const leader = newTestBroker(1);
    makeLeader(leader, [1]);
    expect(produceNow(leader, -1)).toBe(0);
  });

  test('returns REQUEST_TIMED_OUT on timeout and leaves the record in the log', () => {
    const leader = newTestBroker(1);
    makeLeader(leader, [1, 2]);
    const id = produce(leader, -1, ['m'], 5000);
    expect(produceError(advance(leader, 4999), id)).toBeNull();
    expect(produceError(advance(leader, 1), id)).toBe(errorCode('REQUEST_TIMED_OUT'));
    expect(offsets(leader).leo).toBe(1);
  });

  test('counts replicas being added by a reassignment in the effective min ISR', () => {
    const leader = newTestBroker(1);
    makeLeader(leader, [1, 2, 3], { isr: [1], addingReplicas: [2, 3] }, { 'min.insync.replicas': '2' });
    expect(produceNow(leader, -1)).toBe(errorCode('NOT_ENOUGH_REPLICAS'));
    expect(produceNow(leader, 1)).toBe(0);
    expect(offsets(leader)).toEqual({ leo: 1, hw: 0 });
  });

  test('rejects acks=all without appending when the ISR is below min.insync.replicas', () => {
    const leader = newTestBroker(1);
    makeLeader(leader, [1, 2], { isr: [1] }, { 'min.insync.replicas': '2' });
    expect(produceNow(leader, -1)).toBe(errorCode('NOT_ENOUGH_REPLICAS'));
    expect(offsets(leader).leo).toBe(0);
    expect(produceNow(leader, 1)).toBe(0);
    expect(offsets(leader)).toEqual({ leo: 1, hw: 0 });
  });

  test('returns NOT_LEADER_OR_FOLLOWER and the current leader from a follower', () => {
    const follower = newTestBroker(1);
    makeFollower(follower, 2, [1, 2]);
    const id = produce(follower, 1);
    const body = responseTo(follower.effects, id, 'Produce');
    expect(body?.responses[0]?.partitionResponses[0]).toMatchObject({
      errorCode: errorCode('NOT_LEADER_OR_FOLLOWER'),
      currentLeader: { leaderId: 2, leaderEpoch: 0 },
    });
    expect(body?.nodeEndpoints).toEqual([{ nodeId: 2, host: 'b2', port: 9092, rack: null }]);
    expect(follower.traces.find((event) => event.type === 'RequestRefused')).toMatchObject({
      api: 'Produce',
      error: 'NOT_LEADER_OR_FOLLOWER',
      from: 'producer',
    });
  });

  test('returns UNKNOWN_TOPIC_OR_PARTITION for a partition that is not in the metadata cache', () => {
    const broker = newTestBroker(1);
    expect(produceNow(broker, 1)).toBe(errorCode('UNKNOWN_TOPIC_OR_PARTITION'));
  });

  test('returns INVALID_REQUIRED_ACKS for an invalid acks value and appends nothing', () => {
    const leader = newTestBroker(1);
    makeLeader(leader, [1]);
    expect(produceNow(leader, 2)).toBe(errorCode('INVALID_REQUIRED_ACKS'));
    expect(offsets(leader).leo).toBe(0);
  });

  test('fails a delayed produce with NOT_LEADER_OR_FOLLOWER when the leader steps down', () => {
    const leader = newTestBroker(1);
    makeLeader(leader, [1, 2]);
    const id = produce(leader, -1);
    sendLeaderAndIsr(leader, { leader: 2, replicas: [1, 2], leaderEpoch: 1, partitionEpoch: 1 });
    expect(produceError(leader.effects, id)).toBe(errorCode('NOT_LEADER_OR_FOLLOWER'));
  });

  test("reports each partition's result once all partitions of the request are complete", () => {
    const leader = newTestBroker(1);
    makeLeader(leader, [1, 2]);
    const topicData = [
      { name: TOPIC, topicId: ZERO_UUID, partitionData: [{ index: 0, records: [testBatch(['m'])] }] },
      { name: 'nowhere', topicId: ZERO_UUID, partitionData: [{ index: 0, records: [testBatch(['m'])] }] },
    ];
    const id = request(leader, 'Produce', produceRequest({ acks: -1, timeoutMs: 1000, topicData }));
    expect(responseTo(leader.effects, id, 'Produce')).toBeNull();
    followerFetch(leader, 2, 1);
    const responses = responseTo(leader.effects, id, 'Produce')?.responses;
    expect(responses?.map((topic) => [topic.name, topic.partitionResponses[0]?.errorCode])).toEqual([
      [TOPIC, 0],
      ['nowhere', errorCode('UNKNOWN_TOPIC_OR_PARTITION')],
    ]);
  });

  test('rejects a corrupt batch without a message or offset and appends nothing', () => {
    const leader = newTestBroker(1);
    makeLeader(leader, [1]);
    const damaged = testBatch(['m']);
    damaged[damaged.length - 1] = (damaged[damaged.length - 1] ?? 0) ^ 1;
    const id = request(
      leader,
      'Produce',
      produceRequest({
        acks: 1,
        timeoutMs: 1000,
        topicData: [{ name: TOPIC, topicId: ZERO_UUID, partitionData: [{ index: 0, records: [damaged] }] }],
      }),
    );
    const response = responseTo(leader.effects, id, 'Produce')?.responses[0]?.partitionResponses[0];
    expect(response).toMatchObject({
      errorCode: errorCode('CORRUPT_MESSAGE'),
      errorMessage: null,
      recordErrors: [],
      logStartOffset: -1,
    });
    expect(offsets(leader).leo).toBe(0);
  });
});
