import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { exceptionName } from '../../engine/client/admin/exceptions.ts';
import { errorMessage as clientMessage } from '../../engine/client/shared/error-messages.ts';
import { errorMessage as brokerMessage } from '../../engine/protocol/error-messages.ts';
import { isErrorName } from '../../engine/protocol/errors.ts';
import { COMMON_ERRORS } from '../../lessons/course/common-errors.ts';
import { BUILT_IN_LESSONS } from '../../lessons/course/course.ts';
import { documentedConfigs } from '../../projection/configs/documented-configs.ts';
import { loadSearch } from './search-course.ts';

const search = await loadSearch();
const idsFor = (query: string): readonly string[] => search(query).items.map(({ id }) => id);
const FRAMES =
  '\tat org.apache.kafka.common.network.SslTransportLayer.maybeThrowSslAuthenticationException(SslTransportLayer.java:948)\n' +
  '\tat java.base/java.lang.Thread.run(Thread.java:1583)\n';

/** Real messages of each explained error: first that of Kafka itself, and then those of other clients. */
const MESSAGES: Readonly<Record<string, readonly string[]>> = {
  'SSL handshake failed': [
    'SSL handshake failed',
    'Connection to node -1 (kafka/10.0.0.5:9093) failed authentication due to: SSL handshake failed',
    'ssl://kafka:9093/bootstrap: SSL handshake failed: error:0A000086:SSL routines::certificate verify failed',
    'KafkaJSConnectionError: Connection error: self-signed certificate in certificate chain',
  ],
  'SASL_AUTHENTICATION_FAILED, UNSUPPORTED_SASL_MECHANISM': [
    'Authentication failed: Invalid username or password',
    'Authentication failed during authentication due to invalid credentials with SASL mechanism SCRAM-SHA-512',
    'Unexpected Kafka request of type METADATA during SASL handshake.',
    'Local: Authentication failure',
    'KafkaJSSASLAuthenticationError: SASL PLAIN authentication failed: SASL Authentication failed.',
  ],
  TOPIC_AUTHORIZATION_FAILED: ['Not authorized to access topics: [orders]', 'Broker: Topic authorization failed'],
  GROUP_AUTHORIZATION_FAILED: ['Not authorized to access group: billing', 'Broker: Group authorization failed'],
  INCONSISTENT_CLUSTER_ID: [
    'The clusterId in the request does not match that found on the server.',
    "The Cluster ID 4L6g3nShT doesn't match stored clusterId Some(MkU3OEVBN) in meta.properties.",
    'Invalid cluster.id in: /var/lib/kafka/data/meta.properties. Expected 4L6g3nShT, but read MkU3OEVBN',
  ],
  UnknownHostException: [
    'java.net.UnknownHostException: kafka',
    "kafka:9092/1: Failed to resolve 'kafka:9092': Name or service not known 1/1 brokers are down",
    'KafkaJSConnectionError: Connection error: getaddrinfo ENOTFOUND kafka',
    'dial tcp: lookup kafka: no such host',
  ],
  NOT_ENOUGH_REPLICAS_AFTER_APPEND: [
    'Messages are written to the log, but to fewer in-sync replicas than required.',
    'Broker: Message(s) written to insufficient number of in-sync replicas',
  ],
  NOT_ENOUGH_REPLICAS: [
    'Messages are rejected since there are fewer in-sync replicas than required.',
    'Broker: Not enough in-sync replicas',
  ],
  NOT_LEADER_OR_FOLLOWER: [
    'For requests intended only for the leader, this error indicates that the broker is not the current leader.',
    'Broker: Not leader for partition',
    'KafkaJSProtocolError: This server is not the leader for that topic-partition',
  ],
  LEADER_NOT_AVAILABLE: [
    'There is no leader for this topic-partition as we are in the middle of a leadership election.',
    'Error while fetching metadata with correlation id 3 : {orders=LEADER_NOT_AVAILABLE}',
  ],
  LISTENER_NOT_FOUND: [
    '1 partitions have leader brokers without a matching listener, including [orders-0]',
    'There is no listener on the leader broker that matches the listener on which metadata request was processed.',
    'Broker: No matching listener',
  ],
  UNKNOWN_TOPIC_OR_PARTITION: ['This server does not host this topic-partition.', 'Local: Unknown partition'],
  'Topic not present in metadata': ['Topic orders not present in metadata after 60000 ms.'],
  'Timeout expired while fetching topic metadata': ['Timeout expired while fetching topic metadata'],
  'TimeoutException: Expiring records': [
    'Expiring 3 record(s) for orders-0:120000 ms has passed since batch creation',
    'Local: Message timed out',
  ],
  REQUEST_TIMED_OUT: [
    'The request timed out.',
    'KafkaJSRequestTimeoutError: Request Produce(key: 0, version: 7) timed out',
  ],
  NETWORK_EXCEPTION: [
    'The server disconnected before a response was received.',
    'org.apache.kafka.common.errors.NetworkException: Disconnected from node 1',
    'Broker: Broker disconnected before response received',
    'KafkaJSConnectionClosedError: Closed connection',
  ],
  BufferExhaustedException: [
    'Failed to allocate 16384 bytes within the configured max blocking time 60000 ms.',
    'BufferError: Local: Queue full',
  ],
  MESSAGE_TOO_LARGE: [
    'The request included a message larger than the max message size the server will accept.',
    'Broker: Message size too large',
  ],
  'Connection could not be established': [
    'Connection to node -1 (localhost/127.0.0.1:9092) could not be established. Node may not be available.',
    'KafkaJSConnectionError: Connection error: connect ECONNREFUSED 127.0.0.1:9092',
    'KafkaJSConnectionError: Connection timeout',
    'kafka: client has run out of available brokers to talk to',
  ],
  'Bootstrap broker disconnected': [
    'Bootstrap broker localhost:9092 (id: -1 rack: null) disconnected',
    'Disconnected while requesting ApiVersion: might be caused by incorrect security.protocol configuration',
  ],
  CommitFailedException: ['Offset commit cannot be completed since the consumer is not part of an active group'],
  'Consumer poll timeout has expired': [
    'consumer poll timeout has expired.',
    'Local: Maximum application poll interval (max.poll.interval.ms) exceeded',
  ],
  REBALANCE_IN_PROGRESS: ['The group is rebalancing, so a rejoin is needed.', 'Broker: Group rebalance in progress'],
  'UNKNOWN_MEMBER_ID, ILLEGAL_GENERATION': [
    'The coordinator is not aware of this member.',
    'Specified group generation id is not valid.',
  ],
  FENCED_INSTANCE_ID: [
    'The broker rejected this static consumer since another consumer with the same group.instance.id has registered with a different member.id.',
    'Broker: Static consumer fenced by other consumer with same group.instance.id',
  ],
  OFFSET_OUT_OF_RANGE: [
    'The requested offset is not within the range of offsets maintained by the server.',
    'Broker: Offset out of range',
  ],
  NoOffsetForPartitionException: ['Undefined offset with no reset policy for partitions: [orders-0]'],
  COORDINATOR_NOT_AVAILABLE: [
    'The coordinator is not available.',
    'KafkaJSGroupCoordinatorNotFound: Failed to find group coordinator',
  ],
  NOT_COORDINATOR: ['This is not the correct coordinator.', 'Broker: Not coordinator'],
  INVALID_REPLICATION_FACTOR: [
    'Replication factor is below 1 or larger than the number of available brokers.',
    'The target replication factor of 3 cannot be reached because only 1 broker(s) are registered.',
    'KafkaJSProtocolError: Replication-factor is invalid',
  ],
  'PRODUCER_FENCED, INVALID_PRODUCER_EPOCH': [
    'There is a newer producer with the same transactionalId which fences the current one.',
    'Producer attempted to produce with an old epoch.',
  ],
  OUT_OF_ORDER_SEQUENCE_NUMBER: ['The broker received an out of order sequence number.'],
  'Unknown magic byte!': [
    'Unknown magic byte!',
    'RecordDeserializationException: Error deserializing VALUE Caused by: SerializationException: Unknown magic byte!',
  ],
  RecordDeserializationException: [
    'Error deserializing VALUE for partition orders-0 at offset 7.',
    'Local: Value deserialization error',
  ],
  KAFKA_STORAGE_ERROR: ['Disk error when trying to access log file on the disk.', 'No space left on device'],
  'Shrinking ISR': ['Shrinking ISR from 1,2,3 to 1,2.'],
  'Node disconnected': ['Node -1 disconnected.'],
};

const UNKNOWN_ERRORS: readonly string[] = [
  'java.lang.OutOfMemoryError: Java heap space',
  'java.util.ConcurrentModificationException: KafkaConsumer is not safe for multi-threaded access',
  'org.apache.kafka.common.errors.CorruptRecordException',
  'java.net.SocketTimeoutException',
  'INVALID_TXN_STATE',
  'PREFERRED_LEADER_NOT_AVAILABLE',
  'DELEGATION_TOKEN_EXPIRED',
  'Broker: Invalid timestamp',
  "KafkaJSProtocolError: The group member's supported protocols are incompatible with those of existing members",
];

/** The ways in which people paste a message. */
const paste = (message: string): fc.Arbitrary<string> =>
  fc
    .tuple(
      fc.constantFrom(
        '',
        '[2026-03-02 09:15:01,123] WARN [Producer clientId=checkout] ',
        'kafka-1  | 2026-03-02T09:15:01.123Z ERROR 1 --- [main] ',
        'java.util.concurrent.ExecutionException: ',
        '%3|1772442901.123|FAIL|rdkafka#producer-1| [thrd:main]: ',
        '{"level":"ERROR","timestamp":"2026-03-02T09:15:01.123Z","logger":"kafkajs","message":"',
        `java.lang.RuntimeException\n${FRAMES.repeat(20)}Caused by: `,
      ),
      fc.constantFrom('', `\n${FRAMES}`, ' (org.apache.kafka.clients.NetworkClient)', ' 오류가 나요'),
      fc.constantFrom('\n', '\r\n', ' '),
    )
    .map(([before, after, lineBreak]) => `${before}${message}${after}`.replaceAll('\n', lineBreak));

test.each(COMMON_ERRORS)('each real message of $name finds it first, however it is pasted', async ({ name }) => {
  const messages = MESSAGES[name] ?? [];
  expect(messages.map((message) => idsFor(message)[0])).toEqual(messages.map(() => `error:${name}`));
  await fc.assert(
    fc.property(fc.constantFrom(...messages).chain(paste), (query) => {
      expect(idsFor(query)[0]).toBe(`error:${name}`);
      expect(search(query).isUnknownError).toBe(false);
    }),
    { numRuns: 25 },
  );
});

test('each explained error code is found by itself, its exception and the messages that the simulation prints', () => {
  const missed = COMMON_ERRORS.flatMap(({ name }) =>
    name
      .split(', ')
      .filter(isErrorName)
      .flatMap((code) => [code, exceptionName(code), clientMessage(code), brokerMessage(code)])
      // Many other timeouts have the same exception as REQUEST_TIMED_OUT.
      .filter((query) => query !== 'TimeoutException' && idsFor(query)[0] !== `error:${name}`),
  );
  expect(missed).toEqual([]);
});

test('an exception or code that is not explained is unknown and finds nothing, however it is pasted', async () => {
  await fc.assert(
    fc.property(fc.constantFrom(...UNKNOWN_ERRORS).chain(paste), (query) => {
      expect(search(query)).toEqual({ items: [], isUnknownError: true });
    }),
  );
});

test.each([
  'Failed to construct kafka consumer',
  'Magic v1 does not support record headers',
  'Invalid receive (size = 369295616 larger than 104857600)',
  'The group is not empty.',
  'The timestamp of the message is out of acceptable range.',
  'CorruptRecordException이 나요',
  '[2026-03-02 09:15:01,123] INFO Kafka version: 4.4.0 (org.apache.kafka.common.utils.AppInfoParser)',
  FRAMES,
])('"%s" is an unknown error', (query) => {
  expect(search(query)).toEqual({ items: [], isUnknownError: true });
});

test('an unknown error still finds the config that it names', () => {
  const query = 'ConfigException: Invalid value -5 for configuration linger.ms: Value must be at least 0';
  expect([search(query).isUnknownError, idsFor(query)]).toEqual([true, ['config:producer:linger.ms']]);
});

test('a log line finds the lesson that names its phrase', () => {
  const line = '[2026-03-02 09:15:01,123] INFO Fencing broker 2 because its session has timed out.';
  expect([search(line).isUnknownError, idsFor(line)]).toEqual([false, ['lesson:heartbeats-and-fencing']]);
});

test.each([
  'error handling',
  'Producer error handling',
  'consumer lag is not going down',
  'Consumer cannot keep up',
  'message not found after restart',
  'Why has my broker failed?',
  'Kafka is slow.',
  'SASL_SSL',
  'KAFKA_CLUSTER_ID',
  'Kafka 컨슈머 에러가 납니다.',
])('"%s" is an ordinary search with results', (query) => {
  expect(search(query).isUnknownError).toBe(false);
  expect(idsFor(query)).not.toEqual([]);
});

test('no lesson’s title or question is taken for an unknown error', () => {
  const texts = BUILT_IN_LESSONS.flatMap(({ title, question }) => [title.en, title.ko, question.en, question.ko]);
  expect(texts.filter((text) => search(text).isUnknownError)).toEqual([]);
});

test('no config’s name is taken for an error', () => {
  const names = new Set(documentedConfigs().map(({ name }) => name));
  expect([...names].filter((name) => search(name).items[0]?.kind !== 'config')).toEqual([]);
});

test.each([
  ['COORDINATOR_NOT_AVAILABLE', 'config:broker:offsets.topic.replication.factor'],
  ['LEADER_NOT_AVAILABLE', 'lesson:kafka-in-docker'],
])('%s leads to its common cause, %s', (query, id) => {
  expect(idsFor(query)).toContain(id);
});
