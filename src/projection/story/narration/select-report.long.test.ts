import { expect, test } from 'vitest';
import type { ConsumerSpec } from '../../../engine/world/command-fields.ts';
import type { Command } from '../../../engine/world/command.ts';
import type { ClusterSpec } from '../../../engine/world/scenario.ts';
import { plainText } from '../../narration/sentence.ts';
import { formatFact, formatSubject } from '../../why/format-why.ts';
import { applicationScenario, billingConsumer } from '../../../testing/application-run.ts';
import { createWhyRun, type WhyRun } from '../../../testing/why-run.ts';
import type { Language } from '../../../engine/kernel/language.ts';
import type { StoryView } from '../story-view.ts';
import { reportOn } from './narration.test-support.ts';
import type { Report } from './report.ts';
import { shareConsumerSpec } from '../../../scenario/format/building-blocks.ts';
import { readersOf } from '../../lanes/readers.ts';
import { topicSectionsOf } from '../../lanes/topic-sections.ts';

const machine = 'consumer-1';
const LOSE: Command = { type: 'injectFault', api: 'Produce', action: 'dropResponse' };

function start(spec: Partial<ConsumerSpec> = {}, parts: Partial<ClusterSpec> = {}): WhyRun {
  const run = createWhyRun(
    applicationScenario({ consumers: [{ name: machine, config: billingConsumer(spec) }], ...parts }),
  );
  run.playToEvent('OffsetsCommitted');
  return run;
}

/** Returns a story that has only its cause. */
function storyOf({ world }: WhyRun): StoryView {
  const last = world.commands.at(-1);
  const cause =
    last === undefined ? null : { commandId: last.id, atUs: last.atUs, type: last.command.type, host: machine };
  return { cause, record: null, steps: [], messages: [], busyLinks: [], settleUs: 0 };
}

/** Issues commands, plays until the headline matches, and returns the report and the answer to its Why?. */
function reach(run: WhyRun, headline: RegExp, ...commands: readonly Command[]): string {
  const report = (language: Language): Report =>
    reportOn(
      run.view(),
      { stage: 'partitions', story: storyOf(run), userKillsUs: run.world.commands.map(({ atUs }) => atUs) },
      language,
    );
  for (const command of commands) run.issue(command);
  const deadlineUs = run.world.nowUs + 120_000_000;
  while (!headline.test(report('en').headline) && run.world.nowUs < deadlineUs)
    run.playTo(run.world.nowUs / 1000 + 200);
  expect(report('en').headline).toMatch(headline);
  const { servers } = run.view().run;
  const [english = '', korean] = (['en', 'ko'] as const).map((language) => {
    const shown = report(language);
    const { subject, steps } = run.ask(shown.question ?? expect.unreachable());
    const why = [
      formatSubject(servers, language, subject),
      ...steps.map(({ fact }) => formatFact(servers, language, fact)),
    ];
    return [shown.headline, shown.detail, ...why.map(plainText)].join('|');
  });
  expect(korean).not.toMatch(/undefined|\([은이을과으]\)/);
  return english;
}

test.each([
  ['afterProcessing', /^You killed consumer-1 before it committed. One record was processed twice/, 'at-least-once'],
  ['beforeProcessing', /^You killed consumer-1 after it committed. \w+ records were skipped/, 'at-most-once'],
] as const)('follows a killed consumer that commits %s to the outcome', (commit, outcome, guarantee) => {
  const run = start({ processingMs: 400, commit });
  expect(
    reach(run, /consumer-2 joined/, { type: 'addConsumer', name: 'consumer-2', config: billingConsumer() }),
  ).toContain('next heartbeat');
  expect(reach(run, /consumer-2 is idle/)).toContain('2 members and only 1 partition');
  run.playToEvent('RecordProcessed');
  expect(reach(run, /Partition 0 is still assigned/, { type: 'killProcess', machine })).toContain('session.timeout.ms');
  reach(run, /The session of consumer-1 expired/);
  expect(reach(run, /finished rebalancing/)).toContain('consumer-2 has partition 0.');
  expect(reach(run, outcome)).toMatch(
    new RegExp(`consumer-2 took over.*${guarantee}.*waiting for consumer-1.*consumer-1 was killed`),
  );
});

test('explains a replay by the reset, and a gap by the deletion', () => {
  const run = start();
  const orders = { topic: 'orders', partition: 0 };
  reach(run, /has no members/, { type: 'stopProcess', machine });
  reach(run, /was reset to offset 2 of partition 0/, { type: 'resetOffsets', group: 'billing', ...orders, to: 2 });
  expect(reach(run, /^\w+ records were processed twice/, { type: 'start', machine })).toContain(
    'A command set the committed offset of group billing to 2',
  );
  reach(run, /has no members/, { type: 'stopProcess', machine });
  expect(
    reach(run, /skipped/, { type: 'deleteRecords', ...orders, beforeOffset: -1 }, { type: 'start', machine }),
  ).toMatch(/Kafka deleted offsets.*Why did group billing skip/);
});

test('reports the retry after a lost acknowledgment, with and without idempotence', () => {
  const run = start();
  reach(run, /marked to be lost/, LOSE);
  expect(reach(run, /stored only once/)).toContain('without storing it again');
  reach(run, /set to acks=1/, { type: 'alterProducer', client: 'producer-1', configs: { acks: '1' } });
  run.playToEvent('ProducerReplaced');
  reach(run, /marked to be lost/, LOSE);
  expect(reach(run, /stored twice/)).toContain('did not recognize it');
});

test('names the clients that have not noticed a new partition', () => {
  expect(
    reach(start(), /now has 2 partitions/, { type: 'createPartitions', topic: 'orders', totalCount: 2 }),
  ).toContain('producer-1 and consumer-1 will learn of');
});

test('does not report a request for fewer partitions as one for more', () => {
  const run = start();
  reach(run, /now has 2 partitions/, { type: 'createPartitions', topic: 'orders', totalCount: 2 });
  run.issue({ type: 'createPartitions', topic: 'orders', totalCount: 1 });
  run.playToEvent('CommandRefused');
  const { headline } = reportOn(run.view(), { stage: 'partitions', story: storyOf(run) }, 'en');
  expect(headline).toBe('Fewer partitions were requested for orders.');
});

test('reports a change of the producer’s keys', () => {
  const workload = { keys: ['hana'], keyCount: 1 };
  const report = reach(start(), /changed the keys/, { type: 'alterProducer', client: 'producer-1', workload });
  expect(report).toContain('applies at once');
});

test('reports a poison record', () => {
  const send: Command = {
    type: 'produce',
    client: 'producer-1',
    topic: 'orders',
    partition: 0,
    key: null,
    value: 'bad',
  };
  expect(reach(start({ poisonValue: 'bad' }), /blocks partition 0/, send)).toContain('fails every time');
});

test('reports an open transaction and a fenced processor, whose aborted work is not a repeat', () => {
  const config = {
    topic: 'orders',
    outputTopic: 'invoices',
    group: 'invoicing',
    producerConfigs: { 'transactional.id': 't' },
  };
  const topics = ['orders', 'invoices'].map((topic) => ({
    topic,
    partitionCount: 1,
    replicationFactor: 1,
    configs: {},
  }));
  const run = start(
    { topic: 'invoices', configs: { 'isolation.level': 'read_committed' } },
    { topics, processors: [{ name: 'old', config }] },
  );
  expect(reach(run, /A transaction is open/)).toContain('last stable offset of invoices-0');
  expect(reach(run, /old was fenced/, { type: 'addProcessor', name: 'new', config })).toContain('transactional.id');
  run.playToEvent('TransactionCommitted', { client: 'new' });
  run.playToEvent('RecordsConsumed', { client: machine });
  const [output, input] = run.view().processing.map(({ partitions }) => partitions[0]);
  expect(input).toMatchObject({ processedCount: output?.processedCount, repeatedCount: 0, skippedCount: 0 });
});

test('a processor is not reported as joining while it is in initTransactions(), or commits as a zombie', () => {
  const config = {
    topic: 'orders',
    outputTopic: 'orders',
    group: 'invoicing',
    consumerConfigs: { 'session.timeout.ms': '6000' },
    producerConfigs: { 'transactional.id': 't' },
  };
  const run = start({}, { processors: [{ name: 'old', config }] });
  const report = (host: string): Report => reportOn(run.view(), { subjects: [{ kind: 'machine', host }] });
  run.playToEvent('ProcessorStepChanged', { step: 'committing' });
  run.issue({ type: 'pauseProcess', machine: 'old' });
  run.playTo(run.world.nowUs / 1000 + 1000);
  run.issue({ type: 'addProcessor', name: 'new', config });
  run.playToEvent('ProcessorStepChanged', { client: 'new' });
  run.playTo(run.world.nowUs / 1000 + 10);
  expect(readersOf(run.view(), 'orders').flatMap(({ members }) => members)).toContainEqual(
    expect.objectContaining({ host: 'new', status: 'initializing' }),
  );
  expect(report('new').detail).toContain('initTransactions()');
  run.playToEvent('TransactionCommitted', { client: 'new' });
  run.issue({ type: 'resumeProcess', machine: 'old' });
  run.playTo(run.world.nowUs / 1000 + 10);
  expect(report('old').detail).toContain('tries to finish');
  run.playToEvent('ProcessorStepChanged', { step: 'fenced' });
  for (const waitMs of [10, 60_000]) {
    run.playTo(run.world.nowUs / 1000 + waitMs);
    expect(Object.values(report('old')).join()).not.toContain('join');
  }
});

test('of two share groups, one is open and a failed delivery names its group', () => {
  const shareConsumers = ['packing', 'mailing'].map((name) => ({
    name: `${name}-1`,
    config: { ...shareConsumerSpec('orders', name), failEvery: name === 'packing' ? 1 : 0 },
  }));
  const run = start({}, { mode: 'kraft', shareConsumers });
  expect(reach(run, /was released/)).toMatch(/^packing: Offset \d+ was released by packing-1/);
  expect(topicSectionsOf(run.view(), 'orders', 'packing')[0]?.readers.filter(({ isOpen }) => isOpen)).toMatchObject([
    { id: 'packing' },
  ]);
});

test('a client that failed to start is reported with its exception until its config is corrected', () => {
  const run = start();
  const alter = (value: string | null): Command => ({
    type: 'alterConsumer',
    client: machine,
    configs: { 'group.instance.id': value },
  });
  const text = reach(run, /failed to start/, alter('a/b'));
  expect(text).toContain('InvalidConfigurationException: Group instance id is invalid');
  run.playTo(run.world.nowUs / 1000 + 60_000);
  expect(reportOn(run.view()).headline).toBe(`${machine} failed to start.`);
  run.issue(alter(null));
  run.playToEvent('PartitionsAssigned');
  expect(run.view().consumers[0]).not.toHaveProperty('startFailure');
});
