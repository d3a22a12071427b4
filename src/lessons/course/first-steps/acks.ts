import type { ClusterSpec } from '../../../engine/world/scenario.ts';
import { threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';
import { conceptsBefore } from '../../format/concepts.ts';
import { SHORT_SESSION } from './short-session.ts';

function topic(name: string): ClusterSpec['topics'][number] {
  return { topic: name, partitionCount: 1, replicationFactor: 2, assignment: { 0: [1, 2] } };
}

function producer(name: string, acks: string, to: string): ClusterSpec['producers'][number] {
  return {
    name,
    config: { configs: { acks }, topic: to, recordsPerSecond: 1, keyCount: 0, valueBytes: 12, valueLabel: 'event' },
  };
}

export const acks: Lesson = {
  format: 1,
  id: 'acks',
  modes: ['zookeeper', 'kraft'],
  title: {
    en: 'Three producers, one failure',
    ko: '프로듀서 셋, 장애 하나',
  },
  question: {
    en: 'When may a producer call a record sent?',
    ko: '프로듀서는 언제 전송이 끝났다고 볼까요?',
  },
  run: {
    seed: 19,
    cluster: threeBrokers({
      zookeeperServers: 1,
      brokers: [{ brokerId: 1, startMs: 4000 }, { brokerId: 2, startMs: 4000 }, { brokerId: 3 }],
      // Kafka's default leaves time to act before the leader removes broker 2 from the ISR.
      brokerConfigs: { 'replica.lag.time.max.ms': '30000' },
      topics: [topic('logs'), topic('clicks'), topic('payments')],
      producers: [
        producer('producer-0', '0', 'logs'),
        producer('producer-1', '1', 'clicks'),
        producer('producer-all', 'all', 'payments'),
      ],
      consumers: [],
    }),
    commands: [],
    open: {
      when: 'acknowledged("producer-0") > 0 && acknowledged("producer-1") > 0 && acknowledged("producer-all") > 0',
      afterMs: 5000,
    },
  },
  look: { partition: 'clicks-0' },
  reveals: ['producers'],
  assumes: conceptsBefore('acks'),
  situation: [
    {
      en: 'Three teams disagree on how long a producer should wait, which the setting acks decides. Each has its own topic, with the leader on broker 1 and a follower on broker 2.',
      ko: '프로듀서가 얼마나 기다려야 하는지를 두고 세 팀의 의견이 갈립니다. 이를 정하는 설정이 acks입니다. 팀마다 토픽이 하나씩 있고, 리더는 브로커 1에, 팔로워는 브로커 2에 있습니다.',
      holds:
        'leader("logs-0") == 1 && leader("clicks-0") == 1 && leader("payments-0") == 1 && isr("clicks-0") == [1, 2]',
      at: 'leader:clicks-0',
      teaches: ['acks'],
    },
    {
      en: 'producer-0 waits for no acknowledgment (acks=0). producer-1 waits until the leader has the record (acks=1).',
      ko: 'producer-0은 ack를 기다리지 않습니다(acks=0). producer-1은 리더가 레코드를 기록할 때까지 기다립니다(acks=1).',
      holds: 'setting("producer-0", "acks") == 0 && setting("producer-1", "acks") == 1',
      at: 'producer-1',
    },
    {
      en: 'producer-all waits until every replica in the ISR has the record (acks=all).',
      ko: 'producer-all은 ISR의 모든 복제본이 레코드를 받을 때까지 기다립니다(acks=all).',
      holds: 'setting("producer-all", "acks") == "all"',
      at: 'producer-all',
    },
  ],
  prediction: {
    question: {
      en: 'Broker 2 falls a few records behind. Then broker 1 fails, and broker 2 becomes the leader. Which producers lose records that they consider sent?',
      ko: '브로커 2가 레코드 몇 개만큼 뒤처집니다. 그때 브로커 1이 다운되고 브로커 2가 리더가 됩니다. 보낸 것으로 여겼던 레코드를 잃는 쪽은 누구일까요?',
    },
    answers: [
      {
        en: 'Just producer-0, because the others were acknowledged',
        ko: '나머지는 ack를 받았으므로 producer-0',
        holds: 'missing("producer-1") == 0 && missing("producer-all") == 0',
        reply: {
          en: 'With acks=1, the leader acknowledges without waiting for its followers. Broker 1 acknowledged {missing("producer-1")} records that no other broker had.',
          ko: 'acks=1의 응답은 리더 혼자 보냅니다. 브로커 1은 다른 브로커에 없는 레코드 {missing("producer-1")}개에도 응답했습니다.',
          holds: 'missing("producer-1") > 0',
          at: 'clicks-0@b1',
        },
      },
      {
        en: 'producer-0 and producer-1, because they ignore the follower',
        ko: '복제를 안 기다리므로 producer-0과 1',
        holds: 'missing("producer-1") > 0 && missing("producer-all") == 0',
        reply: {
          en: 'Correct. Broker 1 had records in clicks-0 that broker 2 never received.',
          ko: '맞습니다. clicks-0의 두 복제본을 비교하면, 브로커 1에는 브로커 2가 받지 못한 레코드가 있습니다.',
          holds: 'missing("producer-1") > 0',
          at: 'clicks-0@b2',
        },
      },
      {
        en: 'All three, because broker 2 lacks records of each',
        ko: '브로커 2가 셋 모두의 레코드를 놓쳤으므로 전부',
        holds: 'missing("producer-all") > 0',
        reply: {
          en: 'Those records were never acknowledged to producer-all. It retried them and sent them to broker 2.',
          ko: '브로커 1에만 있던 레코드는 사라졌지만, producer-all은 그 레코드가 저장되었다는 응답을 받은 적이 없습니다. 그래서 브로커 2에 다시 보냈습니다.',
          holds: 'missing("producer-all") == 0',
          at: 'payments-0@b2',
        },
      },
    ],
  },
  task: {
    en: 'Make broker 2 miss a few records, and then make it the leader by crashing broker 1.',
    ko: '브로커 2가 레코드 몇 개를 놓치게 한 다음, 브로커 1을 강제 종료해서 브로커 2를 리더로 만드세요.',
    showsActions: true,
    goals: [
      {
        en: 'Records acknowledged with acks=1 are lost',
        ko: 'acks=1로 ack를 받은 레코드가 없어졌다',
        when: 'leader("clicks-0") != 1 && missing("producer-1") > 0',
      },
      {
        en: 'The new leader acknowledges records from producer-all',
        ko: 'producer-all이 새 리더에게서 ack를 받는다',
        when: 'leader("payments-0") != 1 && since("RecordsAcknowledged client=producer-all") < since("BecameLeader topic=payments")',
      },
    ],
    hints: [
      {
        en: 'Broker 2 must be missing some records when broker 1 fails. You have at least 30 seconds before the leader removes it from the ISR.',
        ko: '브로커 1이 다운되는 순간 브로커 2에 빠진 레코드가 있어야 합니다. 리더가 브로커 2를 ISR에서 빼기까지 적어도 30초가 있습니다.',
      },
      {
        en: 'Click broker 1, open “Network” and cut the link to broker 2. Wait three seconds, then click broker 1 again and choose “Kill”.',
        ko: '브로커 1을 누르고 ‘네트워크’에서 브로커 2 옆의 ‘끊기’를 누르세요. 3초쯤 기다렸다가 다시 브로커 1을 누르고 ‘강제 종료’를 고르세요.',
      },
    ],
  },
  solution: [
    { command: { type: 'cutLink', from: 'b1', to: 'b2' } },
    { afterMs: 4000, command: { type: 'killProcess', machine: 'b1' } },
  ],
  explanation: [
    {
      en: 'Just before it failed, broker 1 had records that broker 2 lacked. With acks=1, it acknowledged them anyway.',
      ko: '장애 직전에 브로커 1에는 브로커 2에 없는 레코드가 있었습니다. acks=1이므로 그래도 ack를 보냈습니다.',
      holds: 'missing("producer-1") > 0',
      at: 'clicks-0@b1',
      replay: {
        until: 'latestAt("RecordsAppended topic=clicks role=leader host=b1")',
        shows: 'logEndOffset("clicks-0", 1) > logEndOffset("clicks-0", 2)',
      },
    },
    {
      en: 'Broker 2 was still in the ISR, and became the leader with its shorter log. producer-1 lost {missing("producer-1")} of its acknowledged records, and got no error.',
      ko: '아직 ISR에 있던 브로커 2가 더 짧은 로그를 가진 채 리더가 되었습니다. producer-1은 ack를 받은 레코드 {missing("producer-1")}개를 잃었지만 오류는 받지 못했습니다.',
      holds: 'leader("clicks-0") == 2 && count("LeaderElected strategy=unclean") == 0',
      at: 'clicks-0',
      replay: {
        until: 'firstAt("BecameLeader topic=clicks host=b2")',
        shows: 'leader("clicks-0") == 2 && logEndOffset("clicks-0", 1) > logEndOffset("clicks-0", 2)',
      },
    },
    {
      en: 'producer-0 lost {missing("producer-0")}. With acks=0 it gets no responses, so it treats every record as sent, even one that never reached broker 1.',
      ko: 'producer-0은 {missing("producer-0")}개를 잃었습니다. acks=0에서는 응답을 받지 않으므로, 브로커 1에 도착하지 못한 레코드까지 모두 전송된 것으로 봅니다.',
      holds: 'missing("producer-0") > 0',
      at: 'logs-0',
    },
    {
      en: 'producer-all lost nothing. It had no acknowledgment for the records that broker 2 lacked, so it sent them again, to the new leader.',
      ko: 'producer-all은 아무것도 잃지 않았습니다. 브로커 2에 없던 레코드는 ack를 받지 못했으므로 새 리더에게 다시 보냈습니다.',
      holds: 'missing("producer-all") == 0',
      at: 'payments-0@b2',
      replay: { until: 'latestAt("RecordsAcknowledged client=producer-all")', shows: 'leader("payments-0") == 2' },
    },
  ],
  remember: {
    en: 'With acks=all, a record is acknowledged only when every replica in the ISR has it. With acks=1, it can be lost if the leader fails.',
    ko: 'acks=all은 ISR의 모든 복제본에 들어간 레코드만 보낸 것으로 칩니다. acks=1로 보낸 레코드는 리더와 함께 사라질 수 있습니다.',
  },
  production: {
    en: 'Keep acks=all unless you can afford to lose records without being told. It has been the Java producer’s default since Kafka 3.0. Set it anyway, because older clients and some other libraries use 1.',
    ko: '레코드를 모르는 사이에 잃어도 되는 경우가 아니라면 acks=all을 쓰세요. Kafka 3.0부터 자바 프로듀서의 기본값입니다. 예전 클라이언트와 일부 라이브러리는 1을 쓰므로 명시해 두세요.',
    configs: [{ of: 'producer', name: 'acks', value: 'all', default: 'all' }],
    link: '41/configuration/producer-configs/#producerconfigs_acks',
  },
  simplified: SHORT_SESSION,
  documentation: ['Producer Configs: acks', 'Design: Availability and Durability Guarantees', 'min.insync.replicas'],
  recorded: 'acks1-divergence',
  anchor: { real: 'KILL b1', here: ['ProcessKilled host=b1', 'PoweredOff host=b1'] },
};
