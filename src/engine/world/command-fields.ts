import { field, type Field } from './fields.ts';
import type { Workload } from '../client/producer/producer-state.ts';
import { LIMITS } from '../kernel/limits.ts';

const { text, integer, number, choice, numberOr, list, table, nullable, optional, object, variant } = field;

/** The fields that several commands and the scenario format share. */
export const MACHINE = text(1, 60);
export const TOPIC = text(0, LIMITS.nameChars);
export const GROUP = text(1, LIMITS.nameChars);
export const BROKER_ID = integer(0, LIMITS.brokerId);
export const PARTITION = integer(0, 1_000_000);
/** A partition number that may be -1, so that Kafka gets to reject it. */
export const ANY_PARTITION = integer(-1, 1_000_000);
export const POSITION = numberOr(integer(0), 'earliest', 'latest');
export const TEXT = text(0, LIMITS.textChars);
export const CONFIGS = table(TEXT, LIMITS.configEntries);
/** Configs to change. Null restores the default. */
export const CONFIG_CHANGES = table(nullable(TEXT), LIMITS.configEntries);
export const REPLICAS = list(BROKER_ID, LIMITS.replicas);
export const ASSIGNMENT = table(REPLICAS, LIMITS.partitions);
export const PARTITION_COUNT = integer(-1, LIMITS.partitions);
/** Any value that fits the protocol's 16 bits. Kafka rejects one that exceeds the number of brokers. */
export const REPLICATION_FACTOR = integer(-1, 32_767);

const RATE = number(0, LIMITS.recordsPerSecond);
const KEY_COUNT = integer(0, 1_000_000);
const VALUE_BYTES = integer(0, LIMITS.valueBytes);
const WORKLOAD_OPTIONS = {
  recordCount: optional(integer(0, 1_000_000_000)),
  arrivals: optional(
    variant('an arrival pattern', {
      constant: {},
      bursty: { burstRecords: integer(1, 100_000) },
      poisson: {},
      ramp: { toRecordsPerSecond: number(0.01, LIMITS.recordsPerSecond), overMs: integer(1, LIMITS.timeMs) },
    }),
  ),
  keySkew: optional(number(0, 5)),
  maxValueBytes: optional(VALUE_BYTES),
  valueLabel: optional(text(1, 60)),
  lines: optional(list(text(0, LIMITS.valueBytes), 100_000)),
  transaction: optional(object({ recordCount: integer(1, 1_000_000), abortEvery: optional(integer(1, 1_000_000)) })),
};

export const WORKLOAD_CHANGE: Field<Partial<Workload>> = object({
  topic: optional(TOPIC),
  recordsPerSecond: optional(RATE),
  keyCount: optional(KEY_COUNT),
  valueBytes: optional(VALUE_BYTES),
  ...WORKLOAD_OPTIONS,
});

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
    moreTopics: optional(list(TOPIC, LIMITS.partitions)),
    group: optional(GROUP),
    partitions: optional(list(ANY_PARTITION, LIMITS.partitions)),
    processingMs: optional(integer(0, LIMITS.timeMs)),
    failEvery: optional(integer(1, 1_000_000)),
    commit: optional(choice('beforeProcessing', 'afterProcessing')),
    console: optional(object({ maxRecords: optional(integer(0)), startOffset: optional(integer(0)) })),
  },
  ({ group, commit }) => {
    return commit !== undefined && group === undefined ? { path: 'commit', reason: 'requires a "group"' } : null;
  },
);
