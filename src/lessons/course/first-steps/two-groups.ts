import type { Lesson } from '../../format/lesson.ts';
import { isDown } from '../../format/conditions.ts';
import { stop } from '../../format/moves.ts';
import { cityOrders } from '../../format/city-orders.ts';
import { APPLICATION_LESSON, member, ordersCluster } from '../clusters/orders.ts';
import { conceptsBefore } from '../../format/concepts.ts';

const FIRST_READ = 'first("RecordsConsumed client=consumer-2", "baseOffset")';
const IS_SEPARATE = 'groupOf("consumer-2") != "billing"';
const HAS_READ = `${IS_SEPARATE} && ${FIRST_READ} >= 0`;
const AHEAD_BY = 'position("consumer-2", "orders-0") - committed("billing", "orders-0")';

export const twoGroups: Lesson = {
  ...APPLICATION_LESSON,
  id: 'two-groups',
  title: {
    en: 'Shipping wants the orders too',
    ko: '배송 서비스도 주문이 필요하다면',
  },
  question: {
    en: 'What does a second service get from a topic?',
    ko: '두 번째 서비스는 토픽에서 무엇을 받을까요?',
  },
  run: {
    seed: 54,
    cluster: ordersCluster(1, cityOrders(0.3), [member()]),
    commands: [],
    open: { when: 'committed("billing", "orders-0") >= 3' },
  },
  assumes: conceptsBefore('replica'),
  situation: [
    {
      en: 'A new shipping service needs the orders too. But the group billing has already processed and committed the first {committed("billing", "orders-0")}.',
      ko: '새로 만든 배송 서비스에도 주문이 필요합니다. 그런데 처음 {committed("billing", "orders-0")}건은 billing 그룹이 벌써 처리하고 커밋했습니다.',
      holds: 'committed("billing", "orders-0") > 1',
      at: 'committed-offset:orders-0',
    },
    {
      en: 'Shipping gets a group of its own. It is set to begin at the oldest record that it can get (auto.offset.reset=earliest).',
      ko: '배송 서비스에는 그룹을 따로 만들어 줍니다. 받을 수 있는 가장 오래된 레코드부터 읽도록 설정합니다(auto.offset.reset=earliest).',
      general: true,
      at: 'orders-0',
    },
  ],
  prediction: {
    question: { en: 'Which orders will the new group get?', ko: '새 그룹은 어느 주문을 받을까요?' },
    answers: [
      {
        en: 'All, because each group keeps its own place',
        ko: '그룹마다 읽은 자리를 따로 기억하므로 전부 받는다',
        holds: `${FIRST_READ} == 0`,
        reply: {
          en: 'Correct. Each group has its own committed offsets, and the new one had none yet.',
          ko: '맞습니다. 커밋된 오프셋은 그룹마다 따로 있고, 새 그룹에는 아직 없었습니다.',
          holds: `${FIRST_READ} == 0`,
          at: 'consumer-2',
        },
      },
      {
        en: 'The rest, because billing has taken the first ones',
        ko: 'billing이 먼저 가져갔으므로 나머지를 받는다',
        holds: `${FIRST_READ} > 0`,
        reply: {
          en: 'Reading does not take a record out of the log. consumer-2 began at offset 0, which billing had already processed.',
          ko: '읽는다고 레코드가 로그에서 빠지지는 않습니다. consumer-2는 billing이 이미 처리한 오프셋 0부터 읽었습니다.',
          holds: `${FIRST_READ} == 0`,
          at: 'orders-0',
        },
      },
      {
        en: 'None, because the partition has its consumer',
        ko: '파티션에 이미 컨슈머가 있으므로 못 받는다',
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
    en: 'Connect shipping. Then find out whether it has to wait when billing is down.',
    ko: '배송 서비스를 연결하세요. 그다음 청구 서비스가 멈추면 배송도 기다려야 하는지 알아보세요.',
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
      en: 'The new group had no committed offset, so it read from offset 0. Both groups read the same log, and Kafka stores only one more number for the second.',
      ko: '새 그룹은 커밋된 오프셋이 없어서 오프셋 0부터 읽었습니다. 두 그룹은 같은 로그를 읽고, 카프카는 두 번째 그룹을 위해 숫자 하나만 더 저장합니다.',
      holds: `${FIRST_READ} == 0`,
      at: 'orders-0',
      replay: {
        until: 'firstAt("RecordsConsumed client=consumer-2")',
        shows: 'position("consumer-2", "orders-0") > 0',
      },
    },
    {
      en: 'billing stopped at offset {committed("billing", "orders-0")}, and {groupOf("consumer-2")} went on to {position("consumer-2", "orders-0")}. A stopped group holds up neither the producer nor other groups.',
      ko: 'billing은 오프셋 {committed("billing", "orders-0")}에서 멈췄지만 {groupOf("consumer-2")} 그룹은 {position("consumer-2", "orders-0")}까지 나아갔습니다. 멈춘 그룹은 프로듀서도 다른 그룹도 붙잡지 않습니다.',
      holds: `${AHEAD_BY} > 0`,
      at: 'committed-offset:orders-0',
      replay: { until: 'latestAt("RecordsConsumed client=consumer-2")', shows: `${AHEAD_BY} > 0` },
    },
  ],
  remember: {
    en: 'Consumers with the same group.id share the records. Each different group.id gets all of them.',
    ko: 'group.id가 같은 컨슈머는 레코드를 나누어 받고, group.id가 다르면 각자 전부 받습니다.',
  },
  production: {
    en: 'Give each service its own group.id, and never reuse one for a test. Choose where a new group begins: with the default, it gets only the records written after it starts.',
    ko: '서비스마다 group.id를 따로 주고, 테스트에 그 값을 가져다 쓰지 마세요. 새 그룹이 어디서 시작할지도 정하세요. 기본값에서는 시작한 뒤에 쓰인 레코드만 받습니다.',
    configs: [{ of: 'consumer', name: 'auto.offset.reset', value: 'earliest', default: 'latest' }],
    commands: ['kafka-consumer-groups.sh --bootstrap-server localhost:9092 --list'],
    link: '41/configuration/consumer-configs/#consumerconfigs_auto.offset.reset',
  },
  simplified: {
    en: 'These consumers commit every 2 seconds. The default is 5.',
    ko: '이 컨슈머들은 2초마다 커밋합니다. 기본값은 5초입니다.',
  },
  documentation: ['group.id', 'auto.offset.reset', 'KafkaConsumer: Consumer Groups and Topic Subscriptions'],
};
