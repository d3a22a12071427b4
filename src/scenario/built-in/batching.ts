import type { Scenario, TimedCommand } from '../../engine/world/scenario.ts';
import { consumerOf, threeBrokers } from '../format/building-blocks.ts';
import { story } from './story.ts';
import { after, type Cue, type Cued, type CuedScenario } from '../format/cue.ts';
import { builtIn } from './built-in.ts';

const orders0 = { topic: 'orders', partition: 0 } as const;

function alter(
  at: Cue,
  change: { readonly configs?: Readonly<Record<string, string>>; readonly recordsPerSecond?: number },
): Cued<TimedCommand> {
  const { configs, recordsPerSecond } = change;
  const workload = recordsPerSecond === undefined ? {} : { workload: { recordsPerSecond } };
  return {
    at,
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
  since: Cue,
  at: Cue,
  bounds: { readonly atLeast?: number; readonly atMost?: number },
): CuedScenario['claims'][number] {
  return {
    type: 'traceCount',
    since,
    at,
    event: 'RecordsAcknowledged',
    where: { client: 'producer-1' },
    ...bounds,
  };
}

/** Sends the same records in many requests, in few, and in batches limited by size. */
export const batching: Scenario = builtIn(() => ({
  format: 1,
  name: 'batching',
  title: { en: 'Batching with linger.ms and batch.size', ko: 'linger.ms와 batch.size를 이용한 배치' },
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
  cues: {
    steady: { event: 'RecordsConsumed', afterMs: 3000, notBeforeMs: 30_000 },
    linger: { after: 'steady', afterMs: 15_000 },
    smallBatches: { after: 'linger', afterMs: 30_000 },
    busy: { after: 'smallBatches', afterMs: 30_000 },
    end: { after: 'busy', afterMs: 25_000 },
  },
  commands: [
    alter('linger', { configs: { 'linger.ms': '4000' } }),
    alter('smallBatches', { configs: { 'linger.ms': '4000', 'batch.size': '250' } }),
    alter('busy', { configs: { 'linger.ms': '0', 'batch.size': '16384' }, recordsPerSecond: 40 }),
  ],
  ...story({
    summary: {
      en: 'A producer that waits a little sends fewer, larger requests.',
      ko: '프로듀서가 조금 기다리면 요청이 더 적고 커집니다.',
    },
    captions: [
      {
        atMs: 0,
        text: {
          en: 'The producer sends one record per second with linger.ms=0. Each record is a batch of its own, with its own request.',
          ko: '프로듀서가 linger.ms=0으로 초당 레코드 1개를 보냅니다. 레코드마다 배치와 요청이 하나씩 생깁니다.',
        },
      },
      {
        at: { event: 'ProducerReplaced' },
        text: {
          en: 'The application replaces its producer with one that has linger.ms=4000. A batch now waits up to four seconds for more records.',
          ko: '애플리케이션이 프로듀서를 linger.ms=4000인 것으로 교체합니다. 이제 배치는 다른 레코드를 최대 4초 기다립니다.',
        },
      },
      {
        at: {
          when: "now() > 10 && since('RecordsAcknowledged') < 1 && latest('RecordsAcknowledged', 'recordCount') >= 4",
        },
        pauses: true,
        text: {
          en: 'The records of four seconds were sent in one batch. There are fewer requests, but each record waits longer.',
          ko: '4초 동안 모인 레코드가 배치 하나로 전송되었습니다. 요청은 줄지만 레코드는 더 오래 기다립니다.',
        },
      },
      {
        at: { after: 'smallBatches', event: 'ProducerReplaced' },
        text: {
          en: 'Now batch.size is 250 bytes. A full batch is sent at once, with about three records, before linger.ms is over.',
          ko: '이제 batch.size가 250바이트입니다. 가득 찬 배치는 linger.ms가 지나기 전에 레코드 3개 정도를 담고 바로 전송됩니다.',
        },
      },
      {
        at: { after: 'busy', event: 'ProducerReplaced' },
        text: {
          en: 'Now linger.ms is 0 again, at 40 records per second. Only five requests may be in flight, so records queue up and form batches anyway.',
          ko: '이제 linger.ms는 다시 0이고 초당 레코드는 40개입니다. 동시에 보낼 수 있는 요청이 5개뿐이라 레코드가 쌓여 자연스럽게 배치가 만들어집니다.',
        },
      },
    ],
  }),
  claims: [
    // One record per second, each in its own request.
    requests('steady', 'linger', { atLeast: 13, atMost: 17 }),
    {
      type: 'traceCount',
      since: 'steady',
      at: 'linger',
      event: 'RecordsAcknowledged',
      where: { client: 'producer-1', recordCount: 1 },
      atLeast: 13,
    },
    {
      type: 'traceCount',
      since: 'linger',
      at: 'smallBatches',
      event: 'ProducerReplaced',
      where: { client: 'producer-1' },
      atLeast: 1,
      atMost: 1,
    },
    requests(after('linger', 10_000), 'smallBatches', { atLeast: 3, atMost: 7 }),
    { type: 'acknowledged', since: after('linger', 10_000), at: 'smallBatches', client: 'producer-1', atLeast: 13 },
    requests(after('smallBatches', 10_000), 'busy', { atLeast: 5, atMost: 12 }),
    { type: 'acknowledged', since: after('smallBatches', 10_000), at: 'busy', client: 'producer-1', atLeast: 15 },
    requests(after('busy', 8000), 'end', { atLeast: 10, atMost: 100 }),
    { type: 'acknowledged', since: after('busy', 8000), at: 'end', client: 'producer-1', atLeast: 400 },
    { type: 'traceCount', at: 'end', event: 'ProducerReplaced', atLeast: 3, atMost: 3 },
    { type: 'traceCount', at: 'end', event: 'RecordsFailed', atMost: 0 },
    { type: 'logsAgree', at: 'end', ...orders0 },
    { type: 'noAcknowledgedRecordLost', at: 'end' },
    { type: 'invariantsHold', at: 'end' },
  ],
  until: 'end',
}));
