import type { ConsumerSpec } from '../../../engine/world/command-fields.ts';
import type { TimedCommand } from '../../../engine/world/scenario.ts';
import { errorsOf, stop, write, writer } from './consumer-steps.ts';
import { eventsOf, type ClientEvent, type Row } from './row.ts';

type Protocol = 'classic' | 'consumer';
type Member = (atMs: number, name: string, spec?: Partial<ConsumerSpec>) => TimedCommand;

/** Returns a function that adds a member of the group `g`, which reads the topic `t` from its start. */
export function memberOf(protocol: Protocol): Member {
  const heartbeats = protocol === 'classic' ? { 'heartbeat.interval.ms': '1000' } : {};
  return (atMs, name, spec = {}) => {
    const configs = { 'group.protocol': protocol, 'auto.offset.reset': 'earliest', ...heartbeats, ...spec.configs };
    return { atMs, command: { type: 'addConsumer', name, config: { topic: 't', group: 'g', ...spec, configs } } };
  };
}

/** Returns the values that poll() has returned to a client, in order. */
export function valuesOf(events: readonly ClientEvent[], client: string): string[] {
  return eventsOf(events, 'RecordsConsumed', client).flatMap(({ values }) => values);
}

/** Returns how many partitions a member gained or gave up in each call of its rebalance listener that had any. */
function changesOf(events: readonly ClientEvent[], client: string): string[] {
  return events.flatMap((event) => {
    if (event.client !== client) return [];
    if (event.type === 'PartitionsAssigned' && event.added.length > 0) return [`assigned ${event.added.length}`];
    if (event.type === 'PartitionsRevoked' && event.partitions.length > 0)
      return [`revoked ${event.partitions.length}`];
    return event.type === 'PartitionsLost' ? [`lost ${event.partitions.length}`] : [];
  });
}

function topicWith(partitionCount: number): Row['topics'] {
  return [{ topic: 't', partitionCount }];
}

/** A producer that sends the records of one `write` in one batch, so that one poll() returns them all. */
const WRITER = writer({ 'linger.ms': '300' });

function positionRows(member: Member): Row[] {
  const reset = (policy: string): Partial<ConsumerSpec> => ({ configs: { 'auto.offset.reset': policy } });
  const deleteTwo: TimedCommand = {
    atMs: 15_000,
    command: { type: 'deleteRecords', topic: 't', partition: 0, beforeOffset: 2 },
  };
  const commitOne = [WRITER, ...write(0, ['a']), member(0, 'c1'), stop(10_000, 'c1'), ...write(12_000, ['b', 'c'])];
  return [
    {
      name: 'latest skips the existing records',
      topics: topicWith(1),
      script: [WRITER, ...write(0, ['old']), member(3000, 'c1', reset('latest')), ...write(14_000, ['new'])],
      untilMs: 18_000,
      outcome: (events) => valuesOf(events, 'c1'),
      expected: ['new'],
    },
    {
      name: 'by_duration on an empty partition asks again only after request.timeout.ms',
      topics: topicWith(1),
      script: [WRITER, member(0, 'c1', reset('by_duration:PT1H')), ...write(12_000, ['a'])],
      untilMs: 45_000,
      outcome: (events) => eventsOf(events, 'RecordsConsumed').map(({ atMs }) => (atMs < 25_000 ? 'early' : 'late')),
      expected: ['late'],
    },
    {
      name: 'none throws without a committed offset',
      topics: topicWith(2),
      script: [member(0, 'c1', reset('none'))],
      untilMs: 12_000,
      outcome: (events) => errorsOf(events, 'ConsumerFailed'),
      expected: ['NoOffsetForPartitionException'],
    },
    {
      name: 'none throws if the committed offset was deleted',
      topics: topicWith(1),
      script: [...commitOne, deleteTwo, member(17_000, 'c2', reset('none'))],
      untilMs: 28_000,
      outcome: (events) => errorsOf(events, 'ConsumerFailed'),
      expected: ['OffsetOutOfRangeException'],
    },
    {
      name: 'earliest resumes at the log start if the committed offset was deleted',
      topics: topicWith(1),
      script: [...commitOne, deleteTwo, member(17_000, 'c2')],
      untilMs: 28_000,
      outcome: (events) => valuesOf(events, 'c2'),
      expected: ['c'],
    },
    {
      name: 'an invalid topic name throws',
      topics: [],
      script: [member(0, 'c1', { topic: 'bad name' })],
      untilMs: 10_000,
      outcome: (events) => errorsOf(events, 'ConsumerFailed'),
      expected: ['InvalidTopicException'],
    },
    {
      name: 'seek() reads records again',
      topics: topicWith(1),
      script: [
        WRITER,
        ...write(0, ['a', 'b']),
        member(0, 'c1'),
        { atMs: 11_000, command: { type: 'seek', client: 'c1', topic: 't', partition: 0, to: 1 } },
      ],
      untilMs: 15_000,
      outcome: (events) => valuesOf(events, 'c1'),
      expected: ['a', 'b', 'b'],
    },
  ];
}

function commitRows(member: Member, protocol: Protocol): Row[] {
  const handOver = (name: string, spec: Partial<ConsumerSpec>, expected: readonly string[]): Row => ({
    name,
    topics: topicWith(1),
    script: [
      WRITER,
      ...write(0, ['a']),
      member(0, 'c1', spec),
      stop(10_000, 'c1'),
      ...write(12_000, ['b']),
      member(13_000, 'c2'),
    ],
    untilMs: 24_000,
    outcome: (events) => valuesOf(events, 'c2'),
    expected,
  });
  const slow = { processingMs: 4000, configs: { 'max.poll.interval.ms': '5000' } };
  const slowBatch = [WRITER, ...write(0, ['a', 'b', 'c'])];
  const committing: Partial<ConsumerSpec> = { ...slow, commit: 'afterProcessing' };
  const repeats = (events: readonly ClientEvent[]): unknown => ({
    errors: errorsOf(events, 'CommitFailed'),
    isRepeated: valuesOf(events, 'c1').length > 3,
  });
  return [
    handOver('close() auto-commits', { configs: { 'auto.commit.interval.ms': '600000' } }, ['b']),
    handOver('nothing is committed without auto-commits', { configs: { 'enable.auto.commit': 'false' } }, ['a', 'b']),
    handOver('commitSync() commits', { commit: 'afterProcessing' }, ['b']),
    handOver('manually assigned partitions are committed', { partitions: [0] }, ['b']),
    {
      name: 'a lone member calls commitSync() after its poll interval',
      topics: topicWith(1),
      script: [...slowBatch, member(2000, 'c1', committing)],
      untilMs: 30_000,
      outcome: repeats,
      expected:
        protocol === 'classic'
          ? { errors: ['CommitFailedException'], isRepeated: true }
          : { errors: [], isRepeated: false },
    },
    {
      name: 'a lone member auto-commits after its poll interval',
      topics: topicWith(1),
      script: [...slowBatch, member(2000, 'c1', slow)],
      untilMs: 30_000,
      outcome: (events) => valuesOf(events, 'c1').length > 3,
      expected: protocol === 'classic',
    },
    {
      name: 'commitSync() throws after the poll interval if another member has taken over',
      topics: topicWith(1),
      script: [...slowBatch, member(2000, 'c1', committing), member(9000, 'c2')],
      untilMs: 26_000,
      outcome: (events) => [
        errorsOf(events, 'CommitFailed'),
        changesOf(events, 'c1').slice(0, 2),
        valuesOf(events, 'c2'),
      ],
      expected: [['CommitFailedException'], ['assigned 1', 'lost 1'], ['a', 'b', 'c']],
    },
  ];
}

function rebalanceRows(member: Member, protocol: Protocol): Row[] {
  const instance = { configs: { 'group.instance.id': 'i' } };
  return [
    {
      name: 'a second member takes half of the partitions and returns them, and no record is read twice',
      topics: topicWith(2),
      script: [
        WRITER,
        ...write(0, ['a'], 0),
        ...write(0, ['b'], 1),
        member(0, 'c1', { configs: { 'auto.commit.interval.ms': '600000' } }),
        member(10_000, 'c2'),
        stop(26_000, 'c2'),
      ],
      untilMs: 36_000,
      outcome: (events) => [changesOf(events, 'c1'), valuesOf(events, 'c1').sort(), valuesOf(events, 'c2')],
      expected: [
        protocol === 'classic'
          ? ['assigned 2', 'revoked 2', 'assigned 1', 'revoked 1', 'assigned 2']
          : ['assigned 2', 'revoked 1', 'assigned 1'],
        ['a', 'b'],
        [],
      ],
    },
    {
      name: 'two members use one group.instance.id',
      topics: topicWith(1),
      script: [member(0, 'c1', instance), member(10_000, 'c2', instance)],
      untilMs: 18_000,
      outcome: (events) =>
        eventsOf(events, 'ConsumerFailed')
          .slice(0, 1)
          .map(({ client, error }) => [client, error]),
      expected: [
        protocol === 'classic' ? ['c1', 'FencedInstanceIdException'] : ['c2', 'UnreleasedInstanceIdException'],
      ],
    },
  ];
}

const classic = memberOf('classic');
const consumer = memberOf('consumer');

function assignor(name: string): Partial<ConsumerSpec> {
  return { configs: { 'partition.assignment.strategy': `org.apache.kafka.clients.consumer.${name}Assignor` } };
}

const ASSIGNOR_ROWS: readonly Row[] = [
  {
    name: 'consumer (classic): a cooperative member revokes only the partitions that move',
    topics: topicWith(4),
    script: [classic(0, 'c1', assignor('CooperativeSticky')), classic(10_000, 'c2', assignor('CooperativeSticky'))],
    untilMs: 22_000,
    outcome: (events) => [changesOf(events, 'c1'), changesOf(events, 'c2')],
    expected: [['assigned 4', 'revoked 2'], ['assigned 2']],
  },
  {
    name: 'consumer (classic): a member without a common assignor fails',
    topics: topicWith(1),
    script: [classic(0, 'c1', assignor('Range')), classic(10_000, 'c2', assignor('RoundRobin'))],
    untilMs: 16_000,
    outcome: (events) => errorsOf(events, 'ConsumerFailed'),
    expected: ['InconsistentGroupProtocolException'],
  },
  {
    name: 'consumer (consumer): the uniform assignor leaves a partition with its owner',
    topics: topicWith(1),
    script: [consumer(0, 'c1'), ...[2, 3, 4, 5, 6].map((n) => consumer(6000 + n * 1000, `c${n}`))],
    untilMs: 24_000,
    outcome: (events) => changesOf(events, 'c1'),
    expected: ['assigned 1'],
  },
  {
    name: 'consumer (consumer): an unknown server assignor fails',
    topics: topicWith(1),
    script: [consumer(0, 'c1', { configs: { 'group.remote.assignor': 'sticky' } })],
    untilMs: 10_000,
    outcome: (events) => errorsOf(events, 'ConsumerFailed'),
    expected: ['UnsupportedAssignorException'],
  },
];

export const CONSUMER_ROWS: readonly Row[] = [
  ...(['classic', 'consumer'] as const).flatMap((protocol) =>
    [positionRows, commitRows, rebalanceRows]
      .flatMap((rowsOf) => rowsOf(memberOf(protocol), protocol))
      .map((row) => ({ ...row, name: `consumer (${protocol}): ${row.name}` })),
  ),
  ...ASSIGNOR_ROWS,
];
