import { oneBroker, orderProducer } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';

const REFUSED = 'count("CommandRefused error=TopicExistsException") > 0';
const LAST_NEW = 'payments-{partitions("payments") - 1}';

export const topicNames: Lesson = {
  format: 1,
  id: 'topic-names',
  modes: ['zookeeper', 'kraft'],
  title: { en: 'Topic and partition names', ko: '토픽과 파티션의 이름' },
  question: { en: 'How are topics and partitions named?', ko: '토픽과 파티션의 이름은 어떻게 정해질까요?' },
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
  situation: [
    {
      en: 'The topic orders is split into {partitions("orders")} partitions, orders-0 and orders-{partitions("orders") - 1}. Each is a separate log, and both contain records.',
      ko: 'orders라는 토픽이 있습니다. 파티션은 orders-0과 orders-{partitions("orders") - 1}, 모두 {partitions("orders")}개이고 레코드가 들어 있습니다.',
      holds: 'partitions("orders") == 2 && logEndOffset("orders-0") > 0 && logEndOffset("orders-1") > 0',
      at: 'orders-0',
    },
    {
      en: 'Another team does not know about it and wants its own topic named orders.',
      ko: '다른 팀은 그것을 모르고 orders라는 토픽을 새로 만들려고 합니다.',
      general: true,
    },
  ],
  prediction: {
    question: {
      en: 'They create orders with 5 partitions. What does Kafka do?',
      ko: '그 팀이 파티션 5개짜리 orders를 만듭니다. 카프카는 어떻게 할까요?',
    },
    answers: [
      {
        en: 'It replaces the old topic with an empty one',
        ko: '예전 것 대신 빈 orders를 만든다',
        holds: 'logEndOffset("orders-0") < opening(logEndOffset("orders-0"))',
        reply: {
          en: 'Creating a topic never deletes anything. All the records in orders-0 are still there.',
          ko: '토픽을 만드는 일은 아무것도 지우지 않습니다. orders-0을 보면 레코드가 모두 그대로 있습니다.',
          holds: 'logEndOffset("orders-0") >= opening(logEndOffset("orders-0"))',
          at: 'orders-0',
        },
      },
      {
        en: 'It adds partitions to orders until there are 5',
        ko: 'orders에 파티션을 더해 5개로 맞춘다',
        holds: 'partitions("orders") > opening(partitions("orders"))',
        reply: {
          en: 'Adding partitions is a separate request. orders still has {partitions("orders")} partitions.',
          ko: '파티션을 늘리는 것은 별개의 요청이라 따로 해야 합니다. orders의 파티션은 전과 같이 {partitions("orders")}개입니다.',
          holds: 'partitions("orders") == opening(partitions("orders"))',
          at: 'orders-1',
        },
      },
      {
        en: 'It rejects the request, because the name is taken',
        ko: '거부한다. 이미 있는 이름이니까',
        holds:
          'partitions("orders") == opening(partitions("orders")) && logEndOffset("orders-0") >= opening(logEndOffset("orders-0"))',
        reply: {
          en: 'Correct, Kafka responded: “{latest("CommandRefused error=TopicExistsException", "message")}” A topic name is unique within a cluster.',
          ko: '예측대로 카프카의 답은 “{latest("CommandRefused error=TopicExistsException", "message")}”입니다. 클러스터 전체에서 이름 하나는 토픽 하나만 가리킵니다.',
          holds: REFUSED,
          at: 'zookeeper',
        },
      },
    ],
  },
  task: {
    en: 'Try to create a topic named orders with 5 partitions. Then create payments with 3 partitions.',
    ko: '파티션 5개로 토픽 orders를 만들어 보세요. 그다음 파티션 3개로 payments를 만드세요.',
    goals: [
      { en: 'Kafka has rejected a second topic named orders', ko: '카프카가 두 번째 orders를 거부했다', when: REFUSED },
      {
        en: 'The partition payments-2 exists',
        ko: '파티션 payments-2가 있다',
        when: 'partitions("payments") >= 3 && count("BecameLeader topic=payments partition=2") > 0',
      },
    ],
    hints: [
      {
        en: 'Kafka checks the name when it receives the request, so go ahead and try it.',
        ko: '이름은 요청을 받은 카프카가 검사합니다. 일단 만들어 보세요.',
      },
      {
        en: 'Click “+ topic” above the brokers. Enter the name and the number of partitions, then click “Create”.',
        ko: '브로커 위쪽의 ‘+ 토픽’을 누르고, 이름과 파티션 수를 쓴 뒤 ‘만들기’를 고르세요.',
      },
    ],
  },
  solution: [
    { command: { type: 'createTopic', topic: 'orders', partitionCount: 5, replicationFactor: 1 } },
    { when: REFUSED, command: { type: 'createTopic', topic: 'payments', partitionCount: 3, replicationFactor: 1 } },
  ],
  explanation: [
    {
      en: 'This cluster stores its metadata, such as the list of topics, in a separate service called ZooKeeper. Topics are stored by name, so there can be only one orders.',
      ko: '이 클러스터는 토픽 목록 같은 메타데이터를 주키퍼라는 별도 서비스에 저장합니다. 토픽은 이름으로 구분해 저장하므로 orders는 하나만 있을 수 있습니다.',
      holds: REFUSED,
      at: 'zookeeper',
      mode: 'zookeeper',
    },
    {
      en: 'This cluster stores its metadata, such as the list of topics, on separate machines called controllers. Topics are stored by name, so there can be only one orders.',
      ko: '이 클러스터는 토픽 목록 같은 메타데이터를 컨트롤러라는 별도 머신에 저장합니다. 토픽은 이름으로 구분해 저장하므로 orders는 하나만 있을 수 있습니다.',
      holds: REFUSED,
      at: 'quorum',
      mode: 'kraft',
    },
    {
      en: `Partitions are numbered from 0. payments has {partitions("payments")} partitions, so the last one is ${LAST_NEW}.`,
      ko: `파티션에는 이름 대신 번호가 붙고, 첫 번호는 0입니다. payments의 파티션은 {partitions("payments")}개이므로 마지막은 ${LAST_NEW}입니다.`,
      holds: 'partitions("payments") > 0',
      at: LAST_NEW,
    },
  ],
  remember: {
    en: 'Topic names are unique within a cluster, and partitions are numbered from 0.',
    ko: '한 클러스터에서 토픽 이름은 중복될 수 없고, 파티션 번호는 0부터 셉니다.',
  },
  simplified: {
    en: 'This cluster has one broker, so each partition has one replica. Production topics usually have three.',
    ko: '여기서는 브로커가 한 대라서 파티션마다 복제본이 하나입니다. 운영 환경에서는 보통 세 개를 둡니다.',
  },
  documentation: ['Operations: Adding and removing topics', 'TopicExistsException (TOPIC_ALREADY_EXISTS)'],
};
