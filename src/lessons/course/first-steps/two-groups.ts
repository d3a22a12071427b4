import type { Lesson } from '../../format/lesson.ts';
import { isDown } from '../../format/conditions.ts';
import { stop } from '../../format/moves.ts';
import { cityOrders } from '../../format/city-orders.ts';
import { APPLICATION_LESSON, member, ordersCluster } from '../clusters/orders.ts';

const FIRST_READ = 'first("RecordsConsumed client=consumer-2", "baseOffset")';
const IS_SEPARATE = 'groupOf("consumer-2") != "billing"';
const HAS_READ = `${IS_SEPARATE} && ${FIRST_READ} >= 0`;
const AHEAD_BY = 'position("consumer-2", "orders-0") - committed("billing", "orders-0")';

export const twoGroups: Lesson = {
  ...APPLICATION_LESSON,
  id: 'two-groups',
  title: { en: 'Two groups read one topic', ko: '두 그룹이 한 토픽을 읽을 때' },
  question: {
    en: 'How can two services both get every record?',
    ko: '두 서비스가 모든 레코드를 각각 받으려면 어떻게 할까요?',
  },
  run: {
    seed: 54,
    cluster: ordersCluster(1, cityOrders(0.3), [member()]),
    commands: [],
    open: { when: 'committed("billing", "orders-0") >= 3' },
  },
  situation: [
    {
      en: 'The group billing has processed and committed the first {committed("billing", "orders-0")} orders.',
      ko: '그룹 billing은 처음 주문 {committed("billing", "orders-0")}개를 처리하고 커밋했습니다.',
      holds: 'committed("billing", "orders-0") > 1',
      at: 'group:billing',
    },
    {
      en: 'A new shipping service needs the orders too. Its consumer has its own group.id, and auto.offset.reset=earliest.',
      ko: '새로 만든 배송 서비스에도 주문이 필요합니다. 이 서비스의 컨슈머는 별도의 group.id와 auto.offset.reset=earliest를 씁니다.',
      general: true,
      at: 'orders-0',
    },
  ],
  prediction: {
    question: { en: 'Which orders will the new group get?', ko: '새 그룹은 어느 주문을 받을까요?' },
    answers: [
      {
        en: 'All of them, from offset 0',
        ko: '오프셋 0부터 전부',
        holds: `${FIRST_READ} == 0`,
        reply: {
          en: 'Correct. Each group has its own committed offsets, and the new one had none yet.',
          ko: '맞습니다. 커밋된 오프셋은 그룹마다 따로 있고, 새 그룹에는 아직 없었습니다.',
          holds: `${FIRST_READ} == 0`,
          at: 'consumer-2',
        },
      },
      {
        en: 'Only those that billing has not taken',
        ko: 'billing이 가져가지 않은 것만',
        holds: `${FIRST_READ} > 0`,
        reply: {
          en: 'Reading does not take a record out of the log. consumer-2 began at offset 0, which billing had already processed.',
          ko: '읽는다고 레코드가 로그에서 빠지지는 않습니다. consumer-2는 billing이 이미 처리한 오프셋 0부터 읽었습니다.',
          holds: `${FIRST_READ} == 0`,
          at: 'orders-0',
        },
      },
      {
        en: 'None: the only partition is already assigned',
        ko: '하나뿐인 파티션이 이미 할당되어 받지 못한다',
        holds: 'count("RecordsConsumed client=consumer-2") == 0',
        reply: {
          en: 'A partition has one consumer in each group. Any number of groups can read it at the same time.',
          ko: '파티션을 맡는 컨슈머는 그룹마다 하나입니다. 그룹은 몇 개든 같은 파티션을 동시에 읽을 수 있습니다.',
          holds: HAS_READ,
          at: 'consumer-2',
        },
      },
    ],
  },
  task: {
    en: 'Add the group shipping. Then stop billing’s consumer, and see whether shipping has to wait.',
    ko: '그룹 shipping을 추가하세요. 그다음 billing의 컨슈머를 멈추고 shipping도 기다리는지 보세요.',
    showsActions: true,
    goals: [
      { en: 'A second group reads the orders', ko: '두 번째 그룹이 주문을 읽는다', when: HAS_READ },
      {
        en: 'It moves ahead while billing is down',
        ko: 'billing이 멈춘 동안에도 계속 읽는다',
        when: `${isDown('consumer-1')} && ${AHEAD_BY} >= 2`,
      },
    ],
    inOrder: true,
    deadEnds: [
      {
        en: 'consumer-2 joined billing, so it shares that group’s work. Add a new group instead.',
        ko: 'consumer-2가 billing에 들어가 그 그룹의 일을 나누게 되었습니다. 새 그룹을 추가하세요.',
        when: 'groupOf("consumer-2") == "billing"',
      },
    ],
    hints: [
      {
        en: 'A group comes into being when a consumer first uses its group.id.',
        ko: '그룹은 컨슈머가 그 group.id를 처음 쓸 때 생깁니다.',
      },
      {
        en: 'Press “Add the group shipping”. Once it reads, press “Stop consumer-1”.',
        ko: '‘그룹 shipping 추가’를 누르세요. 읽기 시작하면 ‘consumer-1 정상 종료’를 누르세요.',
      },
    ],
  },
  solution: [
    {
      button: { en: 'Add the group shipping', ko: '그룹 shipping 추가' },
      when: 'count("ProcessStarting host=consumer-2") == 0',
      command: { type: 'addConsumer', name: 'consumer-2', config: member({}, { group: 'shipping' }) },
    },
    stop('consumer-1', HAS_READ),
  ],
  explanation: [
    {
      en: 'billing will resume at offset {committed("billing", "orders-0")}, while {groupOf("consumer-2")} has reached {position("consumer-2", "orders-0")}. A slow or stopped group holds up neither the producer nor other groups.',
      ko: 'billing은 오프셋 {committed("billing", "orders-0")}부터 이어 읽을 것이고, {groupOf("consumer-2")} 그룹은 {position("consumer-2", "orders-0")}까지 왔습니다. 느리거나 멈춘 그룹이 있어도 프로듀서와 다른 그룹은 기다리지 않습니다.',
      holds: `${AHEAD_BY} > 0`,
      at: 'consumer-2',
    },
    {
      en: 'Both groups read the same log. Kafka does not copy the records for a group; it stores just one offset for each partition.',
      ko: '두 그룹은 같은 로그를 읽습니다. 카프카는 그룹마다 레코드를 복사하지 않고 파티션별 오프셋 하나만 저장합니다.',
      general: true,
      at: 'orders-0',
    },
  ],
  remember: {
    en: 'Consumers with the same group.id share the records. Each different group.id gets all of them.',
    ko: 'group.id가 같은 컨슈머는 레코드를 나누어 받고, group.id가 다르면 각자 전부 받습니다.',
  },
  simplified: {
    en: 'The default for auto.offset.reset is latest. With it, a new group gets only the records written after it starts.',
    ko: 'auto.offset.reset의 기본값은 latest입니다. 이때 새 그룹은 시작한 뒤에 기록된 레코드만 받습니다.',
  },
  documentation: ['group.id', 'auto.offset.reset', 'KafkaConsumer: Consumer Groups and Topic Subscriptions'],
};
