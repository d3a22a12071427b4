import type { Scenario, TimedCommand } from '../../engine/world/scenario.ts';
import { consumerOf, manualProducer, threeBrokers } from '../format/building-blocks.ts';
import { story } from './story.ts';

const LOST_RESPONSE_MS = 32_000;
const HEALED_MS = LOST_RESPONSE_MS + 14_000;
const TYPO_MS = 70_000;
const FIXED_MS = TYPO_MS + 5200;
const END_MS = 100_000;

/** The producers differ only in that one uses the defaults from before Kafka 3.0 and the other the current ones. */
const SENDERS = ['careless', 'careful'] as const;

function sendBoth(atMs: number, value: string): readonly TimedCommand[] {
  return SENDERS.map((client) => ({
    atMs,
    command: { type: 'produce', client, topic: client, partition: 0, key: null, value },
  }));
}

function both(atMs: number, command: (client: string) => TimedCommand['command']): readonly TimedCommand[] {
  return SENDERS.map((client) => ({ atMs, command: command(client) }));
}

/**
 * Shows retries with and without idempotence, after a lost response and after an error while the next record is in
 * flight.
 */
export const duplicatesAndIdempotence: Scenario = {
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
  commands: [
    ...sendBoth(28_000, 'first'),
    ...both(LOST_RESPONSE_MS, (client) => ({ type: 'cutLink', from: 'b1', to: client, oneWay: true })),
    ...sendBoth(LOST_RESPONSE_MS + 200, 'paid'),
    ...both(HEALED_MS, (client) => ({ type: 'healLink', from: 'b1', to: client, oneWay: true })),
    { atMs: TYPO_MS - 22_000, command: { type: 'killProcess', machine: 'b3' } },
    // A slow link leaves time to see two records in flight.
    ...both(TYPO_MS - 8000, (client) => ({ type: 'slowLink', from: client, to: 'b1', latencyMs: 3000 })),
    ...SENDERS.map((topic): TimedCommand => ({
      atMs: TYPO_MS - 5000,
      command: { type: 'alterConfig', topic, set: { 'min.insync.replicas': '3' } },
    })),
    ...sendBoth(TYPO_MS, 'ordered'),
    ...SENDERS.map((topic): TimedCommand => ({
      atMs: TYPO_MS + 3300,
      command: { type: 'alterConfig', topic, set: { 'min.insync.replicas': '2' } },
    })),
    ...sendBoth(FIXED_MS, 'cancelled'),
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
        atMs: 33_000,
        text: {
          en: 'Broker 1 appends “paid” for both, but a network failure blocks its responses. Both producers will time out and retry.',
          ko: '브로커 1이 두 프로듀서의 “paid”를 기록했지만 네트워크 장애로 응답이 전달되지 않습니다. 두 프로듀서 모두 타임아웃 후 재시도합니다.',
        },
      },
      {
        atMs: 48_700,
        pauses: true,
        text: {
          en: 'The topic “careless” now has “paid” twice. The other retry had the same producer id and sequence number as the first attempt, so the broker did not append it again.',
          ko: '토픽 “careless”에는 “paid”가 두 번 기록되었습니다. “careful”의 재시도는 프로듀서 ID와 시퀀스 번호가 첫 시도와 같아서 브로커가 다시 기록하지 않았습니다.',
        },
      },
      {
        atMs: 73_500,
        text: {
          en: 'Broker 3 is down, and min.insync.replicas is briefly 3, so “ordered” is rejected. The producers send “cancelled” before they retry it.',
          ko: '브로커 3이 다운된 상태에서 min.insync.replicas가 잠시 3이 되어 “ordered”가 거부됩니다. 프로듀서들은 재시도하기 전에 “cancelled”를 보냅니다.',
        },
      },
      {
        atMs: 81_500,
        text: {
          en: 'In “careless”, “cancelled” is now before “ordered”. In “careful”, the broker rejected “cancelled” because its sequence number was too high, so the order is preserved.',
          ko: '“careless”에서는 “cancelled”가 “ordered”보다 먼저 기록되었습니다. “careful”에서는 시퀀스 번호가 맞지 않는 “cancelled”를 브로커가 거부해 순서가 유지됩니다.',
        },
      },
      {
        atMs: 92_000,
        text: {
          en: 'Idempotence covers only the retries of one producer instance. An application that restarts and repeats its work needs transactions.',
          ko: '멱등성은 프로듀서 인스턴스 하나의 재시도에만 적용됩니다. 애플리케이션이 재시작해 같은 작업을 반복하는 경우에는 트랜잭션이 필요합니다.',
        },
      },
    ],
  }),
  claims: [
    { type: 'logEquals', atMs: LOST_RESPONSE_MS + 6000, topic: 'careless', partition: 0, records: ['first', 'paid'] },
    { type: 'logEquals', atMs: LOST_RESPONSE_MS + 6000, topic: 'careful', partition: 0, records: ['first', 'paid'] },
    { type: 'acknowledged', sinceMs: LOST_RESPONSE_MS, atMs: LOST_RESPONSE_MS + 6000, acks: -1, atMost: 0 },
    { type: 'logEquals', atMs: TYPO_MS, topic: 'careless', partition: 0, records: ['first', 'paid', 'paid'] },
    { type: 'logEquals', atMs: TYPO_MS, topic: 'careful', partition: 0, records: ['first', 'paid'] },
    {
      type: 'traceCount',
      atMs: TYPO_MS,
      event: 'RecordsAcknowledged',
      where: { client: 'careful', baseOffset: 1, values: 'paid' },
      atLeast: 1,
      atMost: 1,
    },
    { type: 'isr', atMs: TYPO_MS, topic: 'careless', partition: 0, isr: [1, 2] },
    { type: 'refused', sinceMs: TYPO_MS, atMs: END_MS, error: 'NOT_ENOUGH_REPLICAS', client: 'careless' },
    { type: 'refused', sinceMs: TYPO_MS, atMs: END_MS, error: 'OUT_OF_ORDER_SEQUENCE_NUMBER', client: 'careful' },
    {
      type: 'logEquals',
      atMs: END_MS,
      topic: 'careless',
      partition: 0,
      brokerId: 1,
      records: ['first', 'paid', 'paid', 'cancelled', 'ordered'],
    },
    {
      type: 'logEquals',
      atMs: END_MS,
      topic: 'careful',
      partition: 0,
      brokerId: 1,
      records: ['first', 'paid', 'ordered', 'cancelled'],
    },
    { type: 'consumed', atMs: END_MS, topic: 'careless', partition: 0, client: 'reader-1', atLeast: 5, atMost: 5 },
    { type: 'consumed', atMs: END_MS, topic: 'careful', partition: 0, client: 'reader-2', atLeast: 4, atMost: 4 },
    { type: 'traceCount', atMs: END_MS, event: 'RecordsFailed', atMost: 0 },
    { type: 'noAcknowledgedRecordLost', atMs: END_MS },
    { type: 'invariantsHold', atMs: END_MS },
  ],
  untilMs: END_MS,
};
