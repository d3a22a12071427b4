import {
  brokerConfigSynonyms,
  type BrokerConfigSources,
  type ConfigSource,
} from '../../engine/configs/broker-sources.ts';
import type { ConfigDef, ConfigTexts } from '../../engine/configs/config-def.ts';
import { CONFIG_TABLES, findConfig, type ConfigOwner } from '../../engine/configs/config-tables.ts';
import {
  describeBrokerConfigs,
  describeTopicConfigs,
  type DescribedConfig,
} from '../../engine/configs/describe-configs.ts';
import { isSupportedConfig, topicConfigOf } from '../../engine/configs/supported-configs.ts';
import type { Command } from '../../engine/world/command.ts';
import type { ConfigsView, View } from '../view.ts';

/** The entity whose configs are shown. `cluster` means the defaults for all brokers. */
export type ConfigSubject =
  | { readonly kind: 'cluster' }
  | { readonly kind: 'broker'; readonly brokerId: number }
  | { readonly kind: 'topic'; readonly topic: string }
  | { readonly kind: 'client'; readonly name: string };

/** One config of a subject, prepared for display. */
export interface ConfigRow {
  readonly name: string;
  readonly owner: ConfigOwner;
  /** The effective value, or null if it is unset. */
  readonly value: string | null;
  readonly kafkaDefault: string | null;
  /** Where the value comes from, in order of precedence. `kafka` is Kafka's built-in default. */
  readonly source: 'topic' | 'broker' | 'cluster' | 'scenario' | 'timing' | 'kafka';
  /** The broker config that supplies the value, or that applies while this one is unset, if its name differs. */
  readonly from: string | null;
  /** The valid values as in Kafka's documentation, or null if any value of the type is valid. */
  readonly valid: string | null;
  readonly type: string;
  /** Whether it can be changed while the cluster is running. */
  readonly changeable: boolean;
  /** Whether the simulation implements it. */
  readonly obeyed: boolean;
  /** The topic config for which this broker config is the default. */
  readonly topicConfig: string | null;
}

type Configured = Pick<View, 'configs' | 'topics'>;

/** Returns all entities that have configs, in display order. */
export function configSubjects({ configs, topics }: Configured): readonly ConfigSubject[] {
  return [
    ...(configs.brokers.length === 0 ? [] : [{ kind: 'cluster' } as const]),
    ...configs.brokers.map(({ brokerId }) => ({ kind: 'broker', brokerId }) as const),
    ...topics.map(({ topic }) => ({ kind: 'topic', topic }) as const),
    ...configs.clients.map(({ name }) => ({ kind: 'client', name }) as const),
  ];
}

/** Returns all configs of a subject, sorted by name. */
export function configRows(view: Configured, subject: ConfigSubject): readonly ConfigRow[] {
  const { configs, topics } = view;
  switch (subject.kind) {
    case 'topic': {
      const own = topics.find((row) => row.topic === subject.topic)?.configs ?? {};
      return describeTopicConfigs(own, clusterSources(configs)).map((config) =>
        rowOf(config, 'topic', configs.timing.broker),
      );
    }
    case 'client':
      return clientRows(configs, subject.name);
    case 'cluster':
      return brokerRows(clusterSources(configs), configs.timing.broker);
    case 'broker': {
      const sources = configs.brokers.find((row) => row.brokerId === subject.brokerId)?.sources;
      return sources === undefined ? [] : brokerRows(sources, configs.timing.broker);
    }
  }
}

/** Returns a broker's config rows, including throttles, which Kafka describes only after they are set. */
function brokerRows(sources: BrokerConfigSources, timing: ConfigTexts): readonly ConfigRow[] {
  const entry = describeBrokerConfigs(sources);
  const rows = entry.map((config) => rowOf(config, 'broker', timing));
  const untold = CONFIG_TABLES.broker.filter(
    (def) =>
      def.update === 'dynamic-only' &&
      isSupportedConfig('broker', def.name) &&
      !entry.some((config) => config.name === def.name),
  );
  const throttles = untold.map((def): ConfigRow => ({
    ...definitionOf('broker', def.name, def),
    value: def.defaultText,
    source: 'kafka',
    from: null,
    changeable: true,
  }));
  return [
    ...rows.map((row) => (row.value === null ? { ...row, from: effectiveSynonym(row, rows) } : row)),
    ...throttles,
  ];
}

/** Returns the synonym that applies to an unset config, such as `log.retention.hours` for `log.retention.ms`. */
function effectiveSynonym({ name }: ConfigRow, rows: readonly ConfigRow[]): string | null {
  return (
    brokerConfigSynonyms(name).find((synonym) => rows.some((row) => row.name === synonym && row.value !== null)) ?? null
  );
}

/** Returns the config sources of a broker that has no per-broker values. */
export function clusterSources({ brokers }: ConfigsView): BrokerConfigSources {
  const sources = brokers[0]?.sources ?? { staticConfigs: {}, dynamicDefaultConfigs: {}, dynamicBrokerConfigs: {} };
  return { ...sources, staticConfigs: withoutIdentity(sources.staticConfigs), dynamicBrokerConfigs: {} };
}

/** The configs that identify an individual broker. */
const IDENTITY = ['broker.id', 'node.id', 'broker.rack', 'listeners'];

function withoutIdentity(texts: ConfigTexts): ConfigTexts {
  return Object.fromEntries(Object.entries(texts).filter(([name]) => !IDENTITY.includes(name)));
}

const SOURCES: Readonly<Record<ConfigSource, ConfigRow['source']>> = {
  DYNAMIC_TOPIC_CONFIG: 'topic',
  DYNAMIC_BROKER_CONFIG: 'broker',
  DYNAMIC_DEFAULT_BROKER_CONFIG: 'cluster',
  STATIC_BROKER_CONFIG: 'scenario',
  DEFAULT_CONFIG: 'kafka',
};

function rowOf(config: DescribedConfig, owner: 'broker' | 'topic', timing: ConfigTexts): ConfigRow {
  const def = findConfig(owner, config.name);
  const provided = config.synonyms[0];
  const source = SOURCES[config.source];
  const isTiming =
    source === 'scenario' &&
    provided !== undefined &&
    provided.value !== null &&
    timing[provided.name] === provided.value;
  return {
    ...definitionOf(owner, config.name, def),
    value: config.value,
    source: isTiming ? 'timing' : source,
    from: provided === undefined || provided.name === config.name ? null : provided.name,
    changeable: !config.readOnly || def?.update === 'dynamic-only',
  };
}

function definitionOf(
  owner: ConfigOwner,
  name: string,
  def: ConfigDef | undefined,
): Pick<ConfigRow, 'name' | 'owner' | 'kafkaDefault' | 'valid' | 'type' | 'obeyed' | 'topicConfig'> {
  return {
    name,
    owner,
    kafkaDefault: def?.defaultText ?? null,
    valid: def?.valid ?? null,
    type: def?.type ?? 'UNKNOWN',
    obeyed: isSupportedConfig(owner, name),
    topicConfig: owner === 'broker' ? topicConfigOf(name) : null,
  };
}

function clientRows({ clients, timing }: ConfigsView, name: string): readonly ConfigRow[] {
  const client = clients.find((one) => one.name === name);
  if (client === undefined) return [];
  const { kind, configs } = client;
  const names = [
    ...CONFIG_TABLES[kind].filter((def) => def.internal !== true).map((def) => def.name),
    ...Object.keys(configs).filter((one) => findConfig(kind, one) === undefined),
  ];
  return names
    .sort((a, b) => (a < b ? -1 : 1))
    .map((one): ConfigRow => {
      const definition = definitionOf(kind, one, findConfig(kind, one));
      const provided = configs[one];
      const source = provided === undefined ? 'kafka' : timing[kind][one] === provided ? 'timing' : 'scenario';
      return { ...definition, value: provided ?? definition.kafkaDefault, source, from: null, changeable: false };
    });
}

/** Returns the command that sets a config, or removes it if `value` is null. Client configs cannot be altered. */
export function alterConfigCommand(subject: ConfigSubject, name: string, value: string | null): Command {
  const entity =
    subject.kind === 'topic'
      ? { topic: subject.topic }
      : { broker: subject.kind === 'broker' ? subject.brokerId : ('default' as const) };
  return { type: 'alterConfig', ...entity, ...(value === null ? { remove: [name] } : { set: { [name]: value } }) };
}

/** Returns whether the effective value is set on the subject itself, and so can be removed there. */
export function isSetHere(row: ConfigRow, subject: ConfigSubject): boolean {
  return row.source === subject.kind && row.from === null;
}

/** Returns the allowed values of a boolean or enum config, or null for free text. */
export function choicesOf({ type, valid, value }: ConfigRow): readonly string[] | null {
  if (type === 'BOOLEAN') return ['true', 'false'];
  const words = type === 'STRING' ? /^\[([\w-]+(?:, [\w-]+)*)\]$/.exec(valid ?? '')?.[1]?.split(', ') : undefined;
  return words === undefined || (value !== null && !words.includes(value)) ? null : words;
}
