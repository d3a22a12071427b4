import type { ConfigTexts } from '../../engine/configs/config-def.ts';
import type { LocalizedText } from '../../engine/kernel/language.ts';
import type { Server } from './compose-servers.ts';
import { containerNote } from './container-notes.ts';
import { rolesOf } from './declared-cluster.ts';
import { isBefore } from './kafka-version.ts';
import { UNSET } from './variables.ts';

const KRAFT_LISTENERS = {
  listeners: 'PLAINTEXT://:9092,CONTROLLER://:9093',
  'advertised.listeners': 'PLAINTEXT://localhost:9092',
  'listener.security.protocol.map':
    'CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT,SASL_SSL:SASL_SSL',
  'inter.broker.listener.name': 'PLAINTEXT',
  'controller.listener.names': 'CONTROLLER',
};

/** These configs are in Kafka's sample file for KRaft. */
export const KRAFT_SAMPLE = {
  'node.id': '1',
  'process.roles': 'broker,controller',
  'controller.quorum.voters': '1@localhost:9093',
  ...KRAFT_LISTENERS,
  'offsets.topic.replication.factor': '1',
  'transaction.state.log.replication.factor': '1',
  'transaction.state.log.min.isr': '1',
  'share.coordinator.state.topic.replication.factor': '1',
  'share.coordinator.state.topic.min.isr': '1',
};

/** Since release 4.1, Bitnami's image has this default for `controller.quorum.bootstrap.servers`. */
export const BITNAMI_BOOTSTRAP_SERVER = 'localhost:9093';

const CONFLUENT_LOCAL = {
  ...KRAFT_SAMPLE,
  'controller.quorum.voters': '1@localhost:29093',
  listeners: 'PLAINTEXT://localhost:29092,CONTROLLER://localhost:29093,PLAINTEXT_HOST://0.0.0.0:9092',
  'advertised.listeners': 'PLAINTEXT://localhost:29092,PLAINTEXT_HOST://localhost:9092',
  'listener.security.protocol.map': 'CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT',
};

/** What an image's entry point does about listeners. */
export interface ImageListeners {
  /** The values of the configs that the service does not state. */
  readonly defaults: ConfigTexts;
  /** The entry point exits because none of these variables is set. */
  readonly required?: readonly string[];
  /** The entry point exits because this variable is set. */
  readonly rejected?: string | undefined;
  readonly undecided?: LocalizedText;
  /** The name that stands for the container's IP address in the defaults. */
  readonly ownAddress?: string;
}

export function imageListeners(server: Server): ImageListeners {
  const { service, image, configs, base, source } = server;
  const unknown = {
    defaults: {},
    undecided: containerNote((words) => words.unknownImage(service.name, service.isBuilt ? '' : service.image)),
  };
  if (source === 'command') {
    if (base !== 'sample') return { defaults: legacyListeners(server) };
    const statesAll = 'listeners' in configs && 'advertised.listeners' in configs;
    if (!statesAll && (image.family !== 'apache' || service.isBuilt)) return unknown;
    const isKRaft =
      'process.roles' in configs || service.commands.flat().some((word) => word.includes('kafka-storage'));
    if (!isKRaft) return { defaults: { 'broker.id': '0' } };
    if ('zookeeper.connect' in configs) return { defaults: {} };
    return { defaults: { 'process.roles': 'broker,controller', ...KRAFT_LISTENERS } };
  }
  if (service.isBuilt) return unknown;
  switch (image.family) {
    case 'apache':
      return {
        defaults: base === 'sample' ? KRAFT_SAMPLE : derivedListeners(server),
        rejected: advertisingController(server),
      };
    case 'confluent':
      return confluent(server);
    case 'confluent-local':
      return { defaults: CONFLUENT_LOCAL };
    case 'bitnami':
      return source === 'file' ? { defaults: legacyListeners(server) } : bitnami(server);
    case 'wurstmeister':
      return wurstmeister(server);
    case 'debezium':
      return debezium(server);
    case 'other':
      return unknown;
  }
}

/** Apache's and Confluent's entry points bind each advertised port on every address. */
function derivedListeners({ service }: Server): ConfigTexts {
  const advertised = service.environment['KAFKA_ADVERTISED_LISTENERS'];
  return advertised === undefined ? {} : { listeners: advertised.replaceAll(/:\/\/[^:,]*:/g, '://0.0.0.0:') };
}

/** Before Kafka 3.0, a host name and a port could take the place of each list (KafkaConfig.advertisedListeners). */
function legacyListeners({ configs, image }: Server): ConfigTexts {
  if (!isBefore(image.version, [3, 0])) return {};
  const { 'host.name': host = '', port = '9092', 'advertised.host.name': name, 'advertised.port': number } = configs;
  const advertised = { 'advertised.listeners': `PLAINTEXT://${name ?? host}:${number ?? port}` };
  return { listeners: `PLAINTEXT://${host}:${port}`, ...((name ?? number) === undefined ? {} : advertised) };
}

/** Apache's and Confluent's entry points exit if a dedicated controller advertises listeners. */
function advertisingController({ service: { environment } }: Server): string | undefined {
  const isStated = (environment['KAFKA_ADVERTISED_LISTENERS'] ?? '').replaceAll(UNSET, '') !== '';
  return isStated && environment['KAFKA_PROCESS_ROLES'] === 'controller' ? 'KAFKA_ADVERTISED_LISTENERS' : undefined;
}

function confluent(server: Server): ImageListeners {
  const { configs, service } = server;
  const rejected = ['KAFKA_ADVERTISED_PORT', 'KAFKA_ADVERTISED_HOST', 'KAFKA_HOST', 'KAFKA_PORT'].find(
    (variable) => (service.environment[variable] ?? '').replaceAll(UNSET, '') !== '',
  );
  const isMissing = rolesOf(configs).includes('broker') && !('advertised.listeners' in configs);
  return {
    defaults: derivedListeners(server),
    rejected: rejected ?? advertisingController(server),
    ...(isMissing ? { required: ['KAFKA_ADVERTISED_LISTENERS'] } : {}),
  };
}

/** Bitnami changed its scripts and rebuilt its tags often, so only the defaults that all builds share count. */
function bitnami({ configs, service, image: { version, release } }: Server): ImageListeners {
  const { listeners = 'PLAINTEXT://:9092', 'advertised.listeners': advertised } = configs;
  const isKRaft = 'process.roles' in configs;
  const advertisesListeners =
    (!isKRaft && listeners === 'PLAINTEXT://:9092') || (isBefore(version, [4, 0]) && !isBefore(version, [3, 6]));
  const isBroker = rolesOf(configs).includes('broker');
  const lacks = {
    KAFKA_CFG_PROCESS_ROLES: !isKRaft && !('zookeeper.connect' in configs),
    KAFKA_CFG_LISTENERS: !('listeners' in configs) && (isKRaft || /INTERNAL|CLIENT/.test(advertised ?? '')),
    KAFKA_CFG_ADVERTISED_LISTENERS: isBroker && advertised === undefined && !advertisesListeners,
    KAFKA_CFG_INTER_BROKER_LISTENER_NAME:
      isBroker &&
      !('inter.broker.listener.name' in configs) &&
      /\bINTERNAL:/.test(listeners) &&
      !/\bPLAINTEXT:/.test(listeners),
    ALLOW_PLAINTEXT_LISTENER:
      isBefore(version, [3, 4]) &&
      /\bPLAINTEXT:/.test(listeners) &&
      !('ALLOW_PLAINTEXT_LISTENER' in service.environment),
  };
  const [variable] = Object.entries(lacks).find(([, isMissing]) => isMissing) ?? [];
  const hasBootstrapDefault = release === 'latest' || (version !== null && !isBefore(version, [4, 1]));
  const defaults = hasBootstrapDefault ? { 'controller.quorum.bootstrap.servers': BITNAMI_BOOTSTRAP_SERVER } : {};
  return variable === undefined
    ? { defaults }
    : { defaults, undecided: containerNote((words) => words.imageDefault(service.image, variable)) };
}

/** Follows the image's start-kafka.sh, which can request its published port from Docker. */
function wurstmeister(server: Server): ImageListeners {
  const { configs, service } = server;
  const { environment, mounts, networking } = service;
  if ('KAFKA_ADVERTISED_PROTOCOL_NAME' in environment)
    return { defaults: {}, undecided: containerNote((words) => words.imageDefault(service.image, 'KAFKA_LISTENERS')) };
  if ('listeners' in configs) return { defaults: legacyListeners(server) };
  if (!('advertised.host.name' in configs)) {
    if ('advertised.listeners' in configs) return { defaults: {}, required: ['KAFKA_LISTENERS'] };
    if (!('HOSTNAME_COMMAND' in environment))
      return { defaults: {}, required: ['KAFKA_LISTENERS', 'KAFKA_ADVERTISED_HOST_NAME'] };
  }
  const implied: Record<string, string> = { 'advertised.host.name': '_{HOSTNAME_COMMAND}' };
  const statesPort = 'advertised.port' in configs || 'advertised.listeners' in configs;
  if (!statesPort && mounts.some(({ target }) => target.endsWith('docker.sock'))) {
    const inside = configs['port'] ?? '9092';
    const port = networking.ports.find(({ target }) => target === null || target === Number(inside));
    if (port?.kind === 'fixed') implied['advertised.port'] = String(port.published);
    else if (port !== undefined)
      return { defaults: {}, undecided: containerNote((words) => words.undecidedPort(service.name, inside)) };
  }
  return { defaults: legacyListeners({ ...server, configs: { ...implied, ...configs } }) };
}

/** Follows the image's docker-entrypoint.sh, which binds and advertises the container's IP address by default. */
function debezium({ service: { name, image, environment }, configs }: Server): ImageListeners {
  const stated = (variable: string): string | undefined => environment[`KAFKA_${variable}`] ?? environment[variable];
  const ownAddress = `${name}.ip-address`;
  const host = stated('HOST_NAME') ?? ownAddress;
  const advertisedHost = stated('ADVERTISED_HOST_NAME') ?? environment['HOST_NAME'] ?? ownAddress;
  const own = {
    'broker.id': configs['node.id'] ?? '1',
    listeners: `PLAINTEXT://${host}:${stated('PORT') ?? 9092}`,
    'advertised.listeners': `PLAINTEXT://${advertisedHost}:${stated('ADVERTISED_PORT') ?? 9092}`,
  };
  if ('zookeeper.connect' in configs && !('CLUSTER_ID' in environment)) return { defaults: own, ownAddress };
  const missing = ['CLUSTER_ID', 'KAFKA_CONTROLLER_QUORUM_VOTERS'].find((variable) => !(variable in environment));
  if (missing !== undefined)
    return { defaults: {}, undecided: containerNote((words) => words.imageDefault(image, missing)) };
  const role = environment['NODE_ROLE'];
  const roles = role === 'broker' || role === 'controller' ? role : 'broker,controller';
  const listeners = role === 'broker' ? own.listeners : `${own.listeners},CONTROLLER://${host}:9093`;
  return { defaults: { ...KRAFT_LISTENERS, ...own, listeners, 'process.roles': roles }, ownAddress };
}
