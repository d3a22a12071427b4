import type { ApplicationSpec } from '../../../engine/client/application/application-spec.ts';
import { tablesOf, type Program, type StatementName } from '../../../engine/client/application/statements.ts';
import { DATABASE_HOST, type DatabaseSpec } from '../../../engine/client/database/database-state.ts';
import { assert, required } from '../../../engine/kernel/assert.ts';
import { arrayToList } from '../../../engine/kernel/persistent-array.ts';
import type { TraceRecord } from '../../../engine/machine/contract.ts';
import type { TableName } from '../../../engine/protocol/database-messages.ts';
import { runnerOf } from '../../../engine/world/world-state.ts';
import { readProcessWrite } from '../../../lessons/course/code/patterns.ts';
import { playUntil } from '../../../runtime/in-process/player.ts';
import type { Thrown } from './instance.ts';
import type { RealApplication, RealSite } from './real-application.ts';
import { openLesson, playerAt, type Opening } from './simulate.ts';

const CLIENT = 'wrong-1';
const MAX_RUN_MS = 120_000;
export const WRONG_DATABASE: DatabaseSpec = { orders: ['order #1'], newOrders: ['order #2', 'order #3'] };

/** Returns lines that try each statement by itself, so that one program can make several mistakes. */
function trying(...names: readonly StatementName[]): Program {
  return names.flatMap((name) => ['try', name, 'catchException', 'end'] as const);
}

function withOrder(...lines: Program): Program {
  return ['forStoredOrders', ...lines, 'end'];
}

function plain(...program: Program): ApplicationSpec {
  return { program, topic: 'orders', outputTopic: 'invoices', workMs: 100 };
}

function transactional(...program: Program): ApplicationSpec {
  return { ...plain(...program), producerConfigs: { 'transactional.id': '{instance}' } };
}

/** Runs lines after the first poll() that returns records. */
function afterRecords(spec: ApplicationSpec): ApplicationSpec {
  const program: Program = ['newConsumer', 'subscribe', 'newProducer', 'whileTrue', 'poll', 'skipIfEmpty'];
  const consumerConfigs = { 'auto.offset.reset': 'earliest', 'enable.auto.commit': 'false', 'max.poll.records': '1' };
  return { ...spec, program: [...program, ...spec.program, 'break', 'end'], consumerConfigs };
}

/** The consumer starts at the end of the topic, so these lines leave `records` empty. */
const EMPTY_POLL: Program = ['newConsumer', 'subscribe', 'newProducer', 'poll'];
const TRANSACTION_CALLS: Program = ['beginTransaction', 'commitTransaction', 'abortTransaction'];

/** Programs with mistakes that a learner is likely to make. Each of them ends by itself. */
export const WRONG_PROGRAMS: Readonly<Record<string, ApplicationSpec>> = {
  'send before initTransactions': transactional('newProducer', ...withOrder(...trying('sendAndWait'), 'send')),
  'transactional calls before initTransactions': transactional(
    ...EMPTY_POLL,
    ...trying(...TRANSACTION_CALLS, 'sendOffsets'),
  ),
  'transactional calls without a transactional.id': plain(
    ...EMPTY_POLL,
    ...trying(...TRANSACTION_CALLS, 'sendOffsets'),
    'initTransactions',
  ),
  'transactional calls without idempotence': {
    ...plain(...EMPTY_POLL, ...trying(...TRANSACTION_CALLS, 'sendOffsets'), 'initTransactions'),
    producerConfigs: { 'enable.idempotence': 'false' },
  },
  'initTransactions twice': transactional(
    'newProducer',
    'initTransactions',
    ...trying('initTransactions'),
    'beginTransaction',
    'initTransactions',
  ),
  'send outside a transaction': transactional(
    'newProducer',
    'initTransactions',
    ...withOrder(...trying('send'), 'beginTransaction', 'send', 'commitTransaction', 'sendAndWait'),
  ),
  'commitTransaction and abortTransaction without begin, and begin twice': transactional(
    'newProducer',
    'initTransactions',
    ...trying('commitTransaction', 'abortTransaction'),
    'beginTransaction',
    ...trying('beginTransaction'),
    'commitTransaction',
    'commitTransaction',
  ),
  'sendOffsetsToTransaction with empty records': transactional(
    ...EMPTY_POLL,
    'initTransactions',
    ...trying('sendOffsets'),
    'beginTransaction',
    'sendOffsets',
    'commitTransaction',
  ),
  'sendOffsetsToTransaction outside a transaction': afterRecords(
    transactional(...trying('sendOffsets'), 'initTransactions', 'sendOffsets'),
  ),
  'calls after close': plain(
    'newProducer',
    'close',
    ...withOrder(...trying('flush', 'close', 'initTransactions', 'sendAndWait'), 'send'),
  ),
  'transactional calls after close': transactional(
    ...EMPTY_POLL,
    'initTransactions',
    'close',
    ...trying('initTransactions', ...TRANSACTION_CALLS, 'sendOffsets'),
  ),
  'close inside a transaction': transactional(
    'newProducer',
    'initTransactions',
    'beginTransaction',
    ...withOrder('send'),
    'close',
  ),
  'poll without subscribe': plain('newConsumer', 'poll'),
  'commits before the first poll': plain(
    'newConsumer',
    ...trying('commitSync', 'commitAsync'),
    'subscribe',
    'commitAsync',
    'commitSync',
  ),
  'a catch of another class': plain('newConsumer', 'try', 'poll', 'catchKafkaException', 'logException', 'end'),
  'a duplicate insert': plain(
    ...withOrder('insertBillIfAbsent', 'insertBillIfAbsent', ...trying('insertBill'), 'insertOrder'),
  ),
  'a second bill without a unique index': plain(...withOrder('insertBill', 'insertBill', 'skipIfBilled', 'insertBill')),
  'a duplicate insert inside a transaction': plain(
    'dbBegin',
    ...withOrder('insertOutbox', ...trying('insertOrder')),
    'dbCommit',
  ),
  'db.begin twice, and db.commit and db.rollback without begin': plain(
    ...withOrder('dbCommit', 'insertBill', 'dbRollback', 'dbBegin', 'insertOutbox', 'dbBegin', 'dbRollback'),
    ...withOrder('insertBill', 'dbBegin', 'insertBill'),
  ),
  'a rollback after a request was taken': plain(
    ...(['dbBegin', 'forNewOrders', 'insertOrder', 'break', 'end', 'dbRollback'] as const),
    ...(['forNewOrders', 'insertOrder', 'end'] as const),
  ),
  'a pool that is never shut down': plain(
    'newPool',
    'newTasks',
    ...withOrder('submitAndKeep', 'submitAndKeep'),
    'awaitTasks',
  ),
};

/** A correct program that uses both clients, a transaction and the database. */
export const WARM_UP_PROGRAM = afterRecords(
  transactional(
    'initTransactions',
    'beginTransaction',
    ...withOrder('insertBill', 'send'),
    'sendOffsets',
    'commitTransaction',
    'commitSync',
  ),
);

interface Ending {
  readonly thrown: readonly Thrown[];
  readonly exitCode: number | null;
  readonly rowsIn: (table: TableName) => readonly string[];
}

/** Returns the cluster of an exercise that has input, transactions and the topics of these programs. */
export function openWrongProgramsRun(): Opening {
  const { run } = readProcessWrite;
  const cluster = { ...required(run.cluster, 'a cluster'), database: WRONG_DATABASE };
  return openLesson({ ...readProcessWrite, run: { ...run, cluster } });
}

/** Returns a program's exceptions, exit code and rows in the simulation. */
export function simulateProgram(spec: ApplicationSpec, opening: Opening): string {
  const thrown: Thrown[] = [];
  const exitCodes: number[] = [];
  const onTrace = ({ host, event }: TraceRecord): void => {
    if (host !== CLIENT || exitCodes.length > 0) return;
    if (event.type === 'ExceptionThrown') thrown.push(event);
    if (event.type === 'ProcessExited') exitCodes.push(event.code);
  };
  const player = playerAt(opening, { type: 'addApplication', name: CLIENT, config: spec }, { onTrace });
  for (let atMs = opening.openedUs / 1000; exitCodes.length === 0 && atMs < MAX_RUN_MS; atMs += 100)
    playUntil(player, atMs);
  const process = runnerOf(player.world, DATABASE_HOST)?.state.process.state;
  assert(process?.kind === 'database', 'a running database');
  const rowsIn = (table: TableName): readonly string[] =>
    arrayToList(process.state.tables[table]).map(({ order }) => order);
  return describeEnding(spec, { thrown, exitCode: exitCodes[0] ?? null, rowsIn });
}

/** Returns the same for the Java client. */
export async function playProgram(
  spec: ApplicationSpec,
  application: RealApplication,
  site: RealSite,
): Promise<string> {
  try {
    await application.prepare(site, null);
    await site.operator.call('writeTopic', application.prefix + spec.topic, ['order #4']);
    const instance = application.start(site, { name: CLIENT, route: 'direct', beforeLine: () => Promise.resolve() });
    await application.waitUntil('its end', () => instance.exitCode !== null);
    const rows = new Map<TableName, readonly string[]>();
    for (const table of tablesOf(spec.program)) rows.set(table, await application.read(site, { table }));
    const thrown = instance.thrown.map((one) => ({ ...one, message: one.message.replaceAll(application.prefix, '') }));
    return describeEnding(spec, { thrown, exitCode: instance.exitCode, rowsIn: (table) => rows.get(table) ?? [] });
  } finally {
    application.stop();
  }
}

function describeEnding({ program }: ApplicationSpec, { thrown, exitCode, rowsIn }: Ending): string {
  return [
    // The message of a DatabaseException is H2's own.
    ...thrown.map(
      ({ line, error, message }) =>
        `${program[line - 1]} in line ${line}: ${error}${error === 'DatabaseException' ? '' : `: ${message}`}`,
    ),
    `exit code ${exitCode}`,
    ...tablesOf(program).map((table) => `${table}: ${rowsIn(table).join(', ')}`),
  ].join('\n');
}
