import type { ClusterSpec } from '../../../engine/world/scenario.ts';
import { threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';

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
  title: { en: 'What acks=0, acks=1 and acks=all can lose', ko: 'acks=0, 1, all은 각각 무엇을 잃을까' },
  question: {
    en: 'Which acks settings lose records when a broker fails?',
    ko: '브로커 장애 때 레코드를 잃는 acks 설정은 무엇일까요?',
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
  situation: [
    {
      en: 'Broker 1 is the leader of three partitions, and broker 2 replicates them. Each partition has its own producer.',
      ko: '브로커 1이 파티션 세 개의 리더이고 브로커 2가 그것을 복제합니다. 파티션마다 프로듀서가 하나씩 있습니다.',
      holds:
        'leader("logs-0") == 1 && leader("clicks-0") == 1 && leader("payments-0") == 1 && isr("clicks-0") == [1, 2]',
      at: 'clicks-0@b1',
    },
    {
      en: 'producer-0 does not wait for an acknowledgment (acks=0). producer-1 waits only for the leader’s acknowledgment (acks=1).',
      ko: 'producer-0은 응답을 기다리지 않습니다(acks=0). producer-1은 리더의 응답만 기다립니다(acks=1).',
      holds: 'setting("producer-0", "acks") == 0 && setting("producer-1", "acks") == 1',
      at: 'producer-1',
    },
    {
      en: 'producer-all waits until every replica in the ISR has the record (acks=all).',
      ko: 'producer-all은 ISR의 모든 복제본이 레코드를 가질 때까지 기다립니다(acks=all).',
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
        en: 'Only producer-0: the others received acknowledgments',
        ko: 'producer-0만. 나머지는 응답을 받았으니까',
        holds: 'missing("producer-1") == 0 && missing("producer-all") == 0',
        reply: {
          en: 'With acks=1, the leader acknowledges without waiting for its followers. Broker 1 acknowledged {missing("producer-1")} records that no other broker had.',
          ko: 'acks=1의 응답은 리더 혼자 보냅니다. 브로커 1은 다른 브로커에 없는 레코드 {missing("producer-1")}개에도 응답했습니다.',
          holds: 'missing("producer-1") > 0',
          at: 'clicks-0@b1',
        },
      },
      {
        en: 'producer-0 and producer-1',
        ko: 'producer-0과 producer-1',
        holds: 'missing("producer-1") > 0 && missing("producer-all") == 0',
        reply: {
          en: 'Correct. Broker 1 had records in clicks-0 that broker 2 never received.',
          ko: '맞습니다. clicks-0의 두 복제본을 비교하면, 브로커 1에는 브로커 2가 받지 못한 레코드가 있습니다.',
          holds: 'missing("producer-1") > 0',
          at: 'clicks-0@b2',
        },
      },
      {
        en: 'All three: records that only broker 1 had are lost',
        ko: '셋 모두. 브로커 1에만 있던 레코드는 사라지니까',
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
    en: 'Cut the network link between brokers 1 and 2. After a few more records, kill broker 1.',
    ko: '브로커 1과 2 사이의 네트워크 연결을 끊고, 레코드가 몇 개 쌓이면 브로커 1을 강제 종료하세요.',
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
        en: 'Broker 2 must be missing some records when broker 1 fails. You have 30 seconds before the leader removes it from the ISR.',
        ko: '브로커 1이 다운되는 순간 브로커 2에 빠진 레코드가 있어야 합니다. 리더가 브로커 2를 ISR에서 빼기까지 30초가 있습니다.',
      },
      {
        en: 'Click broker 1, open “Network” and cut the link to broker 2. Wait three seconds, then click broker 1 again and choose “Kill”.',
        ko: '브로커 1을 누르고 ‘네트워크’에서 브로커 2를 고르세요. 3초쯤 기다렸다가 다시 브로커 1을 누르고 ‘강제 종료’를 고르세요.',
      },
    ],
  },
  solution: [
    { command: { type: 'cutLink', from: 'b1', to: 'b2' } },
    { afterMs: 4000, command: { type: 'killProcess', machine: 'b1' } },
  ],
  explanation: [
    {
      en: 'Broker 2 was still in the ISR, so its election was clean. Its log was shorter, and new records reuse the offsets of the lost ones.',
      ko: '브로커 2는 아직 ISR에 있었으므로 정상적인 선출로 리더가 되었습니다. 그때는 로그가 더 짧았고, 잃은 레코드의 오프셋은 새 레코드가 차지합니다.',
      holds: 'leader("clicks-0") == 2 && count("LeaderElected strategy=unclean") == 0',
      at: 'clicks-0@b2',
    },
    {
      en: 'acks=1: {missing("producer-1")} acknowledged records were lost, and producer-1 received no error.',
      ko: 'acks=1: ack를 받은 레코드 {missing("producer-1")}개가 사라졌습니다. producer-1은 오류를 받지 못했습니다.',
      holds: 'missing("producer-1") > 0',
      at: 'producer-1',
    },
    {
      en: 'acks=0: {missing("producer-0")} records were lost. producer-0 receives no responses, so it treats every record as sent.',
      ko: 'acks=0: 레코드 {missing("producer-0")}개가 사라졌습니다. producer-0은 응답을 받지 않으므로 모든 레코드를 보낸 것으로 칩니다.',
      holds: 'missing("producer-0") > 0',
      at: 'producer-0',
    },
    {
      en: 'acks=all: nothing was lost. Broker 1 did not acknowledge records that broker 2 could not replicate.',
      ko: 'acks=all: 잃은 레코드가 없습니다. 브로커 2가 복제하지 못하는 동안 브로커 1은 ack를 보내지 않았습니다.',
      holds: 'missing("producer-all") == 0',
      at: 'producer-all',
    },
  ],
  remember: {
    en: 'With acks=all, a record is acknowledged only when every replica in the ISR has it. With acks=1, it can be lost if the leader fails.',
    ko: 'acks=all은 ISR의 모든 복제본에 들어간 레코드만 보낸 것으로 칩니다. acks=1로 보낸 레코드는 리더와 함께 사라질 수 있습니다.',
  },
  simplified: {
    en: 'A broker failure is detected after 6 seconds here. The default is 18 with ZooKeeper (zookeeper.session.timeout.ms) and 9 with KRaft (broker.session.timeout.ms).',
    ko: '여기서는 브로커 장애를 6초 뒤에 감지합니다. 기본값은 주키퍼 모드에서 18초(zookeeper.session.timeout.ms), KRaft 모드에서 9초(broker.session.timeout.ms)입니다.',
  },
  documentation: ['Producer Configs: acks', 'Design: Availability and Durability Guarantees', 'min.insync.replicas'],
  recorded: 'acks1-divergence',
  anchor: { real: 'KILL b1', here: ['ProcessKilled host=b1', 'PoweredOff host=b1'] },
};
