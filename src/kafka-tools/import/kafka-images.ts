import type { ConfigTexts } from '../../engine/configs/config-def.ts';
import { findConfig } from '../../engine/configs/config-tables.ts';
import { parseVersion, type KafkaVersion } from './kafka-version.ts';

/** How a container image turns its environment into a server's configs. */
export interface KafkaImage {
  readonly family: 'apache' | 'confluent' | 'confluent-local' | 'bitnami' | 'wurstmeister' | 'debezium' | 'other';
  /** Null if the tag does not tell. */
  readonly version: KafkaVersion | null;
}

export const KAFKA_IMAGE =
  /(?:^|\/)(?:kafka|kafka-native|cp-kafka|cp-server|cp-enterprise-kafka|confluent-local)(?:[:@]|$)/;

const FAMILIES: readonly (readonly [KafkaImage['family'], RegExp])[] = [
  ['apache', /(?:^|\/)apache\/kafka(?:-native)?$/],
  ['confluent', /(?:^|\/)cp-(?:kafka|server|enterprise-kafka)$/],
  ['confluent-local', /(?:^|\/)confluent-local$/],
  ['bitnami', /(?:^|\/)bitnami\w*\/kafka$/],
  ['wurstmeister', /(?:^|\/)wurstmeister\/kafka$/],
  ['debezium', /(?:^|\/)debezium\/kafka$/],
];

/** The configs that Bitnami's image also takes without `CFG_`, and that matter here (libkafka.sh). */
const BITNAMI_ALIASES = new Set([
  'advertised.listeners',
  'auto.create.topics.enable',
  'broker.id',
  'controller.quorum.voters',
  'default.replication.factor',
  'delete.topic.enable',
  'inter.broker.listener.name',
  'listeners',
  'listener.security.protocol.map',
  'log.dirs',
  'log.flush.interval.messages',
  'log.flush.interval.ms',
  'log.message.format.version',
  'log.retention.bytes',
  'log.retention.hours',
  'log.segment.bytes',
  'message.max.bytes',
  'node.id',
  'num.io.threads',
  'num.network.threads',
  'num.partitions',
  'num.recovery.threads.per.data.dir',
  'offsets.topic.replication.factor',
  'process.roles',
  'socket.receive.buffer.bytes',
  'socket.request.max.bytes',
  'socket.send.buffer.bytes',
  'ssl.endpoint.identification.algorithm',
  'transaction.state.log.min.isr',
  'transaction.state.log.replication.factor',
  'zookeeper.connect',
  'zookeeper.connection.timeout.ms',
]);

/** The variables of Debezium's image, which have no prefix. */
const BARE_VARIABLE = /^(?=(?:BROKER_ID|NODE_ID|ZOOKEEPER_CONNECT)$)/;

export function imageOf(reference: string): KafkaImage {
  const [, name = '', tag = ''] = /^(.*?)(?::([^/@]*))?(?:@.*)?$/.exec(reference) ?? [];
  const family = FAMILIES.find(([, pattern]) => pattern.test(name))?.[0] ?? 'other';
  if (family.startsWith('confluent')) return { family, version: versionOfPlatform(parseVersion(tag)) };
  // The last tag of wurstmeister's image is 2.13-2.8.1, which starts with the version of Scala.
  if (family === 'wurstmeister') return { family, version: parseVersion(tag.replace(/^2\.1[123]-/, '')) ?? [2, 8] };
  const hasOwnVersions = family === 'debezium' || family === 'other';
  return { family, version: parseVersion(hasOwnVersions ? (/-kafka-(.*)/.exec(tag)?.[1] ?? '') : tag) };
}

/** Returns the Kafka in a release of Confluent Platform. */
function versionOfPlatform(platform: KafkaVersion | null): KafkaVersion | null {
  if (platform === null) return null;
  const [major, minor] = platform;
  if (major >= 7) return [major - 4, minor];
  return major === 6 ? [2, 6 + minor] : [Math.max(0, major - 3), minor];
}

/** Returns the configs that an image takes from its environment, and the variables for configs that it ignores. */
export function environmentConfigs(
  environment: ConfigTexts,
  family: KafkaImage['family'],
): { readonly configs: ConfigTexts; readonly ignored: readonly string[] } {
  const isLenient = family === 'other' || family === 'debezium';
  const variables = Object.entries(environment).flatMap(([variable, value]) => {
    const [, prefix, suffix] =
      /^KAFKA_(CFG_)?(.+)/.exec(isLenient ? variable.replace(BARE_VARIABLE, 'KAFKA_') : variable) ?? [];
    const name = suffix?.toLowerCase().replaceAll('_', '.');
    if (name === undefined || name === 'create.topics') return [];
    const isTaken =
      prefix === undefined
        ? family !== 'bitnami' || BITNAMI_ALIASES.has(name)
        : family === 'bitnami' || family === 'other';
    return [{ variable, name, value, isTaken, hasPrefix: prefix !== undefined }];
  });
  // In Bitnami's image, a name without the prefix replaces the one with it.
  const taken = variables.filter(({ isTaken }) => isTaken).sort((a, b) => Number(b.hasPrefix) - Number(a.hasPrefix));
  const configs = Object.fromEntries(taken.map(({ name, value }) => [name, value]));
  const ignored = variables.filter(
    ({ isTaken, name, value }) =>
      !isTaken &&
      configs[name] !== value &&
      (findConfig('broker', name, '4.4') ?? findConfig('broker', name)) !== undefined,
  );
  return { configs, ignored: ignored.map(({ variable }) => variable) };
}
