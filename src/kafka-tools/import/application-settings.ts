import { findConfig } from '../../engine/configs/config-tables.ts';

type Client = 'producer' | 'consumer';

/** Matches the prefixes under which Spring Boot, Spring Cloud Stream and similar frameworks hold client configs. */
const PREFIXED =
  /^(?:(?:spring\.(?:cloud\.stream\.)?)?kafka\.(?:binder\.)?|(?=producer\.|consumer\.))(?:(producer|consumer)\.)?(properties\.|configuration\.)?(.+)/;
/** Kafka's names for the Spring properties that are named differently. */
const KAFKA_NAMES: ReadonlyMap<string, string> = new Map([
  ['auto.commit.interval', 'auto.commit.interval.ms'],
  ['fetch.max.wait', 'fetch.max.wait.ms'],
  ['fetch.min.size', 'fetch.min.bytes'],
  ['heartbeat.interval', 'heartbeat.interval.ms'],
  ['max.poll.interval', 'max.poll.interval.ms'],
  ['transaction.id.prefix', 'transactional.id'],
]);
const UNITS: Readonly<Record<string, number>> = {
  ms: 1,
  s: 1000,
  m: 60_000,
  h: 3_600_000,
  d: 86_400_000,
  b: 1,
  kb: 2 ** 10,
  mb: 2 ** 20,
  gb: 2 ** 30,
};

export interface ApplicationSetting {
  readonly owners: readonly Client[];
  readonly name: string;
  readonly value: string;
  /** A client's own setting overrides a common one, and one under `properties` overrides both. */
  readonly precedence: number;
}

/** Returns the one spelling of the names that Spring treats as equal, such as `groupId`, `group-id` and `GROUP_ID`. */
export function dottedName(name: string): string {
  return name
    .replaceAll(/(?<=[a-z])(?=[A-Z])|[-_[.]+/g, '.')
    .replaceAll(']', '')
    .toLowerCase();
}

/** Translates an application's property to a client config, or returns null if it is not about Kafka. */
export function applicationSetting(property: string, text: string): ApplicationSetting | null {
  const dotted = dottedName(property);
  // Durability depends on `acks`, so it is read under any prefix.
  const isOtherAcks = dotted.endsWith('.acks') && !dotted.startsWith('spring.kafka.');
  const [, client, nested, suffix] = PREFIXED.exec(isOtherAcks ? 'producer.acks' : dotted) ?? [];
  if (suffix === undefined || (client === undefined && property.startsWith('KAFKA_'))) return null;
  const name = KAFKA_NAMES.get(suffix) ?? suffix;
  const owners = (['producer', 'consumer'] as const).filter((owner) =>
    client === undefined ? findConfig(owner, name, '4.4') !== undefined : owner === client,
  );
  const precedence = (client === undefined ? 0 : 2) + (nested === undefined ? 0 : 1);
  return { owners: owners.length === 0 ? ['consumer'] : owners, name, value: kafkaValue(name, text), precedence };
}

/** Converts Spring's durations, data sizes and enum constants. */
function kafkaValue(name: string, text: string): string {
  if (name === 'isolation.level') return text.toLowerCase().replace('-', '_');
  const [, amount, unit = ''] = /^(?:pt)?(\d+) ?([a-z]{1,2})$/.exec(text.toLowerCase()) ?? [];
  const factor = /\.(?:ms|bytes|size|memory)$/.test(name) ? UNITS[unit] : undefined;
  return factor === undefined ? text : String(Number(amount) * factor);
}
