import type { Scenario, TimedCommand } from '../../engine/world/scenario.ts';
import { consumerOf, manualProducer, threeBrokers } from '../format/building-blocks.ts';
import { story } from './story.ts';
import { after, type Cue, type Cued } from '../format/cue.ts';
import { builtIn } from './built-in.ts';

const TRANSACTIONAL = { 'transactional.id': 'payments-app', 'transaction.timeout.ms': '60000' };
const debits0 = { topic: 'debits', partition: 0 } as const;
const credits0 = { topic: 'credits', partition: 0 } as const;

function act(at: Cue, type: 'beginTransaction' | 'commitTransaction' | 'abortTransaction'): Cued<TimedCommand> {
  return { at, command: { type, client: 'transfer' } };
}

/** A transfer debits one account and credits another, as two records in two topics. */
function transfer(at: Cue, name: string, client = 'transfer'): readonly Cued<TimedCommand>[] {
  return ['debits', 'credits'].map((topic) => ({
    at,
    command: { type: 'produce', client, topic, partition: 0, key: null, value: name },
  }));
}

/** Shows atomic transfers across two topics, their visibility to consumers, and the fencing of a zombie producer. */
export const transactions: Scenario = builtIn(() => ({
  format: 1,
  name: 'transactions',
  title: { en: 'Transactions: all or nothing', ko: '트랜잭션의 원자성' },
  seed: 8,
  cluster: threeBrokers({
    topics: [
      { topic: 'debits', partitionCount: 1, replicationFactor: 3, assignment: { 0: [1, 2, 3] } },
      { topic: 'credits', partitionCount: 1, replicationFactor: 3, assignment: { 0: [2, 3, 1] } },
    ],
    producers: [{ name: 'transfer', config: manualProducer('debits', TRANSACTIONAL) }],
    consumers: [
      {
        name: 'committed',
        config: {
          ...consumerOf('credits'),
          configs: { 'auto.offset.reset': 'earliest', 'isolation.level': 'read_committed' },
        },
      },
      { name: 'uncommitted', config: consumerOf('credits') },
    ],
  }),
  cues: {
    first: { event: 'TransactionStateChanged state=Empty', afterMs: 1000, notBeforeMs: 32_000 },
    second: { after: 'first', event: 'RecordsConsumed client=committed', notBeforeMs: 58_000 },
    third: { after: 'second', event: 'TransactionAborted', afterMs: 5000, notBeforeMs: 84_000 },
    successor: { after: 'third', event: 'RecordsConsumed values=transfer-3', notBeforeMs: 104_000 },
    end: { after: 'successor', event: 'RecordsConsumed client=committed values=transfer-4', notBeforeMs: 150_000 },
  },
  commands: [
    act('first', 'beginTransaction'),
    ...transfer(after('first', 500), 'transfer-1'),
    act(after('first', 16_000), 'commitTransaction'),
    act('second', 'beginTransaction'),
    ...transfer(after('second', 500), 'transfer-2'),
    act(after('second', 16_000), 'abortTransaction'),
    act('third', 'beginTransaction'),
    ...transfer(after('third', 500), 'transfer-3'),
    {
      at: 'successor',
      command: { type: 'addProducer', name: 'successor', config: manualProducer('debits', TRANSACTIONAL) },
    },
    act(after('successor', 18_000), 'commitTransaction'),
    { at: after('successor', 22_000), command: { type: 'beginTransaction', client: 'successor' } },
    ...transfer(after('successor', 22_500), 'transfer-4', 'successor'),
    { at: after('successor', 34_000), command: { type: 'commitTransaction', client: 'successor' } },
  ],
  ...story({
    summary: {
      en: 'One transaction is committed, one is aborted, and a replaced producer is fenced.',
      ko: '트랜잭션 하나는 커밋되고 하나는 중단되며, 교체된 프로듀서는 펜싱됩니다.',
    },
    captions: [
      {
        atMs: 0,
        text: {
          en: 'A transfer writes one record to “debits” and one to “credits”. A transaction ensures that either both count or neither does.',
          ko: '이체 한 건은 “debits”와 “credits”에 레코드를 하나씩 기록합니다. 트랜잭션은 둘 다 반영되거나 둘 다 반영되지 않도록 보장합니다.',
        },
      },
      {
        at: { event: 'RecordsConsumed client=uncommitted values=transfer-1' },
        pauses: true,
        text: {
          en: 'The transaction is open, and its records are already in the logs. The consumer “uncommitted” reads them. “committed” has isolation.level=read_committed, so it waits.',
          ko: '트랜잭션이 열려 있고 레코드는 이미 로그에 있습니다. 컨슈머 “uncommitted”는 이를 읽습니다. “committed”는 isolation.level=read_committed이므로 기다립니다.',
        },
      },
      {
        at: { event: 'RecordsConsumed client=committed values=transfer-1' },
        text: {
          en: 'The producer has committed. The transaction coordinator wrote a commit marker to each partition, and “committed” reads the record.',
          ko: '프로듀서가 커밋했습니다. 트랜잭션 코디네이터가 각 파티션에 커밋 마커를 기록했고, “committed”가 레코드를 읽습니다.',
        },
      },
      {
        at: { event: 'TransactionAborted' },
        text: {
          en: 'The second transfer is aborted. Its records stay in the logs: “uncommitted” has read them, and “committed” skips them.',
          ko: '두 번째 이체는 중단되었습니다. 레코드는 로그에 남습니다. “uncommitted”는 이미 읽었고 “committed”는 건너뜁니다.',
        },
      },
      {
        at: { event: 'TransactionBegun' },
        text: {
          en: 'A third transfer begins and stays open.',
          ko: '세 번째 이체가 시작되어 열린 채로 남습니다.',
        },
      },
      {
        at: { after: 'successor', event: 'TransactionStateChanged state=PrepareAbort' },
        text: {
          en: 'A second producer has started with the same transactional.id. The coordinator raises the producer epoch and aborts the open transaction.',
          ko: '같은 transactional.id로 두 번째 프로듀서가 시작되었습니다. 코디네이터가 프로듀서 에포크를 올리고 열려 있던 트랜잭션을 중단합니다.',
        },
      },
      {
        at: { event: 'ProducerFailed error=PRODUCER_FENCED' },
        text: {
          en: 'The old producer tries to commit and is fenced (PRODUCER_FENCED). Only the new producer can write now.',
          ko: '이전 프로듀서가 커밋을 시도하지만 펜싱됩니다(PRODUCER_FENCED). 이제 새 프로듀서만 쓸 수 있습니다.',
        },
      },
    ],
  }),
  claims: [
    // The open transaction is in the log, but only one of the two consumers reads it.
    { type: 'logEquals', at: after('first', 15_000), ...debits0, records: ['transfer-1'] },
    { type: 'consumed', at: after('first', 15_000), ...credits0, client: 'uncommitted', atLeast: 1 },
    { type: 'consumed', at: after('first', 15_000), ...credits0, client: 'committed', atMost: 0 },
    {
      type: 'inOrder',
      since: 'first',
      at: 'second',
      events: [
        { event: 'TransactionBegun', where: { client: 'transfer' } },
        { event: 'TransactionStateChanged', where: { transactionalId: 'payments-app', state: 'Ongoing' } },
        { event: 'TransactionStateChanged', where: { transactionalId: 'payments-app', state: 'PrepareCommit' } },
        { event: 'TransactionStateChanged', where: { transactionalId: 'payments-app', state: 'CompleteCommit' } },
      ],
    },
    // The two offsets are the record and its transaction marker.
    { type: 'consumed', at: 'second', ...credits0, client: 'committed', atLeast: 2, atMost: 2 },
    {
      type: 'traceCount',
      at: 'end',
      event: 'RecordsConsumed',
      where: { client: 'committed', values: 'transfer-1' },
      atLeast: 1,
      atMost: 1,
    },
    {
      type: 'traceCount',
      at: 'third',
      event: 'TransactionAborted',
      where: { client: 'transfer' },
      atLeast: 1,
      atMost: 1,
    },
    {
      type: 'traceCount',
      at: 'end',
      event: 'RecordsConsumed',
      where: { client: 'uncommitted', values: 'transfer-2' },
      atLeast: 1,
      atMost: 1,
    },
    {
      type: 'traceCount',
      at: 'end',
      event: 'RecordsConsumed',
      where: { client: 'committed', values: 'transfer-2' },
      atMost: 0,
    },
    { type: 'consumed', at: 'third', ...credits0, client: 'committed', atLeast: 4, atMost: 4 },
    // The old producer is fenced and its open transfer is aborted.
    {
      type: 'traceCount',
      since: 'successor',
      at: 'end',
      event: 'ProducerFailed',
      where: { client: 'transfer', severity: 'fatal', error: 'PRODUCER_FENCED' },
      atLeast: 1,
      atMost: 1,
    },
    {
      type: 'traceCount',
      at: 'end',
      event: 'RecordsConsumed',
      where: { client: 'committed', values: 'transfer-3' },
      atMost: 0,
    },
    {
      type: 'traceCount',
      at: 'end',
      event: 'RecordsConsumed',
      where: { client: 'committed', values: 'transfer-4' },
      atLeast: 1,
      atMost: 1,
    },
    { type: 'logsAgree', at: 'end', ...debits0 },
    { type: 'logsAgree', at: 'end', ...credits0 },
    { type: 'noAcknowledgedRecordLost', at: 'end' },
    { type: 'invariantsHold', at: 'end' },
  ],
  until: 'end',
}));
