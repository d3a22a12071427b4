import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { hashOf, issueCommandNow, playerFrom, playUntil } from '../../runtime/in-process/player.ts';
import { firstLook } from '../../scenario/built-in/first-look.ts';
import { oneBroker, orderProducer } from '../../scenario/format/building-blocks.ts';
import { parseScenario } from '../../scenario/format/parse-scenario.ts';
import { bootedPlayer } from '../../testing/booted-player.ts';
import type { ApplicationSpec } from '../client/application/application-spec.ts';
import { compileError } from '../client/application/compile.ts';
import { STATEMENT_NAMES, statementOf, type Program } from '../client/application/statements.ts';
import { violationsOf } from '../invariants/checker.ts';
import type { TraceRecord } from '../machine/contract.ts';
import type { Command } from './command.ts';
import type { Scenario } from './scenario.ts';
import { checkpointWorld } from './world.ts';

const SCENARIO: Scenario = {
  ...firstLook,
  cluster: oneBroker({
    mode: 'kraft',
    brokerConfigs: {
      'offsets.topic.replication.factor': '1',
      'transaction.state.log.replication.factor': '1',
      'transaction.state.log.min.isr': '1',
      'group.initial.rebalance.delay.ms': '0',
    },
    topics: ['orders', 'orders.dlq', 'invoices'].map((topic) => ({ topic, partitionCount: 1, replicationFactor: 1 })),
    producers: [{ name: 'shop', config: { ...orderProducer(10), valueBytes: 0, recordCount: 3 } }],
    consumers: [],
    database: { orders: ['order #1', 'order #2'], newOrders: ['order #3', 'no number'] },
  }),
  commands: [],
  claims: [],
};
const BILLING = 'newConsumer subscribe whileTrue poll forRecords readOrder insertBill end commitSync end';

function add(name: string, program: string | Program, spec: Partial<ApplicationSpec> = {}): Command {
  const lines = typeof program === 'string' ? (program.split(' ') as unknown as Program) : program;
  const consumerConfigs = { 'auto.offset.reset': 'earliest', 'enable.auto.commit': 'false' };
  return {
    type: 'addApplication',
    name,
    config: { program: lines, topic: 'orders', outputTopic: 'invoices', consumerConfigs, ...spec },
  };
}

function start(...commands: Command[]) {
  const trace: TraceRecord[] = [];
  const player = bootedPlayer(SCENARIO, 15_000, { onTrace: (record) => trace.push(record) });
  const issue = (command: Command): string | null => issueCommandNow(player, command)?.reason ?? null;
  expect(commands.map(issue)).toEqual(commands.map(() => null));
  const wait = (ms: number): void => playUntil(player, player.world.nowUs / 1000 + ms);
  const events = (type: string) => trace.map(({ event }) => event).filter((event) => event.type === type);
  const inserted = (): string[] =>
    trace.flatMap(({ event }) => (event.type === 'RowInserted' ? [`${event.client} ${event.order}`] : []));
  return { player, trace, issue, wait, events, inserted };
}

test('a crash mark fires once, not in an empty poll, and the application then restarts', () => {
  const { wait, events, inserted } = start(add('app', BILLING), { type: 'crashAtLine', client: 'app', line: 9 });
  wait(60_000);
  expect(events('CrashedAtLine')).toEqual([{ type: 'CrashedAtLine', line: 9 }]);
  const bills = [1035, 1036, 1037].map((id) => `app order #${id}`);
  expect(inserted()).toEqual([...bills, ...bills]);
});

test('a crash rolls an open database transaction back, and a commit makes all its rows appear at once', () => {
  const { wait, trace } = start(add('app', 'dbBegin forStoredOrders insertOutbox end dbCommit'), {
    type: 'crashAtLine',
    client: 'app',
    line: 5,
  });
  wait(20_000);
  const times = trace.filter(({ event }) => event.type === 'RowInserted').map(({ id }) => id.atUs);
  expect(times).toEqual([times[0], times[0]]);
});

test('an insert waits for another transaction that has inserted the same unique key', () => {
  const { wait, issue, inserted, events } = start(
    add('first', 'dbBegin forStoredOrders insertBillIfAbsent end whileTrue end'),
  );
  wait(5000);
  issue(add('second', 'forStoredOrders insertBillIfAbsent end'));
  wait(10_000);
  expect([inserted(), events('InsertIgnored')]).toEqual([[], []]);
  issue({ type: 'killProcess', machine: 'first' });
  wait(5000);
  expect(inserted()).toEqual(['second order #1', 'second order #2']);
});

test('an exception goes to the innermost catch of its type', () => {
  const { wait, events, inserted } = start(
    add('app', 'forNewOrders try try validate catchKafkaException break end catchInvalidOrder insertOutbox end end'),
  );
  wait(10_000);
  expect(events('ExceptionThrown')).toMatchObject([{ line: 4, error: 'InvalidOrderException', isCaught: true }]);
  expect(inserted()).toEqual(['app no number']);
});

test('a query fails once the database has been unreachable for too long', () => {
  const { wait, issue, events } = start(add('app', 'whileTrue forOutbox end end'));
  wait(2000);
  issue({ type: 'cutLink', from: 'app', to: 'db', oneWay: true });
  wait(65_000);
  expect(events('ExceptionThrown')).toMatchObject([{ error: 'DatabaseException', isCaught: false }]);
});

test.each<[Command, string]>([
  [add('other', 'poll'), 'line 1: the variable consumer is not declared here'],
  [{ type: 'crashAtLine', client: 'app', line: 8 }, 'Line 8 only closes a block'],
  [{ type: 'crashAtLine', client: 'app', line: 11 }, 'no line 11'],
  [{ type: 'crashAtLine', client: 'shop', line: 1 }, 'no application named shop'],
  [{ type: 'pauseConsumer', client: 'app' }, 'only its program'],
  [{ type: 'killProcess', machine: 'db' }, 'outside Kafka'],
  [{ type: 'removeClient', client: 'db' }, 'no producer or consumer'],
])('rejects %o', (command, reason) => {
  expect(start(add('app', BILLING)).issue(command)).toContain(reason);
});

test('a scenario with an application needs a database', () => {
  const { database: _, ...cluster } = SCENARIO.cluster;
  const applications = [{ name: 'app', config: { program: [], topic: 'orders' } }];
  expect(parseScenario({ ...SCENARIO, cluster: { ...cluster, applications } })).toMatchObject({
    ok: false,
    path: 'cluster.database',
  });
});

/** Grows a program by inserting random statements wherever they compile. */
const programs = fc
  .tuple(
    fc.constantFrom('newProducer initTransactions', 'newProducer newPool newTasks'),
    fc.array(fc.tuple(fc.constantFrom(...STATEMENT_NAMES), fc.nat()), { minLength: 5, maxLength: 30 }),
  )
  .map(([setUp, insertions]) =>
    insertions.reduce(
      (program: Program, [name, place]) => {
        const { block } = statementOf(name);
        const lines: Program = block === 'catch' ? ['try', name, 'end'] : block === 'loop' ? [name, 'end'] : [name];
        const grown = program.toSpliced(program.length - (place % 6), 0, ...lines);
        return compileError(grown) === null ? grown : program;
      },
      `${setUp} newConsumer subscribe whileTrue poll forRecords readOrder end end`.split(' ') as unknown as Program,
    ),
  );

test('no program hangs a run or breaks an invariant, and each continues alike from a checkpoint', async () => {
  await fc.assert(
    fc.property(programs, (program) => {
      const producerConfigs = program.includes('initTransactions') ? { 'transactional.id': '{instance}' } : {};
      const { player, wait, trace } = start(
        add('first', program, { producerConfigs }),
        add('second', program, { producerConfigs }),
      );
      wait(20_000);
      const copy = playerFrom(SCENARIO, checkpointWorld(player.world));
      wait(20_000);
      playUntil(copy, player.world.nowUs / 1000);
      expect(hashOf(copy)).toBe(hashOf(player));
      expect(violationsOf(player.checker)).toEqual([]);
      expect(trace.some(({ event }) => event.type === 'LineReached')).toBe(true);
    }),
    { numRuns: Number(process.env['HIGHWATER_PROGRAMS'] ?? 60) },
  );
});
