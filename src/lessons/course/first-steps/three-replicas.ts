import { controllerFirst, ordersTopic, orderProducer, threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';
import { WRITING } from '../../format/openings.ts';
import { conceptsBefore } from '../../format/concepts.ts';

export const threeReplicas: Lesson = {
  format: 1,
  id: 'three-replicas',
  modes: ['zookeeper', 'kraft'],
  title: {
    en: 'Two power failures',
    ko: '정전이 두 번 나면',
  },
  question: {
    en: 'What is min.insync.replicas for?',
    ko: 'min.insync.replicas는 왜 필요할까요?',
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
  assumes: conceptsBefore('minIsr'),
  situation: [
    {
      en: 'Your manager asks whether a paid order can ever vanish. The producer uses acks=all, but the ISR can shrink. So the topic also sets min.insync.replicas=2, the smallest ISR that an acks=all write may rely on.',
      ko: '결제가 끝난 주문이 사라질 수도 있느냐고 팀장이 묻습니다. 프로듀서는 acks=all을 쓰지만 ISR은 줄어들 수 있습니다. 그래서 토픽에 min.insync.replicas=2도 설정했습니다. acks=all 쓰기에 필요한 ISR의 최소 크기입니다.',
      holds: 'size(isr("orders-0")) == 3 && config("orders", "min.insync.replicas") == "2"',
      at: 'isr:orders-0',
      teaches: ['minIsr'],
    },
    {
      en: 'A broker does not wait for its disk. It writes records to the page cache, which is in memory, and the operating system flushes them to disk later.',
      ko: '브로커는 디스크를 기다리지 않습니다. 레코드는 메모리에 있는 페이지 캐시에 쓰이고, 운영체제가 나중에 디스크로 내보냅니다(플러시).',
      holds: 'flushedOffset("orders-0", 1) < logEndOffset("orders-0", 1)',
      at: 'unflushed:orders-0@b1',
      reveals: ['disk'],
      teaches: ['pageCache', 'flush'],
    },
  ],
  prediction: {
    question: {
      en: 'Two brokers lose power, one after the other, and then restart. Which acknowledged records are lost?',
      ko: '브로커 두 대의 전원이 차례로 나갔다가 돌아옵니다. ack를 받은 레코드 가운데 무엇을 잃을까요?',
    },
    answers: [
      {
        en: 'The newest, because they were not flushed yet',
        ko: '아직 플러시되지 않았으므로 최근 것을 잃는다',
        holds: 'lost() > 0 && count("LeaderElected strategy=unclean") == 0',
        reply: {
          en: 'Every acknowledged record was also on another broker. The two brokers fetched what they had lost from there.',
          ko: 'ack를 받은 레코드는 다른 브로커에도 있었습니다. 두 브로커는 잃은 레코드를 거기서 다시 가져왔습니다.',
          holds: 'lost() == 0',
          at: 'orders-0@b{leader("orders-0")}',
        },
      },
      {
        en: 'None, because the third broker has them as well',
        ko: '남은 브로커에도 있으므로 잃지 않는다',
        holds: 'lost() == 0',
        reply: {
          en: 'Correct. Every acknowledged record was on at least two brokers.',
          ko: '하나도 잃지 않았습니다. ack를 받은 레코드는 모두 적어도 브로커 두 대에 있었습니다.',
          holds: 'lost() == 0',
          at: 'orders-0',
        },
      },
      {
        en: 'Some, because the last broker accepted them alone',
        ko: '마지막 브로커가 혼자 받았으므로 일부를 잃는다',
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
    en: 'Find out how many power failures it takes to stop writes. Then restore the cluster.',
    ko: '브로커 몇 대의 전원이 나가야 쓰기가 멈추는지 알아보세요. 그다음 클러스터를 복구하세요.',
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
      en: 'With one in-sync replica, the leader rejected acks=all writes, and the producer kept them. An acks=1 write would be accepted, but stay unreadable until the ISR has two members again.',
      ko: 'ISR에 복제본이 하나만 남자 리더는 acks=all 쓰기를 거부했고, 레코드는 프로듀서에 남았습니다. acks=1 쓰기라면 받아 주지만 ISR이 다시 둘이 될 때까지 읽을 수 없습니다.',
      holds: 'count("ProduceRetried error=NOT_ENOUGH_REPLICAS") > 0',
      at: 'buffer:producer-1',
      replay: { until: 'firstAt("ProduceRetried error=NOT_ENOUGH_REPLICAS")', shows: 'size(isr("orders-0")) == 1' },
    },
    {
      en: 'A power failure loses what is only in the page cache. The brokers came back, and fetched what they lacked from the leader. Then they rejoined the ISR.',
      ko: '전원이 나가면 페이지 캐시에만 있던 내용은 사라집니다. 돌아온 브로커들은 부족한 레코드를 리더에게서 가져왔습니다. 그런 다음 ISR에 다시 들어왔습니다.',
      holds: 'count("PoweredOff") > 0 && lost() == 0',
      at: 'orders-0',
    },
    {
      en: 'This relied on one broker keeping its power. If all lose it together, acknowledged records can be lost, so run them in separate places.',
      ko: '브로커 한 대의 전원은 살아 있었기에 가능한 일입니다. 모두 한꺼번에 정전되면 ack를 받은 레코드도 잃을 수 있으니 서로 떨어진 곳에 두세요.',
      general: true,
      at: 'orders-0@b{leader("orders-0")}',
    },
  ],
  remember: {
    en: 'With replication factor 3, min.insync.replicas=2 and acks=all, one broker failure only delays writes. Every acknowledged record is on at least two brokers.',
    ko: '리플리케이션 팩터 3, min.insync.replicas=2, acks=all이면 한 대가 다운되어도 쓰기는 잠시 늦어질 뿐이고, 레코드는 두 대 이상에 있을 때만 ack를 받습니다.',
  },
  production: {
    en: 'For orders and payments, combine replication factor 3, min.insync.replicas=2 and acks=all. Do not raise the minimum to 3, or every restart of a broker stops writes. More than three replicas are rarely worth their cost. Each one stores and transfers every record again, and acks=all waits for the slowest in-sync replica.',
    ko: '주문과 결제에는 리플리케이션 팩터 3, min.insync.replicas=2, acks=all을 함께 쓰세요. 최솟값을 3으로 올리면 브로커를 재시작할 때마다 쓰기가 멈춥니다. 복제본을 셋보다 늘리는 것은 대개 비용에 비해 이득이 적습니다. 복제본마다 모든 레코드를 한 번 더 전송하고 저장하며, acks=all은 ISR에서 가장 느린 복제본을 기다리기 때문입니다.',
    configs: [{ of: 'topic', name: 'min.insync.replicas', value: '2', default: '1' }],
    commands: [
      'kafka-configs.sh --bootstrap-server localhost:9092 --alter --entity-type topics --entity-name orders --add-config min.insync.replicas=2',
    ],
    link: '41/design/design/#availability-and-durability-guarantees',
  },
  simplified: {
    en: 'The page cache is flushed after 6 seconds here. The Linux default is 30.',
    ko: '여기서는 페이지 캐시가 6초 뒤에 디스크로 쓰입니다. 리눅스의 기본값은 30초입니다.',
  },
  documentation: ['min.insync.replicas', 'acks', 'Design: Availability and Durability Guarantees'],
  recorded: 'min-isr-refusal',
  anchor: { real: 'start b2', here: ['ProcessStarting'] },
};
