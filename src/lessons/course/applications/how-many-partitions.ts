import { oneBroker, orderProducer } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';
import type { ConsumerSpec } from '../../../engine/world/command-fields.ts';

/** New partitions are discovered within seconds, and polls are small, so that members do not delay each other. */
const MEMBER: ConsumerSpec = {
  configs: {
    'auto.offset.reset': 'earliest',
    'metadata.max.age.ms': '4000',
    'max.poll.records': '2',
    'auto.commit.interval.ms': '1000',
  },
  topic: 'orders',
  group: 'billing',
  processingMs: 520,
};
const COME = 'metric("producer-1", "record-send-rate")';
const ONE_MANAGES = '1000 / work("consumer-1")';
const PEAK = 'peakLag("billing")';
/**
 * The lag must fall by more than it varies between commits. It need not reach zero, because draining the backlog that
 * built up while the learner was thinking would take too long.
 */
const HAS_FALLEN = `lag("billing") <= ${PEAK} - 10`;

export const howMany: Lesson = {
  format: 1,
  id: 'how-many-partitions',
  modes: ['zookeeper', 'kraft'],
  title: { en: 'Choosing a partition count', ko: '파티션 수 정하기' },
  question: { en: 'How many partitions does my topic need?', ko: '토픽에 파티션이 몇 개 필요할까요?' },
  run: {
    seed: 8,
    cluster: oneBroker({
      topics: [{ topic: 'orders', partitionCount: 1, replicationFactor: 1 }],
      producers: [
        {
          name: 'producer-1',
          config: { ...orderProducer(1), keyCount: 100, configs: { acks: 'all', 'metadata.max.age.ms': '4000' } },
        },
      ],
      consumers: [1, 2, 3, 4].map((i) => ({ name: `consumer-${i}`, config: MEMBER })),
    }),
    commands: [
      {
        at: {
          when: 'members("billing") == 4 && idle("billing") == 3 && committed("billing", "orders-0") > 0',
          afterMs: 3000,
        },
        command: { type: 'alterProducer', client: 'producer-1', workload: { recordsPerSecond: 4 } },
      },
    ],
    open: { when: 'round(metric("producer-1", "record-send-rate")) == 4 && lag("billing") > 10', afterMs: 2000 },
    speed: 5,
  },
  look: { stage: 'partitions' },
  reveals: [],
  situation: [
    {
      en: `Traffic has grown. The producer now sends {round(${COME})} records per second to orders-0, the only partition.`,
      ko: `주문이 늘었습니다. 프로듀서는 이제 하나뿐인 파티션 orders-0에 레코드를 초당 {round(${COME})}개 보냅니다.`,
      holds: `round(${COME}) == 4 && partitions("orders") == 1`,
      at: 'orders-0',
    },
    {
      en: `A consumer takes {work("consumer-1")} ms per record, so it can process {round(${ONE_MANAGES}, 1)} per second. The lag, the number of records that the group has yet to process, is already {positionLag("billing")}.`,
      ko: `컨슈머는 레코드 하나를 {work("consumer-1")}ms 동안 처리하므로 초당 {round(${ONE_MANAGES}, 1)}개를 소화합니다. 그룹이 아직 처리하지 못한 레코드 수를 랙이라고 하는데, 벌써 {positionLag("billing")}입니다.`,
      holds: 'lag("billing") > 10',
      at: 'orders-0',
      reveals: ['consumers'],
    },
    {
      en: 'The group billing has {members("billing")} members, and {idle("billing")} of them are idle.',
      ko: '그룹 billing의 멤버 {members("billing")}개 가운데 {idle("billing")}개는 유휴 상태입니다.',
      holds: 'members("billing") == 4 && idle("billing") == 3',
      at: 'group:billing',
    },
  ],
  prediction: {
    question: {
      en: 'How many partitions does orders need for billing to keep up?',
      ko: 'billing이 따라가려면 orders에 파티션이 몇 개 필요할까요?',
    },
    answers: [
      {
        en: 'One: there are already enough consumers',
        ko: '하나. 컨슈머는 충분하니까',
        holds: 'partitions("orders") == 1',
        reply: {
          en: 'Consumers without a partition do not help. The idle members started reading only after you added partitions.',
          ko: '파티션이 없는 컨슈머는 도움이 되지 않습니다. 그룹을 보면 파티션이 늘어난 뒤에야 일하는 멤버가 늘었습니다.',
          holds:
            'partitions("orders") > 1 && members("billing") - idle("billing") > opening(members("billing") - idle("billing"))',
          at: 'group:billing',
        },
      },
      {
        en: 'Two: two consumers share each partition',
        ko: '둘. 컨슈머가 둘씩 나누어 읽으니까',
        holds: 'partitions("orders") == 2',
        reply: {
          en: `Only one member of a group reads each partition, so just two would be active. They can process {round(2 * ${ONE_MANAGES}, 1)} records per second, but {round(${COME})} arrive.`,
          ko: `한 그룹에서 파티션 하나는 한 멤버만 읽으므로 둘만 일하게 됩니다. 둘은 초당 {round(2 * ${ONE_MANAGES}, 1)}개를 처리하는데 {round(${COME})}개가 옵니다.`,
          holds: `2 * ${ONE_MANAGES} < ${COME}`,
          at: 'group:billing',
        },
      },
      {
        en: 'Three: each keeps one consumer busy',
        ko: '셋. 파티션마다 컨슈머 하나가 읽으니까',
        holds: 'partitions("orders") >= 3',
        reply: {
          en: `Correct: three consumers can process {round(3 * ${ONE_MANAGES}, 1)} records per second, and {round(${COME})} arrive. Counted from the committed offsets, the lag fell from {${PEAK}} to {lag("billing")}.`,
          ko: `예측대로 컨슈머 셋이면 초당 {round(3 * ${ONE_MANAGES}, 1)}개를 처리해, 들어오는 {round(${COME})}개를 앞지릅니다. 커밋된 오프셋 기준으로 그룹의 랙이 {${PEAK}}에서 {lag("billing")}(으)로 줄었습니다.`,
          holds: `3 * ${ONE_MANAGES} > ${COME} && ${HAS_FALLEN}`,
          at: 'group:billing',
        },
      },
    ],
  },
  task: {
    en: 'Add as many partitions as orders needs, and let the group catch up.',
    ko: 'orders에 필요한 만큼 파티션을 만들고, 그룹이 따라잡게 하세요.',
    showsActions: true,
    goals: [
      {
        en: 'At least three members are reading',
        ko: '멤버가 셋 이상 일한다',
        when: 'groupState("billing") == "Stable" && members("billing") - idle("billing") >= 3',
      },
      { en: 'The lag is falling', ko: '랙이 줄어든다', when: HAS_FALLEN },
    ],
    inOrder: true,
    hints: [
      {
        en: 'Divide the incoming records per second by the number that one consumer can process, and round up.',
        ko: '초당 들어오는 수를 컨슈머 하나가 처리하는 수로 나누고 올림하세요.',
      },
      {
        en: 'Use the button below to set the total to 3 partitions. Then wait for the lag to fall.',
        ko: '아래 버튼으로 전체 파티션 수를 3으로 바꾸세요. 그다음 랙이 줄어들기를 기다리세요.',
      },
    ],
  },
  solution: [{ command: { type: 'createPartitions', topic: 'orders', totalCount: 3 } }],
  explanation: [
    {
      en: `{round(${COME})} records arrive per second, and one consumer can process {round(${ONE_MANAGES}, 1)} of them. The ratio {round(${COME})} / {round(${ONE_MANAGES}, 1)} is {round(round(${COME}) / (${ONE_MANAGES}), 1)}, so the topic needs three partitions.`,
      ko: `레코드는 초당 {round(${COME})}개 오고 컨슈머 하나는 {round(${ONE_MANAGES}, 1)}개를 처리합니다. {round(${COME})} / {round(${ONE_MANAGES}, 1)}(은)는 {round(round(${COME}) / (${ONE_MANAGES}), 1)}이므로 셋이 필요했습니다.`,
      holds: `round(${COME}) / (${ONE_MANAGES}) > 2 && round(${COME}) / (${ONE_MANAGES}) <= 3`,
      at: 'group:billing',
    },
    {
      en: 'The existing backlog stays in orders-0, where a single consumer has to process it. Add partitions before the lag gets large.',
      ko: '전에 밀린 레코드는 orders-0에 그대로 남아 컨슈머 하나가 처리해야 합니다. 그러니 랙이 커지기 전에 늘리세요.',
      holds: 'opening(lag("billing", "orders-0")) > 0',
      at: 'orders-0',
    },
    {
      en: 'You can add partitions later, but you cannot remove them. Each one also needs open files and adds to the recovery time when a broker fails.',
      ko: '모자라면 나중에 늘리면 되지만, 넘치면 줄일 수 없습니다. 파티션마다 파일이 들고, 브로커 장애 때 복구 시간도 더 걸립니다.',
      general: true,
      at: 'orders-0',
    },
  ],
  remember: {
    en: 'Divide the incoming record rate by one consumer’s throughput to get the minimum partition count. Measure before you add partitions.',
    ko: '필요한 파티션 수는 초당 들어오는 레코드를 컨슈머 하나의 처리량으로 나눈 값입니다. 먼저 측정하고, 그다음에 늘리세요.',
  },
  simplified: {
    en: 'Clients refresh their metadata every 4 seconds here; the default is 5 minutes. Plan for peak traffic, and remember that adding partitions remaps keys.',
    ko: '여기서는 클라이언트가 새 파티션을 4초마다 확인합니다. 기본값은 5분입니다. 실제로는 가장 바쁜 때를 기준으로 잡고, 늘리면 키의 파티션이 바뀐다는 점도 잊지 마세요.',
  },
  documentation: [
    'record-send-rate',
    'records-consumed-rate',
    'kafka-consumer-groups --describe',
    'Operations: Modifying topics',
  ],
};
