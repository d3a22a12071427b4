import type { Lesson, Move } from '../../format/lesson.ts';
import { cityOrders } from '../../format/city-orders.ts';
import { APPLICATION_LESSON, member, ordersCluster } from '../clusters/orders.ts';

const IS_IDEMPOTENT = 'setting("producer-1", "enable.idempotence") == "true"';
const IS_IDLE = 'waiting("producer-1") == 0 && inFlight("producer-1") == 0';
/** The records that the log has gained beyond those that the application sent. */
const EXTRA =
  'logEndOffset("orders-0") - opening(logEndOffset("orders-0")) - sum("RecordsAcknowledged", "recordCount")';
const RETRY_SUCCEEDED = `since("RecordsAcknowledged") < since("ProduceRetried") && ${IS_IDLE}`;
const HAS_DUPLICATE = `${IS_IDLE} && ${EXTRA} > 0 && duplicates(values("orders-0")) > 0`;
const WAS_DEDUPLICATED = `${IS_IDEMPOTENT} && ${RETRY_SUCCEEDED} && since("RecordsAppended topic=orders") > since("ProduceRetried")`;

const loseAcknowledgment = (when: string): Move => ({
  button: { en: 'Lose the next acknowledgment', ko: '다음 ack 유실시키기' },
  when: `pendingFaults() == 0 && ${IS_IDLE} && ${when}`,
  command: { type: 'injectFault', api: 'Produce', clientId: 'producer-1', action: 'dropResponse' },
});
const SEND: Move = {
  button: { en: 'Send an order', ko: '주문 보내기' },
  when: `pendingFaults() > 0 && ${IS_IDLE}`,
  command: {
    type: 'produce',
    client: 'producer-1',
    topic: 'orders',
    partition: null,
    key: 'paris',
    value: 'order #{1036 + count("RecordsAcknowledged")}',
  },
};

export const idempotentProducer: Lesson = {
  ...APPLICATION_LESSON,
  id: 'idempotent-producer',
  title: { en: 'Retries and idempotence', ko: '재시도와 멱등성' },
  question: { en: 'Can one send() write a record twice?', ko: 'send() 한 번에 레코드가 두 번 기록될 수 있을까요?' },
  run: {
    seed: 55,
    cluster: ordersCluster(
      1,
      cityOrders(1, {
        recordCount: 1,
        configs: { acks: 'all', 'enable.idempotence': 'false', 'linger.ms': '0' },
      }),
      [member()],
    ),
    commands: [],
    open: { when: 'committed("billing", "orders-0") == 1' },
  },
  reveals: ['producers', 'consumers'],
  situation: [
    {
      en: 'A connection can break before an acknowledgment arrives. The producer then cannot tell whether the broker has stored the record.',
      ko: 'ack가 도착하기 전에 연결이 끊길 수 있습니다. 그러면 프로듀서는 브로커가 레코드를 저장했는지 알 수 없습니다.',
      general: true,
      at: 'producer-1',
    },
    {
      en: 'producer-1 has acks=all and enable.idempotence=false.',
      ko: 'producer-1의 설정은 acks=all, enable.idempotence=false입니다.',
      holds: 'setting("producer-1", "enable.idempotence") == "false"',
      at: 'producer-1',
    },
  ],
  prediction: {
    question: {
      en: 'The broker stores an order, but its acknowledgment is lost. How often does the order end up in the log?',
      ko: '브로커가 주문을 저장했는데 ack가 유실됩니다. 이 주문은 로그에 몇 번 남을까요?',
    },
    answers: [
      {
        en: 'Not at all: the broker undoes the write',
        ko: '0번. 브로커가 쓰기를 취소한다',
        holds: `${EXTRA} < 0`,
        reply: {
          en: 'The broker does not know that its response was lost. It kept the order, and then stored the retry as well.',
          ko: '브로커는 응답이 유실된 것을 모릅니다. 주문을 그대로 둔 채 재시도한 것까지 저장했습니다.',
          holds: `${EXTRA} > 0`,
          at: 'orders-0',
        },
      },
      {
        en: 'Once: the broker recognizes the key and value',
        ko: '한 번. 브로커가 같은 키와 값을 알아본다',
        holds: `${EXTRA} == 0`,
        reply: {
          en: 'A broker does not compare keys or values when it appends. Without idempotence, a retry looks like a new record.',
          ko: '브로커는 기록할 때 키나 값을 비교하지 않습니다. 멱등성이 없으면 재시도도 새 레코드로 보입니다.',
          holds: `${EXTRA} > 0`,
          at: 'orders-0',
        },
      },
      {
        en: 'Twice: the producer sends it again',
        ko: '두 번. 프로듀서가 다시 보낸다',
        holds: `${EXTRA} > 0`,
        reply: {
          en: 'Correct. The application sent the order once and saw no error, but the log has it at two offsets.',
          ko: '맞습니다. 애플리케이션은 한 번만 보냈고 오류도 없었지만, 로그에는 두 오프셋에 같은 주문이 있습니다.',
          holds: `${EXTRA} > 0`,
          at: 'orders-0',
        },
      },
    ],
  },
  task: {
    en: 'Lose an acknowledgment and send an order. Then enable idempotence and do both again.',
    ko: 'ack가 유실되게 하고 주문을 보내세요. 그다음 멱등성을 켜고 똑같이 해 보세요.',
    showsActions: true,
    goals: [
      { en: 'A retry writes a duplicate', ko: '재시도로 중복이 기록된다', when: HAS_DUPLICATE },
      {
        en: 'With idempotence, a retry writes nothing',
        ko: '멱등성을 켜면 재시도가 기록되지 않는다',
        when: WAS_DEDUPLICATED,
      },
    ],
    inOrder: true,
    deadEnds: [
      {
        en: 'Idempotence is already on, so a retry cannot write a duplicate. Lose an acknowledgment without it first.',
        ko: '멱등성이 이미 켜져 있어 재시도해도 중복이 생기지 않습니다. 먼저 끈 상태에서 ack를 유실시키세요.',
        when: `${IS_IDEMPOTENT} && ${IS_IDLE} && ${EXTRA} == 0`,
      },
    ],
    hints: [
      {
        en: 'The producer retries by itself once it has reconnected.',
        ko: '다시 연결되면 프로듀서가 알아서 재시도합니다.',
      },
      {
        en: 'Press “Lose the next acknowledgment” and “Send an order”. After the retry, press “Enable idempotence” and repeat.',
        ko: '‘다음 ack 유실시키기’와 ‘주문 보내기’를 누르세요. 재시도가 끝나면 ‘멱등성 켜기’를 누르고 반복하세요.',
      },
    ],
  },
  solution: [
    loseAcknowledgment(`${EXTRA} == 0`),
    SEND,
    {
      button: { en: 'Enable idempotence', ko: '멱등성 켜기' },
      when: `${HAS_DUPLICATE} && !(${IS_IDEMPOTENT})`,
      command: { type: 'alterProducer', client: 'producer-1', configs: { 'enable.idempotence': 'true' } },
    },
    loseAcknowledgment(IS_IDEMPOTENT),
    SEND,
  ],
  explanation: [
    {
      en: 'The duplicate has its own offset, so the group counts it as another record. It processed no offset twice, and still billed one order twice.',
      ko: '중복된 주문은 오프셋이 따로 있어서 그룹에는 별개의 레코드입니다. 두 번 처리한 오프셋은 없지만 같은 주문이 두 번 청구되었습니다.',
      holds: 'repeated("billing") == 0 && duplicates(received("consumer-1")) == 1',
      at: 'consumer-1',
    },
    {
      en: 'An idempotent producer puts its producer id and a sequence number on each batch. The broker recognized the retry and acknowledged the original offset, {latest("RecordsAcknowledged", "baseOffset")}.',
      ko: '멱등 프로듀서는 배치마다 프로듀서 ID와 시퀀스 번호를 붙입니다. 브로커는 재시도를 알아보고 원래 오프셋인 {latest("RecordsAcknowledged", "baseOffset")}(으)로 응답했습니다.',
      holds: WAS_DEDUPLICATED,
      at: 'orders-0',
    },
    {
      en: 'This covers only the producer’s own retries. If your code calls send() again, for example after a restart, that is a new record.',
      ko: '멱등성은 프로듀서 자체의 재시도만 걸러 냅니다. 재시작 등으로 코드에서 send()를 다시 호출하면 새 레코드가 됩니다.',
      general: true,
      at: 'producer-1',
    },
  ],
  remember: {
    en: 'Keep idempotence enabled, and leave retries to the producer.',
    ko: '멱등성을 켜 두고, 재시도는 프로듀서에 맡기세요.',
  },
  simplified: {
    en: 'Idempotence was turned off for this lesson. The current Java producer enables idempotence by default, but librdkafka does not.',
    ko: '이 레슨에서는 일부러 멱등성을 껐습니다. 최신 자바 프로듀서는 멱등성이 기본으로 켜져 있지만 librdkafka는 그렇지 않습니다.',
  },
  documentation: ['enable.idempotence', 'retries', 'KIP-98: Exactly Once Delivery and Transactional Messaging'],
};
