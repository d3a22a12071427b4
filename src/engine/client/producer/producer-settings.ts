import { CODEC_NAMES } from '../../kernel/codecs.ts';
import type { Compression } from '../../protocol/record-batch.ts';
import { configNumber, configText, PRODUCER_DEFAULTS, type Configs } from '../shared/client-configs.ts';

/** The resolved producer configs. */
export interface ProducerSettings {
  readonly acks: -1 | 0 | 1;
  readonly batchSizeBytes: number;
  readonly lingerMs: number;
  readonly bufferBytes: number;
  readonly maxBlockMs: number;
  readonly maxRequestBytes: number;
  readonly requestTimeoutMs: number;
  readonly deliveryTimeoutMs: number;
  readonly retries: number;
  readonly retryBackoffMs: number;
  readonly retryBackoffMaxMs: number;
  readonly maxInFlight: number;
  readonly compression: Compression;
  readonly idempotence: boolean;
  readonly transactionalId: string | null;
  readonly transactionTimeoutMs: number;
  readonly partitioner: PartitionerSettings;
}

export interface PartitionerSettings {
  readonly isRoundRobin: boolean;
  readonly ignoresKeys: boolean;
  readonly isAdaptive: boolean;
  readonly availabilityTimeoutMs: number;
}

/** The only non-deprecated partitioner class that Kafka ships besides the built-in one. */
const ROUND_ROBIN_PARTITIONER = 'org.apache.kafka.clients.producer.RoundRobinPartitioner';

export function settingsOf(configs: Configs): ProducerSettings {
  const value = (name: string): number => configNumber(configs, PRODUCER_DEFAULTS, name);
  const text = (name: string): string => configText(configs, PRODUCER_DEFAULTS, name).trim();
  const [lingerMs, requestTimeoutMs] = [value('linger.ms'), value('request.timeout.ms')];
  return {
    acks: acksOf(configs),
    batchSizeBytes: value('batch.size'),
    lingerMs,
    bufferBytes: value('buffer.memory'),
    maxBlockMs: value('max.block.ms'),
    maxRequestBytes: value('max.request.size'),
    requestTimeoutMs,
    // A default that is too low is raised (KafkaProducer.configureDeliveryTimeout).
    deliveryTimeoutMs: Math.max(value('delivery.timeout.ms'), lingerMs + requestTimeoutMs),
    retries: value('retries'),
    retryBackoffMs: value('retry.backoff.ms'),
    retryBackoffMaxMs: value('retry.backoff.max.ms'),
    maxInFlight: value('max.in.flight.requests.per.connection'),
    compression: compressionOf(configs),
    idempotence: isIdempotent(configs),
    transactionalId: configs['transactional.id'] ?? null,
    transactionTimeoutMs: value('transaction.timeout.ms'),
    partitioner: {
      isRoundRobin: text('partitioner.class') === ROUND_ROBIN_PARTITIONER,
      ignoresKeys: text('partitioner.ignore.keys').toLowerCase() === 'true',
      isAdaptive: text('partitioner.adaptive.partitioning.enable').toLowerCase() === 'true',
      availabilityTimeoutMs: value('partitioner.availability.timeout.ms'),
    },
  };
}

function acksOf(configs: Configs): -1 | 0 | 1 {
  const acks = configText(configs, PRODUCER_DEFAULTS, 'acks').trim();
  return acks === '0' ? 0 : acks === '1' ? 1 : -1;
}

/** Returns `compression.type` with that codec's level (KIP-390). Both were validated at startup. */
function compressionOf(configs: Configs): Compression {
  const name = configText(configs, PRODUCER_DEFAULTS, 'compression.type');
  const codec = CODEC_NAMES.find((known) => known === name) ?? 'none';
  const level = configs[`compression.${codec}.level`];
  return { codec, level: level === undefined ? null : Number(level) };
}

/** The requirements of idempotence, with Kafka's error messages. */
const IDEMPOTENCE_REQUIREMENTS: readonly {
  readonly name: string;
  readonly holds: (configs: Configs) => boolean;
  readonly reason: string;
}[] = [
  {
    name: 'retries',
    holds: (configs) => configNumber(configs, PRODUCER_DEFAULTS, 'retries') !== 0,
    reason: 'Must set retries to non-zero when using the idempotent producer.',
  },
  {
    name: 'acks',
    holds: (configs) => acksOf(configs) === -1,
    reason: 'Must set acks to all in order to use the idempotent producer. Otherwise we cannot guarantee idempotence.',
  },
  {
    name: 'max.in.flight.requests.per.connection',
    holds: (configs) => configNumber(configs, PRODUCER_DEFAULTS, 'max.in.flight.requests.per.connection') <= 5,
    reason: 'Must set max.in.flight.requests.per.connection to at most 5 to use the idempotent producer.',
  },
];

/**
 * Returns whether idempotence is enabled. It is on by default, and a conflicting config disables it unless it was set
 * explicitly, which is an error (ProducerConfig.postProcessAndValidateIdempotenceConfigs).
 */
function isIdempotent(configs: Configs): boolean {
  const isEnabled = configText(configs, PRODUCER_DEFAULTS, 'enable.idempotence').trim().toLowerCase() === 'true';
  return isEnabled && IDEMPOTENCE_REQUIREMENTS.every((need) => need.holds(configs));
}

/**
 * Returns the conflict between individually valid producer configs, or null. Only the first argument counts as
 * explicitly set, and `base` supplies the rest.
 */
export function producerConflict(
  explicit: Configs,
  base: Configs,
): { readonly name: string; readonly reason: string } | null {
  const configs = { ...base, ...explicit };
  const broken = IDEMPOTENCE_REQUIREMENTS.find((need) => !need.holds(configs));
  if (broken !== undefined && explicit['enable.idempotence']?.trim().toLowerCase() === 'true')
    return { name: broken.name, reason: broken.reason };
  if (explicit['transactional.id'] !== undefined && !isIdempotent(configs))
    return { name: 'transactional.id', reason: 'Cannot set a transactional.id without also enabling idempotence.' };
  const value = (name: string): number => configNumber(configs, PRODUCER_DEFAULTS, name);
  if (
    explicit['delivery.timeout.ms'] !== undefined &&
    value('delivery.timeout.ms') < value('linger.ms') + value('request.timeout.ms')
  )
    return {
      name: 'delivery.timeout.ms',
      reason: 'delivery.timeout.ms should be equal to or larger than linger.ms + request.timeout.ms',
    };
  const partitioner = explicit['partitioner.class']?.trim() ?? '';
  if (partitioner === '' || partitioner === ROUND_ROBIN_PARTITIONER) return null;
  return {
    name: 'partitioner.class',
    reason: `Invalid value ${partitioner} for configuration partitioner.class: Class ${partitioner} could not be found.`,
  };
}
