import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { importTexts } from './import.test-support.ts';

const file = (name: string): string => readFileSync(new URL(`../../testing/cases/${name}`, import.meta.url), 'utf8');
const [SERVER, STRIMZI] = [file('import/server.properties'), file('import/strimzi.yaml')];
const SOUND = file('drill/invalid-value.yml').replace('  KAFKA_LOG_RETENTION_HOURS: 7d\n', '');
const withService = (service: string): string => `${SOUND}  ${service}\n`;
const CREATE = 'kafka-topics.sh --bootstrap-server $BROKER --create';

const zooKeeperCompose = (connect: string, more = ''): string =>
  `services:\n${[1, 2].map((id) => `  k${id}: { image: confluentinc/cp-kafka:7.9.0, ${more} environment: { KAFKA_BROKER_ID: ${id}, KAFKA_ZOOKEEPER_CONNECT: '${connect}', KAFKA_ADVERTISED_LISTENERS: 'PLAINTEXT://k${id}:909${id}' } }\n`).join('')}  z1: { image: zookeeper, ports: ['2181:2181'] }\n`;

type Files = Record<string, string>;

function findings(files: Files, kind: string): string {
  return (importTexts(files).findings ?? []).flatMap((one) => (one.kind === kind ? one.text.en : [])).join('\n');
}

const topicsOf = (files: Files) =>
  importTexts(files).cluster.topics.map(({ topic, replicationFactor }) => `${topic} ${replicationFactor}`);

describe('input that is not read', () => {
  test.each<[string, string, RegExp]>([
    ['values.yaml', 'kafka:\n  image: bitnami/kafka\n  replicaCount: 3', /Helm values/],
    ['values.yaml', 'kafka:\n  replicas: 3\n  config:\n    min.insync.replicas: 2', /Helm values/],
    ['hosts.yml', 'all:\n  vars:\n    properties:\n      min.insync.replicas: 2', /Helm values or other YAML/],
    ['kafka.yaml', 'apiVersion: platform.confluent.io/v1beta1\nkind: Kafka\nspec: { replicas: 3 }', /Kubernetes/],
    ['app.yaml', `${STRIMZI}\n---\napiVersion: apps/v1\nkind: Deployment`, /Kubernetes/],
    ['worker.properties', 'bootstrap.servers=a:1\nkey.converter=a.B', /Kafka Connect/],
    ['application.properties', 'spring.kafka.streams.replication-factor=1', /Kafka Streams/],
    ['run.sh', 'docker run \\\n  -e KAFKA_NODE_ID=1 apache/kafka', /not in a form/],
    ['notes.txt', 'Our cluster has\nmin.insync.replicas=2\nand one broker.', /not in a form/],
    ['topics.sh', `create() { ${CREATE} --topic "$1"; }\ncreate a`, /topics that topics.sh creates/],
    ['topics.sh', `${CREATE} --topic a $OPTIONS`, /topics that topics.sh creates/],
    ['topics.sh', `RF=3\nif [ -n "$CI" ]; then RF=1; fi\n${CREATE} --topic a --replication-factor $RF`, /topics that/],
    ['topics.sh', `if a; then ${CREATE} --topic a --replication-factor 3; else ${CREATE} --topic a; fi`, /topics that/],
    ['topics.sh', `RF=1\n[ -n "$CI" ] && RF=3\n${CREATE} --topic a --replication-factor $RF`, /topics that/],
    ['topics.sh', `f() { ${CREATE} --topic a --replication-factor "\${RF:-3}"; }\nRF=1 f`, /topics that/],
    ['topics.sh', `${CREATE} --topic a --replication-factor "\${1:-3}"`, /topics that/],
    ['topics.sh', `. ./settings.env\n${CREATE} --topic a`, /refers to .\/settings.env/],
    ['topics.sh', `${CREATE} --topic a\n./more.sh`, /refers to .\/more.sh/],
    ['topics.sh', 'kafka-configs.sh --alter --topic a --delete-config min.insync.replicas', /topics that/],
    ['topics.sh', `docker run -d apache/kafka:4.0.0\n${CREATE} --topic a`, /starts servers/],
    [
      'two.yaml',
      `${STRIMZI}\n---\nkind: Kafka\nmetadata: { name: other }`,
      /another cluster, which were left out: other/,
    ],
    [
      'two.yaml',
      `${STRIMZI}\n---\n${STRIMZI.replace('partitions: 4', 'partitions: 5')}`,
      /several different resources/,
    ],
    ['producer.properties', 'acks=${ACKS}', /acks uses a variable/],
    ['other.properties', `${SERVER}\nnum.partitions=7`, /Several files have node id 1/],
  ])('%s beside a sound file prevents a verdict (%#)', (name, text, reason) => {
    expect(findings({ 'server.properties': SERVER, [name]: text }, 'unread')).toMatch(reason);
  });

  test.each<[string, RegExp]>([
    [
      withService('init: { image: curlimages/curl, command: rpk topic create a -r 1 }'),
      /topics that compose.yml \(init\)/,
    ],
    [withService('init: { image: python, command: python make_topics.py }'), /topics that/],
    [SOUND.replaceAll('apache/kafka:4.1.0', 'registry.example/kafka'), /service kafka1 .* cannot be read/],
    [
      withService(
        'p: { image: a, volumes: [./p.properties:/p.properties], command: kafka-console-producer --topic a --producer.config /p.properties }',
      ),
      /refers to .\/p.properties/,
    ],
    [
      'services:\n  queue: { build: ., ports: ["9092:9092"] }\n  app: { environment: [SPRING_KAFKA_PRODUCER_ACKS=1] }',
      /service queue/,
    ],
    [withService('create-topics: { build: ./topics }'), /topics that/],
    [
      withService('init: { image: apache/kafka, volumes: [./s:/s], command: sh /s/init.sh }'),
      /refers to .\/s\/init.sh/,
    ],
    [withService('panda: { image: redpandadata/redpanda:v24 }'), /service panda/],
    [SOUND.replace('    environment:', '    env_file: kafka.env\n    environment:'), /refers to kafka.env/],
    [
      SOUND.replace('    environment:', '    volumes: [./conf:/opt/kafka/config]\n    environment:'),
      /server.properties/,
    ],
    [SOUND.slice(0, SOUND.indexOf('  kafka3:')), /does not define them: 3/],
    [
      SOUND.replace('KAFKA_NODE_ID: 2', 'KAFKA_NODE_ID: 2\n      KAFKA_MIN_INSYNC_REPLICAS: 1'),
      /min.insync.replicas differs/,
    ],
    [SOUND.replace('FACTOR: 3', 'FACTOR: ${RF}'), /default.replication.factor uses a variable/],
    [
      STRIMZI.replace('[controller, broker]', '[broker]')
        .replace('[broker, controller]', '[broker]')
        .replace(/ +- controller\n/, ''),
      /KafkaNodePool \(controller\)/,
    ],
  ])('a file with unknown servers or topics prevents a verdict (%#)', (text, reason) => {
    expect(findings({ 'compose.yml': text }, 'unread')).toMatch(reason);
  });

  test.each<Files>([
    { 'compose.yml': withService('kafka-producer: { image: app, env_file: .env }') },
    { 'compose.yml': zooKeeperCompose('localhost:2181', 'network_mode: host,') },
    {
      'server.properties': 'broker.id=1\nzookeeper.connect=a',
      'zookeeper.properties': 'dataDir=/data\nclientPort=2181',
    },
    { 'compose.yml': withService('ui: { image: provectuslabs/kafka-ui, env_file: ui.env }'), '.env': 'A=1' },
    { 'kafka.yaml': `${STRIMZI}\n---\napiVersion: v1\nkind: ConfigMap\ndata: { metrics: x }` },
    {
      'server.properties': `${SERVER}\nconfluent.balancer.enable: true`,
      'application.yml': 'spring:\n  main: { a: b }',
    },
  ])('ordinary files have no such finding (%#)', (files) => {
    expect([findings(files, 'unread'), findings(files, 'broken')]).toEqual(['', '']);
  });
});

test.each<[string, RegExp]>([
  [
    SOUND.replace('KAFKA_NODE_ID: 2', 'KAFKA_NODE_ID: 2\n      KAFKA_NUM_IO_THREADS: many'),
    /do not start: kafka2\. Invalid value many/,
  ],
  [SOUND.replaceAll(/KAFKA_(?=[A-Z])/g, 'KAFKA_CFG_'), /process.roles is required/],
  [`${zooKeeperCompose('z1,z2')}  z2: { image: zookeeper }`, /z1, z2\. .*no ensemble/],
  [
    'kind: Kafka\nspec:\n  kafka: { version: 4.0.0, replicas: 3 }\n  zookeeper: { replicas: 3 }',
    /do not run with ZooKeeper/,
  ],
  [SOUND.replace(/.*CONTROLLER_LISTENER_NAMES.*\n/, ''), /controller.listener.names is required/],
  [
    SOUND.replace('KAFKA_NODE_ID: 3', 'KAFKA_NODE_ID: 3\n      KAFKA_PROCESS_ROLES: broker'),
    /kafka3\. .*must not be in/,
  ],
  [SOUND.replace('KAFKA_NODE_ID: 3', 'KAFKA_NODE_ID: 3\n      CLUSTER_ID: other'), /one cluster id/],
  [
    withService(`init: { image: apache/kafka, command: ${CREATE} --topic a --config retention.ms=7d }`),
    /Topic a cannot be created/,
  ],
])('servers and topics that Kafka would refuse are reported (%#)', (text, reason) => {
  expect(findings({ 'compose.yml': text }, 'broken')).toMatch(reason);
});

describe('an image', () => {
  test('other than Bitnami’s ignores the prefix KAFKA_CFG_', () => {
    const files = { 'compose.yml': file('drill/apache-prefix.yml') };
    expect(topicsOf(files)).toEqual(['events 1']);
    expect(findings(files, 'warning')).toContain('KAFKA_CFG_DEFAULT_REPLICATION_FACTOR, KAFKA_CFG_MIN_INSYNC_REPLICAS');
  });

  test('of Bitnami takes only some names without it', () => {
    const text = file('drill/bitnami-prefix.yml').replace('CFG_DEFAULT', 'DEFAULT');
    const { cluster, notes } = importTexts(text);
    expect([cluster.brokerConfigs['min.insync.replicas'], cluster.topics[0]?.replicationFactor]).toEqual([
      undefined,
      3,
    ]);
    expect(notes).toContain('no effect: KAFKA_MIN_INSYNC_REPLICAS.');
  });

  test('of another version is named', () => {
    expect(importTexts(file('drill/old-version.yml')).notes).toContain('have Kafka 3.4, but run here as Kafka 4.4');
  });

  test('adds its variables to the properties that are mounted for each service', () => {
    const service = (id: number): string =>
      `  k${id}: { image: apache/kafka, volumes: ['./k${id}/server.properties:/mnt/shared/config/server.properties:ro'], environment: { KAFKA_NUM_PARTITIONS: 5 } }\n`;
    const properties = (id: number): string => `${SERVER.replace('node.id=1', `node.id=${id}`)}\nbroker.rack=r${id}`;
    const { cluster, nodeNames } = importTexts({
      ...Object.fromEntries([3, 1, 2].map((id) => [`k${id}/server.properties`, properties(id)])),
      'compose.yml': `services:\n${[1, 2, 3].map(service).join('')}`,
    });
    expect([cluster.brokers[1]?.rack, nodeNames?.[1]?.names, cluster.topics[0]?.partitionCount]).toEqual([
      'r2',
      ['k2'],
      5,
    ]);
  });
});

test('Compose starts only the services of the chosen profiles', () => {
  const files = { 'compose.yml': file('drill/compose-profiles.yml') };
  expect(findings(files, 'assumed')).toContain(
    'No Compose profile is assumed to be active. These services were left out: kafka2 (full)',
  );
  expect(importTexts({ ...files, '.env': 'COMPOSE_PROFILES=full' }).cluster.brokers).toHaveLength(3);
});

describe('a topic script', () => {
  test('is read once, with or without the service that runs it', () => {
    const script = { 'topics.sh': file('drill/topic-script/topics.sh') };
    expect(topicsOf({ 'compose.yml': file('drill/topic-script/compose.yml'), ...script })).toEqual(['invoices 1']);
    expect(topicsOf(script)).toEqual(['invoices 1']);
  });

  test('may use variables, arrays, loops and Windows line ends', () => {
    const text = `#!/bin/bash\nTOOL="docker exec k kafka-topics --create"\nRF=\${RF:-2}\nALL=(a b)\nfor t in "\${ALL[@]}"; do\n  $TOOL --topic "$t" \\\n --replication-factor $RF\ndone\n`;
    expect(topicsOf({ 'topics.sh': text.replaceAll('\n', '\r\n') })).toEqual(['a 2', 'b 2']);
  });

  test('may set the default of all brokers', () => {
    const text = 'kafka-configs.sh --alter --broker-defaults --add-config min.insync.replicas=3';
    expect(importTexts({ 'compose.yml': SOUND, 'a.sh': text }).cluster.brokerConfigs['min.insync.replicas']).toBe('3');
  });

  test('that omits a client’s topic gets a warning if nothing else would create it', () => {
    const files = {
      'server.properties': `${SERVER}\nauto.create.topics.enable=false`,
      'topics.sh': `${CREATE} --topic a`,
      'application.properties': 'spring.kafka.template.default-topic=b',
    };
    expect(findings(files, 'warning')).toContain('does not create these topics: b.');
  });

  test('keeps a replication factor above the number of brokers', () => {
    expect(topicsOf({ 'compose.yml': SOUND, 'topics.sh': `${CREATE} --topic a --replication-factor 5` })).toEqual([
      'a 5',
    ]);
  });
});

describe('each config comes from the role that reads it', () => {
  const node = (id: number, role: string, more = ''): string =>
    `node.id=${id}\nprocess.roles=${role}\ncontroller.quorum.voters=9@c:9093\n${more}`;
  const STRONG = 'min.insync.replicas=2\ndefault.replication.factor=2\noffsets.topic.replication.factor=2';
  const filesWith = (onBrokers: string, onController: string): Files => ({
    'c.properties': node(9, 'controller', onController),
    'b1.properties': node(1, 'broker', onBrokers),
    'b2.properties': node(2, 'broker', onBrokers),
    'topics.sh': `${CREATE} --topic created`,
    'application.properties': 'spring.kafka.template.default-topic=automatic',
  });

  test('so the brokers’ min ISR has no effect, and their default factor only on automatic creation', () => {
    const files = filesWith(STRONG, '');
    expect(importTexts(files).cluster.brokerConfigs).toEqual({
      'default.replication.factor': '2',
      'offsets.topic.replication.factor': '2',
    });
    expect(topicsOf(files)).toEqual(['created 1', 'automatic 2']);
    expect(findings(files, 'warning')).toMatch(/min.insync.replicas is set only on the brokers[^]*factor differs/);
  });

  test('so the controller’s factor for the offsets topic has no effect, and no third broker is invented', () => {
    const files = filesWith('', STRONG);
    expect(importTexts(files).cluster).toMatchObject({
      brokers: [{}, {}],
      brokerConfigs: { 'min.insync.replicas': '2' },
    });
    expect(findings(files, 'warning')).toContain('offsets.topic.replication.factor is set only on the controllers');
  });

  test('so a value is reported if the reading role states another', () => {
    const warnings = (minIsr: number) =>
      findings(filesWith('min.insync.replicas=2', `min.insync.replicas=${minIsr}`), 'warning');
    expect(warnings(1)).toMatch(/min.insync.replicas differs .* the controllers’ value applies/);
    expect(warnings(2)).toBe('');
    const harmless = filesWith(
      'log.retention.hours=1\nauto.leader.rebalance.enable=FALSE',
      'log.retention.hours=168\nauto.leader.rebalance.enable=false',
    );
    expect(findings(harmless, 'warning')).toBe('');
  });

  test('so a default factor that only the controller sets applies to all topics, without a warning', () => {
    const files = filesWith('', 'default.replication.factor=2');
    expect(topicsOf(files)).toEqual(['created 2', 'automatic 2']);
    expect(findings(files, 'warning')).toBe('');
  });

  test('so a client’s file sets no broker config, and a server’s file no client config', () => {
    const files = {
      'server.properties': `${node(9, 'broker,controller')}acks=0`,
      'producer.properties': 'min.insync.replicas=2',
    };
    expect(importTexts(files).cluster).toMatchObject({ producers: [{ config: { configs: { acks: 'all' } } }] });
    expect(findings(files, 'warning')).toMatch(/broker ignores.*: acks\.[^]*producer ignores.*: min.insync.replicas/);
  });
});

test('a broker’s config is imported when the output of kafka-configs.sh --all has no other', () => {
  const text =
    'All configs for broker 1 are:\n  min.insync.replicas=3 sensitive=false synonyms={STATIC_BROKER_CONFIG:min.insync.replicas=3}';
  expect(importTexts(text).cluster.brokerConfigs).toEqual({ 'min.insync.replicas': '3' });
  expect(topicsOf({ 'configs.txt': text })).toEqual(['events 1']);
});

test.each([[[4]], [[4, 5]]])('no broker is added to the quorum’s observers %j', (ids) => {
  const { cluster, notes } = importTexts(`CurrentVoters: [1,2,3]\nCurrentObservers: [${ids.join()}]`);
  expect(cluster.brokers.map(({ brokerId }) => brokerId)).toEqual(ids);
  expect(notes).toContain('is assumed to name every broker');
});
