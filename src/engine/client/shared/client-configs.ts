import type { ConfigTexts } from '../../configs/config-def.ts';
import { CONFIG_TABLES, configTable, findConfig } from '../../configs/config-tables.ts';
import type { NetworkClientConfig } from '../../network-client/contract.ts';
import type { MetadataConfig } from './metadata.ts';
import { type Features, FEATURES } from '../../protocol/features.ts';
import type { Release } from '../../kernel/release.ts';

export type Configs = ConfigTexts;

/** Kafka's defaults by config name (ProducerConfig, ConsumerConfig of 3.9). */
export const PRODUCER_DEFAULTS = defaultsOf('producer');
export const CONSUMER_DEFAULTS = defaultsOf('consumer');
/** The defaults of CommonClientConfigs, which are the same for all clients. */
const CLIENT_DEFAULTS = PRODUCER_DEFAULTS;

function defaultsOf(client: 'producer' | 'consumer'): Configs {
  return Object.fromEntries(
    CONFIG_TABLES[client].flatMap(({ name, defaultText }) => (defaultText === null ? [] : [[name, defaultText]])),
  );
}

/** Returns the client defaults of a release that Kafka 3.9 lacks or sets differently. */
export function changedDefaults(client: 'producer' | 'consumer', release: Release): Configs {
  return Object.fromEntries(
    configTable(client, release).flatMap(({ name, defaultText }) =>
      defaultText === null || defaultText === findConfig(client, name)?.defaultText ? [] : [[name, defaultText]],
    ),
  );
}

/** Returns a numeric config, falling back to Kafka's default. */
export function configNumber(configs: Configs, defaults: Configs, name: string): number {
  return Number(configs[name] ?? defaults[name]);
}

export function configText(configs: Configs, defaults: Configs, name: string): string {
  return configs[name] ?? defaults[name] ?? '';
}

/** Returns the `client.id` that a client sends. Unless it has configured one, that is the name of its machine. */
export function clientIdOf({ configs, clientId }: { readonly configs: Configs; readonly clientId: string }): string {
  const configured = configs['client.id']?.trim() ?? '';
  return configured === '' ? clientId : configured;
}

/** Builds a client's network settings from its configs. */
export function networkConfig(
  configs: Configs,
  client: { readonly owner: string; readonly clientId: string; readonly maxInFlight?: number },
  { release }: Features = FEATURES,
): NetworkClientConfig {
  const value = (name: string): number => configNumber(configs, CLIENT_DEFAULTS, name);
  const configuredClientId = clientIdOf({ configs, clientId: client.clientId });
  return {
    owner: client.owner,
    clientId: client.clientId,
    ...(configuredClientId === client.clientId ? {} : { configuredClientId }),
    requestTimeoutMs: value('request.timeout.ms'),
    reconnectBackoffMs: value('reconnect.backoff.ms'),
    // A backoff that is set without its maximum does not grow (CommonClientConfigs.postProcessReconnectBackoffConfigs).
    reconnectBackoffMaxMs: Number(
      configs['reconnect.backoff.max.ms'] ?? configs['reconnect.backoff.ms'] ?? value('reconnect.backoff.max.ms'),
    ),
    connectionSetupTimeoutMs: value('socket.connection.setup.timeout.ms'),
    maxInFlightPerConnection: client.maxInFlight ?? value('max.in.flight.requests.per.connection'),
    discoverApiVersions: true,
    release,
  };
}

/** Builds a client's metadata settings with automatic topic creation off. Producers and consumers override that. */
export function metadataConfig({
  configs,
  bootstrap,
  features = FEATURES,
  isInNetwork,
}: {
  readonly configs: Configs;
  readonly bootstrap: MetadataConfig['bootstrap'];
  readonly features?: Features;
  readonly isInNetwork?: true;
}): MetadataConfig {
  const { release, rebootstraps } = features;
  const defaults = changedDefaults('producer', release);
  const strategy = configText(configs, defaults, 'metadata.recovery.strategy').trim().toLowerCase();
  const value = (name: string): number => configNumber(configs, CLIENT_DEFAULTS, name);
  return {
    bootstrap,
    maxAgeMs: value('metadata.max.age.ms'),
    retryBackoffMs: value('retry.backoff.ms'),
    retryBackoffMaxMs: value('retry.backoff.max.ms'),
    allowAutoTopicCreation: false,
    // Outside a container network, an address cannot lead to the wrong broker.
    checksCluster:
      isInNetwork === true &&
      release !== '3.9' &&
      strategy === 'rebootstrap' &&
      configs['metadata.cluster.check.enable']?.trim().toLowerCase() !== 'false',
    ...(rebootstraps && strategy === 'rebootstrap'
      ? { rebootstrapTriggerMs: configNumber(configs, defaults, 'metadata.recovery.rebootstrap.trigger.ms') }
      : {}),
  };
}
