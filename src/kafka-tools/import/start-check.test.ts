import { describe, expect, test } from 'vitest';
import { compose } from '../../testing/docker-questions/compose-files.ts';
import { importTexts } from './import.test-support.ts';
import {
  BOOTSTRAP,
  caseFiles,
  CLUSTER_ID,
  IDS,
  kafkaServices,
  KRAFT,
  propertiesFiles,
  propertiesText,
  servicesOf,
  startFindings,
  ZOOKEEPER_MODE,
  type Input,
  type Settings,
} from './start.test-support.ts';

const APACHE = 'apache/kafka:4.4.0';
const MAP = 'listener.security.protocol.map';
const SASL_MAP = 'PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT';
const NAMED = { 'inter.broker.listener.name': 'PLAINTEXT' };
const MECHANISM = 'sasl.mechanism.inter.broker.protocol';
const SASL = { ...NAMED, [MAP]: SASL_MAP, [MECHANISM]: 'PLAIN' };
const ENABLED = 'sasl.enabled.mechanisms';
const SASL_SSL = {
  listeners: 'SASL_SSL://:9092,CONTROLLER://:9093',
  'advertised.listeners': 'SASL_SSL://k#:9092',
  'security.inter.broker.protocol': 'SASL_SSL',
  [MAP]: 'SASL_SSL:SASL_SSL,CONTROLLER:SSL',
  [MECHANISM]: 'PLAIN',
};
const CONTROLLER_SASL = {
  [MAP]: 'PLAINTEXT:PLAINTEXT,CONTROLLER:SASL_PLAINTEXT',
  [`listener.name.controller.${ENABLED}`]: 'PLAIN',
  'sasl.mechanism.controller.protocol': 'PLAIN',
};
const TLS_MAP = { [MAP]: 'PLAINTEXT:SSL,CONTROLLER:SSL' };
const AUTHORIZER = { 'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer' };
const REPORTER = { CLUSTER_ID, 'metric.reporters': 'io.confluent.metrics.reporter.ConfluentMetricsReporter' };

/** Each form states the same three nodes, of which the last may have settings of its own. */
const FORMS: Readonly<Record<string, (settings: Settings, ofLast?: Settings) => Input>> = {
  properties: propertiesFiles,
  'one paste': (settings, ofLast) => Object.values(propertiesFiles(settings, ofLast)).join('\n\n'),
  Compose: (settings, ofLast = {}) => kafkaServices(APACHE, settings, { ofLast }),
  'env files': (settings, ofLast = {}) => {
    const services = Object.entries(servicesOf('k', APACHE, settings, { ofLast })) as [
      string,
      { environment: Settings },
    ][];
    return {
      'compose.yml': compose(
        Object.fromEntries(services.map(([name]) => [name, { image: APACHE, env_file: `${name}.env` }])),
      ),
      ...Object.fromEntries(services.map(([name, { environment }]) => [`${name}.env`, propertiesText(environment, 0)])),
    };
  },
  'mounted files': (settings, ofLast) => ({
    'compose.yml': kafkaServices(
      APACHE,
      {},
      { service: { volumes: ['./server#.properties:/mnt/shared/config/server.properties'] } },
    ),
    ...propertiesFiles(settings, ofLast),
  }),
};

describe.each(Object.entries(FORMS))('servers that are given as %s', (_, formOf) => {
  test.each<Settings>([
    {},
    { ...SASL, [ENABLED]: 'PLAIN' },
    { ...SASL, [`listener.name.plaintext.${ENABLED}`]: 'PLAIN' },
    { ...SASL_SSL, [`listener.name.sasl_ssl.${ENABLED}`]: 'PLAIN' },
    CONTROLLER_SASL,
    { ...AUTHORIZER, 'super.users': 'User:admin;User:ANONYMOUS' },
    { ...AUTHORIZER, 'allow.everyone.if.no.acl.found': 'true' },
    { ...AUTHORIZER, ...NAMED, ...TLS_MAP },
  ])('start with %o', (settings) => {
    expect(startFindings(formOf({ ...KRAFT, ...settings }))).toBe('');
  });

  test.each<Settings>([
    { ...AUTHORIZER, 'super.users': 'User:admin' },
    { listeners: 'PLAINTEXT://localhost:9092,CONTROLLER://:9093' },
    { listeners: 'PLAINTEXT://:9092,CONTROLLER://localhost:9093' },
    { 'controller.quorum.voters': '1@k2:9093,2@k3:9093,3@k1:9093' },
  ])('do not pass if all of them have %o', (settings) => {
    expect(startFindings(formOf({ ...KRAFT, ...settings }))).toMatch(/^(?:broken|unread): /);
  });

  test.each<[Settings, RegExp]>([
    [{ 'inter.broker.listener.name': 'INTERNAL' }, /INTERNAL defined in inter.broker.listener.name not found/],
    [{ 'controller.listener.names': 'CTRL' }, /No security protocol defined for listener CONTROLLER/],
    [
      { 'controller.listener.names': 'CTRL', [MAP]: 'PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT' },
      /must contain at least one value/,
    ],
    [{ 'controller.listener.names': undefined }, /controller.listener.names is required/],
    [{ 'controller.listener.names': '' }, /controller.listener.names is required/],
    [{ 'advertised.listeners': 'PLAINTEXT://0.0.0.0:9092' }, /nonroutable/],
    [{ listeners: 'PLAINTEXT://:9093,CONTROLLER://:9093' }, /different port/],
    [{ 'process.roles': undefined }, /process.roles.* is required/],
    [{ 'controller.quorum.voters': undefined }, /controller.quorum.voters or .* is required/],
    [{ 'controller.quorum.voters': 'k1:9093,k2:9093,k3:9093' }, /list of id@host:port/],
    [{ 'broker.id': '7' }, /node.id and broker.id differ/],
    [{ 'process.roles': 'controller', 'advertised.listeners': undefined }, /only contain KRaft controller listeners/],
    [{ 'num.io.threads': '0' }, /num.io.threads/],
    [{ ...SASL, [ENABLED]: 'PLAIN', [MECHANISM]: undefined }, /must be one of sasl.enabled.mechanisms/],
    [{ ...SASL, [ENABLED]: 'plain' }, /must be one of sasl.enabled.mechanisms/],
    [{ ...SASL, [`listener.name.controller.${ENABLED}`]: 'PLAIN' }, /must be one of sasl.enabled.mechanisms/],
    [
      { ...SASL, [ENABLED]: 'PLAIN', [`listener.name.plaintext.${ENABLED}`]: 'GSSAPI' },
      /must be one of listener.name.plaintext.sasl.enabled.mechanisms/,
    ],
    [{ ...SASL_SSL, [`listener.name.sasl.ssl.${ENABLED}`]: 'PLAIN' }, /must be one of sasl.enabled.mechanisms/],
    [{ 'authorizer.class.name': 'kafka.security.authorizer.AclAuthorizer' }, /AclAuthorizer needs ZooKeeper/],
  ])('do not start with %o', (settings, reason) => {
    const broken = startFindings(formOf({ ...KRAFT, ...settings })).match(/^broken: These servers do not start.*/gm);
    expect(broken).toEqual([expect.stringMatching(reason)]);
  });

  test.each([undefined, 'SCRAM-SHA-256'])('form no cluster if one has the controller mechanism %s', (mechanism) => {
    const input = formOf({ ...KRAFT, ...CONTROLLER_SASL }, { 'sasl.mechanism.controller.protocol': mechanism });
    expect(startFindings(input)).toMatch(/^broken: .*sasl.mechanism.controller.protocol.* listener.name.controller/);
  });

  test.each<Settings>([
    TLS_MAP,
    { ...TLS_MAP, 'security.inter.broker.protocol': 'PLAINTEXT' },
    { [MAP]: SASL_MAP, [ENABLED]: 'PLAIN' },
    { [MAP]: SASL_MAP, [ENABLED]: 'PLAIN', [MECHANISM]: 'PLAIN' },
  ])('start, but connect with a protocol that their listener does not have, with %o', (settings) => {
    expect(startFindings(formOf({ ...KRAFT, ...settings }))).toMatch(
      /^broken: No working cluster .* Set inter.broker.listener.name=PLAINTEXT/,
    );
  });

  test.each<[Settings, RegExp]>([
    [{ 'advertised.listeners': 'PLAINTEXT://k1:9092' }, /k1:9092/],
    [{ [MAP]: 'PLAINTEXT:SSL,CONTROLLER:PLAINTEXT' }, /security protocol/],
    [{ [MAP]: 'PLAINTEXT:PLAINTEXT,CONTROLLER:SSL' }, /security protocol/],
    [
      {
        listeners: 'IN://:9092,CONTROLLER://:9093',
        'advertised.listeners': 'IN://k3:9092',
        'inter.broker.listener.name': 'IN',
        [MAP]: 'IN:PLAINTEXT,CONTROLLER:PLAINTEXT',
      },
      /inter-broker listener/,
    ],
  ])('form no cluster if one of them has %o', (ofLast, reason) => {
    const findings = startFindings(formOf({ ...KRAFT, [MAP]: 'PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT' }, ofLast));
    expect(findings).toMatch(/^broken: /);
    expect(findings).toMatch(reason);
  });

  test.each<Settings>([
    { 'controller.quorum.voters': '2@k2:9093,3@k3:9093' },
    { 'controller.quorum.voters': '1@k1:9092,2@k2:9092,3@k3:9093' },
    { listeners: 'PLAINTEXT://:9092,CONTROLLER://:9094' },
    { 'zookeeper.metadata.migration.enable': 'true' },
    { listeners: 'PLAINTEXT://:9092，CONTROLLER://:9093' },
    { 'controller.listener.names': '컨트롤러' },
  ])('do not pass if one of them has %o', (ofLast) => {
    expect(startFindings(formOf(KRAFT, ofLast))).toMatch(/^(?:broken|unread): /);
  });
});

describe('one file whose inter-broker listener has another protocol than its name', () => {
  const findingsOf = (settings: Settings): string =>
    startFindings({ 'server.properties': propertiesText({ ...settings, ...TLS_MAP }, 1) });

  test('passes for the only broker of a KRaft cluster', () => {
    const alone = { 'controller.quorum.voters': '1@k1:9093', 'offsets.topic.replication.factor': '1' };
    expect(findingsOf({ ...KRAFT, ...alone })).toBe('');
  });

  test('fails if its voters are further brokers', () => {
    expect(findingsOf(KRAFT)).toMatch(/^broken: .* Set inter.broker.listener.name/);
  });

  test('fails with ZooKeeper, where the controller connects to its own broker', () => {
    expect(findingsOf(ZOOKEEPER_MODE)).toMatch(/^broken: .* Set inter.broker.listener.name/);
  });
});

test('the inter-broker protocol is also checked in an image that adds to the sample file', () => {
  const findingsOf = (settings: Settings): string =>
    startFindings(
      compose({
        z1: { image: 'wurstmeister/zookeeper' },
        ...servicesOf('k', 'wurstmeister/kafka', { ...ZOOKEEPER_MODE, 'zookeeper.connect': 'z1:2181', ...settings }),
      }),
    );
  expect(findingsOf(TLS_MAP)).toMatch(/^broken: .* Set inter.broker.listener.name/);
  expect(findingsOf({ ...TLS_MAP, ...NAMED })).toBe('');
});

const LOCAL: Settings = {
  ...KRAFT,
  'controller.quorum.voters': '1@localhost:9193,2@localhost:9293,3@localhost:9393',
  listeners: 'PLAINTEXT://:9#92,CONTROLLER://:9#93',
  'advertised.listeners': 'PLAINTEXT://localhost:9#92',
  'log.dirs': '/data/kafka-#',
};
const LOCAL_ZOOKEEPER = { 'broker.id': '#', 'zookeeper.connect': 'localhost:2181', listeners: 'PLAINTEXT://:909#' };
const ZOO = 'dataDir=/data\nclientPort=2181';
const ZOO_MEMBERS = IDS.map((id) => `server.${id}=z${id}:2888:3888`).join('\n');
const withLine = (line: string): Readonly<Record<string, string>> => ({
  ...propertiesFiles(KRAFT),
  'server3.properties': `${propertiesText({ ...KRAFT, [line.replace(/=.*/, '')]: undefined }, 3)}\n${line}`,
});
const awaitingFirst = (check: string): string =>
  compose({
    ...servicesOf('k', APACHE, KRAFT, { ids: [1], service: { healthcheck: { test: check } } }),
    ...servicesOf('k', APACHE, KRAFT, { ids: [2], service: { depends_on: { k1: { condition: 'service_healthy' } } } }),
    ...servicesOf('k', APACHE, KRAFT, { ids: [3], service: { depends_on: { k2: { condition: 'service_healthy' } } } }),
  });
const strimzi = (...ports: readonly number[]): string =>
  [
    `kind: Kafka\nspec: { kafka: { listeners: [${ports.map((port, i) => `{ name: l${i}, port: ${port} }`).join()}] } }`,
    'kind: KafkaNodePool\nmetadata: { name: nodes }\nspec: { replicas: 3, roles: [broker, controller] }',
  ].join('\n---\n');
const withVolume = (volume: unknown, settings: Settings = {}): string =>
  kafkaServices(
    'confluentinc/cp-kafka:7.6.0',
    { ...KRAFT, CLUSTER_ID, ...settings },
    { service: { volumes: [volume] } },
  );

test.each<[string, Input, RegExp]>([
  [
    'listener-name',
    caseFiles('listener-name'),
    /do not start: server1.properties, server2.properties, server3.properties\. .*INTERNAL/,
  ],
  ['shared-volume.yml', caseFiles('shared-volume.yml'), /kafka1, kafka2, kafka3\. They all keep their data in data,/],
  ['a volume above the image’s own log directory', withVolume('./data:/var/lib/kafka'), /in .\/data\/data,/],
  ['one log directory on one machine', propertiesFiles({ ...LOCAL, 'log.dirs': '/data/logs/' }), /in \/data\/logs,/],
  ['the default log directory on one machine', propertiesFiles(LOCAL_ZOOKEEPER), /in \/tmp\/kafka-logs,/],
  [
    'one port on one machine',
    propertiesFiles(LOCAL, { listeners: 'PLAINTEXT://:9192,CONTROLLER://:9393' }),
    /port 9192/,
  ],
  [
    'one address for two voters',
    propertiesFiles({ ...KRAFT, 'controller.quorum.voters': '1@k1:9093,2@k1:9093,3@k3:9093' }),
    /k1:9093 for several/,
  ],
  ['a reserved broker id', propertiesFiles({ ...ZOOKEEPER_MODE, 'broker.id': '100#' }), /reserved.broker.max.id/],
  [
    'a controller listener in ZooKeeper mode',
    propertiesFiles({ ...ZOOKEEPER_MODE, 'controller.listener.names': 'C' }),
    /must be empty/,
  ],
  [
    'a zookeeper.properties without an ensemble',
    { ...propertiesFiles(ZOOKEEPER_MODE), 'zookeeper.properties': ZOO },
    /no ensemble/,
  ],
  ['an excerpt whose listeners conflict', 'listeners=A://:9092\ninter.broker.listener.name=B', /No broker starts.* B /],
  [
    'replicas with one node id',
    kafkaServices(APACHE, { ...KRAFT, 'controller.quorum.voters': '1@k1:9093' }, { ids: [1], service: { scale: 3 } }),
    /have the id 1/,
  ],
  [
    'a controller listener that Kafka 3.8 advertises',
    kafkaServices('apache/kafka:3.8.1', {
      ...KRAFT,
      'advertised.listeners': 'PLAINTEXT://k#:9092,CONTROLLER://k#:9093',
    }),
    /Before Kafka 3.9/,
  ],
  [
    'a dedicated controller that advertises in Apache’s image',
    kafkaServices(APACHE, KRAFT, {
      ofLast: {
        'process.roles': 'controller',
        listeners: 'CONTROLLER://:9093',
        'advertised.listeners': 'CONTROLLER://k3:9093',
      },
    }),
    /k3\. The image exits if KAFKA_ADVERTISED_LISTENERS/,
  ],
  [
    'a wrong voter address in an unknown image',
    kafkaServices('example/kafka', {
      ...KRAFT,
      'controller.quorum.voters': '1@kafka1:9093,2@kafka2:9093,3@kafka3:9093',
    }),
    /1@kafka1:9093/,
  ],
  [
    'an unknown name between brokers in an unknown image',
    kafkaServices('example/kafka', { ...KRAFT, 'advertised.listeners': 'PLAINTEXT://kafka#:9092' }),
    /advertises kafka1,/,
  ],
  [
    'one published port in an unknown image',
    kafkaServices('example/kafka', KRAFT, { service: { ports: ['9092:9092'] } }),
    /port 9092/,
  ],
  [
    'one port in the host’s network',
    kafkaServices(
      APACHE,
      { ...KRAFT, 'advertised.listeners': 'PLAINTEXT://:9092' },
      { service: { network_mode: 'host' } },
    ),
    /port 9092/,
  ],
  [
    'one container name',
    kafkaServices(APACHE, KRAFT, { service: { container_name: 'kafka' } }),
    /container_name kafka/,
  ],
  [
    'one file that advertises localhost to two other machines',
    propertiesText({ ...KRAFT, 'advertised.listeners': 'PLAINTEXT://localhost:9092' }, 1),
    /advertise localhost/,
  ],
  ['a comment after a number', withLine('log.retention.hours=168 # one week'), /log.retention.hours has a comment/],
  ['a comment in a file with an upper-case name', { 'A.PROPERTIES': 'node.id=1 # unique' }, /node.id has a comment/],
  ['a comment after the node id', withLine('node.id=3 # unique'), /node.id has a comment/],
  [
    'quotes in a properties file',
    withLine('process.roles="broker,controller"'),
    /process.roles has a comment or quotes/,
  ],
  [
    'a comment in a mounted file',
    { ...(FORMS['mounted files']?.(KRAFT) as object), ...withLine('compression.type=lz4 # fast') },
    /k3\. compression.type has a comment/,
  ],
  [
    'an ensemble without initLimit',
    { ...propertiesFiles(ZOOKEEPER_MODE), 'zookeeper.properties': `${ZOO}\n${ZOO_MEMBERS}` },
    /initLimit is required/,
  ],
  [
    'a reporter that the image lacks',
    kafkaServices('confluentinc/cp-kafka:7.7.1', { ...KRAFT, ...REPORTER }),
    /ConfluentMetricsReporter/,
  ],
  [
    'a Strimzi route without TLS',
    strimzi(9092).replace('port: 9092', 'port: 9092, type: route, tls: false'),
    /listener l0 needs tls: true/,
  ],
  ['two Strimzi listeners on one port', strimzi(9092, 9092), /different port/],
  ['a Strimzi listener on the operator’s port', strimzi(9091), /different port/],
])('%s fails', (_, input, reason) => {
  expect(startFindings(input).split('\n')).toEqual([expect.stringMatching(new RegExp(`^broken: .*${reason.source}`))]);
});

test.each<[string, Input]>([
  ['three nodes on one machine', propertiesFiles(LOCAL)],
  ['three brokers with ZooKeeper on one machine', propertiesFiles({ ...LOCAL_ZOOKEEPER, 'log.dirs': '/data/#' })],
  ['one log directory on each of three machines', propertiesFiles({ ...KRAFT, 'log.dirs': '/data' })],
  [
    'three machines that each use their own ZooKeeper server as localhost',
    propertiesFiles({ ...LOCAL_ZOOKEEPER, listeners: 'PLAINTEXT://:9092' }),
  ],
  [
    'three machines that each use their own ZooKeeper server by name',
    propertiesFiles({ ...ZOOKEEPER_MODE, 'zookeeper.connect': 'k#:2181' }),
  ],
  [
    'three nodes on loopback addresses of their own',
    propertiesFiles({
      ...LOCAL,
      'controller.quorum.voters': '1@127.0.0.1:9093,2@127.0.0.2:9093,3@127.0.0.3:9093',
      listeners: 'PLAINTEXT://127.0.0.#:9092,CONTROLLER://127.0.0.#:9093',
      'advertised.listeners': 'PLAINTEXT://127.0.0.#:9092',
    }),
  ],
  ['a relative log directory on one machine', propertiesFiles({ ...LOCAL, 'log.dirs': './data' })],
  ['a comment after free text', withLine('broker.rack=a # the first zone')],
  ['a comment in pasted text', Object.values(withLine('log.retention.hours=168 # one week')).join('\n\n')],
  ['a reporter that the image has', kafkaServices('confluentinc/cp-server:7.7.1', { ...KRAFT, ...REPORTER })],
  ['a reporter in an image of one’s own', kafkaServices('example/kafka', { ...KRAFT, ...REPORTER })],
  ['voters that wait for the first one’s controller port', awaitingFirst('nc -z localhost 9093')],
  ['a Strimzi route with TLS', strimzi(9092).replace('port: 9092', 'port: 9092, type: route, tls: true')],
  ['a dynamic quorum in properties', propertiesFiles({ ...KRAFT, ...BOOTSTRAP })],
  ['a leftover zookeeper.connect with KRaft', kafkaServices(APACHE, { ...KRAFT, 'zookeeper.connect': 'z:2181' })],
  [
    'a template for the host',
    propertiesFiles({ ...KRAFT, 'advertised.listeners': 'PLAINTEXT://{{ inventory_hostname }}:9092' }),
  ],
  ['a variable for the host', propertiesFiles({ ...KRAFT, 'advertised.listeners': 'PLAINTEXT://${HOST}:9092' })],
  [
    'high ids that are not generated',
    propertiesFiles({ ...ZOOKEEPER_MODE, 'broker.id': '100#', 'broker.id.generation.enable': 'false' }),
  ],
  ['one file that is pasted twice', [1, 1].map((id) => propertiesText(KRAFT, id)).join('\n')],
  [
    'the properties of a service beside its Compose file',
    { 'compose.yml': kafkaServices(APACHE, KRAFT), 'server.properties': propertiesText(KRAFT, 1) },
  ],
  ['an excerpt without a mode', 'broker.id=1\ndefault.replication.factor=3'],
  [
    'an env file that leaves the id to its service',
    { 'kafka.env': 'KAFKA_PROCESS_ROLES=broker,controller\nKAFKA_NUM_PARTITIONS=3' },
  ],
  [
    'a zookeeper.properties with an ensemble',
    {
      ...propertiesFiles(ZOOKEEPER_MODE),
      'zookeeper.properties': `${ZOO}\ninitLimit=5\nsyncLimit=2\n${ZOO_MEMBERS}`,
    },
  ],
  ['one volume with a directory for each node', withVolume('data:/data', { 'log.dirs': '/data/#' })],
  [
    'one volume with a subpath for each node',
    withVolume({ type: 'volume', source: 'data', target: '/var/lib/kafka/data', volume: { subpath: 'k#' } }),
  ],
  [
    'a dedicated controller of Kafka 3.9 whose listener is the inter-broker listener',
    kafkaServices('apache/kafka:3.9.1', KRAFT, {
      ofLast: {
        'process.roles': 'controller',
        listeners: 'CONTROLLER://:9093',
        'advertised.listeners': undefined,
        'inter.broker.listener.name': 'CONTROLLER',
      },
    }),
  ],
  ['two Strimzi listeners', strimzi(9092, 9093)],
  [
    'a dedicated controller of an unknown image that names the brokers’ listener',
    kafkaServices(
      'example/kafka',
      { ...KRAFT, 'inter.broker.listener.name': 'PLAINTEXT' },
      { ofLast: { 'process.roles': 'controller', listeners: 'CONTROLLER://:9093', 'advertised.listeners': undefined } },
    ),
  ],
  ['anonymous volumes', withVolume('/var/lib/kafka/data')],
  [
    'a trailing comma before Kafka 4.2',
    kafkaServices('apache/kafka:4.1.0', { ...KRAFT, listeners: `${KRAFT['listeners']},` }),
  ],
  [
    'an id and addresses that the command computes',
    kafkaServices(
      APACHE,
      { ...KRAFT, 'node.id': undefined, 'advertised.listeners': 'PLAINTEXT://0.0.0.0:1' },
      {
        service: {
          command: 'sh -c "export KAFKA_NODE_ID=$$(id) KAFKA_ADVERTISED_LISTENERS=$$(address); /etc/kafka/docker/run"',
        },
      },
    ),
  ],
])('%s has no finding', (_, input) => {
  expect(startFindings(input)).toBe('');
});

test.each<[string, Input]>([
  [
    'a listener that is bound to an outside address',
    kafkaServices(APACHE, { ...KRAFT, listeners: 'PLAINTEXT://192.0.2.1:9092,CONTROLLER://:9093' }),
  ],
  [
    'a port that another service publishes too',
    compose({
      ...servicesOf('k', APACHE, KRAFT, { service: { ports: ['800#:9092'] } }),
      app: { image: 'app', ports: ['8001:80'] },
    }),
  ],
  ['quotes that reach the container', kafkaServices(APACHE, { ...KRAFT, 'process.roles': '"broker,controller"' })],
  ['one file under three names', propertiesFiles({ ...KRAFT, 'node.id': '1', 'advertised.listeners': undefined })],
  [
    'a majority that waits for a voter to list topics',
    awaitingFirst('kafka-topics.sh --bootstrap-server :9092 --list'),
  ],
  [
    'a cluster id of its own in each env file',
    Object.fromEntries(
      IDS.map((id) => [
        `k${id}.env`,
        `CLUSTER_ID=id-${id}
KAFKA_NODE_ID=${id}
KAFKA_PROCESS_ROLES=broker,controller`,
      ]),
    ),
  ],
  ['a broker with another ZooKeeper', propertiesFiles(ZOOKEEPER_MODE, { 'zookeeper.connect': 'other:2181' })],
])('%s gets no verdict', (_, input) => {
  expect(startFindings(input)).toMatch(/^unread: /);
});

test('a failure gets no verdict if a script of the service may correct it', () => {
  const service = { command: 'sh -c "prepare && /etc/kafka/docker/run"' };
  expect(startFindings(kafkaServices(APACHE, { ...KRAFT, 'inter.broker.listener.name': 'IN' }, { service }))).toMatch(
    /^unread: .*IN defined in.*may correct that\.$/,
  );
});

test('a message about listeners never quotes a credential', () => {
  const listeners = 'PLAINTEXT://me:hunter2@k#:9092,password=hunter2';
  expect(JSON.stringify(importTexts(propertiesFiles({ ...KRAFT, listeners })))).not.toContain('hunter2');
});

describe('a mounted server.properties', () => {
  test('makes a service with an image of its own a server', () => {
    const { cluster, nodeNames } = importTexts(caseFiles('mounted'));
    expect(startFindings(caseFiles('mounted'))).toBe('');
    expect([cluster.brokerConfigs['min.insync.replicas'], nodeNames?.map(({ names }) => names[0])]).toEqual([
      '2',
      ['kafka1', 'kafka2', 'kafka3'],
    ]);
  });

  const mountedAt = (target: string): Input => ({
    'compose.yml': kafkaServices(APACHE, KRAFT, { service: { volumes: [`./server.properties:${target}`] } }),
    'server.properties': 'min.insync.replicas=2',
  });

  test('gets no verdict where Apache’s image overwrites it', () => {
    expect(startFindings(mountedAt('/opt/kafka/config/server.properties'))).toMatch(
      /^unread: .*Mount the file at \/mnt/,
    );
  });

  test('has no effect, and causes a warning, where Apache’s image does not read it', () => {
    const { cluster, notes } = importTexts(mountedAt('/etc/kafka/server.properties'));
    expect(cluster.brokerConfigs).not.toHaveProperty(['min.insync.replicas']);
    expect(notes).toContain('does not read /etc/kafka/server.properties');
  });
});
