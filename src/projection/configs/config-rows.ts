import {
  brokerConfigSynonyms,
  type BrokerConfigSources,
  type ConfigSource,
} from '../../engine/configs/broker-sources.ts';
import type { ConfigTexts } from '../../engine/configs/config-def.ts';
import { findConfig, type ConfigOwner, releaseOf, configTable } from '../../engine/configs/config-tables.ts';
import {
  describeBrokerConfigs,
  describeTopicConfigs,
  type DescribedConfig,
} from '../../engine/configs/describe-configs.ts';
import { isSupportedConfig, topicConfigOf } from '../../engine/configs/supported-configs.ts';
import type { Command } from '../../engine/world/command.ts';
import type { ConfigsView, View } from '../view.ts';
import type { Release } from '../../engine/kernel/release.ts';
import { assert } from '../../engine/kernel/assert.ts';
import { IGNORED_BY_SHARE_CONSUMERS, NOT_FOR_SHARE_CONSUMERS } from '../../engine/configs/share-consumer-configs.ts';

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
  const context = { release: releaseOfCluster(configs), timing: configs.timing.broker };
  switch (subject.kind) {
    case 'topic': {
      const own = topics.find((row) => row.topic === subject.topic)?.configs ?? {};
      return describeTopicConfigs(own, clusterSources(configs)).map((config) => rowOf(config, 'topic', context));
    }
    case 'client':
      return clientRows(configs, subject.name);
    case 'cluster':
      return brokerRows(clusterSources(configs), context);
    case 'broker': {
      const sources = configs.brokers.find((row) => row.brokerId === subject.brokerId)?.sources;
      return sources === undefined ? [] : brokerRows(sources, context);
    }
  }
}

/** Returns the value in effect of one client config, which is much cheaper than listing them all. */
export function clientConfigValue({ configs }: Configured, client: string, name: string): string | null {
  return clientRows(configs, client, name)[0]?.value ?? null;
}

/** Returns the Kafka release whose config definitions apply to a cluster and its clients. */
export function releaseOfCluster({ brokers }: ConfigsView): Release {
  return releaseOf(brokers[0]?.sources.staticConfigs ?? {});
}

interface RowContext {
  readonly release: Release;
  /** The broker configs that come from the timing profile. */
  readonly timing: ConfigTexts;
}

/** Returns a broker's config rows, including throttles, which Kafka describes only after they are set. */
function brokerRows(sources: BrokerConfigSources, context: RowContext): readonly ConfigRow[] {
  const { release } = context;
  const entry = describeBrokerConfigs(sources);
  const rows = entry.map((config) => rowOf(config, 'broker', context));
  const untold = configTable('broker', release).filter(
    (def) =>
      def.update === 'dynamic-only' &&
      isSupportedConfig('broker', def.name, release) &&
      !entry.some((config) => config.name === def.name),
  );
  const throttles = untold.map((def): ConfigRow => ({
    ...definitionOf('broker', def.name, release),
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

const SOURCES: Readonly<Partial<Record<ConfigSource, ConfigRow['source']>>> = {
  DYNAMIC_TOPIC_CONFIG: 'topic',
  DYNAMIC_BROKER_CONFIG: 'broker',
  DYNAMIC_DEFAULT_BROKER_CONFIG: 'cluster',
  STATIC_BROKER_CONFIG: 'scenario',
  DEFAULT_CONFIG: 'kafka',
};

function rowOf(config: DescribedConfig, owner: 'broker' | 'topic', { release, timing }: RowContext): ConfigRow {
  const def = findConfig(owner, config.name, release);
  const provided = config.synonyms[0];
  const source = SOURCES[config.source];
  assert(source !== undefined, 'a config of a broker or topic');
  const isTiming =
    source === 'scenario' &&
    provided !== undefined &&
    provided.value !== null &&
    timing[provided.name] === provided.value;
  return {
    ...definitionOf(owner, config.name, release),
    value: config.value,
    source: isTiming ? 'timing' : source,
    from: provided === undefined || provided.name === config.name ? null : provided.name,
    changeable: !config.readOnly || def?.update === 'dynamic-only',
  };
}

function definitionOf(
  owner: ConfigOwner,
  name: string,
  release: Release,
): Pick<ConfigRow, 'name' | 'owner' | 'kafkaDefault' | 'valid' | 'type' | 'obeyed' | 'topicConfig'> {
  const def = findConfig(owner, name, release);
  return {
    name,
    owner,
    kafkaDefault: def?.defaultText ?? null,
    valid: def?.valid ?? null,
    type: def?.type ?? 'UNKNOWN',
    obeyed: isSupportedConfig(owner, name, release),
    topicConfig: owner === 'broker' ? topicConfigOf(name) : null,
  };
}

function clientRows(view: ConfigsView, name: string, only?: string): readonly ConfigRow[] {
  const { clients, timing } = view;
  const release = releaseOfCluster(view);
  const client = clients.find((one) => one.name === name);
  if (client === undefined) return [];
  const { kind, configs, isShareConsumer = false } = client;
  const names = [
    ...configTable(kind, release)
      .filter((def) => def.internal !== true)
      .map((def) => def.name),
    ...Object.keys(configs).filter((one) => findConfig(kind, one, release) === undefined),
  ];
  return names
    .filter((one) => !(isShareConsumer && NOT_FOR_SHARE_CONSUMERS.includes(one)))
    .filter((one) => only === undefined || one === only)
    .sort((a, b) => (a < b ? -1 : 1))
    .map((one): ConfigRow => {
      const definition = definitionOf(kind, one, release);
      const provided = configs[one];
      const source = provided === undefined ? 'kafka' : timing[kind][one] === provided ? 'timing' : 'scenario';
      const obeyed = definition.obeyed && !(isShareConsumer && IGNORED_BY_SHARE_CONSUMERS.includes(one));
      return {
        ...definition,
        obeyed,
        value: provided ?? definition.kafkaDefault,
        source,
        from: null,
        changeable: false,
      };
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
