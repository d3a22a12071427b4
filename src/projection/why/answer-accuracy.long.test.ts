import { describe, expect, test } from 'vitest';
import type { Command } from '../../engine/world/command.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import { uncleanElection } from '../../lessons/course/operations/unclean-election.ts';
import { lessonRun } from '../../lessons/play-lesson.test-support.ts';
import { beforeLeaderEpochs } from '../../scenario/built-in/before-leader-epochs.ts';
import { controllerFirst, steadyProducer, threeBrokers } from '../../scenario/format/building-blocks.ts';
import { minIsrRefusal } from '../../scenario/built-in/min-isr-refusal.ts';
import { oneDiskOfTwo } from '../../scenario/built-in/one-disk-of-two.ts';
import { zombieController } from '../../scenario/built-in/zombie-controller.ts';
import { createWhyRun, type WhyRun } from '../../testing/why-run.ts';
import { cut, playUntilUnflushed, playWhyRun, SINGLE_REPLICA } from '../../testing/why-helpers.ts';
import { markerOf } from '../narration/markers.ts';
import { narrate } from '../narration/narrate.ts';
import { plainText } from '../narration/sentence.ts';
import { clusterHealthOf } from '../diagnosis/cluster-health.ts';
import { formatFact, formatSubject } from './format-why.ts';
import type { WhyAnswer } from './why-view.ts';
import { servers } from '../../testing/servers.ts';
import type { Language } from '../../engine/kernel/language.ts';

const KEY = 'orders-0';

function answerText({ subject, steps }: WhyAnswer, language: Language = 'en'): string {
  return [formatSubject(servers, language, subject), ...steps.map(({ fact }) => formatFact(servers, language, fact))]
    .map(plainText)
    .join(' ');
}

const lesson = lessonRun(uncleanElection).scenario;

/** Creates a run in which broker 3 is the controller and broker 1 the leader. Command times are in seconds. */
function runOf(commands: readonly (readonly [number, Command])[], cluster: Partial<Scenario['cluster']> = {}): WhyRun {
  return createWhyRun({
    ...lesson,
    cluster: { ...lesson.cluster, ...cluster },
    commands: commands.map(([atS, command]) => ({ atMs: atS * 1000, command })),
  });
}

/** Returns the labels of all in-flight responses of an API during a time range. */
function labelsOf(
  run: WhyRun,
  api: string,
  { fromMs, untilMs }: { readonly fromMs: number; readonly untilMs: number },
): readonly string[] {
  const labels = new Set<string>();
  for (let ms = fromMs; ms <= untilMs; ms += 50) {
    run.playTo(ms);
    for (const message of run.view().messages) if (message.answer && message.api === api) labels.add(message.label);
  }
  return [...labels];
}

describe('an unclean election', () => {
  const run = runOf([
    [30, { type: 'stopProcess', machine: 'b2' }],
    [40, { type: 'killProcess', machine: 'b1' }],
    [41, { type: 'start', machine: 'b2' }],
    [54, { type: 'electLeaders', electionType: 'UNCLEAN', topic: 'orders', partition: 0 }],
    [61, { type: 'start', machine: 'b1' }],
  ]);

  test('explains that a dead broker stays as the last ISR member, and reports a nonzero high watermark', () => {
    run.playTo(53_000);
    expect(answerText(run.ask({ kind: 'replica', key: KEY, brokerId: 1 }))).toContain(
      'The controller removes failed brokers from the ISR, but never the last one.',
    );
    expect(run.ask({ kind: 'highWatermark', key: KEY }).subject).not.toMatchObject({ offset: 0 });
  });

  test('reports that the new leader was outside the ISR and that all truncated records are lost', () => {
    run.playTo(76_000);
    const explanation = run.askEvent('LogTruncated');
    const { fromOffset: offset, recordCount } = run.view().losses[0] ?? expect.unreachable();
    const range = `${offset}–${offset + recordCount - 1}`;
    expect(explanation.subject).toEqual({ type: 'recordLost', key: KEY, offset, end: offset + recordCount });
    expect(answerText(explanation)).toContain(
      `in an unclean election. Broker 2 had not replicated offsets ${range}, and was not in the ISR.`,
    );
    expect(answerText(explanation, 'ko')).toContain(
      `언클린 선출했습니다(리더 에포크 3). 브로커 2에는 오프셋 ${range}의 레코드가 없었고, ISR에도 들어 있지 않았습니다.`,
    );
  });
});

test('explains acknowledged records that the last ISR member lost in a power failure', () => {
  const run = playWhyRun(0, [], {
    topics: [{ topic: 'orders', partitionCount: 1, replicationFactor: 2, assignment: { 0: [1, 2] } }],
    producers: SINGLE_REPLICA.producers ?? [],
  });
  playUntilUnflushed(run);
  run.issue({ type: 'stopProcess', machine: 'b2' });
  run.playToEvent('IsrChanged');
  run.issue({ type: 'powerOff', machine: 'b1' });
  run.playToEvent('LeaderElected', { leader: -1 });
  run.issue({ type: 'start', machine: 'b1' });
  run.playToEvent('BecameLeader');
  run.issue({ type: 'start', machine: 'b2' });
  run.playToEvent('LogTruncated');
  expect(run.view().lostRecordCount).toBeGreaterThan(0);
  expect(answerText(run.askEvent('LogTruncated'))).toMatch(
    /Broker 1 was in the ISR, but had lost offsets? [\d–]+ from its log. Broker 1 lost power\./,
  );
});

test('explains legacy truncation to the high watermark when the leader still has the record', () => {
  const run = createWhyRun(beforeLeaderEpochs);
  run.playTo(43_000);
  const explanation = answerText(run.askEvent('LogTruncated', { brokerId: 2 }));
  expect(explanation).toContain('a follower truncates to its own high watermark');
  expect(explanation).not.toContain('no copy');
  run.playTo(67_000);
  expect(answerText(run.askEvent('LogTruncated', { brokerId: 1 }))).toContain(
    'Broker 2 was in the ISR, but had lost offset 1 from its log.',
  );
});

describe('a cut link between the leader and one follower', () => {
  const producer = steadyProducer(2);
  const run = runOf(
    [
      [24, { type: 'cutLink', from: 'b1', to: 'b2' }],
      [29, { type: 'killProcess', machine: 'b1' }],
    ],
    threeBrokers({
      brokers: controllerFirst(3, 1, 2),
      brokerConfigs: { 'replica.lag.time.max.ms': '30000' },
      topics: [{ topic: 'orders', partitionCount: 1, replicationFactor: 3, assignment: { 0: [1, 2, 3] } }],
      producers: [{ name: 'producer-1', config: { ...producer, configs: { acks: '1' } } }],
      consumers: [{ name: 'consumer-1', config: { configs: {}, topic: 'orders' } }],
    }),
  );

  test('does not report the leader as down to its clients', () => {
    run.playTo(28_000);
    expect(run.ask({ kind: 'leader', key: KEY }).subject.type).toBe('leads');
    for (const host of ['producer-1', 'consumer-1'])
      expect(answerText(run.ask({ kind: 'machine', host }))).not.toContain('says nothing');
  });

  test("attributes the records that the other follower truncates to the old leader's acknowledgment", () => {
    run.playTo(42_000);
    expect(answerText(run.askEvent('LogTruncated', { brokerId: 3 }))).toContain('so only broker 1 acknowledged');
  });
});

describe('min.insync.replicas without a topic override', () => {
  const set = { 'min.insync.replicas': '2' };
  test.each([
    ['server.properties', null],
    ['the leader', 1],
    ['all brokers', 'default'],
  ] as const)('uses the value set for %s', (_, broker) => {
    const provided: readonly (readonly [number, Command])[] =
      broker === null ? [] : [[22, { type: 'alterConfig', broker, set }]];
    const lifted: Command = { type: 'alterConfig', topic: 'orders', set: { 'min.insync.replicas': '1' } };
    const run = runOf([...provided, [25, { type: 'stopProcess', machine: 'b2' }], [40, lifted]], {
      brokerConfigs: broker === null ? set : {},
    });
    const tooFew = 'Only 1 replica is in sync, but min.insync.replicas requires 2.';
    expect(labelsOf(run, 'Produce', { fromMs: 37_000, untilMs: 39_000 })).toEqual(['refused']);
    expect(answerText(run.ask({ kind: 'highWatermark', key: KEY }))).toContain(tooFew);
    expect(clusterHealthOf(run.view(), null)).toMatchObject({ kind: 'belowMinIsr', inSync: 1, wanted: 2 });
    expect(run.view().run.facts).toContain('min.insync.replicas=2');
    run.playTo(45_000);
    expect(clusterHealthOf(run.view(), null).kind).toBe('underReplicated');
    expect(answerText(run.askEvent('RequestRefused', { error: 'NOT_ENOUGH_REPLICAS' }))).toContain(tooFew);
  });
});

describe('cut links between ZooKeeper servers', () => {
  const run = runOf(
    [
      [22, cut('zk1', 'zk2')],
      [22, cut('zk1', 'zk3')],
      [40, cut('zk2', 'zk3')],
    ],
    { zookeeperServers: 3, producers: [] },
  );

  test('reports one isolated server without claiming that the ensemble lost its quorum', () => {
    run.playTo(39_000);
    const { quorum, events } = run.view();
    const out = events.filter(({ event }) => event.type === 'ZooKeeperQuorumLost');
    expect(quorum.inQuorumCount).toBe(2);
    expect(out.map((one) => plainText(narrate(servers, 'en', one)))).toEqual([
      expect.stringMatching(/^zk1 left the quorum and stopped serving clients\./),
    ]);
    expect(out.map((one) => plainText(narrate(servers, 'ko', one)))).toEqual([
      expect.stringMatching(/^zk1이 쿼럼에서 빠져/),
    ]);
    expect(out.map((one) => markerOf(servers, 'en', one)?.label)).toEqual(['zk1 out of quorum']);
  });

  test('counts one connected server when all three are isolated from each other', () => {
    run.playTo(58_000);
    expect(run.ask({ kind: 'quorum' }).steps[0]?.fact).toEqual({ type: 'quorum', running: 1, servers: 3, needed: 2 });
  });
});

test("explains a new controller's ISR change and labels the old controller's requests as rejected", () => {
  const run = createWhyRun(zombieController);
  run.playTo(43_000);
  expect(answerText(run.ask({ kind: 'replica', key: KEY, brokerId: 1 }))).toContain(
    'The controller left orders-0 without a leader, with ISR {2',
  );
  expect(labelsOf(run, 'UpdateMetadata', { fromMs: 44_000, untilMs: 45_000 })).toContain('UpdateMetadata refused');
});

test("reports a leader's failed log directory instead of a pending LeaderAndIsr", () => {
  const run = createWhyRun(oneDiskOfTwo);
  run.playTo(28_500);
  expect(answerText(run.ask({ kind: 'highWatermark', key: 'orders-1' }))).toContain(
    'Broker 1 is the leader, but its log directory has failed.',
  );
});

test('reports lag for a committed record that the consumer has not fetched yet', () => {
  const run = createWhyRun(minIsrRefusal);
  run.playTo(77_000);
  expect(answerText(run.ask({ kind: 'machine', host: 'consumer-1' }))).toContain(
    'It has read orders-0 up to offset 1; the high watermark is 2.',
  );
});
