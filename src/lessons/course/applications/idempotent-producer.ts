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
  question: { en: 'What happens when an acknowledgment is lost?', ko: 'ack가 유실되면 어떻게 될까요?' },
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
  showsCode: ['producer-1'],
  reveals: ['producers', 'consumers'],
  situation: [
    {
      en: 'The checkout service has an unreliable network. Now and then a connection breaks before the acknowledgment arrives, and the producer cannot tell whether the order was stored.',
      ko: '주문 서비스의 네트워크가 불안정합니다. 가끔 ack가 오기 전에 연결이 끊기는데, 그러면 프로듀서는 주문이 저장됐는지 알 수 없습니다.',
      general: true,
      at: 'producer-1',
    },
    {
      en: 'producer-1 has acks=all. Its configuration was copied from an old project, and also says enable.idempotence=false.',
      ko: 'producer-1은 acks=all을 씁니다. 오래된 프로젝트에서 복사해 온 설정이라 enable.idempotence=false도 들어 있습니다.',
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
        en: 'Zero times, because the broker undoes it',
        ko: '브로커가 쓰기를 취소하므로 남지 않는다',
        holds: `${EXTRA} < 0`,
        reply: {
          en: 'The broker does not know that its response was lost. It kept the order, and then stored the retry as well.',
          ko: '브로커는 응답이 유실된 것을 모릅니다. 주문을 그대로 둔 채 재시도한 것까지 저장했습니다.',
          holds: `${EXTRA} > 0`,
          at: 'next-sequence:orders-0',
        },
      },
      {
        en: 'Once, because the broker compares values',
        ko: '브로커가 값을 비교하므로 한 번 남는다',
        holds: `${EXTRA} == 0`,
        reply: {
          en: 'A broker does not compare keys or values when it appends. Without idempotence, a retry looks like a new record.',
          ko: '브로커는 기록할 때 키나 값을 비교하지 않습니다. 멱등성이 없으면 재시도도 새 레코드로 보입니다.',
          holds: `${EXTRA} > 0`,
          at: 'next-sequence:orders-0',
        },
      },
      {
        en: 'Twice, because the producer retries',
        ko: '프로듀서가 재시도해서 두 번 남는다',
        holds: `${EXTRA} > 0`,
        reply: {
          en: 'Correct. The application sent the order once and saw no error, but the log has it at two offsets.',
          ko: '맞습니다. 애플리케이션은 한 번만 보냈고 오류도 없었지만, 로그에는 두 오프셋에 같은 주문이 있습니다.',
          holds: `${EXTRA} > 0`,
          at: 'next-sequence:orders-0',
        },
      },
    ],
    replay: {
      from: 'firstAt("ProduceRetried")',
      until: 'firstAt("RecordsAcknowledged", firstAt("ProduceRetried"))',
      shows: 'duplicates(values("orders-0")) == 1',
    },
  },
  task: {
    en: 'Find out what a lost acknowledgment does to an order. Then make the same fault harmless, and prove it with another order.',
    ko: 'ack가 유실되면 주문이 어떻게 되는지 확인하세요. 그다음 같은 장애가 나도 문제가 없게 고치고, 새 주문으로 증명하세요.',
    showsActions: true,
    look: { stage: 'producer' },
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
      en: 'The retry was stored at an offset of its own. To the consumer that is another record, so the customer is billed twice although no offset is read twice.',
      ko: '재시도한 주문은 별도의 오프셋에 저장됐습니다. 컨슈머에게는 다른 레코드이므로, 같은 오프셋을 두 번 읽지 않아도 고객에게는 두 번 청구됩니다.',
      holds: 'repeated("billing") == 0 && duplicates(received("consumer-1")) == 1',
      at: 'orders-0',
      look: { stage: 'partitions' },
      replay: {
        from: 'firstAt("ProduceRetried")',
        until: 'firstAt("RecordsConsumed", firstAt("RecordsAppended topic=orders", firstAt("ProduceRetried")))',
        shows: 'duplicates(received("consumer-1")) == 1',
      },
    },
    {
      en: 'Idempotent means that repeating something changes nothing. Such a producer puts its id and a sequence number on each batch. The broker already expected the next number, so it recognized this retry, and acknowledged the original offset, {latest("RecordsAcknowledged", "baseOffset")}.',
      ko: '멱등성이란 반복해도 결과가 달라지지 않는 성질입니다. 멱등 프로듀서는 배치마다 자신의 ID와 시퀀스 번호를 붙입니다. 브로커는 이미 그다음 번호를 기다리고 있었으므로 이번 재시도를 알아보고 원래 오프셋 {latest("RecordsAcknowledged", "baseOffset")}(으)로 응답했습니다.',
      holds: WAS_DEDUPLICATED,
      at: 'next-sequence:orders-0',
      look: { stage: 'producer' },
      replay: { from: 'latestAt("ProduceRetried")', until: 'latestAt("RecordsAcknowledged")', shows: WAS_DEDUPLICATED },
    },
    {
      en: 'The numbers also protect order. Several requests can be in flight, so without idempotence a retried batch can land behind a later one, even with the same key. With it, the broker rejects a batch that skips a number.',
      ko: '이 번호는 순서도 지켜 줍니다. 요청은 여러 개가 동시에 전송되므로, 멱등성이 없으면 키가 같아도 재시도한 배치가 나중 배치보다 뒤에 저장될 수 있습니다. 멱등성을 켜면 브로커가 번호를 건너뛴 배치를 거부합니다.',
      general: true,
      at: 'in-flight:producer-1',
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
  production: {
    en: 'Set enable.idempotence=true explicitly. Otherwise acks=1 turns it off in Java without an error. Clients built on librdkafka, such as Confluent’s for Python and Go, start with it off. Without idempotence, retries keep their order only with one request in flight.',
    ko: 'enable.idempotence=true를 명시하세요. 명시하지 않으면 자바에서는 acks=1만으로 오류 없이 꺼지고, librdkafka 기반 클라이언트(Confluent의 파이썬, Go 클라이언트 등)는 처음부터 꺼져 있습니다. 멱등성 없이 재시도 순서를 지키려면 요청을 한 번에 하나만 보내야 합니다.',
    configs: [
      { of: 'producer', name: 'enable.idempotence', value: 'true', default: 'true' },
      { of: 'producer', name: 'max.in.flight.requests.per.connection', default: '5' },
    ],
    link: '41/configuration/producer-configs/#producerconfigs_enable.idempotence',
  },
  simplified: {
    en: 'The connection closes at once here. If it only goes silent, the producer waits for request.timeout.ms before it retries.',
    ko: '여기서는 연결이 곧바로 닫힙니다. 닫히지 않고 응답만 없다면 프로듀서는 request.timeout.ms만큼 기다린 뒤 재시도합니다.',
  },
  documentation: ['enable.idempotence', 'retries', 'KIP-98: Exactly Once Delivery and Transactional Messaging'],
};
