import { controllerFirst, ordersTopic, orderProducer, threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';
import { WRITING } from '../../format/openings.ts';

const BYTES = 'bytes("orders-0", leader("orders-0"))';

export const threeReplicas: Lesson = {
  format: 1,
  id: 'three-replicas',
  modes: ['zookeeper', 'kraft'],
  title: { en: 'Replication factor 3 with min.insync.replicas=2', ko: '복제 계수 3과 min.insync.replicas=2' },
  question: {
    en: 'Why use three replicas and min.insync.replicas=2?',
    ko: '왜 복제 계수 3에 min.insync.replicas=2일까요?',
  },
  run: {
    seed: 11,
    cluster: threeBrokers({
      brokers: controllerFirst(1, 2, 3),
      topics: [ordersTopic(1)],
      producers: [{ name: 'producer-1', config: orderProducer(2) }],
      consumers: [],
    }),
    commands: [],
    cues: { writing: WRITING },
    open: { after: 'writing', when: 'flushedOffset("orders-0", 1) < logEndOffset("orders-0", 1)' },
    speed: 2,
  },
  reveals: ['producers'],
  situation: [
    {
      en: 'All {size(replicas("orders-0"))} replicas of orders-0 are in the ISR, the set of in-sync replicas. The producer uses acks=all, so each write waits for the whole ISR, which must have at least {config("orders", "min.insync.replicas")} members.',
      ko: 'orders-0의 복제본 {size(replicas("orders-0"))}개가 모두 ISR, 곧 동기화된 복제본 목록에 있습니다. 프로듀서가 acks=all이라 쓰기는 ISR 전체를 기다리며, ISR에 복제본이 {config("orders", "min.insync.replicas")}개 이상 있어야 합니다.',
      holds: 'size(isr("orders-0")) == 3 && config("orders", "min.insync.replicas") == "2"',
      at: 'orders-0',
    },
    {
      en: 'A broker writes records to the page cache, which is in memory. The operating system flushes them to disk a few seconds later.',
      ko: '브로커는 레코드를 먼저 메모리에 있는 페이지 캐시에 씁니다. 운영체제가 몇 초 뒤에 디스크로 플러시합니다.',
      holds: 'flushedOffset("orders-0", 1) < logEndOffset("orders-0", 1)',
      at: 'b1',
      reveals: ['disk'],
    },
  ],
  prediction: {
    question: {
      en: 'Two brokers lose power, one after the other, and then restart. Which acknowledged records are lost?',
      ko: '브로커 두 대의 전원이 차례로 나갔다가 돌아옵니다. ack를 받은 레코드 가운데 무엇을 잃을까요?',
    },
    answers: [
      {
        en: 'The latest ones, which were not yet flushed to disk',
        ko: '아직 디스크에 쓰이지 않은 마지막 레코드들',
        holds: 'lost() > 0 && count("LeaderElected strategy=unclean") == 0',
        reply: {
          en: 'Every acknowledged record was also on another broker. The two brokers fetched what they had lost from there.',
          ko: 'ack를 받은 레코드는 다른 브로커에도 있었습니다. 두 브로커는 잃은 레코드를 거기서 다시 가져왔습니다.',
          holds: 'lost() == 0',
          at: 'orders-0@b{leader("orders-0")}',
        },
      },
      {
        en: 'None',
        ko: '하나도 잃지 않는다',
        holds: 'lost() == 0',
        reply: {
          en: 'Correct. Every acknowledged record was on at least two brokers.',
          ko: '하나도 잃지 않았습니다. ack를 받은 레코드는 모두 적어도 브로커 두 대에 있었습니다.',
          holds: 'lost() == 0',
          at: 'orders-0',
        },
      },
      {
        en: 'Those that the last broker accepted alone',
        ko: '마지막 남은 브로커가 혼자 받은 레코드들',
        holds: 'lost() > 0 && count("LeaderElected strategy=unclean") > 0',
        reply: {
          en: 'The last broker acknowledged nothing alone. With only one in-sync replica, it returned NOT_ENOUGH_REPLICAS, and the producer kept retrying.',
          ko: '마지막 브로커가 혼자 ack를 보낸 레코드는 하나도 없습니다. 동기화된 복제본이 하나뿐이라 NOT_ENOUGH_REPLICAS로 답했고, 레코드는 프로듀서가 가지고 있었습니다.',
          holds: 'count("ProduceRetried error=NOT_ENOUGH_REPLICAS") > 0',
          at: 'producer-1',
        },
      },
    ],
  },
  task: {
    en: 'Power off one broker, then a second one. Once writes are rejected, restart both.',
    ko: '브로커 한 대의 전원을 끄고, 이어서 또 한 대의 전원을 끄세요. 쓰기가 거부되면 둘 다 재시작하세요.',
    showsActions: true,
    goals: [
      {
        en: 'Two replicas are in sync, and writes are acknowledged',
        ko: '동기화된 복제본이 둘이고, 프로듀서가 ack를 받는다',
        when: 'size(isr("orders-0")) == 2 && quiet("RecordsAcknowledged topic=orders") < 1',
      },
      {
        en: 'One replica is in sync, and writes are rejected',
        ko: '동기화된 복제본이 하나이고, 쓰기가 거부된다',
        when: 'size(isr("orders-0")) == 1 && since("ProduceRetried error=NOT_ENOUGH_REPLICAS") < 2',
      },
      {
        en: 'All three replicas are in sync again',
        ko: '셋 모두 다시 동기화되었다',
        when: 'size(isr("orders-0")) == 3 && count("ProduceRetried error=NOT_ENOUGH_REPLICAS") > 0',
      },
    ],
    hints: [
      {
        en: 'After each power failure, wait until the broker has left the ISR.',
        ko: '전원을 끌 때마다, 그 브로커가 ISR에서 빠질 때까지 기다리세요.',
      },
      {
        en: 'Click broker 2 and choose “Power off”, then do the same for broker 3. When writes are rejected, choose “Restart” on both.',
        ko: '브로커 2를 누르고 ‘전원 끄기’를 고르세요. 나중에 브로커 3도 끄세요. 쓰기가 거부되면 둘 다 ‘재시작’을 누르세요.',
      },
    ],
  },
  solution: [
    { command: { type: 'powerOff', machine: 'b2' } },
    {
      when: 'size(isr("orders-0")) == 2 && quiet("RecordsAcknowledged topic=orders") < 1',
      afterMs: 1000,
      command: { type: 'powerOff', machine: 'b3' },
    },
    {
      when: 'size(isr("orders-0")) == 1 && since("ProduceRetried error=NOT_ENOUGH_REPLICAS") < 2',
      command: { type: 'start', machine: 'b2' },
    },
    { command: { type: 'start', machine: 'b3' } },
  ],
  explanation: [
    {
      en: 'A power failure can lose what is only in the page cache: {sum("PoweredOff", "lostBytes")} bytes this time. The brokers fetched what they lacked from the one that stayed up.',
      ko: '정전이 나면 페이지 캐시에만 있던 데이터는 사라질 수 있고, 이번에는 {sum("PoweredOff", "lostBytes")}바이트였습니다. 두 브로커는 남아 있던 브로커에서 모자란 레코드를 가져왔습니다.',
      holds: 'count("PoweredOff") > 0 && lost() == 0',
      at: 'orders-0@b{leader("orders-0")}',
    },
    {
      en: 'With one in-sync replica, the partition could be read but rejected acks=all writes. Kafka gave up availability to avoid losing data.',
      ko: '동기화된 복제본이 하나뿐일 때는 읽을 수는 있어도 acks=all 쓰기는 받지 않았습니다. 유실을 막으려고 가용성을 포기한 것입니다.',
      holds: 'count("ProduceRetried error=NOT_ENOUGH_REPLICAS") > 0',
      at: 'producer-1',
    },
    {
      en: `One replica of orders-0 uses {${BYTES}} bytes. Three use {3 * ${BYTES}}, four would use {4 * ${BYTES}} and five {5 * ${BYTES}}. Each extra replica lets writes survive one more failure.`,
      ko: `orders-0 복제본 하나는 {${BYTES}}바이트입니다. 셋이면 {3 * ${BYTES}}, 넷이면 {4 * ${BYTES}}, 다섯이면 {5 * ${BYTES}}바이트가 듭니다. 복제본이 하나 늘 때마다 브로커가 한 대 더 다운되어도 계속 쓸 수 있습니다.`,
      holds: 'bytes("orders-0", leader("orders-0")) > 0',
      at: 'orders-0',
    },
    {
      en: 'If the last broker in the ISR also loses power, acknowledged records can be lost. It returns as the leader with a shorter log, and the followers truncate theirs to match. Spread replicas across racks (broker.rack) to make this unlikely.',
      ko: 'ISR에 마지막으로 남은 브로커마저 전원이 나가면 ack를 받은 레코드도 잃을 수 있습니다. 그 브로커가 짧아진 로그로 다시 리더가 되고, 나머지도 거기에 맞춰 로그를 자르기 때문입니다. 그래서 복제본은 서로 다른 rack에 둡니다(broker.rack).',
      general: true,
      at: 'orders-0',
      mode: 'zookeeper',
    },
  ],
  remember: {
    en: 'With replication factor 3, min.insync.replicas=2 and acks=all, one broker failure only delays writes. Every acknowledged record is on at least two brokers.',
    ko: '복제 계수 3, min.insync.replicas=2, acks=all이면 한 대가 다운되어도 쓰기는 잠시 늦어질 뿐이고, 레코드는 두 대 이상에 있을 때만 ack를 받습니다.',
  },
  simplified: {
    en: 'The page cache is flushed after 6 seconds here. The Linux default is 30.',
    ko: '여기서는 페이지 캐시가 6초 뒤에 디스크로 쓰입니다. 리눅스의 기본값은 30초입니다.',
  },
  documentation: ['min.insync.replicas', 'acks', 'Design: Availability and Durability Guarantees'],
  recorded: 'min-isr-refusal',
  anchor: { real: 'start b2', here: ['ProcessStarting'] },
};
