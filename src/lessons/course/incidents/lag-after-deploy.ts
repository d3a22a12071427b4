import { oneBroker, orderProducer } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';
import type { ConsumerSpec } from '../../../engine/world/command-fields.ts';
import { READING } from '../../format/openings.ts';
import { speedUp } from '../../format/moves.ts';

const MEMBER: ConsumerSpec = {
  configs: {
    'auto.offset.reset': 'earliest',
    'auto.commit.interval.ms': '1000',
    'metadata.max.age.ms': '4000',
    'max.poll.records': '4',
  },
  topic: 'orders',
  group: 'billing',
  processingMs: 100,
};
const COME = 'metric("producer-1", "record-send-rate")';
/** The combined throughput of the members. */
const MANAGED = 'members("billing") * 1000 / work("consumer-1")';

export const lagAfterDeploy: Lesson = {
  format: 1,
  id: 'consumers-lag-after-deploy',
  modes: ['zookeeper', 'kraft'],
  title: { en: 'Consumer lag grows after a deploy', ko: '배포 후 컨슈머 랙이 늘어난다' },
  question: {
    en: 'Why has the lag been growing since the last deploy?',
    ko: '배포한 뒤로 왜 컨슈머 랙이 계속 늘어날까요?',
  },
  run: {
    seed: 31,
    cluster: oneBroker({
      topics: [{ topic: 'orders', partitionCount: 2, replicationFactor: 1 }],
      producers: [
        {
          name: 'producer-1',
          config: { ...orderProducer(4), keyCount: 100, configs: { acks: 'all', 'metadata.max.age.ms': '4000' } },
        },
      ],
      consumers: [1, 2].map((i) => ({ name: `consumer-${i}`, config: MEMBER })),
    }),
    cues: { deploy: READING },
    commands: [1, 2].map((i) => ({
      at: 'deploy',
      command: { type: 'alterConsumer', client: `consumer-${i}`, processingMs: 1000 },
    })),
    open: {
      after: 'deploy',
      when: 'lag("billing") > 50 && groupState("billing") == "Stable" && members("billing") == 2 && position("consumer-1", "orders-0") > 0 && position("consumer-2", "orders-1") > 0',
    },
    speed: 2,
  },
  look: { stage: 'partitions' },
  reveals: ['consumers'],
  situation: [
    {
      en: 'A new version of billing was deployed. Its lag has been growing ever since and now adds up to {positionLag("billing")} records.',
      ko: 'billing의 새 버전을 배포했습니다. 그 뒤로 컨슈머 랙(lag)이 늘어 레코드 {positionLag("billing")}개가 밀려 있습니다.',
      holds: 'lag("billing") > 20',
      at: 'lag:billing',
    },
    {
      en: 'The broker looks healthy, and the producer is sending its usual {round(metric("producer-1", "record-send-rate"))} records per second.',
      ko: '브로커는 전과 같아 보입니다. 프로듀서는 늘 그랬듯 초당 {round(metric("producer-1", "record-send-rate"))}개를 보냅니다.',
      holds: `round(${COME}) == 4 && process("b1") == "running"`,
      at: 'orders-0',
    },
  ],
  prediction: {
    question: { en: 'What is wrong?', ko: '무엇이 문제일까요?' },
    answers: [
      {
        en: 'A partition has been left without a consumer',
        ko: '읽는 컨슈머가 없는 파티션이 생겼다',
        holds: 'opening(members("billing") < 2 || idle("billing") > 0 || groupState("billing") != "Stable")',
        reply: {
          en: 'The group was stable, and each member had a partition. Both consumers were busy the whole time.',
          ko: '그룹은 안정된 상태로 멤버마다 파티션을 맡고 있었습니다. 두 멤버 모두 쉬지 않고 일했습니다.',
          holds: 'opening(groupState("billing") == "Stable" && members("billing") == 2 && idle("billing") == 0)',
          at: 'group:billing',
        },
      },
      {
        en: 'The group needs a third consumer',
        ko: '그룹에 세 번째 컨슈머를 추가해야 한다',
        holds: 'opening(partitions("orders") > members("billing"))',
        reply: {
          en: 'orders had {opening(partitions("orders"))} partitions and as many consumers, so a third would have been idle. The same number was enough before the deploy.',
          ko: 'orders의 파티션은 {opening(partitions("orders"))}개이고 컨슈머도 그만큼 있었으므로 세 번째는 놀았을 것입니다. 배포 전에는 그 수로도 충분했습니다.',
          holds: 'opening(partitions("orders") == 2 && members("billing") == 2)',
          at: 'orders-0',
        },
      },
      {
        en: 'Each record takes too long to process',
        ko: '레코드 처리가 너무 느리다',
        holds: `opening(${MANAGED}) < opening(${COME}) && opening(idle("billing")) == 0`,
        reply: {
          en: `Correct. Each record took {opening(work("consumer-1"))} ms, so the two consumers processed {opening(round(${MANAGED}, 1))} records per second while {opening(round(${COME}))} arrived.`,
          ko: `맞습니다. 레코드 하나에 {opening(work("consumer-1"))}ms가 걸려 둘이 초당 {opening(round(${MANAGED}, 1))}개를 처리했는데, {opening(round(${COME}))}개가 왔습니다.`,
          holds: `opening(${MANAGED} < ${COME})`,
          at: 'consumer-1',
        },
      },
    ],
  },
  task: {
    en: 'Find out why billing is falling behind, and reduce its lag.',
    ko: 'billing이 밀리는 원인을 찾아 랙을 줄이세요.',
    goals: [
      {
        en: 'The lag is below 10 records',
        ko: '랙이 10보다 작다',
        when: 'groupState("billing") == "Stable" && lag("billing") < 10',
      },
    ],
    hints: [
      {
        en: 'Compare the incoming record rate with the rate at which the consumers process records. Inspect consumer-1.',
        ko: '초당 들어오는 수와 컨슈머가 처리하는 수를 비교해 보세요. consumer-1을 인스펙터에서 살펴보세요.',
      },
      {
        en: 'Press “Speed up consumer-1” and “Speed up consumer-2”, so that a record takes 100 ms.',
        ko: '‘consumer-1 빠르게 하기’와 ‘consumer-2 빠르게 하기’를 눌러 레코드당 처리 시간을 100 ms로 줄이세요.',
      },
    ],
  },
  solution: [1, 2].map((i) => speedUp(`consumer-${i}`, 100)),
  explanation: [
    {
      en: `Lag grows when records arrive faster than the group processes them. At {opening(work("consumer-1"))} ms per record, it processed only {opening(round(${MANAGED}, 1))} of {opening(round(${COME}))} records per second.`,
      ko: `랙은 그룹이 처리하는 것보다 레코드가 빨리 올 때 늘어납니다. 하나에 {opening(work("consumer-1"))}ms씩 걸려 초당 {opening(round(${COME}))}개 가운데 {opening(round(${MANAGED}, 1))}개만 처리했습니다.`,
      holds: `opening(${MANAGED}) < opening(${COME})`,
      at: 'lag:billing',
      replay: { until: '0', shows: 'lag("billing") > 20' },
    },
    {
      en: `A record now takes {work("consumer-1")} ms, so the same consumers can process {round(${MANAGED})} per second. Nothing was lost, because the records waited in the log.`,
      ko: `이제 레코드 하나에 {work("consumer-1")}ms가 걸려 같은 컨슈머들이 초당 {round(${MANAGED})}개를 처리합니다. 그동안 잃은 것은 없습니다. 레코드는 로그에서 기다렸습니다.`,
      holds: 'work("consumer-1") < opening(work("consumer-1")) && lost() == 0',
      at: 'consumer-1',
      replay: { from: 'now() - 6', until: 'now()', shows: 'lag("billing") < 10' },
    },
  ],
  remember: {
    en: 'If lag grows after a deploy, compare the processing time with the incoming rate before you look at brokers or add consumers.',
    ko: '배포 뒤에 랙이 늘면 레코드당 처리 시간과 들어오는 속도부터 비교하세요. 브로커나 컨슈머 수는 그다음입니다.',
  },
  simplified: {
    en: 'Clients refresh their metadata every 4 seconds here. The default is 5 minutes.',
    ko: '여기서는 클라이언트가 새 파티션을 4초마다 확인합니다. 기본값은 5분입니다.',
  },
  documentation: ['kafka-consumer-groups --describe', 'records-lag-max', 'records-consumed-rate'],
};
