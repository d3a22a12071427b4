import { BOTH_CLIENTS, consumingRun, exercise, MANUAL_COMMITS, ORDERS, pollLoop, producingRun } from './exercise.ts';

/** Kafka's default, which outlasts the check's longest outage. Classroom timing would shorten it. */
const DELIVERY_TIMEOUT = { 'delivery.timeout.ms': '120000' };

export const exitEarly = exercise({
  id: 'code-exit-early',
  title: { en: 'The export that sends nothing', ko: '아무것도 보내지 않는 내보내기' },
  question: { en: 'Why do records vanish when my producer exits?', ko: '프로듀서가 종료하면 왜 레코드가 사라질까요?' },
  run: producingRun({ orders: ORDERS }),
  code: {
    symptom: {
      en: 'A nightly job exports the table orders to Kafka. It reports success, but orders are missing from the topic.',
      ko: '야간 작업이 orders 테이블을 카프카로 옮깁니다. 작업은 성공했다고 하는데 토픽에는 빠진 주문이 있습니다.',
    },
    goal: { en: 'Every order reaches the topic orders.', ko: '모든 주문이 orders 토픽에 도착해야 합니다.' },
    hints: [
      {
        en: 'Step through the job. Where is a record when send() returns?',
        ko: '한 줄씩 실행해 보세요. send()가 반환될 때 레코드는 어디에 있나요?',
      },
      {
        en: 'No fixed wait is long enough for every failure. Look for a call that waits for the responses.',
        ko: '정해진 시간만 기다려서는 모든 장애를 견딜 수 없습니다. 응답을 기다리는 호출을 찾아보세요.',
      },
    ],
    explanation: {
      en: 'send() only adds a record to a batch in memory. A daemon thread sends it later, and the JVM does not wait for that thread. flush(), close() and get() wait for the responses, but only get() reports a failure.',
      ko: 'send()는 메모리의 배치에 레코드를 넣기만 합니다. 전송은 나중에 데몬 스레드가 하는데, JVM은 이 스레드를 기다리지 않습니다. flush(), close(), get()은 응답을 기다리지만, 실패를 알려 주는 것은 get()뿐입니다.',
    },
    client: 'export-1',
    application: {
      program: ['newProducer', 'forStoredOrders', 'send', 'end'],
      topic: 'orders',
      producerConfigs: { 'linger.ms': '500', acks: 'all', ...DELIVERY_TIMEOUT },
    },
    statements: ['send', 'sendAndWait', 'sleep', 'flush', 'close'],
    configs: [
      { of: 'producer', name: 'linger.ms', values: ['0', '500', '5000'] },
      { of: 'producer', name: 'acks', values: ['0', 'all'] },
    ],
    guarantee: [{ topic: 'orders', orders: 'all', times: 'atLeastOnce' }],
    faults: ['lostResponse', 'leaderFailure'],
    solution: { program: ['newProducer', 'forStoredOrders', 'send', 'end', 'close'], configs: {} },
  },
  remember: {
    en: 'Close a producer before the program ends, because send() returns before the record is sent.',
    ko: 'send()는 레코드를 보내기 전에 반환되므로, 프로그램이 끝나기 전에 프로듀서를 닫으세요.',
  },
  documentation: ['KafkaProducer: send, flush, close', 'linger.ms'],
});

export const ignoredError = exercise({
  id: 'code-ignored-error',
  title: { en: 'The shipment that was never requested', ko: '요청되지 않은 배송' },
  question: { en: 'How do I find out that send() has failed?', ko: 'send()가 실패한 것을 어떻게 알 수 있을까요?' },
  run: consumingRun(['shipments']),
  code: {
    symptom: {
      en: 'This service forwards each order to the topic shipments. After a broker failed, some orders were never shipped, and the service logged no exception.',
      ko: '이 서비스는 주문을 shipments 토픽으로 전달합니다. 브로커 장애 뒤에 일부 주문이 배송되지 않았는데, 서비스에는 예외가 하나도 없었습니다.',
    },
    goal: {
      en: 'Every order reaches the topic shipments at least once, even if a send times out, and the lag returns to 0.',
      ko: '전송이 타임아웃되더라도 모든 주문이 shipments 토픽에 한 번 이상 도착하고, 컨슈머 랙(lag)이 0으로 돌아와야 합니다.',
    },
    hints: [
      {
        en: 'Check the code and play the failure. Who learns that the send has failed?',
        ko: '코드를 검사하고 실패한 경우를 재생해 보세요. 전송 실패를 누가 알게 되나요?',
      },
      {
        en: 'The offset must not be committed after a failed send. A program that ends with an exception is restarted.',
        ko: '전송이 실패하면 오프셋을 커밋해서는 안 됩니다. 예외로 끝난 프로그램은 다시 시작됩니다.',
      },
    ],
    explanation: {
      en: 'A failed send is reported only to its Future and its callback. flush() waits for it, but throws nothing. get() throws, so the commit is skipped and the order is read again.',
      ko: '전송 실패는 Future와 콜백으로만 전달됩니다. flush()는 끝날 때까지 기다리지만 예외를 던지지 않습니다. get()은 예외를 던지므로 커밋을 건너뛰고 주문을 다시 읽게 됩니다.',
    },
    client: 'shipping-1',
    application: {
      program: [...BOTH_CLIENTS, ...pollLoop({ perOrder: ['send'], after: ['flush', 'commitSync'] })],
      topic: 'orders',
      outputTopic: 'shipments',
      group: 'shipping',
      consumerConfigs: MANUAL_COMMITS,
      producerConfigs: { acks: 'all', 'linger.ms': '0', 'request.timeout.ms': '3000', 'delivery.timeout.ms': '4000' },
    },
    statements: ['send', 'sendWithCallback', 'sendAndWait', 'flush', 'catchException', 'logException', 'commitSync'],
    configs: [{ of: 'producer', name: 'acks', values: ['0', 'all'] }],
    guarantee: [{ topic: 'shipments', orders: 'all', times: 'atLeastOnce' }],
    endsWithoutLag: true,
    faults: ['crash', 'lostResponse', 'leaderFailure'],
    solution: {
      program: [...BOTH_CLIENTS, ...pollLoop({ perOrder: ['sendAndWait'], after: ['commitSync'] })],
      configs: {},
    },
  },
  remember: {
    en: 'Look at the result of every send before you commit its input.',
    ko: '입력을 커밋하기 전에 모든 전송의 결과를 확인하세요.',
  },
  documentation: ['KafkaProducer: send, flush', 'delivery.timeout.ms'],
});

const PACED_EXPORT = ['newProducer', 'forStoredOrders', 'checkFraud', 'send', 'end', 'close'] as const;

export const reordering = exercise({
  id: 'code-reordering',
  title: { en: 'The orders that changed places', ko: '순서가 뒤바뀐 주문' },
  question: { en: 'Why do retries change the order of my records?', ko: '재시도하면 왜 레코드 순서가 바뀔까요?' },
  run: producingRun({ orders: ORDERS }),
  code: {
    symptom: {
      en: 'A job sends the orders one after the other to one partition. After a broker failed, the warehouse received them in another order.',
      ko: '작업이 주문을 차례대로 파티션 하나에 보냅니다. 브로커 장애 뒤에 창고에는 주문이 다른 순서로 도착했습니다.',
    },
    goal: {
      en: 'The topic orders has every order exactly once, in the order of the table.',
      ko: 'orders 토픽에 모든 주문이 테이블의 순서대로 정확히 한 번씩 있어야 합니다.',
    },
    hints: [
      {
        en: 'Several requests are in flight when the connection breaks. Which of them has the broker already stored?',
        ko: '연결이 끊길 때 요청 여러 개가 전송 중입니다. 그중 브로커가 이미 저장한 것은 무엇일까요?',
      },
      {
        en: 'The producer cannot know that. Only the broker can recognize a retry, if each batch has a sequence number.',
        ko: '프로듀서는 알 수 없습니다. 배치마다 시퀀스 번호가 있어야 브로커가 재시도를 알아볼 수 있습니다.',
      },
    ],
    explanation: {
      en: 'Without idempotence, a retried batch is stored wherever it arrives, even a second time. One request in flight keeps the order but not the count. With sequence numbers, the broker ensures both.',
      ko: '멱등성이 없으면 재시도한 배치는 도착한 자리에 그대로, 두 번째라도 저장됩니다. 전송 중인 요청을 하나로 줄이면 순서는 지키지만 중복은 남습니다. 시퀀스 번호가 있으면 브로커가 둘 다 보장합니다.',
    },
    client: 'export-1',
    application: {
      program: PACED_EXPORT,
      topic: 'orders',
      workMs: 600,
      producerConfigs: {
        acks: 'all',
        'linger.ms': '0',
        'enable.idempotence': 'false',
        retries: '2147483647',
        'max.in.flight.requests.per.connection': '5',
        ...DELIVERY_TIMEOUT,
      },
    },
    statements: ['send', 'sendAndWait', 'flush'],
    configs: [
      { of: 'producer', name: 'retries', values: ['0', '2147483647'] },
      { of: 'producer', name: 'max.in.flight.requests.per.connection', values: ['1', '5'] },
      { of: 'producer', name: 'enable.idempotence', values: ['false', 'true'] },
    ],
    guarantee: [{ topic: 'orders', orders: 'all', times: 'exactlyOnce', inOrder: true }],
    faults: ['lostResponse', 'leaderFailure'],
    solution: { program: PACED_EXPORT, configs: { 'enable.idempotence': 'true' } },
  },
  remember: {
    en: 'Leave enable.idempotence on. It keeps retries from repeating or reordering records within a partition.',
    ko: 'enable.idempotence를 켜 두세요. 재시도 때문에 파티션 안에서 레코드가 중복되거나 순서가 바뀌는 것을 막아 줍니다.',
  },
  documentation: ['enable.idempotence', 'max.in.flight.requests.per.connection', 'retries'],
});
