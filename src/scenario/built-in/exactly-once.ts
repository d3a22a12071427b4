import type { Claim } from '../../engine/world/claim.ts';
import type { ConsumerSpec } from '../../engine/world/command-fields.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import { CITY_KEYS, orderProducer, ordersTopic, threeBrokers } from '../format/building-blocks.ts';
import { after, type Cued } from '../format/cue.ts';
import { builtIn } from './built-in.ts';
import { story } from './story.ts';

const machine = 'processor-1';
const invoices = (...numbers: readonly number[]): string[] => numbers.map((number) => `invoice #${number}`);

function reader(group: string, isolation: string): ConsumerSpec {
  return { topic: 'invoices', group, configs: { 'auto.offset.reset': 'earliest', 'isolation.level': isolation } };
}

function reads(client: string, values: string, count: number): Cued<Claim> {
  return {
    type: 'traceCount',
    at: 'end',
    event: 'RecordsConsumed',
    where: { client, values },
    atLeast: count,
    atMost: count,
  };
}

/** Shows a transactional processor that is killed between writing its output and committing it. */
export const exactlyOnce: Scenario = builtIn(() => ({
  format: 1,
  name: 'exactly-once',
  title: { en: 'Exactly-once processing', ko: '정확히 한 번 처리' },
  seed: 1,
  cluster: threeBrokers({
    topics: [ordersTopic(1), { ...ordersTopic(1), topic: 'invoices', assignment: { 0: [2, 3, 1] } }],
    producers: [{ name: 'producer-1', config: { ...orderProducer(1), ...CITY_KEYS, valueBytes: 0, recordCount: 8 } }],
    consumers: [
      { name: 'ledger-1', config: reader('ledger', 'read_committed') },
      { name: 'audit-1', config: reader('audit', 'read_uncommitted') },
    ],
    processors: [
      {
        name: machine,
        config: {
          topic: 'orders',
          outputTopic: 'invoices',
          group: 'billing',
          valueLabel: 'invoice',
          commitDelayMs: 4000,
          consumerConfigs: { 'max.poll.records': '2' },
          producerConfigs: { 'transactional.id': 'billing' },
        },
      },
    ],
  }),
  cues: {
    assigned: { event: `PartitionsAssigned client=${machine}` },
    committed: { event: 'TransactionCommitted' },
    kill: { after: 'committed', event: 'ProcessorStepChanged step=committing', afterMs: 3000 },
    repeated: { after: 'kill', event: 'TransactionCommitted' },
    third: { after: 'repeated', event: 'ProcessorStepChanged step=writing' },
    last: { after: 'third', event: 'ProcessorStepChanged step=processing' },
    end: { after: 'last', event: 'ProcessorStepChanged step=committing', afterMs: 15_000 },
  },
  open: 'assigned',
  commands: [
    { at: 'kill', command: { type: 'killProcess', machine } },
    { at: after('kill', 5000), command: { type: 'start', machine } },
  ],
  ...story({
    summary: {
      en: 'A processor is killed during a transaction, and each invoice is still committed once.',
      ko: '트랜잭션 도중에 프로세서가 강제 종료되어도 각 청구서는 한 번만 커밋됩니다.',
    },
    captions: [
      {
        atMs: 0,
        text: {
          en: 'The processor turns orders into invoices. Each transaction commits two invoices and the input offset together, or neither.',
          ko: '프로세서는 주문을 청구서로 바꿉니다. 각 트랜잭션은 청구서 두 개와 입력 오프셋을 함께 커밋하거나, 아무것도 커밋하지 않습니다.',
        },
      },
      {
        at: { event: 'RecordsConsumed client=ledger-1' },
        text: {
          en: 'The first transaction is committed. Group “ledger” uses read_committed, so it gets the invoices only now. Group “audit” has already read them.',
          ko: '첫 트랜잭션이 커밋되었습니다. “ledger” 그룹은 read_committed이므로 이제야 청구서를 받습니다. “audit” 그룹은 이미 읽었습니다.',
        },
      },
      {
        at: { after: 'kill', event: 'ProcessKilled' },
        pauses: true,
        text: {
          en: 'The processor is killed after writing invoices #1037 and #1038. Their transaction stays open, so “ledger” waits at the last stable offset.',
          ko: '프로세서가 청구서 #1037, #1038을 기록한 뒤 강제 종료되었습니다. 트랜잭션이 열려 있으므로 “ledger”는 마지막 안정 오프셋(LSO)에서 기다립니다.',
        },
      },
      {
        at: { event: 'TransactionStateChanged state=PrepareAbort' },
        text: {
          en: 'The processor has restarted with the same transactional.id, which aborts the open transaction. It resumes at the committed input offset, with order #1037.',
          ko: '프로세서가 같은 transactional.id로 재시작하자 열려 있던 트랜잭션이 중단됩니다. 커밋된 입력 오프셋인 주문 #1037부터 다시 읽습니다.',
        },
      },
      {
        at: { after: 'repeated', event: 'RecordsConsumed client=ledger-1' },
        text: {
          en: 'Invoices #1037 and #1038 are in the log twice. “ledger” left out the aborted ones and read each once. “audit” uses read_uncommitted, and read each twice.',
          ko: '청구서 #1037, #1038은 로그에 두 번 있습니다. “ledger”는 중단된 레코드를 빼고 한 번씩 읽었습니다. read_uncommitted인 “audit”은 두 번씩 읽었습니다.',
        },
      },
    ],
  }),
  claims: [
    {
      type: 'logEquals',
      at: 'end',
      topic: 'invoices',
      partition: 0,
      records: invoices(1035, 1036, 1037, 1038, 1037, 1038, 1039, 1040, 1041, 1042),
    },
    ...invoices(1037, 1038).flatMap((value) => [reads('ledger-1', value, 1), reads('audit-1', value, 2)]),
    ...invoices(1035, 1036, 1039, 1040, 1041, 1042).map((value) => reads('ledger-1', value, 1)),
    // While the transaction is open, "ledger" stays after the first two invoices and their marker.
    {
      type: 'consumed',
      at: after('kill', 5000),
      topic: 'invoices',
      partition: 0,
      client: 'ledger-1',
      atLeast: 3,
      atMost: 3,
    },
    { type: 'invariantsHold', at: 'end' },
  ],
  until: 'end',
}));
