import { oneBroker } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';
import { WRITING } from '../../format/openings.ts';
import { cityOrders } from '../../format/city-orders.ts';

const NOW_IN = 'latest("RecordsAppended topic=orders role=leader", "partition")';
const REFUSAL = 'CommandRefused error=InvalidPartitionsException';

export const growing: Lesson = {
  format: 1,
  id: 'growing-moves-keys',
  modes: ['zookeeper', 'kraft'],
  title: { en: 'Adding partitions remaps keys', ko: '파티션을 늘리면 키의 파티션이 바뀐다' },
  question: {
    en: 'What happens to my keys when I add partitions to a topic?',
    ko: '토픽의 파티션을 늘리면 키는 어떻게 될까요?',
  },
  run: {
    seed: 7,
    cluster: oneBroker({
      topics: [{ topic: 'orders', partitionCount: 1, replicationFactor: 1 }],
      producers: [
        {
          name: 'producer-1',
          config: {
            ...cityOrders(1),
            keys: ['cairo'],
            keyCount: 1,
            configs: { acks: 'all', 'metadata.max.age.ms': '4000' },
          },
        },
      ],
      consumers: [],
    }),
    commands: [],
    open: WRITING,
  },
  look: { stage: 'partitions' },
  reveals: ['producers'],
  situation: [
    {
      en: 'Every record from producer-1 has the same key, {key("orders-0", 0)}. The records are related and must be read in order.',
      ko: 'producer-1의 레코드는 키가 모두 {key("orders-0", 0)}입니다. 서로 이어지는 기록이라 순서대로 읽어야 합니다.',
      holds: 'key("orders-0", 0) == key("orders-0", logEndOffset("orders-0") - 1)',
      at: 'producer-1',
    },
    {
      en: 'All {logEndOffset("orders-0")} records so far are in orders-0, the only partition.',
      ko: '지금까지 {logEndOffset("orders-0")}개가 하나뿐인 파티션 orders-0에 들어 있습니다.',
      holds: 'partitions("orders") == 1 && logEndOffset("orders-0") > 0',
      at: 'orders-0',
    },
  ],
  prediction: {
    question: {
      en: 'You add a second partition to orders. Where will the records with this key be?',
      ko: 'orders에 두 번째 파티션이 생깁니다. 그러면 이 키의 레코드는 어디에 있을까요?',
    },
    answers: [
      {
        en: 'All in orders-0: a key never changes partition',
        ko: '모두 orders-0에. 키의 파티션은 바뀌지 않으니까',
        holds: `${NOW_IN} == 0`,
        reply: {
          en: `A key maps to the same partition only while the partition count stays the same. New records now go to orders-{${NOW_IN}}.`,
          ko: `키의 파티션은 파티션 수가 그대로일 때만 그대로입니다. orders-{${NOW_IN}}에 새 레코드가 들어온 것을 보세요.`,
          holds: `${NOW_IN} != 0`,
          at: `orders-{${NOW_IN}}`,
        },
      },
      {
        en: 'All in the new partition: Kafka moves the old records',
        ko: '모두 새 파티션에. 카프카가 예전 레코드도 옮기니까',
        holds: `${NOW_IN} != 0 && logStartOffset("orders-0") > 0`,
        reply: {
          en: 'Kafka never moves a record to another partition. orders-0 still has its {logEndOffset("orders-0")} records.',
          ko: '카프카는 레코드를 다른 파티션으로 옮기지 않습니다. orders-0을 보면 레코드 {logEndOffset("orders-0")}개가 그대로 있습니다.',
          holds: 'logStartOffset("orders-0") == 0',
          at: 'orders-0',
        },
      },
      {
        en: 'Old records in orders-0, new records in the new partition',
        ko: '예전 것은 orders-0에, 새것은 다른 파티션에',
        holds: `${NOW_IN} != 0 && logStartOffset("orders-0") == 0`,
        reply: {
          en: 'Correct. The records with this key are now in two partitions, with no order guaranteed between them.',
          ko: '맞습니다. 이 키의 레코드는 이제 두 파티션에 나뉘어 있고, 둘 사이에는 순서가 보장되지 않습니다.',
          holds: `${NOW_IN} != 0`,
          at: `orders-{${NOW_IN}}`,
        },
      },
    ],
  },
  task: {
    en: 'Add a second partition to orders. Once new records go there, ask Kafka to remove it with the button below.',
    ko: 'orders에 두 번째 파티션을 만드세요. 새 레코드가 그쪽으로 가면 아래 버튼으로 파티션을 다시 줄여 보세요.',
    showsActions: true,
    goals: [
      {
        en: 'New records with the key go to another partition',
        ko: '이 키의 새 레코드가 다른 파티션으로 간다',
        when: `partitions("orders") > 1 && ${NOW_IN} != 0`,
      },
      {
        en: 'Kafka has rejected a lower partition count',
        ko: '카프카가 파티션 줄이기를 거부했다',
        when: `since("${REFUSAL}") < since("PartitionsAdded")`,
      },
    ],
    hints: [
      {
        en: 'The producer uses the new partition once it has refreshed its metadata.',
        ko: '프로듀서는 메타데이터를 갱신한 뒤에 새 파티션을 씁니다.',
      },
      {
        en: 'Press “Grow to 2 partitions”. After the first goal, press “Shrink to 1”.',
        ko: '‘파티션 2개로 늘리기’를 누르세요. 첫 목표가 달성되면 ‘1개로 줄이기’를 누르세요.',
      },
    ],
  },
  solution: [
    {
      button: { en: 'Grow to 2 partitions', ko: '파티션 2개로 늘리기' },
      when: 'partitions("orders") == 1',
      command: { type: 'createPartitions', topic: 'orders', totalCount: 2 },
    },
    {
      button: { en: 'Shrink to 1', ko: '1개로 줄이기' },
      when: `${NOW_IN} != 0`,
      command: { type: 'createPartitions', topic: 'orders', totalCount: 1 },
    },
  ],
  explanation: [
    {
      en: `The producer hashes the key and takes the remainder after dividing by the partition count. With {partitions("orders")} partitions, the result is partition {${NOW_IN}}.`,
      ko: `프로듀서는 키의 해시를 파티션 수로 나눈 나머지를 파티션으로 삼습니다. 파티션이 {partitions("orders")}개일 때 나머지는 {${NOW_IN}}입니다.`,
      holds: `${NOW_IN} != 0`,
      at: 'producer-1',
    },
    {
      en: `Kafka never removes a partition, because its records would be lost. It responded: “{latest("${REFUSAL}", "message")}”`,
      ko: `파티션을 없애면 그 안의 레코드도 사라지므로 카프카는 줄이지 않습니다. 카프카의 답은 “{latest("${REFUSAL}", "message")}”입니다.`,
      holds: `count("${REFUSAL}") > 0`,
      at: 'orders-0',
    },
  ],
  remember: {
    en: 'You can add partitions but never remove them, and adding them changes which partition a key maps to.',
    ko: '파티션은 늘릴 수만 있고, 늘리면 키가 가는 곳이 바뀝니다.',
  },
  simplified: {
    en: 'This producer refreshes its metadata every 4 seconds to find new partitions. The default is 5 minutes (metadata.max.age.ms).',
    ko: '이 프로듀서는 새 파티션이 있는지 4초마다 확인합니다. 기본값은 5분입니다(metadata.max.age.ms).',
  },
  documentation: ['Operations: Modifying topics', 'metadata.max.age.ms', 'kafka-topics --alter --partitions'],
  recorded: 'grow-partitions',
  anchor: { real: 'createPartitions', here: ['PartitionsAdded'] },
};
