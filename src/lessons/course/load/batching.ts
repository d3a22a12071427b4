import { smallProducer } from '../../../scenario/format/small-machines.ts';
import type { Lesson } from '../../format/lesson.ts';
import {
  CARD_KB,
  hasConfig,
  inKb,
  keepsUpWith,
  ONE_PARTITION,
  setConfig,
  setLoad,
  SMALL_ON_PURPOSE,
  smallCluster,
  THROUGHPUT,
  UNDER_LOAD,
  wasBottleneck,
} from './measurements.ts';

const LOAD = 20;
const UNBATCHED = hasConfig('batch.size', '0');
const THREADS = wasBottleneck('requestThreads');
const FULL_AT = 'bottleneckAt("requestThreads")';
const RATE_THEN = `throughput(1, ${FULL_AT})`;
/** The rate as the chart shows it, without the backlog that is still draining. */
const RATE_NOW = 'min(throughput(1), offered(1))';
const REQUESTS_THEN = `requestRate("b1", ${FULL_AT})`;
const gaugeThen = (name: string): string => `gauge("b1", "${name}", ${FULL_AT})`;
const PER_REQUEST = 'recordsPerRequest("producer-1")';
const IS_LIMITED = 'bottleneck() != "none" && bottleneck() != "stalled"';
const AT_THE_LIMIT = { until: FULL_AT, shows: 'bottleneck() == "requestThreads"' };

export const loadBatching: Lesson = {
  ...UNDER_LOAD,
  id: 'load-batching',
  title: { en: 'Batching raises the throughput', ko: '배치로 처리량 높이기' },
  question: { en: 'Why is my producer slow?', ko: '프로듀서가 왜 느릴까요?' },
  run: {
    seed: 1,
    cluster: smallCluster({
      assignment: ONE_PARTITION,
      // The buffer holds three full batches, and drains within seconds when the producer is replaced.
      producer: smallProducer(3, { 'batch.size': '0', 'buffer.memory': '49152' }),
    }),
    commands: [],
    open: { event: 'RecordsConsumed', afterMs: 6000 },
  },
  situation: [
    {
      en: `These brokers are small on purpose: a network card carries {${CARD_KB}} kB/s each way. The gauges under the brokers show how busy they are.`,
      ko: `일부러 저사양 브로커를 씁니다. 네트워크 카드는 방향마다 {${CARD_KB}} kB/s를 전송하며, 브로커 아래의 게이지는 얼마나 바쁜지를 보여 줍니다.`,
      holds: 'bottleneck() == "none"',
      at: 'gauge:networkIn',
    },
    {
      en: 'producer-1 offers {offered(1)} records per second, each in a request of its own, because batch.size is 0. Under more load, the first resource to fill up becomes the bottleneck.',
      ko: 'producer-1은 초당 레코드 {offered(1)}개를 보내며, batch.size가 0이라 레코드마다 요청이 하나씩 나갑니다. 부하가 늘면 가장 먼저 한계에 이르는 자원이 병목이 됩니다.',
      holds: `${UNBATCHED} && ${PER_REQUEST} == 1`,
      at: 'load:producer-1',
    },
  ],
  prediction: {
    question: {
      en: `You raise the load to ${LOAD} records per second. Which of broker 1’s resources becomes the bottleneck?`,
      ko: `부하를 초당 레코드 ${LOAD}개로 올립니다. 브로커 1의 어느 자원이 병목이 될까요?`,
    },
    replay: AT_THE_LIMIT,
    answers: [
      {
        en: 'Its disk, which stores each record',
        ko: '레코드를 저장하는 디스크',
        holds: `!${THREADS} && ${wasBottleneck('disk')}`,
        reply: {
          en: `Appends go to the page cache, so no request waited for the disk. The request threads were the limit, at {${gaugeThen('requestThreads')}}%.`,
          ko: `레코드는 페이지 캐시에 기록되므로 디스크를 기다린 요청은 없습니다. 한계는 사용률 {${gaugeThen('requestThreads')}}%인 요청 처리 스레드였습니다.`,
          holds: `gaugePart("b1", "requestThreads", "diskWait", ${FULL_AT}) == 0`,
          at: 'gauge:requestThreads@b1',
        },
      },
      {
        en: 'Its threads, which handle each request',
        ko: '요청을 처리하는 스레드',
        holds: THREADS,
        reply: {
          en: `Correct. They were busy {${gaugeThen('requestThreads')}}% of the time, and only {${RATE_THEN}} records per second were acknowledged.`,
          ko: `맞습니다. 스레드 사용률이 {${gaugeThen('requestThreads')}}%였고, 초당 레코드 {${RATE_THEN}}개만 ack를 받았습니다.`,
          holds: THREADS,
          at: 'gauge:requestThreads@b1',
        },
      },
      {
        en: 'Its network, which carries each byte',
        ko: '바이트를 실어 나르는 네트워크',
        holds: `!${THREADS} && !${wasBottleneck('disk')}`,
        reply: {
          en: `Network out carried only {${inKb(gaugeThen('networkOut'))}} of its {${CARD_KB}} kB/s. The request threads filled up first, at {${gaugeThen('requestThreads')}}%.`,
          ko: `네트워크 송신은 {${CARD_KB}} kB/s 중 {${inKb(gaugeThen('networkOut'))}} kB/s에 그쳤습니다. 요청 처리 스레드가 {${gaugeThen('requestThreads')}}%로 먼저 한계에 이르렀습니다.`,
          holds: `${gaugeThen('networkOut')} < 60`,
          at: 'gauge:requestThreads@b1',
        },
      },
    ],
  },
  task: {
    en: `Drag the Load slider to ${LOAD} records per second, and wait for the bottleneck. Then remove it with one of the producer’s configs.`,
    ko: `부하 슬라이더를 초당 ${LOAD}개로 올리고 병목이 나타날 때까지 기다리세요. 그다음 프로듀서 설정 하나로 그 병목을 없애세요.`,
    inOrder: true,
    goals: [
      {
        en: 'A bottleneck appears while batch.size is 0',
        ko: 'batch.size가 0일 때 병목이 나타난다',
        when: `${UNBATCHED} && ${IS_LIMITED}`,
      },
      {
        en: `With batches, about ${LOAD} records per second or more are acknowledged`,
        ko: `배치를 써서 초당 약 ${LOAD}개 이상의 레코드가 ack를 받는다`,
        when: `${PER_REQUEST} > 1 && (${keepsUpWith(LOAD)} && bottleneck() == "none" || ${THROUGHPUT} > ${LOAD} && bottleneck() == "networkOut")`,
      },
    ],
    deadEnds: [
      {
        en: 'You turned batching on before the first bottleneck appeared. Set batch.size back to 0, or rewind.',
        ko: '첫 병목이 나타나기 전에 배치를 켰습니다. batch.size를 0으로 되돌리거나 되감으세요.',
        when: `!${UNBATCHED} && !${THREADS}`,
      },
    ],
    hints: [
      {
        en: 'A request costs the broker about the same, however many records it carries.',
        ko: '요청 하나에 레코드가 몇 개 실리든 브로커가 치르는 비용은 거의 같습니다.',
      },
      {
        en: 'Once a gauge has turned red, click batch.size on the card of producer-1, choose 16384 and apply it. The producer first sends what it has buffered, which takes a few seconds.',
        ko: '게이지가 빨갛게 되면 producer-1 카드에서 batch.size를 누르고 16384를 골라 적용하세요. 프로듀서가 버퍼에 있던 레코드를 먼저 보내므로 몇 초 걸립니다.',
      },
    ],
  },
  solution: [setLoad(LOAD), setConfig('batch.size', '16384', THREADS)],
  explanation: [
    {
      en: `Without batches, broker 1 handled {${REQUESTS_THEN}} requests per second for only {${RATE_THEN}} records. Each record cost a Produce request, and a Fetch from each follower and from the consumer.`,
      ko: `배치가 없을 때 브로커 1은 초당 레코드 {${RATE_THEN}}개를 위해 요청을 {${REQUESTS_THEN}}개나 처리했습니다. 레코드마다 Produce 요청 하나와, 각 팔로워와 컨슈머의 Fetch 요청이 필요했습니다.`,
      holds: `${REQUESTS_THEN} >= 3.5 * ${RATE_THEN}`,
      at: 'gauge:requestThreads@b1',
      replay: AT_THE_LIMIT,
    },
    {
      en: `Records waited in the producer’s buffer, so their median latency rose from {opening(latency(1))} ms to {latency(1, ${FULL_AT})} ms. A gap between offered and acknowledged is the sign of a bottleneck.`,
      ko: `레코드가 프로듀서의 버퍼에서 기다리면서 지연 시간의 중앙값이 {opening(latency(1))} ms에서 {latency(1, ${FULL_AT})} ms로 늘었습니다. 전송 시도와 ack 받음 사이의 간격이 병목의 신호입니다.`,
      holds: `latency(1, ${FULL_AT}) > 2 * opening(latency(1))`,
      at: 'chart:throughput',
      replay: AT_THE_LIMIT,
    },
    {
      en: `Now a request carries {${PER_REQUEST}} records. The same threads are only {gauge("b1", "requestThreads")}% busy, with about {${RATE_NOW}} records per second.`,
      ko: `이제 요청 하나에 레코드 {${PER_REQUEST}}개가 실립니다. 초당 레코드 약 {${RATE_NOW}}개를 처리하면서도 같은 스레드의 사용률은 {gauge("b1", "requestThreads")}%에 그칩니다.`,
      holds: `${PER_REQUEST} > 1 && gauge("b1", "requestThreads") < 60`,
      at: 'gauge:requestThreads@b1',
    },
  ],
  remember: {
    en: 'Kafka is fast because it pays for each batch, not for each record. Small batches make the request threads the bottleneck.',
    ko: '카프카가 빠른 것은 비용이 레코드가 아니라 배치마다 들기 때문입니다. 배치가 작으면 요청 처리 스레드가 병목이 됩니다.',
  },
  production: {
    en: 'This bottleneck shows as a RequestHandlerAvgIdlePercent that falls towards 0, often with a rising RequestQueueTimeMs. If the producers’ records-per-request-avg is near 1, raise linger.ms and batch.size before you add num.io.threads or brokers.',
    ko: '이 병목은 0에 가까워지는 RequestHandlerAvgIdlePercent로 드러나며, RequestQueueTimeMs도 함께 늘어나곤 합니다. 프로듀서의 records-per-request-avg가 1에 가깝다면 num.io.threads나 브로커를 늘리기 전에 linger.ms와 batch.size부터 높이세요.',
    configs: [
      { of: 'producer', name: 'batch.size', default: '16384' },
      { of: 'producer', name: 'linger.ms', default: '5' },
    ],
    metrics: ['RequestHandlerAvgIdlePercent', 'RequestQueueTimeMs', 'records-per-request-avg'],
    link: '41/operations/monitoring/',
  },
  simplified: {
    en: `${SMALL_ON_PURPOSE.en} A broker has one request thread instead of eight, and linger.ms is a whole second so that batches fill up.`,
    ko: `${SMALL_ON_PURPOSE.ko} 요청 처리 스레드는 여덟 개가 아니라 하나이고, 배치가 차도록 linger.ms를 1초로 두었습니다.`,
  },
  documentation: ['Design: Efficiency', 'batch.size', 'num.io.threads'],
};
