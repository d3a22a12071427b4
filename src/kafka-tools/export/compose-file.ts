import { Document, Scalar } from 'yaml';
import { configsCommand, consumerCommand, producerCommand, topicCommand, type ToolCommand } from './tool-commands.ts';
import { comment, escapeDollars, shellQuote, toArgument, yamlText } from './quoting.ts';
import { type RealCluster, releaseOfCluster } from './real-cluster.ts';
import { brokerHost } from '../../engine/metadata/hosts.ts';
import {
  zooKeeperHosts,
  kafkaNodes,
  withoutReserved,
  FIRST_HOST_PORT,
  RESERVED_CONFIGS,
  type KafkaNode,
  propertyLines,
  nodeProperties,
  serverConfigs,
  formatArguments,
} from './server-properties.ts';
import { RELEASE_VERSIONS } from '../../engine/kernel/release.ts';
import { LABELS } from './labels.ts';

const ZOOKEEPER_IMAGE = 'zookeeper:3.8.4';
/** The path is inside the container. */
const PROPERTIES_FILE = '/var/tmp/server.properties';
const BIN = '/opt/kafka/bin';
/**
 * Exports the cluster as a Docker Compose file. It has the same ZooKeeper servers or KRaft controllers, and the same
 * broker ids, racks and configs.
 * One service applies the dynamic configs and creates the topics with the same replicas, and each client
 * becomes a service that runs one of Kafka's command-line tools.
 */
export function composeFile(cluster: RealCluster): string {
  const { brokers } = cluster;
  const [servers, nodes, release] = [zooKeeperHosts(cluster), kafkaNodes(cluster), releaseOfCluster(cluster)];
  const image = imageOf(cluster);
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
    ...cluster.producers.map(({ config, ...machine }) => ({
      machine,
      command: producerCommand(config, bootstrap, release),
    })),
    ...cluster.consumers.map(({ config, ...machine }) => ({
      machine,
      command: consumerCommand(config, bootstrap, release),
    })),
  ];
  const taken = new Set([...servers, ...nodes.map(({ host }) => host), 'topics']);
  const services = [
    ...servers.map((name, i) => labelled(zookeeper(name, i + 1, servers), { name, rack: cluster.zookeeperRacks?.[i] })),
    ...nodes.map((node) =>
      labelled(kafka(cluster, node), {
        name: node.host,
        rack: cluster.quorum?.controllers.find(({ nodeId }) => nodeId === node.nodeId)?.rack,
      }),
    ),
    ...(commands.length === 0 ? [] : [topics(commands, cluster)]),
    ...clients.map(({ machine, command }) =>
      labelled(
        client(uniqueServiceName(machine.name, taken), command, { image, afterTopics: commands.length > 0 }),
        machine,
      ),
    ),
  ];
  const replaced =
    JSON.stringify(cluster, (_, value: unknown) => (typeof value === 'string' ? toArgument(value) : value)) !==
    JSON.stringify(cluster);
  const header = [
    `${cluster.title}: Apache Kafka ${release} with ${cluster.quorum === undefined ? 'ZooKeeper' : 'KRaft'}, exported from Highwater.`,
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

/** Adds labels for a machine's zone, and for its name if the service could not have it. */
function labelled(
  [name, definition]: Service,
  machine: { readonly name: string; readonly rack?: string | undefined },
): Service {
  const labels = {
    ...(machine.name === name ? {} : { [LABELS.name]: escapeDollars(toArgument(machine.name)) }),
    ...(machine.rack === undefined ? {} : { [LABELS.zone]: escapeDollars(toArgument(machine.rack)) }),
  };
  return [name, Object.keys(labels).length === 0 ? definition : { ...definition, labels }];
}

function zookeeper(name: string, myid: number, servers: readonly string[]): Service {
  const ensemble = servers.map((server, i) => `server.${i + 1}=${server}:2888:3888;2181`).join(' ');
  return [
    name,
    { image: ZOOKEEPER_IMAGE, hostname: name, environment: { ZOO_MY_ID: String(myid), ZOO_SERVERS: ensemble } },
  ];
}

function imageOf(cluster: RealCluster): string {
  return `apache/kafka:${RELEASE_VERSIONS[releaseOfCluster(cluster)]}`;
}

function kafka(cluster: RealCluster, node: KafkaNode): Service {
  const { host } = node;
  const service = {
    image: imageOf(cluster),
    hostname: host,
    restart: 'on-failure',
    command: startCommand(cluster, node),
  };
  if (!node.isBroker) return [host, service];
  const port = FIRST_HOST_PORT + node.nodeId;
  const controlPlane = [
    ...zooKeeperHosts(cluster),
    ...kafkaNodes(cluster).flatMap((one) => (one.isBroker ? [] : [one.host])),
  ];
  return [
    host,
    {
      ...service,
      ...(controlPlane.length === 0 ? {} : { depends_on: controlPlane }),
      ports: [`127.0.0.1:${port}:${port}`],
      healthcheck: {
        test: ['CMD', `${BIN}/kafka-broker-api-versions.sh`, '--bootstrap-server', `${host}:9092`],
        interval: '10s',
        timeout: '20s',
        retries: 30,
      },
    },
  ];
}

/** Uses Kafka's own scripts, because the image's entry point supports neither ZooKeeper nor a dynamic quorum. */
function startCommand(cluster: RealCluster, node: KafkaNode): readonly unknown[] {
  const start = `${BIN}/kafka-server-start.sh`;
  const own = propertyLines(nodeProperties(cluster, node));
  const configs = propertyLines(serverConfigs(cluster, node));
  if (cluster.quorum === undefined)
    return [
      start,
      '/opt/kafka/config/server.properties',
      ...[...own, ...configs].flatMap((line) => ['--override', escapeDollars(toArgument(line))]),
    ];
  return script(
    [
      'set -e',
      `cat > ${PROPERTIES_FILE} <<'END'`,
      ...own,
      'END',
      shellLine({
        before: '',
        tool: 'kafka-storage.sh',
        words: formatArguments(cluster.quorum, node, PROPERTIES_FILE),
        notes: [],
      }),
      [`exec ${start} ${PROPERTIES_FILE}`, ...configs.map((line) => `--override ${shellQuote(line)}`)].join(' \\\n  '),
    ],
    [],
  );
}

function topics(commands: readonly ToolCommand[], cluster: RealCluster): Service {
  const healthy = cluster.brokers.map(
    ({ brokerId }) => [brokerHost(brokerId), { condition: 'service_healthy' }] as const,
  );
  return [
    'topics',
    {
      image: imageOf(cluster),
      depends_on: Object.fromEntries(healthy),
      command: script(['set -e', ...commands.map(shellLine)], []),
    },
  ];
}

function client(
  name: string,
  command: ToolCommand,
  { image, afterTopics }: { readonly image: string; readonly afterTopics: boolean },
): Service {
  return [
    name,
    {
      image,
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
