import { oneBroker, steadyProducer } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';

const NOW_IN = 'latest("RecordsAppended topic=orders role=leader", "partition")';
const REFUSAL = 'CommandRefused error=InvalidPartitionsException';

export const growing: Lesson = {
  format: 1,
  id: 'growing-moves-keys',
  title: { en: 'Partitions grow, and keys move', ko: '파티션이 늘면 키가 옮겨 간다' },
  question: {
    en: 'What happens to my keys when a topic gets more partitions?',
    ko: '토픽의 파티션을 늘리면 키는 어떻게 될까요?',
  },
  run: {
    seed: 7,
    cluster: oneBroker({
      topics: [{ topic: 'orders', partitionCount: 1, replicationFactor: 1 }],
      producers: [
        {
          name: 'producer-1',
          config: { ...steadyProducer(2), keyCount: 1, configs: { acks: 'all', 'metadata.max.age.ms': '4000' } },
        },
      ],
      consumers: [],
    }),
    commands: [],
    openMs: 17_000,
  },
  situation: [
    {
      en: 'All records of producer-1 have the same key, {key("orders-0", 0)}. They belong together and must be read in order.',
      ko: 'producer-1의 레코드는 키가 모두 {key("orders-0", 0)}입니다. 서로 이어지는 기록이라 순서대로 읽어야 합니다.',
      holds: 'key("orders-0", 0) == key("orders-0", logEndOffset("orders-0") - 1)',
      at: 'producer-1',
    },
    {
      en: 'They all lie in orders-0, the only partition: {logEndOffset("orders-0")} so far.',
      ko: '지금까지 {logEndOffset("orders-0")}개가 하나뿐인 파티션 orders-0에 들어 있습니다.',
      holds: 'partitions("orders") == 1 && logEndOffset("orders-0") > 0',
      at: 'orders-0',
    },
  ],
  prediction: {
    question: {
      en: 'orders gets a second partition. Where do the records of this key lie then?',
      ko: 'orders에 두 번째 파티션이 생깁니다. 그러면 이 키의 레코드는 어디에 있을까요?',
    },
    answers: [
      {
        en: 'All in orders-0: a key keeps its partition',
        ko: '모두 orders-0에. 키의 파티션은 바뀌지 않으니까',
        holds: `${NOW_IN} == 0`,
        reply: {
          en: `A key has a partition only as long as their number stays the same. Look at orders-{${NOW_IN}}: new records come there now.`,
          ko: `키의 파티션은 파티션 수가 그대로일 때만 그대로입니다. orders-{${NOW_IN}}에 새 레코드가 들어온 것을 보세요.`,
          holds: `${NOW_IN} != 0`,
          at: `orders-{${NOW_IN}}`,
        },
      },
      {
        en: 'All in the new one: Kafka takes the old records along',
        ko: '모두 새 파티션에. 카프카가 예전 레코드도 옮기니까',
        holds: `${NOW_IN} != 0 && logStartOffset("orders-0") > 0`,
        reply: {
          en: 'Kafka never moves a record to another partition. Look at orders-0: its {logEndOffset("orders-0")} records are still there.',
          ko: '카프카는 레코드를 다른 파티션으로 옮기지 않습니다. orders-0을 보면 레코드 {logEndOffset("orders-0")}개가 그대로 있습니다.',
          holds: 'logStartOffset("orders-0") == 0',
          at: 'orders-0',
        },
      },
      {
        en: 'Old ones in orders-0, new ones in the other',
        ko: '예전 것은 orders-0에, 새것은 다른 파티션에',
        holds: `${NOW_IN} != 0 && logStartOffset("orders-0") == 0`,
        reply: {
          en: 'That is what happened. The records of this key are in two partitions now, and no order holds between them.',
          ko: '그대로 되었습니다. 이 키의 레코드는 이제 두 파티션에 나뉘어 있고, 둘 사이에는 순서가 없습니다.',
          holds: `${NOW_IN} != 0`,
          at: `orders-{${NOW_IN}}`,
        },
      },
    ],
  },
  task: {
    en: 'Give orders a second partition. When the records have moved, try to take it away again.',
    ko: 'orders에 두 번째 파티션을 만드세요. 레코드가 옮겨 가면 파티션을 다시 줄여 보세요.',
    goals: [
      {
        en: 'New records of the key go to another partition',
        ko: '이 키의 새 레코드가 다른 파티션으로 간다',
        when: `partitions("orders") > 1 && ${NOW_IN} != 0`,
      },
      {
        en: 'Kafka has refused to take a partition away',
        ko: '카프카가 파티션 줄이기를 거절했다',
        when: `count("${REFUSAL}") > 0`,
      },
    ],
    hints: [
      {
        en: 'The number of partitions belongs to the topic. Its menu is at the tank.',
        ko: '파티션 수는 토픽에 속합니다. 토픽의 메뉴는 수조에 있습니다.',
      },
      {
        en: 'Click the tank of orders-0, choose More partitions…, and ask for 2 in all. Later ask for 1.',
        ko: 'orders-0의 수조를 눌러 ‘파티션 늘리기…’를 고르고 전체를 2로 하세요. 나중에 1로도 해 보세요.',
      },
    ],
  },
  solution: [
    { command: { type: 'createPartitions', topic: 'orders', totalCount: 2 } },
    { when: `${NOW_IN} != 0`, command: { type: 'createPartitions', topic: 'orders', totalCount: 1 } },
  ],
  explanation: [
    {
      en: `The producer divides a hash of the key by the number of partitions, and the remainder is the partition. With {partitions("orders")} partitions it is {${NOW_IN}}.`,
      ko: `프로듀서는 키의 해시를 파티션 수로 나눈 나머지를 파티션으로 삼습니다. 파티션이 {partitions("orders")}개일 때 나머지는 {${NOW_IN}}입니다.`,
      holds: `${NOW_IN} != 0`,
      at: 'producer-1',
    },
    {
      en: `Kafka never takes a partition away, as its records would go with it: “{latest("${REFUSAL}", "message")}”`,
      ko: `파티션을 없애면 그 안의 레코드도 사라지므로 카프카는 줄이지 않습니다. 카프카의 답은 “{latest("${REFUSAL}", "message")}”입니다.`,
      holds: `count("${REFUSAL}") > 0`,
      at: 'orders-0',
    },
  ],
  remember: {
    en: 'Partitions can be added and never taken away, and adding them sends keys elsewhere.',
    ko: '파티션은 늘릴 수만 있고, 늘리면 키가 가는 곳이 바뀝니다.',
  },
  simplified: {
    en: 'This producer looks for new partitions every 4 seconds. By default it does so every 5 minutes (metadata.max.age.ms).',
    ko: '이 프로듀서는 새 파티션이 있는지 4초마다 확인합니다. 기본값은 5분입니다(metadata.max.age.ms).',
  },
  documentation: ['Operations: Modifying topics', 'metadata.max.age.ms', 'kafka-topics --alter --partitions'],
  recorded: 'grow-partitions',
  anchor: { real: 'createPartitions', here: ['PartitionsAdded'] },
};
