import type { ConfigTexts } from '../../engine/configs/config-def.ts';
import { LABELS } from '../export/labels.ts';
import { splitSetting, type Service } from './compose-services.ts';
import { NOTES } from './config-notes.ts';
import { itemsOf, nodeIdOf } from './declared-cluster.ts';
import { propertiesOf, type GivenFiles } from './given-files.ts';
import type { ImportNote } from './import-notes.ts';
import { environmentConfigs, imageOf, KAFKA_IMAGE, type KafkaImage } from './kafka-images.ts';
import { optionConfigs } from './read-service-commands.ts';

export const START_SCRIPT = /kafka-server-start|start-kafka|docker\/run|\/run\.sh/;
const SERVER_FILE = /\/[\w.-]*(?:server|kafka|broker|controller)[\w.-]*\.properties$/;
const CONFIG_FOLDER = /^(?:\/mnt\/shared|(?:\/opt)?(?:\/bitnami)?\/kafka)\/config(?:\/kraft)?\/?$/;
/** Matches the programs with which a start command edits its properties in ways that cannot be followed. */
const EDITOR = /(?:^|\/)(?:sed|awk|envsubst|tee|configure|source|printenv)$/;

/** A service that runs a broker or a controller. */
export interface Server {
  readonly service: Service;
  readonly image: KafkaImage;
  readonly configs: ConfigTexts;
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
  /** The notes on servers that are missing, or whose configs were not read. */
  readonly unread: readonly ImportNote[];
}

/** Returns whether a service is a broker or a controller. Kafka's images also run one-off tools, with dummy settings. */
export function isServer(service: Service): boolean {
  const [{ configs }, words] = [environmentConfigs(identifyingEnvironment(service), 'other'), service.commands.flat()];
  if (isZooKeeper(service)) return false;
  if (words.some((word) => word.includes('kafka-server-start'))) return true;
  const starts = words.length === 0 || words.some((word) => START_SCRIPT.test(word));
  if (KAFKA_IMAGE.test(service.image) && starts) return true;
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
  const mounted = mount === undefined ? undefined : files.find(mount);
  // Confluent's entry point writes its own file, and Bitnami's takes either a file or the environment.
  const readsFile = mount !== undefined && (startsItself || !family.startsWith('confluent'));
  const readsEnvironment = !startsItself && !(readsFile && family === 'bitnami');
  const fromEnvironment = environmentConfigs(environment, family);
  const written = commands
    .filter(([program]) => program === 'cat')
    .flat()
    .filter((word) => /^[a-z.]+=/.test(word))
    .map(splitSetting);
  const configs: ConfigTexts = {
    'broker.rack': labels[LABELS.zone] ?? '',
    ...(readsFile && mounted !== undefined ? propertiesOf(mounted) : {}),
    ...(readsEnvironment ? fromEnvironment.configs : {}),
    ...Object.fromEntries(written),
    ...optionConfigs(words, 'override'),
  };
  const unused = Object.keys(environment).filter((variable) =>
    Object.keys(environmentConfigs({ [variable]: '' }, 'other').configs).some(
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
    ...(readsFile && mounted === undefined ? [NOTES.missingFile(file, mount)] : []),
    ...(isEdited || (isOpaque && !readsFile) ? [NOTES.unknownServer(file, name)] : []),
    ...(family === 'other' && !startsItself ? [NOTES.unknownImage(service.image)] : []),
    ...(ignored.length === 0 ? [] : [NOTES.ignoredVariables(service.image, ignored)]),
  ];
  const source = startsItself ? 'command' : readsEnvironment ? 'environment' : 'file';
  return { service, image, configs, base: baseOf(), source, notes };
}

/** Apache's image keeps its sample file only if no variable sets a config, known or not (KafkaDockerWrapper). */
function isConfigVariable(variable: string): boolean {
  return variable.startsWith('KAFKA_') && !/_OPTS$|LOG4J|^KAFKA_(?:VERSION|JMX_HOSTNAME)$/.test(variable);
}

function mountedProperties({ mounts, commands }: Service): string | undefined {
  const words = commands.flat();
  const started = words.slice(words.findIndex((word) => word.includes('kafka-server-start')) >>> 0);
  const own = started.find((word) => word.endsWith('.properties'));
  for (const { source, target } of mounts) {
    if (own !== undefined && `${own}/`.startsWith(target.replace(/\/?$/, '/')))
      return source + own.slice(target.replace(/\/$/, '').length);
    if (SERVER_FILE.test(target) && !/log4j|client|jaas/.test(target)) return source;
    if (CONFIG_FOLDER.test(target) && /[./]/.test(source)) return `${source}/server.properties`;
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
