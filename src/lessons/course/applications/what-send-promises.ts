import type { Command } from '../../../engine/world/command.ts';
import { manualProducer } from '../../../scenario/format/building-blocks.ts';
import { isDown } from '../../format/conditions.ts';
import { EMPTY_PARTS } from '../../format/lesson-json.ts';
import type { Lesson } from '../../format/lesson.ts';
import { ordersCluster } from '../clusters/orders.ts';

const WAITS_LONGER = 'setting("producer-1", "delivery.timeout.ms") >= 60000';
const IS_WAITING = `${isDown('b2')} && waiting("producer-1") > 0`;

const send = (value: string): Command => ({
  type: 'produce',
  client: 'producer-1',
  topic: 'orders',
  partition: null,
  key: 'seoul',
  value,
});

export const whatSendPromises: Lesson = {
  format: 1,
  ...EMPTY_PARTS,
  id: 'what-send-promises',
  title: { en: 'What send() promises', ko: 'send()가 약속하는 것' },
  question: { en: 'Is my record safe once send() returns?', ko: 'send()가 반환되면 레코드는 안전할까요?' },
  run: {
    seed: 81,
    // Broker 1 keeps serving metadata, without which send() would block.
    cluster: ordersCluster(1, manualProducer('orders', { 'delivery.timeout.ms': '10000' }), [], {
      brokers: [{ brokerId: 1 }, { brokerId: 2 }],
      topics: [{ topic: 'orders', partitionCount: 1, replicationFactor: 1, assignment: { 0: [2] } }],
    }),
    commands: [{ at: { when: 'isAvailable("orders-0")', afterMs: 4000 }, command: send('order #1035') }],
    open: { event: 'RecordsAcknowledged', afterMs: 1000 },
  },
  reveals: ['producers'],
  showsCode: ['producer-1'],
  script: [
    {
      kind: 'caption',
      at: {},
      pauses: true,
      text: {
        en: 'Checkout shows “Order placed” as soon as send() returns. Is that safe? The only replica of orders is on broker 2, which is about to fail.',
        ko: '주문 서비스는 send()가 반환되자마자 ‘주문 완료’를 띄웁니다. 그래도 괜찮을까요? orders의 하나뿐인 복제본이 있는 브로커 2에 곧 장애가 납니다.',
      },
      target: 'orders-0@b2',
    },
    { kind: 'action', at: { afterMs: 500 }, commands: [{ type: 'killProcess', machine: 'b2' }] },
    { kind: 'action', at: { afterMs: 1500 }, commands: [send('order #1036')] },
    {
      kind: 'question',
      at: { when: IS_WAITING, afterMs: 500 },
      text: {
        en: 'A customer has just ordered, and send() returned without an error. What happens to the order if broker 2 stays down?',
        ko: '방금 고객이 주문했고 send()는 오류 없이 반환됐습니다. 브로커 2가 계속 다운되어 있으면 이 주문은 어떻게 될까요?',
      },
      answers: [
        { en: 'Broker 1 stores it for now', ko: '브로커 1이 대신 저장한다' },
        { en: 'The producer drops it after a while', ko: '프로듀서가 얼마 뒤에 포기한다' },
        { en: 'The producer holds it until broker 2 is back', ko: '브로커가 복구될 때까지 보관된다' },
      ],
      correct: 1,
      target: 'batches:producer-1',
      look: { stage: 'producer' },
    },
    {
      kind: 'caption',
      at: { when: IS_WAITING, afterMs: 500 },
      pauses: true,
      text: {
        en: 'send() only put the order into the producer’s memory, where a crash would lose it. A background thread keeps trying to deliver it for delivery.timeout.ms, here 10 seconds.',
        ko: 'send()는 주문을 프로듀서의 메모리에 넣었을 뿐이라, 지금 프로세스가 죽으면 주문도 사라집니다. 전송은 백그라운드 스레드가 delivery.timeout.ms 동안 시도하며, 여기서는 10초입니다.',
      },
      target: 'buffer:producer-1',
    },
    {
      kind: 'caption',
      at: { event: 'RecordsFailed', when: 'failed("producer-1") == 1 && waiting("producer-1") == 0' },
      pauses: true,
      text: {
        en: 'Time is up, and the producer has dropped the order. The TimeoutException goes to the callback that you gave send(), and to the Future that it returned. Code that checks neither never finds out.',
        ko: '시간이 다 되어 프로듀서가 주문을 버렸습니다. TimeoutException은 send()에 넘긴 콜백과 send()가 반환한 Future로 전달됩니다. 둘 다 확인하지 않는 코드는 실패를 알 수 없습니다.',
      },
      target: 'batches:producer-1',
    },
  ],
  task: {
    en: 'A broker can take a minute to restart. Prepare the producer for that. Then take an order while broker 2 is down, and get it stored.',
    ko: '브로커 재시작에는 1분이 걸리기도 합니다. 프로듀서가 이를 견디게 하세요. 그다음 브로커 2가 다운된 동안 주문을 받아 끝내 저장되게 하세요.',
    showsActions: true,
    goals: [
      {
        en: 'An order waits, with a timeout of at least a minute',
        ko: '타임아웃이 1분 이상인 상태에서 주문이 기다린다',
        when: `${WAITS_LONGER} && ${IS_WAITING}`,
      },
      {
        en: 'The order is acknowledged',
        ko: '그 주문이 ack를 받는다',
        when: 'since("RecordsAcknowledged") < since("ProcessStarting host=b2")',
      },
    ],
    inOrder: true,
    hints: [
      {
        en: 'One config limits the whole delivery, including all retries.',
        ko: '재시도까지 포함한 전체 전송 시간은 설정 하나가 제한합니다.',
      },
      {
        en: 'Press “Allow two minutes” and “Send an order”. Then press “Start broker 2”.',
        ko: '‘2분까지 기다리기’와 ‘주문 보내기’를 누른 뒤 ‘브로커 2 시작’을 누르세요.',
      },
    ],
  },
  solution: [
    {
      button: { en: 'Allow two minutes', ko: '2분까지 기다리기' },
      when: `!(${WAITS_LONGER})`,
      command: { type: 'alterProducer', client: 'producer-1', configs: { 'delivery.timeout.ms': '120000' } },
    },
    {
      button: { en: 'Send an order', ko: '주문 보내기' },
      when: `${WAITS_LONGER} && waiting("producer-1") == 0`,
      afterMs: 3000,
      command: send('order #1037'),
    },
    {
      // Producer draws only the leaders, so this broker has no card there.
      button: { en: 'Start broker 2', ko: '브로커 2 시작' },
      when: IS_WAITING,
      afterMs: 10_000,
      command: { type: 'start', machine: 'b2' },
    },
  ],
  remember: {
    en: 'send() promises only to try. You know that a record is stored when its callback or Future reports success.',
    ko: 'send()는 시도하겠다고 약속할 뿐입니다. 콜백이나 Future가 성공을 알려야 레코드가 저장됐음을 알 수 있습니다.',
  },
  production: {
    en: 'Check every result, and close the producer before the process exits. Treat a timeout as an unknown outcome, because perhaps only the acknowledgment was lost. Allow for send() itself blocking for up to max.block.ms when it lacks metadata or memory.',
    ko: '결과를 빠짐없이 확인하고, 프로세스를 끝내기 전에 프로듀서를 닫으세요. ack만 유실됐을 수도 있으니 타임아웃은 결과를 모르는 것으로 다루세요. 메타데이터나 메모리가 없으면 send() 자체도 max.block.ms까지 블로킹된다는 점에 대비하세요.',
    configs: [
      { of: 'producer', name: 'delivery.timeout.ms', default: '120000' },
      { of: 'producer', name: 'max.block.ms', default: '60000' },
    ],
    logs: ['has passed since batch creation'],
    link: '41/configuration/producer-configs/#producerconfigs_delivery.timeout.ms',
  },
  simplified: {
    en: 'With more replicas, another broker would become the leader within seconds, and a retry would succeed.',
    ko: '복제본이 더 있었다면 몇 초 안에 다른 브로커가 리더가 되어 재시도가 성공했을 것입니다.',
  },
  documentation: ['KafkaProducer.send', 'delivery.timeout.ms', 'max.block.ms'],
};
