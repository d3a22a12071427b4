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
  title: { en: 'Adding partitions to a live topic', ko: '운영 중인 토픽에 파티션 추가하기' },
  question: {
    en: 'What happens to my keys when I add partitions?',
    ko: '파티션을 늘리면 키는 어떻게 될까요?',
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
  showsCode: ['producer-1'],
  look: { stage: 'partitions' },
  reveals: ['producers'],
  situation: [
    {
      en: 'The shop is growing, and a colleague wants to add partitions to orders. But the Cairo warehouse must get its orders in sequence, which is why they all have the key {key("orders-0", 0)}.',
      ko: '쇼핑몰이 커지자 동료가 orders의 파티션을 늘리자고 합니다. 그런데 카이로 창고는 주문을 순서대로 받아야 해서, 그 주문에는 모두 {key("orders-0", 0)} 키를 붙이고 있습니다.',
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
        en: 'The old and the new ones in orders-0',
        ko: '기존 것도 새것도 orders-0에 남는다',
        holds: `${NOW_IN} == 0`,
        reply: {
          en: `Some keys do stay when the partition count changes, but this one did not. New records now go to orders-{${NOW_IN}}.`,
          ko: `파티션 수가 바뀌어도 그대로인 키가 있지만 이 키는 옮겨 갔습니다. orders-{${NOW_IN}}에 새 레코드가 들어온 것을 보세요.`,
          holds: `${NOW_IN} != 0`,
          at: `orders-{${NOW_IN}}`,
        },
      },
      {
        en: 'The old and the new ones in the added partition',
        ko: '기존 것도 새것도 추가한 파티션인 orders-1로 옮겨 간다',
        holds: `${NOW_IN} != 0 && logStartOffset("orders-0") > 0`,
        reply: {
          en: 'Kafka never moves a record to another partition. orders-0 still has its {logEndOffset("orders-0")} records.',
          ko: '카프카는 레코드를 다른 파티션으로 옮기지 않습니다. orders-0을 보면 레코드 {logEndOffset("orders-0")}개가 그대로 있습니다.',
          holds: 'logStartOffset("orders-0") == 0',
          at: 'orders-0',
        },
      },
      {
        en: 'Old ones in orders-0, new ones in orders-1',
        ko: '기존 것은 orders-0, 새것은 orders-1에 있다',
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
    en: 'Find out where this key goes when orders has two partitions. Then find out whether you can undo the change.',
    ko: 'orders의 파티션이 둘이 되면 이 키가 어디로 가는지 확인하세요. 그다음 변경을 되돌릴 수 있는지도 알아보세요.',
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
      en: `The producer divides the key’s hash by the partition count and takes the remainder. With the new count, that is partition {${NOW_IN}}. A consumer can now get this order before older ones in orders-0.`,
      ko: `프로듀서는 키의 해시를 파티션 수로 나눈 나머지로 파티션을 고릅니다. 파티션 수가 바뀌자 그 값이 {${NOW_IN}}(이)가 됐습니다. 이제 컨슈머는 orders-0의 예전 주문보다 이 주문을 먼저 받을 수 있습니다.`,
      holds: `${NOW_IN} != 0`,
      at: `orders-{${NOW_IN}}`,
      replay: {
        until: 'firstAt("RecordsAppended topic=orders partition=1")',
        shows: `${NOW_IN} != 0 && logStartOffset("orders-0") == 0`,
      },
    },
    {
      en: `Kafka never removes a partition, because its records would be lost. It responded: “{latest("${REFUSAL}", "message")}”`,
      ko: `파티션을 없애면 그 안의 레코드도 사라지므로 카프카는 줄이지 않습니다. 카프카의 답은 “{latest("${REFUSAL}", "message")}”입니다.`,
      holds: `count("${REFUSAL}") > 0`,
      replay: { until: `latestAt("${REFUSAL}")`, shows: 'partitions("orders") > 1' },
      at: 'orders-0',
    },
  ],
  remember: {
    en: 'You can add partitions but never remove them, and adding them can change which partition a key maps to.',
    ko: '파티션은 늘릴 수만 있고, 늘리면 키가 가는 곳이 바뀔 수 있습니다.',
  },
  production: {
    en: 'If order matters, pause the producers and let the consumers catch up before you add partitions. Also set auto.offset.reset=earliest first. With latest, a group skips the records that reach a new partition before it starts reading there.',
    ko: '순서가 중요하다면 프로듀서를 멈추고 컨슈머가 다 따라잡은 뒤에 파티션을 늘리세요. auto.offset.reset=earliest도 미리 설정하세요. latest이면 그룹이 새 파티션을 읽기 시작하기 전에 들어온 레코드를 건너뜁니다.',
    configs: [{ of: 'consumer', name: 'auto.offset.reset', value: 'earliest', default: 'latest' }],
    commands: ['kafka-topics.sh --bootstrap-server localhost:9092 --alter --topic orders --partitions 6'],
    link: '41/operations/basic-kafka-operations/#modifying-topics',
  },
  simplified: {
    en: 'This producer refreshes its metadata every 4 seconds to find new partitions. The default is 5 minutes (metadata.max.age.ms).',
    ko: '이 프로듀서는 새 파티션이 있는지 4초마다 확인합니다. 기본값은 5분입니다(metadata.max.age.ms).',
  },
  documentation: ['Operations: Modifying topics', 'metadata.max.age.ms', 'kafka-topics --alter --partitions'],
  recorded: 'grow-partitions',
  anchor: { real: 'createPartitions', here: ['PartitionsAdded'] },
};
