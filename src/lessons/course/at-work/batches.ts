import { threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';

const RATE = 'metric("producer-1", "record-send-rate")';
const LINGER_MS = 'setting("producer-1", "linger.ms")';
const ANSWERED = 'count("RecordsAcknowledged client=producer-1")';
const IN_LAST = 'latest("RecordsAcknowledged client=producer-1", "recordCount")';
const RECORDS = 'sum("RecordsAcknowledged client=producer-1", "recordCount")';
/** At least one of the two records produced per second arrives. */
const KEEPS_UP = `${RECORDS} >= now()`;
/** A new producer's first batch also waits for the connection, so this count requires a second batch. */
const ENOUGH = 20;

export const batches: Lesson = {
  format: 1,
  id: 'batches',
  title: { en: 'Wait a little, send less often', ko: '조금 기다려 한꺼번에 보내기' },
  question: { en: 'What does linger.ms do?', ko: 'linger.ms는 무슨 일을 할까요?' },
  run: {
    seed: 26,
    cluster: threeBrokers({
      zookeeperServers: 1,
      brokers: [{ brokerId: 1 }],
      topics: [{ topic: 'orders', partitionCount: 1, replicationFactor: 1, assignment: { 0: [1] } }],
      producers: [
        {
          name: 'producer-1',
          config: { configs: { 'linger.ms': '0' }, topic: 'orders', recordsPerSecond: 2, keyCount: 0, valueBytes: 24 },
        },
      ],
      consumers: [],
    }),
    commands: [],
    openMs: 30_000,
    speed: 2,
  },
  look: { selected: { kind: 'machine', host: 'producer-1' } },
  situation: [
    {
      en: `The application makes {round(${RATE})} records a second.`,
      ko: `애플리케이션은 1초에 레코드 {round(${RATE})}개를 만듭니다.`,
      holds: `round(${RATE}) > 1`,
      at: 'producer-1',
    },
    {
      en: 'Its producer sends each at once, because linger.ms is 0. One request carries {metric("producer-1", "records-per-request-avg")} record.',
      ko: 'linger.ms가 0이라 프로듀서는 레코드를 만들자마자 보냅니다. 요청 하나에 레코드가 {metric("producer-1", "records-per-request-avg")}개씩 실립니다.',
      holds: 'metric("producer-1", "records-per-request-avg") == 1',
      at: 'orders-0@b1',
    },
  ],
  prediction: {
    question: {
      en: 'You set linger.ms to 5000 and leave the application as it is. What changes?',
      ko: '애플리케이션은 그대로 두고 linger.ms를 5000으로 바꿉니다. 무엇이 달라질까요?',
    },
    answers: [
      {
        en: 'Fewer records arrive, because the producer waits',
        ko: '프로듀서가 기다리므로 도착하는 레코드가 줄어든다',
        holds: `${ANSWERED} > 0 && !(${KEEPS_UP})`,
        reply: {
          en: `Records wait, the application does not. In {now()} seconds {${RECORDS}} records came to broker 1.`,
          ko: `기다리는 것은 레코드이지 애플리케이션이 아닙니다. {now()}초 동안 레코드 {${RECORDS}}개가 브로커 1에 도착했습니다.`,
          holds: KEEPS_UP,
          at: 'orders-0@b1',
        },
      },
      {
        en: 'Nothing leaves until a batch of 16 KiB is full',
        ko: '16KiB짜리 배치가 찰 때까지 아무것도 나가지 않는다',
        holds: `${ANSWERED} == 0`,
        reply: {
          en: `A batch leaves when it is full or when linger.ms is over, whichever comes first. Look at the last one: it left with {${IN_LAST}} records.`,
          ko: `배치는 가득 차거나 linger.ms가 지나면 떠납니다. producer-1의 마지막 배치는 레코드 {${IN_LAST}}개만 싣고 떠났습니다.`,
          holds: `${ANSWERED} > 0`,
          at: 'producer-1',
        },
      },
      {
        en: 'As many records arrive, in fewer requests',
        ko: '레코드는 그대로 도착하고 요청 수만 줄어든다',
        holds: `${ANSWERED} > 0 && ${KEEPS_UP}`,
        reply: {
          en: `That is what happened. The last request carried {${IN_LAST}} records.`,
          ko: `그대로 되었습니다. 마지막 요청에는 레코드가 {${IN_LAST}}개 실렸습니다.`,
          holds: `${IN_LAST} > 1`,
          at: 'producer-1',
        },
      },
    ],
  },
  task: {
    en: 'Make records travel together, and let twenty of them arrive.',
    ko: '레코드가 함께 가게 하고, 스무 개가 도착할 때까지 지켜보세요.',
    goals: [
      {
        en: 'A request of producer-1 carries five records or more',
        ko: 'producer-1의 요청 하나에 레코드가 다섯 개 이상 실린다',
        when: `${IN_LAST} >= 5`,
      },
      {
        en: `${ENOUGH} records have arrived, the last ones together`,
        ko: `레코드 ${ENOUGH}개가 도착하고, 마지막 것들은 함께 온다`,
        when: `${RECORDS} >= ${ENOUGH} && ${IN_LAST} >= 5`,
      },
    ],
    hints: [
      {
        en: 'A batch can only grow while it waits. Which config lets it wait?',
        ko: '배치는 기다리는 동안에만 커집니다. 배치를 기다리게 하는 설정은 무엇일까요?',
      },
      {
        en: 'Click producer-1, choose “Look inside”, and move linger.ms to 5000. Then let the cluster run.',
        ko: 'producer-1을 누르고 ‘내부 보기’를 고른 다음, linger.ms를 5000으로 옮기세요. 그리고 클러스터를 계속 돌리세요.',
      },
    ],
  },
  solution: [{ command: { type: 'alterProducer', client: 'producer-1', configs: { 'linger.ms': '5000' } } }],
  explanation: [
    {
      en: `One request carried {${IN_LAST}} records. They share one batch header, one write to the log, and one answer.`,
      ko: `요청 하나에 레코드 {${IN_LAST}}개가 실렸습니다. 배치 헤더도, 로그 쓰기도, 응답도 한 번이면 됩니다.`,
      holds: `${IN_LAST} >= 5`,
      at: 'orders-0@b1',
    },
    {
      en: 'The price is time. A batch stood in the producer for {round(metric("producer-1", "record-queue-time-avg") / 1000, 1)} seconds before it was sent.',
      ko: '대신 시간이 듭니다. 배치는 떠나기 전에 프로듀서 안에서 {round(metric("producer-1", "record-queue-time-avg") / 1000, 1)}초를 기다렸습니다.',
      holds: 'metric("producer-1", "record-queue-time-avg") > 1000',
      at: 'producer-1',
    },
    {
      en: `{${LINGER_MS}} milliseconds are long, so that you can watch. With thousands of records a second a few milliseconds are enough: Kafka 3.9 waits 0 by default, Kafka 4 waits 5.`,
      ko: `{${LINGER_MS}}밀리초는 지켜보기 위해 길게 잡은 값입니다. 1초에 수천 개를 보내는 프로듀서라면 몇 밀리초로도 충분합니다. 기본값은 카프카 3.9에서 0, 카프카 4에서 5입니다.`,
      holds: `${LINGER_MS} >= 1000`,
    },
  ],
  remember: {
    en: 'A producer sends batches, not records: linger.ms trades a little time for far fewer requests.',
    ko: '프로듀서는 레코드가 아니라 배치를 보냅니다. linger.ms는 약간의 시간을 들여 요청 수를 크게 줄입니다.',
  },
  simplified: {
    en: 'Records are few and messages are slow here, so linger.ms has to be long. A busy producer fills its batches within milliseconds.',
    ko: '여기서는 레코드가 드물고 메시지가 느려서 linger.ms를 길게 잡아야 합니다. 바쁜 프로듀서는 몇 밀리초 만에 배치를 채웁니다.',
  },
  documentation: ['linger.ms', 'batch.size', 'Design: Efficiency'],
};
