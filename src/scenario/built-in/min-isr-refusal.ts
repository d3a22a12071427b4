import type { Scenario, TimedCommand } from '../../engine/world/scenario.ts';
import { consumerOf, ordersTopic, manualProducer, threeBrokers } from '../format/building-blocks.ts';
import { story } from './story.ts';
import { after, type Cue, type Cued } from '../format/cue.ts';
import { builtIn } from './built-in.ts';

const orders0 = { topic: 'orders', partition: 0 } as const;

function send(at: Cue, client: string, value: string): Cued<TimedCommand> {
  return { at, command: { type: 'produce', client, topic: 'orders', partition: 0, key: null, value } };
}

/** Shows min.insync.replicas. This is the recorded timeline of the same name with `classroom` timing. */
export const minIsrRefusal: Scenario = builtIn((mode) => ({
  format: 1,
  name: 'min-isr-refusal',
  title: { en: 'Too few in-sync replicas', ko: '동기화된 복제본 부족' },
  seed: 5,
  cluster: threeBrokers({
    topics: [ordersTopic(1)],
    producers: [
      {
        name: 'producer-all',
        config: manualProducer('orders', {
          acks: 'all',
          'enable.idempotence': 'false',
          retries: '2',
          'request.timeout.ms': '4000',
          'delivery.timeout.ms': '12000',
        }),
      },
      { name: 'producer-one', config: manualProducer('orders', { acks: '1', 'enable.idempotence': 'false' }) },
    ],
    consumers: [{ name: 'consumer-1', config: consumerOf('orders') }],
  }),
  cues: {
    ready: { event: 'BecameFollower', afterMs: 3000, notBeforeMs: 24_000 },
    firstStop: { after: 'ready', event: 'RecordsAcknowledged', notBeforeMs: 28_000 },
    secondStop: { after: 'firstStop', event: 'ProcessExited', notBeforeMs: 38_000 },
    alone: { after: 'secondStop', event: 'ProcessExited', notBeforeMs: 50_000 },
    restart: { after: 'alone', event: 'RecordsFailed', notBeforeMs: 66_000 },
    inSync: { after: 'restart', when: "size(isr('orders-0')) == 3", notBeforeMs: 87_000 },
    end: { after: 'inSync', afterMs: 15_000 },
  },
  commands: [
    send('ready', 'producer-all', 'a0'),
    { at: 'firstStop', command: { type: 'stopProcess', machine: 'b2' } },
    { at: 'secondStop', command: { type: 'stopProcess', machine: 'b3' } },
    send('alone', 'producer-all', 'b-all'),
    send(after('alone', 2000), 'producer-one', 'b-one'),
    { at: 'restart', command: { type: 'start', machine: 'b2' } },
    { at: 'restart', command: { type: 'start', machine: 'b3' } },
    send('inSync', 'producer-all', 'c0'),
  ],
  ...story({
    summary: {
      en: 'With fewer in-sync replicas than min.insync.replicas, writes with acks=all are rejected.',
      ko: '동기화된 복제본이 min.insync.replicas보다 적으면 acks=all 쓰기가 거부됩니다.',
    },
    captions: [
      {
        atMs: 0,
        text: {
          en: 'orders-0 has three replicas and min.insync.replicas=2. Brokers 2 and 3 are about to shut down, one after the other.',
          ko: 'orders-0은 복제본이 3개이고 min.insync.replicas=2입니다. 곧 브로커 2와 브로커 3이 차례로 정상 종료됩니다.',
        },
      },
      {
        at: { after: 'firstStop', when: "isr('orders-0') == [1, 3]" },
        text: {
          en: 'Broker 2 has left the in-sync replicas (ISR). Two remain, which is enough.',
          ko: '브로커 2가 동기화된 복제본(ISR)에서 빠졌습니다. 2개가 남아 있어 아직 충분합니다.',
        },
      },
      {
        at: { when: "isr('orders-0') == [1]" },
        text: {
          en: 'Broker 3 has left too. Only the leader is in sync, which is fewer than min.insync.replicas.',
          ko: '브로커 3도 빠졌습니다. ISR에 리더만 남아 min.insync.replicas보다 적습니다.',
        },
      },
      {
        at: { event: 'RecordsFailed error=NOT_ENOUGH_REPLICAS', when: "acknowledged('producer-one') == 1" },
        pauses: true,
        text: {
          en: 'A write with acks=all is rejected with NOT_ENOUGH_REPLICAS. A write with acks=1 is accepted, but it is not committed, so consumers cannot read it.',
          ko: 'acks=all 쓰기는 NOT_ENOUGH_REPLICAS로 거부됩니다. acks=1 쓰기는 기록되지만 커밋되지 않아 컨슈머가 읽을 수 없습니다.',
        },
      },
      {
        at: { after: 'restart', event: 'ProcessStarting' },
        text: {
          en: 'Brokers 2 and 3 restart and catch up with the leader.',
          ko: '브로커 2와 브로커 3이 재시작해 리더를 따라잡습니다.',
        },
      },
      {
        at: { event: 'RecordsConsumed values=b-one' },
        text: {
          en: 'The ISR has enough replicas again, so the waiting record is committed and read.',
          ko: 'ISR의 복제본이 다시 충분해져, 대기하던 레코드가 커밋되고 컨슈머가 읽습니다.',
        },
      },
      {
        at: { event: 'RecordsAcknowledged acks=-1' },
        text: {
          en: 'Writes with acks=all succeed again.',
          ko: 'acks=all 쓰기가 다시 성공합니다.',
        },
      },
    ],
  }),
  claims: [
    { type: 'acknowledged', at: 'firstStop', ...orders0, client: 'producer-all', atLeast: 1, atMost: 1 },
    { type: 'isr', at: 'secondStop', ...orders0, isr: [1, 3] },
    { type: 'isr', at: 'alone', ...orders0, isr: [1] },
    { type: 'leader', at: 'alone', ...orders0, leader: 1, leaderEpoch: mode === 'kraft' ? 0 : 2 },
    { type: 'traceCount', at: 'alone', event: 'BrokerStopped', where: { clean: true }, atLeast: 2, atMost: 2 },
    // The acks=all record is rejected, retried twice and fails. Nothing is written.
    { type: 'refused', since: 'alone', at: 'restart', error: 'NOT_ENOUGH_REPLICAS', client: 'producer-all' },
    {
      type: 'traceCount',
      since: 'alone',
      at: 'restart',
      event: 'RequestRefused',
      where: { ...orders0, brokerId: 1, api: 'Produce', from: 'producer-all', error: 'NOT_ENOUGH_REPLICAS' },
      atLeast: 3,
      atMost: 3,
    },
    {
      type: 'traceCount',
      at: 'end',
      event: 'RecordsFailed',
      where: { ...orders0, client: 'producer-all', values: 'b-all', error: 'NOT_ENOUGH_REPLICAS' },
      atLeast: 1,
      atMost: 1,
    },
    { type: 'traceCount', at: 'end', event: 'RecordsFailed', atMost: 1 },
    // The acks=1 record is accepted, but the high watermark does not advance.
    {
      type: 'acknowledged',
      since: 'alone',
      at: 'restart',
      ...orders0,
      client: 'producer-one',
      acks: 1,
      atLeast: 1,
      atMost: 1,
    },
    { type: 'replica', at: 'restart', ...orders0, brokerId: 1, role: 'leader', highWatermark: 1, logEndOffset: 2 },
    { type: 'highWatermarkUnchanged', from: 'secondStop', at: 'restart', ...orders0 },
    { type: 'consumed', at: 'restart', ...orders0, client: 'consumer-1', atLeast: 1, atMost: 1 },
    {
      type: 'inOrder',
      since: 'restart',
      at: 'end',
      events: [
        { event: 'IsrChanged', where: { ...orders0, previousIsr: [1] } },
        {
          event: 'HighWatermarkAdvanced',
          where: { ...orders0, brokerId: 1, role: 'leader', previous: 1, highWatermark: 2 },
        },
        { event: 'RecordsConsumed', where: { ...orders0, client: 'consumer-1', values: 'b-one' } },
        { event: 'RecordsAcknowledged', where: { ...orders0, client: 'producer-all', acks: -1, values: 'c0' } },
      ],
    },
    { type: 'isr', at: 'inSync', ...orders0, isr: [1, 2, 3], anyOrder: true },
    { type: 'logEquals', at: 'end', ...orders0, records: ['a0', 'b-one', 'c0'] },
    { type: 'consumed', at: 'end', ...orders0, client: 'consumer-1', atLeast: 3, atMost: 3 },
    { type: 'noAcknowledgedRecordLost', at: 'end' },
    { type: 'invariantsHold', at: 'end' },
  ],
  until: 'end',
}));
