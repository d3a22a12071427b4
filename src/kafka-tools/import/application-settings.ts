import { configTable, findConfig } from '../../engine/configs/config-tables.ts';

export const CLIENT_ROLES = ['producer', 'consumer'] as const;
export type ClientRole = (typeof CLIENT_ROLES)[number];

/** Matches the prefixes under which Spring Boot and similar frameworks hold client configs. */
const PREFIXED = /^(?:(?:spring\.)?kafka\.|(?=producer\.|consumer\.))(?:(producer|consumer)\.)?(properties\.)?(.+)/;
/** Kafka's names by their letters, because Spring ignores dots, dashes and case. Some of its names differ further. */
const KAFKA_NAMES: ReadonlyMap<string, string> = new Map([
  ...CLIENT_ROLES.flatMap((role) => configTable(role, '4.4')).map(({ name }) => [lettersOf(name), name] as const),
  ['autocommitinterval', 'auto.commit.interval.ms'],
  ['fetchmaxwait', 'fetch.max.wait.ms'],
  ['fetchminsize', 'fetch.min.bytes'],
  ['heartbeatinterval', 'heartbeat.interval.ms'],
  ['maxpollinterval', 'max.poll.interval.ms'],
  ['transactionidprefix', 'transactional.id'],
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
  /** The role under which it is set, or null if it is common to both. */
  readonly role: ClientRole | null;
  /** The roles that have a config of this name. */
  readonly owners: readonly ClientRole[];
  readonly name: string;
  readonly value: string;
  /** A client's own setting overrides a common one, and one under `properties` overrides both. */
  readonly precedence: number;
}

/** Returns whether a property or variable belongs to Spring or Quarkus. */
export function isFrameworkSetting(name: string): boolean {
  return /^(?:%[\w,-]+\.)?(?:spring|quarkus|mp[._]messaging)[._]/i.test(name);
}

/** Returns the one spelling of the names that Spring treats as equal, such as `groupId`, `group-id` and `GROUP_ID`. */
export function dottedName(name: string): string {
  return name
    .replaceAll(/["\]]/g, '')
    .replaceAll(/(?<=[a-z])(?=[A-Z])|[-_[.]+/g, '.')
    .toLowerCase();
}

export function lettersOf(name: string): string {
  return name.toLowerCase().replaceAll(/[^a-z\d%]/g, '');
}

/** Returns Kafka's name for a client config in any of Spring's spellings, or else the name as it is. */
export function kafkaName(name: string): string {
  return KAFKA_NAMES.get(lettersOf(name)) ?? name;
}

export function ownersOfConfig(name: string): readonly ClientRole[] {
  return CLIENT_ROLES.filter((role) => findConfig(role, name, '4.4') !== undefined);
}

/** Translates an application's property to a client config, or returns null if it is not about Kafka's clients. */
export function applicationSetting(property: string, text: string): ApplicationSetting | null {
  const dotted = dottedName(property);
  const match = PREFIXED.exec(dotted);
  const [, role, nested, suffix = ''] = match ?? [];
  const name = kafkaName(suffix);
  // Durability depends on `acks`, so it is read under any prefix of the application's own.
  if (dotted.endsWith('.acks') && name !== 'acks' && !isFrameworkSetting(property))
    return { role: 'producer', owners: ['producer'], name: 'acks', value: text, precedence: -1 };
  if (match === null) return null;
  return {
    role: CLIENT_ROLES.find((one) => one === role) ?? null,
    owners: ownersOfConfig(name),
    name,
    // Spring converts only its own properties. Those under `properties` reach the client as they are.
    value: nested === undefined && dotted.startsWith('spring.') ? kafkaValue(name, text) : text,
    precedence: (role === undefined ? 0 : 2) + (nested === undefined ? 0 : 1),
  };
}

/** Converts Spring's durations, data sizes and enum constants. */
function kafkaValue(name: string, text: string): string {
  if (name === 'isolation.level') return text.toLowerCase().replace('-', '_');
  const [, amount, unit = ''] = /^(?:pt)?(\d+) ?([a-z]{1,2})$/.exec(text.toLowerCase()) ?? [];
  const factor = /\.(?:ms|bytes|size|memory)$/.test(name) ? UNITS[unit] : undefined;
  return factor === undefined ? text : String(Number(amount) * factor);
}
