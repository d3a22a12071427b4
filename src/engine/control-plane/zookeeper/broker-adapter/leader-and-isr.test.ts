import { describe, expect, test } from 'vitest';
import { emptyTree } from '../../../kernel/files.ts';
import { errorCode } from '../../../protocol/errors.ts';
import {
  leaderAndIsrRequest,
  leaderAndIsrRequestLeaderAndIsrPartitionState,
} from '../../../protocol/generated/leader-and-isr-request.ts';
import { stopReplicaRequest } from '../../../protocol/generated/stop-replica-request.ts';
import { updateMetadataRequest } from '../../../protocol/generated/update-metadata-request.ts';
import { getPartition } from '../../../broker/state/broker-state.ts';
import { getFetcher } from '../../../broker/fetcher/fetcher-state.ts';
import {
  CONTROLLER_EPOCH,
  consumerFetch,
  fetched,
  followerFetch,
  leaderRole,
  makeFollower,
  makeLeader,
  newTestBroker,
  offsets,
  produce,
  request,
  responseTo,
  step,
  sendLeaderAndIsr,
  sendUpdateMetadata,
  testPartition,
  TOPIC,
  TOPIC_ID,
  writtenFiles,
  type TestBroker,
} from '../../../broker/broker.test-support.ts';

const STALE_CONTROLLER = errorCode('STALE_CONTROLLER_EPOCH');

function stopReplica(
  broker: TestBroker,
  partitionState: { leaderEpoch: number; deletePartition: boolean },
  controllerEpoch = CONTROLLER_EPOCH,
): { error: number; partition: number | undefined } {
  const topicStates = [{ topicName: TOPIC, partitionStates: [{ partitionIndex: 0, ...partitionState }] }];
  const id = request(broker, 'StopReplica', stopReplicaRequest({ controllerId: 1, controllerEpoch, topicStates }));
  const body = responseTo(broker.effects, id, 'StopReplica');
  return { error: body?.errorCode ?? -99, partition: body?.partitionErrors[0]?.errorCode };
}

describe('LeaderAndIsr', () => {
  test('records the epoch start offset on a new leader without truncating', () => {
    const broker = newTestBroker(1);
    makeLeader(broker, [1, 2]);
    produce(broker, 1);
    sendLeaderAndIsr(broker, { leader: 1, replicas: [1, 2], leaderEpoch: 3, partitionEpoch: 1 });
    expect(leaderRole(broker).epochStartOffset).toBe(1);
    expect(testPartition(broker).log.leaderEpochs).toEqual([
      { epoch: 0, startOffset: 0 },
      { epoch: 3, startOffset: 1 },
    ]);
    expect(offsets(broker).leo).toBe(1);
  });

  test('does not reuse the log of a deleted topic with the same name', () => {
    const before = newTestBroker(1);
    let files = writtenFiles(emptyTree(), before.effects);
    makeLeader(before, [1]);
    files = writtenFiles(files, before.effects);
    produce(before, 1);
    files = writtenFiles(files, before.effects);
    const restarted = newTestBroker(1, {}, { files });
    const recreated = leaderAndIsrRequestLeaderAndIsrPartitionState({
      controllerEpoch: CONTROLLER_EPOCH,
      leader: 1,
      replicas: [1],
      isr: [1],
    });
    const topicStates = [{ topicName: TOPIC, topicId: 'f'.repeat(32), partitionStates: [recreated] }];
    const id = request(
      restarted,
      'LeaderAndIsr',
      leaderAndIsrRequest({ controllerId: 1, controllerEpoch: CONTROLLER_EPOCH, topicStates }),
    );
    expect(responseTo(restarted.effects, id, 'LeaderAndIsr')?.topics[0]?.partitionErrors[0]?.errorCode).toBe(
      errorCode('INCONSISTENT_TOPIC_ID'),
    );
    expect(getPartition(restarted.state, `${TOPIC}-0`)).toBe(null);
    expect(sendLeaderAndIsr(restarted, { leader: 1, replicas: [1] })).toBe(0);
    expect(offsets(restarted).leo).toBe(1);
  });

  test('keeps follower offsets on a re-elected leader but not on a new one', () => {
    const broker = newTestBroker(1);
    makeLeader(broker, [1, 2]);
    produce(broker, 1);
    followerFetch(broker, 2, 1);
    sendLeaderAndIsr(broker, { leader: 1, replicas: [1, 2], leaderEpoch: 1, partitionEpoch: 1 });
    expect(leaderRole(broker).followers[0]?.logEndOffset).toBe(1);
    sendLeaderAndIsr(broker, { leader: 2, replicas: [1, 2], leaderEpoch: 2, partitionEpoch: 2 });
    sendLeaderAndIsr(broker, { leader: 1, replicas: [1, 2], leaderEpoch: 3, partitionEpoch: 3 });
    expect(leaderRole(broker).followers[0]?.logEndOffset).toBe(-1);
  });

  test('rejects the partition for an old leader epoch and the request for an old controller epoch', () => {
    const broker = newTestBroker(1);
    makeLeader(broker, [1, 2], { leaderEpoch: 4 });
    expect(sendLeaderAndIsr(broker, { leader: 2, replicas: [1, 2], leaderEpoch: 4, partitionEpoch: 1 })).toBe(
      STALE_CONTROLLER,
    );
    expect(sendLeaderAndIsr(broker, { leader: 2, replicas: [1, 2], leaderEpoch: 3, partitionEpoch: 1 })).toBe(
      STALE_CONTROLLER,
    );
    expect(
      sendLeaderAndIsr(
        broker,
        { leader: 2, replicas: [1, 2], leaderEpoch: 9, partitionEpoch: 1 },
        {},
        CONTROLLER_EPOCH - 1,
      ),
    ).toBe(STALE_CONTROLLER);
    expect(broker.traces.filter((event) => event.type === 'ControlRequestRefused')).toEqual([
      {
        type: 'ControlRequestRefused',
        brokerId: 1,
        api: 'LeaderAndIsr',
        error: 'STALE_CONTROLLER_EPOCH',
        controllerId: expect.any(Number) as number,
        controllerEpoch: CONTROLLER_EPOCH - 1,
        latestControllerEpoch: CONTROLLER_EPOCH,
      },
    ]);
    expect(testPartition(broker)).toMatchObject({ leaderEpoch: 4, role: { kind: 'leader' } });
  });

  test('returns STALE_BROKER_EPOCH for an earlier registration', () => {
    const broker = newTestBroker(1);
    const partitionState = leaderAndIsrRequestLeaderAndIsrPartitionState({ leader: 1, replicas: [1], isr: [1] });
    const id = request(
      broker,
      'LeaderAndIsr',
      leaderAndIsrRequest({
        controllerEpoch: 5,
        brokerEpoch: 100,
        topicStates: [{ topicName: TOPIC, topicId: TOPIC_ID, partitionStates: [partitionState] }],
      }),
    );
    expect(responseTo(broker.effects, id, 'LeaderAndIsr')).toMatchObject({
      errorCode: errorCode('STALE_BROKER_EPOCH'),
    });
    expect(getPartition(broker.state, 'orders-0')).toBeNull();
  });

  test('returns UNKNOWN_TOPIC_OR_PARTITION for a replica that is not assigned to the broker', () => {
    const broker = newTestBroker(1);
    expect(sendLeaderAndIsr(broker, { leader: 2, replicas: [2, 3] })).toBe(errorCode('UNKNOWN_TOPIC_OR_PARTITION'));
  });

  test("returns INCONSISTENT_TOPIC_ID when the topic id differs from the log's", () => {
    const broker = newTestBroker(1);
    makeLeader(broker, [1]);
    const partitionState = leaderAndIsrRequestLeaderAndIsrPartitionState({
      leader: 1,
      replicas: [1],
      isr: [1],
      leaderEpoch: 5,
    });
    const id = request(
      broker,
      'LeaderAndIsr',
      leaderAndIsrRequest({
        controllerEpoch: 5,
        topicStates: [{ topicName: TOPIC, topicId: 'f'.repeat(32), partitionStates: [partitionState] }],
      }),
    );
    expect(responseTo(broker.effects, id, 'LeaderAndIsr')?.topics[0]?.partitionErrors[0]?.errorCode).toBe(
      errorCode('INCONSISTENT_TOPIC_ID'),
    );
  });

  test('creates the log but starts no fetcher when the leader is not alive', () => {
    const broker = newTestBroker(1);
    sendUpdateMetadata(broker, [1], { leader: 2, leaderEpoch: 0, isr: [2], replicas: [1, 2] });
    expect(sendLeaderAndIsr(broker, { leader: 2, replicas: [1, 2] })).toBe(0);
    expect(testPartition(broker)).toMatchObject({ leaderEpoch: -1, role: { kind: 'offline' } });
    expect(getFetcher(broker.state, 'fetcher-0-2')).toBeNull();
    sendUpdateMetadata(broker, [1, 2]);
    expect(sendLeaderAndIsr(broker, { leader: 2, replicas: [1, 2] })).toBe(0);
    expect(testPartition(broker).role).toEqual({ kind: 'follower', leader: 2 });
  });

  test("keeps a leader's role when the new leader is -1", () => {
    const broker = newTestBroker(1);
    makeLeader(broker, [1, 2]);
    expect(
      sendLeaderAndIsr(broker, { leader: -1, replicas: [1, 2], isr: [1], leaderEpoch: 1, partitionEpoch: 1 }),
    ).toBe(0);
    expect(testPartition(broker)).toMatchObject({ leaderEpoch: 0, role: { kind: 'leader' } });
  });

  test('starts no fetcher after controlled shutdown has begun', () => {
    const broker = newTestBroker(1);
    makeLeader(broker, [1, 2]);
    step(broker, { type: 'shutdownStarted' });
    sendLeaderAndIsr(broker, { leader: 2, replicas: [1, 2], leaderEpoch: 1, partitionEpoch: 1 });
    expect(testPartition(broker).role.kind).toBe('follower');
    expect(getFetcher(broker.state, 'fetcher-0-2')).toBeNull();
  });

  test('blocks later control requests while it reads the topic config for a new log', () => {
    const broker = newTestBroker(1);
    sendUpdateMetadata(broker, [1]);
    const partitionState = leaderAndIsrRequestLeaderAndIsrPartitionState({ leader: 1, replicas: [1], isr: [1] });
    const first = request(
      broker,
      'LeaderAndIsr',
      leaderAndIsrRequest({
        controllerEpoch: 5,
        topicStates: [{ topicName: TOPIC, topicId: TOPIC_ID, partitionStates: [partitionState] }],
      }),
    );
    expect(broker.effects).toContainEqual({
      type: 'zk',
      tag: `broker-topic-configs-${first}`,
      operations: [{ op: 'getData', path: '/config/topics/orders', watch: false }],
    });
    const second = request(broker, 'UpdateMetadata', updateMetadataRequest({ controllerId: 1, controllerEpoch: 5 }));
    expect(responseTo(broker.effects, second, 'UpdateMetadata')).toBeNull();
    step(broker, {
      type: 'zkAnswer',
      tag: `broker-topic-configs-${first}`,
      results: [{ ok: false, op: 'getData', error: 'NONODE' }],
    });
    expect(responseTo(broker.effects, first, 'LeaderAndIsr')).not.toBeNull();
    expect(responseTo(broker.effects, second, 'UpdateMetadata')).toEqual({ errorCode: 0 });
    expect(testPartition(broker).role.kind).toBe('leader');
  });

  test('reads the topic config again after the session expires', () => {
    const broker = newTestBroker(1);
    sendUpdateMetadata(broker, [1]);
    const partitionState = leaderAndIsrRequestLeaderAndIsrPartitionState({ leader: 1, replicas: [1], isr: [1] });
    const id = request(
      broker,
      'LeaderAndIsr',
      leaderAndIsrRequest({
        controllerEpoch: 5,
        topicStates: [{ topicName: TOPIC, topicId: TOPIC_ID, partitionStates: [partitionState] }],
      }),
    );
    step(broker, {
      type: 'zkAnswer',
      tag: `broker-topic-configs-${id}`,
      results: [{ ok: false, op: 'getData', error: 'SESSIONEXPIRED' }],
    });
    expect(getPartition(broker.state, 'orders-0')).toBeNull();
    step(broker, { type: 'zkSession', state: 'established', sessionId: '1' });
    expect(broker.effects.map((effect) => effect.type)).toEqual(['zk']);
  });
});

describe('StopReplica', () => {
  test('stops fetching and keeps the log without the delete flag', () => {
    const broker = newTestBroker(1);
    makeFollower(broker, 2, [1, 2]);
    expect(stopReplica(broker, { leaderEpoch: 0, deletePartition: false })).toEqual({ error: 0, partition: 0 });
    expect(getFetcher(broker.state, 'fetcher-0-2')?.partitions ?? []).toEqual([]);
    expect(getPartition(broker.state, 'orders-0')).not.toBeNull();
  });

  test('deletes the log and completes delayed requests with the delete flag', () => {
    const broker = newTestBroker(1);
    makeLeader(broker, [1, 2]);
    const waiting = consumerFetch(broker, 0);
    expect(stopReplica(broker, { leaderEpoch: -2, deletePartition: true })).toEqual({ error: 0, partition: 0 });
    expect(fetched(broker.effects, waiting)).toMatchObject({ error: errorCode('NOT_LEADER_OR_FOLLOWER') });
    expect(getPartition(broker.state, 'orders-0')).toBeNull();
    expect(broker.effects).toContainEqual({
      type: 'rename',
      from: 'orders-0',
      to: expect.stringMatching(/^orders-0\.[0-9a-f]{32}-delete$/),
    });
    expect(broker.traces).toContainEqual({
      type: 'ReplicaStopped',
      brokerId: 1,
      topic: TOPIC,
      partition: 0,
      deleted: true,
    });
  });

  test('rejects an old leader epoch and an old controller epoch', () => {
    const broker = newTestBroker(1);
    makeLeader(broker, [1, 2], { leaderEpoch: 3 });
    expect(stopReplica(broker, { leaderEpoch: 2, deletePartition: true }).partition).toBe(
      errorCode('FENCED_LEADER_EPOCH'),
    );
    expect(stopReplica(broker, { leaderEpoch: -1, deletePartition: true }, CONTROLLER_EPOCH - 1).error).toBe(
      STALE_CONTROLLER,
    );
    expect(getPartition(broker.state, 'orders-0')).not.toBeNull();
  });
});
