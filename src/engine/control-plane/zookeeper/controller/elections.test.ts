import { describe, expect, test } from 'vitest';
import {
  responseOf,
  sendRequest,
  killBrokers,
  newTestController,
  stateOf,
  requestsSentTo,
  type TestController,
} from './controller.test-support.ts';

/** Creates a controller with one partition on brokers 1, 2 and 3. */
function newController(
  leader: number,
  isr: readonly number[],
  configs: Readonly<Record<string, string>> = {},
): TestController {
  return newTestController(
    [1, 2, 3, 4],
    { orders: [[1, 2, 3]] },
    { 'orders-0': { leader, leader_epoch: 5, isr } },
    { configs },
  );
}

function lastElection(controller: TestController): object | undefined {
  return controller.traces.findLast((event) => event.type === 'LeaderElected');
}

describe('leader election strategies', () => {
  test('offline: elects the first live ISR member in assignment order and drops dead members', () => {
    const controller = newController(3, [3, 2, 1]);
    killBrokers(controller, [3]);
    expect(stateOf(controller, 'orders-0')).toMatchObject({ leader: 1, leader_epoch: 6, isr: [2, 1] });
    expect(lastElection(controller)).toMatchObject({ strategy: 'offline' });
  });

  test('unclean: elects a live non-ISR replica on request, as the only ISR member, and marks it recovering', () => {
    const controller = newController(2, [2]);
    killBrokers(controller, [2]);
    expect(stateOf(controller, 'orders-0')).toMatchObject({ leader: -1, isr: [2] });
    sendRequest(controller, 7, 'ElectLeaders', {
      electionType: 1,
      timeoutMs: 5000,
      topicPartitions: [{ topic: 'orders', partitions: [0] }],
    });
    expect(stateOf(controller, 'orders-0')).toMatchObject({
      leader: 1,
      leader_epoch: 7,
      isr: [1],
      leader_recovery_state: 1,
    });
    expect(lastElection(controller)).toMatchObject({ strategy: 'unclean' });
  });

  test.each([
    ['of the broker', { 'unclean.leader.election.enable': 'true' }, null],
    ['of the topic', {}, '{"version":1,"config":{"unclean.leader.election.enable":"true"}}'],
  ])('unclean: runs automatically when the config %s enables it', (_, configs, topicConfig) => {
    const controller = newController(2, [2], configs);
    if (topicConfig !== null) controller.znodes['/config/topics/orders'] = { data: topicConfig, version: 0, czxid: 1 };
    killBrokers(controller, [2]);
    expect(stateOf(controller, 'orders-0')).toMatchObject({
      leader: 1,
      leader_epoch: 6,
      isr: [1],
      leader_recovery_state: 1,
    });
  });

  test('unclean: the topic config overrides a broker config that enables it', () => {
    const controller = newController(2, [2], { 'unclean.leader.election.enable': 'true' });
    controller.znodes['/config/topics/orders'] = {
      data: '{"version":1,"config":{"unclean.leader.election.enable":"false"}}',
      version: 0,
      czxid: 1,
    };
    killBrokers(controller, [2]);
    expect(stateOf(controller, 'orders-0')).toMatchObject({ leader: -1, isr: [2] });
  });

  test('preferred: elects the first replica if it is in sync and keeps the ISR', () => {
    const controller = newController(2, [2, 1]);
    sendRequest(controller, 7, 'ElectLeaders', {
      electionType: 0,
      timeoutMs: 5000,
      topicPartitions: [{ topic: 'orders', partitions: [0] }],
    });
    expect(stateOf(controller, 'orders-0')).toMatchObject({ leader: 1, leader_epoch: 6, isr: [2, 1] });
    expect(lastElection(controller)).toMatchObject({ strategy: 'preferred' });
  });

  test('controlled shutdown: elects another ISR member and removes the stopping broker', () => {
    const controller = newController(1, [1, 2]);
    sendRequest(controller, 7, 'ControlledShutdown', { brokerId: 1, brokerEpoch: -1 });
    expect(stateOf(controller, 'orders-0')).toMatchObject({ leader: 2, leader_epoch: 6, isr: [2] });
    expect(lastElection(controller)).toMatchObject({ strategy: 'controlledShutdown' });
    expect(responseOf(controller, 7, 'ControlledShutdown')).toMatchObject({ errorCode: 0, remainingPartitions: [] });
    expect(requestsSentTo(controller, 1)[0]).toBe('LeaderAndIsr orders-0 epoch 6');
  });

  test('controlled shutdown: reports the partition as remaining if no other replica is in sync', () => {
    const controller = newController(1, [1]);
    sendRequest(controller, 7, 'ControlledShutdown', { brokerId: 1, brokerEpoch: -1 });
    expect(controller.written).toEqual([]);
    expect(responseOf(controller, 7, 'ControlledShutdown')?.remainingPartitions).toEqual([
      { topicName: 'orders', partitionIndex: 0 },
    ]);
  });

  test('reassignment: elects the first in-sync target replica and keeps the ISR', () => {
    const controller = newController(1, [1, 2, 3]);
    const partitions = [{ partitionIndex: 0, replicas: [3, 2] }];
    sendRequest(controller, 7, 'AlterPartitionReassignments', {
      timeoutMs: 60_000,
      allowReplicationFactorChange: true,
      topics: [{ name: 'orders', partitions }],
    });
    expect(controller.traces.filter((event) => event.type === 'LeaderElected')).toMatchObject([
      { leader: 3, isr: [1, 2, 3], strategy: 'reassign' },
    ]);
    expect(stateOf(controller, 'orders-0')).toMatchObject({ leader: 3, leader_epoch: 7, isr: [2, 3] });
  });
});
