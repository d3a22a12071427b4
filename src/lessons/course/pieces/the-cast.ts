import { consumerOf, ordersTopic, steadyProducer, threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';

const WRITTEN = 'logEndOffset("orders-0") - opening(logEndOffset("orders-0"))';

export const theCast: Lesson = {
  format: 1,
  id: 'the-cast',
  title: { en: 'Who does what', ko: '누가 무슨 일을 하나' },
  question: {
    en: 'What are ZooKeeper, brokers, producers and consumers?',
    ko: 'ZooKeeper, 브로커, 프로듀서, 컨슈머는 각각 무슨 일을 할까요?',
  },
  run: {
    seed: 1,
    cluster: threeBrokers({
      brokers: [{ brokerId: 1 }, { brokerId: 2, startMs: 400 }, { brokerId: 3, startMs: 800 }],
      topics: [ordersTopic(1)],
      producers: [{ name: 'producer-1', config: steadyProducer(2) }],
      consumers: [{ name: 'consumer-1', config: { ...consumerOf('orders'), group: 'billing' } }],
    }),
    commands: [],
    openMs: 40_000,
  },
  situation: [
    {
      en: 'ZooKeeper keeps what all must agree on: brokers {brokers()} are alive, and broker {controller()} is the controller. No record passes through it.',
      ko: 'ZooKeeper는 모두가 똑같이 알아야 할 것을 보관합니다. 살아 있는 브로커는 {brokers()}, 컨트롤러는 브로커 {controller()}입니다. 레코드는 이곳을 지나지 않습니다.',
      holds: 'size(brokers()) == 3 && has(brokers(), controller())',
      at: 'zookeeper',
    },
    {
      en: 'The brokers keep the topic orders. It has one partition, orders-0: a log in which each record gets the next offset. On disk the log is a row of files, its segments.',
      ko: '브로커는 토픽 orders를 보관합니다. 파티션은 orders-0 하나입니다. 파티션은 로그이고, 레코드는 차례로 다음 오프셋을 받습니다. 디스크에서 로그는 세그먼트라는 파일로 나뉩니다.',
      holds: 'partitions("orders") == 1',
      at: 'orders-0',
    },
    {
      en: 'producer-1 writes records to the end of the log. consumer-1 reads them from there.',
      ko: 'producer-1은 로그 끝에 레코드를 쓰고, consumer-1은 그 로그에서 읽습니다.',
      holds: 'acknowledged("producer-1") > 0 && position("consumer-1", "orders-0") > 0',
      at: 'producer-1',
    },
  ],
  prediction: {
    question: {
      en: 'consumer-1 stops for a while. What becomes of the records that are sent meanwhile?',
      ko: 'consumer-1이 한동안 멈춥니다. 그동안 보낸 레코드는 어떻게 될까요?',
    },
    answers: [
      {
        en: 'They are gone: nobody was there to take them',
        ko: '사라진다. 받을 컨슈머가 없었으니까',
        holds: 'logStartOffset("orders-0") > 0',
        reply: {
          en: 'Nobody has to be there: a record goes to the log, not to a consumer. Look at the tank: it rose all the time.',
          ko: '레코드는 컨슈머가 아니라 로그로 가므로 받을 쪽이 없어도 됩니다. 그동안에도 계속 차오른 수조를 보세요.',
          holds: `${WRITTEN} >= now()`,
          at: 'orders-0',
        },
      },
      {
        en: 'None are sent: the producer waits for the consumer',
        ko: '보내지 않는다. 프로듀서가 컨슈머를 기다리니까',
        holds: `${WRITTEN} < now()`,
        reply: {
          en: `The producer does not know that there are consumers. It wrote {${WRITTEN}} records since this lesson began.`,
          ko: `프로듀서는 컨슈머가 있는지도 모릅니다. 이 레슨이 시작된 뒤로 레코드를 {${WRITTEN}}개 썼습니다.`,
          holds: `${WRITTEN} >= now()`,
          at: 'producer-1',
        },
      },
      {
        en: 'The brokers keep them, and the consumer reads them later',
        ko: '브로커가 보관하고, 컨슈머는 나중에 읽는다',
        holds: `logStartOffset("orders-0") == 0 && ${WRITTEN} >= now()`,
        reply: {
          en: 'That is what happened. consumer-1 went on where it had stopped, and missed nothing.',
          ko: '그대로 되었습니다. consumer-1은 멈춘 곳부터 이어 읽었고 빠뜨린 레코드가 없습니다.',
          holds: 'latest("RecordsConsumed topic=orders", "nextOffset") > opening(logEndOffset("orders-0"))',
          at: 'consumer-1',
        },
      },
    ],
  },
  task: {
    en: 'Stop the consumer, let some records come, and start it again.',
    ko: '컨슈머를 멈추고, 레코드가 좀 쌓이면 다시 시작하세요.',
    inOrder: true,
    goals: [
      {
        en: 'Records come, and nobody reads them',
        ko: '레코드는 오는데 아무도 읽지 않는다',
        when: `quiet("RecordsConsumed topic=orders") > 4 && since("RecordsAppended topic=orders role=leader") < 2 && ${WRITTEN} >= now()`,
      },
      {
        en: 'All of them have been read',
        ko: '쌓인 레코드를 모두 읽었다',
        when: 'quiet("RecordsConsumed topic=orders") < 2 && latest("RecordsConsumed topic=orders", "nextOffset") >= highWatermark("orders-0") - 3',
      },
    ],
    hints: [
      {
        en: 'The producer stays as it is; only the reading must pause.',
        ko: '프로듀서는 그대로 두고, 읽는 쪽만 쉬게 하면 됩니다.',
      },
      {
        en: 'Click consumer-1 and choose Stop. After some seconds click it again and choose Start.',
        ko: 'consumer-1을 눌러 ‘종료’를 고르고, 몇 초 뒤 다시 눌러 ‘시작’을 고르세요.',
      },
    ],
  },
  solution: [
    { command: { type: 'stopProcess', machine: 'consumer-1' } },
    { when: 'quiet("RecordsConsumed topic=orders") > 4.5', command: { type: 'start', machine: 'consumer-1' } },
  ],
  explanation: [
    {
      en: 'Producer and consumer never meet. One writes to the log, the other reads from it, each in its own time.',
      ko: '프로듀서와 컨슈머는 서로 만나지 않습니다. 한쪽은 로그에 쓰고 다른 쪽은 로그에서 읽으며, 저마다 제 속도로 일합니다.',
      general: true,
      at: 'orders-0',
    },
    {
      en: 'Reading takes nothing away. The log still begins at offset {logStartOffset("orders-0")}, and others may read the same records.',
      ko: '읽는다고 레코드가 없어지지 않습니다. 로그는 여전히 오프셋 {logStartOffset("orders-0")}부터 시작하고, 다른 컨슈머도 같은 레코드를 읽을 수 있습니다.',
      holds: 'logStartOffset("orders-0") == 0',
      at: 'orders-0@b{leader("orders-0")}',
    },
    {
      en: 'Records go when they are old, whether somebody has read them or not. By default they stay for 7 days (log.retention.hours).',
      ko: '레코드는 누가 읽었는지와 상관없이 오래되면 지워집니다. 기본값으로는 7일 동안 남습니다(log.retention.hours).',
      general: true,
      at: 'orders-0',
    },
  ],
  remember: {
    en: 'Producers write records to topics, brokers keep them, consumers read them; ZooKeeper knows who does what.',
    ko: '프로듀서는 토픽에 레코드를 쓰고, 브로커는 보관하고, 컨슈머는 읽습니다. 누가 무엇을 맡는지는 ZooKeeper가 압니다.',
  },
  simplified: {
    en: 'Messages are slow here so that you can see them. Kafka 4 has no ZooKeeper any more: controllers of its own keep the same facts (KRaft).',
    ko: '눈으로 볼 수 있도록 메시지를 느리게 했습니다. 카프카 4에는 ZooKeeper가 없습니다. 같은 메타데이터를 카프카의 컨트롤러가 직접 관리합니다(KRaft).',
  },
  documentation: ['Introduction: Main Concepts and Terminology', 'Design: The Consumer'],
};
