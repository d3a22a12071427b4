import { threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';

const RATE = 'metric("producer-1", "record-send-rate")';
const LINGER_MS = 'setting("producer-1", "linger.ms")';
const ANSWERED = 'count("RecordsAcknowledged client=producer-1")';
const IN_LAST = 'latest("RecordsAcknowledged client=producer-1", "recordCount")';
const RECORDS = 'sum("RecordsAcknowledged client=producer-1", "recordCount")';
/** At least one of the two records produced per second arrives. */
const KEEPS_UP = `${RECORDS} >= now()`;
/** A learner who changes linger.ms at once needs a second batch to reach this count. */
const ENOUGH = 20;

export const batches: Lesson = {
  format: 1,
  id: 'batches',
  modes: ['zookeeper', 'kraft'],
  title: { en: 'Batching with linger.ms', ko: 'linger.ms와 배치 전송' },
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
          config: {
            configs: { 'linger.ms': '0' },
            topic: 'orders',
            recordsPerSecond: 2,
            keyCount: 0,
            valueBytes: 24,
            valueLabel: 'order',
          },
        },
      ],
      consumers: [],
    }),
    commands: [],
    open: {
      when: 'round(metric("producer-1", "record-send-rate")) > 1 && metric("producer-1", "records-per-request-avg") == 1',
      afterMs: 2000,
    },
    speed: 2,
  },
  showsCode: ['producer-1'],
  look: { stage: 'producer' },
  reveals: ['producers'],
  situation: [
    {
      en: `A sale is coming, and the operators ask you to go easy on the broker. The checkout service sends {round(${RATE})} orders per second, each in a request of its own.`,
      ko: `할인 행사를 앞두고 운영 팀이 브로커 부하를 줄여 달라고 합니다. 주문 서비스는 초당 주문 {round(${RATE})}건을 보내는데, 주문마다 요청이 하나씩 나갑니다.`,
      holds: `round(${RATE}) > 1`,
      at: 'producer-1',
    },
    {
      en: 'A producer collects a partition’s records in a batch, and linger.ms lets the batch wait for more. It is 0 here, and traffic is so light that each batch leaves before the next order arrives.',
      ko: '프로듀서는 한 파티션으로 갈 레코드를 배치로 모으며, linger.ms는 배치가 레코드를 더 기다리는 시간입니다. 지금은 이 값이 0인 데다 트래픽도 적어서, 다음 주문이 오기 전에 배치가 떠납니다.',
      holds: 'metric("producer-1", "records-per-request-avg") == 1',
      at: 'batches:producer-1',
    },
  ],
  prediction: {
    question: {
      en: 'You set linger.ms to 5000 without changing the application. What happens?',
      ko: '애플리케이션은 그대로 두고 linger.ms를 5000으로 바꿉니다. 무엇이 달라질까요?',
    },
    answers: [
      {
        en: 'Fewer records arrive in each minute',
        ko: '1분 동안 도착하는 레코드가 줄어든다',
        holds: `${ANSWERED} > 0 && !(${KEEPS_UP})`,
        reply: {
          en: `Records wait in the producer, but the application does not. Broker 1 received {${RECORDS}} records in {now()} seconds.`,
          ko: `기다리는 것은 레코드이지 애플리케이션이 아닙니다. {now()}초 동안 레코드 {${RECORDS}}개가 브로커 1에 도착했습니다.`,
          holds: KEEPS_UP,
          at: 'orders-0@b1',
        },
      },
      {
        en: 'Records wait until their batch is full',
        ko: '배치가 가득 찰 때까지 전송을 미룬다',
        holds: `${ANSWERED} == 0`,
        reply: {
          en: `A batch is sent when it is full or when linger.ms expires, whichever comes first. The last one was sent with {${IN_LAST}} records.`,
          ko: `배치는 가득 차거나 linger.ms가 지나면 전송됩니다. producer-1의 마지막 배치는 레코드 {${IN_LAST}}개만 담고 전송되었습니다.`,
          holds: `${ANSWERED} > 0`,
          at: 'batches:producer-1',
        },
      },
      {
        en: 'The same records take fewer requests',
        ko: '같은 레코드가 더 적은 요청으로 도착한다',
        holds: `${ANSWERED} > 0 && ${KEEPS_UP}`,
        reply: {
          en: `Correct. The last request carried {${IN_LAST}} records.`,
          ko: `맞습니다. 마지막 요청에는 레코드가 {${IN_LAST}}개 실렸습니다.`,
          holds: `${IN_LAST} > 1`,
          at: 'batches:producer-1',
        },
      },
    ],
  },
  task: {
    en: 'Get five or more orders into one request, without changing how often the application sends. What does it cost?',
    ko: '애플리케이션이 보내는 빈도는 그대로 두고, 요청 하나에 주문이 다섯 건 이상 실리게 하세요. 그 대가는 무엇일까요?',
    showsActions: true,
    goals: [
      {
        en: 'A request from producer-1 carries at least five records',
        ko: 'producer-1의 요청 하나에 레코드가 다섯 개 이상 실린다',
        when: `${IN_LAST} >= 5`,
      },
      {
        en: `${ENOUGH} records have arrived, the latest ones in a batch`,
        ko: `레코드 ${ENOUGH}개가 도착하고, 마지막 것들은 한 배치로 온다`,
        when: `${RECORDS} >= ${ENOUGH} && ${IN_LAST} >= 5`,
      },
    ],
    hints: [
      {
        en: 'A batch grows only while it waits. Which config makes it wait?',
        ko: '배치는 기다리는 동안에만 커집니다. 배치를 기다리게 하는 설정은 무엇일까요?',
      },
      {
        en: 'Click linger.ms above the batch, choose 5000 and apply it. Then wait for a few batches.',
        ko: '배치 위의 linger.ms를 누르고 5000을 골라 적용하세요. 그리고 배치 몇 개가 전송될 때까지 기다리세요.',
      },
    ],
  },
  solution: [{ command: { type: 'alterProducer', client: 'producer-1', configs: { 'linger.ms': '5000' } } }],
  explanation: [
    {
      en: `One request carried {${IN_LAST}} records. They shared one batch header, one log append and one response.`,
      ko: `요청 하나에 레코드 {${IN_LAST}}개가 실렸습니다. 배치 헤더도, 로그 쓰기도, 응답도 한 번이면 됩니다.`,
      holds: `${IN_LAST} >= 5`,
      at: 'batches:producer-1',
      replay: { until: 'latestAt("RecordsAcknowledged client=producer-1")', shows: `${IN_LAST} >= 5` },
    },
    {
      en: 'The cost is latency. Lately, a batch has waited about {round(metric("producer-1", "record-queue-time-avg") / 1000, 1)} seconds in the producer. That is linger.ms, except that a restarted producer’s first batch also waits for a connection to the leader.',
      ko: '대신 지연이 늘어납니다. 최근의 배치는 프로듀서 안에서 약 {round(metric("producer-1", "record-queue-time-avg") / 1000, 1)}초를 기다렸습니다. linger.ms만큼 기다리되, 재시작한 프로듀서의 첫 배치는 리더와 연결되는 시간도 더 기다립니다.',
      holds: 'metric("producer-1", "record-queue-time-avg") > 1000',
      at: 'batches:producer-1',
    },
    {
      en: `{${LINGER_MS}} milliseconds is long enough for you to watch. A busy producer needs only a few. It even batches at 0, because records pile up while earlier requests are being sent.`,
      ko: `{${LINGER_MS}}밀리초는 눈으로 보기 위한 값이고, 바쁜 프로듀서라면 몇 밀리초로 충분합니다. 앞선 요청을 보내는 동안 레코드가 쌓이므로 0이어도 배치가 만들어집니다.`,
      holds: `${LINGER_MS} >= 1000`,
      at: 'batches:producer-1',
    },
  ],
  remember: {
    en: 'A producer sends records in batches. linger.ms trades a little latency for far fewer requests.',
    ko: '프로듀서는 레코드가 아니라 배치를 보냅니다. linger.ms는 약간의 시간을 들여 요청 수를 크게 줄입니다.',
  },
  production: {
    en: 'Raise linger.ms by as much latency as you can spare, and batch.size if batches fill up first. Do not wait for each send() in a loop, because that leaves one record in every batch. The lesson “Batching raises the throughput” measures the gain. Consumers can make the same trade: a broker holds a fetch until it has fetch.min.bytes, for at most fetch.max.wait.ms.',
    ko: '감당할 수 있는 지연만큼 linger.ms를 늘리고, 배치가 그보다 먼저 찬다면 batch.size도 늘리세요. 반복문에서 send()마다 결과를 기다리면 배치에 레코드가 하나씩만 담기니 피하세요. 그 효과는 레슨 ‘배치로 처리량 높이기’에서 측정합니다. 컨슈머도 지연을 들여 요청 수를 줄일 수 있습니다. 브로커는 fetch.min.bytes만큼 모일 때까지 최대 fetch.max.wait.ms 동안 Fetch 응답을 미룹니다.',
    configs: [
      { of: 'producer', name: 'linger.ms', default: '5' },
      { of: 'producer', name: 'batch.size', default: '16384' },
      { of: 'consumer', name: 'fetch.min.bytes', default: '1' },
      { of: 'consumer', name: 'fetch.max.wait.ms', default: '500' },
    ],
    metrics: ['records-per-request-avg'],
    link: '41/configuration/producer-configs/#producerconfigs_linger.ms',
  },
  simplified: {
    en: 'Traffic is light and the network is slow here, so linger.ms has to be long. A busy producer fills its batches within milliseconds.',
    ko: '여기서는 레코드가 드물고 메시지가 느려서 linger.ms를 길게 잡아야 합니다. 바쁜 프로듀서는 몇 밀리초 만에 배치를 채웁니다.',
  },
  documentation: ['linger.ms', 'batch.size', 'Design: Efficiency'],
};
