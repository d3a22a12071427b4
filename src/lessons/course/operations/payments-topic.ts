import { threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';
import { WRITING } from '../../format/openings.ts';
import { usesAcksAll } from '../../format/conditions.ts';

const IS_SAFE = `${usesAcksAll('producer-1')} && config("payments", "min.insync.replicas") == "2" && config("payments", "unclean.leader.election.enable") != "true"`;
const NOTHING_LOST = 'lost() == 0';

/** The closing lesson. `src/app/break-it/payments-lesson.long.test.ts` verifies what it says about the search. */
export const paymentsTopic: Lesson = {
  format: 1,
  id: 'payments-topic',
  modes: ['zookeeper', 'kraft'],
  title: { en: 'Choose settings, then try to break them', ko: '설정을 고르고 깨뜨려 보기' },
  question: {
    en: 'Which settings does a payments topic need?',
    ko: '결제 토픽에는 어떤 설정이 필요할까요?',
  },
  run: {
    seed: 1,
    cluster: threeBrokers({
      zookeeperServers: 1,
      brokers: [{ brokerId: 1, startMs: 4000 }, { brokerId: 2, startMs: 4000 }, { brokerId: 3 }],
      topics: [
        {
          topic: 'payments',
          partitionCount: 1,
          replicationFactor: 3,
          configs: { 'min.insync.replicas': '1', 'unclean.leader.election.enable': 'true' },
          assignment: { 0: [1, 2, 3] },
        },
      ],
      producers: [
        {
          name: 'producer-1',
          config: {
            configs: { acks: '1' },
            topic: 'payments',
            recordsPerSecond: 1,
            keyCount: 0,
            valueBytes: 0,
            valueLabel: 'payment',
          },
        },
      ],
      consumers: [],
    }),
    commands: [],
    open: WRITING,
  },
  search: true,
  reveals: [],
  situation: [
    {
      en: 'Your team is about to store payments in this topic. It has {size(replicas("payments-0"))} replicas, and an acknowledged payment must never be lost.',
      ko: '팀에서 이 토픽에 결제 내역을 저장하려고 합니다. 복제본은 {size(replicas("payments-0"))}개이고, ack를 받은 결제는 절대 유실되면 안 됩니다.',
      holds: 'size(replicas("payments-0")) == 3 && size(isr("payments-0")) == 3',
      at: 'payments-0',
    },
    {
      en: 'The settings come from a logging topic: the producer uses acks=1, min.insync.replicas is 1, and unclean leader election is enabled.',
      ko: '설정은 로그 수집용 토픽에서 가져왔습니다. 프로듀서는 acks=1을 쓰고, min.insync.replicas는 1이며, 언클린 리더 선출이 켜져 있습니다.',
      holds:
        'setting("producer-1", "acks") == 1 && config("payments", "min.insync.replicas") == "1" && config("payments", "unclean.leader.election.enable") == "true"',
      at: 'producer-1',
      reveals: ['producers'],
    },
  ],
  prediction: {
    question: {
      en: 'You choose the safest settings that still accept payments with one broker down. What happens if two of the three brokers then fail?',
      ko: '브로커 한 대가 다운되어도 결제를 받을 수 있는 범위에서 가장 안전한 설정을 고릅니다. 그 뒤 세 대 중 두 대에 장애가 나면 어떻게 될까요?',
    },
    answers: [
      {
        en: 'New payments are acknowledged by the last broker',
        ko: '남은 브로커가 새 결제에 계속 ack를 보낸다',
        holds: 'quiet("RecordsAcknowledged client=producer-1") < 3',
        reply: {
          en: 'One in-sync replica is fewer than min.insync.replicas. The leader rejects new payments instead of storing them on one broker only.',
          ko: '동기화된 복제본 하나로는 min.insync.replicas에 못 미칩니다. 리더는 새 결제를 브로커 한 대에만 저장하는 대신 거부합니다.',
          holds: 'size(isr("payments-0")) == 1',
          at: 'isr:payments-0',
        },
      },
      {
        en: 'New payments are rejected by the last broker',
        ko: '남은 브로커가 새 결제를 거부한다',
        holds: `${NOTHING_LOST} && quiet("RecordsAcknowledged client=producer-1") >= 3`,
        reply: {
          en: 'Correct. These settings give up availability before they give up data.',
          ko: '맞습니다. 이 설정은 데이터보다 가용성을 먼저 포기합니다.',
          holds: NOTHING_LOST,
          at: 'producer-1',
        },
      },
      {
        en: 'The latest of the acknowledged payments are lost',
        ko: 'ack를 받은 마지막 결제 몇 건이 유실된다',
        holds: 'lost() > 0',
        reply: {
          en: 'With acks=all, every in-sync replica had each payment before it was acknowledged. The remaining replica still has them all.',
          ko: 'acks=all에서는 동기화된 모든 복제본이 결제를 받은 뒤에야 ack를 보냅니다. 남은 복제본에 그 결제가 모두 있습니다.',
          holds: NOTHING_LOST,
          at: 'payments-0',
        },
      },
    ],
  },
  task: {
    en: 'Choose settings that keep every acknowledged payment, and still accept payments with one broker down. Then test them with two brokers down. “Try to break it” shows how the current ones fail.',
    ko: 'ack를 받은 결제를 잃지 않고, 브로커 한 대가 다운되어도 결제를 받는 설정을 고르세요. 그다음 두 대를 다운시켜 시험하세요. 지금 설정의 약점은 ‘깨뜨려 보기’로 볼 수 있습니다.',
    showsActions: true,
    goals: [
      {
        en: 'The producer waits until a payment is replicated',
        ko: '프로듀서가 결제가 복제될 때까지 기다린다',
        when: usesAcksAll('producer-1'),
      },
      {
        en: 'Writes tolerate one failure, but never rely on one replica',
        ko: '쓰기가 한 대의 장애는 견디되 복제본 하나에만 기대지 않는다',
        when: 'config("payments", "min.insync.replicas") == "2"',
      },
      {
        en: 'A replica that lacks payments cannot become the leader',
        ko: '결제가 빠진 복제본은 리더가 될 수 없다',
        when: 'config("payments", "unclean.leader.election.enable") != "true"',
      },
      {
        en: 'The last replica in the ISR answers the producer',
        ko: 'ISR에 남은 마지막 복제본이 프로듀서에 응답한다',
        when: `${IS_SAFE} && size(isr("payments-0")) == 1 && since("ProduceRetried error=NOT_ENOUGH_REPLICAS") < 3 && quiet("RecordsAcknowledged client=producer-1") >= 3`,
      },
    ],
    hints: [
      {
        en: 'acks is a producer config, and the other two are topic configs. Change all three before you cause a failure.',
        ko: 'acks는 프로듀서 설정이고 나머지 둘은 토픽 설정입니다. 장애를 일으키기 전에 셋을 모두 바꾸세요.',
      },
      {
        en: 'Use the buttons below to set acks to all on producer-1, and min.insync.replicas to 2 on payments. Disable unclean election under “Other settings”. Then kill brokers 1 and 2.',
        ko: '아래 버튼으로 producer-1의 acks를 all로, payments의 min.insync.replicas를 2로 바꾸세요. 언클린 선출은 ‘그 밖의 설정’에서 끄세요. 그다음 브로커 1과 2를 강제 종료하세요.',
      },
    ],
  },
  solution: [
    { command: { type: 'alterProducer', client: 'producer-1', configs: { acks: 'all' } } },
    {
      command: {
        type: 'alterConfig',
        topic: 'payments',
        set: { 'min.insync.replicas': '2', 'unclean.leader.election.enable': 'false' },
      },
    },
    {
      when: `${IS_SAFE} && count("RecordsAcknowledged client=producer-1 acks=-1") > 0`,
      afterMs: 2000,
      command: { type: 'killProcess', machine: 'b1' },
    },
    { afterMs: 500, command: { type: 'killProcess', machine: 'b2' } },
  ],
  explanation: [
    {
      en: 'With one replica left in the ISR, the leader rejected new payments with NOT_ENOUGH_REPLICAS. The producer kept them to try again.',
      ko: 'ISR에 복제본이 하나만 남자 리더는 새 결제를 NOT_ENOUGH_REPLICAS로 거부했습니다. 프로듀서는 다시 보내려고 그 결제를 갖고 있습니다.',
      holds: 'count("ProduceRetried error=NOT_ENOUGH_REPLICAS") > 0',
      at: 'buffer:producer-1',
      replay: {
        until: 'latestAt("ProduceRetried error=NOT_ENOUGH_REPLICAS")',
        shows: 'size(isr("payments-0")) == 1 && waiting("producer-1") > 0',
      },
    },
    {
      en: 'With acks=all and min.insync.replicas=2, an acknowledged payment is on at least two brokers. Without unclean election, only a replica that has it can become the leader.',
      ko: 'acks=all과 min.insync.replicas=2에서는 ack를 받은 결제가 브로커 두 대 이상에 있습니다. 언클린 선출을 끄면 그 결제를 가진 복제본만 리더가 됩니다.',
      holds: `${IS_SAFE} && ${NOTHING_LOST}`,
      at: 'isr:payments-0',
    },
    {
      en: 'You tested one sequence of failures. Now open “Try to break it”: kills, pauses and cut links can lose a payment with the old settings, but do not with yours.',
      ko: '방금 시험한 장애는 한 가지뿐입니다. ‘깨뜨려 보기’를 열어 보세요. 강제 종료, 일시 정지, 연결 끊기는 이전 설정에서는 결제를 유실시키지만 지금 설정에서는 그러지 못합니다.',
      holds: IS_SAFE,
    },
    {
      en: 'A search that finds nothing is not a proof. Kafka acknowledges records that are still in the page cache, so power cuts can lose them even with these settings.',
      ko: '탐색에서 아무것도 찾지 못했다고 증명된 것은 아닙니다. 카프카는 아직 페이지 캐시에만 있는 레코드에도 ack를 보내므로, 이 설정에서도 정전으로 유실될 수 있습니다.',
      general: true,
    },
  ],
  remember: {
    en: 'For payments, use replication factor 3, min.insync.replicas=2, acks=all and no unclean election, then test them against the faults that you expect.',
    ko: '결제에는 리플리케이션 팩터 3, min.insync.replicas=2, acks=all을 쓰고 언클린 선출을 끈 뒤, 예상되는 장애로 검증하세요.',
  },
  production: {
    en: 'Set min.insync.replicas when you create the topic, because the default accepts a single replica. Check acks in every producer, and decide what checkout tells the customer when a payment is rejected.',
    ko: '기본값으로는 복제본 하나만 있어도 쓰기를 받으므로 토픽을 만들 때 min.insync.replicas를 지정하세요. 모든 프로듀서의 acks를 확인하고, 결제가 거부되면 고객에게 어떻게 안내할지 정해 두세요.',
    configs: [
      { of: 'topic', name: 'min.insync.replicas', value: '2', default: '1' },
      { of: 'producer', name: 'acks', value: 'all', default: 'all' },
    ],
    metrics: ['UnderMinIsrPartitionCount'],
    link: '41/configuration/topic-configs/#topicconfigs_min.insync.replicas',
  },
  simplified: {
    en: 'The search tests a simulation with shortened timeouts. It does not cover your application’s own retries, hardware or operations.',
    ko: '탐색은 타임아웃을 줄인 시뮬레이션을 검증합니다. 애플리케이션 자체의 재시도, 하드웨어, 운영 작업은 다루지 않습니다.',
  },
  documentation: [
    'Producer Configs: acks',
    'min.insync.replicas',
    'unclean.leader.election.enable',
    'Design: Availability and Durability Guarantees',
  ],
};
