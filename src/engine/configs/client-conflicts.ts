import type { Release } from '../kernel/release.ts';
import { MAX_INT } from '../kernel/units.ts';
import type { ConfigError } from './broker-conflicts.ts';
import { validateClassList } from './client-classes.ts';
import { listElements } from './client-values.ts';
import type { ConfigTexts } from './config-def.ts';
import { findConfig } from './config-tables.ts';
import { NOT_FOR_SHARE_CONSUMERS } from './share-consumer-configs.ts';

/** A client's normalized configs. Some conflicts arise only from `explicit` ones, and `base` replaces Kafka's defaults. */
export interface StatedConfigs {
  readonly explicit: ConfigTexts;
  readonly base: ConfigTexts;
  readonly release: Release;
}

const MAX_IN_FLIGHT = 'max.in.flight.requests.per.connection';
/** The smallest `batch.size` at which the incremental allocation strategy applies. */
const CHUNK_BYTES = 16_384;

/** Returns a function that reads a config's value. It is empty for a config that the release does not have. */
function readerOf(
  library: 'producer' | 'consumer',
  { explicit, base, release }: StatedConfigs,
): (name: string) => string {
  return (name) => {
    const def = findConfig(library, name, release);
    return def === undefined ? '' : (explicit[name] ?? base[name] ?? def.defaultText ?? '');
  };
}

/** Returns the conflict between individually valid configs that ProducerConfig or KafkaProducer rejects, or null. */
export function producerConflict(stated: StatedConfigs): ConfigError | null {
  const { explicit } = stated;
  const text = readerOf('producer', stated);
  const conflict = idempotenceConflict(stated);
  if (conflict !== null) return conflict;
  if (text('transaction.two.phase.commit.enable') === 'true' && explicit['transaction.timeout.ms'] !== undefined)
    return {
      name: 'transaction.timeout.ms',
      reason:
        'Cannot set transaction.timeout.ms when transaction.two.phase.commit.enable is set to true. Transactions will not expire with two-phase commit enabled.',
    };
  const minDeliveryMs = Math.min(Number(text('linger.ms')) + Number(text('request.timeout.ms')), MAX_INT);
  if (Number(explicit['delivery.timeout.ms'] ?? Infinity) < minDeliveryMs)
    return {
      name: 'delivery.timeout.ms',
      reason: 'delivery.timeout.ms should be equal to or larger than linger.ms + request.timeout.ms',
    };
  if (text('partitioner.rack.aware') === 'true' && text('client.rack') === '')
    return {
      name: 'partitioner.rack.aware',
      reason: 'client.rack must be provided if partitioner.rack.aware is enabled',
    };
  const name = 'buffer.memory.allocation.strategy';
  const isIncremental = text(name).toLowerCase() === 'incremental' && Number(text('batch.size')) >= CHUNK_BYTES;
  if (isIncremental && text('compression.type') !== 'none')
    return {
      name,
      reason: `The incremental ${name} does not support compression yet. compression.type must be set to none.`,
    };
  return null;
}

/** Implements ProducerConfig.postProcessAndValidateIdempotenceConfigs. */
function idempotenceConflict(stated: StatedConfigs): ConfigError | null {
  const { explicit, release } = stated;
  const text = readerOf('producer', stated);
  const isEnabled = text('enable.idempotence') === 'true';
  const inFlight = Number(text(MAX_IN_FLIGHT));
  const broken = [
    Number(text('retries')) === 0 && {
      name: 'retries',
      reason: 'Must set retries to non-zero when using the idempotent producer.',
    },
    !['all', '-1'].includes(text('acks')) && {
      name: 'acks',
      reason:
        'Must set acks to all in order to use the idempotent producer. Otherwise we cannot guarantee idempotence.',
    },
    inFlight > 5 && {
      name: MAX_IN_FLIGHT,
      reason:
        release === '3.9'
          ? `Must set ${MAX_IN_FLIGHT} to at most 5 to use the idempotent producer.`
          : `To use the idempotent producer, ${MAX_IN_FLIGHT} must be set to at most 5. Current value is ${inFlight}.`,
    },
  ].filter((error) => error !== false);
  // A conflict only disables the default, but Kafka 4 rejects too many requests in flight even then.
  const rejected = broken.find(
    ({ name }) => explicit['enable.idempotence'] !== undefined || (release === '4.4' && name === MAX_IN_FLIGHT),
  );
  if (isEnabled && rejected !== undefined) return rejected;
  return explicit['transactional.id'] !== undefined && (!isEnabled || broken.length > 0)
    ? { name: 'transactional.id', reason: 'Cannot set a transactional.id without also enabling idempotence.' }
    : null;
}

/** Returns the conflict that ConsumerConfig or KafkaConsumer rejects with or without a group, or null. */
export function consumerConflict(stated: StatedConfigs): ConfigError | null {
  return (
    validateInstanceId(stated.explicit['group.instance.id']) ?? protocolConflict(stated) ?? validateAssignors(stated)
  );
}

/** Implements JoinGroupRequest.validateGroupInstanceId, which has the rules of topic names. */
function validateInstanceId(id: string | undefined): ConfigError | null {
  if (id === undefined) return null;
  const rules = [
    [id === '.' || id === '..', `'${id}' is not allowed`],
    [id.length > 249, `the length of '${id}' is longer than the max allowed length 249`],
    [/[^\w.-]/.test(id), `'${id}' contains one or more characters other than ASCII alphanumerics, '.', '_' and '-'`],
  ] as const;
  const cause = rules.find(([isBroken]) => isBroken)?.[1];
  if (cause === undefined) return null;
  const reason = `Group instance id is invalid: ${cause}`;
  return { name: 'group.instance.id', exception: 'InvalidConfigurationException', reason };
}

/** Returns the error for a config that the chosen group protocol does not use (ConsumerConfig). */
function protocolConflict({ explicit, release }: StatedConfigs): ConfigError | null {
  const protocol = (explicit['group.protocol'] ?? 'classic').toUpperCase();
  const classicOnly =
    release === '4.4' ? ['partition.assignment.strategy', 'heartbeat.interval.ms', 'session.timeout.ms'] : [];
  const shareOnly = release === '4.4' ? ['share.acknowledgement.mode', 'share.acquire.mode'] : [];
  const unused = [...(protocol === 'CONSUMER' ? classicOnly : ['group.remote.assignor']), ...shareOnly];
  const names = unused.filter((name) => (explicit[name] ?? '') !== '');
  const [name] = names;
  return name === undefined
    ? null
    : { name, reason: `${names.join(', ')} cannot be set when group.protocol=${protocol}` };
}

/** Implements ConsumerPartitionAssignor.getAssignorInstances. Kafka 4.4 has removed repeated classes before that. */
function validateAssignors({ explicit, release }: StatedConfigs): ConfigError | null {
  const name = 'partition.assignment.strategy';
  const classes = listElements(explicit[name] ?? '');
  if (explicit['group.protocol'] === 'consumer') return null;
  const unusable = validateClassList(name, classes, release);
  if (unusable !== null) return unusable;
  const repeated = classes.find((className, i) => classes.indexOf(className) < i);
  if (repeated === undefined || release === '4.4') return null;
  const assignor = repeated
    .replaceAll(/^.*\.|Assignor$/g, '')
    .replace('eS', 'e-S')
    .toLowerCase();
  const reason = `The assignor name: '${assignor}' is used in more than one assignor: ${repeated}, ${repeated}`;
  return { name, exception: 'KafkaException', reason };
}

/** Returns the conflict that stops a consumer without a `group.id` from starting, or null. */
export function grouplessConflict({ explicit }: StatedConfigs): ConfigError | null {
  const name = 'enable.auto.commit';
  const reason = `${name} cannot be set to true when default group id (null) is used.`;
  return explicit[name] === 'true' ? { name, exception: 'InvalidConfigurationException', reason } : null;
}

/** Returns the conflict that stops a consumer with a group from starting or subscribing, or null. */
export function memberConflict(stated: StatedConfigs): ConfigError | null {
  const text = readerOf('consumer', stated);
  const isClassic = text('group.protocol') === 'classic';
  if (stated.explicit['group.id'] === '' && !(isClassic && stated.release === '3.9'))
    return {
      name: 'group.id',
      exception: 'InvalidGroupIdException',
      reason: 'The configured group.id should not be an empty string or whitespace.',
    };
  if (!isClassic) return null;
  if (Number(text('heartbeat.interval.ms')) >= Number(text('session.timeout.ms')))
    return {
      name: 'heartbeat.interval.ms',
      exception: 'IllegalArgumentException',
      reason: 'Heartbeat must be set lower than the session timeout',
    };
  const heartbeatMs = Number(text('heartbeat.interval.ms'));
  if (heartbeatMs < 0)
    return {
      name: 'heartbeat.interval.ms',
      exception: 'IllegalArgumentException',
      reason: `Invalid negative timeout ${heartbeatMs}`,
    };
  const name = 'partition.assignment.strategy';
  const reason = `Must configure at least one partition assigner class name to ${name} configuration property`;
  return text(name) === '' ? { name, exception: 'IllegalStateException', reason } : null;
}

/** Returns the conflict that ShareConsumerConfig or KafkaShareConsumer rejects, or null. */
export function shareConsumerConflict({ explicit }: StatedConfigs): ConfigError | null {
  const names = NOT_FOR_SHARE_CONSUMERS.filter((name) => name in explicit);
  if (names[0] !== undefined)
    return { name: names[0], reason: `${names.join(', ')} cannot be set when using a share group.` };
  const reason = 'You must provide a valid group.id in the consumer configuration.';
  return explicit['group.id'] === '' ? { name: 'group.id', exception: 'InvalidGroupIdException', reason } : null;
}
