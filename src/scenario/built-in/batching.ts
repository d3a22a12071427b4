import type { Scenario, TimedCommand } from '../../engine/world/scenario.ts';
import { consumerOf, threeBrokers } from '../format/building-blocks.ts';

const LINGERS_MS = 45_000;
const SMALL_MS = 75_000;
const BUSY_MS = 105_000;
const END_MS = 130_000;

const orders0 = { topic: 'orders', partition: 0 } as const;

function alter(
  atMs: number,
  change: { readonly configs?: Readonly<Record<string, string>>; readonly recordsPerSecond?: number },
): TimedCommand {
  const { configs, recordsPerSecond } = change;
  const workload = recordsPerSecond === undefined ? {} : { workload: { recordsPerSecond } };
  return {
    atMs,
    command: {
      type: 'alterProducer',
      client: 'producer-1',
      ...(configs === undefined ? {} : { configs }),
      ...workload,
    },
  };
}

/** Returns a claim on the number of produce requests in an interval, counted by acknowledgments. */
function requests(
  sinceMs: number,
  atMs: number,
  bounds: { readonly atLeast?: number; readonly atMost?: number },
): Scenario['claims'][number] {
  return {
    type: 'traceCount',
    sinceMs,
    atMs,
    event: 'RecordsAcknowledged',
    where: { client: 'producer-1' },
    ...bounds,
  };
}

/** Sends the same records in many requests, in few, and in batches limited by size. */
export const batching: Scenario = {
  format: 1,
  name: 'batching',
  title: { en: 'Batches: wait a little, send less', ko: '배치: 조금 기다리고 덜 보내기' },
  seed: 7,
  cluster: threeBrokers({
    topics: [{ topic: 'orders', partitionCount: 1, replicationFactor: 3, assignment: { 0: [1, 2, 3] } }],
    producers: [
      {
        name: 'producer-1',
        config: { configs: { 'linger.ms': '0' }, topic: 'orders', recordsPerSecond: 1, keyCount: 0, valueBytes: 50 },
      },
    ],
    consumers: [{ name: 'consumer-1', config: consumerOf('orders') }],
  }),
  commands: [
    alter(LINGERS_MS, { configs: { 'linger.ms': '4000' } }),
    alter(SMALL_MS, { configs: { 'linger.ms': '4000', 'batch.size': '250' } }),
    alter(BUSY_MS, { configs: { 'linger.ms': '0', 'batch.size': '16384' }, recordsPerSecond: 40 }),
  ],
  text: {
    en: [
      'The producer makes one record a second, and sends each at once: linger.ms is 0. Every record travels alone, with the header of its own batch and an answer of its own.',
      'At 45 seconds linger.ms becomes 4000. A KafkaProducer keeps the configs that it was made with, so the application closes it and makes a new one. Now a batch waits up to four seconds for more records: about four travel together, and a request comes every four seconds.',
      'At 75 seconds batch.size becomes 250 bytes. A batch that has no room left does not linger: it leaves with its three records or so, however long it might still wait.',
      'At 105 seconds nothing lingers any more, but forty records a second come. Only five requests may be under way, so records pile up behind them and travel together all the same: a busy producer makes its own batches.',
    ].join('\n\n'),
    ko: [
      '프로듀서는 1초에 레코드 하나를 만들고 바로 보냅니다. linger.ms가 0이기 때문입니다. 레코드마다 배치 헤더가 따로 붙고 응답도 따로 받습니다.',
      '45초에 linger.ms가 4000이 됩니다. KafkaProducer는 만들 때의 설정을 그대로 쓰므로, 애플리케이션은 프로듀서를 닫고 새로 만듭니다. 이제 배치는 레코드가 더 모이도록 최대 4초를 기다립니다. 네 개쯤이 함께 가고, 요청은 4초에 한 번 나갑니다.',
      '75초에 batch.size가 250바이트가 됩니다. 자리가 없는 배치는 기다리지 않습니다. linger.ms가 남아 있어도 레코드 세 개쯤을 싣고 바로 떠납니다.',
      '105초부터는 기다리는 시간이 없지만 1초에 마흔 개가 들어옵니다. 동시에 보낼 수 있는 요청은 다섯 개뿐이라 레코드는 그 뒤에 쌓였다가 함께 갑니다. 바쁜 프로듀서는 저절로 배치를 만듭니다.',
    ].join('\n\n'),
  },
  claims: [
    // One record per second, each in its own request.
    requests(30_000, LINGERS_MS, { atLeast: 13, atMost: 17 }),
    {
      type: 'traceCount',
      sinceMs: 30_000,
      atMs: LINGERS_MS,
      event: 'RecordsAcknowledged',
      where: { client: 'producer-1', recordCount: 1 },
      atLeast: 13,
    },
    {
      type: 'traceCount',
      sinceMs: LINGERS_MS,
      atMs: SMALL_MS,
      event: 'ProducerReplaced',
      where: { client: 'producer-1' },
      atLeast: 1,
      atMost: 1,
    },
    requests(LINGERS_MS + 10_000, SMALL_MS, { atLeast: 3, atMost: 7 }),
    { type: 'acknowledged', sinceMs: LINGERS_MS + 10_000, atMs: SMALL_MS, client: 'producer-1', atLeast: 13 },
    requests(SMALL_MS + 10_000, BUSY_MS, { atLeast: 5, atMost: 12 }),
    { type: 'acknowledged', sinceMs: SMALL_MS + 10_000, atMs: BUSY_MS, client: 'producer-1', atLeast: 15 },
    requests(BUSY_MS + 8000, END_MS, { atLeast: 10, atMost: 100 }),
    { type: 'acknowledged', sinceMs: BUSY_MS + 8000, atMs: END_MS, client: 'producer-1', atLeast: 400 },
    { type: 'traceCount', atMs: END_MS, event: 'ProducerReplaced', atLeast: 3, atMost: 3 },
    { type: 'traceCount', atMs: END_MS, event: 'RecordsFailed', atMost: 0 },
    { type: 'logsAgree', atMs: END_MS, ...orders0 },
    { type: 'noAcknowledgedRecordLost', atMs: END_MS },
    { type: 'invariantsHold', atMs: END_MS },
  ],
  untilMs: END_MS,
};
