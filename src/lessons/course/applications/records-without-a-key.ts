import { cityOrders } from '../../format/city-orders.ts';
import { EMPTY_PARTS } from '../../format/lesson-json.ts';
import type { Lesson } from '../../format/lesson.ts';
import { ordersCluster } from '../clusters/orders.ts';

const PARTITIONS = ['orders-0', 'orders-1', 'orders-2'];
const TOTAL = PARTITIONS.map((one) => `logEndOffset("${one}")`).join(' + ');
const LONGEST = 'max(logEndOffset("orders-0"), max(logEndOffset("orders-1"), logEndOffset("orders-2")))';
/** Ten records are more than the producer sends to a partition before it chooses again. */
const KEY_STAYS = PARTITIONS.map(
  (one) => `key("${one}", logEndOffset("${one}") - 1) == key("${one}", logEndOffset("${one}") - 10)`,
).join(' || ');

export const recordsWithoutAKey: Lesson = {
  format: 1,
  ...EMPTY_PARTS,
  id: 'records-without-a-key',
  title: { en: 'Records without a key', ko: '키 없는 레코드' },
  question: { en: 'Which partition gets a record that has no key?', ko: '키 없는 레코드는 어느 파티션으로 갈까요?' },
  run: {
    seed: 83,
    cluster: ordersCluster(3, cityOrders(0, { keyCount: 0, configs: { 'batch.size': '500' } }), []),
    commands: [],
    open: { when: 'isAvailable("orders-2")', afterMs: 6000 },
  },
  look: { stage: 'producer' },
  reveals: ['producers'],
  showsCode: ['producer-1'],
  script: [
    {
      kind: 'caption',
      at: {},
      pauses: true,
      text: {
        en: 'A new service will send a wholesale customer’s orders, and its author left the key null. Before it goes live, you test how it uses the three partitions.',
        ko: '도매 고객 한 곳의 주문을 보낼 새 서비스가 키를 null로 두고 있습니다. 운영에 내보내기 전에 세 파티션을 어떻게 쓰는지 시험해 봅니다.',
      },
      target: 'producer-1',
    },
    {
      kind: 'question',
      at: { afterMs: 100 },
      text: {
        en: 'Its Java producer sends one small order per second. Where do the first five go?',
        ko: '자바 프로듀서가 작은 주문을 1초에 하나씩 보냅니다. 처음 다섯 건은 어디로 갈까요?',
      },
      answers: [
        { en: 'To each partition in turn', ko: '파티션마다 번갈아 간다' },
        { en: 'To a random partition each', ko: '매번 무작위로 흩어진다' },
        { en: 'To one and the same partition', ko: '같은 파티션으로 연달아 간다' },
      ],
      correct: 2,
      target: 'partitioner:producer-1',
    },
    {
      kind: 'action',
      at: { afterMs: 100 },
      commands: [{ type: 'alterProducer', client: 'producer-1', workload: { recordsPerSecond: 1 } }],
    },
    {
      kind: 'caption',
      at: { when: `${TOTAL} == 5 && ${LONGEST} == 5` },
      pauses: true,
      text: {
        en: 'All five are in one partition. Without a key, the producer sticks to a partition for about batch.size bytes, so that a busy producer gets full batches.',
        ko: '다섯 건이 모두 한 파티션에 있습니다. 키가 없으면 프로듀서는 batch.size 바이트쯤 보낼 때까지 한 파티션만 씁니다. 그래야 트래픽이 많을 때 배치가 꽉 차기 때문입니다.',
      },
      target: 'partitioner:producer-1',
    },
    {
      kind: 'caption',
      at: { when: `${TOTAL} > ${LONGEST} + 1` },
      pauses: true,
      text: {
        en: 'Now it has moved to another partition, chosen at random. Over time, that spreads the load. But these orders can be read before the earlier ones, which a short test would never show.',
        ko: '이제 무작위로 고른 다른 파티션으로 옮겼습니다. 길게 보면 이렇게 부하가 분산됩니다. 하지만 이 주문이 앞선 주문보다 먼저 읽힐 수 있고, 짧은 테스트로는 이를 알 수 없습니다.',
      },
      target: 'producer-1',
      look: { stage: 'partitions' },
    },
  ],
  task: {
    en: 'This customer’s orders must be read in sequence. Make sure that from now on they stay in one partition, however many there are.',
    ko: '이 고객의 주문은 순서대로 읽어야 합니다. 지금부터는 주문이 아무리 많아도 한 파티션에만 들어가게 하세요.',
    showsActions: true,
    goals: [
      {
        en: 'Ten orders share a partition, and not by chance',
        ko: '주문 열 건이 우연에 기대지 않고 한 파티션에 모인다',
        when: KEY_STAYS,
      },
    ],
    hints: [
      {
        en: 'A larger batch.size only puts off the next move. What ties a record to a partition?',
        ko: 'batch.size를 키워도 옮기는 시점이 늦어질 뿐입니다. 레코드를 파티션에 묶어 두는 것은 무엇일까요?',
      },
      {
        en: 'Press “Key by customer”, and wait for ten orders.',
        ko: '‘고객을 키로 쓰기’를 누르고 주문 열 건을 기다리세요.',
      },
    ],
  },
  solution: [
    {
      button: { en: 'Key by customer', ko: '고객을 키로 쓰기' },
      afterMs: 100,
      command: { type: 'alterProducer', client: 'producer-1', workload: { keys: ['hana'], keyCount: 1 } },
    },
  ],
  remember: {
    en: 'Records without a key go to one partition for a while, and then to another. They spread over time, and lose their order.',
    ko: '키 없는 레코드는 한동안 한 파티션으로 가다가 다른 파티션으로 옮겨 갑니다. 길게 보면 분산되지만 순서는 보장되지 않습니다.',
  },
  production: {
    en: 'Leave the key null if order does not matter, as with access logs. Do not use an empty string, which Java hashes like any other key. Judge the spread only after many times batch.size has been sent.',
    ko: '접속 로그처럼 순서가 상관없다면 키를 null로 두세요. 빈 문자열은 자바에서 여느 키처럼 해시되므로 쓰지 마세요. 고르게 퍼지는지는 batch.size보다 훨씬 많이 보낸 뒤에 판단하세요.',
    configs: [{ of: 'producer', name: 'batch.size', default: '16384' }],
    commands: ['kafka-get-offsets.sh --bootstrap-server localhost:9092 --topic orders'],
    link: '41/configuration/producer-configs/#producerconfigs_partitioner.class',
  },
  simplified: {
    en: 'batch.size is 500 bytes here, so that the producer moves on soon. This is the Java producer’s rule, and other clients have their own.',
    ko: '금방 다른 파티션으로 옮기도록 batch.size를 500바이트로 줄였습니다. 이것은 자바 프로듀서의 규칙이며 다른 클라이언트는 다를 수 있습니다.',
  },
  documentation: ['partitioner.class', 'batch.size', 'KIP-794: Strictly Uniform Sticky Partitioner'],
};
