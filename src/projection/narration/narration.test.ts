import { describe, expect, test } from 'vitest';
import type { TraceEvent } from '../view.ts';
import { markerOf } from './markers.ts';
import { importanceOf, narrate } from './narrate.ts';
import { finalSound, koreanSentence, withParticle } from './particles.ts';
import { plainText, say, span } from './sentence.ts';
import { newEventDeduplicator } from './event-deduplicator.ts';
import { partitionName } from './format.ts';
import { servers } from '../../testing/servers.ts';

const ELECTED: TraceEvent = {
  type: 'LeaderElected',
  topic: 'orders',
  topicId: 'Wmw2mJZ7Qc2M2AqQ7-xjFw',
  partition: 0,
  leader: 2,
  leaderEpoch: 4,
  isr: [2, 3],
  replicas: [1, 2, 3],
  controllerEpoch: 5,
  strategy: 'offline',
};
const TRUNCATED: TraceEvent = {
  type: 'LogTruncated',
  brokerId: 1,
  topic: 'orders',
  partition: 0,
  from: 18,
  to: 16,
  leaderEpoch: 4,
  reason: 'divergingEpoch',
};

describe('Korean particles', () => {
  test.each([
    ['브로커 1', '(이)가', '브로커 1이'],
    ['브로커 2', '(이)가', '브로커 2가'],
    ['브로커 3', '(은)는', '브로커 3은'],
    ['브로커 10', '(을)를', '브로커 10을'],
    ['에포크 8', '(으)로', '에포크 8로'],
    ['오프셋 16', '(으)로', '오프셋 16으로'],
    ['오프셋 1', '(으)로', '오프셋 1로'],
    ['orders-0', '(을)를', 'orders-0을'],
    ['ISR', '(이)가', 'ISR이'],
    ['HW', '(은)는', 'HW는'],
    ['zk2', '(을)를', 'zk2를'],
    ['topic', '(은)는', 'topic은'],
    ['orders', '(은)는', 'orders는'],
    ['billing', '(이)가', 'billing이'],
    ['1.2 KiB', '(이)가', '1.2 KiB가'],
    ['리더', '(과)와', '리더와'],
    ['물', '(으)로', '물로'],
  ])('%s with %s', (word, particle, expected) => {
    expect(withParticle(word, particle)).toBe(expected);
  });

  test('ignores trailing brackets and quotes', () => {
    expect(finalSound('(SIGKILL)')).toBe('rieul');
    expect(finalSound('“리더”')).toBe('vowel');
  });

  test('matches the particle to the preceding value, whether or not it is a span', () => {
    expect(plainText(koreanSentence`${span('leader', '브로커 2')}(을)를 ${7}(으)로`)).toBe('브로커 2를 7로');
  });
});

describe('sentences', () => {
  test('uses the leader tone only for leaders and their epochs', () => {
    const gold = narrate(servers, 'en', { event: ELECTED, host: 'b2' }).filter((part) => part.tone === 'leader');
    expect(gold.map((part) => part.text)).toEqual(['broker 2', 'leader epoch 4']);
    expect(narrate(servers, 'en', { event: TRUNCATED, host: 'b1' }).some((part) => part.tone === 'leader')).toBe(false);
  });

  test('merges adjacent spans with the same tone', () => {
    expect(say`a${1}b`).toEqual([{ text: 'a1b', tone: 'plain' }]);
  });

  test('narrates an event in English and in Korean', () => {
    expect(plainText(narrate(servers, 'en', { event: ELECTED, host: 'b2' }))).toBe(
      'The controller elected broker 2 as the leader of orders-0 in leader epoch 4, from the ISR.',
    );
    expect(plainText(narrate(servers, 'ko', { event: ELECTED, host: 'b2' }))).toBe(
      '컨트롤러가 ISR에서 브로커 2를 orders-0의 리더로 선출했습니다(에포크 4).',
    );
    expect(plainText(narrate(servers, 'en', { event: TRUNCATED, host: 'b1' }))).toMatch(
      /from offset 18 to 16, .* discarded records 16–17\.$/,
    );
    expect(plainText(narrate(servers, 'ko', { event: TRUNCATED, host: 'b1' }))).toBe(
      '브로커 1이 orders-0의 로그를 잘라 오프셋 16–17의 레코드를 버립니다. 거기서부터 리더의 로그와 다르기 때문입니다.',
    );
  });

  test('omits the offset for acks=0', () => {
    const acknowledged = {
      type: 'RecordsAcknowledged',
      client: 'p',
      topic: 'orders',
      partition: 0,
      recordCount: 1,
      values: ['a'],
      nodeId: 1,
      sentCrc: 1,
    } as const;
    const tell = (language: 'en' | 'ko', acks: 0 | 1, baseOffset: number): string =>
      plainText(narrate(servers, language, { host: 'p', event: { ...acknowledged, acks, baseOffset } }));
    expect(tell('en', 0, -1)).toBe('p: 1 record for orders-0 sent; with acks=0, nothing confirms that it arrived.');
    expect(tell('ko', 0, -1)).toBe(
      'p: orders-0에 레코드 1개를 보냈습니다. acks=0이라 도착했는지는 아무도 알려 주지 않습니다.',
    );
    expect(tell('en', 1, 4)).toBe('p: 1 record for orders-0 acknowledged by the leader only, from offset 4.');
  });

  test('names each machine by its type', () => {
    const killed: TraceEvent = { type: 'ProcessKilled' };
    expect(plainText(narrate(servers, 'en', { event: killed, host: 'b12' }))).toMatch(/^Broker 12 was killed/);
    expect(plainText(narrate(servers, 'en', { event: killed, host: 'zk3' }))).toMatch(
      /^ZooKeeper server zk3 was killed/,
    );
    expect(plainText(narrate(servers, 'ko', { event: killed, host: 'producer-1' }))).toMatch(/^producer-1이 강제 종료/);
  });
});

describe('event importance and markers', () => {
  test('makes elections headlines and appends quiet', () => {
    expect(importanceOf(ELECTED)).toBe('headline');
    expect(
      importanceOf({
        type: 'RecordsAppended',
        brokerId: 1,
        topic: 'o',
        partition: 0,
        role: 'leader',
        leaderEpoch: 0,
        baseOffset: 0,
        logEndOffset: 1,
        sizeBytes: 9,
        batchCrc: 1,
        sentCrc: 1,
        producer: null,
      }),
    ).toBe('quiet');
  });

  test('does not make a headline of records that failed because their transaction was aborted', () => {
    const failed = {
      type: 'RecordsFailed',
      client: 'producer-1',
      topic: 'orders',
      partition: 0,
      recordCount: 1,
      values: ['a'],
      message: '',
    } as const;
    expect(importanceOf({ ...failed, error: 'TimeoutException' })).toBe('headline');
    expect(importanceOf({ ...failed, error: 'TransactionAbortedException' })).toBe('line');
    expect(
      markerOf(servers, 'en', { host: 'producer-1', event: { ...failed, error: 'TransactionAbortedException' } }),
    ).toBeNull();
  });

  test('names only the topic for records that failed before they had a partition', () => {
    expect([0, -1].map((partition) => partitionName({ topic: 'orders', partition }))).toEqual(['orders-0', 'orders']);
  });

  test('makes a session expiry a headline only if the session belonged to a broker', () => {
    const session = { type: 'ZooKeeperSessionClosed', server: 1, sessionId: '01', expired: true } as const;
    const registered = { ...session, ephemerals: ['/brokers/ids/1', '/controller'] };
    expect(importanceOf(registered)).toBe('headline');
    expect(importanceOf({ ...session, ephemerals: [] })).toBe('line');
    expect(plainText(narrate(servers, 'en', { host: 'zk1', event: registered }))).toMatch(
      /^The ZooKeeper session of broker 1 expired/,
    );
    expect(plainText(narrate(servers, 'ko', { host: 'zk1', event: registered }))).toMatch(
      /^브로커 1의 주키퍼 세션이 만료/,
    );
    expect(markerOf(servers, 'en', { host: 'zk1', event: registered })?.label).toBe('Broker 1 session expired');
  });

  test('narrates an ISR change once and names the brokers that left or joined', () => {
    const changed = (isr: readonly number[], previousIsr: readonly number[]): TraceEvent => ({
      type: 'IsrChanged',
      topic: 'orders',
      topicId: 'Wmw2mJZ7Qc2M2AqQ7-xjFw',
      partition: 0,
      leader: 1,
      leaderEpoch: 0,
      isr,
      replicas: [1, 2, 3],
      previousIsr,
      controllerEpoch: 1,
      by: 'leader',
    });
    expect(plainText(narrate(servers, 'en', { event: changed([1, 2], [1, 2, 3]), host: 'b1' }))).toBe(
      'The ISR for orders-0 shrank to [1, 2]: broker 3 was removed.',
    );
    expect(plainText(narrate(servers, 'ko', { event: changed([1, 2, 3], [1, 2]), host: 'b1' }))).toBe(
      '브로커 3이 따라잡아 orders-0의 ISR에 들어왔습니다. ISR은 1, 2, 3입니다.',
    );
    expect(plainText(narrate(servers, 'en', { event: changed([2], [2]), host: 'b1' }))).toBe(
      'The ISR for orders-0 is still [2].',
    );
    expect(plainText(narrate(servers, 'ko', { event: changed([2], [2]), host: 'b1' }))).toBe(
      'orders-0의 ISR은 그대로 2입니다.',
    );
    expect(markerOf(servers, 'en', { event: changed([1, 2], [1, 2, 3]), host: 'b1' })).toMatchObject({
      shape: 'minus',
      label: 'Broker 3 left ISR',
    });
    expect(markerOf(servers, 'en', { event: changed([2, 1], [1, 2]), host: 'b1' })).toBeNull();
    expect(
      importanceOf({
        type: 'IsrShrunk',
        brokerId: 1,
        topic: 'o',
        partition: 0,
        isr: [1],
        removed: [2],
        leaderEpoch: 0,
        partitionEpoch: 1,
      }),
    ).toBe('line');
  });

  test("marks elections with a crown and faults with a cross, but not a topic's first election", () => {
    expect(markerOf(servers, 'en', { event: ELECTED, host: 'b2' })).toMatchObject({
      shape: 'crown',
      label: 'orders-0 leader: broker 2',
    });
    expect(markerOf(servers, 'ko', { event: { type: 'ProcessKilled' }, host: 'b1' })).toMatchObject({
      shape: 'cross',
      label: '브로커 1 강제 종료',
    });
    expect(markerOf(servers, 'en', { event: { ...ELECTED, strategy: 'newPartition' }, host: 'b2' })).toBeNull();
  });
});

describe('events that involve several machines', () => {
  test('reports each closed session once, although every ZooKeeper server applies it', () => {
    const closed = (server: number, sessionId: string): TraceEvent => ({
      type: 'ZooKeeperSessionClosed',
      server,
      sessionId,
      expired: true,
      ephemerals: ['/brokers/ids/1'],
    });
    const entry = newEventDeduplicator();
    expect(
      [closed(3, 'a'), closed(1, 'a'), closed(2, 'b'), closed(2, 'a'), TRUNCATED, TRUNCATED].map((event) =>
        entry.isFirstReport(event),
      ),
    ).toEqual([true, false, true, false, true, true]);
  });

  test('uses singular and plural forms that match the number of brokers and logs', () => {
    const tell = (event: TraceEvent): string => plainText(narrate(servers, 'en', { event, host: 'b1' }));
    expect(tell({ type: 'BrokerStartupHandled', brokerIds: [2, 3], controllerEpoch: 1 })).toBe(
      'The controller detected that brokers 2, 3 registered, and is sending them the state of their replicas.',
    );
    expect(tell({ type: 'BrokerFailureHandled', brokerIds: [1], controllerEpoch: 1 })).toBe(
      'The controller detected that broker 1 is no longer registered in ZooKeeper, and is updating its partitions.',
    );
    expect(tell({ type: 'BrokerStarting', brokerId: 1, cleanShutdownFound: false, logCount: 0 })).toBe(
      'Broker 1 is starting with no logs.',
    );
    expect(
      tell({
        type: 'RequestRefused',
        brokerId: 1,
        topic: '',
        partition: 0,
        api: 'Fetch',
        error: 'UNKNOWN_TOPIC_ID',
        from: 'broker-3',
      }),
    ).toBe('Broker 1 rejected a Fetch request from broker-3 for an unknown topic: UNKNOWN_TOPIC_ID.');
  });
});

test.each(['en', 'ko'] as const)('the reason for an exit ends with one full stop in %s', (language) => {
  const event = { type: 'ProcessExited', code: 1, reason: 'Use a routable IP address.' } as const;
  expect(plainText(narrate(servers, language, { event, host: 'b1' }))).toMatch(/address\.$/);
});
