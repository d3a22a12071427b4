import type { Command } from '../../../engine/world/command.ts';
import { manualProducer } from '../../../scenario/format/building-blocks.ts';
import { EMPTY_PARTS } from '../../format/lesson-json.ts';
import type { Lesson, Move, ScriptStep } from '../../format/lesson.ts';
import { member, ordersCluster } from '../clusters/orders.ts';

const IS_READY = 'transactionState("producer-1") == "READY"';
const IS_OPEN = 'transactionState("producer-1") == "IN_TRANSACTION"';
const IS_IDLE = 'waiting("producer-1") == 0 && inFlight("producer-1") == 0';
const END = 'logEndOffset("orders-0")';
const BEGIN: Command = { type: 'beginTransaction', client: 'producer-1' };
const COMMIT: Command = { type: 'commitTransaction', client: 'producer-1' };

const send = (value: string): Command => ({
  type: 'produce',
  client: 'producer-1',
  topic: 'orders',
  partition: null,
  key: 'seoul',
  value,
});

const transactionWith = (value: string): readonly ScriptStep[] => [
  { kind: 'action', at: { when: IS_READY, afterMs: 500 }, commands: [BEGIN, send(value)] },
  { kind: 'action', at: { event: 'RecordsAcknowledged' }, commands: [COMMIT] },
];

const sendAfter = (sentCount: number): Move => ({
  button: { en: 'Send an order', ko: '주문 보내기' },
  when: `${IS_OPEN} && ${IS_IDLE} && count("RecordsAcknowledged") == ${sentCount}`,
  command: send(`order #${1037 + sentCount}`),
});

export const offsetsAreNotACount: Lesson = {
  format: 1,
  ...EMPTY_PARTS,
  id: 'offsets-are-not-a-count',
  title: { en: 'Counting orders by their offsets', ko: '오프셋으로 주문 세기' },
  question: { en: 'How many records does my topic have?', ko: '토픽에 레코드가 몇 개 있을까요?' },
  run: {
    seed: 84,
    cluster: ordersCluster(
      1,
      manualProducer('orders', { 'transactional.id': 'checkout', 'transaction.timeout.ms': '900000' }),
      [member({ 'isolation.level': 'read_committed' })],
    ),
    commands: [],
    open: { when: `${IS_READY} && position("consumer-1", "orders-0") == 0` },
  },
  look: { stage: 'partitions' },
  reveals: ['producers', 'consumers'],
  showsCode: ['producer-1', 'consumer-1'],
  script: [
    {
      kind: 'caption',
      at: {},
      pauses: true,
      text: {
        en: 'Accounting wants a daily count of orders. A colleague suggests using the log end offset, the offset that the next record will get. You try it on an empty partition with one replica, where it equals the high watermark.',
        ko: '회계 팀이 일일 주문 건수를 요청했습니다. 동료는 다음 레코드가 받을 오프셋인 로그 끝 오프셋을 쓰자고 합니다. 빈 파티션에서 시험해 봅니다. 복제본이 하나라서 이 값은 하이워터마크와 같습니다.',
      },
      target: 'orders-0',
    },
    {
      kind: 'question',
      at: { afterMs: 100 },
      text: {
        en: 'Checkout commits two orders, each in its own transaction. What is the log end offset afterwards?',
        ko: '주문 서비스가 주문 두 건을 각각의 트랜잭션으로 커밋합니다. 그러면 로그 끝 오프셋은 얼마일까요?',
      },
      answers: [
        { en: '2, because offsets go to records', ko: '레코드만 오프셋을 받으므로 2' },
        { en: '4, because each commit takes one too', ko: '커밋도 오프셋을 하나씩 받으므로 4' },
        { en: '6, because each begin and commit takes one', ko: '시작과 커밋도 오프셋을 하나씩 받으므로 6' },
      ],
      correct: 1,
      target: 'orders-0',
    },
    ...transactionWith('order #1035'),
    ...transactionWith('order #1036'),
    {
      kind: 'caption',
      at: {
        when: `${IS_READY} && ${END} == 4 && position("consumer-1", "orders-0") == 4 && offsetOf("orders-0", "order #1036") == 2`,
      },
      pauses: true,
      text: {
        en: 'The log ends at 4, but holds two orders, at offsets 0 and 2. The COMMIT markers took 1 and 3. Since poll() never returns a marker, the application sees gaps although nothing is lost.',
        ko: '로그는 4에서 끝나지만 주문은 오프셋 0과 2의 두 건뿐입니다. 1과 3은 COMMIT 마커가 차지했습니다. poll()은 마커를 반환하지 않으므로, 유실이 없어도 애플리케이션에는 오프셋이 빠진 것처럼 보입니다.',
      },
      target: 'record:orders-0#1',
    },
  ],
  task: {
    en: 'The colleague now suggests dividing by two. Prove that wrong too: deliver two more orders, and make the log end at offset 7.',
    ko: '동료가 그러면 2로 나누자고 합니다. 그것도 틀렸음을 보여 주세요. 주문 두 건을 더 전달하되 로그가 오프셋 7에서 끝나게 하세요.',
    showsActions: true,
    goals: [
      {
        en: 'Two more orders are read, and the log ends at 7',
        ko: '주문 두 건을 더 읽고 로그가 7에서 끝난다',
        when: `size(received("consumer-1")) == 2 && ${END} == 7`,
      },
    ],
    deadEnds: [
      {
        en: 'Too many offsets are taken. Two orders leave room for just one marker.',
        ko: '오프셋을 너무 많이 썼습니다. 주문 두 건을 빼면 마커는 하나만 들어갈 수 있습니다.',
        when: `${END} > 7`,
      },
    ],
    hints: [
      {
        en: 'A transaction adds one marker to the partition, however many records it has.',
        ko: '트랜잭션은 레코드가 몇 개든 파티션에 마커를 하나만 남깁니다.',
      },
      {
        en: 'Press “Begin”, then “Send an order” twice, and then “Commit”.',
        ko: '‘트랜잭션 시작’을 누르고 ‘주문 보내기’를 두 번 누른 뒤 ‘커밋’을 누르세요.',
      },
    ],
  },
  solution: [
    { button: { en: 'Begin', ko: '트랜잭션 시작' }, when: IS_READY, command: BEGIN },
    sendAfter(0),
    sendAfter(1),
    { button: { en: 'Commit', ko: '커밋' }, when: `${IS_OPEN} && ${IS_IDLE}`, command: COMMIT },
  ],
  remember: {
    en: 'An offset is a position, not a count. Markers, aborted records and deleted records all use up offsets.',
    ko: '오프셋은 위치이지 개수가 아닙니다. 마커도, 중단된 레코드도, 이미 삭제된 레코드도 오프셋을 차지합니다.',
  },
  production: {
    en: 'The latest offset minus the earliest is only an upper limit. Lag also counts offsets, not records. For an exact count, read the records with read_committed. To find missing orders, compare order ids instead of looking for gaps in the offsets.',
    ko: '끝 오프셋에서 시작 오프셋을 뺀 값은 상한일 뿐이고 컨슈머 랙(lag)도 레코드가 아니라 오프셋을 셉니다. 정확한 개수는 read_committed로 직접 읽어서 세세요. 빠진 주문은 오프셋의 빈틈이 아니라 주문 ID를 대조해서 찾으세요.',
    commands: [
      'kafka-get-offsets.sh --bootstrap-server localhost:9092 --topic orders --time earliest',
      'kafka-get-offsets.sh --bootstrap-server localhost:9092 --topic orders --time latest',
    ],
    link: '41/design/design/#using-transactions',
  },
  simplified: {
    en: 'Nothing is deleted here. Retention removes the start of a log, and compaction, which keeps each key’s latest record, leaves gaps in the middle.',
    ko: '여기서는 아무것도 삭제되지 않습니다. 실제로는 보존 기간이 지나면 로그 앞부분이 사라지고, 키마다 최신 레코드만 남기는 컴팩션은 중간에 빈틈을 만듭니다.',
  },
  documentation: ['KafkaConsumer: Offsets and Consumer Position', 'isolation.level', 'transactional.id'],
};
