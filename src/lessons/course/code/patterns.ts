import { BOTH_CLIENTS, consumingRun, exercise, MANUAL_COMMITS, ORDERS, pollLoop, producingRun } from './exercise.ts';

export const deadLetter = exercise({
  id: 'code-dead-letter',
  title: { en: 'The order that stops all others', ko: '다른 주문을 모두 막는 주문' },
  question: { en: 'What do I do with a record that always fails?', ko: '항상 실패하는 레코드는 어떻게 해야 할까요?' },
  run: consumingRun(['orders.dlq'], ORDERS.with(1, 'order #1036 (no address)')),
  code: {
    symptom: {
      en: 'Since one order arrived without an address, the billing service keeps restarting, and no later order is billed.',
      ko: '주소 없는 주문 하나가 들어온 뒤로 청구 서비스가 계속 재시작하고, 그 뒤의 주문은 하나도 청구되지 않습니다.',
    },
    goal: {
      en: 'Each valid order has exactly one bill. Each invalid one has none, and reaches the topic orders.dlq. The lag returns to 0.',
      ko: '올바른 주문은 정확히 한 번 청구되어야 합니다. 잘못된 주문은 청구하지 않고 orders.dlq 토픽으로 보내야 합니다. 컨슈머 랙(lag)은 0으로 돌아와야 합니다.',
    },
    hints: [
      {
        en: 'Reading this order again can never help. Catch the exception.',
        ko: '이 주문은 다시 읽어도 소용없습니다. 예외를 잡으세요.',
      },
      {
        en: 'Once the offset is committed, the dead letter is all that is left. Make sure that it is stored first.',
        ko: '오프셋을 커밋하고 나면 남는 것은 데드 레터뿐입니다. 그 전에 저장됐는지 확인하세요.',
      },
    ],
    explanation: {
      en: 'Kafka has one offset for each partition, so a record that always fails blocks all later ones. A dead-letter topic sets it aside. Its send must succeed before the commit, like any other work.',
      ko: '카프카의 오프셋은 파티션마다 하나이므로, 항상 실패하는 레코드는 뒤의 레코드를 모두 막습니다. 데드 레터 토픽은 이 레코드를 따로 치워 둡니다. 다른 작업과 마찬가지로 이 전송도 커밋 전에 성공해야 합니다.',
    },
    client: 'consumer-1',
    application: {
      program: [...BOTH_CLIENTS, ...pollLoop({ perOrder: ['validate', 'insertBillIfAbsent'], after: ['commitSync'] })],
      topic: 'orders',
      consumerConfigs: MANUAL_COMMITS,
    },
    statements: [
      'catchInvalidOrder',
      'validate',
      'insertBillIfAbsent',
      'sendDeadLetter',
      'sendDeadLetterAndWait',
      'logException',
      'seekToRecord',
      'continue',
      'break',
    ],
    configs: [],
    guarantee: [
      { table: 'bills', orders: 'valid', times: 'exactlyOnce' },
      { topic: 'orders.dlq', orders: 'invalid', times: 'atLeastOnce' },
    ],
    endsWithoutLag: true,
    faults: ['crash', 'lostResponse', 'leaderFailure'],
    solution: {
      program: [
        ...BOTH_CLIENTS,
        ...pollLoop({
          perOrder: ['try', 'validate', 'insertBillIfAbsent', 'catchInvalidOrder', 'sendDeadLetterAndWait', 'end'],
          after: ['commitSync'],
        }),
      ],
      configs: {},
    },
  },
  remember: {
    en: 'Move a record that can never succeed to a dead-letter topic, and commit only once it is there.',
    ko: '절대 성공할 수 없는 레코드는 데드 레터 토픽으로 옮기고, 옮겨진 뒤에만 커밋하세요.',
  },
  documentation: ['KafkaConsumer: Manual Offset Control', 'KafkaProducer: send'],
});

export const readProcessWrite = exercise({
  id: 'code-read-process-write',
  title: { en: 'One invoice for each order', ko: '주문마다 인보이스 하나' },
  question: {
    en: 'How do I get exactly once from one topic to another?',
    ko: '토픽에서 토픽으로 정확히 한 번 옮기려면 어떻게 할까요?',
  },
  run: consumingRun(['invoices']),
  code: {
    symptom: {
      en: 'This service writes an invoice for each order. After a crash, accounting found some invoices twice, although it reads with read_committed.',
      ko: '이 서비스는 주문마다 인보이스를 씁니다. 서비스가 비정상 종료된 뒤 회계팀이 read_committed로 읽는데도 같은 인보이스를 두 번 받았습니다.',
    },
    goal: {
      en: 'A read_committed consumer of the topic invoices gets each order exactly once, and the service’s lag returns to 0.',
      ko: 'invoices 토픽을 read_committed로 읽는 컨슈머가 각 주문을 정확히 한 번 받고, 서비스의 컨슈머 랙(lag)이 0으로 돌아와야 합니다.',
    },
    hints: [
      {
        en: 'The invoices and the offset are two writes to Kafka. They must succeed or fail together.',
        ko: '인보이스와 오프셋은 카프카에 대한 두 번의 쓰기입니다. 둘은 함께 성공하거나 함께 실패해야 합니다.',
      },
      {
        en: 'A transaction needs a transactional.id and initTransactions(). The consumer’s own commit is never part of it.',
        ko: '트랜잭션에는 transactional.id와 initTransactions()가 필요합니다. 컨슈머가 직접 하는 커밋은 트랜잭션에 포함되지 않습니다.',
      },
    ],
    explanation: {
      en: 'sendOffsetsToTransaction() puts the offset into the transaction of the invoices, so both count or neither does. It also names the group’s generation, so an instance that has been replaced cannot commit.',
      ko: 'sendOffsetsToTransaction()은 오프셋을 인보이스와 같은 트랜잭션에 넣으므로 둘 다 반영되거나 둘 다 취소됩니다. 그룹의 제너레이션도 함께 보내므로 이미 교체된 인스턴스는 커밋할 수 없습니다.',
    },
    client: 'invoicer-1',
    application: {
      program: [
        ...BOTH_CLIENTS,
        ...pollLoop({ before: ['skipIfEmpty'], perOrder: ['send'], after: ['flush', 'commitSync'] }),
      ],
      topic: 'orders',
      outputTopic: 'invoices',
      group: 'invoicing',
      consumerConfigs: { ...MANUAL_COMMITS, 'isolation.level': 'read_committed' },
      producerConfigs: { 'linger.ms': '0' },
    },
    statements: [
      'initTransactions',
      'beginTransaction',
      'sendOffsets',
      'commitTransaction',
      'abortTransaction',
      'flush',
      'commitSync',
    ],
    configs: [
      { of: 'producer', name: 'transactional.id', values: ['', '{instance}'] },
      { of: 'consumer', name: 'max.poll.records', values: ['1', '3', '500'] },
    ],
    guarantee: [{ topic: 'invoices', orders: 'all', times: 'exactlyOnce' }],
    endsWithoutLag: true,
    faults: ['crash', 'pause', 'lostResponse', 'leaderFailure'],
    solution: {
      program: [
        ...BOTH_CLIENTS,
        'initTransactions',
        ...pollLoop({
          before: ['skipIfEmpty', 'beginTransaction'],
          perOrder: ['send'],
          after: ['sendOffsets', 'commitTransaction'],
        }),
      ],
      configs: { 'transactional.id': '{instance}' },
    },
  },
  remember: {
    en: 'Within Kafka, exactly once means that the output and the input’s offsets are in one transaction.',
    ko: '카프카 안에서 정확히 한 번이란 출력과 입력 오프셋을 한 트랜잭션에 넣는 것입니다.',
  },
  documentation: ['KafkaProducer: sendOffsetsToTransaction', 'transactional.id', 'KIP-447'],
});

export const outbox = exercise({
  id: 'code-outbox',
  title: { en: 'The database and the topic disagree', ko: '데이터베이스와 토픽이 어긋날 때' },
  question: {
    en: 'How do I write to a database and to Kafka together?',
    ko: '데이터베이스와 카프카에 함께 쓰려면 어떻게 할까요?',
  },
  run: producingRun({ newOrders: ORDERS.slice(0, 3) }),
  code: {
    symptom: {
      en: 'The shop stores each order and announces it in Kafka. After a crash, a customer had paid for an order of which the warehouse never heard.',
      ko: '쇼핑몰은 주문을 저장하고 카프카에 알립니다. 서비스가 비정상 종료된 뒤, 고객은 결제했는데 창고는 모르는 주문이 생겼습니다.',
    },
    goal: {
      en: 'An order is in the topic orders if and only if it is in the table orders. A crash may fail one customer’s request.',
      ko: 'orders 토픽에 있는 주문과 orders 테이블에 있는 주문이 같아야 합니다. 비정상 종료되는 순간 고객 한 명의 요청이 실패하는 것은 괜찮습니다.',
    },
    hints: [
      {
        en: 'No transaction spans the database and Kafka, in whichever order you write. One can span two tables.',
        ko: '어느 쪽을 먼저 쓰든 데이터베이스와 카프카를 묶는 트랜잭션은 없습니다. 테이블 두 개는 묶을 수 있습니다.',
      },
      {
        en: 'Store the intent to send together with the order. Send from that table in a second loop, until it succeeds.',
        ko: '보내야 한다는 사실을 주문과 함께 저장하세요. 그리고 두 번째 반복문에서 그 테이블을 읽어 성공할 때까지 보내세요.',
      },
    ],
    explanation: {
      en: 'One database transaction stores the order and its outbox row. The row is deleted only after Kafka has the record, so a crash can repeat a record but not lose it. Consumers must tolerate that.',
      ko: '데이터베이스 트랜잭션 하나로 주문과 아웃박스 행을 함께 저장합니다. 행은 카프카가 레코드를 받은 뒤에만 지우므로, 비정상 종료되면 레코드가 중복될 수는 있어도 유실되지는 않습니다. 컨슈머는 중복을 견뎌야 합니다.',
    },
    client: 'shop-1',
    application: {
      program: ['newProducer', 'whileTrue', 'forNewOrders', 'insertOrder', 'sendAndWait', 'end', 'sleep', 'end'],
      topic: 'orders',
      producerConfigs: { 'linger.ms': '0' },
    },
    statements: [
      'insertOrder',
      'send',
      'sendAndWait',
      'dbBegin',
      'dbCommit',
      'dbRollback',
      'insertOutbox',
      'forOutbox',
      'deleteOutbox',
    ],
    configs: [],
    guarantee: [
      { table: 'orders', orders: 'all', times: 'exactlyOnce' },
      { topic: 'orders', orders: 'stored', times: 'atLeastOnce' },
    ],
    faults: ['crash', 'lostResponse', 'leaderFailure'],
    solution: {
      program: [
        'newProducer',
        'whileTrue',
        ...(['forNewOrders', 'dbBegin', 'insertOrder', 'insertOutbox', 'dbCommit', 'end'] as const),
        ...(['forOutbox', 'sendAndWait', 'deleteOutbox', 'end'] as const),
        'sleep',
        'end',
      ],
      configs: {},
    },
  },
  remember: {
    en: 'Write the event to an outbox table in the same database transaction, and send it from there.',
    ko: '이벤트를 같은 데이터베이스 트랜잭션으로 아웃박스 테이블에 쓰고, 거기서 보내세요.',
  },
  documentation: ['Design: Message Delivery Semantics'],
});
