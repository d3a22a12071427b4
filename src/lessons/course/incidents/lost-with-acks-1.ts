import { threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';

export const lostWithAcks1: Lesson = {
  format: 1,
  id: 'lost-with-acks-1',
  title: { en: 'Messages lost with acks=1', ko: 'acks=1인데 메시지 유실' },
  question: {
    en: 'The producer logged success. Why are messages missing?',
    ko: '프로듀서 로그에는 성공이라고 나오는데 왜 메시지가 없을까요?',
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
          config: { configs: { acks: '1' }, topic: 'orders', recordsPerSecond: 2, keyCount: 0, valueBytes: 12 },
        },
      ],
      consumers: [],
    }),
    commands: [
      { atMs: 22_000, command: { type: 'cutLink', from: 'b1', to: 'b2' } },
      { atMs: 27_000, command: { type: 'killProcess', machine: 'b1' } },
      { atMs: 28_000, command: { type: 'healLink', from: 'b1', to: 'b2' } },
      { atMs: 37_000, command: { type: 'start', machine: 'b1' } },
    ],
    openMs: 52_000,
  },
  situation: [
    {
      en: 'Broker 1 crashed a while ago, and is back. Since then broker {leader("orders-0")} leads orders-0, and all replicas are in sync.',
      ko: '얼마 전 브로커 1이 죽었다가 돌아왔습니다. 그 뒤로 orders-0의 리더는 브로커 {leader("orders-0")}이고, 모든 복제본이 동기화되어 있습니다.',
      holds: 'leader("orders-0") == 2 && size(isr("orders-0")) == 3',
      at: 'orders-0@b{leader("orders-0")}',
    },
    {
      en: 'producer-1 has {acknowledged("producer-1")} acknowledgements and {failed("producer-1")} errors. But orders-0 ends at offset {logEndOffset("orders-0")}.',
      ko: 'producer-1은 승인을 {acknowledged("producer-1")}번 받았고 오류는 {failed("producer-1")}번입니다. 그런데 orders-0은 오프셋 {logEndOffset("orders-0")}에서 끝납니다.',
      holds: 'acknowledged("producer-1") > logEndOffset("orders-0") && failed("producer-1") == 0',
      at: 'producer-1',
    },
  ],
  prediction: {
    question: {
      en: 'You change producer-1 from acks=1 to acks=all. The same crash comes again. What then?',
      ko: 'producer-1을 acks=1에서 acks=all로 바꿉니다. 똑같은 장애가 또 일어나면 어떻게 될까요?',
    },
    answers: [
      {
        en: 'Messages are lost again: a leader takes its last ones along',
        ko: '또 유실된다. 리더가 죽으면 마지막 메시지는 함께 사라지니까',
        holds: 'missing("producer-1") > 0',
        reply: {
          en: 'With acks=all a message that only the leader has is not acknowledged. producer-1 keeps each one until it is, so none is missing.',
          ko: 'acks=all에서는 리더에만 있는 메시지를 승인하지 않습니다. producer-1이 승인받을 때까지 메시지를 들고 있으므로 없어진 것이 없습니다.',
          holds: 'missing("producer-1") == 0',
          at: 'producer-1',
        },
      },
      {
        en: 'Nothing is lost: some acknowledgements only come later',
        ko: '유실되지 않는다. 일부 승인이 늦어질 뿐이다',
        holds: 'missing("producer-1") == 0 && failed("producer-1") == 0',
        reply: {
          en: 'That is what happened. producer-1 waited for the new leader, and the application noticed nothing but the delay.',
          ko: '그대로 되었습니다. producer-1은 새 리더를 기다렸고, 애플리케이션이 겪은 것은 지연뿐입니다.',
          holds: 'missing("producer-1") == 0',
          at: 'producer-1',
        },
      },
      {
        en: 'Nothing is lost, but the application gets errors and must send again',
        ko: '유실되지는 않지만 애플리케이션이 오류를 받고 직접 다시 보내야 한다',
        holds: 'missing("producer-1") == 0 && failed("producer-1") > 0',
        reply: {
          en: 'The producer tries again by itself until delivery.timeout.ms is over. It had {failed("producer-1")} errors to tell.',
          ko: '프로듀서는 delivery.timeout.ms가 지날 때까지 스스로 다시 보냅니다. 애플리케이션에 알린 오류는 {failed("producer-1")}번입니다.',
          holds: 'failed("producer-1") == 0',
          at: 'producer-1',
        },
      },
    ],
  },
  task: {
    en: 'Set acks=all on producer-1. Then repeat the crash: cut the cable between brokers 1 and 2, and some seconds later kill the leader.',
    ko: 'producer-1을 acks=all로 바꾸세요. 그다음 장애를 되풀이하세요. 브로커 1과 2 사이의 선을 끊고, 몇 초 뒤 리더를 강제 종료하면 됩니다.',
    inOrder: true,
    goals: [
      {
        en: 'producer-1 sends with acks=all',
        ko: 'producer-1이 acks=all로 보낸다',
        when: 'count("RecordsAcknowledged client=producer-1 acks=-1") > 0',
      },
      {
        en: 'Another leader, new acknowledgements, and nothing missing',
        ko: '리더가 바뀌고 새 승인이 오는데 없어진 메시지가 없다',
        when: 'leader("orders-0") > 0 && leader("orders-0") != opening(leader("orders-0")) && since("LeaderElected topic=orders") > 3 && quiet("RecordsAcknowledged client=producer-1") < 2 && missing("producer-1") == 0',
      },
    ],
    hints: [
      {
        en: 'acks is a setting of the producer. The crash is the same as before, with broker {leader("orders-0")} as the leader.',
        ko: 'acks는 프로듀서의 설정입니다. 장애는 전과 같고, 이번 리더는 브로커 {leader("orders-0")}입니다.',
      },
      {
        en: 'Click producer-1, press Look inside, and set acks to all. Click broker 2, press b1 under Cables, wait for three seconds, and press Kill.',
        ko: 'producer-1을 누르고 ‘내부 보기’에서 acks를 all로 바꾸세요. 브로커 2를 누르고 ‘선’에서 b1을 누른 뒤, 3초쯤 기다렸다가 ‘강제 종료’를 고르세요.',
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
      en: 'With acks=1 only the leader answers for a message. In the first crash the next leader was in the ISR but some messages behind, and those were gone without an error.',
      ko: 'acks=1이면 리더 혼자 메시지를 책임집니다. 첫 장애 때 다음 리더는 ISR에 있었지만 메시지 몇 개가 뒤처져 있었고, 그 메시지들은 오류 하나 없이 사라졌습니다.',
      holds: 'opening(acknowledged("producer-1") > logEndOffset("orders-0") && failed("producer-1") == 0)',
      at: 'orders-0',
    },
    {
      en: 'With acks=all nothing was acknowledged that broker {leader("orders-0")} did not have.',
      ko: 'acks=all에서는 브로커 {leader("orders-0")}에 없는 메시지가 승인된 적이 없습니다.',
      holds: 'missing("producer-1") == 0',
      at: 'orders-0@b{leader("orders-0")}',
    },
    {
      en: 'Keep min.insync.replicas at {config("orders", "min.insync.replicas")} as well. Otherwise the ISR may shrink to the leader, and acks=all means no more than acks=1.',
      ko: 'min.insync.replicas도 {config("orders", "min.insync.replicas")}(으)로 두세요. 그러지 않으면 ISR에 리더만 남을 수 있고, 그때 acks=all은 acks=1과 다를 바 없습니다.',
      holds: 'config("orders", "min.insync.replicas") == "2"',
      at: 'orders-0',
    },
  ],
  remember: {
    en: 'Messages that must not be lost need acks=all, a replication factor of 3 and min.insync.replicas=2.',
    ko: '잃으면 안 되는 메시지에는 acks=all, 복제 계수 3, min.insync.replicas=2가 필요합니다.',
  },
  simplified: {
    en: 'A dead broker is noticed after 6 seconds here; Kafka waits for 18.',
    ko: '여기서는 죽은 브로커를 6초 뒤에 알아챕니다. 카프카의 기본값은 18초입니다.',
  },
  documentation: ['Producer Configs: acks', 'min.insync.replicas', 'Design: Availability and Durability Guarantees'],
  recorded: 'acks1-divergence',
  anchor: { real: 'KILL b1', here: ['ProcessKilled host=b2', 'PoweredOff host=b2'] },
};
