import { manualProducer } from '../../../scenario/format/building-blocks.ts';
import { EMPTY_PARTS } from '../../format/lesson-json.ts';
import type { Lesson } from '../../format/lesson.ts';
import { ordersCluster } from '../clusters/orders.ts';

export const emptyingATopic: Lesson = {
  format: 1,
  ...EMPTY_PARTS,
  id: 'emptying-a-topic',
  title: { en: 'Emptying a topic', ko: '토픽 비우기' },
  question: { en: 'How do I remove all the records of a topic?', ko: '토픽의 레코드를 모두 지우려면 어떻게 할까요?' },
  run: {
    seed: 1,
    cluster: ordersCluster(2, manualProducer('orders', { acks: 'all' }), []),
    cues: { ready: { event: 'BecameLeader topic=orders', afterMs: 3000 } },
    commands: [0, 0, 0, 0, 1, 1, 1].map((partition) => ({
      at: 'ready',
      command: { type: 'produce', client: 'producer-1', topic: 'orders', partition, key: 'test', value: 'test' },
    })),
    open: { when: 'acknowledged("producer-1") == 7', afterMs: 1000 },
  },
  look: { stage: 'partitions' },
  reveals: ['producers'],
  script: [
    {
      kind: 'caption',
      at: {},
      text: {
        en: 'The shop opens today, but orders is full of test orders that must not be shipped. You want to remove them and keep the topic with its settings.',
        ko: '오늘 쇼핑몰을 여는데 orders에 배송하면 안 되는 테스트 주문이 남아 있습니다. 토픽과 설정은 그대로 두고 테스트 주문만 지우려 합니다.',
      },
      pauses: true,
      target: 'orders-0',
    },
    {
      kind: 'question',
      at: {},
      text: {
        en: 'You delete the records of orders-0, at offsets 0 to 3. Which offset does its next order get?',
        ko: 'orders-0에서 오프셋 0부터 3까지의 레코드를 모두 지웁니다. 다음 주문의 오프셋은 무엇일까요?',
      },
      answers: [
        { en: '4, because the numbering continues', ko: '번호가 이어지므로 4' },
        { en: '0, because the log is empty once again', ko: '로그가 다시 비었으므로 0' },
        { en: '5, because the deletion takes an offset', ko: '삭제도 오프셋을 하나 쓰므로 5' },
      ],
      correct: 0,
      target: 'orders-0',
    },
    {
      kind: 'action',
      at: { afterMs: 500 },
      commands: [{ type: 'deleteRecords', topic: 'orders', partition: 0, beforeOffset: 4 }],
    },
    {
      kind: 'caption',
      at: { when: 'logStartOffset("orders-0") == 4', afterMs: 500 },
      text: {
        en: 'orders-0 is empty. Kafka moved its log start offset, the first offset that can be read, up to 4. This removes only the start of a log, never a record in its middle.',
        ko: 'orders-0이 비었습니다. 카프카는 읽을 수 있는 첫 오프셋인 로그 시작 오프셋을 4로 올렸습니다. 이 방법으로는 로그의 앞부분만 지울 수 있고 중간의 레코드만 골라 지울 수는 없습니다.',
      },
      pauses: true,
      target: 'orders-0',
    },
    {
      kind: 'action',
      at: { afterMs: 500 },
      commands: [0, 1].map((partition) => ({
        type: 'produce',
        client: 'producer-1',
        topic: 'orders',
        partition,
        key: 'real',
        value: 'real',
      })),
    },
    {
      kind: 'caption',
      at: { when: 'offsetOf("orders-0", "real") == 4 && offsetOf("orders-1", "real") == 3', afterMs: 1000 },
      text: {
        en: 'The first real orders have arrived, and the one in orders-0 got offset 4. But records are deleted by partition, so orders-1 still has its test orders.',
        ko: '첫 실제 주문들이 들어왔고 orders-0의 주문은 오프셋 4를 받았습니다. 그런데 삭제는 파티션 단위라서 orders-1에는 테스트 주문이 그대로 있습니다.',
      },
      pauses: true,
      target: 'record:orders-0#4',
    },
  ],
  task: {
    en: 'Remove the remaining test orders without losing a real one.',
    ko: '실제 주문은 잃지 말고 남은 테스트 주문을 지우세요.',
    showsActions: true,
    goals: [
      {
        en: 'Only the real orders are left',
        ko: '실제 주문만 남는다',
        when: 'logStartOffset("orders-1") == 3 && logStartOffset("orders-0") == 4',
      },
    ],
    allowed: ['admin'],
    deadEnds: [
      {
        en: 'A real order was deleted too, and Kafka cannot undo that.',
        ko: '실제 주문까지 지워졌습니다. 카프카에서는 삭제를 되돌릴 수 없습니다.',
        when: 'logStartOffset("orders-1") > 3 || logStartOffset("orders-0") > 4',
      },
    ],
    hints: [
      {
        en: 'Kafka deletes everything before the offset that you name. Find the first offset to keep.',
        ko: '카프카는 지정한 오프셋 앞의 레코드를 모두 지웁니다. 남겨야 할 첫 오프셋을 찾으세요.',
      },
      {
        en: 'Use the button below to delete the records of orders-1 before offset 3.',
        ko: '아래 버튼으로 orders-1에서 오프셋 3 앞의 레코드를 삭제하세요.',
      },
    ],
  },
  solution: [{ command: { type: 'deleteRecords', topic: 'orders', partition: 1, beforeOffset: 3 } }],
  explanation: [
    {
      en: 'No consumer can read the test orders now, but they are still in the file of orders-1, before its log start offset. They leave the disk only when their whole segment is deleted.',
      ko: '이제 어느 컨슈머도 테스트 주문을 읽을 수 없지만, orders-1의 파일에는 로그 시작 오프셋 앞에 그대로 남아 있습니다. 세그먼트가 통째로 삭제되어야 디스크에서 사라집니다.',
      holds: 'logStartOffset("orders-1") == 3 && has(segmentOffsets("orders-1", 1), 0)',
      at: 'disk:orders-1@b1',
      look: { stage: 'disk', partition: 'orders-1' },
    },
  ],
  remember: {
    en: 'Deleting records moves the start of a partition’s log. The topic and its settings stay, and the offsets continue.',
    ko: '레코드를 삭제하면 파티션의 로그 시작 위치가 옮겨집니다. 토픽과 설정은 남고 오프셋은 이어집니다.',
  },
  production: {
    en: 'To empty a topic, list each partition with the offset -1, which means its high watermark. Check the file first, because there is no undo. This works only if the topic’s cleanup.policy includes delete.',
    ko: '토픽을 비우려면 모든 파티션을 나열하고 오프셋에 하이워터마크를 뜻하는 -1을 적으세요. 되돌릴 수 없으니 파일을 먼저 확인하세요. cleanup.policy에 delete가 들어 있는 토픽에서만 됩니다.',
    commands: [
      `echo '{"version":1,"partitions":[{"topic":"orders","partition":0,"offset":-1},{"topic":"orders","partition":1,"offset":-1}]}' > empty.json`,
      'kafka-delete-records.sh --bootstrap-server localhost:9092 --offset-json-file empty.json',
    ],
    link: '41/configuration/topic-configs/#topicconfigs_cleanup.policy',
  },
  simplified: {
    en: 'The stage shows what can be read. Deleted records stay on disk until their whole segment is removed.',
    ko: '화면에는 읽을 수 있는 레코드만 나옵니다. 삭제한 레코드도 세그먼트가 통째로 지워질 때까지는 디스크에 남습니다.',
  },
  documentation: ['kafka-delete-records.sh', 'KIP-107'],
};
