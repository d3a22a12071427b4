import type { Lesson } from '../../format/lesson.ts';
import { manualProducer } from '../../../scenario/format/building-blocks.ts';
import { APPLICATION_LESSON, member, ordersCluster } from '../clusters/orders.ts';
import type { Command } from '../../../engine/world/command.ts';

const IS_READY = 'transactionState("producer-1") == "READY"';
const IS_OPEN = 'transactionState("producer-1") == "IN_TRANSACTION"';
const HAS_WRITTEN = 'since("RecordsAcknowledged") < since("TransactionBegun")';
const IS_IN_LOG = 'offsetOf("orders-0", "order #1035") == 0';
const WAS_DELIVERED = 'has(received("consumer-1"), "order #1035")';

const BEGIN: Command = { type: 'beginTransaction', client: 'producer-1' };
const send = (key: string, value: string): Command => ({
  type: 'produce',
  client: 'producer-1',
  topic: 'orders',
  partition: null,
  key,
  value,
});

export const readCommitted: Lesson = {
  ...APPLICATION_LESSON,
  id: 'read-committed',
  title: { en: 'Transactions and read_committed', ko: '트랜잭션과 read_committed' },
  question: {
    en: 'Who sees the records of an aborted transaction?',
    ko: '중단된 트랜잭션의 레코드는 누구에게 보일까요?',
  },
  run: {
    seed: 56,
    cluster: ordersCluster(
      1,
      manualProducer('orders', { acks: 'all', 'transactional.id': 'checkout', 'transaction.timeout.ms': '900000' }),
      [member({ 'isolation.level': 'read_committed' }), member({}, { group: 'audit' })],
    ),
    commands: [
      { at: { when: IS_READY }, command: BEGIN },
      { at: { when: IS_OPEN }, command: send('seoul', 'order #1035') },
    ],
    open: { when: 'position("consumer-2", "orders-0") == 1 && position("consumer-1", "orders-0") == 0', afterMs: 1000 },
  },
  senses: ['transactionCoordinator'],
  showsCode: ['consumer-1', 'consumer-2', 'producer-1'],
  reveals: ['producers', 'consumers'],
  situation: [
    {
      en: 'Checkout has written {value("orders-0", 0)}, and now the customer’s card is declined. Luckily it used a transaction, which is still open. A producer commits a transaction to make all its records count, or aborts it to cancel them.',
      ko: '주문 서비스가 {value("orders-0", 0)}(을)를 쓴 직후 고객의 카드가 거절됐습니다. 다행히 아직 열려 있는 트랜잭션 안에서 썼습니다. 프로듀서가 트랜잭션을 커밋하면 그 레코드가 모두 유효해지고, 중단(abort)하면 모두 취소됩니다.',
      holds: IS_OPEN,
      at: 'record:orders-0#0',
    },
    {
      en: 'consumer-2 has already read it, because the Java client’s default isolation.level is read_uncommitted.',
      ko: 'consumer-2는 이 주문을 벌써 읽었습니다. 자바 클라이언트의 isolation.level 기본값이 read_uncommitted이기 때문입니다.',
      holds: 'position("consumer-2", "orders-0") == 1',
      at: 'consumer-2',
    },
    {
      en: 'consumer-1 uses read_committed. It waits at the last stable offset, where the oldest open transaction begins.',
      ko: 'consumer-1은 read_committed를 씁니다. 열려 있는 가장 오래된 트랜잭션의 시작점인 마지막 안정 오프셋에서 기다립니다.',
      holds: 'position("consumer-1", "orders-0") == lastStableOffset("orders-0")',
      at: 'last-stable-offset:orders-0',
    },
  ],
  prediction: {
    question: {
      en: 'The producer aborts the transaction. What happens to the order?',
      ko: '프로듀서가 트랜잭션을 중단(abort)합니다. 이 주문은 어떻게 될까요?',
    },
    answers: [
      {
        en: 'The broker removes it from the log',
        ko: '브로커가 그 주문을 로그에서 지운다',
        holds: '!has(values("orders-0"), "order #1035")',
        reply: {
          en: 'The order is still at offset 0. The broker only appended an ABORT marker after it.',
          ko: '주문은 오프셋 0에 그대로 있습니다. 브로커는 그 뒤에 ABORT 마커를 덧붙였을 뿐입니다.',
          holds: IS_IN_LOG,
          at: 'record:orders-0#1',
        },
      },
      {
        en: 'It stays stored, and consumer-1 leaves it out',
        ko: '로그에 남고 consumer-1은 빼고 읽는다',
        holds: `${IS_IN_LOG} && !${WAS_DELIVERED}`,
        reply: {
          en: 'Correct. The application of consumer-1 got only {received("consumer-1")}.',
          ko: '맞습니다. consumer-1의 애플리케이션은 {received("consumer-1")}만 받았습니다.',
          holds: `!${WAS_DELIVERED}`,
          at: 'consumer-1',
        },
      },
      {
        en: 'It stays stored, and consumer-1 gets it',
        ko: '로그에 남고 consumer-1도 받는다',
        holds: WAS_DELIVERED,
        reply: {
          en: 'A fetch response lists the aborted transactions. A read_committed consumer drops their records before poll() returns.',
          ko: 'Fetch 응답에는 중단된 트랜잭션의 목록이 들어 있습니다. read_committed 컨슈머는 poll()이 반환하기 전에 그 레코드를 버립니다.',
          holds: `!${WAS_DELIVERED}`,
          at: 'consumer-1',
        },
      },
    ],
  },
  task: {
    en: 'Cancel the declined order, and then get a new order through to consumer-1. Compare what the two consumers read.',
    ko: '카드가 거절된 주문을 취소한 뒤, 새 주문이 consumer-1에 전달되게 하세요. 두 컨슈머가 읽은 내용을 비교하세요.',
    showsActions: true,
    goals: [
      {
        en: 'The first transaction is aborted',
        ko: '첫 트랜잭션이 중단되었다',
        when: 'count("TransactionStateChanged state=CompleteAbort") > 0',
      },
      {
        en: 'consumer-1 reads a committed order',
        ko: 'consumer-1이 커밋된 주문을 읽는다',
        when: `size(received("consumer-1")) > 0 && !${WAS_DELIVERED} && quiet("RecordsConsumed") > 1`,
      },
    ],
    inOrder: true,
    deadEnds: [
      {
        en: 'The first transaction was committed, and that cannot be undone. Abort it instead.',
        ko: '첫 트랜잭션이 커밋되어 되돌릴 수 없습니다. 커밋하지 말고 중단하세요.',
        when: WAS_DELIVERED,
      },
    ],
    hints: [
      {
        en: 'A transactional producer can send only inside a transaction, and has one open at a time.',
        ko: '트랜잭션 프로듀서는 트랜잭션 안에서만 보낼 수 있고, 한 번에 하나만 열 수 있습니다.',
      },
      {
        en: 'Press “Abort”, “Begin”, “Send an order” and “Commit”, in that order.',
        ko: '‘중단’, ‘트랜잭션 시작’, ‘주문 보내기’, ‘커밋’을 차례로 누르세요.',
      },
    ],
  },
  solution: [
    {
      button: { en: 'Abort', ko: '중단' },
      when: `${IS_OPEN} && count("TransactionBegun") == 0`,
      command: { type: 'abortTransaction', client: 'producer-1' },
    },
    { button: { en: 'Begin', ko: '트랜잭션 시작' }, when: IS_READY, command: BEGIN },
    {
      button: { en: 'Send an order', ko: '주문 보내기' },
      when: `${IS_OPEN} && count("TransactionBegun") > 0`,
      command: send('cairo', 'order #{1036 + count("RecordsAcknowledged")}'),
    },
    {
      button: { en: 'Commit', ko: '커밋' },
      when: `${IS_OPEN} && ${HAS_WRITTEN}`,
      command: { type: 'commitTransaction', client: 'producer-1' },
    },
  ],
  explanation: [
    {
      en: 'The abort removed nothing. It appended an ABORT marker, an entry that records how the transaction ended. consumer-2 had already processed the order, and its application never hears of the abort.',
      ko: '중단해도 지워지는 것은 없습니다. 트랜잭션이 어떻게 끝났는지 적은 ABORT 마커가 덧붙었을 뿐입니다. consumer-2는 그 주문을 이미 처리했고, 그 애플리케이션은 중단된 사실을 끝내 모릅니다.',
      holds: 'logEndOffset("orders-0") > size(values("orders-0"))',
      at: 'record:orders-0#1',
      replay: {
        until: 'firstAt("TransactionStateChanged state=CompleteAbort")',
        shows: `${IS_IN_LOG} && lastStableOffset("orders-0") == 2`,
      },
    },
    {
      en: 'consumer-1 got the new order only once a COMMIT marker followed it. That wait is the cost of read_committed. An open transaction holds back all later records of its partition, even those of other producers.',
      ko: 'consumer-1은 COMMIT 마커가 붙은 뒤에야 새 주문을 받았습니다. 이 기다림이 read_committed의 대가입니다. 열린 트랜잭션이 있으면 그 파티션의 뒤쪽 레코드는 다른 프로듀서의 것까지 모두 기다립니다.',
      holds: 'count("TransactionStateChanged state=PrepareCommit") > 0',
      at: 'record:orders-0#{logEndOffset("orders-0") - 1}',
      replay: { until: 'latestAt("RecordsConsumed client=consumer-1")', shows: 'size(received("consumer-1")) > 0' },
    },
    {
      en: 'Commit now has three meanings. A record is committed when all in-sync replicas have it. A consumer commits an offset to save its place. A producer commits a transaction to make its records count, and read_committed refers to this one.',
      ko: '이제 커밋의 뜻이 세 가지가 됐습니다. 레코드는 ISR의 모든 복제본에 저장되면 커밋됩니다. 컨슈머는 읽은 위치를 남기려고 오프셋을 커밋합니다. 프로듀서는 레코드를 확정하려고 트랜잭션을 커밋하며, read_committed는 이 뜻입니다.',
      general: true,
      at: 'orders-0',
    },
  ],
  remember: {
    en: 'Transactions protect only the consumers that set isolation.level=read_committed.',
    ko: '트랜잭션은 isolation.level=read_committed로 설정한 컨슈머만 보호합니다.',
  },
  production: {
    en: 'Set read_committed on every consumer of a topic that is written in transactions. Keep transactions short. If such a consumer stalls while the log grows, look for a transaction that stays Ongoing.',
    ko: '트랜잭션으로 쓰는 토픽의 컨슈머에는 모두 read_committed를 설정하세요. 트랜잭션은 짧게 끝내세요. 로그는 늘어나는데 컨슈머가 멈춰 있다면 Ongoing 상태에 머무는 트랜잭션을 찾아보세요.',
    configs: [{ of: 'consumer', name: 'isolation.level', value: 'read_committed', default: 'read_uncommitted' }],
    commands: ['kafka-transactions.sh --bootstrap-server localhost:9092 list'],
    link: '41/configuration/consumer-configs/#consumerconfigs_isolation.level',
  },
  simplified: {
    en: 'A transaction may stay open for 15 minutes here. By default, the coordinator aborts it after one minute (transaction.timeout.ms).',
    ko: '여기서는 트랜잭션을 15분 동안 열어 둘 수 있습니다. 기본값으로는 1분 뒤에 코디네이터가 중단합니다(transaction.timeout.ms).',
  },
  documentation: ['isolation.level', 'transactional.id', 'transaction.timeout.ms'],
};
