import { consumerOf, ordersTopic, orderProducer, threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';
import { READING } from '../../format/openings.ts';
import { conceptsBefore } from '../../format/concepts.ts';

const WRITTEN = 'logEndOffset("orders-0") - opening(logEndOffset("orders-0"))';
/** The plain log draws only committed records, so a text counts those. */
const SHOWN = 'highWatermark("orders-0") - opening(highWatermark("orders-0"))';

export const theCast: Lesson = {
  format: 1,
  id: 'the-cast',
  modes: ['zookeeper', 'kraft'],
  title: {
    en: 'When the reader is away',
    ko: '읽는 쪽이 자리를 비우면',
  },
  question: {
    en: 'What if the service that reads is down?',
    ko: '읽는 서비스가 멈추면 어떻게 될까요?',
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
  look: { stage: 'partitions' },
  assumes: conceptsBefore('consumer'),
  situation: [
    {
      en: 'The billing service must go down for an update, and customers will keep ordering. The producer writes two orders a second to the log.',
      ko: '업데이트 때문에 청구 서비스를 잠시 내려야 하는데 고객은 계속 주문합니다. 프로듀서는 1초에 두 건씩 주문을 로그에 씁니다.',
      holds: 'acknowledged("producer-1") > 0',
      at: 'producer-1',
    },
    {
      en: 'A program that reads records is a consumer, like billing’s consumer-1. Its position is the next offset that it will read. Its lag is the number of records that it has yet to read.',
      ko: '청구 서비스의 consumer-1처럼 레코드를 읽는 프로그램을 컨슈머라고 합니다. 다음에 읽을 오프셋이 현재 위치이고, 읽을 수 있는데 아직 읽지 않은 레코드 수가 컨슈머 랙(lag)입니다.',
      holds: 'position("consumer-1", "orders-0") > 0',
      at: 'consumer-1',
      reveals: ['consumers'],
      teaches: ['consumer', 'position', 'lag'],
    },
    {
      en: 'The simulation is paused until you have made a prediction. After that, you can pause and play with the bar at the bottom.',
      ko: '예측을 고를 때까지는 시간이 멈춰 있습니다. 그 뒤로는 맨 아래 막대에서 일시 정지하고 재생할 수 있습니다.',
      general: true,
      teaches: ['timeline'],
    },
  ],
  prediction: {
    question: {
      en: 'consumer-1 stops for a while. What happens to the orders that customers place meanwhile?',
      ko: 'consumer-1이 한동안 멈춥니다. 그동안 들어온 주문은 어떻게 될까요?',
    },
    answers: [
      {
        en: 'They are dropped, because nobody receives them',
        ko: '받을 쪽이 없으므로 버려진다',
        holds: 'logStartOffset("orders-0") > 0',
        reply: {
          en: 'Records go to the log, not directly to a consumer. The log kept growing while consumer-1 was not reading.',
          ko: '레코드는 컨슈머가 아니라 로그로 갑니다. consumer-1이 읽지 않는 동안에도 로그는 계속 늘어났습니다.',
          holds: `${WRITTEN} >= now()`,
          at: 'orders-0',
        },
      },
      {
        en: 'They stay unsent, because the producer has to wait',
        ko: '프로듀서가 기다려야 하므로 전송되지 않는다',
        holds: `${WRITTEN} < now()`,
        reply: {
          en: `A producer knows nothing about consumers. It has written {${SHOWN}} records since this lesson began.`,
          ko: `프로듀서는 컨슈머가 있는지도 모릅니다. 이 레슨이 시작된 뒤로 레코드를 {${SHOWN}}개 썼습니다.`,
          holds: `${WRITTEN} >= now()`,
          at: 'producer-1',
        },
      },
      {
        en: 'They are read later, because the log keeps them',
        ko: '로그에 남아 있으므로 나중에 읽힌다',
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
    en: 'Take billing down for its update. Bring it back once orders have piled up.',
    ko: '청구 서비스를 내리세요. 읽지 않은 주문이 쌓이고 나면 다시 올리세요.',
    inOrder: true,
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
        en: 'Press “Stop” on consumer-1. After about five seconds, press “Restart”.',
        ko: 'consumer-1의 ‘정상 종료’를 누르고, 5초쯤 뒤 ‘재시작’을 누르세요.',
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
      en: 'While consumer-1 was down, the producer kept writing and the lag grew. No customer had to wait, because the two programs never talk to each other.',
      ko: 'consumer-1이 멈춘 동안에도 프로듀서는 계속 썼고 컨슈머 랙이 늘었습니다. 두 프로그램은 서로 직접 통신하지 않으므로 고객은 기다리지 않았습니다.',
      holds: 'count("ProcessStarting host=consumer-1") > 0',
      at: 'lag:billing',
      replay: {
        until: 'latestAt("ProcessStarting host=consumer-1") - 0.01',
        shows: 'process("consumer-1") == "stopped" && lag("billing") > 3',
      },
    },
    {
      en: 'Then consumer-1 returned, asked for the records that it had missed, and caught up. Kafka pushes nothing: each consumer sends Fetch requests at its own pace.',
      ko: '다시 시작한 consumer-1은 못 읽은 레코드를 요청해서 따라잡았습니다. 카프카가 밀어 넣는 것이 아니라 컨슈머가 제 속도로 Fetch 요청을 보내 가져갑니다.',
      holds: 'count("ProcessStarting host=consumer-1") > 0',
      at: 'consumer-1',
      replay: { until: 'latestAt("RecordsConsumed topic=orders")', shows: 'positionLag("billing") <= 3' },
    },
    {
      en: 'Reading removes nothing: the log still starts at offset 0. By default, Kafka deletes records after a week or so, read or not. How long it keeps them is called retention.',
      ko: '읽어도 레코드는 없어지지 않아서 로그는 여전히 오프셋 0부터 시작합니다. 기본 설정에서는 읽었든 아니든 일주일이 지난 레코드를 지웁니다. 레코드를 남겨 두는 시간을 보존 기간이라고 합니다.',
      holds: 'logStartOffset("orders-0") == 0',
      at: 'orders-0',
      teaches: ['retention'],
    },
    {
      en: 'Kafka comes with command-line tools. They also work here, in the terminal, and the next page has one for you to run.',
      ko: '카프카에는 명령줄 도구가 딸려 있습니다. 이곳의 터미널에서도 쓸 수 있으니 다음 페이지에서 하나 실행해 보세요.',
      general: true,
      teaches: ['terminal'],
    },
  ],
  remember: {
    en: 'Producers write to the log, and consumers read it at their own pace. Neither waits for the other.',
    ko: '프로듀서는 로그에 쓰고, 컨슈머는 제 속도로 읽습니다. 어느 쪽도 상대를 기다리지 않습니다.',
  },
  production: {
    en: 'Watch each consumer’s lag, and raise an alert when it keeps growing. To see what is in a log, read it with the console consumer. That takes nothing away from billing.',
    ko: '컨슈머 랙을 지켜보다가 계속 늘어나면 알림이 오게 하세요. 로그에 무엇이 들어 있는지는 콘솔 컨슈머로 읽어 보면 됩니다. 그렇게 읽어도 청구 서비스가 받을 레코드는 줄지 않습니다.',
    commands: [
      'kafka-console-consumer.sh --bootstrap-server localhost:9092 --topic orders --from-beginning --max-messages 3',
    ],
    link: '41/design/design/#the-consumer',
  },
  simplified: {
    en: 'The network is slowed down so that you can watch it. Three servers store this log, and a later chapter shows why.',
    ko: '눈으로 볼 수 있도록 네트워크를 느리게 했습니다. 이 로그는 서버 세 대가 저장하고 있으며, 그 이유는 뒤에서 다룹니다.',
  },
  documentation: ['Introduction: Main Concepts and Terminology', 'Design: The Consumer'],
};
