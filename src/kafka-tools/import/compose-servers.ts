import type { ConfigTexts } from '../../engine/configs/config-def.ts';
import { LABELS } from '../export/labels.ts';
import { CONFIG_FOLDER, splitSetting, type Service } from './compose-services.ts';
import { NOTES } from './config-notes.ts';
import { itemsOf, nodeIdOf } from './declared-cluster.ts';
import { propertiesOf, type GivenFiles } from './given-files.ts';
import type { ImportNote } from './import-notes.ts';
import { environmentConfigs, imageOf, KAFKA_IMAGE, UNKNOWN_IMAGE, type KafkaImage } from './kafka-images.ts';
import { isBefore } from './kafka-version.ts';
import { optionConfigs } from './read-service-commands.ts';
import { decoratedNames } from './read-settings.ts';
import type { Mount } from './script-files.ts';
import type { UsedZooKeepers } from './used-zookeepers.ts';

export const START_SCRIPT = /kafka-server-start|start-kafka|docker\/run|\/run\.sh/;
const SERVER_FILE = /\/[\w.-]*(?:server|kafka|broker|controller)[\w.-]*\.properties$/;
const APACHE_MOUNTED_FILE = '/mnt/shared/config/server.properties';
/** Matches the programs with which a start command edits its properties in ways that cannot be followed. */
const EDITOR = /(?:^|\/)(?:sed|awk|envsubst|tee|configure|source|printenv)$/;

/** A service that runs a broker or a controller. */
export interface Server {
  readonly service: Service;
  readonly image: KafkaImage;
  readonly configs: ConfigTexts;
  /** The configs that have a comment or quotes in its mounted file, which `configs` lack. */
  readonly decoratedConfigs: readonly string[];
  /**
   * What its configs are added to: nothing, Kafka's sample server.properties, or defaults that are not known. Only in
   * the first case is a config that the service lacks known to be missing.
   */
  readonly base: 'nothing' | 'sample' | 'unknown';
  /** Where a change to its configs has to be made. */
  readonly source: 'environment' | 'file' | 'command';
  readonly notes: readonly ImportNote[];
}

/** The services of Compose files, and the servers of the cluster among them. */
export interface ComposeCluster {
  readonly services: readonly Service[];
  readonly servers: readonly Server[];
  readonly zooKeepers: UsedZooKeepers;
  /** The notes on servers that are missing, or whose configs were not read. */
  readonly unread: readonly ImportNote[];
}

/** Returns whether a service is a broker or a controller. Kafka's images also run one-off tools, with dummy settings. */
export function isServer(service: Service): boolean {
  const [{ configs }, words] = [
    environmentConfigs(identifyingEnvironment(service), UNKNOWN_IMAGE),
    service.commands.flat(),
  ];
  if (isZooKeeper(service)) return false;
  if (words.some((word) => word.includes('kafka-server-start'))) return true;
  const starts = words.length === 0 || words.some((word) => START_SCRIPT.test(word));
  if (
    starts &&
    (KAFKA_IMAGE.test(service.image) || (service.mountsServerFile && mountedProperties(service) !== undefined))
  )
    return true;
  if (!starts && words.some((word) => /kafka-topics|topic.*\.sh$/.test(word))) return false;
  const listens = ['listeners', 'advertised.listeners', 'advertised.host.name'].some((name) => name in configs);
  return 'process.roles' in configs || ('zookeeper.connect' in configs && (listens || nodeIdOf(configs) !== null));
}

/** Returns the variables that show what a service runs. Applications and databases often share the servers' env file. */
function identifyingEnvironment({ name, image, mayRunKafka, environment, statedVariables }: Service): ConfigTexts {
  if (KAFKA_IMAGE.test(image) || mayRunKafka || /^(?:kafka|broker|controller|zookeeper)[-_]?\d*$/.test(name))
    return environment;
  return Object.fromEntries(Object.entries(environment).filter(([variable]) => statedVariables.includes(variable)));
}

export function isZooKeeper(service: Service): boolean {
  const [{ image, commands }, environment] = [service, identifyingEnvironment(service)];
  return (
    /zookeeper(?:[:@]|$)/.test(image) ||
    'ZOO_MY_ID' in environment ||
    'ZOOKEEPER_SERVER_ID' in environment ||
    commands.flat().some((word) => word.includes('zookeeper-server-start'))
  );
}

/** Returns a server's configs as its image builds them, from a mounted file, its environment and its command. */
export function serverOf(service: Service, files: GivenFiles): Server {
  const { name, environment, commands, labels, line } = service;
  const [image, file, words] = [imageOf(service.image), files.pathAt(line), commands.flat()];
  const { family } = image;
  const startsItself = words.some((word) => word.includes('kafka-server-start'));
  const mount = mountedProperties(service);
  const mounted = mount === undefined ? undefined : files.find(mount.source);
  const readsFile = mount !== undefined && (startsItself || entryPointReads(mount, service, image));
  // Bitnami's entry point takes either a file or the environment.
  const readsEnvironment = !startsItself && !(readsFile && family === 'bitnami');
  const fromEnvironment = environmentConfigs(environment, image);
  const written = commands
    .filter(([program]) => program === 'cat')
    .flat()
    .filter((word) => /^[a-z.]+=/.test(word))
    .map(splitSetting);
  const overrides: ConfigTexts = {
    ...(readsEnvironment ? fromEnvironment.configs : {}),
    ...Object.fromEntries(written),
    ...optionConfigs(words, 'override'),
  };
  const read = readsFile ? mounted : undefined;
  const configs: ConfigTexts = {
    'broker.rack': labels[LABELS.zone] ?? '',
    ...(read === undefined ? {} : propertiesOf(read)),
    ...overrides,
  };
  const decoratedConfigs = decoratedNames(read?.settings ?? []).filter((config) => !(config in overrides));
  const unused = Object.keys(environment).filter((variable) =>
    Object.keys(environmentConfigs({ [variable]: '' }, UNKNOWN_IMAGE).configs).some(
      (config) => /replica|min\.isr/.test(config) && !(config in configs),
    ),
  );
  const ignored = readsEnvironment ? fromEnvironment.ignored : unused;
  const isEdited = commands.some(
    ([program = '', ...args]) =>
      (EDITOR.test(program) && (startsItself || args.some((word) => word.includes('.properties')))) ||
      (/^(?:echo|printf)$/.test(program) && args.some((word) => /^[a-z]+(?:\.[a-z]+)+=/.test(word))),
  );
  // An unknown image may start from Kafka's sample file, whose offsets topic has one replica.
  const isOpaque =
    family === 'other' &&
    !startsItself &&
    !(
      ('process.roles' in configs || 'zookeeper.connect' in configs) &&
      ('offsets.topic.replication.factor' in configs || configs['process.roles'] === 'controller')
    );
  const baseOf = (): Server['base'] => {
    if (readsFile || written.length > 0) return mounted === undefined && readsFile ? 'unknown' : 'nothing';
    if (startsItself) return 'sample';
    if (family === 'apache') return Object.keys(environment).some(isConfigVariable) ? 'nothing' : 'sample';
    return family === 'confluent' ? 'nothing' : family === 'other' ? 'unknown' : 'sample';
  };
  const notes = [
    ...(readsFile && mounted === undefined ? [NOTES.missingFile(file, mount.source)] : []),
    ...(mount === undefined || readsFile ? [] : [unusedFileNote(mount, service, image)]),
    ...(isEdited || (isOpaque && !readsFile) ? [NOTES.unknownServer(file, name)] : []),
    ...(family === 'other' && !startsItself
      ? [NOTES.unknownImage(service.image, readsFile ? 'file' : 'variables')]
      : []),
    ...(ignored.length === 0 ? [] : [NOTES.ignoredVariables(service.image, ignored)]),
  ];
  const source = startsItself ? 'command' : readsEnvironment ? 'environment' : 'file';
  return { service, image, configs, decoratedConfigs, base: baseOf(), source, notes };
}

/** Returns whether a server gets its mode from nowhere else. Since 3.5, Bitnami's image removes that of the sample file. */
export function mustStateMode({ base, source, image: { family, version, release } }: Server): boolean {
  const isNewBitnami = family === 'bitnami' && release !== 'unknown' && !isBefore(version, [3, 5]);
  return base === 'nothing' || (isNewBitnami && source === 'environment');
}

/** Apache's image keeps its sample file only if no variable sets a config, known or not (KafkaDockerWrapper). */
function isConfigVariable(variable: string): boolean {
  return variable.startsWith('KAFKA_') && !/_OPTS$|LOG4J|^KAFKA_(?:VERSION|JMX_HOSTNAME)$/.test(variable);
}

/** Confluent's entry point writes its own file. Apache's reads one from two places (KafkaDockerWrapper). */
function entryPointReads({ target }: Mount, { environment }: Service, { family }: KafkaImage): boolean {
  if (family !== 'apache') return !family.startsWith('confluent');
  const isDefault =
    target === '/etc/kafka/docker/server.properties' && !Object.keys(environment).some(isConfigVariable);
  return isDefault || target === APACHE_MOUNTED_FILE;
}

/** Apache's entry point writes to its final file, which fails or destroys a file that is mounted there. */
function unusedFileNote({ target }: Mount, service: Service, { family }: KafkaImage): ImportNote {
  return family === 'apache' && target === '/opt/kafka/config/server.properties'
    ? NOTES.overwrittenFile(service.image, { target, instead: APACHE_MOUNTED_FILE })
    : NOTES.ignoredFile(service.image, target);
}

/** Returns the mount of a service's server.properties, with the paths of that file even if its folder is mounted. */
function mountedProperties({ mounts, commands }: Service): Mount | undefined {
  const words = commands.flat();
  const started = words.slice(words.findIndex((word) => word.includes('kafka-server-start')) >>> 0);
  const own = started.find((word) => word.endsWith('.properties'));
  for (const { source, target } of mounts) {
    if (own !== undefined && `${own}/`.startsWith(target.replace(/\/?$/, '/')))
      return { source: source + own.slice(target.replace(/\/$/, '').length), target: own };
    if (SERVER_FILE.test(target) && !/log4j|client|jaas/.test(target)) return { source, target };
    if (CONFIG_FOLDER.test(target) && /[./]/.test(source))
      return { source: `${source}/server.properties`, target: target.replace(/\/?$/, '/server.properties') };
  }
  return undefined;
}

/** Returns the hosts of a server's control plane, with ZooKeeper's chroot. Servers that share one are in one cluster. */
export function quorumOf({ configs, service }: Server): readonly string[] {
  const [hosts, chroot = ''] = (
    configs['zookeeper.connect'] ??
    configs['controller.quorum.voters'] ??
    configs['controller.quorum.bootstrap.servers'] ??
    ''
  ).split('/');
  // In a container of its own, localhost is that container. On a shared network, its port tells servers apart.
  return itemsOf(hosts).map((address) => {
    const [host = '', port = ''] = address.replace(/^\d+@/, '').split(':');
    const local = service.sharesNetwork ? `localhost:${port}` : service.name;
    return (/^(?:localhost|127\.0\.0\.1)$/.test(host) ? local : host) + chroot;
  });
}
