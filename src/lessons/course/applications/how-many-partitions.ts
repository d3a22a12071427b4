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
  showsCode: ['consumer-1'],
  look: { stage: 'partitions' },
  reveals: [],
  situation: [
    {
      en: `Since the sale began, bills have been going out later and later. The shop now sends {round(${COME})} orders per second to orders-0, the only partition.`,
      ko: `할인 행사가 시작된 뒤로 청구서가 점점 늦게 나갑니다. 하나뿐인 파티션 orders-0에 이제 주문이 초당 {round(${COME})}건씩 들어옵니다.`,
      holds: `round(${COME}) == 4 && partitions("orders") == 1`,
      at: 'orders-0',
    },
    {
      en: `A consumer takes {work("consumer-1")} ms per order, so it can process {round(${ONE_MANAGES}, 1)} per second. The lag is already {positionLag("billing")}.`,
      ko: `컨슈머는 주문 하나에 {work("consumer-1")}ms가 걸리므로 초당 {round(${ONE_MANAGES}, 1)}건을 처리합니다. 컨슈머 랙(lag)은 벌써 {positionLag("billing")}입니다.`,
      holds: 'lag("billing") > 10',
      at: 'lag:billing',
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
        en: 'One, because there are enough consumers',
        ko: '컨슈머가 이미 충분하므로 1개',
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
        en: 'Two, because two consumers share each',
        ko: '컨슈머 둘이 하나를 나눠 읽으므로 2개',
        holds: 'partitions("orders") == 2',
        reply: {
          en: `Only one member of a group reads each partition, so just two would be active. They can process {round(2 * ${ONE_MANAGES}, 1)} records per second, but {round(${COME})} arrive.`,
          ko: `한 그룹에서 파티션 하나는 한 멤버만 읽으므로 둘만 일하게 됩니다. 둘은 초당 {round(2 * ${ONE_MANAGES}, 1)}개를 처리하는데 {round(${COME})}개가 옵니다.`,
          holds: `2 * ${ONE_MANAGES} < ${COME}`,
          at: 'group:billing',
        },
      },
      {
        en: 'Three, because each keeps one consumer busy',
        ko: '파티션 하나마다 컨슈머 하나가 일하므로 3개',
        holds: 'partitions("orders") >= 3',
        reply: {
          en: `Correct: three consumers can process {round(3 * ${ONE_MANAGES}, 1)} records per second, and {round(${COME})} arrive. Counted from the committed offsets, the lag fell from {${PEAK}} to {lag("billing")}.`,
          ko: `예측대로 컨슈머 셋이면 초당 {round(3 * ${ONE_MANAGES}, 1)}개를 처리해, 들어오는 {round(${COME})}개를 앞지릅니다. 커밋된 오프셋 기준으로 그룹의 랙이 {${PEAK}}에서 {lag("billing")}(으)로 줄었습니다.`,
          holds: `3 * ${ONE_MANAGES} > ${COME} && ${HAS_FALLEN}`,
          at: 'lag:billing',
        },
      },
    ],
  },
  task: {
    en: 'Give orders enough partitions for billing to start catching up.',
    ko: 'billing이 따라잡기 시작할 만큼 orders의 파티션을 늘리세요.',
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
      en: 'The new partitions started empty. The backlog stayed in orders-0, where a single consumer has to process it, so add partitions before the lag gets large.',
      ko: '새 파티션은 빈 채로 시작했습니다. 밀린 주문은 orders-0에 그대로 남아 컨슈머 하나가 처리해야 하므로, 랙이 커지기 전에 늘리세요.',
      holds: 'opening(lag("billing", "orders-0")) > 0',
      at: 'orders-0',
      replay: {
        until: 'firstAt("BecameLeader topic=orders partition=1")',
        shows: 'logEndOffset("orders-1") == 0 && lag("billing", "orders-0") > 10',
      },
    },
    {
      en: `The lag grew until the idle members began to read, and now it is falling. {round(${COME})} orders arrive per second, and one consumer can process {round(${ONE_MANAGES}, 1)}. The ratio is {round(round(${COME}) / (${ONE_MANAGES}), 1)}, so the topic needs at least three partitions.`,
      ko: `랙은 다른 멤버들이 읽기 시작할 때까지 늘다가 이제 줄어듭니다. 주문은 초당 {round(${COME})}건 들어오고 컨슈머 하나는 {round(${ONE_MANAGES}, 1)}건을 처리합니다. 나누면 {round(round(${COME}) / (${ONE_MANAGES}), 1)}이므로 파티션이 적어도 세 개 필요합니다.`,
      holds: `round(${COME}) / (${ONE_MANAGES}) > 2 && round(${COME}) / (${ONE_MANAGES}) <= 3`,
      at: 'lag:billing',
    },
    {
      en: 'Size matters too, because one broker takes all of a partition’s writes. If one partition takes 10 MB/s, then 50 MB/s need five. You measure that limit in the lesson “Spreading the leaders”.',
      ko: '파티션 하나의 쓰기는 브로커 하나가 다 받으므로 레코드 크기도 중요합니다. 파티션 하나가 10MB/s를 감당한다면 50MB/s에는 다섯 개가 필요합니다. 이 한계는 레슨 ‘리더 분산하기’에서 직접 측정합니다.',
      general: true,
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
    en: 'Divide the record rate by what one consumer handles, and the byte rate by what one partition takes. The larger result is the minimum partition count.',
    ko: '초당 레코드 수는 컨슈머 하나의 처리량으로, 초당 바이트 수는 파티션 하나의 처리량으로 나누세요. 둘 중 큰 값이 필요한 최소 파티션 수입니다.',
  },
  production: {
    en: 'Measure at peak traffic and leave room to grow, because adding partitions remaps keys. A topic without keys can start small, and grow when its lag requires more consumers. Before you add partitions, set auto.offset.reset=earliest, as these consumers do. With latest, the group skips the records that reach a new partition before it starts reading there.',
    ko: '파티션을 늘리면 키의 파티션이 바뀌므로, 가장 바쁠 때를 기준으로 측정하고 여유를 두세요. 키가 없는 토픽은 적게 시작했다가 랙이 쌓여 컨슈머가 더 필요할 때 늘려도 됩니다. 늘리기 전에는 여기의 컨슈머처럼 auto.offset.reset=earliest를 설정하세요. latest이면 그룹이 새 파티션을 읽기 시작하기 전에 들어온 레코드를 건너뜁니다.',
    configs: [{ of: 'consumer', name: 'auto.offset.reset', value: 'earliest', default: 'latest' }],
    metrics: ['MessagesInPerSec', 'BytesInPerSec'],
    link: '41/configuration/consumer-configs/#consumerconfigs_auto.offset.reset',
  },
  simplified: {
    en: 'Clients refresh their metadata every 4 seconds here. The default is 5 minutes.',
    ko: '여기서는 클라이언트가 메타데이터를 4초마다 갱신합니다. 기본값은 5분입니다.',
  },
  documentation: [
    'record-send-rate',
    'records-consumed-rate',
    'kafka-consumer-groups --describe',
    'Operations: Modifying topics',
  ],
};
