import { controllerFirst, orderProducer, threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';
import { WRITING } from '../../format/openings.ts';
import { conceptsBefore } from '../../format/concepts.ts';
import { SHORT_SESSION } from './short-session.ts';

/** The last in-sync replica stays in the ISR with ZooKeeper, and moves to the ELR with KRaft. */
const LAST_COUNT = 'size(isr("orders-0")) + size(elr("orders-0"))';

export const twoReplicas: Lesson = {
  format: 1,
  id: 'two-replicas',
  modes: ['zookeeper', 'kraft'],
  title: {
    en: 'Are two replicas enough?',
    ko: '복제본 둘이면 충분할까요?',
  },
  question: {
    en: 'How many failures do two replicas survive?',
    ko: '복제본 둘은 장애를 몇 번 견딜까요?',
  },
  run: {
    seed: 10,
    cluster: threeBrokers({
      brokers: controllerFirst(3, 1, 2),
      topics: [{ topic: 'orders', partitionCount: 1, replicationFactor: 2, assignment: { 0: [1, 2] } }],
      producers: [{ name: 'producer-1', config: orderProducer(2) }],
      consumers: [],
    }),
    commands: [],
    open: WRITING,
    speed: 2,
  },
  reveals: [],
  assumes: conceptsBefore('isr'),
  situation: [
    {
      en: 'Your team wants to save disk space by keeping two replicas of each order. They are on brokers {replicas("orders-0")}, and both are in sync.',
      ko: '팀에서 디스크를 아끼려고 주문의 복제본을 둘만 두자고 합니다. 복제본은 브로커 {replicas("orders-0")}에 있고 둘 다 동기화되어 있습니다.',
      holds: 'size(replicas("orders-0")) == 2 && size(isr("orders-0")) == 2',
      at: 'orders-0',
    },
    {
      en: 'Broker 3 is part of the cluster, and has no replica of orders-0.',
      ko: '브로커 3도 클러스터에 속해 있지만 orders-0의 복제본은 없습니다.',
      holds: 'has(brokers(), 3) && !has(replicas("orders-0"), 3)',
      at: 'b3',
    },
  ],
  prediction: {
    question: {
      en: 'Tonight broker 1 fails, and an hour later broker 2. When does the partition go offline?',
      ko: '오늘 밤 브로커 1이 죽고, 한 시간 뒤 브로커 2도 죽습니다. 파티션은 언제 멈출까요?',
    },
    answers: [
      {
        en: 'At the first failure, because over half must be up',
        ko: '절반 넘게 살아 있어야 하므로 첫 장애 때 멈춘다',
        holds: `leader("orders-0") == -1 && ${LAST_COUNT} == 2`,
        reply: {
          en: 'A partition’s replicas do not vote. After the first failure, the remaining one kept accepting writes.',
          ko: '파티션의 복제본은 투표를 하지 않습니다. 첫 장애 뒤에도 남은 복제본이 계속 쓰기를 받았습니다.',
          holds: `${LAST_COUNT} == 1`,
          at: 'orders-0',
        },
      },
      {
        en: 'At the second failure, because one replica can work alone',
        ko: '하나로도 동작하므로 두 번째 장애 때 멈춘다',
        holds: `leader("orders-0") == -1 && ${LAST_COUNT} == 1`,
        reply: {
          en: 'Correct. After the second failure, no replica was left to become the leader.',
          ko: '맞습니다. 두 번째 장애 뒤에는 리더가 될 복제본이 남지 않았습니다.',
          holds: 'leader("orders-0") == -1',
          at: 'leader:orders-0',
        },
      },
      {
        en: 'At neither failure, because broker 3 gets a new replica',
        ko: '브로커 3에 복제본이 새로 생기므로 멈추지 않는다',
        holds: 'leader("orders-0") != -1',
        reply: {
          en: 'Kafka does not replace a lost replica on its own. Broker 3 was available the whole time and still has no replica.',
          ko: '카프카는 잃은 복제본을 알아서 채우지 않습니다. 브로커 3은 내내 실행 중이었지만 여전히 복제본이 없습니다.',
          holds: '!has(replicas("orders-0"), 3)',
          at: 'b3',
        },
      },
    ],
  },
  task: {
    en: 'Play that night through. Give the cluster time to react to the first failure before you cause the second.',
    ko: '그날 밤을 재현해 보세요. 클러스터가 첫 장애에 대응할 시간을 준 뒤에 두 번째 장애를 내세요.',
    inOrder: true,
    goals: [
      {
        en: 'One replica is left, and records are still acknowledged',
        ko: '복제본이 하나 남았고, 프로듀서가 ack를 받는다',
        when: 'size(isr("orders-0")) == 1 && leader("orders-0") > 0 && quiet("RecordsAcknowledged topic=orders") < 1',
      },
      { en: 'orders-0 has no leader', ko: 'orders-0의 리더가 없다', when: 'leader("orders-0") == -1' },
    ],
    hints: [
      {
        en: 'The cluster takes a few seconds to detect a failure. Wait for the new leader.',
        ko: '브로커 장애를 감지하기까지 몇 초 걸립니다. 새 리더를 기다리세요.',
      },
      {
        en: 'Press “Kill” on broker 1. When the first goal is reached, kill broker 2 as well.',
        ko: '브로커 1의 ‘강제 종료’를 누르세요. 첫 목표를 이루면 브로커 2도 강제 종료하세요.',
      },
    ],
  },
  solution: [
    { command: { type: 'killProcess', machine: 'b1' } },
    {
      when: 'size(isr("orders-0")) == 1 && leader("orders-0") == 2 && quiet("RecordsAcknowledged topic=orders") < 1',
      afterMs: 2000,
      command: { type: 'killProcess', machine: 'b2' },
    },
  ],
  explanation: [
    {
      en: 'After the first failure, the remaining replica was the leader and accepted writes alone. Those records were on one broker only.',
      ko: '첫 장애 뒤에는 남은 복제본이 리더로서 혼자 쓰기를 받았습니다. 이때의 레코드는 브로커 한 대에만 있습니다.',
      holds: 'logEndOffset("orders-0", 1) != logEndOffset("orders-0", 2)',
      at: 'leader:orders-0',
      replay: {
        until: 'latestAt("RecordsAppended topic=orders role=leader")',
        shows: 'size(isr("orders-0")) == 1 && leader("orders-0") > 0',
      },
    },
    {
      en: 'The second failure left no leader. The broker that failed last is the one that must come back, because the other lacks acknowledged records.',
      ko: '두 번째 장애로 리더가 없어졌습니다. 먼저 죽은 브로커에는 ack를 받은 레코드 일부가 없으므로, 나중에 죽은 브로커가 돌아와야 합니다.',
      holds: 'logEndOffset("orders-0", 1) != logEndOffset("orders-0", 2)',
      at: 'leader:orders-0',
      replay: { until: 'now() + 0.1', shows: 'leader("orders-0") == -1' },
    },
  ],
  remember: {
    en: 'Two replicas survive one failure. Until that is repaired, every new record is on a single broker.',
    ko: '복제본 둘은 장애 한 번을 견딥니다. 복구할 때까지 새 레코드는 브로커 한 대에만 저장됩니다.',
  },
  production: {
    en: 'Use one replica for tests, two for data that you can afford to lose, such as access logs, and three for orders. Alert when this metric stays above 0, and find the partitions with the command. It asks broker 3, which is still up.',
    ko: '복제본은 테스트에는 하나, 접속 로그처럼 잃어도 되는 데이터에는 둘, 주문에는 셋을 두세요. 아래 메트릭이 0보다 큰 채로 이어지면 알림이 오게 하고, 해당 파티션은 명령으로 찾으세요. 살아 있는 브로커 3에 묻는 명령입니다.',
    metrics: ['UnderReplicatedPartitions'],
    commands: ['kafka-topics.sh --bootstrap-server localhost:9094 --describe --under-replicated-partitions'],
    link: '41/operations/monitoring/',
  },
  simplified: SHORT_SESSION,
  documentation: ['Design: Replication', 'min.insync.replicas', 'Replicated Logs: Quorums, ISRs, and State Machines'],
};
