import type { Scenario, TimedCommand } from '../../engine/world/scenario.ts';
import { consumerOf, manualProducer, threeBrokers } from '../format/building-blocks.ts';

const FIRST_MS = 32_000;
const ABORTED_MS = 58_000;
const OPEN_MS = 84_000;
const ZOMBIE_MS = 104_000;
const END_MS = 150_000;

const TRANSACTIONAL = { 'transactional.id': 'payments-app', 'transaction.timeout.ms': '60000' };
const debits0 = { topic: 'debits', partition: 0 } as const;
const credits0 = { topic: 'credits', partition: 0 } as const;

function act(atMs: number, type: 'beginTransaction' | 'commitTransaction' | 'abortTransaction'): TimedCommand {
  return { atMs, command: { type, client: 'transfer' } };
}

/** A transfer debits one account and credits another, as two records in two topics. */
function transfer(atMs: number, name: string, client = 'transfer'): readonly TimedCommand[] {
  return ['debits', 'credits'].map((topic) => ({
    atMs,
    command: { type: 'produce', client, topic, partition: 0, key: null, value: name },
  }));
}

/** Shows atomic transfers across two topics, their visibility to consumers, and the fencing of a zombie producer. */
export const transactions: Scenario = {
  format: 1,
  name: 'transactions',
  title: { en: 'Transactions: all or nothing', ko: '트랜잭션: 전부 아니면 전무' },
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
  commands: [
    act(FIRST_MS, 'beginTransaction'),
    ...transfer(FIRST_MS + 500, 'transfer-1'),
    act(FIRST_MS + 16_000, 'commitTransaction'),
    act(ABORTED_MS, 'beginTransaction'),
    ...transfer(ABORTED_MS + 500, 'transfer-2'),
    act(ABORTED_MS + 16_000, 'abortTransaction'),
    act(OPEN_MS, 'beginTransaction'),
    ...transfer(OPEN_MS + 500, 'transfer-3'),
    {
      atMs: ZOMBIE_MS,
      command: { type: 'addProducer', name: 'successor', config: manualProducer('debits', TRANSACTIONAL) },
    },
    act(ZOMBIE_MS + 18_000, 'commitTransaction'),
    { atMs: ZOMBIE_MS + 22_000, command: { type: 'beginTransaction', client: 'successor' } },
    ...transfer(ZOMBIE_MS + 22_500, 'transfer-4', 'successor'),
    { atMs: ZOMBIE_MS + 34_000, command: { type: 'commitTransaction', client: 'successor' } },
  ],
  text: {
    en: [
      'A transfer takes money from one account and gives it to another: a record in "debits" and one in "credits", on different brokers. Either both count, or neither.',
      'The producer has a transactional.id, and that has a coordinator: the leader of one partition of __transaction_state. Before it sends to a partition the producer tells the coordinator. The records stand in the logs at once, and the consumer "uncommitted" reads them. "committed" has isolation.level=read_committed and waits: the last stable offset stays where the transaction began.',
      'At 48 seconds the producer commits. The coordinator writes down the decision, and that moment is the commit. Then each partition gets a marker, the last stable offset moves on, and "committed" reads the record. A marker takes an offset of its own.',
      'The second transfer is aborted. Its records stay in the log as long as any others; "uncommitted" has read them, "committed" passes over them.',
      'The third is still open when the application is started a second time, under the same transactional.id. The coordinator raises the epoch, aborts what was open, and the new producer goes on. When the old one wakes up and wants to commit, it is fenced: there is one producer of that name, and it is no longer this one.',
    ].join('\n\n'),
    ko: [
      '이체는 한 계좌에서 돈을 빼서 다른 계좌에 넣습니다. 서로 다른 브로커에 있는 "debits"와 "credits"에 레코드가 하나씩 남습니다. 둘 다 유효하거나 둘 다 무효여야 합니다.',
      '프로듀서에는 transactional.id가 있고, 그 ID를 맡는 코디네이터가 있습니다. __transaction_state의 한 파티션 리더입니다. 프로듀서는 어떤 파티션에 보내기 전에 코디네이터에게 먼저 알립니다. 레코드는 곧바로 로그에 들어가고 컨슈머 "uncommitted"는 바로 읽습니다. "committed"는 isolation.level=read_committed라서 기다립니다. LSO(마지막 안정 오프셋)가 트랜잭션이 시작된 자리에 머물기 때문입니다.',
      '48초에 프로듀서가 커밋합니다. 코디네이터가 결정을 기록하는 순간이 곧 커밋입니다. 그다음 파티션마다 마커가 기록되고, LSO가 나아가고, "committed"가 레코드를 읽습니다. 마커도 오프셋을 하나 차지합니다.',
      '두 번째 이체는 중단됩니다. 레코드는 로그에 그대로 남습니다. "uncommitted"는 이미 읽었고, "committed"는 건너뜁니다.',
      '세 번째 이체가 열린 채로 애플리케이션이 같은 transactional.id로 하나 더 시작됩니다. 코디네이터는 에포크를 올리고, 열려 있던 트랜잭션을 중단하고, 새 프로듀서가 일을 이어 갑니다. 옛 프로듀서가 깨어나 커밋하려 하면 펜싱됩니다. 그 이름의 프로듀서는 하나뿐이고, 이제 자신이 아닙니다.',
    ].join('\n\n'),
  },
  claims: [
    // The open transaction is in the log, but only one of the two consumers reads it.
    { type: 'logEquals', atMs: FIRST_MS + 15_000, ...debits0, records: ['transfer-1'] },
    { type: 'consumed', atMs: FIRST_MS + 15_000, ...credits0, client: 'uncommitted', atLeast: 1 },
    { type: 'consumed', atMs: FIRST_MS + 15_000, ...credits0, client: 'committed', atMost: 0 },
    {
      type: 'inOrder',
      sinceMs: FIRST_MS,
      atMs: ABORTED_MS,
      events: [
        { event: 'TransactionBegun', where: { client: 'transfer' } },
        { event: 'TransactionStateChanged', where: { transactionalId: 'payments-app', state: 'Ongoing' } },
        { event: 'TransactionStateChanged', where: { transactionalId: 'payments-app', state: 'PrepareCommit' } },
        { event: 'TransactionStateChanged', where: { transactionalId: 'payments-app', state: 'CompleteCommit' } },
      ],
    },
    // The two offsets are the record and its transaction marker.
    { type: 'consumed', atMs: ABORTED_MS, ...credits0, client: 'committed', atLeast: 2, atMost: 2 },
    {
      type: 'traceCount',
      atMs: END_MS,
      event: 'RecordsConsumed',
      where: { client: 'committed', values: 'transfer-1' },
      atLeast: 1,
      atMost: 1,
    },
    {
      type: 'traceCount',
      atMs: OPEN_MS,
      event: 'TransactionAborted',
      where: { client: 'transfer' },
      atLeast: 1,
      atMost: 1,
    },
    {
      type: 'traceCount',
      atMs: END_MS,
      event: 'RecordsConsumed',
      where: { client: 'uncommitted', values: 'transfer-2' },
      atLeast: 1,
      atMost: 1,
    },
    {
      type: 'traceCount',
      atMs: END_MS,
      event: 'RecordsConsumed',
      where: { client: 'committed', values: 'transfer-2' },
      atMost: 0,
    },
    { type: 'consumed', atMs: OPEN_MS, ...credits0, client: 'committed', atLeast: 4, atMost: 4 },
    // The old producer is fenced and its open transfer is aborted.
    {
      type: 'traceCount',
      sinceMs: ZOMBIE_MS,
      atMs: END_MS,
      event: 'ProducerFailed',
      where: { client: 'transfer', severity: 'fatal', error: 'PRODUCER_FENCED' },
      atLeast: 1,
      atMost: 1,
    },
    {
      type: 'traceCount',
      atMs: END_MS,
      event: 'RecordsConsumed',
      where: { client: 'committed', values: 'transfer-3' },
      atMost: 0,
    },
    {
      type: 'traceCount',
      atMs: END_MS,
      event: 'RecordsConsumed',
      where: { client: 'committed', values: 'transfer-4' },
      atLeast: 1,
      atMost: 1,
    },
    { type: 'logsAgree', atMs: END_MS, ...debits0 },
    { type: 'logsAgree', atMs: END_MS, ...credits0 },
    { type: 'noAcknowledgedRecordLost', atMs: END_MS },
    { type: 'invariantsHold', atMs: END_MS },
  ],
  untilMs: END_MS,
};
