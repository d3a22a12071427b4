import type { TimedCommand } from '../../../engine/world/scenario.ts';
import { consumerOf, manualProducer, threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';
import type { Cued } from '../../../scenario/format/cue.ts';
import { start } from '../../format/moves.ts';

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
  title: { en: 'Order is guaranteed only within a partition', ko: '순서는 파티션 안에서만 보장된다' },
  question: { en: 'Are records read in the order they were sent?', ko: '레코드는 보낸 순서대로 읽힐까요?' },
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
  reveals: [],
  situation: [
    {
      en: `Six records, A to F, were sent in that order. A record’s key decides its partition, so partition 0 (orders-0) contains ${listOf('orders-0')}.`,
      ko: `레코드 여섯 개를 A부터 F까지 차례로 보냈습니다. 레코드의 키가 파티션을 정하므로 파티션 0(orders-0)에는 ${listOf('orders-0')}(이)가 있습니다.`,
      holds: 'logEndOffset("orders-0") == 3 && logEndOffset("orders-1") == 3',
      at: 'orders-0',
    },
    {
      en: `Partition 1 (orders-1) contains ${listOf('orders-1')}. consumer-1 is stopped and has not read any of them.`,
      ko: `파티션 1(orders-1)에는 ${listOf('orders-1')}(이)가 있습니다. consumer-1은 멈춰 있어서 아직 하나도 읽지 않았습니다.`,
      holds: 'logEndOffset("orders-1") == 3 && process("consumer-1") == "stopped"',
      at: 'orders-1',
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
        en: 'In the order they were sent: A, B, C, D, E, F',
        ko: 'A, B, C, D, E, F: 보낸 순서대로',
        holds: `${FIRST_RUN} == 2`,
        reply: {
          en: 'Kafka does not track order across a topic. Each partition stores only the order of its own records.',
          ko: '카프카는 토픽 전체의 순서를 기록하지 않습니다. 파티션마다 자기 레코드의 순서만 저장합니다.',
          holds: `logEndOffset("orders-0") >= 3 && logEndOffset("orders-1") >= 3 && ${FIRST_RUN} >= 3`,
          at: 'orders-0',
        },
      },
      {
        en: 'By offset: both records at offset 0, then both at offset 1',
        ko: '오프셋 순서대로: 오프셋 0 두 개, 그다음 오프셋 1 두 개',
        holds: `${FIRST_RUN} == 1`,
        reply: {
          en: 'Each partition has its own offsets, so both {value("orders-0", 0)} and {value("orders-1", 0)} are at offset 0. Offsets from different partitions cannot be compared.',
          ko: '오프셋은 파티션마다 따로 세므로 {value("orders-0", 0)}(과)와 {value("orders-1", 0)} 모두 오프셋이 0입니다. 서로 다른 파티션의 오프셋은 비교할 수 없습니다.',
          holds: 'value("orders-0", 0) != value("orders-1", 0)',
          at: 'orders-1',
        },
      },
      {
        en: 'In order within each partition, but either partition may come first',
        ko: '파티션 안에서는 순서대로. 어느 파티션이 먼저일지는 모른다',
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
    en: 'Start the consumer and see what it reads first.',
    ko: '컨슈머를 시작하고, 무엇부터 읽는지 보세요.',
    showsActions: true,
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
      en: 'The consumer read {first("RecordsConsumed topic=orders", "values")} first, then {latest("RecordsConsumed topic=orders", "values")}. The partitions are on different brokers, and the first response to arrive is read first.',
      ko: '컨슈머는 먼저 값 {first("RecordsConsumed topic=orders", "values")}, 그다음 {latest("RecordsConsumed topic=orders", "values")}(을)를 읽었습니다. 두 파티션은 서로 다른 브로커에 있고, 먼저 답한 쪽을 먼저 읽습니다.',
      holds: 'count("RecordsConsumed topic=orders") == 2',
      at: 'consumer-1',
    },
    {
      en: 'Within a partition, records are always read in offset order.',
      ko: '한 파티션 안에서는 오프셋이 곧 순서입니다. 오프셋이 작은 레코드보다 먼저 읽히는 일은 없습니다.',
      general: true,
      at: 'orders-0',
    },
  ],
  remember: {
    en: 'Records that must stay in order belong in one partition, so give them the same key.',
    ko: '순서를 지켜야 하는 레코드는 같은 파티션에 있어야 합니다. 같은 키를 주세요.',
  },
  simplified: {
    en: 'Each key has a partition to itself here. Usually many keys share a partition.',
    ko: '여기서는 키마다 파티션이 하나씩입니다. 보통은 여러 키가 한 파티션을 함께 씁니다.',
  },
  documentation: ['Introduction: Main Concepts and Terminology', 'Design: Message Delivery Semantics'],
};
