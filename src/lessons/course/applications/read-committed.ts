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
  situation: [
    {
      en: 'The records of a transaction take effect together or not at all. A producer has written {value("orders-0", 0)} in a transaction that is still open.',
      ko: '한 트랜잭션의 레코드는 모두 반영되거나 하나도 반영되지 않습니다. 프로듀서가 아직 열려 있는 트랜잭션에서 {value("orders-0", 0)}(을)를 기록했습니다.',
      holds: IS_OPEN,
      at: 'orders-0',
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
      at: 'consumer-1',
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
        ko: '브로커가 로그에서 지운다',
        holds: '!has(values("orders-0"), "order #1035")',
        reply: {
          en: 'The order is still at offset 0. The broker only appended an ABORT marker after it.',
          ko: '주문은 오프셋 0에 그대로 있습니다. 브로커는 그 뒤에 ABORT 마커를 덧붙였을 뿐입니다.',
          holds: IS_IN_LOG,
          at: 'orders-0',
        },
      },
      {
        en: 'It stays in the log, and consumer-1 leaves it out',
        ko: '로그에 남고, consumer-1은 걸러 낸다',
        holds: `${IS_IN_LOG} && !${WAS_DELIVERED}`,
        reply: {
          en: 'Correct. The application of consumer-1 got only {received("consumer-1")}.',
          ko: '맞습니다. consumer-1의 애플리케이션은 {received("consumer-1")}만 받았습니다.',
          holds: `!${WAS_DELIVERED}`,
          at: 'consumer-1',
        },
      },
      {
        en: 'It stays in the log, and consumer-1 now processes it',
        ko: '로그에 남고, 이제 consumer-1도 처리한다',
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
    en: 'Abort the transaction. Then begin another, send an order and commit. Compare what the two consumers read.',
    ko: '트랜잭션을 중단하세요. 그다음 새 트랜잭션을 시작해 주문을 보내고 커밋하세요. 두 컨슈머가 읽은 것을 비교해 보세요.',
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
      en: 'Each transaction ends with a COMMIT or ABORT marker in every partition that it wrote to. Markers take offsets, but applications never see them.',
      ko: '트랜잭션이 끝나면 기록했던 파티션마다 COMMIT 또는 ABORT 마커가 붙습니다. 마커도 오프셋을 차지하지만 애플리케이션에는 보이지 않습니다.',
      holds: 'logEndOffset("orders-0") > size(values("orders-0"))',
      at: 'orders-0',
    },
    {
      en: 'consumer-2 processed the aborted order, and is never told about the abort.',
      ko: 'consumer-2는 중단된 주문을 처리했고, 중단되었다는 사실도 통보받지 못합니다.',
      holds: 'opening(position("consumer-2", "orders-0")) > 0',
      at: 'consumer-2',
    },
    {
      en: 'read_committed costs latency. One open transaction holds back all later records of its partition, even those of other producers.',
      ko: 'read_committed에는 지연이 따릅니다. 트랜잭션 하나가 열려 있으면 그 파티션의 이후 레코드는 다른 프로듀서의 것까지 모두 기다려야 합니다.',
      general: true,
      at: 'consumer-1',
    },
  ],
  remember: {
    en: 'Transactions protect only the consumers that set isolation.level=read_committed.',
    ko: '트랜잭션은 isolation.level=read_committed로 설정한 컨슈머만 보호합니다.',
  },
  simplified: {
    en: 'A transaction may stay open for 15 minutes here. By default, the coordinator aborts it after one minute (transaction.timeout.ms).',
    ko: '여기서는 트랜잭션을 15분 동안 열어 둘 수 있습니다. 기본값으로는 1분 뒤에 코디네이터가 중단합니다(transaction.timeout.ms).',
  },
  documentation: ['isolation.level', 'transactional.id', 'transaction.timeout.ms'],
};
