import { describe, expect, test } from 'vitest';
import type { Command } from '../../engine/world/command.ts';
import type { ClusterSpec } from '../../engine/world/scenario.ts';
import { consumerOf, controllerFirst, ordersTopic } from '../../scenario/format/building-blocks.ts';
import {
  cut,
  kill,
  SINGLE_REPLICA,
  playWhyRun,
  playPowerCut,
  powerOff,
  producerWith,
  start,
  stop,
  sentencesOf,
} from '../../testing/why-helpers.ts';
import type { WhyAnswer } from './why-view.ts';

function withMinIsr(minIsr: number): ClusterSpec['topics'] {
  return [{ ...ordersTopic(1), configs: { 'min.insync.replicas': String(minIsr) } }];
}

describe('the explanation of a rejection blames only real causes', () => {
  test('does not blame a timeout on a replica that left the ISR long before', () => {
    const parts = {
      brokers: controllerFirst(1, 2, 3),
      topics: withMinIsr(1),
      producers: producerWith({ acks: 'all', 'request.timeout.ms': '2000' }),
    };
    const run = playWhyRun(
      44,
      [
        [20, stop('b2')],
        [38, cut('b1', 'b3')],
      ],
      parts,
    );
    expect(sentencesOf(run.askEvent('RequestRefused', { error: 'REQUEST_TIMED_OUT' })).slice(1)).toEqual([
      'The network link between broker 1 and broker 3 was cut.',
    ]);
  });

  test('caps min.insync.replicas at the replica count and ignores a cut link to a client', () => {
    const run = playWhyRun(
      45,
      [
        [25, cut('b2', 'p')],
        [26, cut('b1', 'b2')],
      ],
      { topics: withMinIsr(4), producers: producerWith({ acks: 'all', 'request.timeout.ms': '14000' }) },
    );
    const tooFew = [
      'Only 2 of 3 replicas are in sync, but min.insync.replicas=4 requires all of them.',
      'The network link between broker 1 and broker 2 was cut.',
    ];
    expect(sentencesOf(run.askEvent('RequestRefused', { error: 'NOT_ENOUGH_REPLICAS' }))).toEqual(tooFew);
    const timedOut = run.askEvent('RequestRefused', { error: 'REQUEST_TIMED_OUT' });
    expect(sentencesOf(timedOut).slice(1)).toEqual([
      'The high watermark does not advance while too few replicas are in sync.',
      ...tooFew,
    ]);
    expect(sentencesOf(timedOut, 'ko').slice(1, 3)).toEqual([
      '동기화된 복제본이 모자라는 동안에는 하이워터마크가 오르지 않습니다.',
      '복제본 3개 중 2개만 동기화되어 있는데, min.insync.replicas가 4이므로 모두 필요합니다.',
    ]);
  });

  test('does not blame stale metadata when the new leader has not received LeaderAndIsr', () => {
    const run = playWhyRun(0, []);
    run.playToEvent('RecordsAcknowledged');
    run.issue({ type: 'alterPartitionReassignments', topic: 'orders', partition: 0, replicas: [2, 1, 3] });
    run.playToEvent('ReassignmentCompleted');
    run.issue(cut('b3', 'b2'));
    run.issue({ type: 'electLeaders', electionType: 'PREFERRED', topic: 'orders', partition: 0 });
    run.playToEvent('RequestRefused', { error: 'NOT_LEADER_OR_FOLLOWER', brokerId: 2, from: 'p' });
    const why = (brokerId: number): WhyAnswer =>
      run.askEvent('RequestRefused', { error: 'NOT_LEADER_OR_FOLLOWER', brokerId, from: 'p' });
    expect(sentencesOf(why(1))[0]).toBe('p had stale metadata about the leader.');
    expect(sentencesOf(why(2))[0]).toBe('Broker 2 had not yet been notified that it is the leader (LeaderAndIsr).');
    expect(sentencesOf(why(2), 'ko')[0]).toBe('브로커 2는 자신이 리더라는 통보를 아직 받지 못했습니다(LeaderAndIsr).');
  });

  test('does not blame an election for an offset that no log ever reached', () => {
    const run = playWhyRun(30, [[25, { type: 'seek', client: 'c', topic: 'orders', partition: 0, to: 5000 }]], {
      consumers: [{ name: 'c', config: consumerOf('orders') }],
    });
    expect(sentencesOf(run.askEvent('RequestRefused', { error: 'OFFSET_OUT_OF_RANGE' }))).toEqual([
      expect.stringContaining('c requested offset 5000'),
    ]);
  });

  test('does not blame an election for an offset that the leader lost with its page cache', () => {
    const run = playPowerCut(60, { consumers: [{ name: 'c', config: consumerOf('orders') }] });
    expect(sentencesOf(run.askEvent('RequestRefused', { error: 'OFFSET_OUT_OF_RANGE' })).slice(1)).toEqual([
      'Broker 1 lost power.',
    ]);
  });

  test('does not report a batch as its own predecessor when the missing batch was lost long ago', () => {
    const rate = (recordsPerSecond: number): Command => ({
      type: 'alterProducer',
      client: 'p',
      workload: { recordsPerSecond },
    });
    const run = playWhyRun(
      170,
      [
        [33, rate(0)],
        [35.5, powerOff('b1')],
        [40, start('b1')],
        [160, kill('b1')],
        [160, rate(1)],
        [161, start('b1')],
      ],
      { ...SINGLE_REPLICA, brokerConfigs: { 'zookeeper.session.timeout.ms': '3000' } },
    );
    expect(sentencesOf(run.askEvent('RequestRefused', { error: 'OUT_OF_ORDER_SEQUENCE_NUMBER' }))).toEqual([
      expect.stringContaining('an earlier batch was missing'),
    ]);
  });

  test('names the right topic in each rejection when one fetch has two unknown topics', () => {
    const create = (topic: string): Command => ({ type: 'createTopic', topic, assignment: { 0: [2, 1] } });
    const run = playWhyRun(
      45,
      [
        [24, cut('b3', 'b2')],
        [25, create('aa')],
        [25, create('bb')],
        [31, kill('b1')],
        [35, start('b1')],
      ],
      { producers: [], topics: [], brokerConfigs: { 'zookeeper.session.timeout.ms': '3000' } },
    );
    const refusals = run
      .view()
      .events.filter(({ event }) => event.type === 'RequestRefused' && event.error === 'UNKNOWN_TOPIC_ID');
    const together = refusals
      .filter((one) => refusals.some((other) => other !== one && other.atUs === one.atUs))
      .slice(0, 2);
    const named = together.map(({ id }) =>
      [
        ...new Set(
          sentencesOf(run.ask({ kind: 'event', id }))
            .join(' ')
            .match(/\b(aa|bb)\b/g),
        ),
      ].join(),
    );
    expect(named.toSorted((a, b) => a.localeCompare(b))).toEqual(['aa', 'bb']);
  });
});

describe('two brokers that stop at the same time', () => {
  test('lists the SIGTERM of each broker', () => {
    const run = playWhyRun(
      30,
      [
        [25, stop('b2')],
        [25, stop('b3')],
      ],
      { brokers: controllerFirst(1, 2, 3), topics: [], producers: [] },
    );
    expect(sentencesOf(run.askEvent('BrokerFailureHandled'))).toEqual([
      'Broker 2 began a graceful shutdown (SIGTERM).',
      'Broker 3 began a graceful shutdown (SIGTERM).',
    ]);
  });

  test("traces a controller election to the old controller's session when two sessions expire in one tick", () => {
    const run = playWhyRun(
      35,
      [
        [26, powerOff('b1')],
        [26, powerOff('b2')],
      ],
      { brokers: [{ brokerId: 1 }, { brokerId: 2 }, { brokerId: 3 }] },
    );
    expect(sentencesOf(run.askEvent('ControllerElected')).at(-1)).toBe('Broker 2 lost power.');
    expect(sentencesOf(run.askEvent('ZooKeeperSessionClosed')).at(-1)).toBe('Broker 2 lost power.');
  });
});
