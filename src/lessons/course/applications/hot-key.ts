import type { Lesson } from '../../format/lesson.ts';
import { cityOrders } from '../../format/city-orders.ts';
import { APPLICATION_LESSON, member, ordersCluster } from '../clusters/orders.ts';
import { addConsumer } from '../../format/moves.ts';

const MEMBER = member({ 'max.poll.records': '1', 'auto.commit.interval.ms': '1000' }, { processingMs: 2000 });
const CITIES = ['seoul', 'cairo', 'paris'];
/** Two of these keys go to each partition. */
const CUSTOMERS = ['hana', 'jin', 'ana', 'ben', 'chen', 'ivan'];
const HOT_LAG = 'lag("billing", "orders-0")';
const IS_BY_CITY = `has(${JSON.stringify(CITIES)}, key("orders-0", logEndOffset("orders-0") - 1))`;
const ALL_READ = 'groupState("billing") == "Stable" && members("billing") - idle("billing") >= 3';
const STILL_LAGS = `${ALL_READ} && since("GroupAssigned") > 10 && ${HOT_LAG} > opening(${HOT_LAG})`;
const HAS_GROWN = 'peakLag("billing") > opening(lag("billing"))';
const HAS_FALLEN = 'lag("billing") <= peakLag("billing") - 4';

export const hotKey: Lesson = {
  ...APPLICATION_LESSON,
  id: 'hot-key',
  title: { en: 'A hot key', ko: '핫 키' },
  question: { en: 'Why does only one partition lag?', ko: '왜 파티션 하나에만 랙이 쌓일까요?' },
  run: {
    seed: 60,
    cluster: ordersCluster(3, cityOrders(0.9, { keys: CITIES, keyCount: CITIES.length, keySkew: 3.5 }), [
      MEMBER,
      MEMBER,
    ]),
    commands: [],
    open: {
      when: `members("billing") == 2 && groupState("billing") == "Stable" && quiet("GroupAssigned") > 4 && ${HOT_LAG} > 5`,
    },
    speed: 2,
  },
  showsCode: ['producer-1'],
  situation: [
    {
      en: 'Bills are going out late, and most of the complaints come from Seoul. The key of each order is its city. About nine in ten have the key seoul, which goes to partition 0.',
      ko: '청구서가 늦게 나가고 있고, 항의는 대부분 서울에서 들어옵니다. 주문의 키는 도시입니다. 열에 아홉쯤은 키가 seoul이고, 이 키는 파티션 0으로 갑니다.',
      holds:
        'key("orders-0", 0) == "seoul" && logEndOffset("orders-0") > 2 * (logEndOffset("orders-1") + logEndOffset("orders-2"))',
      at: 'orders-0',
    },
    {
      en: '54 orders arrive per minute, and each of the two consumers can process {60000 / work("consumer-1")}. That should be enough, but the lag is {positionLag("billing")} and growing.',
      ko: '주문은 1분에 54개 들어오고, 두 컨슈머는 각각 {60000 / work("consumer-1")}개를 처리할 수 있습니다. 충분해 보이지만 컨슈머 랙(lag)은 {positionLag("billing")}이며 계속 늘어납니다.',
      holds: `members("billing") == 2 && ${HOT_LAG} > 5`,
      at: 'lag:billing',
    },
  ],
  prediction: {
    question: {
      en: 'You add a third consumer. What happens to the lag of partition 0?',
      ko: '세 번째 컨슈머를 추가합니다. 파티션 0의 랙은 어떻게 될까요?',
    },
    answers: [
      {
        en: 'It grows, because one consumer reads it',
        ko: '한 컨슈머가 읽으므로 늘어난다',
        holds: HAS_GROWN,
        reply: {
          en: 'Correct. One consumer still had to process every order from seoul, until you changed the key.',
          ko: '맞습니다. 키를 바꾸기 전까지는 여전히 컨슈머 하나가 seoul의 주문을 모두 처리해야 했습니다.',
          holds: HAS_GROWN,
          at: 'orders-0',
        },
      },
      {
        en: 'It halves, because two consumers share it',
        ko: '두 컨슈머가 나눠 읽으므로 반이 된다',
        holds: 'has(assigned("consumer-1"), "orders-0") && has(assigned("consumer-3"), "orders-0")',
        reply: {
          en: 'A partition has only one consumer in a group, whatever its lag. The other two had almost nothing to do.',
          ko: '랙이 아무리 커도 그룹에서 파티션 하나를 맡는 컨슈머는 하나입니다. 나머지 둘은 할 일이 거의 없었습니다.',
          holds: HAS_GROWN,
          at: 'lag:billing',
        },
      },
      {
        en: 'It falls, because Kafka reroutes some orders',
        ko: '카프카가 주문을 분산하므로 줄어든다',
        holds: `!(${HAS_GROWN})`,
        reply: {
          en: 'The partition depends only on the key’s hash and the partition count. The producer knows nothing about consumers or their lag.',
          ko: '파티션은 키의 해시와 파티션 수로만 정해집니다. 프로듀서는 컨슈머나 랙에 대해 아무것도 모릅니다.',
          holds: HAS_GROWN,
          at: 'orders-0',
        },
      },
    ],
    replay: { until: 'latestAt("GroupAssigned") + 10', shows: `${ALL_READ} && ${IS_BY_CITY} && ${HOT_LAG} > 5` },
  },
  task: {
    en: 'Find out whether a third consumer helps partition 0. Then make the lag fall without adding any more.',
    ko: '세 번째 컨슈머가 파티션 0에 도움이 되는지 확인하세요. 그다음 컨슈머를 더 늘리지 않고 랙을 줄여 보세요.',
    showsActions: true,
    goals: [
      {
        en: 'With three consumers, partition 0 still lags',
        ko: '컨슈머가 셋이어도 파티션 0은 밀린다',
        when: `${STILL_LAGS} && ${IS_BY_CITY}`,
      },
      {
        en: 'With another key, the lag falls',
        ko: '키를 바꾸자 랙이 줄어든다',
        when: `!${IS_BY_CITY} && ${HAS_FALLEN}`,
      },
    ],
    inOrder: true,
    hints: [
      {
        en: 'Orders must stay in sequence only for each customer, not for a whole city.',
        ko: '주문 순서는 도시 전체가 아니라 고객별로만 지키면 됩니다.',
      },
      {
        en: 'Press “Add consumer-3”. After the first goal, press “Key by customer”.',
        ko: '‘consumer-3 추가’를 누르세요. 첫 목표가 달성되면 ‘고객을 키로 쓰기’를 누르세요.',
      },
    ],
  },
  solution: [
    addConsumer('consumer-3', MEMBER),
    {
      button: { en: 'Key by customer', ko: '고객을 키로 쓰기' },
      when: `${STILL_LAGS} && ${IS_BY_CITY}`,
      command: {
        type: 'alterProducer',
        client: 'producer-1',
        workload: { keys: CUSTOMERS, keyCount: CUSTOMERS.length, keySkew: 0 },
      },
    },
  ],
  explanation: [
    {
      en: 'Each partition had its own consumer, and partition 0 still fell behind. A key with such a large share of the records is a hot key. More partitions would not help, because one key goes to one partition.',
      ko: '파티션마다 컨슈머가 하나씩 있는데도 파티션 0은 계속 밀렸습니다. 이렇게 레코드가 몰리는 키를 핫 키라고 합니다. 키 하나는 파티션 하나로만 가므로 파티션을 늘려도 소용없습니다.',
      holds: HAS_GROWN,
      at: 'orders-0',
      replay: { until: 'latestAt("GroupAssigned") + 10', shows: `${ALL_READ} && ${IS_BY_CITY} && ${HOT_LAG} > 5` },
    },
    {
      en: 'The new keys spread over all partitions, so the lag is falling. During the change, a customer’s new order can overtake an old one in partition 0.',
      ko: '새 키는 모든 파티션에 퍼지므로 랙이 줄어듭니다. 다만 전환하는 동안에는 고객의 새 주문이 파티션 0에 밀려 있는 예전 주문을 앞지를 수 있습니다.',
      holds: HAS_FALLEN,
      at: 'lag:billing',
    },
  ],
  remember: {
    en: 'Use as the key the thing whose records must stay in order, such as one customer. A whole city puts too many records in one partition.',
    ko: '고객 한 명처럼 순서를 지켜야 하는 대상을 키로 쓰세요. 도시 전체를 키로 쓰면 파티션 하나에 레코드가 너무 많이 몰립니다.',
  },
  production: {
    en: 'Look at the lag of each partition before you add consumers, because the total hides a hot key. If one partition also grows much faster than the others, count the keys in it.',
    ko: '합계만 봐서는 핫 키를 알 수 없으니, 컨슈머를 늘리기 전에 파티션별 랙을 보세요. 한 파티션만 유독 빨리 커진다면 그 안의 키를 세어 보세요.',
    commands: ['kafka-consumer-groups.sh --bootstrap-server localhost:9092 --describe --group billing'],
    metrics: ['records-lag-max'],
    link: '41/design/design/#load-balancing',
  },
  simplified: {
    en: 'These six customers divide evenly among the partitions. In practice, an even spread needs many more keys than partitions.',
    ko: '여기의 고객 여섯은 파티션에 고르게 나뉩니다. 실제로 고르게 퍼지려면 키가 파티션보다 훨씬 많아야 합니다.',
  },
  documentation: ['Design: The Producer, Load balancing', 'partitioner.class', 'records-lag'],
};
