import type { ConfigTexts } from '../../engine/configs/config-def.ts';
import { LABELS } from '../export/labels.ts';
import { servicesOf, splitSetting, type ComposeContext, type Service } from './compose-services.ts';
import { NOTES } from './config-notes.ts';
import { itemsOf, nodeIdOf, rackField, type DeclaredCluster } from './declared-cluster.ts';
import { DescriptionError } from './described-cluster.ts';
import { INTERNAL_TOPIC_CONFIGS } from './imported-configs.ts';
import { optionConfigs, optionValues, readServiceCommands } from './read-service-commands.ts';
import { configOfVariable, readSettings, validateNodeSetting } from './read-settings.ts';
import { MAX_NODES, parseCount, parseTopicName } from './read-topics.ts';
import { textAt, type YamlDocument } from './read-yaml.ts';
import { UNSET } from './variables.ts';

const KAFKA_IMAGE = /(?:^|\/)(?:kafka|kafka-native|cp-kafka|cp-server|cp-enterprise-kafka|confluent-local)(?:[:@]|$)/;
/** These images edit Kafka's sample server.properties, while the others write a new file. */
const SAMPLE_BASED_IMAGE = /bitnami|wurstmeister|debezium/;
const START_SCRIPT = /kafka-server-start|start-kafka|docker\/run|\/run\.sh/;
/** The variables of Debezium's image, which have no prefix. */
const BARE_VARIABLE = /^(?=(?:BROKER_ID|NODE_ID|ZOOKEEPER_CONNECT)$)/;

/** Reads the nodes, topics and clients of Compose files. Later files override earlier ones. */
export function readCompose(
  documents: readonly YamlDocument[],
  context: ComposeContext,
  declared: DeclaredCluster,
): void {
  const services = servicesOf(documents, context);
  declared.isExport = documents.some(({ value }) => textAt(value, 'name') === 'highwater');
  const servers = services.filter(isServer);
  const quorum = new Set(servers.map(quorumOf).find(({ length }) => length > 0));
  const own = servers.filter((one) => quorumOf(one).length === 0 || quorumOf(one).some((host) => quorum.has(host)));
  if (own.length < servers.length)
    declared.notes.push(NOTES.otherCluster(servers.filter((one) => !own.includes(one)).map(({ name }) => name)));
  const unstated = INTERNAL_TOPIC_CONFIGS.filter((config) => !own.some((one) => config in configsOf(one)));
  const ignored: string[] = [];
  for (const service of services) {
    const { name, line, environment, labels } = service;
    const spring = Object.entries(environment).flatMap(([key, value]) =>
      /^spring.kafka/i.test(key) ? [{ name: key, value, line }] : [],
    );
    const isClient = [
      readServiceCommands(service, declared),
      readSettings(spring, { ...context, file: '' }, declared),
    ].includes(true);
    if (own.includes(service)) readServer(service, unstated, declared);
    else if (isZooKeeper(service) && (own.length === servers.length || quorum.has(name)))
      declared.zookeepers.push({ ...rackField(labels[LABELS.zone]), names: service.names });
    else if (!isClient && !servers.includes(service)) ignored.push(name);
  }
  if (ignored.length > 0) declared.notes.push(NOTES.services(ignored));
}

function readServer(service: Service, unstated: readonly string[], declared: DeclaredCluster): void {
  const { name, line, image, environment, commands, replicas, missing } = service;
  const stated = configsOf(service);
  for (const [config, value] of Object.entries(stated))
    validateNodeSetting({ name: config, value, line }, ` of service ${name}`);
  const id = replicas === 1 ? nodeIdOf(stated) : null;
  if (declared.nodes.length + replicas > MAX_NODES)
    throw new DescriptionError(line, `at most ${MAX_NODES} nodes can be read`);
  if (id !== null && declared.nodes.some((node) => node.isListed && node.id === id))
    throw new DescriptionError(line, `service ${name} has node id ${id}, which another node has too`);
  const implied = SAMPLE_BASED_IMAGE.test(image) && stated['process.roles'] !== 'controller' ? unstated : [];
  declared.notes.push(...missing, ...(implied.length === 0 ? [] : [NOTES.imageDefaults(implied)]));
  const configs = { ...Object.fromEntries(implied.map((config) => [config, '1'])), ...stated };
  for (let i = 0; i < replicas; i++) declared.nodes.push({ id, isListed: true, configs, names: service.names });
  const [voters = ''] = [
    ...optionValues(commands.flat(), 'initial-controllers'),
    environment['KAFKA_INITIAL_CONTROLLERS'],
  ];
  if (/^\d+@/.test(voters)) declared.voters = [...voters.matchAll(/(\d{1,10})@/g)].map(([, voter]) => Number(voter));
  const created = environment['KAFKA_CREATE_TOPICS'] ?? '';
  if (created.includes(UNSET)) declared.notes.push(NOTES.unset('KAFKA_CREATE_TOPICS'));
  for (const entry of created.split(/[,;\s]+/).filter((one) => one !== '' && !one.includes(UNSET))) {
    const [topic = '', partitions, factor, policy = ''] = entry.split(':');
    declared.topics.push({
      topic: parseTopicName(topic, line),
      partitionCount: parseCount(partitions, 'a partition count in KAFKA_CREATE_TOPICS', line),
      replicationFactor: parseCount(factor, 'a replication factor in KAFKA_CREATE_TOPICS', line),
      configs: policy === '' ? {} : { 'cleanup.policy': policy },
    });
  }
}

/** Returns the properties that a service sets through its environment, a here-document and `--override`. */
function configsOf({ environment, commands, labels }: Service): ConfigTexts {
  const fromEnvironment = Object.entries(environment).flatMap(([variable, value]) => {
    const name = configOfVariable(variable.replace(BARE_VARIABLE, 'KAFKA_'));
    return name === undefined || name === 'create.topics' ? [] : [[name, value] as const];
  });
  const written = commands
    .filter(([program]) => program === 'cat')
    .flat()
    .filter((word) => /^[a-z.]+=/.test(word))
    .map(splitSetting);
  const overrides = Object.entries(optionConfigs(commands.flat(), 'override'));
  return {
    'broker.rack': labels[LABELS.zone] ?? '',
    ...Object.fromEntries([...fromEnvironment, ...written, ...overrides]),
  };
}

/** Returns whether a service is a broker or a controller. Kafka's images also run one-off tools, with dummy settings. */
function isServer(service: Service): boolean {
  const [configs, words] = [configsOf(service), service.commands.flat()];
  if (isZooKeeper(service)) return false;
  if (words.some((word) => word.includes('kafka-server-start'))) return true;
  const starts = words.length === 0 || words.some((word) => START_SCRIPT.test(word));
  if (KAFKA_IMAGE.test(service.image) && starts) return true;
  if (!starts && words.some((word) => word.includes('kafka-topics'))) return false;
  const listens = ['listeners', 'advertised.listeners', 'advertised.host.name'].some((name) => name in configs);
  return 'process.roles' in configs || ('zookeeper.connect' in configs && (listens || nodeIdOf(configs) !== null));
}

function isZooKeeper({ image, environment, commands }: Service): boolean {
  return (
    /zookeeper(?:[:@]|$)/.test(image) ||
    'ZOO_MY_ID' in environment ||
    'ZOOKEEPER_SERVER_ID' in environment ||
    commands.flat().some((word) => word.includes('zookeeper-server-start'))
  );
}

/** Returns the hosts of a server's control plane, with ZooKeeper's chroot. Servers that share one are in one cluster. */
function quorumOf(service: Service): readonly string[] {
  const configs = configsOf(service);
  const [hosts, chroot = ''] = (
    configs['zookeeper.connect'] ??
    configs['controller.quorum.voters'] ??
    configs['controller.quorum.bootstrap.servers'] ??
    ''
  ).split('/');
  return itemsOf(hosts).map(
    (host) => host.replaceAll(/^\d+@|:\d+$/g, '').replace(/^(?:localhost|127\.0\.0\.1)$/, () => service.name) + chroot,
  );
}
