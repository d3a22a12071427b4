import { describe, expect, test } from 'vitest';
import type { Scenario } from '../../engine/world/scenario.ts';
import { rebalance } from '../../scenario/built-in/rebalance.ts';
import { transactions } from '../../scenario/built-in/transactions.ts';
import { createWhyRun } from '../../testing/why-run.ts';
import { sentencesOf, stepTypes } from '../../testing/why-helpers.ts';
import { smallCluster } from '../../testing/small-cluster.ts';
import { plainText } from '../narration/sentence.ts';
import { formatFact } from './format-why.ts';
import type { WhyAnswer } from './why-view.ts';
import { servers } from '../../testing/servers.ts';

const SCENARIO: Scenario = {
  format: 1,
  name: 'why',
  title: { en: 'Why', ko: '왜' },
  seed: 11,
  cluster: smallCluster({
    producers: [
      {
        name: 'p',
        config: { configs: { acks: '1' }, topic: 'orders', recordsPerSecond: 3, keyCount: 0, valueBytes: 10 },
      },
    ],
    consumers: [
      {
        name: 'slow',
        config: { configs: { 'auto.offset.reset': 'earliest' }, topic: 'orders', group: 'slow', processingMs: 1000 },
      },
      { name: 'idle', config: { configs: { 'auto.offset.reset': 'earliest' }, topic: 'orders' } },
    ],
  }),
  commands: [
    { atMs: 26_000, command: { type: 'pauseConsumer', client: 'idle' } },
    { atMs: 28_000, command: { type: 'cutLink', from: 'b1', to: 'b2' } },
  ],
  claims: [],
  untilMs: 60_000,
};

function last(explanation: WhyAnswer, language: 'en' | 'ko'): string {
  return sentencesOf(explanation, language).at(-1) ?? '';
}

describe('a run with a cut link, a slow consumer and a paused consumer', () => {
  const run = createWhyRun(SCENARIO);

  test("explains consumer lag by the application's processing time", () => {
    run.playTo(27_000);
    const explanation = run.ask({ kind: 'machine', host: 'slow' });
    expect(explanation.subject.type).toBe('consumerLags');
    expect(stepTypes(explanation).at(-1)).toBe('processing');
    expect(last(explanation, 'en')).toMatch(
      /^The application takes 1000 ms per record; \d+ are waiting to be processed\.$/,
    );
    expect(last(explanation, 'ko')).toMatch(
      /^애플리케이션이 레코드 하나에 1000 ms를 쓰고, \d+개가 그 안에서 기다립니다\.$/,
    );
    expect(stepTypes(run.ask({ kind: 'machine', host: 'idle' }))).toEqual(['paused']);
  });

  test('explains a follower that lags behind a cut link and is then removed from the ISR', () => {
    run.playTo(31_000);
    const waits = run.ask({ kind: 'highWatermark', key: 'orders-0' });
    expect(stepTypes(waits)).toEqual(['lowestLogEnd', 'fetchedUpTo', 'mayLag', 'LinkCut']);
    expect(last(waits, 'en')).toBe('The network link between broker 1 and broker 2 was cut.');
    expect(last(waits, 'ko')).toBe('브로커 1과 브로커 2 사이의 네트워크 연결이 끊겼습니다.');
    run.playTo(44_000);
    const out = run.ask({ kind: 'replica', key: 'orders-0', brokerId: 2 });
    expect(out.subject.type).toBe('outOfIsr');
    expect(stepTypes(out).slice(-3)).toEqual(['IsrChanged', 'lagged', 'LinkCut']);
  });
});

test('explains that a transactional producer without a producer id is waiting for its coordinator', () => {
  const run = createWhyRun(transactions);
  run.playTo(14_000);
  const explanation = run.ask({ kind: 'machine', host: 'transfer' });
  expect([explanation.subject.type, ...stepTypes(explanation)]).toEqual(['produceWaits', 'awaitsCoordinator']);
  expect(last(explanation, 'en')).toBe(
    'It is waiting for the coordinator of payments-app to respond to InitProducerId, and cannot send records until then.',
  );
  expect(last(explanation, 'ko')).toBe(
    'payments-app의 코디네이터가 InitProducerId에 답하기를 기다립니다. 그 전에는 레코드를 보내지 않습니다.',
  );
});

test('names the open transaction that blocks a read_committed consumer', () => {
  const run = createWhyRun(transactions);
  run.playTo(45_000);
  const explanation = run.ask({ kind: 'machine', host: 'committed' });
  expect(stepTypes(explanation)).toEqual(['openTransaction', 'TransactionBegun']);
  expect(last(explanation, 'en')).toBe('transfer began a transaction.');
});

test('reports that members keep consuming in a cooperative rebalance but not in an eager one', () => {
  const run = createWhyRun(rebalance);
  let ms = 44_000;
  const hasBegun = (groupId: string): boolean =>
    run.log.some(
      ({ event, id }) => event.type === 'GroupRebalanceStarted' && event.groupId === groupId && id.atUs > 44_000_000,
    );
  while (!hasBegun('cooperative') || !hasBegun('eager')) run.playTo((ms += 200));
  const waits = (host: string, language: 'en' | 'ko'): string =>
    run
      .ask({ kind: 'machine', host })
      .steps.flatMap(({ fact }) =>
        fact.type === 'rebalancing' ? [plainText(formatFact(servers, language, fact))] : [],
      )[0] ?? '';
  expect(waits('coop-3', 'en')).toBe(
    'Group cooperative is rebalancing. Its members keep reading, and revoke only the partitions that move.',
  );
  expect(waits('coop-3', 'ko')).toBe(
    '그룹 cooperative가 리밸런싱 중이지만, 멤버는 계속 읽고 옮길 파티션만 내놓습니다.',
  );
  expect(waits('eager-3', 'en')).toBe('Group eager is rebalancing, and no member has partitions until it finishes.');
});

test('traces an expired session to a static member whose member id does not contain its host name', () => {
  const configs = { 'auto.offset.reset': 'earliest', 'group.instance.id': 'seat-1' };
  const member = { configs, topic: 'orders', group: 'seats' };
  const other = { ...member, configs: { ...configs, 'group.instance.id': 'seat-2' } };
  const run = createWhyRun({
    ...SCENARIO,
    cluster: {
      ...SCENARIO.cluster,
      consumers: [
        { name: 'first', config: member },
        { name: 'second', config: other },
      ],
    },
    commands: [{ atMs: 30_000, command: { type: 'killProcess', machine: 'second' } }],
  });
  run.playTo(45_000);
  const explanation = run.askEvent('GroupRebalanceStarted', { reason: 'sessionExpired' });
  expect(explanation.steps.map(({ fact }) => plainText(formatFact(servers, 'en', fact)))).toContain(
    'second was killed (SIGKILL).',
  );
});
