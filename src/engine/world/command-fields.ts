import { field, type Field } from './fields.ts';
import type { Workload } from '../client/producer/producer-state.ts';
import { LIMITS } from '../kernel/limits.ts';
import type { ProcessorSpec } from '../client/processor/processor-state.ts';
import type { ShareConsumerSpec } from '../client/share-consumer/share-consumer-state.ts';

const { described, text, integer, number, choice, numberOr, list, table, nullable, optional, object, variant } = field;

/** The fields that several commands and the scenario format share. */
export const MACHINE = text(1, 60);
export const CLIENT = described(MACHINE, 'The name of the client.');
export const NEW_CLIENT = described(MACHINE, 'The name of the new client and its machine.');
export const TOPIC = described(text(0, LIMITS.nameChars), 'The name of the topic.');
export const GROUP = described(text(1, LIMITS.nameChars), 'The id of the consumer group.');
export const BROKER_ID = described(integer(0, LIMITS.brokerId), 'The id of the broker.');
export const PARTITION = described(integer(0, 1_000_000), 'The number of the partition.');
/** A partition number that may be -1, so that Kafka gets to reject it. */
export const ANY_PARTITION = described(integer(-1, 1_000_000), 'The number of the partition.');
export const POSITION = described(
  numberOr(integer(0), 'earliest', 'latest'),
  'An offset, or the start or end of the log.',
);
export const TEXT = text(0, LIMITS.textChars);
export const CONFIGS = described(table(TEXT, LIMITS.configEntries), "Kafka's configs by name.");
/** Configs to change. Null restores the default. */
export const CONFIG_CHANGES = described(
  table(nullable(TEXT), LIMITS.configEntries),
  'The configs to change. Null restores the default.',
);
export const VALIDATE_ONLY = described(optional(field.boolean()), 'Checks the change without making it.');
export const REPLICAS = described(list(BROKER_ID, LIMITS.replicas), 'The ids of the brokers that hold the partition.');
export const ASSIGNMENT = described(
  table(REPLICAS, LIMITS.partitions),
  'The broker ids for each partition number, with the preferred leader first.',
);
export const PARTITION_COUNT = described(
  integer(-1, LIMITS.partitions),
  "The number of partitions. -1 means the broker's default.",
);
/** Any value that fits the protocol's 16 bits. Kafka rejects one that exceeds the number of brokers. */
export const REPLICATION_FACTOR = described(
  integer(-1, 32_767),
  "The number of replicas of each partition. -1 means the broker's default.",
);

const RATE = described(
  number(0, LIMITS.recordsPerSecond),
  'The mean rate of records. With 0, only commands send records.',
);
const KEY_COUNT = described(integer(0, 1_000_000), 'The number of different keys. With 0, records have no key.');
const VALUE_BYTES = described(integer(0, LIMITS.valueBytes), 'The size of each value.');
const WORKLOAD_OPTIONS = {
  recordCount: described(
    optional(integer(0, 1_000_000_000)),
    'The number of records to send. By default there is no limit.',
  ),
  arrivals: described(
    optional(
      variant('an arrival pattern', {
        constant: {},
        bursty: {
          burstRecords: described(integer(1, 100_000), 'For `bursty`, the number of records that are sent at once.'),
        },
        poisson: {},
        ramp: {
          toRecordsPerSecond: described(number(0.01, LIMITS.recordsPerSecond), 'For `ramp`, the final rate.'),
          overMs: described(integer(1, LIMITS.timeMs), 'For `ramp`, the time until the final rate is reached.'),
        },
      }),
    ),
    'How records are spread over time: evenly (the default), in bursts, at random or at a changing rate.',
  ),
  keys: described(
    optional(list(text(1, 60), 1000)),
    'The names that replace `key-0`, `key-1` and so on. `keyCount` still decides how many keys are used.',
  ),
  keySkew: described(
    optional(number(0, 5)),
    'The Zipf exponent of the keys. With 0, the default, all are equally frequent. With 1, the second is half as frequent as the first.',
  ),
  maxValueBytes: described(optional(VALUE_BYTES), 'Makes the sizes of values random, from `valueBytes` up to this.'),
  reportsLatency: described(optional(field.boolean()), 'Adds the latency of each record to `RecordsAcknowledged`.'),
  repeatable: described(
    optional(field.boolean()),
    'Removes noise from a short measurement. The producer connects to the leaders before its first record, and chooses partitions for records without a key by weighted round-robin instead of at random. It still favours short queues.',
  ),
  valueLabel: described(optional(text(1, 60)), 'The label for readable values, such as `order #1042`.'),
  randomPadding: described(
    optional(field.boolean()),
    'Pads values such as `v-17` with random capital letters, which compress far less than the default, the repeated alphabet. It has no effect with `valueLabel`.',
  ),
  jsonPadding: described(
    optional(field.boolean()),
    'Pads values with JSON text, of which lz4 leaves about a half and gzip about a third. It replaces any other padding, also that of `valueLabel`.',
  ),
  lines: described(
    optional(list(text(0, LIMITS.valueBytes), 100_000)),
    'The values to send once each, in place of generated ones.',
  ),
  transaction: described(
    optional(
      object({
        recordCount: described(integer(1, 1_000_000), 'The number of records in each transaction.'),
        abortEvery: described(
          optional(integer(1, 1_000_000)),
          'Aborts every nth transaction. By default none is aborted.',
        ),
      }),
    ),
    'Makes a producer with a `transactional.id` begin and end transactions by itself.',
  ),
};

export const WORKLOAD_CHANGE: Field<Partial<Workload>> = object(
  {
    topic: optional(TOPIC),
    recordsPerSecond: described(
      optional(number(0, LIMITS.boundedRecordsPerSecond)),
      `${RATE.meaning} A rate above ${LIMITS.recordsPerSecond} needs a \`recordCount\` of at most ${LIMITS.boundedRecords}.`,
    ),
    keyCount: optional(KEY_COUNT),
    valueBytes: described(
      optional(integer(0, LIMITS.boundedBytes)),
      `${VALUE_BYTES.meaning} A size above ${LIMITS.valueBytes} needs a \`recordCount\` that keeps the total within the limit.`,
    ),
    ...WORKLOAD_OPTIONS,
  },
  ({ recordsPerSecond = 0, valueBytes = 0, recordCount = Infinity }) => {
    if (recordsPerSecond > LIMITS.recordsPerSecond && recordCount > LIMITS.boundedRecords)
      return {
        path: 'recordsPerSecond',
        reason: `may exceed ${LIMITS.recordsPerSecond} only with a "recordCount" of at most ${LIMITS.boundedRecords}`,
      };
    return valueBytes > LIMITS.valueBytes && recordCount * valueBytes > LIMITS.boundedBytes
      ? {
          path: 'valueBytes',
          reason: `may exceed ${LIMITS.valueBytes} only with a "recordCount" that keeps the total within ${LIMITS.boundedBytes} bytes`,
        }
      : null;
  },
);

/** A producer's Kafka configs and workload. */
export interface ProducerSpec extends Workload {
  readonly configs: Readonly<Record<string, string>>;
}

/** A consumer's Kafka configs and application behaviour. */
export interface ConsumerSpec {
  /** The Kafka configs. `group.id` comes from `group`. */
  readonly configs: Readonly<Record<string, string>>;
  readonly topic: string;
  /** The topics to read in addition to `topic`. */
  readonly moreTopics?: readonly string[];
  /** The group to join. Without one, the consumer assigns partitions itself and commits nothing. */
  readonly group?: string;
  /**
   * The partitions to read with assign(). With a `group`, the consumer commits under that id without joining it. Without
   * either, it reads all partitions of its topics.
   */
  readonly partitions?: readonly number[];
  /** The processing time per record. The default is zero. */
  readonly processingMs?: number;
  /** On average one in this many records fails at random and is read again. By default none fails. */
  readonly failEvery?: number;
  /** A record with this value always fails, so it blocks its partition. Trailing spaces are ignored. */
  readonly poisonValue?: string;
  /** Makes the application commit before or after processing each poll. By default `enable.auto.commit` applies. */
  readonly commit?: 'beforeProcessing' | 'afterProcessing';
  /** Makes it a console consumer. It stops after `maxRecords`, and reads its `partitions` from `startOffset`. */
  readonly console?: { readonly maxRecords?: number; readonly startOffset?: number };
}

export const PRODUCER_SPEC: Field<ProducerSpec> = object({
  configs: CONFIGS,
  topic: TOPIC,
  recordsPerSecond: RATE,
  keyCount: KEY_COUNT,
  valueBytes: VALUE_BYTES,
  ...WORKLOAD_OPTIONS,
});

export const CONSUMER_SPEC: Field<ConsumerSpec> = object(
  {
    configs: CONFIGS,
    topic: TOPIC,
    moreTopics: described(optional(list(TOPIC, LIMITS.partitions)), 'Further topics to read.'),
    group: described(optional(GROUP), 'The group to join. Without one, the consumer commits no offsets.'),
    partitions: described(
      optional(list(ANY_PARTITION, LIMITS.partitions)),
      'The partitions to read with `assign()`, without joining the group.',
    ),
    processingMs: described(
      optional(integer(0, LIMITS.timeMs)),
      'The processing time for each record. The default is 0.',
    ),
    failEvery: described(
      optional(integer(1, 1_000_000)),
      'On average, one in this many records fails and is read again.',
    ),
    poisonValue: described(
      optional(text(1, 200)),
      'A record with this value always fails and is read again a second later. It blocks its partition, while the others go on.',
    ),
    commit: described(
      optional(choice('beforeProcessing', 'afterProcessing')),
      'When the application commits the records of a poll. By default `enable.auto.commit` applies.',
    ),
    console: described(
      optional(
        object({
          maxRecords: described(optional(integer(0)), 'The number of records after which it stops.'),
          startOffset: described(optional(integer(0)), 'The offset from which it reads its `partitions`.'),
        }),
      ),
      'Makes it a console consumer.',
    ),
  },
  ({ group, commit }) => {
    return commit !== undefined && group === undefined ? { path: 'commit', reason: 'requires a "group"' } : null;
  },
);

export const PROCESSOR_SPEC: Field<ProcessorSpec> = object(
  {
    topic: described(TOPIC, 'The topic to read.'),
    outputTopic: described(
      text(1, LIMITS.nameChars),
      'The topic to write. Each output record has the key of its input.',
    ),
    group: GROUP,
    processingMs: described(
      optional(integer(0, LIMITS.timeMs)),
      'The processing time for each record. The default is 500 with `classroom` timing, and otherwise 5.',
    ),
    commitDelayMs: described(
      optional(integer(0, LIMITS.timeMs)),
      'The time from the last acknowledged write of a batch to its commit. The default is 2,000 with `classroom` timing, and otherwise 20.',
    ),
    valueLabel: described(
      optional(text(1, 60)),
      'With `invoice`, the input `order #1042` becomes `invoice #1042`. By default values are unchanged.',
    ),
    consumerConfigs: described(
      optional(CONFIGS),
      "The consumer's configs. It never commits automatically, and defaults to `auto.offset.reset=earliest` and `max.poll.records=20`.",
    ),
    producerConfigs: described(
      optional(CONFIGS),
      "The producer's configs. With a `transactional.id`, it uses transactions, and the consumer defaults to `read_committed`.",
    ),
  },
  ({ topic, outputTopic }) =>
    topic === outputTopic ? { path: 'outputTopic', reason: 'must differ from "topic"' } : null,
);

export const SHARE_CONSUMER_SPEC: Field<ShareConsumerSpec> = object({
  configs: CONFIGS,
  topic: TOPIC,
  group: described(GROUP, 'The id of the share group.'),
  processingMs: described(
    optional(integer(0, LIMITS.timeMs)),
    'The processing time for each record. The default is 0.',
  ),
  failEvery: described(optional(integer(1, 1_000_000)), 'On average, one in this many deliveries fails.'),
  poisonValue: described(optional(text(1, 200)), 'A record with this value always fails.'),
  onFailure: described(
    optional(choice('release', 'reject')),
    'How a failed record is acknowledged. The default is `release`.',
  ),
  renewLocks: described(optional(field.boolean()), 'Renews the lock of a record when half its time is over.'),
  console: described(
    optional(
      object({
        maxRecords: described(optional(integer(0)), 'The number of records after which it stops.'),
        acknowledge: described(
          optional(choice('accept', 'release', 'reject')),
          'How it acknowledges every record. The default is `accept`.',
        ),
      }),
    ),
    'Makes it a console consumer.',
  ),
});
