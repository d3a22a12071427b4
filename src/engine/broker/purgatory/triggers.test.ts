import { describe, expect, test } from 'vitest';
import { errorCode, type ErrorName } from '../../protocol/errors.ts';
import { stopReplicaRequest } from '../../protocol/generated/stop-replica-request.ts';
import {
  advance,
  consumerFetch,
  CONTROLLER_EPOCH,
  fetched,
  followerFetch,
  makeFollower,
  makeLeader,
  newTestBroker,
  produce,
  produceError,
  request,
  sendLeaderAndIsr,
  TOPIC,
  type TestBroker,
} from '../broker.test-support.ts';

function stopReplica(broker: TestBroker, deletePartition: boolean): void {
  const partitionStates = [{ partitionIndex: 0, leaderEpoch: 1, deletePartition }];
  request(
    broker,
    'StopReplica',
    stopReplicaRequest({
      controllerId: 1,
      controllerEpoch: CONTROLLER_EPOCH,
      topicStates: [{ topicName: TOPIC, partitionStates }],
    }),
  );
}

function stepDown(broker: TestBroker): void {
  sendLeaderAndIsr(broker, { leader: 2, replicas: [1, 2], leaderEpoch: 1, partitionEpoch: 1 });
}

type Trigger = readonly [string, (broker: TestBroker) => void, ErrorName];

describe('a delayed follower fetch completes immediately', () => {
  const triggers: readonly Trigger[] = [
    ['records are appended', (broker) => produce(broker, 1), 'NONE'],
    ['the leader steps down', stepDown, 'FENCED_LEADER_EPOCH'],
    ['the replica is stopped and deleted', (broker) => stopReplica(broker, true), 'NOT_LEADER_OR_FOLLOWER'],
  ];
  test.each(triggers)('when %s', (_when, happen, error) => {
    const broker = newTestBroker(1);
    makeLeader(broker, [1, 2]);
    const parked = followerFetch(broker, 2, 0);
    expect(fetched(broker.effects, parked)).toBeNull();
    happen(broker);
    expect(fetched(broker.effects, parked)?.error).toBe(errorCode(error));
  });

  test('except on re-election of the leader, when it is fenced after its wait time', () => {
    const broker = newTestBroker(1);
    makeLeader(broker, [1, 2]);
    const parked = followerFetch(broker, 2, 0);
    sendLeaderAndIsr(broker, { leader: 1, replicas: [1, 2], leaderEpoch: 1, partitionEpoch: 1 });
    expect(fetched(broker.effects, parked)).toBeNull();
    expect(fetched(advance(broker, 500), parked)?.error).toBe(errorCode('FENCED_LEADER_EPOCH'));
  });
});

describe('a delayed acks=all produce completes immediately', () => {
  const triggers: readonly Trigger[] = [
    ['the last follower has the record', (broker) => followerFetch(broker, 2, 1), 'NONE'],
    ['the leader steps down', stepDown, 'NOT_LEADER_OR_FOLLOWER'],
    ['the replica is stopped and deleted', (broker) => stopReplica(broker, true), 'NOT_LEADER_OR_FOLLOWER'],
    [
      'a new epoch leaves the leader alone in sync',
      (broker) =>
        sendLeaderAndIsr(broker, { leader: 1, replicas: [1, 2], isr: [1], leaderEpoch: 1, partitionEpoch: 1 }),
      'NONE',
    ],
  ];
  test.each(triggers)('when %s', (_when, happen, error) => {
    const broker = newTestBroker(1);
    makeLeader(broker, [1, 2]);
    followerFetch(broker, 2, 0);
    const parked = produce(broker, -1);
    expect(produceError(broker.effects, parked)).toBeNull();
    happen(broker);
    expect(produceError(broker.effects, parked)).toBe(errorCode(error));
  });
});

describe('a delayed consumer fetch', () => {
  test('completes on a leader when the high watermark advances, not on append', () => {
    const broker = newTestBroker(1);
    makeLeader(broker, [1, 2]);
    followerFetch(broker, 2, 0, {}, 0);
    const parked = consumerFetch(broker, 0);
    produce(broker, 1);
    expect(fetched(broker.effects, parked)).toBeNull();
    followerFetch(broker, 2, 1, {}, 0);
    expect(fetched(broker.effects, parked)).toMatchObject({ error: 0, records: 1 });
  });

  test('completes on a follower when the replica is removed', () => {
    const broker = newTestBroker(1);
    makeFollower(broker, 2, [1, 2]);
    const parked = consumerFetch(broker, 0);
    stopReplica(broker, true);
    expect(fetched(broker.effects, parked)?.error).toBe(errorCode('NOT_LEADER_OR_FOLLOWER'));
  });
});
