import { describe, expect, test } from 'vitest';
import {
  answerOf,
  ask,
  killBrokers,
  newTestController,
  stateOf,
  toldTo,
  type TestController,
} from './controller.test-support.ts';

/** Three replicas, preferred 1; 3 is not in sync. */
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

describe('the five strategies', () => {
  test('offline: the first live member of the ISR in assignment order, and the ISR is what lives of it', () => {
    const controller = newController(3, [3, 2, 1]);
    killBrokers(controller, [3]);
    expect(stateOf(controller, 'orders-0')).toMatchObject({ leader: 1, leader_epoch: 6, isr: [2, 1] });
    expect(lastElection(controller)).toMatchObject({ strategy: 'offline' });
  });

  test('unclean: with nobody of the ISR there, any live replica when it is asked for, alone, and recovering', () => {
    const controller = newController(2, [2]);
    killBrokers(controller, [2]);
    expect(stateOf(controller, 'orders-0')).toMatchObject({ leader: -1, isr: [2] });
    ask(controller, 7, 'ElectLeaders', {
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
  ])('unclean: at once where the configuration %s allows it', (_, configs, topicConfig) => {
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

  test('unclean: what a topic forbids, its brokers do not allow', () => {
    const controller = newController(2, [2], { 'unclean.leader.election.enable': 'true' });
    controller.znodes['/config/topics/orders'] = {
      data: '{"version":1,"config":{"unclean.leader.election.enable":"false"}}',
      version: 0,
      czxid: 1,
    };
    killBrokers(controller, [2]);
    expect(stateOf(controller, 'orders-0')).toMatchObject({ leader: -1, isr: [2] });
  });

  test('preferred: the first replica if it is in sync, and the ISR stays as it is', () => {
    const controller = newController(2, [2, 1]);
    ask(controller, 7, 'ElectLeaders', {
      electionType: 0,
      timeoutMs: 5000,
      topicPartitions: [{ topic: 'orders', partitions: [0] }],
    });
    expect(stateOf(controller, 'orders-0')).toMatchObject({ leader: 1, leader_epoch: 6, isr: [2, 1] });
    expect(lastElection(controller)).toMatchObject({ strategy: 'preferred' });
  });

  test('controlled shutdown: another in-sync replica, without the broker that goes', () => {
    const controller = newController(1, [1, 2]);
    ask(controller, 7, 'ControlledShutdown', { brokerId: 1, brokerEpoch: -1 });
    expect(stateOf(controller, 'orders-0')).toMatchObject({ leader: 2, leader_epoch: 6, isr: [2] });
    expect(lastElection(controller)).toMatchObject({ strategy: 'controlledShutdown' });
    expect(answerOf(controller, 7, 'ControlledShutdown')).toMatchObject({ errorCode: 0, remainingPartitions: [] });
    expect(toldTo(controller, 1)[0]).toBe('LeaderAndIsr orders-0 epoch 6');
  });

  test('controlled shutdown: with nobody else in sync it goes on leading, and is told so', () => {
    const controller = newController(1, [1]);
    ask(controller, 7, 'ControlledShutdown', { brokerId: 1, brokerEpoch: -1 });
    expect(controller.written).toEqual([]);
    expect(answerOf(controller, 7, 'ControlledShutdown')?.remainingPartitions).toEqual([
      { topicName: 'orders', partitionIndex: 0 },
    ]);
  });

  test('reassignment: the first in-sync replica of those that are wanted, and the ISR stays until the others leave', () => {
    const controller = newController(1, [1, 2, 3]);
    const partitions = [{ partitionIndex: 0, replicas: [3, 2] }];
    ask(controller, 7, 'AlterPartitionReassignments', { timeoutMs: 60_000, topics: [{ name: 'orders', partitions }] });
    expect(controller.traces.filter((event) => event.type === 'LeaderElected')).toMatchObject([
      { leader: 3, isr: [1, 2, 3], strategy: 'reassign' },
    ]);
    expect(stateOf(controller, 'orders-0')).toMatchObject({ leader: 3, leader_epoch: 7, isr: [2, 3] });
  });
});
