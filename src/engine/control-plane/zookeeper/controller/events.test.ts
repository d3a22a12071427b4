import { describe, expect, test } from 'vitest';
import { errorCode } from '../../../protocol/errors.ts';
import {
  responseOf,
  sendRequest,
  fire,
  clearRecorded,
  killBrokers,
  newTestController,
  putBroker,
  release,
  stateOf,
  step,
  requestsSentTo,
  writeZnode,
  type TestController,
} from './controller.test-support.ts';

const SECOND_US = 1_000_000;

describe('event queue', () => {
  test('queues events in order and drops duplicates while one waits for ZooKeeper', () => {
    const controller = newTestController([1, 2], { orders: [[1, 2]] });
    controller.held = [];
    killBrokers(controller, [2]);
    step(controller, { type: 'zkWatch', kind: 'childrenChanged', path: '/brokers/topics' });
    step(controller, { type: 'zkWatch', kind: 'childrenChanged', path: '/brokers/topics' });
    sendRequest(controller, 7, 'ListPartitionReassignments', { timeoutMs: 1000, topics: null });
    expect(controller.state.current).toMatchObject({
      event: { type: 'BrokerChange' },
      awaiting: { step: { type: 'brokerList' } },
    });
    expect(controller.state.queue.map((event) => event.type)).toEqual(['TopicChange', 'Request']);
    release(controller);
    expect(controller.state).toMatchObject({ current: null, queue: [] });
    expect(stateOf(controller, 'orders-0')).toMatchObject({ leader: 1, isr: [1] });
  });
});

describe('resignation', () => {
  const ANOTHER = '{"version":2,"brokerid":2,"timestamp":"1","kraftControllerEpoch":-1}';

  test('resigns and rejects requests when /controller names another broker', () => {
    const controller = newTestController([1, 2], {});
    writeZnode(controller, '/controller', ANOTHER, { path: '/controller', kind: 'dataChanged' });
    expect(controller.state).toMatchObject({ active: null, activeControllerId: 2 });
    expect(controller.traces.at(-1)).toMatchObject({ type: 'ControllerResigned', controllerEpoch: 1 });
    sendRequest(controller, 7, 'ListPartitionReassignments', { timeoutMs: 1000, topics: null });
    expect(responseOf(controller, 7, 'ListPartitionReassignments')?.errorCode).toBe(errorCode('NOT_CONTROLLER'));
  });

  test('resigns without changing state when a write finds a newer controller epoch', () => {
    const controller = newTestController([1, 2, 3], { orders: [[2, 3, 1]] });
    const { version } = controller.znodes['/controller_epoch'] ?? { version: 0 };
    controller.znodes['/controller_epoch'] = { data: '2', version: version + 1, czxid: 0 };
    controller.znodes['/controller'] = { data: ANOTHER, version: 0, czxid: 1 };
    killBrokers(controller, [2]);
    expect(stateOf(controller, 'orders-0')).toMatchObject({ leader: 2, leader_epoch: 0, isr: [2, 3, 1] });
    expect(controller.written).toEqual([]);
    expect(controller.traces.some((event) => event.type === 'ControllerResigned')).toBe(true);
  });
});

describe('automatic leader rebalancing', () => {
  /** Broker 1 is the preferred leader of ten partitions, but broker 2 leads the first `others`. */
  const unbalanced = (others: number, configs: Readonly<Record<string, string>> = {}): TestController => {
    const partitions = Array.from({ length: 10 }, (_, i) => i);
    const states = partitions.map((i) => [
      `orders-${i}`,
      { leader: i < others ? 2 : 1, leader_epoch: 3, isr: i === 0 ? [2] : [1, 2] },
    ]);
    return newTestController(
      [1, 2],
      { orders: partitions.map(() => [1, 2]) },
      Object.fromEntries(states) as Record<string, object>,
      { configs },
    );
  };
  const moved = (controller: TestController): readonly number[] =>
    controller.traces.flatMap((event) =>
      event.type === 'LeaderElected' && event.strategy === 'preferred' ? [event.partition] : [],
    );

  test('runs five seconds after failover and then every leader.imbalance.check.interval.seconds', () => {
    const controller = unbalanced(0);
    expect(controller.timers['rebalance']).toBe(controller.nowUs + 5 * SECOND_US);
    fire(controller, 'rebalance');
    expect(controller.timers['rebalance']).toBe(controller.nowUs + 300 * SECOND_US);
    expect(unbalanced(0, { 'auto.leader.rebalance.enable': 'false' }).timers['rebalance']).toBeUndefined();
  });

  test('elects in-sync preferred replicas when the imbalance exceeds leader.imbalance.per.broker.percentage', () => {
    const even = unbalanced(1);
    fire(even, 'rebalance');
    expect(moved(even)).toEqual([]);
    const uneven = unbalanced(3);
    fire(uneven, 'rebalance');
    expect(moved(uneven)).toEqual([1, 2]);
    const patient = unbalanced(3, { 'leader.imbalance.per.broker.percentage': '30' });
    fire(patient, 'rebalance');
    expect(moved(patient)).toEqual([]);
  });
});

describe('broker channels', () => {
  test('retries a failed request every 100 ms, in order, without blocking other brokers', () => {
    const controller = newTestController([1, 2], { orders: [[1, 2]] });
    clearRecorded(controller);
    controller.unreachable.add(3);
    putBroker(controller, 3);
    step(controller, { type: 'zkWatch', kind: 'childrenChanged', path: '/brokers/ids' });
    expect(requestsSentTo(controller, 2)).toEqual(['UpdateMetadata brokers 1,2,3']);
    expect(requestsSentTo(controller, 3)).toEqual([]);
    expect(controller.timers['retry-3']).toBe(controller.nowUs + SECOND_US / 10);
    killBrokers(controller, [2]);
    controller.unreachable.delete(3);
    fire(controller, 'retry-3');
    expect(requestsSentTo(controller, 3)).toEqual([
      'UpdateMetadata brokers 1,3 orders-0 offline none',
      'UpdateMetadata brokers 1,3 orders-0 offline 2',
    ]);
  });

  test("includes the controller epoch and the recipient's broker epoch in every request", () => {
    const controller = newTestController([1, 2], { orders: [[1, 2]] });
    const epochs = controller.sent.flatMap(({ to, frame }) =>
      'controllerEpoch' in frame.body && 'brokerEpoch' in frame.body
        ? [[to, frame.body.controllerEpoch, frame.body.brokerEpoch]]
        : [],
    );
    expect(epochs.length).toBe(controller.sent.length);
    for (const [to, controllerEpoch, brokerEpoch] of epochs)
      expect([controllerEpoch, brokerEpoch]).toEqual([1, controller.znodes[`/brokers/ids/${to}`]?.czxid]);
  });
});

describe('broker failures and restarts', () => {
  const comeBack = (controller: TestController, id: number): void => {
    clearRecorded(controller);
    putBroker(controller, id);
    step(controller, { type: 'zkWatch', kind: 'childrenChanged', path: '/brokers/ids' });
  };

  test('bumps the epoch on each failure and re-elects the last ISR member when it returns', () => {
    const controller = newTestController(
      [1, 2, 3, 4],
      { orders: [[1, 2, 3]] },
      { 'orders-0': { leader: 1, leader_epoch: 5, isr: [1, 2, 3] } },
    );
    const states = [3, 2, 1].map((id) => {
      killBrokers(controller, [id]);
      return stateOf(controller, 'orders-0');
    });
    comeBack(controller, 1);
    expect([...states, stateOf(controller, 'orders-0')]).toMatchObject([
      { leader: 1, leader_epoch: 6, isr: [1, 2] },
      { leader: 1, leader_epoch: 7, isr: [1] },
      { leader: -1, leader_epoch: 8, isr: [1] },
      { leader: 1, leader_epoch: 9, isr: [1] },
    ]);
  });

  test('sends a restarted broker all metadata and then its partitions, without adding it to the ISR', () => {
    const controller = newTestController([1, 2, 3], { orders: [[1, 2]], payments: [[3, 1]] });
    killBrokers(controller, [2]);
    comeBack(controller, 2);
    expect(requestsSentTo(controller, 3)[0]).toBe('UpdateMetadata brokers 1,2,3');
    expect(requestsSentTo(controller, 2).slice(0, 2)).toEqual([
      'UpdateMetadata brokers 1,2,3 orders-0 offline none, payments-0 offline none',
      'LeaderAndIsr orders-0 epoch 1',
    ]);
    expect(stateOf(controller, 'orders-0')).toMatchObject({ leader: 1, isr: [1] });
  });

  test('skips a single-replica partition in a controlled shutdown and marks it offline when the broker stops', () => {
    const controller = newTestController([1, 2], { orders: [[2]] });
    sendRequest(controller, 7, 'ControlledShutdown', { brokerId: 2, brokerEpoch: -1 });
    expect(responseOf(controller, 7, 'ControlledShutdown')).toMatchObject({ errorCode: 0, remainingPartitions: [] });
    expect(controller.written).toEqual([]);
    killBrokers(controller, [2]);
    expect(stateOf(controller, 'orders-0')).toMatchObject({ leader: -1, isr: [2] });
  });
});

describe('topics', () => {
  test('keeps a partition in the New state until one of its replicas is live', () => {
    const controller = newTestController([1], { orders: [[2, 3]] });
    expect(stateOf(controller, 'orders-0')).toBeNull();
    putBroker(controller, 3);
    step(controller, { type: 'zkWatch', kind: 'childrenChanged', path: '/brokers/ids' });
    expect(stateOf(controller, 'orders-0')).toMatchObject({ leader: 3, leader_epoch: 0, isr: [3] });
  });

  const grown =
    '{"version":3,"topic_id":"AAECAwQFBgcICQoLDA0ODw","partitions":{"0":[1,2],"1":[2,1]},"adding_replicas":{},"removing_replicas":{}}';

  test('creates added partitions without notifying the existing ones', () => {
    const controller = newTestController([1, 2], { orders: [[1, 2]] });
    clearRecorded(controller);
    writeZnode(controller, '/brokers/topics/orders', grown, { path: '/brokers/topics/orders', kind: 'dataChanged' });
    expect(controller.written).toHaveLength(1);
    expect(stateOf(controller, 'orders-1')).toMatchObject({ leader: 2, leader_epoch: 0, isr: [2, 1] });
    expect(requestsSentTo(controller, 1)[0]).toBe('LeaderAndIsr orders-1 epoch 0');
  });

  test('reverts partitions added to a topic that is being deleted', () => {
    const controller = newTestController([1, 2, 3], { orders: [[1, 2]] });
    killBrokers(controller, [2]);
    writeZnode(controller, '/admin/delete_topics/orders', '', {
      path: '/admin/delete_topics',
      kind: 'childrenChanged',
    });
    writeZnode(controller, '/brokers/topics/orders', grown, { path: '/brokers/topics/orders', kind: 'dataChanged' });
    expect(JSON.parse(controller.znodes['/brokers/topics/orders']?.data ?? 'null')).toMatchObject({
      partitions: { 0: [1, 2] },
    });
    expect(stateOf(controller, 'orders-1')).toBeNull();
  });

  test('halts a deletion when a broker fails to delete its replica, and retries when it restarts', () => {
    const controller = newTestController([1, 2], { orders: [[1, 2]] });
    controller.cannotDelete.add(2);
    writeZnode(controller, '/admin/delete_topics/orders', '', {
      path: '/admin/delete_topics',
      kind: 'childrenChanged',
    });
    expect(controller.traces).toContainEqual(expect.objectContaining({ type: 'TopicDeletionHalted', topic: 'orders' }));
    expect(controller.znodes['/brokers/topics/orders']).toBeDefined();
    controller.cannotDelete.clear();
    putBroker(controller, 2);
    killBrokers(controller, []);
    expect(controller.traces.at(-1)).toMatchObject({ type: 'TopicDeleted', topic: 'orders' });
    expect(controller.znodes['/brokers/topics/orders']).toBeUndefined();
    // A replica that was already deleted gets no second delete request.
    expect(requestsSentTo(controller, 1).filter((text) => text.endsWith('delete'))).toEqual([]);
  });
});

describe('requests that must change nothing', () => {
  test('rejects a controlled shutdown from an earlier broker epoch', () => {
    const controller = newTestController([1, 2], { orders: [[2, 1]] });
    sendRequest(controller, 7, 'ControlledShutdown', { brokerId: 2, brokerEpoch: 1 });
    expect(responseOf(controller, 7, 'ControlledShutdown')?.errorCode).toBe(errorCode('STALE_BROKER_EPOCH'));
    expect(controller.written).toEqual([]);
  });

  test('does not elect a dead preferred replica that is the last one in the ISR', () => {
    const controller = newTestController([1, 2], { orders: [[2]] });
    killBrokers(controller, [2]);
    sendRequest(controller, 7, 'ElectLeaders', {
      electionType: 0,
      timeoutMs: 1000,
      topicPartitions: [{ topic: 'orders', partitions: [0] }],
    });
    expect(stateOf(controller, 'orders-0')).toMatchObject({ leader: -1, isr: [2] });
  });

  test('drops a deletion with delete.topic.enable=false, also one that it finds on election', () => {
    const controller = newTestController(
      [1, 2],
      { orders: [[2, 1]] },
      {},
      { configs: { 'delete.topic.enable': 'false' } },
    );
    const path = '/admin/delete_topics/orders';
    writeZnode(controller, path, '', { path: '/admin/delete_topics', kind: 'childrenChanged' });
    expect([controller.znodes[path], controller.state.active?.deleting]).toEqual([undefined, []]);
    controller.znodes[path] = { data: '', version: 0, czxid: 1 };
    delete controller.znodes['/controller'];
    step(controller, { type: 'zkWatch', kind: 'deleted', path: '/controller' });
    expect([controller.znodes[path], controller.state.active?.deleting]).toEqual([undefined, []]);
  });

  test('ignores the ZooKeeper response to an earlier call', () => {
    const controller = newTestController([1, 2], { orders: [[2, 1]] });
    controller.held = [];
    killBrokers(controller, [2]);
    step(controller, { type: 'zkAnswer', tag: 'earlier', results: [] });
    release(controller);
    expect(stateOf(controller, 'orders-0')).toMatchObject({ leader: 1 });
  });
});
