import { describe, expect, test } from 'vitest';
import { consumerOf } from '../../projection/clients/project-machines.ts';
import { issueCommandNow, playUntil } from '../../runtime/in-process/player.ts';
import { firstLook } from '../../scenario/built-in/first-look.ts';
import { oneBroker, orderProducer } from '../../scenario/format/building-blocks.ts';
import { parseScenario } from '../../scenario/format/parse-scenario.ts';
import { bootedPlayer } from '../../testing/booted-player.ts';
import type { ProcessorSpec } from '../client/processor/processor-state.ts';
import type { ProcessorStep } from '../client/trace.ts';
import { violationsOf } from '../invariants/checker.ts';
import { required } from '../kernel/assert.ts';
import type { TraceRecord } from '../machine/contract.ts';
import type { Command } from './command.ts';
import type { ClusterMode, Scenario } from './scenario.ts';
import { runnerOf } from './world-state.ts';

const PLAIN: ProcessorSpec = {
  topic: 'orders',
  outputTopic: 'invoices',
  group: 'billing',
  valueLabel: 'invoice',
  consumerConfigs: { 'max.poll.records': '2' },
};
const TRANSACTIONAL: ProcessorSpec = { ...PLAIN, producerConfigs: { 'transactional.id': 'billing' } };
const INVOICES = [1035, 1036, 1037, 1038, 1039, 1040].map((number) => `invoice #${number}`);
const machine = 'first';

function scenarioOf(mode: ClusterMode, config: ProcessorSpec): Scenario {
  const cluster = oneBroker({
    mode,
    brokerConfigs: {
      'offsets.topic.replication.factor': '1',
      'transaction.state.log.replication.factor': '1',
      'transaction.state.log.min.isr': '1',
    },
    topics: ['orders', 'invoices'].map((topic) => ({ topic, partitionCount: 1, replicationFactor: 1 })),
    producers: [{ name: 'shop', config: { ...orderProducer(10), valueBytes: 0, recordCount: INVOICES.length } }],
    consumers: [
      {
        name: 'ledger',
        config: {
          topic: 'invoices',
          configs: { 'auto.offset.reset': 'earliest', 'isolation.level': 'read_committed' },
        },
      },
    ],
    processors: [{ name: machine, config }],
  });
  return { ...firstLook, cluster, commands: [], claims: [] };
}

/** Plays until the processor has reached a step with its second batch. */
function runAt(mode: ClusterMode, config: ProcessorSpec, step: ProcessorStep) {
  const trace: TraceRecord[] = [];
  const player = bootedPlayer(scenarioOf(mode, config), 15_000, { onTrace: (record) => trace.push(record) });
  const wait = (ms: number): void => playUntil(player, player.world.nowUs / 1000 + ms);
  const until = (isReached: () => boolean): void => {
    for (let i = 0; i < 1500 && !isReached(); i++) wait(100);
    expect(isReached()).toBe(true);
  };
  const view = () => consumerOf(required(runnerOf(player.world, machine), machine), 'running')[0]?.processor;
  const output = (): string[] =>
    trace.flatMap(({ event }) => (event.type === 'RecordsConsumed' && event.client === 'ledger' ? event.values : []));
  until(() => view()?.step === step && view()?.readValues[0] === 'order #1037');
  return {
    player,
    view,
    wait,
    until,
    events: () => trace.flatMap(({ host, event }) => (host === machine ? [event] : [])),
    issue: (command: Command): void => {
      expect(issueCommandNow(player, command)).toBeNull();
      wait(1);
    },
    /** Returns what a read_committed consumer has read some time after the last invoice. */
    finish: (): string[] => {
      until(() => output().includes('invoice #1040'));
      wait(15_000);
      expect(violationsOf(player.checker)).toEqual([]);
      return output();
    },
  };
}

describe.each(['kraft', 'zookeeper'] as const)('a processor in %s mode', (mode) => {
  test('repeats its batch without transactions if it is killed between writing and committing', () => {
    const run = runAt(mode, PLAIN, 'committing');
    expect(run.view()).toMatchObject({ writtenCount: 2, commitOffsets: [{ key: 'orders-0', offset: 4 }] });
    run.issue({ type: 'killProcess', machine });
    run.issue({ type: 'start', machine });
    expect(run.finish()).toEqual([...INVOICES.slice(0, 4), ...INVOICES.slice(2)]);
  });

  test.each([
    ['processing', 0],
    ['writing', 700],
    ['committing', 0],
    ['committing', 2500],
    ['committing', 3500],
  ] as const)('commits each output once with transactions if it is killed while %s, after %i ms', (step, afterMs) => {
    const run = runAt(mode, TRANSACTIONAL, step);
    run.wait(afterMs);
    run.issue({ type: 'killProcess', machine });
    run.issue({ type: 'start', machine });
    expect(run.finish()).toEqual(INVOICES);
  });

  test.each(['processing', 'committing'] as const)(
    'is fenced by an instance with its transactional.id while %s',
    (step) => {
      const run = runAt(mode, TRANSACTIONAL, step);
      run.issue({ type: 'pauseProcess', machine });
      run.issue({ type: 'addProcessor', name: 'second', config: TRANSACTIONAL });
      run.wait(25_000);
      run.issue({ type: 'resumeProcess', machine });
      expect(run.finish()).toEqual(INVOICES);
      expect(run.view()).toMatchObject({ step: 'fenced', error: 'PRODUCER_FENCED' });
      run.issue({ type: 'stopProcess', machine });
      expect(run.events().at(-1)).toMatchObject({ type: 'ProcessExited', code: 143 });
    },
  );

  test('aborts when its group has moved on, even after a heartbeat has reset its generation', () => {
    const run = runAt(mode, TRANSACTIONAL, 'processing');
    run.issue({ type: 'pauseProcess', machine });
    run.issue({
      type: 'addProcessor',
      name: 'second',
      config: { ...PLAIN, producerConfigs: { 'transactional.id': 'other' } },
    });
    run.wait(28_000);
    run.issue({ type: 'resumeProcess', machine });
    expect(run.finish()).toEqual(INVOICES);
    expect(run.events()).toContainEqual(expect.objectContaining({ step: 'aborting', error: 'CommitFailedException' }));
  });

  test.each([
    ['plain', PLAIN],
    ['transactional', TRANSACTIONAL],
  ])('reads a batch again after its %s write has failed', (_, config) => {
    const run = runAt(mode, config, 'processing');
    run.issue({ type: 'pauseProcess', machine });
    run.issue({ type: 'alterConfig', topic: 'invoices', set: { 'message.timestamp.before.max.ms': '0' } });
    run.wait(4000);
    run.issue({ type: 'resumeProcess', machine });
    run.until(() => run.view()?.error !== null);
    run.issue({ type: 'alterConfig', topic: 'invoices', remove: ['message.timestamp.before.max.ms'] });
    expect(run.finish()).toEqual(INVOICES);
  });
});

describe('a processor', () => {
  test.each([
    ['processing', 0],
    ['processing', 600],
    ['writing', 0],
    ['committing', 0],
  ] as const)('repeats and skips nothing if it restarts gracefully while %s, after %i ms', (step, afterMs) => {
    const run = runAt('kraft', PLAIN, step);
    run.wait(afterMs);
    run.issue({ type: 'alterConsumer', client: machine, processingMs: 0 });
    expect(run.finish()).toEqual(INVOICES);
    expect(run.view()?.spec.processingMs).toBe(0);
  });

  test('commits its open transaction when it is removed', () => {
    const run = runAt('kraft', TRANSACTIONAL, 'writing');
    run.issue({ type: 'removeClient', client: machine });
    run.until(() => run.view() === undefined);
    expect(run.events().filter(({ type }) => type === 'TransactionCommitted')).toHaveLength(2);
  });

  test('cannot be made to commit automatically', () => {
    const { player } = runAt('kraft', PLAIN, 'writing');
    expect(issueCommandNow(player, { type: 'alterConsumer', client: machine, commit: 'auto' })?.reason).toContain(
      'is a processor',
    );
  });

  test('is rejected in a scenario if it writes to its own input', () => {
    expect(JSON.stringify(parseScenario(scenarioOf('kraft', { ...PLAIN, outputTopic: 'orders' })))).toContain(
      'processors[0].config.outputTopic',
    );
  });
});
