import type { Scenario, TimedCommand } from '../../engine/world/scenario.ts';
import { consumerOf, manualProducer, threeBrokers } from '../format/building-blocks.ts';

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
  title: { en: 'Duplicates, and how idempotence stops them', ko: '중복과, 그것을 막는 멱등성' },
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
  text: {
    en: [
      'Two producers send the same records, each to a topic of its own. "careless" has enable.idempotence=false, which was the default before Kafka 3.0; "careful" has it on, as every producer has now unless told otherwise.',
      'At 32 seconds the way back from broker 1 is cut: records arrive, answers do not. Both producers send "paid", broker 1 writes it, and nobody hears of that. After request.timeout.ms they give up the connection, and later send it again. The careless log now says "paid" twice. The careful producer’s batch carries its id and a sequence number: broker 1 knows it, writes nothing, and answers with the old offset.',
      'Then broker 3 is down, and somebody sets min.insync.replicas=3: broker 1 refuses "ordered". The mistake is mended at once, and "cancelled", sent while the refusal was still on its way, is taken. The careless producer now sends "ordered" again, and it stands behind "cancelled". The careful one’s "cancelled" had a sequence number too high: broker 1 refused it as well, and both came again in their order.',
      'Idempotence covers what one producer does by itself, as long as it lives. An application that sends a record twice, or is started again and does its work again, needs transactions.',
    ].join('\n\n'),
    ko: [
      '프로듀서 둘이 같은 레코드를 각자의 토픽으로 보냅니다. "careless"는 enable.idempotence=false이고, Kafka 3.0 전에는 이것이 기본값이었습니다. "careful"은 켜져 있고, 지금은 따로 끄지 않는 한 모든 프로듀서가 그렇습니다.',
      '32초에 브로커 1에서 돌아오는 길이 끊깁니다. 레코드는 도착하지만 응답은 오지 못합니다. 두 프로듀서가 "paid"를 보내고 브로커 1은 기록하지만 아무도 그 사실을 모릅니다. request.timeout.ms가 지나면 연결을 포기하고 나중에 다시 보냅니다. careless의 로그에는 "paid"가 두 번 남습니다. careful의 배치에는 프로듀서 ID와 시퀀스 번호가 있어 브로커 1이 알아보고, 다시 쓰지 않고 원래 오프셋으로 응답합니다.',
      '그다음 브로커 3이 죽어 있는데 누군가 min.insync.replicas=3으로 설정해 브로커 1이 "ordered"를 거절합니다. 실수는 금방 바로잡히고, 거절 응답이 오는 동안 보낸 "cancelled"는 받아들여집니다. careless는 "ordered"를 다시 보내고, 그것은 "cancelled" 뒤에 놓입니다. careful의 "cancelled"는 시퀀스 번호가 앞서 있어 함께 거절되고, 둘 다 원래 순서대로 다시 들어갑니다.',
      '멱등성은 프로듀서 하나가 살아 있는 동안 스스로 하는 재시도까지만 책임집니다. 애플리케이션이 같은 레코드를 두 번 보내거나 재시작해서 일을 되풀이하는 경우에는 트랜잭션이 필요합니다.',
    ].join('\n\n'),
  },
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
