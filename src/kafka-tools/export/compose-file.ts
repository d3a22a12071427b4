import { Document, Scalar } from 'yaml';
import { configsCommand, consumerCommand, producerCommand, topicCommand, type ToolCommand } from './tool-commands.ts';
import { comment, escapeDollars, shellQuote, toArgument, yamlText } from './quoting.ts';
import type { RealCluster } from './real-cluster.ts';
import { brokerHost, zooKeeperHost } from '../../engine/metadata/hosts.ts';

const KAFKA_IMAGE = 'apache/kafka:3.9.1';
const ZOOKEEPER_IMAGE = 'zookeeper:3.8.4';
const BIN = '/opt/kafka/bin';
const DATA = '/var/lib/kafka/data';
/** A broker's port on the host is this number plus its id. */
const FIRST_HOST_PORT = 29_000;
/** Configs that are specific to one broker or determined by the container setup, so they are not copied. */
const RESERVED_CONFIGS = new Set([
  'broker.id',
  'broker.rack',
  'zookeeper.connect',
  'listeners',
  'advertised.listeners',
  'listener.security.protocol.map',
  'inter.broker.listener.name',
  'security.inter.broker.protocol',
  'control.plane.listener.name',
  'metadata.log.dir',
  'log.dirs',
  'log.dir',
]);

/**
 * Exports the cluster as a Docker Compose file. It has the same ZooKeeper ensemble and the same broker ids, racks and
 * configs. One service applies the dynamic configs and creates the topics with the same replicas, and each client
 * becomes a service that runs one of Kafka's command-line tools.
 */
export function composeFile(cluster: RealCluster): string {
  const { brokers } = cluster;
  const servers = Array.from({ length: cluster.zookeeperServers }, (_, i) => zooKeeperHost(i + 1));
  const bootstrap = brokers.map(({ brokerId }) => `${brokerHost(brokerId)}:9092`).join(',');
  const altered = cluster.dynamicConfigs.map(({ broker, configs }) => ({
    broker,
    configs: Object.fromEntries(Object.entries(withoutReserved(configs)).filter(([, value]) => !hasBrackets(value))),
  }));
  const commands = [
    ...altered.filter(({ configs }) => Object.keys(configs).length > 0).map((one) => configsCommand(one, bootstrap)),
    ...cluster.topics.map((topic) => topicCommand(topic, bootstrap)),
  ];
  const clients = [
    ...cluster.producers.map(({ name, config }) => ({ name, command: producerCommand(config, bootstrap) })),
    ...cluster.consumers.map(({ name, config }) => ({ name, command: consumerCommand(config, bootstrap) })),
  ];
  const taken = new Set([...servers, ...brokers.map(({ brokerId }) => brokerHost(brokerId)), 'topics']);
  const services = [
    ...servers.map((name, i) => zookeeper(name, i + 1, servers)),
    ...brokers.map((broker) =>
      kafka({
        ...broker,
        servers,
        brokerCount: brokers.length,
        configs: cluster.brokerConfigs,
        hasTopics: cluster.topics.length > 0,
      }),
    ),
    ...(commands.length === 0 ? [] : [topics(commands, brokers)]),
    ...clients.map(({ name, command }) => client(uniqueServiceName(name, taken), command, commands.length > 0)),
  ];
  const replaced =
    JSON.stringify(cluster, (_, value: unknown) => (typeof value === 'string' ? toArgument(value) : value)) !==
    JSON.stringify(cluster);
  const header = [
    `${cluster.title}: Apache Kafka 3.9 with ZooKeeper, exported from Highwater.`,
    '',
    '  docker compose up -d         starts the cluster, creates the topics, then starts the clients',
    '  docker compose logs -f topics',
    '  docker compose kill b1       kills broker 1; "docker compose start b1" restarts it',
    '  docker compose down -v       stops the cluster and deletes its data',
    '',
    `From this computer the brokers are at ${brokers.map(({ brokerId }) => `localhost:${FIRST_HOST_PORT + brokerId}`).join(', ')}.`,
    'Timeouts are Kafka’s defaults, not Highwater’s slow motion. Records are not exported.',
    ...(replaced ? ['NUL characters and unpaired surrogates were replaced with U+FFFD.'] : []),
    ...omittedConfigs(cluster),
    ...(cluster.omissions ?? []),
  ];
  const document = new Document(
    { name: 'highwater', services: Object.fromEntries(services) },
    { aliasDuplicateObjects: false, compat: 'yaml-1.1' },
  );
  document.commentBefore = comment(header);
  return yamlText(document);
}

/** Returns a note for each broker config that the file does not carry over. */
function omittedConfigs({ brokerConfigs, dynamicConfigs }: RealCluster): readonly string[] {
  const reserved = (configs: RealCluster['brokerConfigs'], owner: string): string[] =>
    Object.keys(configs)
      .filter((name) => RESERVED_CONFIGS.has(name))
      .map((name) => `Omitted, because the containers set it: ${name} of ${owner}.`);
  return [
    ...reserved(brokerConfigs, 'all brokers'),
    ...dynamicConfigs.flatMap(({ broker, configs }) => {
      const owner = broker === 'default' ? 'all brokers' : `broker ${broker}`;
      const bracketed = Object.entries(withoutReserved(configs)).filter(([, value]) => hasBrackets(value));
      return [
        ...reserved(configs, owner),
        ...bracketed.map(([name]) => `Omitted, because kafka-configs.sh cannot take its value: ${name} of ${owner}.`),
      ];
    }),
  ];
}

/** kafka-configs.sh uses square brackets to group a value and has no way to escape them. */
function hasBrackets(value: string): boolean {
  return /[[\]]/.test(value);
}

/** A service's name and its definition. */
type Service = readonly [name: string, definition: Readonly<Record<string, unknown>>];

function zookeeper(name: string, myid: number, servers: readonly string[]): Service {
  const ensemble = servers.map((server, i) => `server.${i + 1}=${server}:2888:3888;2181`).join(' ');
  return [
    name,
    { image: ZOOKEEPER_IMAGE, hostname: name, environment: { ZOO_MY_ID: String(myid), ZOO_SERVERS: ensemble } },
  ];
}

interface BrokerService {
  readonly brokerId: number;
  readonly rack: string | null;
  readonly servers: readonly string[];
  readonly brokerCount: number;
  readonly configs: Readonly<Record<string, string>>;
  /** True if the file creates topics, in which case clients that start early must not auto-create them. */
  readonly hasTopics: boolean;
}

/** Returns a broker's overrides of the `server.properties` that ships with Kafka. */
export function brokerProperties({
  brokerId,
  rack,
  servers,
  brokerCount,
  configs,
  hasTopics,
}: BrokerService): Readonly<Record<string, string>> {
  const port = FIRST_HOST_PORT + brokerId;
  return {
    'broker.id': String(brokerId),
    ...(rack === null ? {} : { 'broker.rack': rack }),
    'zookeeper.connect': servers.map((server) => `${server}:2181`).join(','),
    listeners: `PLAINTEXT://:9092,HOST://:${port}`,
    'advertised.listeners': `PLAINTEXT://b${brokerId}:9092,HOST://localhost:${port}`,
    'listener.security.protocol.map': 'PLAINTEXT:PLAINTEXT,HOST:PLAINTEXT',
    'inter.broker.listener.name': 'PLAINTEXT',
    'log.dirs': logDirs(configs),
    // The file that ships with Kafka is tuned for a single broker, so restore Kafka's defaults where they fit.
    'offsets.topic.replication.factor': String(Math.min(3, brokerCount)),
    'transaction.state.log.replication.factor': String(Math.min(3, brokerCount)),
    'transaction.state.log.min.isr': String(Math.min(2, brokerCount)),
    'group.initial.rebalance.delay.ms': '3000',
    ...(hasTopics ? { 'auto.create.topics.enable': 'false' } : {}),
    ...withoutReserved(configs),
  };
}

function withoutReserved(configs: Readonly<Record<string, string>>): Readonly<Record<string, string>> {
  return Object.fromEntries(Object.entries(configs).filter(([name]) => !RESERVED_CONFIGS.has(name)));
}

/** The image's own entry point supports only KRaft, so the broker is started with Kafka's start script. */
function kafka(broker: BrokerService): Service {
  const host = brokerHost(broker.brokerId);
  const port = FIRST_HOST_PORT + broker.brokerId;
  const overrides = Object.entries(brokerProperties(broker)).flatMap(([name, value]) => [
    '--override',
    escapeDollars(toArgument(`${name}=${value}`)),
  ]);
  return [
    host,
    {
      image: KAFKA_IMAGE,
      hostname: host,
      depends_on: broker.servers,
      restart: 'on-failure',
      ports: [`127.0.0.1:${port}:${port}`],
      command: [`${BIN}/kafka-server-start.sh`, '/opt/kafka/config/server.properties', ...overrides],
      healthcheck: {
        test: ['CMD', `${BIN}/kafka-broker-api-versions.sh`, '--bootstrap-server', `${host}:9092`],
        interval: '10s',
        timeout: '20s',
        retries: 30,
      },
    },
  ];
}

/** Returns as many log directories as the configs name, all within the container's data folder. */
function logDirs(configs: Readonly<Record<string, string>>): string {
  const dirs = (configs['log.dirs'] ?? configs['log.dir'] ?? '').split(',').filter((dir) => dir !== '');
  return dirs.length < 2 ? DATA : dirs.map((_, i) => `${DATA}/disk-${i + 1}`).join(',');
}

function topics(commands: readonly ToolCommand[], brokers: RealCluster['brokers']): Service {
  const healthy = brokers.map(({ brokerId }) => [brokerHost(brokerId), { condition: 'service_healthy' }] as const);
  return [
    'topics',
    {
      image: KAFKA_IMAGE,
      depends_on: Object.fromEntries(healthy),
      command: script(['set -e', ...commands.map(shellLine)], []),
    },
  ];
}

function client(name: string, command: ToolCommand, afterTopics: boolean): Service {
  return [
    name,
    {
      image: KAFKA_IMAGE,
      ...(afterTopics ? { depends_on: { topics: { condition: 'service_completed_successfully' } } } : {}),
      restart: 'on-failure',
      command: script([shellLine(command)], command.notes),
    },
  ];
}

/** Returns a unique service name made of lower-case letters, digits, `_` and `-`. */
function uniqueServiceName(wanted: string, taken: Set<string>): string {
  const base = wanted
    .toLowerCase()
    .replace(/[^a-z0-9_-]/g, '-')
    .replace(/^(?![a-z0-9])/, 'client');
  let name = base;
  for (let n = 2; taken.has(name); n++) name = `${base}-${n}`;
  taken.add(name);
  return name;
}

/** Returns the arguments that run the lines in bash, with the notes as a comment above them. */
function script(lines: readonly string[], notes: readonly string[]): readonly unknown[] {
  const text = new Scalar(`${escapeDollars(lines.join('\n'))}\n`);
  text.type = Scalar.BLOCK_LITERAL;
  if (notes.length > 0) text.commentBefore = comment(notes);
  return ['bash', '-c', text];
}

/** Formats a tool command as a shell line, with the tool's full path. */
function shellLine({ before, tool, words: args }: ToolCommand): string {
  return `${before}${BIN}/${tool} ${args.map(shellQuote).join(' ')}`;
}
