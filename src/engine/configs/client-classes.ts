import type { Release } from '../kernel/release.ts';
import type { ConfigError } from './broker-conflicts.ts';
import { invalidValue } from './config-def.ts';

/** This module stands in for the class loader of a client that has only Kafka's own classes. */

const CONSUMER = 'org.apache.kafka.clients.consumer.';
const PRODUCER = 'org.apache.kafka.clients.producer.';
const SERIALIZATION = 'org.apache.kafka.common.serialization.';

export const ROUND_ROBIN_PARTITIONER = `${PRODUCER}RoundRobinPartitioner`;
/** This partitioner ignores keys. Kafka 4 has removed it. */
export const UNIFORM_STICKY_PARTITIONER = `${PRODUCER}UniformStickyPartitioner`;

const ASSIGNOR = `${CONSUMER}ConsumerPartitionAssignor`;
const PARTITIONER = `${PRODUCER}Partitioner`;
const SERIALIZED_TYPES = 'Boolean ByteArray ByteBuffer Bytes Double Float Integer List Long Short String UUID Void';

/** The interface that each config's classes must implement. */
const INTERFACES: Readonly<Record<string, string>> = {
  'key.serializer': `${SERIALIZATION}Serializer`,
  'value.serializer': `${SERIALIZATION}Serializer`,
  'key.deserializer': `${SERIALIZATION}Deserializer`,
  'value.deserializer': `${SERIALIZATION}Deserializer`,
  'partitioner.class': PARTITIONER,
  'partition.assignment.strategy': ASSIGNOR,
};

/** The list configs whose elements are classes. */
const CLASS_LISTS: readonly string[] = ['metric.reporters', 'interceptor.classes', 'partition.assignment.strategy'];

/** Returns the interface of one of Kafka's serializers, partitioners or assignors, or null for any other name. */
function interfaceOf(className: string, release: Release): string | null {
  const assignors = ['Range', 'RoundRobin', 'Sticky', 'CooperativeSticky'].map((name) => `${CONSUMER}${name}Assignor`);
  if (assignors.includes(className)) return ASSIGNOR;
  const removed = release === '3.9' ? [UNIFORM_STICKY_PARTITIONER, `${PRODUCER}internals.DefaultPartitioner`] : [];
  if ([ROUND_ROBIN_PARTITIONER, ...removed].includes(className)) return PARTITIONER;
  for (const role of ['Serializer', 'Deserializer'])
    if (SERIALIZED_TYPES.split(' ').some((type) => className === SERIALIZATION + type + role))
      return SERIALIZATION + role;
  return null;
}

/** Returns whether a name could be a class of the application or of another library, which only its owner can check. */
function isApplicationClass(className: string): boolean {
  return (
    /^([a-z_$][\w$]*\.)+[a-z_$][\w$]*$/i.test(className) &&
    !/^org\.apache\.kafka\.(clients|common\.serialization)\./.test(className)
  );
}

/**
 * Returns the error of a client that loads and instantiates a class for a config, or null. `Simplified:` an
 * application's class is assumed to exist, unless it is a partitioner or an assignor, which would have to run.
 */
export function validateClass(name: string, text: string, release: Release): ConfigError | null {
  const className = text.trim();
  const [wanted, found] = [INTERFACES[name], interfaceOf(className, release)];
  if (found !== null) {
    if (wanted === undefined || wanted === found) return null;
    return { name, exception: 'KafkaException', reason: `class ${className} is not an instance of ${wanted}` };
  }
  if (wanted !== PARTITIONER && wanted !== ASSIGNOR && isApplicationClass(className)) return null;
  if (!CLASS_LISTS.includes(name))
    return { name, reason: invalidValue(name, text, `Class ${text} could not be found.`) };
  const reason =
    wanted === ASSIGNOR
      ? `${className} ClassNotFoundException exception occurred`
      : `Class ${className} cannot be found`;
  return { name, exception: 'KafkaException', reason };
}

/** Returns the error for the first class in a list config that cannot be used, or null. Other lists have no classes. */
export function validateClassList(name: string, elements: readonly string[], release: Release): ConfigError | null {
  if (!CLASS_LISTS.includes(name)) return null;
  return elements.map((element) => validateClass(name, element, release)).find((error) => error !== null) ?? null;
}
