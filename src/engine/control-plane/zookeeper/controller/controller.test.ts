import { describe, expect, test } from 'vitest';
import { mapEntries, type PersistentMap } from '../../../kernel/persistent-map.ts';
import { errorCode } from '../../../protocol/errors.ts';
import {
  responseOf,
  sendRequest,
  clearRecorded,
  killBrokers,
  newTestController,
  putBroker,
  stateOf,
  step,
  requestsSentTo,
  writeZnode,
} from './controller.test-support.ts';

const ELECT = { electionType: 0, timeoutMs: 5000 };

describe('broker failure', () => {
  test('elects new leaders before it sends the new list of live brokers', () => {
    const controller = newTestController([1, 2, 3], { orders: [[2, 3, 1]] });
    killBrokers(controller, [2]);
    expect(stateOf(controller, 'orders-0')).toMatchObject({ leader: 3, leader_epoch: 1, isr: [3, 1] });
    expect(requestsSentTo(controller, 3).slice(0, 2)).toEqual([
      'LeaderAndIsr orders-0 epoch 1',
      'UpdateMetadata brokers 1,3 orders-0 offline 2',
    ]);
  });

  test('sends only UpdateMetadata if the broker hosted no replicas', () => {
    const controller = newTestController([1, 2, 3], { orders: [[1, 2]] });
    killBrokers(controller, [3]);
    expect(controller.written).toEqual([]);
    expect(requestsSentTo(controller, 2)).toEqual(['UpdateMetadata brokers 1,2']);
  });

  test('reports the replica offline without a write if it had already left the ISR', () => {
    const controller = newTestController(
      [1, 2, 3],
      { orders: [[1, 2, 3]] },
      { 'orders-0': { leader: 1, leader_epoch: 4, isr: [1, 2] } },
    );
    killBrokers(controller, [3]);
    expect(controller.written).toEqual([]);
    expect(requestsSentTo(controller, 2)).toEqual([
      'LeaderAndIsr orders-0 epoch 4',
      'UpdateMetadata brokers 1,2 orders-0 offline 3',
    ]);
  });

  test('removes two failed brokers from the ISR one at a time, bumping the epoch for each', () => {
    const controller = newTestController([1, 2, 3], { orders: [[1, 2, 3]] });
    killBrokers(controller, [2, 3]);
    expect(controller.written.map((data) => JSON.parse(data) as object)).toMatchObject([
      { leader: 1, leader_epoch: 1, isr: [1, 3] },
      { leader: 1, leader_epoch: 2, isr: [1] },
    ]);
  });

  test('keeps the last ISR member and leaves the partition without a leader', () => {
    const controller = newTestController([1, 2], { orders: [[2]] });
    killBrokers(controller, [2]);
    expect(stateOf(controller, 'orders-0')).toMatchObject({ leader: -1, leader_epoch: 1, isr: [2] });
  });

  test('keeps the recovering flag of an unclean election across later elections', () => {
    const controller = newTestController(
      [1, 2, 3],
      { orders: [[3, 2, 1]] },
      { 'orders-0': { leader: 3, leader_epoch: 2, isr: [3, 2], leader_recovery_state: 1 } },
    );
    killBrokers(controller, [3]);
    expect(stateOf(controller, 'orders-0')).toMatchObject({
      leader: 2,
      leader_epoch: 3,
      isr: [2],
      leader_recovery_state: 1,
    });
  });

  test('handles new, bounced and dead brokers in that order', () => {
    const controller = newTestController([1, 2, 3], {});
    putBroker(controller, 2);
    putBroker(controller, 4);
    killBrokers(controller, [3]);
    const order = controller.traces.flatMap((event) =>
      event.type === 'BrokerStartupHandled' || event.type === 'BrokerFailureHandled'
        ? [`${event.type} ${event.brokerIds.join()}`]
        : [],
    );
    expect(order).toEqual([
      'BrokerStartupHandled 4',
      'BrokerFailureHandled 2',
      'BrokerStartupHandled 2',
      'BrokerFailureHandled 3',
    ]);
  });
});

describe('before KIP-380', () => {
  test('misses a broker restart that completes before the controller reads the broker list', () => {
    const controller = newTestController(
      [1, 2, 3],
      { orders: [[2, 3, 1]] },
      {},
      { features: { fencesBrokerEpochs: false } },
    );
    putBroker(controller, 2);
    killBrokers(controller, []);
    expect(controller.traces.filter((event) => event.type === 'BrokerFailureHandled')).toEqual([]);
    expect([...requestsSentTo(controller, 2), ...requestsSentTo(controller, 3), ...controller.written]).toEqual([]);
  });

  test("detects the same restart with broker epochs, elects a new leader and resends the broker's partitions", () => {
    const controller = newTestController([1, 2, 3], { orders: [[2, 3, 1]] });
    putBroker(controller, 2);
    killBrokers(controller, []);
    expect(stateOf(controller, 'orders-0')).toMatchObject({ leader: 3, isr: [3, 1] });
    expect(requestsSentTo(controller, 2)).toContain('LeaderAndIsr orders-0 epoch 1');
  });
});

describe('controller failover', () => {
  test('sends the live brokers first, then each partition state once', () => {
    const controller = newTestController(
      [1, 2],
      { orders: [[1, 2]] },
      { 'orders-0': { leader: 1, leader_epoch: 0, isr: [1, 2] } },
    );
    expect(requestsSentTo(controller, 2)).toEqual([
      'UpdateMetadata brokers 1,2',
      'LeaderAndIsr orders-0 epoch 0',
      'UpdateMetadata brokers 1,2 orders-0 offline none',
    ]);
  });
});

describe('controlled shutdown', () => {
  test('sends StopReplica to a follower before and after it leaves the ISR', () => {
    const controller = newTestController([1, 2], { orders: [[1, 2]] });
    sendRequest(controller, 7, 'ControlledShutdown', {
      brokerId: 2,
      brokerEpoch: controller.znodes['/brokers/ids/2']?.czxid ?? 0,
    });
    expect(stateOf(controller, 'orders-0')).toMatchObject({ leader: 1, leader_epoch: 1, isr: [1] });
    expect(requestsSentTo(controller, 2)).toEqual([
      'StopReplica orders-0 epoch 0',
      'UpdateMetadata brokers 1,2 orders-0 offline 2',
      'StopReplica orders-0 epoch 0',
    ]);
    expect(responseOf(controller, 7, 'ControlledShutdown')).toMatchObject({ errorCode: 0, remainingPartitions: [] });
  });
});

describe('ElectLeaders', () => {
  const elected = (): ReturnType<typeof newTestController> => {
    const controller = newTestController(
      [1, 2],
      { orders: [[2, 1]] },
      { 'orders-0': { leader: 1, leader_epoch: 3, isr: [1, 2] } },
    );
    sendRequest(controller, 7, 'ElectLeaders', { ...ELECT, topicPartitions: [{ topic: 'orders', partitions: [0] }] });
    return controller;
  };

  test('responds once the local metadata cache shows the new leader', () => {
    const controller = elected();
    expect(stateOf(controller, 'orders-0')).toMatchObject({ leader: 2, leader_epoch: 4 });
    expect(responseOf(controller, 7, 'ElectLeaders')).toBeNull();
    step(controller, { type: 'metadataUpdated', leaderOf: () => 1 });
    expect(responseOf(controller, 7, 'ElectLeaders')).toBeNull();
    step(controller, { type: 'metadataUpdated', leaderOf: () => 2 });
    expect(responseOf(controller, 7, 'ElectLeaders')?.replicaElectionResults).toEqual([
      { topic: 'orders', partitionResult: [{ partitionId: 0, errorCode: 0, errorMessage: null }] },
    ]);
  });

  test('times out if the metadata cache does not show the elected leader in time', () => {
    const controller = elected();
    step(controller, { type: 'timer', owner: 'controller', name: 'election-7' });
    expect(responseOf(controller, 7, 'ElectLeaders')?.replicaElectionResults[0]?.partitionResult[0]).toMatchObject({
      errorCode: errorCode('REQUEST_TIMED_OUT'),
    });
    expect(controller.state.delayedElections).toEqual([]);
  });

  test('returns per-partition errors for failed and unnecessary elections', () => {
    const controller = newTestController(
      [1],
      {
        orders: [
          [2, 1],
          [1, 2],
        ],
      },
      { 'orders-0': { leader: 1, leader_epoch: 3, isr: [1] }, 'orders-1': { leader: 1, leader_epoch: 3, isr: [1] } },
    );
    sendRequest(controller, 7, 'ElectLeaders', {
      ...ELECT,
      topicPartitions: [{ topic: 'orders', partitions: [0, 1, 2] }],
    });
    const results = responseOf(controller, 7, 'ElectLeaders')?.replicaElectionResults[0]?.partitionResult ?? [];
    expect(Object.fromEntries(results.map((one) => [one.partitionId, [one.errorCode, one.errorMessage]]))).toEqual({
      0: [
        errorCode('PREFERRED_LEADER_NOT_AVAILABLE'),
        'Failed to elect leader for partition orders-0 under strategy PreferredReplicaPartitionLeaderElectionStrategy',
      ],
      1: [errorCode('ELECTION_NOT_NEEDED'), 'Leader election not needed for topic partition.'],
      2: [errorCode('UNKNOWN_TOPIC_OR_PARTITION'), 'The partition does not exist.'],
    });
  });
});

describe('producer ids', () => {
  const epochOf = (controller: ReturnType<typeof newTestController>, id: number): number =>
    controller.znodes[`/brokers/ids/${id}`]?.czxid ?? 0;

  test('allocates blocks of 1000 and writes each to ZooKeeper before responding', () => {
    const controller = newTestController([1, 2], {});
    sendRequest(controller, 7, 'AllocateProducerIds', { brokerId: 2, brokerEpoch: epochOf(controller, 2) });
    sendRequest(controller, 8, 'AllocateProducerIds', { brokerId: 1, brokerEpoch: epochOf(controller, 1) });
    expect(responseOf(controller, 7, 'AllocateProducerIds')).toMatchObject({
      errorCode: 0,
      producerIdStart: 0,
      producerIdLen: 1000,
    });
    expect(responseOf(controller, 8, 'AllocateProducerIds')).toMatchObject({
      errorCode: 0,
      producerIdStart: 1000,
      producerIdLen: 1000,
    });
    expect(controller.znodes['/latest_producer_id_block']?.data).toBe(
      '{"version":1,"broker":1,"block_start":"1000","block_end":"1999"}',
    );
  });

  test('rejects a stale broker epoch or an unregistered broker', () => {
    const controller = newTestController([1, 2], {});
    sendRequest(controller, 7, 'AllocateProducerIds', { brokerId: 2, brokerEpoch: 1 });
    sendRequest(controller, 8, 'AllocateProducerIds', { brokerId: 9, brokerEpoch: 1 });
    expect(responseOf(controller, 7, 'AllocateProducerIds')?.errorCode).toBe(errorCode('STALE_BROKER_EPOCH'));
    expect(responseOf(controller, 8, 'AllocateProducerIds')?.errorCode).toBe(errorCode('BROKER_ID_NOT_REGISTERED'));
  });
});

describe('reassignment', () => {
  const STATE = { 'orders-0': { leader: 1, leader_epoch: 0, isr: [1, 2] } };
  const wish = (replicas: readonly number[] | null): object => ({
    timeoutMs: 60_000,
    topics: [{ name: 'orders', partitions: [{ partitionIndex: 0, replicas }] }],
  });
  const started = (replicas: readonly number[] | null): ReturnType<typeof newTestController> => {
    const controller = newTestController([1, 2, 3, 4], { orders: [[1, 2]] }, STATE);
    sendRequest(controller, 7, 'AlterPartitionReassignments', wish(replicas) as never);
    return controller;
  };
  const inSync = (controller: ReturnType<typeof newTestController>, isr: readonly number[]): void => {
    const { leader, leader_epoch: leaderEpoch } = stateOf(controller, 'orders-0') as {
      leader: number;
      leader_epoch: number;
    };
    const { version, czxid } = controller.znodes['/brokers/topics/orders/partitions/0/state'] ?? {
      version: 0,
      czxid: 0,
    };
    const brokerEpoch = controller.znodes[`/brokers/ids/${leader}`]?.czxid ?? czxid;
    const newIsrWithEpochs = isr.map((id) => ({ brokerId: id, brokerEpoch: -1 }));
    const partition = {
      partitionIndex: 0,
      leaderEpoch,
      newIsr: [],
      newIsrWithEpochs,
      leaderRecoveryState: 0,
      partitionEpoch: version,
    };
    sendRequest(controller, 8, 'AlterPartition', {
      brokerId: leader,
      brokerEpoch,
      topics: [{ topicName: '', topicId: '000102030405060708090a0b0c0d0e0f', partitions: [partition] }],
    });
  };
  const topicOf = (controller: ReturnType<typeof newTestController>): object =>
    JSON.parse(controller.znodes['/brokers/topics/orders']?.data ?? 'null') as object;

  test('writes the combined replica set, bumps the epoch and starts the new replica', () => {
    const controller = started([2, 3]);
    expect(topicOf(controller)).toMatchObject({
      partitions: { 0: [2, 3, 1] },
      adding_replicas: { 0: [3] },
      removing_replicas: { 0: [1] },
    });
    expect(stateOf(controller, 'orders-0')).toMatchObject({ leader: 1, leader_epoch: 1, isr: [1, 2] });
    expect(requestsSentTo(controller, 3)).toContain('LeaderAndIsr orders-0 epoch 1');
    expect(responseOf(controller, 7, 'AlterPartitionReassignments')?.responses[0]?.partitions[0]).toMatchObject({
      errorCode: 0,
    });
    sendRequest(controller, 9, 'ListPartitionReassignments', { timeoutMs: 60_000, topics: null });
    expect(responseOf(controller, 9, 'ListPartitionReassignments')?.topics[0]?.partitions[0]).toMatchObject({
      replicas: [2, 3, 1],
      addingReplicas: [3],
      removingReplicas: [1],
    });
  });

  test('moves the leader, deletes the old replica and then writes the assignment once the target is in sync', () => {
    const controller = started([2, 3]);
    inSync(controller, [1, 2, 3]);
    expect(controller.written.map((data) => JSON.parse(data) as object)).toMatchObject([
      { leader: 1, leader_epoch: 1, isr: [1, 2, 3] },
      { leader: 2, leader_epoch: 2, isr: [1, 2, 3] },
      { leader: 2, leader_epoch: 3, isr: [2, 3] },
    ]);
    expect(topicOf(controller)).toMatchObject({
      partitions: { 0: [2, 3] },
      adding_replicas: {},
      removing_replicas: {},
    });
    expect(requestsSentTo(controller, 1).filter((text) => text.startsWith('Stop'))).toEqual([
      'StopReplica orders-0 epoch 2',
      'StopReplica orders-0 epoch 3 delete',
    ]);
  });

  test('takes only two leader epochs if the target is already in sync', () => {
    const controller = newTestController(
      [1, 2, 3],
      { orders: [[1, 2, 3]] },
      { 'orders-0': { leader: 1, leader_epoch: 0, isr: [1, 2, 3] } },
    );
    sendRequest(controller, 7, 'AlterPartitionReassignments', wish([3, 2]) as never);
    expect(controller.written.map((data) => JSON.parse(data) as object)).toMatchObject([
      { leader: 3, leader_epoch: 1, isr: [1, 2, 3] },
      { leader: 3, leader_epoch: 2, isr: [2, 3] },
    ]);
  });

  test('deletes the added replica and restores the assignment when cancelled', () => {
    const controller = started([1, 2, 3]);
    sendRequest(controller, 8, 'AlterPartitionReassignments', wish(null) as never);
    expect(topicOf(controller)).toMatchObject({
      partitions: { 0: [1, 2] },
      adding_replicas: {},
      removing_replicas: {},
    });
    expect(requestsSentTo(controller, 3)).toContain('StopReplica orders-0 epoch 1 delete');
    sendRequest(controller, 9, 'AlterPartitionReassignments', wish(null) as never);
    expect(responseOf(controller, 9, 'AlterPartitionReassignments')?.responses[0]?.partitions[0]).toMatchObject({
      errorCode: errorCode('NO_REASSIGNMENT_IN_PROGRESS'),
      errorMessage: 'No partition reassignment is in progress.',
    });
  });

  test('replaces a reassignment in progress with a new target', () => {
    const controller = started([1, 3]);
    sendRequest(controller, 8, 'AlterPartitionReassignments', wish([1, 4]) as never);
    expect(topicOf(controller)).toMatchObject({
      partitions: { 0: [1, 4, 2] },
      adding_replicas: { 0: [4] },
      removing_replicas: { 0: [2] },
    });
    expect(requestsSentTo(controller, 3).some((text) => text.endsWith('delete'))).toBe(true);
  });

  test.each([
    [[], 'Empty replica list specified in partition reassignment.'],
    [[1, 1], 'Duplicate replica ids in partition reassignment replica list: ArrayBuffer(1, 1)'],
    [[1, -2], 'Invalid broker id in replica list: ArrayBuffer(1, -2)'],
    [
      [1, 9],
      'Replica assignment has brokers that are not alive. Replica list: ArrayBuffer(9), live broker list: Set(1, 2, 3, 4)',
    ],
  ])('rejects the target %j and changes nothing', (replicas, message) => {
    const controller = started(replicas);
    expect(responseOf(controller, 7, 'AlterPartitionReassignments')?.responses[0]?.partitions[0]).toMatchObject({
      errorCode: errorCode('INVALID_REPLICA_ASSIGNMENT'),
      errorMessage: message,
    });
    expect(controller.written).toEqual([]);
    expect(topicOf(controller)).toMatchObject({ partitions: { 0: [1, 2] } });
  });

  test('resumes when the target broker restarts', () => {
    const controller = started([2, 3]);
    killBrokers(controller, [3]);
    putBroker(controller, 3);
    clearRecorded(controller);
    step(controller, { type: 'zkWatch', kind: 'childrenChanged', path: '/brokers/ids' });
    expect(stateOf(controller, 'orders-0')).toMatchObject({ leader: 1, leader_epoch: 2 });
    expect(requestsSentTo(controller, 3)).toContain('LeaderAndIsr orders-0 epoch 2');
  });

  test('executes and then deletes /admin/reassign_partitions', () => {
    const controller = newTestController([1, 2, 3], { orders: [[1, 2]] }, STATE);
    const path = '/admin/reassign_partitions';
    writeZnode(
      controller,
      path,
      JSON.stringify({ version: 1, partitions: [{ topic: 'orders', partition: 0, replicas: [2, 1] }] }),
      { path, kind: 'created' },
    );
    expect(topicOf(controller)).toMatchObject({ partitions: { 0: [2, 1] } });
    expect(controller.znodes[path]).toBeUndefined();
  });
});

describe('topic deletion', () => {
  const path = '/admin/delete_topics';
  const deleted = (controller: ReturnType<typeof newTestController>): ReturnType<typeof newTestController> => {
    clearRecorded(controller);
    writeZnode(controller, `${path}/orders`, '', { path, kind: 'childrenChanged' });
    return controller;
  };
  const left = (controller: ReturnType<typeof newTestController>): string[] =>
    Object.keys(controller.znodes).filter((name) => name.includes('orders'));

  test("stops and deletes every replica, then removes the topic's znodes", () => {
    const controller = deleted(newTestController([1, 2, 3], { orders: [[1, 2, 3]] }));
    expect(controller.written.map((data) => JSON.parse(data) as object)).toMatchObject([
      { leader: -1, leader_epoch: 1, isr: [2, 3] },
      { leader: -1, leader_epoch: 2, isr: [3] },
      { leader: -1, leader_epoch: 3, isr: [3] },
    ]);
    expect(requestsSentTo(controller, 2).filter((text) => text.startsWith('Stop'))).toEqual([
      'StopReplica orders-0 epoch -2',
      'StopReplica orders-0 epoch -2 delete',
    ]);
    expect(left(controller)).toEqual([]);
    expect(controller.traces.at(-1)).toMatchObject({ type: 'TopicDeleted', topic: 'orders' });
  });

  test('deletes the live replicas and waits for a dead broker to return', () => {
    const controller = newTestController([1, 2, 3], { orders: [[1, 2, 3]] });
    killBrokers(controller, [3]);
    deleted(controller);
    expect(requestsSentTo(controller, 2)).toContain('StopReplica orders-0 epoch -2 delete');
    expect(controller.traces).toContainEqual(
      expect.objectContaining({ type: 'TopicDeletionHalted', topic: 'orders', waitsFor: [3] }),
    );
    expect(left(controller)).toContain(`${path}/orders`);
    putBroker(controller, 3);
    step(controller, { type: 'zkWatch', kind: 'childrenChanged', path: '/brokers/ids' });
    expect(requestsSentTo(controller, 3)).toContain('StopReplica orders-0 epoch -2 delete');
    expect(left(controller)).toEqual([]);
  });

  test('removes the deletion znode of an unknown topic', () => {
    const controller = newTestController([1, 2], {});
    deleted(controller);
    expect(left(controller)).toEqual([]);
  });
});

describe('state machines', () => {
  test("marks a new topic's replicas online, and a replica offline when its broker fails", () => {
    const controller = newTestController([1, 2], { orders: [[1, 2]] });
    expect(Object.entries(mapObject(controller.state.active?.replicas))).toEqual([
      ['1/orders-0', 'OnlineReplica'],
      ['2/orders-0', 'OnlineReplica'],
    ]);
    killBrokers(controller, [2]);
    expect(mapObject(controller.state.active?.replicas)).toMatchObject({ '2/orders-0': 'OfflineReplica' });
  });
});

function mapObject<Value>(map: PersistentMap<Value> | undefined): Record<string, Value> {
  return Object.fromEntries(map === undefined ? [] : mapEntries(map));
}
