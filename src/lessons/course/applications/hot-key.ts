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
  title: { en: 'A hot key overloads one partition', ko: '핫 키는 파티션 하나에 부하를 몰아준다' },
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
  situation: [
    {
      en: 'The key of each order is its city, and about nine in ten come from seoul. All of those go to partition 0.',
      ko: '주문의 키는 도시인데 열에 아홉쯤은 seoul입니다. 이 주문은 모두 파티션 0으로 갑니다.',
      holds:
        'key("orders-0", 0) == "seoul" && logEndOffset("orders-0") > 2 * (logEndOffset("orders-1") + logEndOffset("orders-2"))',
      at: 'orders-0',
    },
    {
      en: '54 orders arrive per minute, and each of the two consumers can process {60000 / work("consumer-1")}. That should be enough, but the lag is {positionLag("billing")} and growing.',
      ko: '주문은 1분에 54개 들어오고, 두 컨슈머는 각각 {60000 / work("consumer-1")}개를 처리할 수 있습니다. 충분해 보이지만 랙은 {positionLag("billing")}이며 계속 늘어납니다.',
      holds: `members("billing") == 2 && ${HOT_LAG} > 5`,
      at: 'group:billing',
    },
  ],
  prediction: {
    question: {
      en: 'You add a third consumer. What happens to the lag of partition 0?',
      ko: '세 번째 컨슈머를 추가합니다. 파티션 0의 랙은 어떻게 될까요?',
    },
    answers: [
      {
        en: 'It keeps growing',
        ko: '계속 늘어난다',
        holds: HAS_GROWN,
        reply: {
          en: 'Correct. One consumer still had to process every order from seoul, until you changed the key.',
          ko: '맞습니다. 키를 바꾸기 전까지는 여전히 컨슈머 하나가 seoul의 주문을 모두 처리해야 했습니다.',
          holds: HAS_GROWN,
          at: 'orders-0',
        },
      },
      {
        en: 'It falls: two consumers share that partition',
        ko: '줄어든다. 컨슈머 둘이 그 파티션을 나눠 읽는다',
        holds: 'has(assigned("consumer-1"), "orders-0") && has(assigned("consumer-3"), "orders-0")',
        reply: {
          en: 'A partition has only one consumer in a group, whatever its lag. The other two had almost nothing to do.',
          ko: '랙이 아무리 커도 그룹에서 파티션 하나를 맡는 컨슈머는 하나입니다. 나머지 둘은 할 일이 거의 없었습니다.',
          holds: HAS_GROWN,
          at: 'group:billing',
        },
      },
      {
        en: 'It falls: Kafka sends some of seoul elsewhere',
        ko: '줄어든다. 카프카가 seoul의 일부를 다른 곳으로 보낸다',
        holds: `!(${HAS_GROWN})`,
        reply: {
          en: 'The partition depends only on the key’s hash and the partition count. The producer knows nothing about consumers or their lag.',
          ko: '파티션은 키의 해시와 파티션 수로만 정해집니다. 프로듀서는 컨슈머나 랙에 대해 아무것도 모릅니다.',
          holds: HAS_GROWN,
          at: 'orders-0',
        },
      },
    ],
  },
  task: {
    en: 'Add a third consumer and watch partition 0 for a while. Then use the customer as the key.',
    ko: '세 번째 컨슈머를 추가하고 파티션 0을 잠시 지켜보세요. 그다음 고객을 키로 쓰세요.',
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
      en: 'A key with a large share of the records is a hot key. More partitions would not help either, because one key still goes to one partition.',
      ko: '레코드가 유난히 많이 몰리는 키를 핫 키라고 합니다. 키 하나는 파티션 하나로만 가므로 파티션을 늘려도 소용없습니다.',
      general: true,
      at: 'orders-0',
    },
    {
      en: 'The new keys spread over all partitions, so the lag is falling. During the change, a customer’s new order can overtake an old one in partition 0.',
      ko: '새 키는 모든 파티션에 퍼지므로 랙이 줄어듭니다. 다만 전환하는 동안에는 고객의 새 주문이 파티션 0에 밀려 있는 예전 주문을 앞지를 수 있습니다.',
      holds: HAS_FALLEN,
      at: 'group:billing',
    },
  ],
  remember: {
    en: 'Choose the narrowest key that keeps the order you need, and watch the lag of each partition.',
    ko: '필요한 순서를 지킬 수 있는 가장 작은 단위를 키로 고르고, 랙은 파티션별로 살펴보세요.',
  },
  simplified: {
    en: 'These six customers divide evenly among the partitions. In practice, an even spread needs many more keys than partitions.',
    ko: '여기의 고객 여섯은 파티션에 고르게 나뉩니다. 실제로 고르게 퍼지려면 키가 파티션보다 훨씬 많아야 합니다.',
  },
  documentation: ['Design: The Producer, Load balancing', 'partitioner.class', 'records-lag'],
};
