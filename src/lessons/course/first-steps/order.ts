import type { TimedCommand } from '../../../engine/world/scenario.ts';
import { consumerOf, manualProducer, threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';
import type { Cued } from '../../../scenario/format/cue.ts';
import { start } from '../../format/moves.ts';
import { conceptsBefore } from '../../format/concepts.ts';

/** The records are named A to F, because numbers would be mistaken for offsets. */
const written: readonly Cued<TimedCommand>[] = ['seoul', 'seoul', 'tokyo', 'tokyo', 'seoul', 'tokyo'].map((key, i) => ({
  at: i === 0 ? { event: 'BecameLeader', afterMs: 3000 } : { event: 'RecordsAcknowledged' },
  command: { type: 'produce', client: 'producer-1', topic: 'orders', partition: null, key, value: 'ABCDEF'.charAt(i) },
}));

const FIRST_RUN = 'first("RecordsConsumed topic=orders", "nextOffset")';
const allOf = (partition: number): string =>
  `latest("RecordsConsumed topic=orders partition=${partition}", "nextOffset") >= 3`;
const listOf = (key: string): string => [0, 1, 2].map((offset) => `{value("${key}", ${offset})}`).join(', ');

export const order: Lesson = {
  format: 1,
  id: 'order',
  modes: ['zookeeper', 'kraft'],
  title: {
    en: 'Six records in two partitions',
    ko: '두 파티션에 나뉜 레코드 여섯 개',
  },
  question: {
    en: 'In what order are records read?',
    ko: '레코드는 어떤 순서로 읽힐까요?',
  },
  run: {
    seed: 5,
    cluster: threeBrokers({
      zookeeperServers: 1,
      brokers: [{ brokerId: 1 }, { brokerId: 2, startMs: 400 }],
      topics: [{ topic: 'orders', partitionCount: 2, replicationFactor: 1, assignment: { 0: [1], 1: [2] } }],
      producers: [{ name: 'producer-1', config: manualProducer('orders', { acks: 'all' }) }],
      consumers: [{ name: 'consumer-1', config: consumerOf('orders') }],
    }),
    commands: [{ at: { event: 'TopicCreated' }, command: { type: 'stopProcess', machine: 'consumer-1' } }, ...written],
    open: { when: 'acknowledged("producer-1") == 6', afterMs: 1000 },
  },
  look: { stage: 'partitions' },
  reveals: ['producers'],
  assumes: conceptsBefore('key'),
  situation: [
    {
      en: 'A warehouse must not see a cancellation before its order. Six such events, A to F, were sent in that order. Each has a key, here its warehouse, and records with the same key go to the same partition.',
      ko: '창고가 주문보다 취소를 먼저 받으면 곤란합니다. 이런 이벤트 여섯 개를 A부터 F까지 차례로 보냈습니다. 레코드마다 창고 이름이 키로 붙어 있고, 키가 같으면 같은 파티션으로 갑니다.',
      holds: 'logEndOffset("orders-0") == 3 && logEndOffset("orders-1") == 3',
      at: 'producer-1',
      teaches: ['key'],
    },
    {
      en: `So orders-0 has ${listOf('orders-0')}, and orders-1 has ${listOf('orders-1')}. consumer-1 is stopped, and has not read any of them.`,
      ko: `그래서 orders-0에는 ${listOf('orders-0')}, orders-1에는 ${listOf('orders-1')} 레코드가 있습니다. consumer-1은 멈춰 있고 아직 아무것도 읽지 않았습니다.`,
      holds: 'logEndOffset("orders-1") == 3 && process("consumer-1") == "stopped"',
      at: 'consumer-1',
      reveals: ['consumers'],
    },
  ],
  prediction: {
    question: {
      en: 'consumer-1 starts and reads both partitions. In what order does it get the records?',
      ko: 'consumer-1이 시작해 두 파티션을 읽습니다. 어떤 순서일까요?',
    },
    answers: [
      {
        en: 'In the order of sending, from A to F',
        ko: 'A부터 F까지 보낸 순서대로',
        holds: `${FIRST_RUN} == 2`,
        reply: {
          en: 'Kafka does not track order across a topic. Each partition stores only the order of its own records.',
          ko: '카프카는 토픽 전체의 순서를 기록하지 않습니다. 파티션마다 자기 레코드의 순서만 저장합니다.',
          holds: `logEndOffset("orders-0") >= 3 && logEndOffset("orders-1") >= 3 && ${FIRST_RUN} >= 3`,
          at: 'orders-0',
        },
      },
      {
        en: 'In the order of offsets, across both partitions',
        ko: '두 파티션을 통틀어 오프셋 순서대로',
        holds: `${FIRST_RUN} == 1`,
        reply: {
          en: 'Each partition has its own offsets, so both {value("orders-0", 0)} and {value("orders-1", 0)} are at offset 0. Offsets from different partitions cannot be compared.',
          ko: '오프셋은 파티션마다 따로 세므로 {value("orders-0", 0)}(과)와 {value("orders-1", 0)} 모두 오프셋이 0입니다. 서로 다른 파티션의 오프셋은 비교할 수 없습니다.',
          holds: 'value("orders-0", 0) != value("orders-1", 0)',
          at: 'orders-1',
        },
      },
      {
        en: 'In order within a partition, with either one first',
        ko: '어느 파티션이 먼저든 그 안에서는 순서대로',
        holds: `${FIRST_RUN} >= 3`,
        reply: {
          en: 'Correct. This time, orders-{first("RecordsConsumed topic=orders", "partition")} came first.',
          ko: '맞습니다. 이번에는 orders-{first("RecordsConsumed topic=orders", "partition")}(이)가 먼저였습니다.',
          holds: `${FIRST_RUN} >= 3`,
          at: 'consumer-1',
        },
      },
    ],
  },
  task: {
    en: 'Have all six records read, and compare the order with the one in which they were sent.',
    ko: '레코드 여섯 개를 모두 읽게 하고, 읽은 순서를 보낸 순서와 비교해 보세요.',
    goals: [
      { en: 'All records in orders-0 have been read', ko: 'orders-0을 모두 읽었다', when: allOf(0) },
      { en: 'All records in orders-1 have been read', ko: 'orders-1을 모두 읽었다', when: allOf(1) },
    ],
    hints: [
      {
        en: 'The records are already stored. A consumer has to fetch them.',
        ko: '레코드는 이미 저장되어 있습니다. 컨슈머가 가져가기만 하면 됩니다.',
      },
      { en: 'Press “Start consumer-1”.', ko: '‘consumer-1 시작’을 누르세요.' },
    ],
  },
  solution: [start('consumer-1')],
  explanation: [
    {
      en: 'The consumer asked both brokers, and read the answer that arrived first: {first("RecordsConsumed topic=orders", "values")}. Nothing makes it wait for an older record in another partition.',
      ko: '컨슈머는 두 브로커에 요청하고 먼저 도착한 응답부터 읽었습니다({first("RecordsConsumed topic=orders", "values")}). 다른 파티션에 더 오래된 레코드가 있어도 기다리지 않습니다.',
      holds: 'count("RecordsConsumed topic=orders") == 2',
      at: 'consumer-1',
      replay: { until: 'firstAt("RecordsConsumed topic=orders")', shows: 'count("RecordsConsumed topic=orders") == 1' },
    },
    {
      en: 'Then came {latest("RecordsConsumed topic=orders", "values")}. The topic’s order is gone, but each warehouse got its own events in order, because a partition is read by rising offset.',
      ko: '나머지는 그 뒤에 왔습니다({latest("RecordsConsumed topic=orders", "values")}). 토픽 전체의 순서는 깨졌지만, 파티션은 오프셋 순서로 읽으므로 창고별 순서는 지켜졌습니다.',
      holds: 'count("RecordsConsumed topic=orders") == 2',
      at: 'consumer-1',
      replay: { until: 'latestAt("RecordsConsumed topic=orders")', shows: 'size(received("consumer-1")) == 6' },
    },
  ],
  remember: {
    en: 'Kafka keeps order only within a partition. Records that must stay in order need the same key.',
    ko: '카프카는 파티션 안에서만 순서를 지킵니다. 순서가 중요한 레코드에는 같은 키를 붙여야 합니다.',
  },
  production: {
    en: 'As the key, use the id of the thing whose events must stay in order. Keep the setting below on, and check it in clients other than Java’s. Without it, a record that is sent again can land behind a later one.',
    ko: '순서를 지켜야 하는 대상의 ID를 키로 쓰세요. 아래 설정은 켜 두고, 자바가 아닌 클라이언트에서는 켜져 있는지 확인하세요. 꺼져 있으면 재전송된 레코드가 나중 레코드보다 뒤에 저장될 수 있습니다.',
    configs: [{ of: 'producer', name: 'enable.idempotence', value: 'true', default: 'true' }],
    code: ['producer.send(new ProducerRecord<>(', '    "orders", "seoul", "cancel"));'],
    link: '41/getting-started/introduction/#main-concepts-and-terminology',
  },
  simplified: {
    en: 'Each key has a partition to itself here. Usually many keys share a partition.',
    ko: '여기서는 키마다 파티션이 하나씩입니다. 보통은 여러 키가 한 파티션을 함께 씁니다.',
  },
  documentation: ['Introduction: Main Concepts and Terminology', 'Design: Message Delivery Semantics'],
};
