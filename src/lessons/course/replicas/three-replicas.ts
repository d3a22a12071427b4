import {
  controllerFirst,
  ordersTopic,
  steadyProducer,
  threeBrokers,
} from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';

const BYTES = 'bytes("orders-0", leader("orders-0"))';

export const threeReplicas: Lesson = {
  format: 1,
  id: 'three-replicas',
  title: { en: 'Three copies, two in sync: nothing is lost', ko: '복제 계수 3, 최소 ISR 2: 잃지 않는다' },
  question: {
    en: 'Why three replicas and min.insync.replicas=2?',
    ko: '왜 복제 계수 3에 min.insync.replicas=2일까요?',
  },
  run: {
    seed: 11,
    cluster: threeBrokers({
      brokers: controllerFirst(1, 2, 3),
      topics: [ordersTopic(1)],
      producers: [{ name: 'producer-1', config: steadyProducer(2) }],
      consumers: [],
    }),
    commands: [],
    openMs: 30_000,
    speed: 2,
  },
  situation: [
    {
      en: 'orders-0 has {size(replicas("orders-0"))} replicas, all in sync. A write with acks=all is taken only while {config("orders", "min.insync.replicas")} of them are.',
      ko: 'orders-0의 복제본 {size(replicas("orders-0"))}개가 모두 동기화되어 있습니다. acks=all 쓰기는 동기화된 복제본이 {config("orders", "min.insync.replicas")}개 이상일 때만 받습니다.',
      holds: 'size(isr("orders-0")) == 3 && config("orders", "min.insync.replicas") == "2"',
      at: 'orders-0',
    },
    {
      en: 'Records are in page caches first. The disk of broker 1 gets them some seconds later.',
      ko: '레코드는 먼저 페이지 캐시에 들어갑니다. 브로커 1의 디스크에는 몇 초 뒤에 쓰입니다.',
      holds: 'flushedOffset("orders-0", 1) < logEndOffset("orders-0", 1)',
      at: 'b1',
    },
  ],
  prediction: {
    question: {
      en: 'Two machines lose power, one after the other, and come back. Which acknowledged records are lost?',
      ko: '머신 두 대의 전원이 차례로 나갔다가 돌아옵니다. 승인된 레코드 가운데 무엇을 잃을까요?',
    },
    answers: [
      {
        en: 'The last ones, which were not on the disk yet',
        ko: '아직 디스크에 쓰이지 않은 마지막 레코드들',
        holds: 'lost() > 0 && count("LeaderElected strategy=unclean") == 0',
        reply: {
          en: 'Each acknowledged record was on another broker, too. What the two machines had lost they fetched from there.',
          ko: '승인된 레코드는 다른 브로커에도 있었습니다. 두 머신은 잃은 레코드를 거기서 다시 가져왔습니다.',
          holds: 'lost() == 0',
          at: 'orders-0@b{leader("orders-0")}',
        },
      },
      {
        en: 'None',
        ko: '하나도 잃지 않는다',
        holds: 'lost() == 0',
        reply: {
          en: 'None was. Every acknowledged record was on two brokers at least.',
          ko: '하나도 잃지 않았습니다. 승인된 레코드는 모두 적어도 브로커 두 대에 있었습니다.',
          holds: 'lost() == 0',
          at: 'orders-0',
        },
      },
      {
        en: 'Those that the last broker took alone',
        ko: '마지막 남은 브로커가 혼자 받은 레코드들',
        holds: 'lost() > 0 && count("LeaderElected strategy=unclean") > 0',
        reply: {
          en: 'It acknowledged none alone. With one replica in sync it answered NOT_ENOUGH_REPLICAS, and the producer kept its records.',
          ko: '혼자서 승인한 레코드는 하나도 없습니다. 동기화된 복제본이 하나뿐이라 NOT_ENOUGH_REPLICAS로 답했고, 레코드는 프로듀서가 가지고 있었습니다.',
          holds: 'count("ProduceRetried error=NOT_ENOUGH_REPLICAS") > 0',
          at: 'producer-1',
        },
      },
    ],
  },
  task: {
    en: 'Take the power from one broker, then from another one. Then bring both back.',
    ko: '브로커 한 대의 전원을 끄고, 이어서 또 한 대의 전원을 끄세요. 그런 다음 둘 다 되살리세요.',
    goals: [
      {
        en: 'Two in sync, and records are acknowledged',
        ko: '동기화된 복제본이 둘이고, 레코드가 승인된다',
        when: 'size(isr("orders-0")) == 2 && quiet("RecordsAcknowledged topic=orders") < 1',
      },
      {
        en: 'One in sync, and records are refused',
        ko: '동기화된 복제본이 하나이고, 레코드가 거절된다',
        when: 'size(isr("orders-0")) == 1 && since("ProduceRetried error=NOT_ENOUGH_REPLICAS") < 2',
      },
      {
        en: 'All three are in sync again',
        ko: '셋 모두 다시 동기화되었다',
        when: 'size(isr("orders-0")) == 3 && count("ProduceRetried error=NOT_ENOUGH_REPLICAS") > 0',
      },
    ],
    hints: [
      {
        en: 'After each power cut, wait until the broker is out of the ISR.',
        ko: '전원을 끌 때마다, 그 브로커가 ISR에서 빠질 때까지 기다리세요.',
      },
      {
        en: 'Click broker 2 and press Power off, later broker 3. When records are refused, press Start at both.',
        ko: '브로커 2를 누르고 ‘전원 끄기’를 고르세요. 나중에 브로커 3도 끄세요. 레코드가 거절되면 둘 다 ‘시작’을 누르세요.',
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
      en: 'The power cuts took {sum("PoweredOff", "lostBytes")} bytes that were in page caches only. The brokers fetched their records again from the one that had stayed.',
      ko: '전원이 나가면서 페이지 캐시에만 있던 {sum("PoweredOff", "lostBytes")}바이트가 사라졌습니다. 두 브로커는 남아 있던 브로커에서 레코드를 다시 가져왔습니다.',
      holds: 'sum("PoweredOff", "lostBytes") > 0 && lost() == 0',
      at: 'orders-0@b{leader("orders-0")}',
    },
    {
      en: 'With one replica in sync the partition could be read, but took no write with acks=all. That pause is the price of losing nothing.',
      ko: '동기화된 복제본이 하나뿐일 때는 읽을 수는 있어도 acks=all 쓰기는 받지 않았습니다. 잃지 않는 대신 치르는 값입니다.',
      holds: 'count("ProduceRetried error=NOT_ENOUGH_REPLICAS") > 0',
      at: 'producer-1',
    },
    {
      en: `A copy of orders-0 takes {${BYTES}} bytes. Three take {3 * ${BYTES}}, four would take {4 * ${BYTES}} and five {5 * ${BYTES}}. Each further copy lets writing survive one more death.`,
      ko: `orders-0 복제본 하나는 {${BYTES}}바이트입니다. 셋이면 {3 * ${BYTES}}, 넷이면 {4 * ${BYTES}}, 다섯이면 {5 * ${BYTES}}바이트가 듭니다. 복제본이 하나 늘 때마다 브로커가 한 대 더 죽어도 계속 쓸 수 있습니다.`,
      holds: 'bytes("orders-0", leader("orders-0")) > 0',
      at: 'orders-0',
    },
    {
      en: 'If the last broker in the ISR loses power too, acknowledged records can be lost. It leads again with a shorter log, and the others cut theirs to match. So keep replicas on different racks (broker.rack).',
      ko: 'ISR에 마지막으로 남은 브로커마저 전원이 나가면 승인된 레코드도 잃을 수 있습니다. 그 브로커가 짧아진 로그로 다시 리더가 되고, 나머지도 거기에 맞춰 로그를 자르기 때문입니다. 그래서 복제본은 서로 다른 랙에 둡니다(broker.rack).',
      general: true,
      at: 'orders-0',
    },
  ],
  remember: {
    en: 'With three replicas, min.insync.replicas=2 and acks=all, one dead broker only delays writes, and no record is acknowledged that only one broker has.',
    ko: '복제 계수 3, min.insync.replicas=2, acks=all이면 한 대가 죽어도 쓰기는 잠시 늦어질 뿐이고, 레코드는 두 대 이상에 있을 때만 승인됩니다.',
  },
  simplified: {
    en: 'The system writes page caches back after 6 seconds here, and after 30 by default on Linux.',
    ko: '여기서는 페이지 캐시가 6초 뒤에 디스크로 쓰입니다. 리눅스의 기본값은 30초입니다.',
  },
  documentation: ['min.insync.replicas', 'acks', 'Design: Availability and Durability Guarantees'],
  recorded: 'min-isr-refusal',
  anchor: { real: 'start b2', here: ['ProcessStarting'] },
};
