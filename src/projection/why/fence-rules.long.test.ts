import { describe, expect, test } from 'vitest';
import type { Command } from '../../engine/world/command.ts';
import { controllerFirst, manualProducer } from '../../scenario/format/building-blocks.ts';
import { zombieController } from '../../scenario/built-in/zombie-controller.ts';
import { createWhyRun, type WhyRun } from '../../testing/why-run.ts';
import { ACKS_1, linkedApis, playWhyRun, producerWith, sentencesOf } from '../../testing/why-helpers.ts';
import { plainText } from '../narration/sentence.ts';
import { formatSubject } from './format-why.ts';
import { servers } from '../../testing/servers.ts';

test("explains STALE_CONTROLLER_EPOCH by the event that ended the old controller's term", () => {
  const run = createWhyRun(zombieController);
  run.playTo(46_000);
  const explanation = run.askEvent('ControlRequestRefused', {
    error: 'STALE_CONTROLLER_EPOCH',
    brokerId: 2,
    api: 'UpdateMetadata',
  });
  expect(sentencesOf(explanation)).toEqual([
    'Broker 1 had sent it with controller epoch 1.',
    'Broker 2 had already seen controller epoch 2, so it rejects older ones.',
    'Broker 3 was the first to create /controller.',
    'ZooKeeper received no heartbeat from broker 1 for 6 s and expired its session.',
    'Broker 1 was paused (SIGSTOP).',
  ]);
  expect(sentencesOf(explanation, 'ko').slice(0, 2)).toEqual([
    '브로커 1이 컨트롤러 에포크 1로 보낸 요청입니다.',
    '브로커 2는 이미 컨트롤러 에포크 2를 받았으므로 그보다 오래된 요청을 거부합니다.',
  ]);
  expect(linkedApis(run, explanation)[0]).toBe('UpdateMetadata');
  expect(explanation.steps.slice(0, 2).map(({ message }) => message?.from)).toEqual(['b1', 'b3']);
});

test('explains STALE_BROKER_EPOCH by the event that ended the earlier registration', () => {
  const run = playWhyRun(
    42,
    [
      [25, { type: 'killProcess', machine: 'b1' }],
      [25.5, { type: 'stopProcess', machine: 'b2' }],
      [30, { type: 'cutLink', from: 'b3', to: 'zk1' }],
      [34, { type: 'start', machine: 'b1' }],
    ],
    { producers: [] },
  );
  const [before, after] = run.log.flatMap(({ event }) =>
    event.type === 'BrokerRegistered' && event.brokerId === 1 ? [event.brokerEpoch] : [],
  );
  const explanation = run.askEvent('ControlRequestRefused', { error: 'STALE_BROKER_EPOCH' });
  expect(sentencesOf(explanation)).toEqual([
    `Broker 3 had addressed it to broker 1 with broker epoch ${before}.`,
    `Broker 1 had re-registered in ZooKeeper and received broker epoch ${after}.`,
    'ZooKeeper received no heartbeat from broker 1 for 6 s and expired its session.',
    'Broker 1 was killed (SIGKILL).',
  ]);
  expect(sentencesOf(explanation, 'ko')[1]).toMatch(
    new RegExp(`^브로커 1은 그사이 주키퍼에 다시 등록해 브로커 에포크 ${after}[을를] 받았습니다.$`),
  );
  expect(explanation.steps[0]?.message?.from).toBe('b3');
  expect(linkedApis(run, explanation)).not.toEqual([]);
});

test.each([{}, { isrWriter: 'leader' }] as const)(
  "explains a deposed leader's rejected ISR change by its pause, not by its resume: %o",
  (features) => {
    const run = playWhyRun(
      60,
      [
        [25, { type: 'pauseProcess', machine: 'b1' }],
        [45, { type: 'resumeProcess', machine: 'b1' }],
        // A leader that writes the ISR itself would otherwise learn of the new leader before it tries.
        ...('isrWriter' in features ? [[45, { type: 'cutLink', from: 'b3', to: 'b1' }] as const] : []),
      ],
      { features, producers: producerWith(ACKS_1) },
    );
    const explanation = run.askEvent('IsrChangeRefused');
    expect([sentencesOf(explanation)[0], sentencesOf(explanation)[1], sentencesOf(explanation).at(-1)]).toEqual([
      'Broker 1 had sent the request with a stale leader epoch for orders-0.',
      'The controller elected broker 2 as the leader of orders-0 in leader epoch 1.',
      'Broker 1 was paused (SIGSTOP).',
    ]);
    expect(plainText(formatSubject(servers, 'en', explanation.subject))).toMatch(
      /^Broker 1’s ISR change for orders-0 was rejected/,
    );
    expect(sentencesOf(explanation, 'ko')[0]).toBe('브로커 1은 이미 끝난 orders-0의 리더 에포크로 요청했습니다.');
  },
);

describe('a fenced producer', () => {
  const transactional = (configs = {}) => manualProducer('orders', { 'transactional.id': 'payments', ...configs });
  const send: Command = { type: 'produce', client: 'first', topic: 'orders', partition: 0, key: null, value: 'v' };
  const begin: Command = { type: 'beginTransaction', client: 'first' };
  const commit: Command = { type: 'commitTransaction', client: 'first' };
  const second: Command = { type: 'addProducer', name: 'second', config: transactional() };
  const opened = (untilS: number, commands: Parameters<typeof playWhyRun>[1], configs = {}): WhyRun =>
    playWhyRun(untilS, [[25, begin], [25.5, send], ...commands], {
      brokers: [{ brokerId: 1 }],
      brokerConfigs: {
        'transaction.state.log.replication.factor': '1',
        'transaction.state.log.min.isr': '1',
        'transaction.state.log.num.partitions': '1',
      },
      topics: [{ topic: 'orders', partitionCount: 1, replicationFactor: 1 }],
      producers: [{ name: 'first', config: transactional(configs) }],
    });
  const OLD = 'first still had producer epoch 0 for payments, and only the latest epoch can write.';
  const TAKEN = [
    OLD,
    'second had also initialized payments (InitProducerId), so the coordinator bumped the producer epoch.',
    'second was started.',
  ];

  test('explains the failure and later calls by the producer that took over the transactional id', () => {
    const run = opened(47, [
      [30, second],
      [42, commit],
      [45, begin],
      [46, send],
    ]);
    const explanation = run.askEvent('ProducerFailed', { error: 'PRODUCER_FENCED' });
    expect([sentencesOf(explanation), linkedApis(run, explanation)]).toEqual([TAKEN, ['EndTxn', 'InitProducerId']]);
    expect(sentencesOf(explanation, 'ko').slice(0, 2)).toEqual([
      'first는 아직 payments의 프로듀서 에포크 0을 쓰고 있었는데, 가장 새 에포크만 기록할 수 있습니다.',
      'second도 payments를 요청해(InitProducerId), 코디네이터가 프로듀서 에포크를 올렸습니다.',
    ]);
    expect(sentencesOf(run.askEvent('CommandRefused'))).toEqual(TAKEN);
    expect(sentencesOf(run.askEvent('RecordsFailed')).slice(1)).toEqual(TAKEN);
  });

  test('explains records that the leader rejects by the same takeover', () => {
    const run = opened(44, [
      [30, second],
      [42, send],
    ]);
    expect(sentencesOf(run.askEvent('RequestRefused', { error: 'INVALID_PRODUCER_EPOCH' }))).toEqual(TAKEN);
  });

  test('blames the transaction timeout, not a producer that started after it', () => {
    const run = opened(
      57,
      [
        [45, second],
        [55, commit],
      ],
      { 'transaction.timeout.ms': '3000' },
    );
    expect(sentencesOf(run.askEvent('ProducerFailed'))).toEqual([
      OLD,
      expect.stringContaining('transaction.timeout.ms is 3000'),
      'first began a transaction.',
    ]);
  });
});

describe('leader election after the leader is killed', () => {
  const after = (controller: number, ...others: readonly number[]): WhyRun =>
    playWhyRun(38, [[25, { type: 'killProcess', machine: 'b1' }]], {
      brokers: controllerFirst(controller, ...others),
      producers: [],
    });

  test('explains the two leader epochs used when the killed leader was also the controller', () => {
    const run = after(1, 2, 3);
    const explanation = run.ask({ kind: 'leader', key: 'orders-0' });
    expect(sentencesOf(explanation).slice(0, 3)).toEqual([
      'The controller elected broker 2 as the leader of orders-0 in leader epoch 2.',
      'The controller left orders-0 without a leader, with ISR {2, 3}.',
      'A new controller removes a failed leader before it elects a new one. The removal used leader epoch 1.',
    ]);
    expect(sentencesOf(explanation).at(-1)).toBe('Broker 1 was killed (SIGKILL).');
    expect(sentencesOf(explanation, 'ko')[2]).toBe(
      '새 컨트롤러는 사라진 리더를 먼저 빼고 나서 선출하므로, 리더를 빼는 데 리더 에포크 1을 썼습니다.',
    );
    const { subject } = run.askEvent('LeaderElected', { leader: -1 });
    expect(plainText(formatSubject(servers, 'en', subject))).toContain(
      'Removing a leader and electing one each increment the epoch.',
    );
    expect(plainText(formatSubject(servers, 'ko', subject))).toContain(
      '에포크는 리더를 뺄 때 한 번, 뽑을 때 또 한 번 오릅니다.',
    );
  });

  test('mentions no removal epoch when the controller survives', () => {
    const explanation = sentencesOf(after(3, 1, 2).ask({ kind: 'leader', key: 'orders-0' }));
    expect(explanation[0]).toBe('The controller elected broker 2 as the leader of orders-0 in leader epoch 1.');
    expect(explanation.join()).not.toContain('removal');
  });
});
