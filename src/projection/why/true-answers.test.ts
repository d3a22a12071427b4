import { describe, expect, test } from 'vitest';
import type { Command } from '../../engine/world/command.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import { uncleanElection } from '../../lessons/course/commits/unclean-election.ts';
import { scenarioOf } from '../../lessons/lesson-run.ts';
import { beforeLeaderEpochs } from '../../scenario/built-in/before-leader-epochs.ts';
import { controllerFirst, steadyProducer, threeBrokers } from '../../scenario/format/building-blocks.ts';
import { minIsrRefusal } from '../../scenario/built-in/min-isr-refusal.ts';
import { oneDiskOfTwo } from '../../scenario/built-in/one-disk-of-two.ts';
import { zombieController } from '../../scenario/built-in/zombie-controller.ts';
import { askedRun, type AskedRun } from '../../testing/asked-run.ts';
import { cut } from '../../testing/played-causes.ts';
import { markerOf } from '../narration/markers.ts';
import { narrate } from '../narration/narrate.ts';
import { plainText, type Language } from '../narration/sentence.ts';
import { standingOf } from '../standing.ts';
import { tellFact, tellSubject } from './tell-why.ts';
import type { WhyAnswer } from './why-view.ts';

const KEY = 'orders-0';

function told({ subject, steps }: WhyAnswer, language: Language = 'en'): string {
  return [tellSubject(language, subject), ...steps.map(({ fact }) => tellFact(language, fact))]
    .map(plainText)
    .join(' ');
}

/** Broker 3 is the controller and broker 1 leads; commands by their second. */
function runOf(
  commands: readonly (readonly [number, Command])[],
  cluster: Partial<Scenario['cluster']> = {},
): AskedRun {
  const lesson = scenarioOf(uncleanElection);
  return askedRun({
    ...lesson,
    cluster: { ...lesson.cluster, ...cluster },
    commands: commands.map(([atS, command]) => ({ atMs: atS * 1000, command })),
  });
}

/** The labels of all answers of an API that are on the stage in a stretch of time. */
function labelsOf(
  run: AskedRun,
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

  test('a dead broker is in the ISR as its last member, and the water has not run out', () => {
    run.playTo(53_000);
    expect(told(run.ask({ kind: 'replica', key: KEY, brokerId: 1 }))).toContain(
      'The controller takes brokers that are gone out of the ISR, but never the last one.',
    );
    expect(run.ask({ kind: 'highWatermark', key: KEY }).subject).not.toMatchObject({ offset: 0 });
  });

  test('the one who was elected was not in the ISR, and all that was cut is lost', () => {
    run.playTo(76_000);
    const answer = run.askEvent('LogTruncated');
    expect(answer.subject).toEqual({ type: 'recordLost', key: KEY, offset: 9, end: 9 + run.view().lostRecordCount });
    expect(told(answer)).toContain(
      'by an unclean election. Broker 2 had no copy of offsets 9–17, and was not in the ISR.',
    );
    expect(told(answer, 'ko')).toContain(
      '언클린 선출했습니다(에포크 3). 브로커 2에는 오프셋 9–17의 사본이 없었고, ISR에도 들어 있지 않았습니다.',
    );
  });
});

test('the last member of the ISR comes back from a power cut without what it had acknowledged', () => {
  const run = runOf([
    [24, { type: 'stopProcess', machine: 'b2' }],
    [25.5, { type: 'powerOff', machine: 'b1' }],
    [45, { type: 'start', machine: 'b1' }],
    [55, { type: 'start', machine: 'b2' }],
  ]);
  run.playTo(70_000);
  expect(run.view().lostRecordCount).toBeGreaterThan(0);
  expect(told(run.askEvent('LogTruncated'))).toMatch(
    /Broker 1 was in the ISR, but had lost its copy of offsets \d+–\d+\. Broker 1 lost power\./,
  );
});

test('a follower of old cuts to its high watermark, though the leader has the record', () => {
  const run = askedRun(beforeLeaderEpochs);
  run.playTo(43_000);
  const answer = told(run.askEvent('LogTruncated', { brokerId: 2 }));
  expect(answer).toContain('a follower cuts all above its own high watermark');
  expect(answer).not.toContain('no copy');
  run.playTo(67_000);
  expect(told(run.askEvent('LogTruncated', { brokerId: 1 }))).toContain(
    'Broker 2 was in the ISR, but had lost its copy of offset 1.',
  );
});

describe('a cable between the leader and one follower', () => {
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

  test('the leader still leads, and its clients hear from it', () => {
    run.playTo(28_000);
    expect(run.ask({ kind: 'leader', key: KEY }).subject.type).toBe('leads');
    for (const host of ['producer-1', 'consumer-1'])
      expect(told(run.ask({ kind: 'machine', host }))).not.toContain('says nothing');
  });

  test('what the other follower cuts was acknowledged by the old leader', () => {
    run.playTo(42_000);
    expect(told(run.askEvent('LogTruncated', { brokerId: 3 }))).toContain('so broker 1 alone said');
  });
});

describe('min.insync.replicas that the topic does not set', () => {
  const set = { 'min.insync.replicas': '2' };
  test.each([
    ['server.properties', null],
    ['the leader', 1],
    ['all brokers', 'default'],
  ] as const)('of %s', (_, broker) => {
    const given: readonly (readonly [number, Command])[] =
      broker === null ? [] : [[22, { type: 'alterConfig', broker, set }]];
    const lifted: Command = { type: 'alterConfig', topic: 'orders', set: { 'min.insync.replicas': '1' } };
    const run = runOf([...given, [25, { type: 'stopProcess', machine: 'b2' }], [40, lifted]], {
      brokerConfigs: broker === null ? set : {},
    });
    const tooFew = 'Only 1 replica is in sync, and min.insync.replicas asks for 2.';
    expect(labelsOf(run, 'Produce', { fromMs: 37_000, untilMs: 39_000 })).toEqual(['refused']);
    expect(told(run.ask({ kind: 'highWatermark', key: KEY }))).toContain(tooFew);
    expect(standingOf(run.view(), null)).toMatchObject({ kind: 'belowMinIsr', inSync: 1, wanted: 2 });
    expect(run.view().run.facts).toContain('min.insync.replicas=2');
    run.playTo(45_000);
    expect(standingOf(run.view(), null).kind).toBe('underReplicated');
    expect(told(run.askEvent('RequestRefused', { error: 'NOT_ENOUGH_REPLICAS' }))).toContain(tooFew);
  });
});

describe('cables between ZooKeeper servers', () => {
  const run = runOf(
    [
      [22, cut('zk1', 'zk2')],
      [22, cut('zk1', 'zk3')],
      [40, cut('zk2', 'zk3')],
    ],
    { zookeeperServers: 3, producers: [] },
  );

  test('one server that is out is not all of ZooKeeper', () => {
    run.playTo(39_000);
    const { ensemble, events } = run.view();
    const out = events.filter(({ event }) => event.type === 'ZooKeeperQuorumLost');
    expect(ensemble.inQuorumCount).toBe(2);
    expect(out.map((one) => plainText(narrate('en', one)))).toEqual([
      expect.stringMatching(/^zk1 is out of the quorum and answers nobody\./),
    ]);
    expect(out.map((one) => plainText(narrate('ko', one)))).toEqual([expect.stringMatching(/^zk1이 쿼럼에서 빠져/)]);
    expect(out.map((one) => markerOf('en', one)?.label)).toEqual(['zk1 out of quorum']);
  });

  test('three that run and are parted are one each, not none', () => {
    run.playTo(58_000);
    expect(run.ask({ kind: 'quorum' }).steps[0]?.fact).toEqual({ type: 'quorum', running: 1, servers: 3, needed: 2 });
  });
});

test('a new controller finds a member of the ISR alive, and what the old one sends is refused', () => {
  const run = askedRun(zombieController);
  run.playTo(43_000);
  expect(told(run.ask({ kind: 'replica', key: KEY, brokerId: 1 }))).toContain(
    'The controller left orders-0 without a leader, with the ISR {2',
  );
  expect(labelsOf(run, 'UpdateMetadata', { fromMs: 44_000, untilMs: 45_000 })).toContain('UpdateMetadata refused');
});

test('a leader whose log directory has failed is not one that has yet to be told', () => {
  const run = askedRun(oneDiskOfTwo);
  run.playTo(28_500);
  expect(told(run.ask({ kind: 'highWatermark', key: 'orders-1' }))).toContain(
    'Broker 1 is to lead, but its log is in a directory that has failed.',
  );
});

test('a consumer that has yet to hear of a committed record has not read all', () => {
  const run = askedRun(minIsrRefusal);
  run.playTo(77_000);
  expect(told(run.ask({ kind: 'machine', host: 'consumer-1' }))).toContain(
    'It has read orders-0 up to 1; the high watermark is at 2.',
  );
});
