import type { Scenario, TimedCommand } from '../../engine/world/scenario.ts';
import { consumerOf, manualProducer, threeBrokers } from '../format/building-blocks.ts';
import { story } from './story.ts';
import { after, type Cue, type Cued } from '../format/cue.ts';
import { builtIn } from './built-in.ts';

/** The producers differ only in that one uses the defaults from before Kafka 3.0 and the other the current ones. */
const SENDERS = ['careless', 'careful'] as const;

function sendBoth(at: Cue, value: string): readonly Cued<TimedCommand>[] {
  return SENDERS.map((client) => ({
    at,
    command: { type: 'produce', client, topic: client, partition: 0, key: null, value },
  }));
}

function both(at: Cue, command: (client: string) => TimedCommand['command']): readonly Cued<TimedCommand>[] {
  return SENDERS.map((client) => ({ at, command: command(client) }));
}

/**
 * Shows retries with and without idempotence, after a lost response and after an error while the next record is in
 * flight.
 */
export const duplicatesAndIdempotence: Scenario = builtIn(() => ({
  format: 1,
  name: 'duplicates-and-idempotence',
  title: { en: 'Duplicates and idempotence', ko: '중복과 멱등성' },
  seed: 6,
  cluster: threeBrokers({
    topics: SENDERS.map((topic) => ({
      topic,
      partitionCount: 1,
      replicationFactor: 3,
      configs: { 'min.insync.replicas': '2' },
      assignment: { 0: [1, 2, 3] },
    })),
    producers: [
      {
        name: 'careless',
        config: manualProducer('careless', { 'enable.idempotence': 'false', 'retry.backoff.ms': '2000' }),
      },
      {
        name: 'careful',
        config: manualProducer('careful', { 'enable.idempotence': 'true', 'retry.backoff.ms': '2000' }),
      },
    ],
    consumers: [
      { name: 'reader-1', config: consumerOf('careless') },
      { name: 'reader-2', config: consumerOf('careful') },
    ],
  }),
  cues: {
    ready: { event: 'BecameFollower topic=careful', afterMs: 3000, notBeforeMs: 28_000 },
    cut: { after: 'ready', when: "count('RecordsAcknowledged') == 2", notBeforeMs: 32_000 },
    heal: { after: 'cut', afterMs: 14_000 },
    kill: { after: 'heal', when: "count('RecordsAcknowledged') == 2", notBeforeMs: 48_000 },
    slow: { after: 'kill', when: "size(isr('careless-0')) == 2 && size(isr('careful-0')) == 2", notBeforeMs: 62_000 },
    order: { after: 'slow', afterMs: 8000 },
    cancel: { after: 'order', afterMs: 5200 },
    end: { after: 'order', afterMs: 30_000 },
  },
  commands: [
    ...sendBoth('ready', 'first'),
    ...both('cut', (client) => ({ type: 'cutLink', from: 'b1', to: client, oneWay: true })),
    ...sendBoth(after('cut', 200), 'paid'),
    ...both('heal', (client) => ({ type: 'healLink', from: 'b1', to: client, oneWay: true })),
    { at: 'kill', command: { type: 'killProcess', machine: 'b3' } },
    // A slow link leaves time to see two records in flight.
    ...both('slow', (client) => ({ type: 'slowLink', from: client, to: 'b1', latencyMs: 3000 })),
    ...SENDERS.map((topic): Cued<TimedCommand> => ({
      at: after('slow', 3000),
      command: { type: 'alterConfig', topic, set: { 'min.insync.replicas': '3' } },
    })),
    ...sendBoth('order', 'ordered'),
    ...SENDERS.map((topic): Cued<TimedCommand> => ({
      at: after('order', 3300),
      command: { type: 'alterConfig', topic, set: { 'min.insync.replicas': '2' } },
    })),
    ...sendBoth('cancel', 'cancelled'),
  ],
  ...story({
    summary: {
      en: 'Retries can duplicate and reorder records, unless the producer is idempotent.',
      ko: '프로듀서가 멱등성을 사용하지 않으면 재시도로 레코드가 중복되거나 순서가 바뀔 수 있습니다.',
    },
    captions: [
      {
        atMs: 0,
        text: {
          en: 'Two producers send the same records, each to its own topic. “careless” has enable.idempotence=false. “careful” is idempotent, the default since Kafka 3.0.',
          ko: '프로듀서 2개가 같은 레코드를 각자의 토픽으로 보냅니다. “careless”는 enable.idempotence=false이고, “careful”은 Kafka 3.0부터 기본값인 멱등성을 사용합니다.',
        },
      },
      {
        at: { after: 'cut', when: "count('RecordsAppended role=leader baseOffset=1') == 2" },
        text: {
          en: 'Broker 1 appends “paid” for both, but a network failure blocks its responses. Both producers will time out and retry.',
          ko: '브로커 1이 두 프로듀서의 “paid”를 기록했지만 네트워크 장애로 응답이 전달되지 않습니다. 두 프로듀서 모두 타임아웃 후 재시도합니다.',
        },
      },
      {
        at: { when: "count('RecordsAcknowledged values=paid') == 2" },
        pauses: true,
        text: {
          en: 'The topic “careless” now has “paid” twice. The other retry had the same producer id and sequence number as the first attempt, so the broker did not append it again.',
          ko: '토픽 “careless”에는 “paid”가 두 번 기록되었습니다. “careful”의 재시도는 프로듀서 ID와 시퀀스 번호가 첫 시도와 같아서 브로커가 다시 기록하지 않았습니다.',
        },
      },
      {
        at: { event: 'RequestRefused topic=careless error=NOT_ENOUGH_REPLICAS' },
        text: {
          en: 'Broker 3 is down, and min.insync.replicas is briefly 3, so “ordered” is rejected. The producers send “cancelled” before they retry it.',
          ko: '브로커 3이 다운된 상태에서 min.insync.replicas가 잠시 3이 되어 “ordered”가 거부됩니다. 프로듀서들은 재시도하기 전에 “cancelled”를 보냅니다.',
        },
      },
      {
        at: { event: 'RecordsAppended topic=careless role=leader baseOffset=4' },
        text: {
          en: 'In “careless”, “cancelled” is now before “ordered”. In “careful”, the broker rejected “cancelled” because its sequence number was too high, so the order is preserved.',
          ko: '“careless”에서는 “cancelled”가 “ordered”보다 먼저 기록되었습니다. “careful”에서는 시퀀스 번호가 맞지 않는 “cancelled”를 브로커가 거부해 순서가 유지됩니다.',
        },
      },
      {
        at: { event: 'RecordsAcknowledged client=careful values=cancelled' },
        text: {
          en: 'Idempotence covers only the retries of one producer instance. An application that restarts and repeats its work needs transactions.',
          ko: '멱등성은 프로듀서 인스턴스 하나의 재시도에만 적용됩니다. 애플리케이션이 재시작해 같은 작업을 반복하는 경우에는 트랜잭션이 필요합니다.',
        },
      },
    ],
  }),
  claims: [
    { type: 'logEquals', at: after('cut', 6000), topic: 'careless', partition: 0, records: ['first', 'paid'] },
    { type: 'logEquals', at: after('cut', 6000), topic: 'careful', partition: 0, records: ['first', 'paid'] },
    { type: 'acknowledged', since: 'cut', at: after('cut', 6000), acks: -1, atMost: 0 },
    { type: 'logEquals', at: 'order', topic: 'careless', partition: 0, records: ['first', 'paid', 'paid'] },
    { type: 'logEquals', at: 'order', topic: 'careful', partition: 0, records: ['first', 'paid'] },
    {
      type: 'traceCount',
      at: 'order',
      event: 'RecordsAcknowledged',
      where: { client: 'careful', baseOffset: 1, values: 'paid' },
      atLeast: 1,
      atMost: 1,
    },
    { type: 'isr', at: 'order', topic: 'careless', partition: 0, isr: [1, 2] },
    { type: 'refused', since: 'order', at: 'end', error: 'NOT_ENOUGH_REPLICAS', client: 'careless' },
    { type: 'refused', since: 'order', at: 'end', error: 'OUT_OF_ORDER_SEQUENCE_NUMBER', client: 'careful' },
    {
      type: 'logEquals',
      at: 'end',
      topic: 'careless',
      partition: 0,
      brokerId: 1,
      records: ['first', 'paid', 'paid', 'cancelled', 'ordered'],
    },
    {
      type: 'logEquals',
      at: 'end',
      topic: 'careful',
      partition: 0,
      brokerId: 1,
      records: ['first', 'paid', 'ordered', 'cancelled'],
    },
    { type: 'consumed', at: 'end', topic: 'careless', partition: 0, client: 'reader-1', atLeast: 5, atMost: 5 },
    { type: 'consumed', at: 'end', topic: 'careful', partition: 0, client: 'reader-2', atLeast: 4, atMost: 4 },
    { type: 'traceCount', at: 'end', event: 'RecordsFailed', atMost: 0 },
    { type: 'noAcknowledgedRecordLost', at: 'end' },
    { type: 'invariantsHold', at: 'end' },
  ],
  until: 'end',
}));
