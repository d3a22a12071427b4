import { CLIENT_METRICS_CONFIGS } from './client-metrics-configs.ts';
import type { ConfigType } from './config-def.ts';
import { configTable } from './config-tables.ts';
import { GROUP_CONFIGS } from './group-configs.ts';

/** What Kafka prints in place of a password. */
export const HIDDEN = '[hidden]';

/** The types of all configs by name. No name is a password for one owner or release and something else for another. */
const TYPES: ReadonlyMap<string, ConfigType> = new Map(
  [
    ...(['broker', 'topic', 'producer', 'consumer'] as const).flatMap((owner) => [
      ...configTable(owner, '3.9'),
      ...configTable(owner, '4.4'),
    ]),
    ...GROUP_CONFIGS,
    ...CLIENT_METRICS_CONFIGS,
  ].map(({ name, type }) => [name, type]),
);

/** A listener's prefix, which a SASL mechanism may follow (DynamicBrokerConfig.brokerConfigSynonyms). */
const LISTENER_PREFIX = /^listener\.name\.[^.]*\.([^.]+\.(?=sasl\.))?/;
/** The fields in which scenarios, commands and Kafka's requests hold configs. */
const CONFIG_FIELD = /^(configs|\w+Configs|set|append|subtract)$/;

/** Returns whether a config is a password or is unknown, in which case it might be one (KafkaConfig.loggableValue). */
export function isSecretConfig(name: string): boolean {
  return (typeOf(name) ?? 'PASSWORD') === 'PASSWORD';
}

/**
 * Returns a scenario, command or request with the values of its secret configs hidden, or the same object if it has none.
 * No such value has an effect in the engine.
 */
export function withoutSecrets<T>(data: T): T {
  return mapEntries(data, (field, inner) => [
    field,
    CONFIG_FIELD.test(field) ? hideConfigs(inner) : withoutSecrets(inner),
  ]);
}

/** Hides the secrets in a table of configs, or in a request's list of names and values. */
function hideConfigs(configs: unknown): unknown {
  return mapEntries(configs, (key, item) => {
    if (typeof item === 'string') return [shownName(key), shownValue(key, item)];
    if (!isNamedValue(item)) return [shownName(key), withoutSecrets(item)];
    const [name, value] = [shownName(item.name), item.value === null ? null : shownValue(item.name, item.value)];
    return [key, name === item.name && value === item.value ? item : { ...item, name, value }];
  });
}

/** Cuts off a value that a wrong separator has left in the name, as in `ssl.key.password:sesame`. */
function shownName(name: string): string {
  return name.replace(/(?<=\S[\s:=]).+/s, HIDDEN);
}

/** Hides a secret value. It also cuts off a password that a wrong separator has left in another config's value. */
function shownValue(name: string, value: string): string {
  if (value !== '' && isSecretConfig(name)) return HIDDEN;
  for (const { 0: word, index } of value.matchAll(/[\w.-]+=?/g))
    if (word.endsWith('=') && typeOf(word.slice(0, -1)) === 'PASSWORD') return value.slice(0, index) + word + HIDDEN;
  return value;
}

function typeOf(name: string): ConfigType | undefined {
  return TYPES.get(name.replace(LISTENER_PREFIX, ''));
}

function isNamedValue(item: unknown): item is { readonly name: string; readonly value: string | null } {
  return typeof item === 'object' && item !== null && 'name' in item && 'value' in item;
}

/** Maps the entries of an object or array. Returns the same value if no entry changes. */
function mapEntries<T>(data: T, change: (key: string, value: unknown) => readonly [string, unknown]): T {
  if (typeof data !== 'object' || data === null || ArrayBuffer.isView(data)) return data;
  const before: [string, unknown][] = Object.entries(data);
  const after = before.map(([key, value]) => change(key, value));
  if (before.every(([key, value], i) => key === after[i]?.[0] && Object.is(value, after[i][1]))) return data;
  return (Array.isArray(data) ? after.map(([, value]) => value) : Object.fromEntries(after)) as T;
}
