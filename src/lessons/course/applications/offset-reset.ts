import type { Lesson } from '../../format/lesson.ts';
import { isDown } from '../../format/conditions.ts';
import { start, stop } from '../../format/moves.ts';
import { cityOrders } from '../../format/city-orders.ts';
import { APPLICATION_LESSON, member, ordersCluster } from '../clusters/orders.ts';

const COMMITTED = 'committed("billing", "orders-0")';
const STARTED_AT = 'first("PositionReset topic=orders", "offset")';
const HAS_RESUMED = `${STARTED_AT} == opening(${COMMITTED})`;
const HAS_REPLAYED = 'count("RecordsConsumed topic=orders baseOffset=0") > 0';

export const offsetReset: Lesson = {
  ...APPLICATION_LESSON,
  id: 'offset-reset',
  title: { en: 'Replaying a topic', ko: '토픽을 처음부터 다시 읽기' },
  question: { en: 'How do I process old records again?', ko: '지난 레코드를 다시 처리하려면 어떻게 할까요?' },
  run: {
    seed: 53,
    cluster: ordersCluster(1, cityOrders(1, { recordCount: 4 }), [member()]),
    commands: [{ at: { when: `${COMMITTED} == 4` }, command: { type: 'stopProcess', machine: 'consumer-1' } }],
    open: { event: 'ProcessExited host=consumer-1', afterMs: 1000 },
  },
  showsCode: ['consumer-1'],
  situation: [
    {
      en: `The group billing has processed all {${COMMITTED}} orders, but with the wrong tax rate. You have fixed the bug and want to bill them again.`,
      ko: `그룹 billing이 주문 {${COMMITTED}}개를 모두 처리했는데 세율이 틀렸습니다. 버그를 고쳤으니 처음부터 다시 청구하려고 합니다.`,
      holds: `${COMMITTED} == logEndOffset("orders-0")`,
      at: 'committed-offset:orders-0',
    },
    {
      en: 'consumer-1 is stopped. Its configuration says auto.offset.reset=earliest.',
      ko: 'consumer-1은 멈춰 있습니다. 설정은 auto.offset.reset=earliest입니다.',
      holds: `${isDown('consumer-1')} && setting("consumer-1", "auto.offset.reset") == "earliest"`,
      at: 'consumer-1',
    },
  ],
  prediction: {
    question: {
      en: 'You start consumer-1. Which of the orders does it read?',
      ko: 'consumer-1을 시작하면 어느 주문을 읽을까요?',
    },
    answers: [
      {
        en: 'All of the orders',
        ko: '주문을 모두 읽는다',
        holds: `${STARTED_AT} == 0`,
        reply: {
          en: `auto.offset.reset applies only if the group has no valid committed offset. This group had one, so it started at offset {${STARTED_AT}}.`,
          ko: `auto.offset.reset은 유효한 커밋된 오프셋이 없을 때만 적용됩니다. 이 그룹에는 있었으므로 오프셋 {${STARTED_AT}}에서 시작했습니다.`,
          holds: HAS_RESUMED,
          at: 'committed-offset:orders-0',
        },
      },
      {
        en: 'The last order',
        ko: '마지막 것만 읽는다',
        holds: `${STARTED_AT} == opening(${COMMITTED}) - 1`,
        reply: {
          en: `The committed offset names the next record to read. Offset {${STARTED_AT}} comes after the last of those orders.`,
          ko: `커밋된 오프셋은 다음에 읽을 레코드를 가리킵니다. 오프셋 {${STARTED_AT}}(은)는 마지막 주문의 다음입니다.`,
          holds: HAS_RESUMED,
          at: 'committed-offset:orders-0',
        },
      },
      {
        en: 'None of the orders',
        ko: '주문을 하나도 읽지 않는다',
        holds: HAS_RESUMED,
        reply: {
          en: 'Correct. A valid committed offset takes precedence over auto.offset.reset, so you had to move it.',
          ko: '맞습니다. 유효한 커밋된 오프셋이 auto.offset.reset보다 우선하므로 오프셋을 직접 옮겨야 했습니다.',
          holds: HAS_RESUMED,
          at: 'committed-offset:orders-0',
        },
      },
    ],
    replay: {
      until: 'firstAt("PositionReset topic=orders")',
      shows: `position("consumer-1", "orders-0") == opening(${COMMITTED})`,
    },
  },
  task: {
    en: 'First find out where consumer-1 starts as it is. Then get all the orders billed again.',
    ko: '먼저 지금 상태에서 consumer-1이 어디부터 읽는지 확인하세요. 그다음 모든 주문이 다시 청구되게 하세요.',
    showsActions: true,
    goals: [
      {
        en: 'consumer-1 starts at the committed offset',
        ko: 'consumer-1이 커밋된 오프셋에서 시작한다',
        when: HAS_RESUMED,
      },
      { en: 'The orders are read again from offset 0', ko: '오프셋 0부터 주문을 다시 읽는다', when: HAS_REPLAYED },
    ],
    inOrder: true,
    deadEnds: [
      {
        en: 'You reset the offset before testing your prediction. Start consumer-1 first.',
        ko: '예측을 확인하기 전에 오프셋을 재설정했습니다. 먼저 consumer-1을 시작하세요.',
        when: `${STARTED_AT} < opening(${COMMITTED}) || (count("PositionReset") == 0 && ${COMMITTED} < opening(${COMMITTED}))`,
      },
    ],
    hints: [
      {
        en: 'Kafka resets a group’s offsets only while the group has no members.',
        ko: '카프카는 그룹에 멤버가 없을 때만 오프셋을 재설정해 줍니다.',
      },
      {
        en: 'Press “Start consumer-1”, “Stop consumer-1” and “Reset to earliest”, then start it again.',
        ko: '‘consumer-1 시작’, ‘consumer-1 정상 종료’, ‘처음으로 재설정’을 차례로 누른 뒤 다시 시작하세요.',
      },
    ],
  },
  solution: [
    start('consumer-1', 'count("PositionReset") == 0'),
    stop('consumer-1', `${HAS_RESUMED} && ${COMMITTED} > 0`),
    {
      button: { en: 'Reset to earliest', ko: '처음으로 재설정' },
      when: `${HAS_RESUMED} && members("billing") == 0 && ${COMMITTED} > 0`,
      command: { type: 'resetOffsets', group: 'billing', topic: 'orders', partition: 0, to: 'earliest' },
    },
    start('consumer-1', `${COMMITTED} == 0`),
  ],
  explanation: [
    {
      en: `consumer-1 found the committed offset {${STARTED_AT}} and started there, after the last order. It had no reason to consult auto.offset.reset, which says where to start without a valid offset.`,
      ko: `consumer-1은 커밋된 오프셋 {${STARTED_AT}}(을)를 찾아 마지막 주문 다음에서 시작했습니다. auto.offset.reset은 유효한 오프셋이 없을 때 시작할 곳을 정하므로 쓰일 일이 없었습니다.`,
      holds: HAS_RESUMED,
      at: 'committed-offset:orders-0',
      replay: {
        until: 'firstAt("PositionReset topic=orders")',
        shows: `position("consumer-1", "orders-0") == opening(${COMMITTED})`,
      },
    },
    {
      en: 'From offset 0, it got the orders again. Reading removes nothing, so you can go back as far as the topic’s retention, the time for which it stores records.',
      ko: '오프셋 0에서 시작하자 주문을 다시 받았습니다. 읽어도 레코드는 사라지지 않으므로 오프셋만 이전 위치로 되돌리면 됩니다. 토픽이 레코드를 저장해 두는 보존 기간 안이라면 어디로든 돌아갈 수 있습니다.',
      holds: HAS_REPLAYED,
      at: 'position:orders-0',
      replay: {
        until: 'firstAt("RecordsConsumed topic=orders baseOffset=0")',
        shows: 'has(received("consumer-1"), value("orders-0", 0))',
      },
    },
    {
      en: 'A reset needs an empty group. A running member would keep its position and overwrite the reset with its next commit.',
      ko: '재설정하려면 그룹이 비어 있어야 합니다. 실행 중인 멤버가 있다면 자기 위치에서 계속 읽다가 다음 커밋으로 재설정한 값을 덮어쓸 것이기 때문입니다.',
      general: true,
      at: 'committed-offset:orders-0',
    },
  ],
  remember: {
    en: 'To replay, stop the group and reset its offsets. auto.offset.reset matters only when there is no valid offset.',
    ko: '다시 읽으려면 그룹을 멈추고 오프셋을 재설정하세요. auto.offset.reset은 유효한 오프셋이 없을 때만 쓰입니다.',
  },
  production: {
    en: 'A replay repeats every side effect, including emails and payments, so make those safe first. Stop the group, and note its offsets with the first command. The second resets a group; here it names a spare one, because billing is running.',
    ko: '다시 읽으면 이메일과 결제 같은 부수 효과도 모두 반복되니 먼저 대비하세요. 그룹을 멈추고 첫 명령으로 현재 오프셋을 적어 두세요. 두 번째 명령이 오프셋을 되돌립니다. 지금은 billing이 실행 중이어서 연습용 그룹을 지정했습니다.',
    configs: [{ of: 'consumer', name: 'auto.offset.reset', default: 'latest' }],
    commands: [
      'kafka-consumer-groups.sh --bootstrap-server localhost:9092 --group billing --describe',
      'kafka-consumer-groups.sh --bootstrap-server localhost:9092 --group billing-test --topic orders --reset-offsets --to-earliest --execute',
    ],
    link: '41/operations/basic-kafka-operations/#managing-consumer-groups',
  },
  simplified: {
    en: 'This consumer only counts the records, and has no side effects.',
    ko: '이 컨슈머는 레코드를 세기만 하고 부수 효과는 일으키지 않습니다.',
  },
  documentation: ['auto.offset.reset', 'kafka-consumer-groups --reset-offsets'],
};
