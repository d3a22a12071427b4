import type { Command } from '../../../engine/world/command.ts';
import { eventsOf, type Row } from './row.ts';

type Configs = Readonly<Record<string, string>>;

/** A client's configs, and the exception of its constructor or null if it starts. */
type Start = readonly [Configs, string | null];

const IN_FLIGHT = 'max.in.flight.requests.per.connection';
const TOO_MANY_IN_FLIGHT = `ConfigException: To use the idempotent producer, ${IN_FLIGHT} must be set to at most 5. Current value is 10.`;
const SHORT_DELIVERY =
  'ConfigException: delivery.timeout.ms should be equal to or larger than linger.ms + request.timeout.ms';
const NOT_IDEMPOTENT = 'ConfigException: Cannot set a transactional.id without also enabling idempotence.';
const STRATEGY = 'partition.assignment.strategy';
const RANGE = 'org.apache.kafka.clients.consumer.RangeAssignor';

const PRODUCER_STARTS: readonly Start[] = [
  [{ acks: ' 1 ', 'enable.idempotence': 'False' }, null],
  [{ acks: 'ALL' }, 'ConfigException: Invalid value ALL for configuration acks: String must be one of: all, -1, 0, 1'],
  [{ 'delivery.timeout.ms': '5000' }, SHORT_DELIVERY],
  [{ 'delivery.timeout.ms': '30004' }, SHORT_DELIVERY],
  [{ 'delivery.timeout.ms': '30005' }, null],
  [{ 'request.timeout.ms': '500000' }, null],
  [{ 'delivery.timeout.ms': '2147483647', 'request.timeout.ms': '2147483647' }, null],
  [{ [IN_FLIGHT]: '10' }, TOO_MANY_IN_FLIGHT],
  [{ [IN_FLIGHT]: '10', acks: '1' }, TOO_MANY_IN_FLIGHT],
  [{ [IN_FLIGHT]: '10', 'enable.idempotence': 'false' }, null],
  [{ retries: '0' }, null],
  [
    { retries: '0', 'enable.idempotence': 'True' },
    'ConfigException: Must set retries to non-zero when using the idempotent producer.',
  ],
  [{ 'transactional.id': 'id', acks: '1' }, NOT_IDEMPOTENT],
  [{ 'transactional.id': 'id', 'enable.idempotence': 'FALSE' }, NOT_IDEMPOTENT],
  [
    { 'transaction.two.phase.commit.enable': 'true', 'transaction.timeout.ms': '1000' },
    'ConfigException: Cannot set transaction.timeout.ms when transaction.two.phase.commit.enable is set to true. Transactions will not expire with two-phase commit enabled.',
  ],
  [
    { 'partitioner.rack.aware': 'true' },
    'ConfigException: client.rack must be provided if partitioner.rack.aware is enabled',
  ],
  [
    { 'buffer.memory.allocation.strategy': 'incremental', 'compression.type': 'gzip' },
    'ConfigException: The incremental buffer.memory.allocation.strategy does not support compression yet. compression.type must be set to none.',
  ],
  [{ 'buffer.memory.allocation.strategy': 'incremental', 'compression.type': 'gzip', 'batch.size': '100' }, null],
  [
    { 'partitioner.class': 'RoundRobinPartitioner' },
    'ConfigException: Invalid value RoundRobinPartitioner for configuration partitioner.class: Class RoundRobinPartitioner could not be found.',
  ],
  [
    { 'value.serializer': 'org.apache.kafka.common.serialization.StringDeserializer' },
    'KafkaException: class org.apache.kafka.common.serialization.StringDeserializer is not an instance of org.apache.kafka.common.serialization.Serializer',
  ],
  [{ 'bootstrap.servers': '127.0.0.1' }, 'ConfigException: Invalid url in bootstrap.servers: 127.0.0.1'],
];

const MEMBER_STARTS: readonly Start[] = [
  [{ 'enable.auto.commit': 'True', 'group.protocol': ' Consumer ', 'auto.offset.reset': ' earliest ' }, null],
  [{ [STRATEGY]: 'range' }, 'KafkaException: range ClassNotFoundException exception occurred'],
  [{ [STRATEGY]: 'RangeAssignor' }, 'KafkaException: RangeAssignor ClassNotFoundException exception occurred'],
  [{ [STRATEGY]: `${RANGE} , ${RANGE}` }, null],
  [{ [STRATEGY]: `${RANGE},` }, `ConfigException: Configuration '${STRATEGY}' values must not be empty.`],
  [
    { 'group.instance.id': 'a/b' },
    "InvalidConfigurationException: Group instance id is invalid: 'a/b' contains one or more characters other than ASCII alphanumerics, '.', '_' and '-'",
  ],
  [{ 'session.timeout.ms': '3000' }, 'IllegalArgumentException: Heartbeat must be set lower than the session timeout'],
  [
    { 'group.protocol': 'consumer', 'session.timeout.ms': '10000', [STRATEGY]: 'range' },
    `ConfigException: ${STRATEGY}, session.timeout.ms cannot be set when group.protocol=CONSUMER`,
  ],
  [
    { 'group.remote.assignor': 'range' },
    'ConfigException: group.remote.assignor cannot be set when group.protocol=CLASSIC',
  ],
  [
    { 'share.acquire.mode': 'record_limit' },
    'ConfigException: share.acquire.mode cannot be set when group.protocol=CLASSIC',
  ],
  [{ 'auto.offset.reset': 'by_duration:PT1H-5M' }, null],
];

const GROUPLESS_STARTS: readonly Start[] = [
  [{ 'session.timeout.ms': '3000' }, null],
  [
    { 'enable.auto.commit': 'true' },
    'InvalidConfigurationException: enable.auto.commit cannot be set to true when default group id (null) is used.',
  ],
  [
    { 'group.id': ' ' },
    'InvalidGroupIdException: The configured group.id should not be an empty string or whitespace.',
  ],
];

const SHARE_CONSUMER_STARTS: readonly Start[] = [
  [{ 'share.acquire.mode': 'RECORD_LIMIT', 'share.acknowledgement.mode': 'explicit' }, null],
  [{ 'auto.offset.reset': 'earliest' }, 'ConfigException: auto.offset.reset cannot be set when using a share group.'],
];

function startRows(kind: string, starts: readonly Start[], addition: (configs: Configs) => Command): readonly Row[] {
  return starts.map(([configs, expected]) => ({
    name: `config: ${kind} with ${JSON.stringify(configs)} ${expected === null ? 'starts' : 'fails to start'}`,
    topics: [],
    script: [{ atMs: 0, command: addition(configs) }],
    untilMs: 1,
    outcome: (events) =>
      eventsOf(events, 'ClientStartFailed').map(({ error, message }) => `${error}: ${message}`)[0] ?? null,
    expected,
  }));
}

/** The rows that check which configs the clients' constructors accept. */
export const CONFIG_ROWS: readonly Row[] = [
  ...startRows('a producer', PRODUCER_STARTS, (configs) => ({
    type: 'addProducer',
    name: 'client',
    config: { configs, topic: 't', recordsPerSecond: 0, keyCount: 0, valueBytes: 0 },
  })),
  ...startRows('a group member', MEMBER_STARTS, (configs) => ({
    type: 'addConsumer',
    name: 'client',
    config: { configs, topic: 't', group: 'g' },
  })),
  ...startRows('a consumer', GROUPLESS_STARTS, (configs) => ({
    type: 'addConsumer',
    name: 'client',
    config: { configs, topic: 't' },
  })),
  ...startRows('a share consumer', SHARE_CONSUMER_STARTS, (configs) => ({
    type: 'addShareConsumer',
    name: 'client',
    config: { configs, topic: 't', group: 'g' },
  })),
];
