import { oneBroker, orderProducer } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';
import { conceptsBefore } from '../../format/concepts.ts';

const REFUSED = 'count("CommandRefused error=TopicExistsException") > 0';
const LAST_NEW = 'payments-{partitions("payments") - 1}';

export const topicNames: Lesson = {
  format: 1,
  id: 'topic-names',
  modes: ['zookeeper', 'kraft'],
  title: {
    en: 'Two teams, one name',
    ko: '두 팀이 같은 이름을 쓰면',
  },
  question: {
    en: 'How does Kafka keep different data apart?',
    ko: '카프카는 여러 종류의 데이터를 어떻게 나눌까요?',
  },
  run: {
    seed: 2,
    cluster: oneBroker({
      topics: [{ topic: 'orders', partitionCount: 2, replicationFactor: 1 }],
      producers: [{ name: 'producer-1', config: orderProducer(2) }],
      consumers: [],
    }),
    commands: [],
    open: { when: 'logEndOffset("orders-0") > 2 && logEndOffset("orders-1") > 2' },
  },
  reveals: [],
  assumes: conceptsBefore('broker'),
  situation: [
    {
      en: 'The shop grows, and payments must not get mixed up with orders. Kafka keeps each kind of record under a name, called a topic. A topic is split into logs called partitions: orders has orders-0 and orders-1.',
      ko: '쇼핑몰이 커져서 결제 데이터도 다루게 되었는데, 주문과 섞이면 안 됩니다. 카프카는 레코드를 종류별로 이름 붙인 토픽에 담습니다. 토픽은 파티션이라는 로그로 나뉘며, orders에는 orders-0과 orders-1이 있습니다.',
      holds: 'partitions("orders") == 2',
      at: 'orders-0',
      teaches: ['topic', 'partition'],
    },
    {
      en: 'A Kafka server is a broker, and brokers that work together are a cluster. Partitions let a big topic spread over many brokers. This cluster has just one, which all teams share.',
      ko: '카프카 서버를 브로커라고 하고, 함께 일하는 브로커들을 클러스터라고 합니다. 파티션 덕분에 큰 토픽을 여러 브로커에 나눠 둘 수 있습니다. 이 클러스터는 브로커가 한 대이고 모든 팀이 함께 씁니다.',
      holds: 'size(brokers()) == 1',
      at: 'b1',
      teaches: ['broker', 'cluster'],
    },
  ],
  prediction: {
    question: {
      en: 'Another team does not know about your topic, and creates orders with 5 partitions. What does Kafka do?',
      ko: '이 토픽이 있는 줄 모르는 다른 팀이 파티션 5개짜리 orders를 만듭니다. 카프카는 어떻게 할까요?',
    },
    answers: [
      {
        en: 'It replaces your topic with an empty one',
        ko: '기존 토픽을 빈 토픽으로 바꾼다',
        holds: 'logEndOffset("orders-0") < opening(logEndOffset("orders-0"))',
        reply: {
          en: 'Creating a topic never deletes anything. All the records in orders-0 are still there.',
          ko: '토픽을 만드는 일은 아무것도 지우지 않습니다. orders-0을 보면 레코드가 모두 그대로 있습니다.',
          holds: 'logEndOffset("orders-0") >= opening(logEndOffset("orders-0"))',
          at: 'orders-0',
        },
      },
      {
        en: 'It adds three partitions to your topic',
        ko: '기존 토픽에 파티션 3개를 더한다',
        holds: 'partitions("orders") > opening(partitions("orders"))',
        reply: {
          en: 'Adding partitions is a separate request. orders still has {partitions("orders")} partitions.',
          ko: '파티션을 늘리는 것은 별개의 요청이라 따로 해야 합니다. orders의 파티션은 전과 같이 {partitions("orders")}개입니다.',
          holds: 'partitions("orders") == opening(partitions("orders"))',
          at: 'orders-1',
        },
      },
      {
        en: 'It answers the other team with an error',
        ko: '그 팀의 요청에 오류로 응답하고 끝낸다',
        holds:
          'partitions("orders") == opening(partitions("orders")) && logEndOffset("orders-0") >= opening(logEndOffset("orders-0"))',
        reply: {
          en: 'Correct, Kafka responded: “{latest("CommandRefused error=TopicExistsException", "message")}” A topic name is unique within a cluster.',
          ko: '예측대로 카프카의 답은 “{latest("CommandRefused error=TopicExistsException", "message")}”입니다. 클러스터 전체에서 이름 하나는 토픽 하나만 가리킵니다.',
          holds: REFUSED,
          at: 'orders-0',
        },
      },
    ],
  },
  task: {
    en: 'Play the other team, and create orders with 5 partitions. Then create the topic payments with 3 partitions.',
    ko: '다른 팀이 되어 파티션 5개짜리 orders를 만들어 보세요. 그다음 파티션 3개짜리 payments 토픽을 만드세요.',
    goals: [
      { en: 'Kafka has answered the request for orders', ko: 'orders 생성 요청에 카프카가 응답했다', when: REFUSED },
      {
        en: 'The partition payments-2 exists',
        ko: '파티션 payments-2가 있다',
        when: 'partitions("payments") >= 3 && count("BecameLeader topic=payments partition=2") > 0',
      },
    ],
    deadEnds: [
      {
        en: 'payments has fewer than 3 partitions, and its name is now taken.',
        ko: 'payments의 파티션이 3개보다 적고, 이 이름은 이제 다시 쓸 수 없습니다.',
        when: 'partitions("payments") > 0 && partitions("payments") < 3',
      },
    ],
    hints: [
      {
        en: 'Kafka checks the name when it receives the request, so go ahead and try it.',
        ko: '이름은 요청을 받은 카프카가 검사합니다. 일단 만들어 보세요.',
      },
      {
        en: 'Enter the name under “New topic”, choose the number of partitions, and press “Create”.',
        ko: '‘새 토픽’에 이름을 쓰고 파티션 수를 정한 뒤 ‘만들기’를 누르세요.',
      },
    ],
  },
  solution: [
    { command: { type: 'createTopic', topic: 'orders', partitionCount: 5, replicationFactor: 1 } },
    { when: REFUSED, command: { type: 'createTopic', topic: 'payments', partitionCount: 3, replicationFactor: 1 } },
  ],
  explanation: [
    {
      en: 'Kafka rejected the second orders, and left your records alone. Clients, meaning producers and consumers, find a topic by its name, so a cluster has only one topic of each name.',
      ko: '카프카는 두 번째 orders를 거부했고 기존 레코드는 건드리지 않았습니다. 클라이언트(프로듀서와 컨슈머)는 이름으로 토픽을 찾으므로 한 클러스터에 같은 이름은 하나뿐입니다.',
      holds: REFUSED,
      at: 'orders-0',
      replay: { until: 'firstAt("CommandRefused error=TopicExistsException")', shows: 'partitions("orders") == 2' },
    },
    {
      en: 'payments began as {partitions("payments")} empty logs, numbered from 0. Each partition counts its own offsets, so it takes a topic, a partition and an offset to name a record.',
      ko: 'payments는 0부터 번호가 붙은 빈 로그 {partitions("payments")}개로 시작했습니다. 오프셋은 파티션마다 따로 세므로, 레코드 하나를 가리키려면 토픽, 파티션, 오프셋이 모두 필요합니다.',
      holds: 'partitions("payments") > 0',
      at: LAST_NEW,
      replay: { until: 'latestAt("BecameLeader topic=payments")', shows: 'logEndOffset("payments-2") == 0' },
    },
  ],
  remember: {
    en: 'A topic is a name for one kind of record. It consists of partitions, and each partition is a log.',
    ko: '토픽은 한 종류의 레코드에 붙인 이름입니다. 토픽은 파티션으로 이루어지고, 파티션 하나가 로그 하나입니다.',
  },
  production: {
    en: 'Agree on a pattern for names, such as shop-refunds, because a topic cannot be renamed. Create topics on purpose: by default, a producer with a typo creates a new one.',
    ko: '토픽 이름은 바꿀 수 없으니 shop-refunds 같은 규칙을 미리 정하세요. 토픽은 직접 만드세요. 기본 설정에서는 프로듀서가 이름을 잘못 쓰기만 해도 새 토픽이 생깁니다.',
    configs: [{ of: 'broker', name: 'auto.create.topics.enable', value: 'false', default: 'true' }],
    commands: ['kafka-topics.sh --bootstrap-server localhost:9092 --create --topic shop-refunds --partitions 3'],
    link: '41/operations/basic-kafka-operations/#adding-and-removing-topics',
  },
  simplified: {
    en: 'This cluster has one broker. A production cluster usually has three or more.',
    ko: '이 클러스터는 브로커가 한 대입니다. 운영 클러스터는 보통 세 대 이상입니다.',
  },
  documentation: ['Operations: Adding and removing topics', 'TopicExistsException (TOPIC_ALREADY_EXISTS)'],
};
