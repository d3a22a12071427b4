import { expect, test } from 'vitest';
import { COMMON_ERRORS } from '../../lessons/course/common-errors.ts';
import { lessonOf } from '../../lessons/course/course.ts';
import { loadSearch } from './search-course.ts';

const search = await loadSearch();
const idsFor = (query: string): readonly string[] => search(query).items.map(({ id }) => id);
const FRAME = '\tat org.apache.kafka.clients.producer.KafkaProducer.doSend(KafkaProducer.java:1088)\n';

test.each([
  ['org.apache.kafka.common.errors.NotEnoughReplicasException: Messages are rejected', 'error:NOT_ENOUGH_REPLICAS'],
  ['NOT_ENOUGH_REPLICAS_AFTER_APPEND', 'error:NOT_ENOUGH_REPLICAS_AFTER_APPEND'],
  ['% Delivery failed: Broker: Not enough in-sync replicas', 'error:NOT_ENOUGH_REPLICAS'],
  ['Local: Message timed out', 'error:TimeoutException: Expiring records'],
  ['Expiring 12 record(s) for orders-0:120001 ms has passed', 'error:TimeoutException: Expiring records'],
  [
    'WARN Connection to node -1 (localhost/127.0.0.1:9092) could not be established.',
    'error:Connection could not be established',
  ],
  ['Application maximum poll interval (300000ms) exceeded by 12ms', 'error:Consumer poll timeout has expired'],
  ['CommitFailedException이 나요', 'error:CommitFailedException'],
  ['linger.ms=20', 'config:producer:linger.ms'],
  ['auto.offset.reset은 뭔가요', 'config:consumer:auto.offset.reset'],
  ['KAFKA_ADVERTISED_LISTENERS', 'config:broker:advertised.listeners'],
  ['what is the ISR?', 'term:isr'],
  ['bottleneck', 'term:bottleneck'],
  ['zero-copy', 'term:zeroCopy'],
  ['복제 계수', 'term:replicationFactor'],
  ['리밸런스란', 'term:rebalance'],
  ['kill the leader', 'scenario:kill-the-leader'],
])('"%s" finds %s first', (query, id) => {
  expect(idsFor(query)[0]).toBe(id);
});

test.each([
  ['how many partitions do I need?', 'how-many-partitions'],
  ['how many partitions do I need?', 'load-partitions'],
  ['slow', 'load-batching'],
  ['why is Kafka fast?', 'load-batching'],
  ['increase throughput', 'load-batching'],
  ['zero copy', 'load-page-cache'],
  ['throttle a client', 'load-quota'],
  ['프로듀서가 느려요', 'load-batching'],
  ['consumer keeps rebalancing', 'rebalance-storm'],
  ['cannot connect from docker', 'kafka-in-docker'],
  ['how to purge a topic', 'emptying-a-topic'],
  ['are messages ordered?', 'order'],
  ['duplicate messages after retry', 'idempotent-producer'],
  ['what is Kafka?', 'first-record'],
  ['카프카란', 'first-record'],
  ['데이터가 유실됐어요', 'lose-a-record'],
  ['compresion', 'codecs'],
  ['linger.ms', 'batches'],
  ['UnderReplicatedPartitions', 'under-replicated-after-restart'],
  ['파티션은 몇 개가 필요한가요', 'how-many-partitions'],
  ['메시지의 순서가 보장되나요', 'order'],
  ['도커에서 접속이 안 돼요', 'kafka-in-docker'],
  ['리밸런스가 계속 일어나요', 'rebalance-storm'],
])('"%s" finds the lesson %s among the first four', (query, id) => {
  expect(idsFor(query).slice(0, 4)).toContain(`lesson:${id}`);
});

test('finds the cause at the end of a long stack trace, with its lesson', () => {
  const trace = `java.util.concurrent.ExecutionException\n${FRAME.repeat(200)}Caused by: RecordTooLargeException`;
  expect(idsFor(trace).slice(0, 2)).toEqual(['error:MESSAGE_TOO_LARGE', 'lesson:record-too-large']);
});

test('shows the default of Kafka 4', () => {
  expect(search('linger.ms').items[0]?.detail.en).toMatch(/: 5$/);
  expect(search('retention.ms').items[0]?.detail.ko).toMatch(/604800000 \(7일\)$/);
});

test('finds nothing for empty, huge or meaningless input', () => {
  const queries = ['', ' \n', '(*[\\', '🙂\uD800', 'ㅋㅋ', 'the', 'z'.repeat(2_000_000), 'zq.'.repeat(99_999), FRAME];
  expect(queries.flatMap(idsFor)).toEqual([]);
});

test.each(COMMON_ERRORS)('$name is found by its name, and its lessons exist', ({ name, lessonIds }) => {
  expect(idsFor(name)[0]).toBe(`error:${name}`);
  expect(lessonIds.map((id) => lessonOf(id)?.id)).toEqual(lessonIds);
});
