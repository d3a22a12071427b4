import { describe, expect, test } from 'vitest';
import { mapGet } from '../../engine/kernel/persistent-map.ts';
import { acks1LosesData } from '../../scenario/built-in/acks1-loses-data.ts';
import { killTheLeader } from '../../scenario/built-in/kill-the-leader.ts';
import { minIsrRefusal } from '../../scenario/built-in/min-isr-refusal.ts';
import { oneConsumerTooMany } from '../../scenario/built-in/one-consumer-too-many.ts';
import { zookeeperMajority } from '../../scenario/built-in/zookeeper-majority.ts';
import { zombieController } from '../../scenario/built-in/zombie-controller.ts';
import { createWhyRun, type WhyRun } from '../../testing/why-run.ts';
import { playWhyRun, sentencesOf, stepTypes } from '../../testing/why-helpers.ts';
import { plainText } from '../narration/sentence.ts';
import { formatFact, formatSubject } from './format-why.ts';
import { MAX_STEPS, type WhyAnswer, type WhyFact } from './why-view.ts';
import { servers } from '../../testing/servers.ts';
import { steadyProducer } from '../../scenario/format/building-blocks.ts';

const MAX_LENGTH = { en: 125, ko: 90 };

/** Asserts the properties that every explanation must have, and returns it. */
function sound(run: WhyRun, explanation: WhyAnswer): WhyAnswer {
  expect(explanation.steps.length).toBeGreaterThan(0);
  expect(explanation.steps.length).toBeLessThanOrEqual(MAX_STEPS);
  for (const { fact, event, message, key } of explanation.steps) {
    expectTrue(run, fact, key ?? '');
    if (event === null) throw new Error(`no event behind ${JSON.stringify(fact)}`);
    expect(run.hasStep(event), JSON.stringify(event)).toBe(true);
    if (message !== null) expect(run.hasMessage(message.id), message.api).toBe(true);
    if (fact.type === 'event')
      expect(
        run.log.some(
          (record) =>
            record.event === fact.event ||
            JSON.stringify([record.id, record.event]) === JSON.stringify([event, fact.event]),
        ),
      ).toBe(true);
    for (const language of ['en', 'ko'] as const) {
      const text = plainText(formatFact(servers, language, fact));
      expect(text).toMatch(/^[^.].*\.$/);
      expect(/[가-힣]/.test(text), text).toBe(language === 'ko');
      expect(text.length, text).toBeLessThanOrEqual(MAX_LENGTH[language]);
      expect(text).not.toMatch(/\((이|은|을|과|으)\)[가는를와로]|undefined|NaN|\?/);
      expect(text.split(/\. /).length, text).toBeLessThanOrEqual(2);
    }
  }
  for (const language of ['en', 'ko'] as const)
    expect(plainText(formatSubject(servers, language, explanation.subject))).toMatch(/[.?]$/);
  return explanation;
}

/** Asserts that a fact matches the engine's state, independently of the projection. */
function expectTrue(run: WhyRun, fact: WhyFact, key: string): void {
  switch (fact.type) {
    case 'lowestLogEnd': {
      const { log, role } = leaderOf(run, key);
      const ends = role.followers
        .filter(({ brokerId }) => role.committedIsr.includes(brokerId))
        .map(({ logEndOffset }) => logEndOffset);
      expect(fact).toEqual({ type: 'lowestLogEnd', isr: role.committedIsr, offset: log.highWatermark });
      return expect(Math.min(log.logEndOffset, ...ends)).toBeGreaterThanOrEqual(log.highWatermark);
    }
    case 'fetchedUpTo': {
      const { log, role } = leaderOf(run, key);
      const known = role.followers.find(({ brokerId }) => brokerId === fact.brokerId)?.logEndOffset;
      return expect([fact.offset, fact.logEndOffset]).toEqual([known, log.logEndOffset]);
    }
    case 'allCaughtUp': {
      const { log } = leaderOf(run, key);
      return expect([log.highWatermark, log.logEndOffset]).toEqual([fact.offset, fact.offset]);
    }
    case 'acksAll':
      return expect(leaderOf(run, key).log.highWatermark).toBeLessThan(fact.requiredOffset);
    case 'readAll': {
      const process = run.world.runners.find(({ environment }) => environment.spec.host === fact.client)?.state.process
        .state;
      const part = process?.kind === 'consumer' ? mapGet(process.state.partitions, fact.key) : undefined;
      return expect(part?.position).toBe(fact.position);
    }
    default:
  }
}

function factOf<Type extends WhyFact['type']>(
  { steps }: WhyAnswer,
  type: Type,
): Extract<WhyFact, { readonly type: Type }> {
  const found = steps.find(({ fact }) => fact.type === type)?.fact;
  if (found === undefined) throw new Error(`no ${type}`);
  return found as Extract<WhyFact, { readonly type: Type }>;
}

/** Returns the leader's engine state for a partition. */
function leaderOf(run: WhyRun, key: string) {
  for (const { state } of run.world.runners) {
    const process = state.process.state;
    const partition =
      process?.kind === 'kafka' && process.state.broker !== null
        ? mapGet(process.state.broker.partitions, key)
        : undefined;
    if (partition?.role.kind === 'leader') return { log: partition.log, role: partition.role };
  }
  throw new Error(`nobody leads ${key}`);
}

describe('after the leader is killed', () => {
  const run = createWhyRun(killTheLeader);
  test('traces the high watermark, leader, producer and ISR to the kill before the failure is detected', () => {
    run.playTo(30_000);
    const water = sound(run, run.ask({ kind: 'highWatermark', key: 'orders-1' }));
    const { log, role } = leaderOf(run, 'orders-1');
    expect(factOf(water, 'lowestLogEnd')).toMatchObject({ isr: [2, 3, 1], offset: log.highWatermark });
    expect(factOf(water, 'fetchedUpTo')).toMatchObject({
      brokerId: 1,
      offset: role.followers.find((follower) => follower.brokerId === 1)?.logEndOffset,
      logEndOffset: log.logEndOffset,
    });
    expect(stepTypes(water).at(-1)).toBe('ProcessKilled');
    const nobody = sound(run, run.ask({ kind: 'leader', key: 'orders-0' }));
    expect(nobody.subject).toEqual({ type: 'hasNoLeader', key: 'orders-0' });
    expect(stepTypes(nobody)).toEqual(['leaderDown', 'sessionLasts', 'ProcessKilled']);
    const waits = sound(run, run.ask({ kind: 'machine', host: 'producer-1' }));
    expect(waits.subject.type).toBe('produceWaits');
    expect(stepTypes(waits).at(-1)).toBe('ProcessKilled');
    expect(sound(run, run.ask({ kind: 'replica', key: 'orders-1', brokerId: 1 })).subject.type).toBe('inIsr');
    expect(stepTypes(sound(run, run.ask({ kind: 'machine', host: 'b1' })))).toEqual(['ProcessKilled']);
  });

  test('traces a ZooKeeper write to the session expiry, not to earlier requests', () => {
    run.playToEvent('BrokerFailureHandled');
    run.playUntil(() => run.view().messages.some(({ api, label }) => api === 'zkRequest' && label === 'multi'));
    const write = run.view().messages.find(({ api, label }) => api === 'zkRequest' && label === 'multi');
    expect(stepTypes(sound(run, run.ask({ kind: 'message', id: write?.id ?? -1 }))).at(-1)).toBe('ProcessKilled');
  });

  test('traces an in-flight LeaderAndIsr to its election, not to the previous request', () => {
    run.playToEvent('LeaderElected');
    const ask = (api: string): WhyAnswer => {
      run.playUntil(() => run.view().messages.some((message) => message.api === api));
      return sound(
        run,
        run.ask({ kind: 'message', id: run.view().messages.find((message) => message.api === api)?.id ?? -1 }),
      );
    };
    expect(stepTypes(ask('LeaderAndIsr'))).toEqual([
      'LeaderElected',
      'BrokerFailureHandled',
      'sessionExpired',
      'ProcessKilled',
    ]);
    expect(stepTypes(ask('Metadata'))).toEqual(['periodicRequest']);
  });

  test('traces the new leader epoch to the session expiry, not to earlier controller work', () => {
    run.playTo(45_000);
    const explanation = sound(run, run.ask({ kind: 'leader', key: 'orders-0' }));
    expect(explanation.subject).toEqual({ type: 'leads', key: 'orders-0', leader: 2, leaderEpoch: 1 });
    expect(sentencesOf(explanation)).toEqual([
      'The controller elected broker 2 as the leader of orders-0 in leader epoch 1.',
      'The controller, broker 3, detected that broker 1 was offline.',
      'ZooKeeper received no heartbeat from broker 1 for 6 s and expired its session.',
      'Broker 1 was killed (SIGKILL).',
    ]);
    expect(sentencesOf(explanation, 'ko')).toEqual([
      '컨트롤러가 브로커 2를 orders-0의 리더로 선출했습니다(리더 에포크 1).',
      '컨트롤러인 브로커 3이 브로커 1의 이탈을 감지했습니다.',
      '주키퍼가 6초 동안 브로커 1의 하트비트를 받지 못해 세션을 만료시켰습니다.',
      '브로커 1이 강제 종료되었습니다(SIGKILL).',
    ]);
    expect(explanation.steps.at(-1)?.event?.atUs).toBe(26_000_000);
    // Either the lag limit or the session expires first.
    expect(stepTypes(sound(run, run.ask({ kind: 'replica', key: 'orders-1', brokerId: 1 }))).join()).toMatch(
      /^IsrChanged,(lagged|BrokerFailureHandled,sessionExpired),ProcessKilled$/,
    );
    sound(run, run.askEvent('BrokerFailureHandled'));
    expect(stepTypes(sound(run, run.askEvent('ProcessKilled')))).toEqual(['command']);
  });

  test("traces a broker's return to the ISR to its start, and its leadership to the election command", () => {
    run.playTo(65_000);
    const back = sound(run, run.ask({ kind: 'replica', key: 'orders-0', brokerId: 1 }));
    expect(stepTypes(back).at(-1)).toBe('ProcessStarting');
    run.playTo(79_000);
    expect(stepTypes(sound(run, run.ask({ kind: 'leader', key: 'orders-0' })))).toEqual(['LeaderElected', 'command']);
    const moved = sound(run, run.ask({ kind: 'machine', host: 'consumer-1' }));
    expect(['consumerIdle', 'consumerLags']).toContain(moved.subject.type);
  });
});

test("explains a high watermark advance by the last replica to fetch and the leader's append", () => {
  const run = playWhyRun(0, [], { producers: [{ name: 'p', config: steadyProducer(0.2) }] });
  run.playToEvent('HighWatermarkAdvanced', { role: 'leader', highWatermark: 6 });
  const explanation = sound(run, run.ask({ kind: 'highWatermark', key: 'orders-0' }));
  const { highWatermark } = leaderOf(run, 'orders-0').log;
  const offset = highWatermark - 1;
  const copies = run.log.flatMap(({ event }) =>
    event.type === 'RecordsAppended' && event.logEndOffset === highWatermark ? [event.brokerId] : [],
  );
  expect(copies).toHaveLength(3);
  expect(sentencesOf(explanation).slice(1)).toEqual([
    `The high watermark advanced from ${offset} to ${highWatermark}.`,
    `Broker ${copies.at(-1)} was the last in-sync replica to replicate offset ${offset}.`,
    `Broker 1 appended offset ${offset}.`,
  ]);
  expect(sentencesOf(explanation, 'ko')[2]).toMatch(
    new RegExp(`^ISR에서 브로커 ${copies.at(-1)}[이가] 마지막으로 오프셋 ${offset}[을를] 복제했습니다.$`),
  );
  expect(explanation.steps[2]?.message).toMatchObject({ api: 'Fetch', from: `b${copies.at(-1)}` });
});

test('explains a lost acks=1 record by the leader that acknowledged it and the replica that never fetched it', () => {
  const run = createWhyRun(acks1LosesData);
  run.playTo(70_000);
  const explanation = sound(run, run.askEvent('LogTruncated'));
  expect(explanation.subject).toEqual({ type: 'recordLost', key: 'payments-0', offset: 4, end: 5 });
  expect(factOf(explanation, 'acknowledged')).toMatchObject({ client: 'producer-1', brokerId: 1, offset: 4, acks: 1 });
  expect(factOf(explanation, 'epochEnded')).toMatchObject({ leader: 2, offset: 4 });
  expect(factOf(explanation, 'notReplicated')).toMatchObject({ brokerId: 2, offset: 4 });
  expect(stepTypes(explanation)).toEqual(expect.arrayContaining(['ProcessPaused', 'ProcessKilled', 'LeaderElected']));
});

test('traces rejected records and a stalled high watermark to two stopped brokers', () => {
  const run = createWhyRun(minIsrRefusal);
  run.playTo(54_000);
  const refused = sound(run, run.askEvent('RecordsFailed'));
  expect(refused.subject).toEqual({ type: 'produceRefused', host: 'producer-all', error: 'NOT_ENOUGH_REPLICAS' });
  expect(stepTypes(refused)).toEqual([
    'RecordsFailed',
    'RequestRefused',
    'underMinIsr',
    'ProcessStopping',
    'ProcessStopping',
  ]);
  expect(factOf(refused, 'underMinIsr')).toEqual({ type: 'underMinIsr', count: 1, minIsr: 2 });
  expect(stepTypes(sound(run, run.ask({ kind: 'highWatermark', key: 'orders-0' })))).toEqual([
    'underMinIsr',
    'ProcessStopping',
    'ProcessStopping',
  ]);
  const idle = sound(run, run.ask({ kind: 'machine', host: 'consumer-1' }));
  expect(factOf(idle, 'uncommittedRecords').count).toBe(1);
  expect(stepTypes(sound(run, run.ask({ kind: 'replica', key: 'orders-0', brokerId: 3 })))).toEqual([
    'IsrChanged',
    'ProcessStopping',
  ]);
});

test('explains a lost ZooKeeper quorum with a cause for each missing server', () => {
  const run = createWhyRun(zookeeperMajority);
  run.playTo(50_000);
  const explanation = sound(run, run.ask({ kind: 'quorum' }));
  expect(explanation.subject.type).toBe('noQuorum');
  expect(factOf(explanation, 'quorum')).toEqual({ type: 'quorum', running: 1, servers: 3, needed: 2 });
  expect(explanation.steps.slice(1).map(({ host }) => host)).toEqual(['zk1', 'zk2']);
  expect(stepTypes(sound(run, run.ask({ kind: 'leader', key: 'orders-0' })))).toEqual([
    'leaderDown',
    'ProcessKilled',
    'quorum',
    'ProcessKilled',
    'ProcessKilled',
  ]);
  sound(run, run.askEvent('ZooKeeperQuorumLost'));
});

test('explains an idle consumer in a group with more members than partitions, and a lagging consumer', () => {
  const run = createWhyRun(oneConsumerTooMany);
  run.playTo(50_000);
  const explanation = sound(run, run.ask({ kind: 'machine', host: 'consumer-4' }));
  expect(explanation.subject).toEqual({ type: 'consumerIdle', host: 'consumer-4' });
  expect(factOf(explanation, 'membersAndPartitions')).toEqual({
    type: 'membersAndPartitions',
    group: 'billing',
    members: 4,
    partitions: 3,
  });
  expect(stepTypes(explanation)).toContain('GroupRebalanceStarted');
  run.playTo(75_000);
  expect(stepTypes(sound(run, run.askEvent('GroupMemberRemoved')))).toEqual(['ProcessKilled']);
});

test('traces a controller change to the pause of the previous controller', () => {
  const run = createWhyRun(zombieController);
  run.playTo(40_000);
  const explanation = sound(run, run.ask({ kind: 'controller' }));
  expect(stepTypes(explanation)).toEqual(['ControllerElected', 'sessionExpired', 'ProcessPaused']);
  sound(run, run.askEvent('ControllerElected'));
});

test('traces a ZooKeeper commit that the controller has not seen yet to the kill', () => {
  const run = createWhyRun(zookeeperMajority);
  const why = (key: string, brokerId: number) => stepTypes(sound(run, run.ask({ kind: 'replica', key, brokerId })));
  const chain = ['BrokerFailureHandled', 'sessionExpired', 'ProcessKilled'];
  run.playTo(75_000);
  expect(why('orders-0', 1)).toEqual(chain);
  expect(why('orders-0', 2)).toEqual(['leaderNotNotified', ...chain]);
  run.playTo(76_000);
  expect(why('orders-0', 1)).toEqual(['LeaderElected', ...chain]);
  expect(why('orders-1', 1)).toEqual(chain);
});
