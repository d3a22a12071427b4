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
  servicesOf,
  startFindings,
  ZOOKEEPER_MODE,
  type Input,
  type Settings,
} from './start.test-support.ts';

const INITIAL = IDS.map((id) => `${id}@k${id}:9093:aGlnaHdhdGVyLWRpci0wM${'QgA'[id - 1]}`).join();
const DYNAMIC = { ...KRAFT, ...BOOTSTRAP };
const BITNAMI = { ...KRAFT, KAFKA_KRAFT_CLUSTER_ID: CLUSTER_ID };
const BITNAMI_DYNAMIC = { ...BITNAMI, ...BOOTSTRAP, KAFKA_INITIAL_CONTROLLERS: INITIAL };
const NO_QUORUM = { 'controller.quorum.voters': undefined };
const bitnami = (tag: string, ...rest: [Settings, Parameters<typeof kafkaServices>[2]?]): string =>
  kafkaServices(`bitnami/kafka:${tag}`, ...rest);

/** Returns three services that format and start Kafka themselves. The first may have other options than the rest. */
function withOwnCommand(settings: Settings, first: string | null, others = first): Input {
  const service = (options: string | null): object => {
    const format = options === null ? '' : `kafka-storage.sh format -c /s.properties ${options} && `;
    return {
      volumes: ['./server#.properties:/s.properties'],
      command: ['sh', '-c', `${format}kafka-server-start.sh /s.properties`],
    };
  };
  const services = (ids: readonly number[], options: string | null): object =>
    servicesOf('k', 'apache/kafka:4.4.0', {}, { ids, service: service(options) });
  return {
    'compose.yml': compose({ ...services([1], first), ...services([2, 3], others) }),
    ...propertiesFiles(settings),
  };
}

const ID = `-t ${CLUSTER_ID}`;

describe('a KRaft quorum', () => {
  test.each<[string, Input]>([
    ['static voters in Apache’s image', kafkaServices('apache/kafka', KRAFT)],
    ['static voters in Confluent’s image', kafkaServices('confluentinc/cp-kafka', { ...KRAFT, CLUSTER_ID: 'shop' })],
    [
      'a cluster id from an unset variable',
      kafkaServices('confluentinc/cp-kafka:7.6.0', { ...KRAFT, CLUSTER_ID: '${ID}' }),
    ],
    ['static voters in confluent-local', kafkaServices('confluentinc/confluent-local:7.6.0', KRAFT)],
    ['static voters in Bitnami’s 3.6', bitnami('3.6', BITNAMI)],
    ['KAFKA_CLUSTER_ID in Bitnami’s 4.0', bitnami('4.0', { ...KRAFT, KAFKA_CLUSTER_ID: CLUSTER_ID })],
    ['static voters in Bitnami’s last free image', kafkaServices('bitnamilegacy/kafka', BITNAMI)],
    ['KAFKA_KRAFT_VERSION=0 in Bitnami’s 4.3', bitnami('4.3', { ...BITNAMI, KAFKA_KRAFT_VERSION: '0' })],
    ['initial controllers in Bitnami’s 4.3', bitnami('4.3', BITNAMI_DYNAMIC)],
    ['one Bitnami 4.3 node without a quorum config', bitnami('4.3', { ...KRAFT, ...NO_QUORUM }, { ids: [1] })],
    [
      'one voter in Debezium’s 3.3',
      kafkaServices('quay.io/debezium/kafka:3.3', { ...KRAFT, 'controller.quorum.voters': '1@k1:9093' }, { ids: [1] }),
    ],
    ['static voters in an unknown image', kafkaServices('example/kafka', KRAFT)],
    ['static voters and a command', withOwnCommand(KRAFT, ID)],
    ['--initial-controllers', withOwnCommand(DYNAMIC, `${ID} --initial-controllers ${INITIAL}`)],
    [
      '--standalone with controllers that join',
      withOwnCommand({ ...DYNAMIC, 'controller.quorum.auto.join.enable': 'true' }, `${ID} -s`, `${ID} -N`),
    ],
    [
      'a command that adds the formatting to Confluent’s 7.3',
      kafkaServices('confluentinc/cp-kafka:7.3.0', KRAFT, {
        service: {
          command: [
            'sh',
            '-c',
            `echo "kafka-storage format ${ID} -c /k" >> /etc/confluent/docker/ensure; /etc/confluent/docker/run`,
          ],
        },
      }),
    ],
  ])('works with %s', (_, input) => {
    expect(startFindings(input)).toBe('');
  });

  test.each<[string, Input, RegExp]>([
    [
      'bootstrap servers in Apache’s image',
      caseFiles('dynamic-quorum.yml'),
      /apache.kafka:4.4.0 cannot .*bootstrap.servers alone.*known to work/,
    ],
    [
      'bootstrap servers in Confluent’s image',
      kafkaServices('confluentinc/cp-kafka:8.1.0', { ...DYNAMIC, CLUSTER_ID }),
      /bootstrap.servers alone/,
    ],
    [
      'bootstrap servers in Bitnami’s 4.3',
      bitnami('4.3', { ...BITNAMI, ...BOOTSTRAP }),
      /bootstrap.servers alone.*KAFKA_INITIAL_CONTROLLERS/,
    ],
    [
      'bootstrap servers before Kafka 3.9',
      kafkaServices('apache/kafka:3.8.1', DYNAMIC),
      /controller.quorum.voters is required/,
    ],
    ['static voters in Bitnami’s 4.3', bitnami('4.3', BITNAMI), /several controllers.*KAFKA_KRAFT_VERSION=0/],
    [
      'voters and initial controllers in Bitnami’s 4.3',
      bitnami('4.3', { ...BITNAMI, KAFKA_INITIAL_CONTROLLERS: INITIAL }),
      /formatted for a dynamic/,
    ],
    [
      'three Bitnami 4.3 nodes without a quorum config',
      bitnami('4.3', { ...BITNAMI, ...NO_QUORUM }),
      /separate quorums/,
    ],
    [
      'the alias for voters that Bitnami’s 4.3 ignores',
      bitnami('4.3', { ...BITNAMI, ...NO_QUORUM, KAFKA_CONTROLLER_QUORUM_VOTERS: KRAFT['controller.quorum.voters'] }),
      /separate quorums/,
    ],
    [
      'different cluster ids in Bitnami’s 4.0',
      bitnami('4.0', { ...KRAFT, KAFKA_CLUSTER_ID: 'cluster-#' }),
      /not share one cluster id/,
    ],
    [
      'only KAFKA_CLUSTER_ID in Bitnami’s 3.6',
      bitnami('3.6', { ...KRAFT, KAFKA_CLUSTER_ID: CLUSTER_ID }),
      /random one.*KAFKA_KRAFT_CLUSTER_ID/,
    ],
    [
      'no cluster id in Confluent’s image',
      kafkaServices('confluentinc/cp-kafka:7.6.0', KRAFT),
      /CLUSTER_ID is required/,
    ],
    [
      'a cluster id that is no UUID in Kafka 3.6',
      kafkaServices('confluentinc/cp-kafka:7.6.0', { ...KRAFT, CLUSTER_ID: 'shop' }),
      /must be a UUID/,
    ],
    [
      'Confluent’s image before 7.4',
      kafkaServices('confluentinc/cp-kafka:7.3.0', { ...KRAFT, CLUSTER_ID }),
      /known to work with: ZooKeeper/,
    ],
    ['several voters in Debezium’s 3.3', kafkaServices('quay.io/debezium/kafka:3.3', KRAFT), /several controllers/],
    [
      'initial controllers without directories',
      bitnami('4.3', { ...BITNAMI_DYNAMIC, KAFKA_INITIAL_CONTROLLERS: KRAFT['controller.quorum.voters'] }),
      /directory-id/,
    ],
    [
      'initial controllers on a wrong port',
      bitnami('4.3', { ...BITNAMI_DYNAMIC, KAFKA_INITIAL_CONTROLLERS: INITIAL.replace('k2:9093', 'k2:9092') }),
      /initial controller 2/,
    ],
    [
      'a Bitnami 4.3 broker whose default bootstrap server hides its voters',
      compose({
        ...servicesOf('k', 'bitnami/kafka:4.3', { ...BITNAMI, KAFKA_KRAFT_VERSION: '0' }),
        ...servicesOf(
          'k',
          'bitnami/kafka:4.3',
          { ...BITNAMI, 'process.roles': 'broker', listeners: 'PLAINTEXT://:9092' },
          { ids: [4] },
        ),
      }),
      /k4 has localhost:9093 in controller.quorum.bootstrap.servers/,
    ],
    ['a random id in each command', withOwnCommand(KRAFT, '-t $$(kafka-storage.sh random-uuid)'), /random one/],
    ['--standalone on each controller', withOwnCommand(DYNAMIC, `${ID} --standalone`), /separate quorums/],
    [
      '--no-initial-controllers on each controller',
      withOwnCommand(DYNAMIC, `${ID} --no-initial-controllers`),
      /no voter/,
    ],
    ['a command that formats a dynamic quorum without an option', withOwnCommand(DYNAMIC, ID), /Kafka cannot form/],
  ])('fails with %s', (_, input, reason) => {
    expect(startFindings(input).split('\n')).toEqual([
      expect.stringMatching(new RegExp(`^broken: .*${reason.source}`)),
    ]);
  });

  test.each<[string, Input, RegExp]>([
    ['bootstrap servers in an unknown image', kafkaServices('example/kafka', DYNAMIC), /not known to form/],
    [
      'KRaft in wurstmeister’s image',
      kafkaServices('wurstmeister/kafka', {
        ...KRAFT,
        'listener.security.protocol.map': 'PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT',
      }),
      /not known to form/,
    ],
    ['static voters in Bitnami’s latest', bitnami('latest', BITNAMI), /not known to form/],
    [
      'only KAFKA_CLUSTER_ID in Bitnami’s 3.9',
      bitnami('3.9', { ...KRAFT, KAFKA_CLUSTER_ID: CLUSTER_ID }),
      /KAFKA_KRAFT_CLUSTER_ID/,
    ],
    ['an initial controller that no service is', bitnami('4.3', BITNAMI_DYNAMIC, { ids: [1, 2] }), /does not define/],
    ['a command that does not format', withOwnCommand(KRAFT, null), /formats its storage/],
    [
      'controllers that stay observers',
      withOwnCommand(DYNAMIC, `${ID} -s`, `${ID} -N`),
      /k2, k3\. They stay observers/,
    ],
    ['voters and --standalone', withOwnCommand(KRAFT, `${ID} --standalone`), /not known to form/],
  ])('gets no verdict with %s', (_, input, reason) => {
    expect(startFindings(input).split('\n')).toEqual([
      expect.stringMatching(new RegExp(`^unread: .*${reason.source}`)),
    ]);
  });

  test('in Bitnami’s 4.0 has a warning that it depends on the build', () => {
    expect(importTexts(bitnami('4.0', BITNAMI)).notes).toContain('assumed to be an early build');
  });
});

const SERVERS = IDS.map((id) => `z${id}:2888:3888`);
const OFFICIAL = {
  ZOO_MY_ID: '#',
  ZOO_SERVERS: SERVERS.map((server, i) => `server.${i + 1}=${server};2181`).join(' '),
};
const CONFLUENT = { ZOOKEEPER_SERVER_ID: '#', ZOOKEEPER_CLIENT_PORT: '2181', ZOOKEEPER_SERVERS: SERVERS.join(';') };
const BITNAMI_ZOO = { ZOO_SERVER_ID: '#', ZOO_SERVERS: SERVERS.join(), ALLOW_ANONYMOUS_LOGIN: 'yes' };
const CP_ZOOKEEPER = 'confluentinc/cp-zookeeper:7.6.0';

function withEnsemble(
  image: string,
  settings: Settings,
  options?: Parameters<typeof servicesOf>[3],
  kafka = 'confluentinc/cp-kafka:7.6.0',
): string {
  return compose({ ...servicesOf('z', image, settings, options), ...servicesOf('k', kafka, ZOOKEEPER_MODE) });
}

const ZOO_CFG = `dataDir=/data\n${OFFICIAL.ZOO_SERVERS.replaceAll(' ', '\n')}`;
const MOUNTED_ENSEMBLE = withEnsemble(
  'zookeeper',
  { ZOO_MY_ID: '#' },
  { service: { volumes: ['./zoo.cfg:/conf/zoo.cfg'] } },
);

describe('a ZooKeeper ensemble', () => {
  test.each<[string, Input]>([
    ['the official image', withEnsemble('zookeeper:3.9', OFFICIAL)],
    [
      '0.0.0.0 as its own address',
      withEnsemble('zookeeper', OFFICIAL, { ofLast: { ZOO_SERVERS: OFFICIAL.ZOO_SERVERS.replace('z3', '0.0.0.0') } }),
    ],
    [
      'no client port in the official 3.4',
      withEnsemble('zookeeper:3.4.9', { ...OFFICIAL, ZOO_SERVERS: OFFICIAL.ZOO_SERVERS.replaceAll(';2181', '') }),
    ],
    ['Confluent’s image', withEnsemble(CP_ZOOKEEPER, CONFLUENT)],
    ['Bitnami’s image', withEnsemble('bitnami/zookeeper:3.8', BITNAMI_ZOO)],
    [
      'ids in Bitnami’s list',
      withEnsemble('bitnami/zookeeper:3.8', {
        ...BITNAMI_ZOO,
        ZOO_SERVER_ID: '1#',
        ZOO_SERVERS: SERVERS.map((one, i) => `${one}::1${i + 1}`).join(),
      }),
    ],
    ['a copy of a known image', withEnsemble('registry.example/zookeeper', OFFICIAL)],
    ['a mounted file', { 'compose.yml': MOUNTED_ENSEMBLE, 'zoo.cfg': `initLimit=5\nsyncLimit=2\n${ZOO_CFG}` }],
    ['wurstmeister’s latest Kafka', withEnsemble('zookeeper', OFFICIAL, {}, 'wurstmeister/kafka:latest')],
    [
      'the latest build of an image that ended before Kafka 4',
      withEnsemble('zookeeper', OFFICIAL, {}, 'confluentinc/cp-enterprise-kafka:latest'),
    ],
    [
      'the tag that the failure of latest names',
      withEnsemble('zookeeper', OFFICIAL, {}, 'confluentinc/cp-kafka:7.9.0'),
    ],
  ])('works with %s', (_, input) => {
    expect(startFindings(input)).toBe('');
  });

  test.each<[string, Input, RegExp]>([
    ['the tag latest', caseFiles('latest-zookeeper.yml'), /does not run with ZooKeeper.*confluentinc.cp-kafka:7.9.0/],
    ['Bitnami’s latest Kafka', withEnsemble('zookeeper', OFFICIAL, {}, 'bitnami/kafka'), /bitnamilegacy.kafka:3.9/],
    [
      'Apache’s entry point',
      withEnsemble('zookeeper', OFFICIAL, {}, 'apache/kafka:3.9.1'),
      /cannot form a quorum with ZooKeeper/,
    ],
    [
      'Bitnami’s 2.8 without its consent to plaintext',
      withEnsemble('zookeeper', OFFICIAL, {}, 'bitnami/kafka:2.8.1'),
      /ALLOW_PLAINTEXT_LISTENER/,
    ],
    ['a mounted file without initLimit', { 'compose.yml': MOUNTED_ENSEMBLE, 'zoo.cfg': ZOO_CFG }, /initLimit/],
    [
      'commas in Confluent’s list',
      withEnsemble(CP_ZOOKEEPER, { ...CONFLUENT, ZOOKEEPER_SERVERS: SERVERS.join() }),
      /host:port:port/,
    ],
    [
      'the clients’ addresses as the list',
      withEnsemble(CP_ZOOKEEPER, { ...CONFLUENT, ZOOKEEPER_SERVERS: 'z1:2181;z2:2181;z3:2181' }),
      /host:port:port/,
    ],
    [
      'the official list in Bitnami’s image',
      withEnsemble('bitnami/zookeeper', { ...BITNAMI_ZOO, ZOO_SERVERS: OFFICIAL.ZOO_SERVERS.replaceAll(';2181', '') }),
      /host:port:port/,
    ],
    [
      'the client port between the servers',
      withEnsemble(CP_ZOOKEEPER, {
        ...CONFLUENT,
        ZOOKEEPER_SERVERS: CONFLUENT.ZOOKEEPER_SERVERS.replaceAll('2888', '2181'),
      }),
      /z1:2181 both/,
    ],
    ['another image’s variables', caseFiles('no-ensemble.yml'), /zk1, zk2, zk3\. .*in ZOO_SERVERS/],
    ['wurstmeister’s image', withEnsemble('wurstmeister/zookeeper', OFFICIAL), /no ensemble/],
    [
      'the default id on each server',
      withEnsemble('zookeeper', { ...OFFICIAL, ZOO_MY_ID: undefined }),
      /have the id 1/,
    ],
    [
      'an id that is not in the list',
      withEnsemble(CP_ZOOKEEPER, CONFLUENT, { ofLast: { ZOOKEEPER_SERVER_ID: '4' } }),
      /must be in its list/,
    ],
    [
      'a list in another order',
      withEnsemble(CP_ZOOKEEPER, { ...CONFLUENT, ZOOKEEPER_SERVERS: SERVERS.toReversed().join(';') }),
      /has z3 for server 1/,
    ],
    [
      'localhost in the list',
      withEnsemble(CP_ZOOKEEPER, {
        ...CONFLUENT,
        ZOOKEEPER_SERVERS: CONFLUENT.ZOOKEEPER_SERVERS.replaceAll(/z\d/g, 'localhost'),
      }),
      /localhost/,
    ],
    [
      'no client port',
      withEnsemble('zookeeper:3.9', { ...OFFICIAL, ZOO_SERVERS: OFFICIAL.ZOO_SERVERS.replaceAll(';2181', '') }),
      /;2181/,
    ],
    [
      'no client port in Confluent’s image',
      withEnsemble(CP_ZOOKEEPER, { ...CONFLUENT, ZOOKEEPER_CLIENT_PORT: undefined }),
      /ZOOKEEPER_CLIENT_PORT/,
    ],
    [
      'no login setting in Bitnami’s image',
      withEnsemble('bitnami/zookeeper', { ...BITNAMI_ZOO, ALLOW_ANONYMOUS_LOGIN: undefined }),
      /ALLOW_ANONYMOUS_LOGIN/,
    ],
    [
      'one volume',
      withEnsemble('zookeeper', OFFICIAL, { service: { volumes: ['zoo:/data'] } }),
      /keep their data in zoo/,
    ],
  ])('fails with %s', (_, input, reason) => {
    expect(startFindings(input)).toMatch(new RegExp(`^broken: .*${reason.source}`, 'm'));
  });

  test.each<[string, Input]>([
    ['a mounted file that was not given', MOUNTED_ENSEMBLE],
    ['a listed server that no service is', withEnsemble('zookeeper', OFFICIAL, { ids: [1, 2] })],
    [
      'an observer',
      withEnsemble(CP_ZOOKEEPER, { ...CONFLUENT, ZOOKEEPER_SERVERS: `${CONFLUENT.ZOOKEEPER_SERVERS}:observer` }),
    ],
    ['variables of an unknown image', withEnsemble('example/zookeeper', { ZK_SERVERS: SERVERS.join() })],
  ])('gets no verdict with %s', (_, input) => {
    expect(startFindings(input)).toMatch(/^unread: The start cannot be checked for these servers: z1, z2/);
  });
});

const ON_HOST = { network_mode: 'host' };

describe.each<[string, { readonly address: string; readonly zooKeeper?: object; readonly broker?: object }]>([
  ['their service names', { address: 'z#:218#' }],
  ['their aliases', { address: 'Keeper#:218#', zooKeeper: { networks: { default: { aliases: ['keeper#'] } } } }],
  ['ports on the host’s network', { address: 'localhost:218#', zooKeeper: ON_HOST, broker: ON_HOST }],
  ['published ports', { address: 'host.docker.internal:318#', zooKeeper: { ports: ['318#:218#'] } }],
])('ZooKeeper servers that run alone, and that brokers find by %s,', (_, { address, zooKeeper = {}, broker = {} }) => {
  const namedBy = (ids: readonly number[], chroot: string): string => {
    const settings = {
      ...ZOOKEEPER_MODE,
      listeners: 'PLAINTEXT://:909#',
      'advertised.listeners': `PLAINTEXT://${broker === ON_HOST ? 'localhost' : 'k#'}:909#`,
      'zookeeper.connect': ids.map((id) => address.replaceAll('#', String(id))).join() + chroot,
    };
    return compose({
      ...servicesOf('z', CP_ZOOKEEPER, { ZOOKEEPER_CLIENT_PORT: '218#' }, { service: zooKeeper }),
      ...servicesOf('k', 'confluentinc/cp-kafka:7.6.0', settings, { service: broker }),
    });
  };

  test.each(['', '/kafka'])('are left out unless a broker names them (chroot "%s")', (chroot) => {
    expect(startFindings(namedBy([2], chroot))).toBe('');
    expect(importTexts(namedBy([2], chroot)).notes).toMatch(/: z1, z3\b/);
  });

  test.each(['', '/kafka'])('fail if the brokers name several (chroot "%s")', (chroot) => {
    expect(startFindings(namedBy([1, 3], chroot))).toMatch(/^broken: .*: z1, z3\. .*no ensemble/);
  });
});

describe('brokers beside ZooKeeper servers that run alone', () => {
  const findingsOf = (connect: string, zooKeepers: object): string =>
    startFindings(
      compose({
        ...zooKeepers,
        ...servicesOf('k', 'confluentinc/cp-kafka:7.6.0', { ...ZOOKEEPER_MODE, 'zookeeper.connect': connect }),
      }),
    );
  const alone = (service: object): object =>
    servicesOf('z', CP_ZOOKEEPER, { ZOOKEEPER_CLIENT_PORT: '2181' }, { service });

  test.each([
    'z1:2181,shop-z2-1:2181',
    'z1:2181,${SECOND}:2181/kafka',
    'z1:2181,proxy:2181',
    'z1:2181,zk.example.com:3182',
    'z1:2181,host.docker.internal:${PORT}',
    'host.docker.internal:4181',
  ])('get no verdict with an address that cannot be followed, as in %s', (connect) => {
    const zooKeepers = { ...alone({ ports: ['318#:2181', '418#:2888'] }), proxy: { image: 'haproxy' } };
    expect(findingsOf(connect, zooKeepers)).toMatch(/^unread: .*z1, z2, z3\. .*does not show which of them/);
  });

  test('fail if one alias leads to all of them', () => {
    const zooKeepers = alone({ networks: { default: { aliases: ['zk'] } } });
    expect(findingsOf('zk:2181', zooKeepers)).toMatch(/^broken: .*: z1, z2, z3\. .*no ensemble/);
  });

  test('use the one with that alias on their network, and not a service with that name on another', () => {
    const zooKeepers = {
      zookeeper: { image: 'zookeeper', networks: ['search'] },
      zoo: { image: CP_ZOOKEEPER, networks: { default: { aliases: ['zookeeper'] } } },
    };
    expect(findingsOf('zookeeper:2181', zooKeepers)).toMatch(/^broken: .*: zoo\. .*ZOOKEEPER_CLIENT_PORT/);
  });
});

describe('brokers that use one ZooKeeper service', () => {
  const ZOO = { image: CP_ZOOKEEPER, environment: { ZOOKEEPER_CLIENT_PORT: '2181' } };
  const findingsOf = (connect: string, broker: object, zoo: object, others: object = {}): string => {
    const settings = {
      ...ZOOKEEPER_MODE,
      listeners: 'PLAINTEXT://:909#',
      'advertised.listeners': `PLAINTEXT://${broker === ON_HOST ? 'localhost' : 'k#'}:909#`,
      'zookeeper.connect': connect,
    };
    const brokers = servicesOf('k', 'confluentinc/cp-kafka:7.6.0', settings, { service: broker });
    return startFindings(compose({ zoo: { ...ZOO, ...zoo }, ...others, ...brokers }));
  };
  const GATEWAY = { extra_hosts: ['zoo:host-gateway'] };

  describe.each<[host: string, where: string, broker: object]>([
    ['localhost', 'the host’s network', ON_HOST],
    ['zoo', 'the host’s network', ON_HOST],
    ['host.docker.internal', 'a Docker network', {}],
    ['zoo', 'a Docker network with that name for the host', GATEWAY],
  ])('at %s, from %s,', (host, _, broker) => {
    test.each<[port: number, zoo: object]>([
      [2181, ON_HOST],
      [3181, { ports: ['3181:2181'] }],
      [3181, { ports: ['${PORT}:2181'] }],
      [2182, { ...ON_HOST, environment: { ZOOKEEPER_CLIENT_PORT: '2182' } }],
    ])('pass with port %i of %j', (port, zoo) => {
      expect(findingsOf(`${host}:${port}/kafka`, broker, zoo)).toBe('');
    });

    test.each<[port: number, zoo: object]>([
      [2181, {}],
      [2182, ON_HOST],
      [2181, { ports: ['3181:2181'] }],
      [2181, { ports: ['2181:2888'] }],
    ])('get no verdict with port %i of %j', (port, zoo) => {
      expect(findingsOf(`${host}:${port}/kafka`, broker, zoo)).toMatch(/^unread: .*k1, k2, k3\. .*not known to lead/);
    });
  });

  test('pass if a proxy publishes the port, or another of their addresses works', () => {
    expect(findingsOf('localhost:2181', ON_HOST, {}, { proxy: { image: 'haproxy', ports: ['2181:80'] } })).toBe('');
    expect(findingsOf('localhost:2182,localhost:2181', ON_HOST, ON_HOST)).toBe('');
  });

  test('get no verdict if they use its name from a Docker network that it is not on', () => {
    expect(findingsOf('zoo:2181', {}, ON_HOST)).toMatch(/^unread: .*not known to lead/);
  });

  test('get no verdict if another service publishes its port', () => {
    const ports = ['2181:2181'];
    expect(findingsOf('zoo:2181', {}, { ports }, { search: { image: 'zookeeper', ports } })).toMatch(
      /^unread: .*publish port 2181.*zoo, search/,
    );
  });

  test('fail if another ZooKeeper has its directory, but not if two others share one', () => {
    const other = { image: 'zookeeper', volumes: ['zk:/data'] };
    const volumes = ['zk:/var/lib/zookeeper/data'];
    expect(findingsOf('zoo:2181', {}, { volumes }, { search: other })).toMatch(/^broken: .*zoo, search.*data in zk/);
    expect(findingsOf('zoo:2181', {}, {}, { search: other, jobs: other })).toBe('');
  });

  test('fail if it has several replicas', () => {
    expect(findingsOf('zoo:2181', {}, { deploy: { replicas: 3 } })).toMatch(/^broken: .*no ensemble/);
  });

  test.each([{ volumes: ['./zoo.cfg:/conf/zoo.cfg'] }, { command: 'zkServer.sh start-foreground' }])(
    'pass beside another ZooKeeper whose list is not known: %j',
    (search) => {
      expect(findingsOf('zoo:2181', {}, {}, { search: { image: 'zookeeper', ...search } })).toBe('');
    },
  );
});

test('voters on the host’s network get no verdict unless they have their listeners’ ports', () => {
  const withPorts = (prefix: number): string =>
    kafkaServices(
      'apache/kafka:4.4.0',
      {
        ...KRAFT,
        'controller.quorum.voters': [1, 2, 3].map((id) => `${id}@localhost:${prefix}${id}`).join(),
        listeners: 'PLAINTEXT://:909#,CONTROLLER://:919#',
        'advertised.listeners': 'PLAINTEXT://localhost:909#',
      },
      { service: ON_HOST },
    );
  expect(startFindings(withPorts(919))).toBe('');
  expect(startFindings(withPorts(929))).toMatch(/^unread: .*has localhost:9291 for controller 1/);
});

const controllerRole = { ...KRAFT, 'process.roles': 'controller', listeners: 'CONTROLLER://:9093' };

describe.each<[string, object]>([
  ['combined nodes', servicesOf('k', 'apache/kafka:4.4.0', KRAFT)],
  [
    'separate controllers',
    {
      ...servicesOf('k', 'apache/kafka:4.4.0', { ...controllerRole, 'advertised.listeners': undefined }),
      ...servicesOf(
        'k',
        'apache/kafka:4.4.0',
        { ...KRAFT, 'process.roles': 'broker', listeners: 'PLAINTEXT://:9092' },
        { ids: [4, 5] },
      ),
    },
  ],
  [
    'ZooKeeper',
    { ...servicesOf('z', CP_ZOOKEEPER, CONFLUENT), ...servicesOf('k', 'confluentinc/cp-kafka:7.6.0', ZOOKEEPER_MODE) },
  ],
])('a sound cluster with %s', (_, services) => {
  test('does not fail, whichever of its services are in a file that was not given', () => {
    const all = Object.entries(services);
    let parts: (typeof all)[] = [[]];
    for (const service of all) parts = parts.flatMap((part) => [part, [...part, service]]);
    // Only a host name such as kafka-k1 is taken for a missing container, and not for a host outside Docker.
    const failing = parts
      .filter((part) => part.some(([name]) => name.startsWith('k')))
      .map((part) => compose(Object.fromEntries(part)).replaceAll(/\b([kz]\d)\b/g, 'kafka-$1'))
      .flatMap((text) => startFindings(text).match(/^broken: .*/gm) ?? []);
    expect(failing).toEqual([]);
  });
});
