import { consumerOf, ordersTopic, orderProducer, threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';
import { READING } from '../../format/openings.ts';

const WRITTEN = 'logEndOffset("orders-0") - opening(logEndOffset("orders-0"))';

export const theCast: Lesson = {
  format: 1,
  id: 'the-cast',
  modes: ['zookeeper', 'kraft'],
  title: { en: 'Producers, brokers and consumers', ko: '프로듀서, 브로커, 컨슈머' },
  question: {
    en: 'How does Kafka pass data from one application to another?',
    ko: '카프카는 애플리케이션 사이에서 데이터를 어떻게 전달할까요?',
  },
  run: {
    seed: 1,
    cluster: threeBrokers({
      brokers: [{ brokerId: 1 }, { brokerId: 2, startMs: 400 }, { brokerId: 3, startMs: 800 }],
      topics: [ordersTopic(1)],
      producers: [{ name: 'producer-1', config: orderProducer(2) }],
      consumers: [{ name: 'consumer-1', config: { ...consumerOf('orders'), group: 'billing' } }],
    }),
    commands: [],
    open: READING,
  },
  reveals: ['producers'],
  situation: [
    {
      en: 'Kafka passes data between applications as records, such as one record for each order. An application that sends records is a producer, like producer-1.',
      ko: '카프카는 애플리케이션 사이에서 데이터를 레코드 단위로 전달합니다. 주문 한 건이 레코드 하나가 되는 식입니다. producer-1처럼 레코드를 보내는 애플리케이션을 프로듀서라고 합니다.',
      holds: 'acknowledged("producer-1") > 0',
      at: 'producer-1',
    },
    {
      en: 'Kafka servers, called brokers, store the records in a topic named orders. Its one partition, orders-0, is a log: each record is appended at the end and gets the next number, its offset.',
      ko: '카프카 서버인 브로커는 레코드를 orders라는 토픽에 저장합니다. 이 토픽의 하나뿐인 파티션 orders-0은 로그입니다. 레코드는 로그 끝에 추가되면서 차례로 번호를 받는데, 이 번호가 오프셋입니다.',
      holds: 'partitions("orders") == 1',
      at: 'orders-0',
    },
    {
      en: 'An application that reads records is a consumer. consumer-1 reads the log in offset order.',
      ko: '레코드를 읽는 애플리케이션은 컨슈머라고 합니다. consumer-1은 로그를 오프셋 순서대로 읽습니다.',
      holds: 'position("consumer-1", "orders-0") > 0',
      at: 'consumer-1',
      reveals: ['consumers'],
    },
  ],
  prediction: {
    question: {
      en: 'consumer-1 stops for a while. What happens to the records sent during that time?',
      ko: 'consumer-1이 한동안 멈춥니다. 그동안 보낸 레코드는 어떻게 될까요?',
    },
    answers: [
      {
        en: 'They are lost, because no consumer receives them',
        ko: '사라진다. 받을 컨슈머가 없었으니까',
        holds: 'logStartOffset("orders-0") > 0',
        reply: {
          en: 'Records go to the log, not directly to a consumer. The log of orders-0 kept growing while consumer-1 was not reading.',
          ko: '레코드는 컨슈머가 아니라 로그로 가므로 받을 쪽이 없어도 됩니다. consumer-1이 읽지 않는 동안에도 orders-0의 로그는 계속 늘어났습니다.',
          holds: `${WRITTEN} >= now()`,
          at: 'orders-0',
        },
      },
      {
        en: 'None are sent, because the producer waits for the consumer',
        ko: '보내지 않는다. 프로듀서가 컨슈머를 기다리니까',
        holds: `${WRITTEN} < now()`,
        reply: {
          en: `A producer knows nothing about consumers. It has written {${WRITTEN}} records since this lesson began.`,
          ko: `프로듀서는 컨슈머가 있는지도 모릅니다. 이 레슨이 시작된 뒤로 레코드를 {${WRITTEN}}개 썼습니다.`,
          holds: `${WRITTEN} >= now()`,
          at: 'producer-1',
        },
      },
      {
        en: 'The brokers store them, and the consumer reads them later',
        ko: '브로커가 저장하고, 컨슈머는 나중에 읽는다',
        holds: `logStartOffset("orders-0") == 0 && ${WRITTEN} >= now()`,
        reply: {
          en: 'Correct. consumer-1 continued from where it had stopped and missed no records.',
          ko: '맞습니다. consumer-1은 멈춘 곳부터 이어 읽었고 빠뜨린 레코드가 없습니다.',
          holds: 'latest("RecordsConsumed topic=orders", "nextOffset") > opening(logEndOffset("orders-0"))',
          at: 'consumer-1',
        },
      },
    ],
  },
  task: {
    en: 'Stop the consumer, wait for a few records to arrive, then restart it.',
    ko: '컨슈머를 멈추고, 레코드가 좀 쌓이면 다시 시작하세요.',
    inOrder: true,
    showsActions: true,
    goals: [
      {
        en: 'Records arrive but are not read',
        ko: '레코드는 오는데 아무도 읽지 않는다',
        when: `quiet("RecordsConsumed topic=orders") > 4 && since("RecordsAppended topic=orders role=leader") < 2 && ${WRITTEN} >= now()`,
      },
      {
        en: 'The consumer has caught up',
        ko: '쌓인 레코드를 모두 읽었다',
        when: 'quiet("RecordsConsumed topic=orders") < 2 && latest("RecordsConsumed topic=orders", "nextOffset") >= highWatermark("orders-0") - 3',
      },
    ],
    hints: [
      {
        en: 'Leave the producer running. Only the consumer needs to stop.',
        ko: '프로듀서는 그대로 두고 컨슈머만 멈추면 됩니다.',
      },
      {
        en: 'Click consumer-1 and choose “Stop”. After about five seconds, click it again and choose “Restart”.',
        ko: 'consumer-1을 눌러 ‘정상 종료’를 고르고, 5초쯤 뒤 다시 눌러 ‘재시작’을 고르세요.',
      },
    ],
  },
  solution: [
    { command: { type: 'stopProcess', machine: 'consumer-1' } },
    {
      when: 'quiet("RecordsConsumed topic=orders") > 4.5 && process("consumer-1") == "stopped"',
      command: { type: 'start', machine: 'consumer-1' },
    },
  ],
  explanation: [
    {
      en: 'Producers and consumers never talk to each other. One writes to the log and the other reads from it, each at its own pace.',
      ko: '프로듀서와 컨슈머는 서로 직접 통신하지 않습니다. 한쪽은 로그에 쓰고 다른 쪽은 로그에서 읽으며, 저마다 제 속도로 일합니다.',
      general: true,
      at: 'orders-0',
    },
    {
      en: 'Reading does not remove records. The log still starts at offset {logStartOffset("orders-0")}, so other consumers can read the same records.',
      ko: '읽는다고 레코드가 없어지지 않습니다. 로그는 여전히 오프셋 {logStartOffset("orders-0")}부터 시작하고, 다른 컨슈머도 같은 레코드를 읽을 수 있습니다.',
      holds: 'logStartOffset("orders-0") == 0',
      at: 'orders-0@b{leader("orders-0")}',
    },
    {
      en: 'Kafka deletes records when they get old, whether or not they have been read. The default retention is 7 days (log.retention.hours).',
      ko: '레코드는 누가 읽었는지와 상관없이 오래되면 지워집니다. 기본값으로는 7일 동안 남습니다(log.retention.hours).',
      general: true,
      at: 'orders-0',
    },
  ],
  remember: {
    en: 'Producers write records to a log, brokers store it, and consumers read it at their own pace.',
    ko: '프로듀서는 로그에 레코드를 쓰고, 브로커는 로그를 저장하고, 컨슈머는 자기 속도에 맞춰 읽습니다.',
  },
  simplified: {
    en: 'The network is slowed down so that you can watch it. Later lessons explain why three brokers store the same log and how they coordinate.',
    ko: '눈으로 볼 수 있도록 네트워크를 느리게 했습니다. 브로커 세 대가 같은 로그를 저장하는 이유와 서로 협력하는 방법은 뒤의 레슨에서 다룹니다.',
  },
  documentation: ['Introduction: Main Concepts and Terminology', 'Design: The Consumer'],
};
