import { threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';
import { usesAcksAll } from '../../format/conditions.ts';

export const lostWithAcks1: Lesson = {
  format: 1,
  id: 'lost-with-acks-1',
  modes: ['zookeeper', 'kraft'],
  title: { en: 'Acknowledged orders are missing', ko: 'ack를 받은 주문이 사라졌다' },
  question: {
    en: 'The producer logged success. Why are records missing?',
    ko: '프로듀서 로그에는 성공이라고 나오는데 왜 레코드가 없을까요?',
  },
  run: {
    seed: 4,
    cluster: threeBrokers({
      zookeeperServers: 1,
      brokers: [{ brokerId: 1, startMs: 4000 }, { brokerId: 2, startMs: 4000 }, { brokerId: 3 }],
      // With Kafka's default, a follower can lag this long and still become the leader.
      brokerConfigs: { 'replica.lag.time.max.ms': '30000' },
      topics: [
        {
          topic: 'orders',
          partitionCount: 1,
          replicationFactor: 3,
          configs: { 'min.insync.replicas': '2' },
          assignment: { 0: [1, 2, 3] },
        },
      ],
      producers: [
        {
          name: 'producer-1',
          config: {
            configs: { acks: '1' },
            topic: 'orders',
            recordsPerSecond: 2,
            keyCount: 0,
            valueBytes: 12,
            valueLabel: 'order',
          },
        },
      ],
      consumers: [],
    }),
    commands: [
      { at: { event: 'RecordsAcknowledged', afterMs: 3000 }, command: { type: 'cutLink', from: 'b1', to: 'b2' } },
      { at: { afterMs: 5000 }, command: { type: 'killProcess', machine: 'b1' } },
      { at: { afterMs: 1000 }, command: { type: 'healLink', from: 'b1', to: 'b2' } },
      { at: { event: 'BecameLeader', afterMs: 2000 }, command: { type: 'start', machine: 'b1' } },
    ],
    open: { event: 'IsrExpanded added=1', when: 'size(isr("orders-0")) == 3', afterMs: 4000 },
  },
  reveals: [],
  situation: [
    {
      en: 'Broker 1 crashed a while ago and has restarted. Broker {leader("orders-0")} is now the leader of orders-0, and all replicas are in sync.',
      ko: '얼마 전 브로커 1이 다운되었다가 돌아왔습니다. 그 뒤로 orders-0의 리더는 브로커 {leader("orders-0")}이고, 모든 복제본이 동기화되어 있습니다.',
      holds: 'leader("orders-0") == 2 && size(isr("orders-0")) == 3',
      at: 'leader:orders-0',
    },
    {
      en: 'producer-1 reports {acknowledged("producer-1")} acknowledged records and {failed("producer-1")} errors, but the log end offset of orders-0 is only {logEndOffset("orders-0")}.',
      ko: 'producer-1은 ack를 {acknowledged("producer-1")}번 받았고 오류는 {failed("producer-1")}번입니다. 그런데 orders-0은 오프셋 {logEndOffset("orders-0")}에서 끝납니다.',
      holds: 'acknowledged("producer-1") > logEndOffset("orders-0") && failed("producer-1") == 0',
      at: 'producer-1',
      reveals: ['producers', 'offsets'],
    },
  ],
  prediction: {
    question: {
      en: 'You change producer-1 from acks=1 to acks=all. What happens if the same failure occurs again?',
      ko: 'producer-1을 acks=1에서 acks=all로 바꿉니다. 똑같은 장애가 또 일어나면 어떻게 될까요?',
    },
    answers: [
      {
        en: 'The latest acknowledged records are lost again',
        ko: 'ack를 받은 마지막 레코드가 또 유실된다',
        holds: 'missing("producer-1") > 0',
        reply: {
          en: 'With acks=all, a record that only the leader has is not acknowledged. producer-1 retries each record until it is, so none were lost.',
          ko: 'acks=all에서는 리더에만 있는 레코드에 ack를 보내지 않습니다. producer-1이 ack를 받을 때까지 다시 보내므로 유실된 것이 없습니다.',
          holds: 'missing("producer-1") == 0',
          at: 'producer-1',
        },
      },
      {
        en: 'The acknowledgments of some records arrive late',
        ko: '일부 레코드의 ack가 평소보다 늦게 도착한다',
        holds: 'missing("producer-1") == 0 && failed("producer-1") == 0',
        reply: {
          en: 'Correct. producer-1 waited for the new leader, and the application saw only a delay.',
          ko: '맞습니다. producer-1은 새 리더를 기다렸고, 애플리케이션이 겪은 것은 지연뿐입니다.',
          holds: 'missing("producer-1") == 0',
          at: 'producer-1',
        },
      },
      {
        en: 'The application gets errors and must resend',
        ko: '애플리케이션이 오류를 받고 다시 보낸다',
        holds: 'missing("producer-1") == 0 && failed("producer-1") > 0',
        reply: {
          en: 'The producer retries automatically until delivery.timeout.ms expires. It reported {failed("producer-1")} errors to the application.',
          ko: '프로듀서는 delivery.timeout.ms가 지날 때까지 스스로 다시 보냅니다. 애플리케이션에 알린 오류는 {failed("producer-1")}번입니다.',
          holds: 'failed("producer-1") == 0',
          at: 'producer-1',
        },
      },
    ],
  },
  task: {
    en: 'Set acks=all on producer-1. Then repeat the failure: cut the network link between brokers 1 and 2, and kill the leader a few seconds later.',
    ko: 'producer-1을 acks=all로 바꾸세요. 그다음 장애를 되풀이하세요. 브로커 1과 2 사이의 네트워크 연결을 끊고, 몇 초 뒤 리더를 강제 종료하면 됩니다.',
    inOrder: true,
    showsActions: true,
    goals: [
      {
        en: 'producer-1 sends with acks=all',
        ko: 'producer-1이 acks=all로 보낸다',
        when: usesAcksAll('producer-1'),
      },
      {
        en: 'A new leader acknowledges records, and none are lost',
        ko: '새 리더가 ack를 보내고, 유실된 레코드가 없다',
        when: 'leader("orders-0") > 0 && leader("orders-0") != opening(leader("orders-0")) && since("LeaderElected topic=orders") > 3 && quiet("RecordsAcknowledged client=producer-1") < 2 && missing("producer-1") == 0',
      },
    ],
    hints: [
      {
        en: 'acks is a producer config. The failure is the same as before, but the leader is now broker {leader("orders-0")}.',
        ko: 'acks는 프로듀서의 설정입니다. 장애는 전과 같고, 이번 리더는 브로커 {leader("orders-0")}입니다.',
      },
      {
        en: 'Click producer-1, open “acks” and choose acks=all. Click broker 2, open “Network” and cut the link to broker 1. Wait three seconds, then kill broker 2.',
        ko: 'producer-1을 누르고 ‘acks’에서 acks=all을 고르세요. 브로커 2를 누르고 ‘네트워크’에서 브로커 1 옆의 ‘끊기’를 누른 뒤, 3초쯤 기다렸다가 ‘강제 종료’를 고르세요.',
      },
    ],
  },
  solution: [
    { command: { type: 'alterProducer', client: 'producer-1', configs: { acks: 'all' } } },
    {
      when: 'count("RecordsAcknowledged client=producer-1 acks=-1") > 0',
      afterMs: 1000,
      command: { type: 'cutLink', from: 'b1', to: 'b2' },
    },
    { afterMs: 4000, command: { type: 'killProcess', machine: 'b{leader("orders-0")}' } },
  ],
  explanation: [
    {
      en: 'With acks=1, the leader acknowledges a record before it is replicated. In the first failure, the new leader was in the ISR but slightly behind, so records were lost without any error.',
      ko: 'acks=1이면 리더는 복제되기 전에 ack를 보냅니다. 첫 장애 때 새 리더는 ISR에 있었지만 조금 뒤처져 있었고, 그만큼의 레코드가 오류 없이 사라졌습니다.',
      holds: 'opening(acknowledged("producer-1") > logEndOffset("orders-0") && failed("producer-1") == 0)',
      at: 'orders-0',
    },
    {
      en: 'With acks=all, every acknowledged record was already on broker {leader("orders-0")}.',
      ko: 'acks=all에서는 ack를 받은 레코드가 모두 브로커 {leader("orders-0")}에도 있었습니다.',
      holds: 'missing("producer-1") == 0',
      at: 'orders-0@b{leader("orders-0")}',
      replay: {
        until: 'latestAt("BecameLeader topic=orders")',
        shows: 'leader("orders-0") != 2 && missing("producer-1") == 0',
      },
    },
    {
      en: 'Also keep min.insync.replicas at {config("orders", "min.insync.replicas")}. Otherwise, the ISR can shrink to just the leader, and acks=all is then no safer than acks=1.',
      ko: 'min.insync.replicas도 {config("orders", "min.insync.replicas")}(으)로 두세요. 그러지 않으면 ISR에 리더만 남을 수 있고, 그때 acks=all은 acks=1과 다를 바 없습니다.',
      holds: 'config("orders", "min.insync.replicas") == "2"',
      at: 'isr:orders-0',
    },
  ],
  remember: {
    en: 'For records that must not be lost, use acks=all, replication factor 3 and min.insync.replicas=2.',
    ko: '잃으면 안 되는 레코드에는 acks=all, 리플리케이션 팩터 3, min.insync.replicas=2가 필요합니다.',
  },
  simplified: {
    en: 'A broker failure is detected after 6 seconds here. The default is 18 with ZooKeeper (zookeeper.session.timeout.ms) and 9 with KRaft (broker.session.timeout.ms).',
    ko: '여기서는 브로커 장애를 6초 뒤에 감지합니다. 기본값은 주키퍼 모드에서 18초(zookeeper.session.timeout.ms), KRaft 모드에서 9초(broker.session.timeout.ms)입니다.',
  },
  documentation: ['Producer Configs: acks', 'min.insync.replicas', 'Design: Availability and Durability Guarantees'],
};
