import type { ConfigTexts } from '../../engine/configs/config-def.ts';
import { findConfig } from '../../engine/configs/config-tables.ts';
import { isBefore, parseVersion, type KafkaVersion } from './kafka-version.ts';
import { UNSET } from './variables.ts';

/** How a container image turns its environment into a server's configs. */
export interface KafkaImage {
  readonly family: 'apache' | 'confluent' | 'confluent-local' | 'bitnami' | 'wurstmeister' | 'debezium' | 'other';
  /** The version of its Kafka, or null if the tag does not show it. */
  readonly version: KafkaVersion | null;
  /** The image's own version, which for Confluent and Debezium is not Kafka's. A variable or a digest leaves it unknown. */
  readonly release: KafkaVersion | 'latest' | 'unknown';
}

/** An image that is assumed to take all `KAFKA_` and `KAFKA_CFG_` variables. */
export const UNKNOWN_IMAGE: KafkaImage = { family: 'other', version: null, release: 'unknown' };

/** These repositories get no new builds, so their tag `latest` stays at one release. */
const FROZEN_REPOSITORIES: readonly (readonly [RegExp, KafkaImage['release']])[] = [
  [/(?:^|\/)wurstmeister\/kafka$/, [2, 8]],
  [/(?:^|\/)bitnamilegacy\/kafka$/, [4, 0]],
  [/(?:^|\/)cp-enterprise-kafka$/, [7, 9]],
  [/^(?:docker\.io\/)?debezium\/kafka$/, 'unknown'],
];

/** For each image, this matches the files that it runs before Kafka. A script that is mounted elsewhere is not run. */
export const START_FILES: Readonly<Record<KafkaImage['family'], RegExp>> = {
  apache: /^\/etc\/kafka\/docker(?!\/server\.properties)|^\/__cacert_entrypoint\.sh/,
  confluent: /^\/etc\/confluent\/docker/,
  'confluent-local': /^\/etc\/confluent\/docker/,
  bitnami: /^\/docker-entrypoint-initdb\.d|^\/opt\/bitnami\/scripts|^\/(?:entrypoint|run|setup)\.sh/,
  wurstmeister: /^\/usr\/bin\/start-kafka\.sh/,
  debezium: /^\/docker-entrypoint\.sh/,
  other: /initdb\.d|^\/etc\/(?:confluent|kafka)\/docker|start-kafka|entrypoint|bitnami\/scripts/,
};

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
  // The last tag of wurstmeister's image is 2.13-2.8.1, which starts with the version of Scala.
  const stated = parseVersion(family === 'wurstmeister' ? tag.replace(/^2\.1[123]-/, '') : tag);
  const isLatest = /^(?:latest\b|$)/.test(tag) && !reference.includes('@') && !reference.includes(UNSET);
  const frozen = FROZEN_REPOSITORIES.find(([pattern]) => pattern.test(name))?.[1];
  const release = stated ?? (isLatest || family === 'wurstmeister' ? (frozen ?? 'latest') : 'unknown');
  const own = typeof release === 'string' ? null : release;
  if (family.startsWith('confluent')) return { family, release, version: versionOfPlatform(own) };
  const hasOwnVersions = family === 'debezium' || family === 'other';
  return { family, release, version: hasOwnVersions ? parseVersion(/-kafka-(.*)/.exec(tag)?.[1] ?? '') : own };
}

/** In release 4.1, the bootstrap servers took the place of the voters. The builds of 4.0 may have either. */
function isBitnamiAlias(name: string, { release, version }: KafkaImage): boolean {
  if (name === 'controller.quorum.voters') return release === 'unknown' || isBefore(version, [4, 1]);
  return name === 'controller.quorum.bootstrap.servers' ? !isBefore(version, [4, 0]) : BITNAMI_ALIASES.has(name);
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
  image: KafkaImage,
): { readonly configs: ConfigTexts; readonly ignored: readonly string[] } {
  const { family } = image;
  const isLenient = family === 'other' || family === 'debezium';
  const variables = Object.entries(environment).flatMap(([variable, value]) => {
    const [, prefix, suffix] =
      /^KAFKA_(CFG_)?(.+)/.exec(isLenient ? variable.replace(BARE_VARIABLE, 'KAFKA_') : variable) ?? [];
    // Two underscores stand for one, and three for a hyphen (KafkaDockerWrapper).
    const name = suffix?.toLowerCase().replaceAll('_', '.').replaceAll('...', '-').replaceAll('..', '_');
    if (name === undefined || name === 'create.topics') return [];
    const isTaken =
      prefix === undefined
        ? family !== 'bitnami' || isBitnamiAlias(name, image)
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
