import type { Lesson } from '../../format/lesson.ts';
import { isDown } from '../../format/conditions.ts';
import { cityOrders } from '../../format/city-orders.ts';
import { APPLICATION_LESSON, member, ordersCluster } from '../clusters/orders.ts';
import type { ProcessorSpec } from '../../../engine/client/processor/processor-state.ts';

const PROCESSOR: ProcessorSpec = {
  topic: 'orders',
  outputTopic: 'invoices',
  group: 'billing',
  valueLabel: 'invoice',
  consumerConfigs: { 'session.timeout.ms': '6000', 'heartbeat.interval.ms': '1500' },
  producerConfigs: { 'transactional.id': 'billing', 'transaction.timeout.ms': '900000' },
};
const DELIVERED = 'received("consumer-1")';
const IS_ONCE = `has(${DELIVERED}, "invoice #1035") && duplicates(${DELIVERED}) == 0`;
const HAS_TAKEN_OVER = `count("TransactionCommitted client=processor-2") > 0 && size(${DELIVERED}) > 0`;
const IS_FENCED = 'step("processor-1") == "fenced"';
const IS_PAUSED = 'process("processor-1") == "paused"';

export const exactlyOnce: Lesson = {
  ...APPLICATION_LESSON,
  id: 'exactly-once',
  title: { en: 'A frozen instance wakes up', ko: '멈췄던 인스턴스가 깨어날 때' },
  question: {
    en: 'What if an instance that was replaced wakes up?',
    ko: '이미 교체된 인스턴스가 깨어나면 어떻게 될까요?',
  },
  run: {
    seed: 57,
    cluster: ordersCluster(
      1,
      cityOrders(1, { recordCount: 1 }),
      [member({ 'isolation.level': 'read_committed' }, { topic: 'invoices', group: 'ledger' })],
      {
        topics: ['orders', 'invoices'].map((topic) => ({ topic, partitionCount: 1, replicationFactor: 1 })),
        processors: [{ name: 'processor-1', config: PROCESSOR }],
      },
    ),
    commands: [
      {
        at: { event: 'ProcessorStepChanged step=committing' },
        command: { type: 'pauseProcess', machine: 'processor-1' },
      },
    ],
    open: { event: 'ProcessPaused', afterMs: 1000 },
  },
  showsCode: ['processor-1', 'consumer-1'],
  situation: [
    {
      en: 'Invoices have stopped coming, and Kubernetes is about to replace processor-1, which makes them from orders. It commits each invoice and its order’s offset in one transaction, under a fixed name, its transactional.id.',
      ko: '청구서 발행이 멈추자 Kubernetes가 주문으로 청구서를 만드는 processor-1을 교체하려 합니다. 이 인스턴스는 transactional.id라는 고정된 이름으로, 청구서와 주문의 오프셋을 한 트랜잭션에 커밋합니다.',
      holds: 'step("processor-1") == "committing"',
      at: 'processor-1',
    },
    {
      en: 'It wrote {value("invoices-0", 0)} and froze before committing, as in a long garbage collection. consumer-1 uses read_committed, so it is still waiting.',
      ko: '{value("invoices-0", 0)}(을)를 기록한 뒤 커밋 직전에 긴 GC에 걸린 것처럼 멈췄습니다. consumer-1은 read_committed라서 아직 기다립니다.',
      holds: `${IS_PAUSED} && lastStableOffset("invoices-0") == 0`,
      at: 'last-stable-offset:invoices-0',
    },
  ],
  prediction: {
    question: {
      en: 'A second instance with the same transactional.id takes over, and then the first wakes up. How often does consumer-1 get the invoice?',
      ko: 'transactional.id가 같은 두 번째 인스턴스가 일을 넘겨받은 뒤 첫 인스턴스가 깨어납니다. consumer-1은 청구서를 몇 번 받을까요?',
    },
    answers: [
      {
        en: 'Twice, because both instances commit it',
        ko: '두 인스턴스가 각각 커밋하므로 두 번 받는다',
        holds: `duplicates(${DELIVERED}) > 0`,
        reply: {
          en: 'Both wrote it, but only processor-2 could commit. Kafka had already aborted the transaction of processor-1.',
          ko: '둘 다 기록했지만 커밋은 processor-2만 할 수 있었습니다. processor-1의 트랜잭션은 카프카가 이미 중단했습니다.',
          holds: IS_ONCE,
          at: 'invoices-0',
        },
      },
      {
        en: 'Once, because one commit is rejected',
        ko: '한쪽 커밋이 거부되므로 한 번 받는다',
        holds: IS_ONCE,
        reply: {
          en: 'Correct. The invoice is in the log twice, but the first one is aborted.',
          ko: '맞습니다. 로그에는 청구서가 두 번 있지만 첫 번째는 중단된 것입니다.',
          holds: `${IS_ONCE} && duplicates(values("invoices-0")) == 1`,
          at: 'invoices-0',
        },
      },
      {
        en: 'Never, because the order was already read',
        ko: '주문을 이미 읽어 버렸으므로 받지 못한다',
        holds: `!has(${DELIVERED}, "invoice #1035")`,
        reply: {
          en: 'The order’s offset is committed only with its invoice. That had not happened, so processor-2 read the order again.',
          ko: '주문의 오프셋은 청구서와 함께만 커밋됩니다. 아직 커밋되지 않았으므로 processor-2가 주문을 다시 읽었습니다.',
          holds: HAS_TAKEN_OVER,
          at: 'orders-0',
        },
      },
    ],
  },
  task: {
    en: 'Get the invoice delivered while processor-1 is still frozen. Then find out what processor-1 can do when it wakes up.',
    ko: 'processor-1이 멈춰 있는 동안 청구서가 전달되게 하세요. 그다음 깨어난 processor-1이 무엇을 할 수 있는지 확인하세요.',
    showsActions: true,
    goals: [
      { en: 'processor-2 commits the invoice', ko: 'processor-2가 청구서를 커밋한다', when: HAS_TAKEN_OVER },
      { en: 'processor-1 wakes up and is fenced', ko: 'processor-1이 깨어나 펜싱된다', when: IS_FENCED },
    ],
    deadEnds: [
      {
        en: 'processor-1 finished its work before it was replaced. Leave it paused until processor-2 has taken over.',
        ko: 'processor-1이 교체되기 전에 작업을 끝냈습니다. processor-2가 넘겨받을 때까지 일시 정지 상태로 두세요.',
        when: 'count("TransactionCommitted client=processor-1") > 0',
      },
      {
        en: 'The frozen process is gone, so it cannot wake up. Resume it instead of ending it.',
        ko: '멈춰 있던 프로세스가 종료되어 깨어날 수 없습니다. 종료하지 말고 재개하세요.',
        when: isDown('processor-1'),
      },
    ],
    hints: [
      {
        en: 'From outside, a frozen process looks like a dead one, so an orchestrator would replace it.',
        ko: '밖에서 보면 멈춘 프로세스와 죽은 프로세스가 똑같아서 오케스트레이터는 새 인스턴스를 띄웁니다.',
      },
      {
        en: 'Press “Add processor-2”. After the first goal, press “Resume processor-1”.',
        ko: '‘processor-2 추가’를 누르세요. 첫 목표가 달성되면 ‘processor-1 재개’를 누르세요.',
      },
    ],
  },
  solution: [
    {
      button: { en: 'Add processor-2', ko: 'processor-2 추가' },
      when: 'count("ProcessStarting host=processor-2") == 0',
      command: { type: 'addProcessor', name: 'processor-2', config: PROCESSOR },
    },
    {
      button: { en: 'Resume processor-1', ko: 'processor-1 재개' },
      when: `${IS_PAUSED} && ${HAS_TAKEN_OVER}`,
      command: { type: 'resumeProcess', machine: 'processor-1' },
    },
  ],
  explanation: [
    {
      en: 'When processor-2 called initTransactions(), Kafka aborted the open transaction. It also raised the producer epoch, a number that tells the newest user of a transactional.id from older ones.',
      ko: 'processor-2가 initTransactions()를 호출하자 카프카는 열려 있던 트랜잭션을 중단했습니다. 같은 transactional.id를 쓰는 인스턴스 중 최신 것을 가리는 번호인 프로듀서 에포크도 올렸습니다.',
      holds: 'count("TransactionStateChanged state=CompleteAbort") > 0',
      at: 'producer-epoch:processor-2',
      replay: {
        until: 'firstAt("TransactionStateChanged state=CompleteAbort")',
        shows: `${IS_PAUSED} && lastStableOffset("invoices-0") == 2`,
      },
    },
    {
      en: 'processor-1 woke up as a zombie, unaware that it had been replaced. Kafka rejected its old epoch, which is called fencing.',
      ko: 'processor-1은 교체된 줄 모르는 좀비로 깨어났습니다. 카프카는 예전 에포크의 요청을 거부했는데, 이것을 펜싱이라고 합니다.',
      holds: IS_FENCED,
      at: 'producer-epoch:processor-1',
      replay: { until: 'firstAt("ProcessorStepChanged client=processor-1 step=fenced")', shows: IS_FENCED },
    },
    {
      en: 'The invoice counts once, also in the group’s totals. This is called exactly-once processing. But the code ran twice, and the guarantee covers only its result in Kafka. An email or a database write would have happened twice.',
      ko: '유효한 청구서는 하나뿐이고 그룹의 집계에도 한 번만 잡힙니다. 이를 정확히 한 번(exactly-once) 처리라고 합니다. 하지만 코드는 두 번 실행됐고 보장되는 것은 카프카 안의 결과뿐입니다. 이메일 발송이나 데이터베이스 쓰기였다면 두 번 일어났을 것입니다.',
      holds: 'duplicates(values("invoices-0")) == 1',
      at: 'invoices-0',
    },
  ],
  remember: {
    en: 'For exactly-once, commit the output and the input offsets in one transaction, and read the output with read_committed.',
    ko: '정확히 한 번 처리하려면 출력과 입력 오프셋을 한 트랜잭션으로 커밋하고, 출력은 read_committed로 읽으세요.',
  },
  production: {
    en: 'Give each running instance its own transactional.id, and let its replacement reuse it. Commit offsets through the producer, with the consumer’s automatic commits off. After a ProducerFencedException, close the producer instead of retrying.',
    ko: '실행 중인 인스턴스마다 transactional.id를 따로 주고, 교체된 인스턴스는 그 값을 물려받게 하세요. 컨슈머의 자동 커밋은 끄고 오프셋은 프로듀서로 커밋하세요. ProducerFencedException이 나면 재시도하지 말고 프로듀서를 닫으세요.',
    configs: [
      { of: 'producer', name: 'transactional.id', value: 'billing-0' },
      { of: 'consumer', name: 'enable.auto.commit', value: 'false', default: 'true' },
      { of: 'consumer', name: 'isolation.level', value: 'read_committed', default: 'read_uncommitted' },
    ],
    link: '41/design/design/#using-transactions',
  },
  simplified: {
    en: 'The transaction timeout is 15 minutes instead of one. Instances with different transactional ids are fenced through their consumer group instead (KIP-447).',
    ko: '트랜잭션 타임아웃은 1분이 아니라 15분입니다. transactional.id가 서로 다른 인스턴스는 컨슈머 그룹을 통해 펜싱됩니다(KIP-447).',
  },
  documentation: [
    'Design: Message Delivery Semantics',
    'KafkaProducer.sendOffsetsToTransaction',
    'transactional.id',
    'KIP-447',
  ],
};
