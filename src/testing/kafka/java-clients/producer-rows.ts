import type { ProducerSpec } from '../../../engine/world/command-fields.ts';
import type { TimedCommand } from '../../../engine/world/scenario.ts';
import { eventsOf, type ClientEvent, type Row } from './row.ts';

/** Adds a producer that writes to the topic `t`. It has no workload unless one is given. */
function producer(configs: ProducerSpec['configs'], workload: Partial<ProducerSpec> = {}, name = 'p'): TimedCommand {
  const config = { configs, topic: 't', recordsPerSecond: 0, keyCount: 0, valueBytes: 0, ...workload };
  return { atMs: 0, command: { type: 'addProducer', name, config } };
}

/** Returns how many records each partition has acknowledged. */
function countsByPartition(events: readonly ClientEvent[]): Record<string, number> {
  const counts: Record<string, number> = {};
  for (const { partition, values } of eventsOf(events, 'RecordsAcknowledged'))
    counts[partition] = (counts[partition] ?? 0) + values.length;
  return counts;
}

/** Sends one record, whose value is its label. */
function send(
  atMs: number,
  value: string,
  fields: { topic?: string; partition?: number; key?: string } = {},
): TimedCommand {
  return { atMs, command: { type: 'produce', client: 'p', topic: 't', partition: null, key: null, value, ...fields } };
}

function call(atMs: number, type: 'beginTransaction' | 'commitTransaction' | 'abortTransaction'): TimedCommand {
  return { atMs, command: { type, client: 'p' } };
}

/** Returns `acknowledged` or the exception's name for each record, by the first characters of its value. */
function results(events: readonly ClientEvent[]): Record<string, string> {
  return Object.fromEntries(
    [...eventsOf(events, 'RecordsAcknowledged'), ...eventsOf(events, 'RecordsFailed')].flatMap((event) =>
      event.values.map((value) => [
        value.slice(0, 12).trim(),
        event.type === 'RecordsFailed' ? event.error : 'acknowledged',
      ]),
    ),
  );
}

/** Returns the records' results and how each transaction ended or which exception a call threw, in order. */
function transactions(events: readonly ClientEvent[]): unknown {
  const calls = events.flatMap((event) => {
    if (event.type === 'CommandRefused') return [event.error];
    return event.type === 'TransactionCommitted' || event.type === 'TransactionAborted' ? [event.type] : [];
  });
  return { records: results(events), calls };
}

function failures(events: readonly ClientEvent[]): readonly string[] {
  return eventsOf(events, 'RecordsFailed').map(({ error, message }) => `${error}: ${message}`);
}

/** Returns the fewest consecutive records that went to one partition, apart from the last ones. */
function shortestStay(events: readonly ClientEvent[]): number {
  const partitions = eventsOf(events, 'RecordsAcknowledged')
    .flatMap(({ partition, values }) =>
      values.map((value) => ({ partition, number: Number.parseInt(value.slice(2), 10) })),
    )
    .toSorted((a, b) => a.number - b.number)
    .map(({ partition }) => partition);
  const switches = partitions.flatMap((partition, i) => (partition === partitions[i - 1] ? [] : [i]));
  return Math.min(...switches.slice(1).map((at, i) => at - (switches[i] ?? 0)));
}

const ONE_PARTITION = [{ topic: 't', partitionCount: 1 }];
const FOUR_PARTITIONS = [{ topic: 't', partitionCount: 4 }];
const ROUND_ROBIN = { 'partitioner.class': ' org.apache.kafka.clients.producer.RoundRobinPartitioner ' };
const TRANSACTIONAL = { 'transactional.id': 'id' };

const PARTITIONING_ROWS: readonly Row[] = [
  {
    name: 'producer: records with one key go to one partition',
    topics: FOUR_PARTITIONS,
    script: [producer({}, { recordsPerSecond: 10, recordCount: 8, keyCount: 1 })],
    untilMs: 6000,
    outcome: countsByPartition,
    expected: { 1: 8 },
  },
  ...['0', '2000'].map((lingerMs) => ({
    name: `producer: RoundRobinPartitioner uses every partition in turn with linger.ms=${lingerMs}`,
    topics: FOUR_PARTITIONS,
    script: [
      producer({ ...ROUND_ROBIN, 'linger.ms': lingerMs }, { recordsPerSecond: 5, recordCount: 12, keyCount: 1 }),
    ],
    untilMs: 9000,
    outcome: countsByPartition,
    expected: { 0: 3, 1: 3, 2: 3, 3: 3 },
  })),
  {
    name: 'producer: the sticky partitioner switches when it closes a full batch',
    topics: [{ topic: 't', partitionCount: 12 }],
    script: [producer({ 'linger.ms': '5000' }, { recordsPerSecond: 20, recordCount: 200, valueBytes: 1000 })],
    untilMs: 22_000,
    outcome: shortestStay,
    expected: 17,
  },
  {
    name: 'producer: partitioner.ignore.keys=TRUE spreads the records of one key',
    topics: FOUR_PARTITIONS,
    script: [
      producer(
        { 'partitioner.ignore.keys': 'TRUE', 'batch.size': '0' },
        { recordsPerSecond: 20, recordCount: 40, keyCount: 1 },
      ),
    ],
    untilMs: 7000,
    outcome: (events) => Object.keys(countsByPartition(events)).length > 1,
    expected: true,
  },
];

const FAILURE_ROWS: readonly Row[] = [
  {
    name: 'producer: blocked sends time out one after the other',
    topics: [],
    script: [producer({ 'max.block.ms': '4000' }), send(0, 'a'), send(0, 'b'), send(0, 'c')],
    untilMs: 16_000,
    outcome: (events) => {
      const failed = eventsOf(events, 'RecordsFailed');
      return failed.map(({ atMs, message }) => [Math.round((atMs - (failed[0]?.atMs ?? 0)) / 4000), message]);
    },
    expected: [0, 1, 2].map((waits) => [waits, 'Topic t not present in metadata after 4000 ms.']),
  },
  {
    name: 'producer: a send to a missing partition blocks the next send until it fails',
    topics: ONE_PARTITION,
    script: [producer({ 'max.block.ms': '3000' }), send(0, 'a', { partition: 1 }), send(0, 'b')],
    untilMs: 8000,
    outcome: (events) => [failures(events), eventsOf(events, 'RecordsAcknowledged').map(({ atMs }) => atMs >= 3000)],
    expected: [
      ['TimeoutException: Partition 1 of topic t with partition count 1 is not present in metadata after 3000 ms.'],
      [true],
    ],
  },
  {
    name: 'producer: a send to an invalid topic name fails at once and affects no other',
    topics: ONE_PARTITION,
    script: [producer({}), send(0, 'a', { topic: 'bad name' }), send(0, 'b', { topic: 'bad name' }), send(0, 'c')],
    untilMs: 6000,
    outcome: results,
    expected: { a: 'InvalidTopicException', b: 'InvalidTopicException', c: 'acknowledged' },
  },
  {
    name: 'producer: a send fails at once if buffer.memory is below batch.size',
    topics: ONE_PARTITION,
    script: [producer({ 'buffer.memory': '1000' }), send(0, 'a'), send(0, 'b'.padEnd(2000))],
    untilMs: 6000,
    outcome: failures,
    expected: [
      'IllegalArgumentException: Attempt to allocate 16384 bytes, but there is a hard limit of 1000 on memory allocations.',
      'RecordTooLargeException: The message is 2086 bytes when serialized which is larger than the total memory buffer you have configured with the buffer.memory configuration.',
    ],
  },
  {
    name: 'producer: a batch that is too large for the topic is halved until it fits',
    topics: [{ topic: 't', partitionCount: 1, configs: { 'max.message.bytes': '1000' } }],
    script: [producer({ 'linger.ms': '2000' }, { recordsPerSecond: 100, recordCount: 20, valueBytes: 300 })],
    untilMs: 9000,
    outcome: countsByPartition,
    expected: { 0: 20 },
  },
  {
    name: 'producer: a record that is too large for the topic or the request fails alone',
    topics: [{ topic: 't', partitionCount: 1, configs: { 'max.message.bytes': '1000' } }],
    script: [
      producer({ 'max.request.size': '3000', 'batch.size': '500' }),
      ...['a', 'b'.padEnd(2000), 'c'.padEnd(4000), 'd'.padEnd(600)].map((value) => send(0, value)),
    ],
    untilMs: 8000,
    outcome: results,
    expected: { a: 'acknowledged', b: 'RecordTooLargeException', c: 'RecordTooLargeException', d: 'acknowledged' },
  },
  {
    name: 'producer: a compacted topic rejects a record without a key',
    topics: [{ topic: 't', partitionCount: 1, configs: { 'cleanup.policy': 'compact' } }],
    script: [producer({}), send(0, 'a'), send(4000, 'b', { key: 'k' })],
    untilMs: 8000,
    outcome: results,
    expected: { a: 'InvalidRecordException', b: 'acknowledged' },
  },
  {
    name: 'producer: a compacted topic rejects the whole batch of a record without a key',
    topics: [{ topic: 't', partitionCount: 1, configs: { 'cleanup.policy': 'compact' } }],
    script: [producer({ 'linger.ms': '2000' }), send(0, 'a', { key: 'k' }), send(0, 'b')],
    untilMs: 8000,
    outcome: results,
    expected: { a: 'KafkaException', b: 'InvalidRecordException' },
  },
  {
    name: 'producer: a record for a deleted topic expires',
    topics: ONE_PARTITION,
    script: [
      producer({ 'request.timeout.ms': '3000', 'delivery.timeout.ms': '4000' }),
      send(0, 'a'),
      { atMs: 4000, command: { type: 'deleteTopic', topic: 't' } },
      send(7000, 'b'),
    ],
    untilMs: 15_000,
    outcome: results,
    expected: { a: 'acknowledged', b: 'TimeoutException' },
  },
  {
    name: 'producer: closing sends the records that linger',
    topics: ONE_PARTITION,
    script: [
      producer({ 'linger.ms': '60000' }),
      send(0, 'a'),
      { atMs: 3000, command: { type: 'stopProcess', machine: 'p' } },
    ],
    untilMs: 7000,
    outcome: results,
    expected: { a: 'acknowledged' },
  },
];

const TRANSACTION_ROWS: readonly Row[] = [
  {
    name: 'producer: a commit sends the records that linger, and an abort drops them',
    topics: ONE_PARTITION,
    script: [
      producer({ ...TRANSACTIONAL, 'linger.ms': '60000' }),
      call(2000, 'beginTransaction'),
      send(2000, 'a'),
      call(3000, 'commitTransaction'),
      call(5000, 'beginTransaction'),
      send(5000, 'b'),
      call(6000, 'abortTransaction'),
    ],
    untilMs: 10_000,
    outcome: transactions,
    expected: {
      records: { a: 'acknowledged', b: 'TransactionAbortedException' },
      calls: ['TransactionCommitted', 'TransactionAborted'],
    },
  },
  {
    name: 'producer: calls that follow each other wait for initTransactions() and for the commit',
    topics: ONE_PARTITION,
    script: [
      producer(TRANSACTIONAL),
      ...['a', 'b'].flatMap((value) => [call(0, 'beginTransaction'), send(0, value), call(0, 'commitTransaction')]),
    ],
    untilMs: 8000,
    outcome: transactions,
    expected: {
      records: { a: 'acknowledged', b: 'acknowledged' },
      calls: ['TransactionCommitted', 'TransactionCommitted'],
    },
  },
  {
    name: 'producer: a send that times out drops the unsent records and requires an abort',
    topics: ONE_PARTITION,
    script: [
      producer({ ...TRANSACTIONAL, 'linger.ms': '60000', 'max.block.ms': '4000' }),
      call(2000, 'beginTransaction'),
      send(2000, 'a'),
      send(2000, 'b', { topic: 'missing' }),
      call(9000, 'commitTransaction'),
      call(9000, 'abortTransaction'),
    ],
    untilMs: 14_000,
    outcome: transactions,
    expected: {
      records: { a: 'TransactionAbortableException', b: 'TimeoutException' },
      calls: ['KafkaException', 'TransactionAborted'],
    },
  },
  {
    name: 'producer: a send after the transactional id has expired is fatal',
    topics: ONE_PARTITION,
    script: [
      producer(TRANSACTIONAL),
      call(17_000, 'beginTransaction'),
      send(17_000, 'a'),
      call(21_000, 'abortTransaction'),
    ],
    untilMs: 25_000,
    outcome: transactions,
    expected: { records: { a: 'InvalidPidMappingException' }, calls: ['KafkaException'] },
  },
  {
    name: 'producer: a second producer with the same transactional id fences the first',
    topics: ONE_PARTITION,
    script: [
      producer(TRANSACTIONAL),
      call(2000, 'beginTransaction'),
      send(2000, 'a'),
      { ...producer(TRANSACTIONAL, {}, 'successor'), atMs: 5000 },
      send(9000, 'b'),
      call(11_000, 'commitTransaction'),
    ],
    untilMs: 14_000,
    outcome: transactions,
    expected: {
      records: { a: 'acknowledged', b: 'InvalidProducerEpochException' },
      calls: ['InvalidProducerEpochException'],
    },
  },
  {
    name: 'producer: a transaction that has timed out can be aborted, and the next one commits',
    topics: ONE_PARTITION,
    script: [
      producer({ ...TRANSACTIONAL, 'transaction.timeout.ms': '3000' }),
      call(2000, 'beginTransaction'),
      send(2000, 'a'),
      send(9000, 'b'),
      call(10_500, 'abortTransaction'),
      call(12_000, 'beginTransaction'),
      send(12_000, 'c'),
      call(12_000, 'commitTransaction'),
    ],
    untilMs: 16_000,
    outcome: transactions,
    expected: {
      records: { a: 'acknowledged', b: 'InvalidProducerEpochException', c: 'acknowledged' },
      calls: ['TransactionAborted', 'TransactionCommitted'],
    },
  },
  {
    name: 'producer: initTransactions() fails if transaction.timeout.ms exceeds the limit of the broker',
    topics: [],
    script: [producer({ ...TRANSACTIONAL, 'transaction.timeout.ms': '1000000' })],
    untilMs: 6000,
    outcome: (events) => eventsOf(events, 'ProducerFailed').map(({ error, message }) => `${error}: ${message}`),
    expected: [
      'KafkaException: Unexpected error in InitProducerIdResponse; The transaction timeout is larger than the maximum value allowed by the broker (as configured by transaction.max.timeout.ms).',
    ],
  },
  {
    name: 'producer: transactional calls fail without a transactional id',
    topics: [],
    script: [
      producer({}),
      call(0, 'beginTransaction'),
      producer({ acks: '1' }, {}, 'q'),
      { atMs: 0, command: { type: 'commitTransaction', client: 'q' } },
    ],
    untilMs: 4000,
    outcome: (events) => ['p', 'q'].map((client) => eventsOf(events, 'CommandRefused', client)[0]?.message),
    expected: [
      'Transactional method invoked on a non-transactional producer.',
      'Cannot use transactional methods without enabling transactions by setting the transactional.id configuration property',
    ],
  },
];

export const PRODUCER_ROWS: readonly Row[] = [...PARTITIONING_ROWS, ...FAILURE_ROWS, ...TRANSACTION_ROWS];
