import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { required } from '../../engine/kernel/assert.ts';
import { importTexts } from '../../kafka-tools/import/import.test-support.ts';
import { parseScenario } from '../../scenario/format/parse-scenario.ts';
import { decodeLink, encodeLink } from '../../scenario/links/link.ts';
import { runOfScenario } from '../../app/files/parse-import.ts';
import { compose, kraftNode, threeNodes, withZooKeeper } from '../../testing/docker-questions/compose-files.ts';
import { predictConnections } from './predict-connections.ts';

const [CONFLUENT, WURSTMEISTER] = ['confluentinc/cp-kafka:7.6.0', 'wurstmeister/kafka'];
const ADVERTISED = 'KAFKA_ADVERTISED_LISTENERS';
const one = (...args: Parameters<typeof kraftNode>): string => compose({ kafka: kraftNode(...args) });
const inside = (host: string) => ({ [ADVERTISED]: `IN://${host}:19092,OUT://localhost:9092` });
const outside = (address: string) => ({ [ADVERTISED]: `IN://kafka:19092,OUT://${address}` });
const bound = (host: string, controller = '') => ({
  KAFKA_LISTENERS: `IN://:19092,OUT://${host}:9092,CONTROLLER://${controller}:9093`,
});
const PLAIN = { [ADVERTISED]: 'PLAINTEXT://kafka:9092' };

function predict(input: Parameters<typeof importTexts>[0]) {
  const { containers, findings = [] } = importTexts(input);
  const { host, container, services } = predictConnections(required(containers, 'containers'));
  const all = [host, container, ...services];
  return {
    works: all.map(({ works }) => works),
    text: all.map(({ bootstrap, reason }) => `${bootstrap} ${reason.en}`).join('\n'),
    faults: findings
      .filter(({ kind }) => kind === 'broken' || kind === 'unread')
      .map(({ kind, text }) => `${kind}: ${text.en}`),
  };
}

test.each<[unknown, boolean | null, string]>([
  ['127.0.0.1:9092:9092/tcp', true, 'localhost:9092'],
  [{ target: 9092, published: '9092', host_ip: '0.0.0.0' }, true, 'localhost:9092'],
  ['9000-9100:9000-9100', true, 'localhost:9092'],
  ['${PORT:-9092}:9092', true, 'localhost:9092'],
  ['9092:9092/udp', false, 'not a fault'],
  [9092, false, 'random port'],
  [{ target: 9092 }, false, 'random port'],
  ['9094:9092', false, 'no broker publishes port 9092'],
  ['9092-9094:9092', null, '9092-9094:9092'],
  ['192.0.2.1:9092:9092', null, '192.0.2.1'],
  ['${PORT}:9092', null, '${PORT}'],
])('the port %j gives the host the verdict %s', (port, works, text) => {
  expect(predict(one({}, { ports: [port] }))).toEqual({
    works: [works, true],
    text: expect.stringContaining(text),
    faults: [],
  });
});

test.each<[string, string, (boolean | null)[], string]>([
  ['expose', one({}, { ports: undefined, expose: [9092] }), [false, true], 'null No broker publishes'],
  ['a container name', one(inside('broker'), { container_name: 'broker' }), [true, true], 'kafka:19092'],
  ['an alias', one(inside('broker'), { networks: { a: { aliases: ['broker'] } } }), [true, true], 'IN'],
  ['a fixed address', one(inside('192.0.2.5'), { networks: { a: { ipv4_address: '192.0.2.5' } } }), [true, true], 'IN'],
  ['a wrong name', one(inside('broker')), [true, false], 'the name broker'],
  ['a generated name', one(inside('shop-kafka-1')), [true, null], 'shop-kafka-1'],
  [
    'an external network',
    compose({ kafka: kraftNode(inside('broker')) }, { networks: { default: { external: true } } }),
    [true, null],
    'broker',
  ],
  [
    'an internal network',
    compose({ kafka: kraftNode() }, { networks: { default: { internal: true } } }),
    [null, true],
    'internal',
  ],
  [
    'a proxy',
    compose({ kafka: kraftNode(inside('proxy'), { ports: [] }), proxy: { image: 'p', ports: ['9092:9092'] } }),
    [null, null],
    'Another service',
  ],
  ['spaces', one({ [ADVERTISED]: 'IN://kafka:19092, OUT://localhost:9092\n' }), [true, true], 'OUT'],
  ['a variable as its tag', withZooKeeper('confluentinc/cp-kafka:${TAG}', PLAIN), [false, true], 'assumed to be one'],
  [
    'replicas with unknown hosts',
    withZooKeeper(WURSTMEISTER, { HOSTNAME_COMMAND: 'x' }, { ports: [9092], scale: 2 }),
    [null, null],
    'HOSTNAME_COMMAND, whose',
  ],
  [
    'a loopback port behind the gateway',
    withZooKeeper(
      CONFLUENT,
      { [ADVERTISED]: 'PLAINTEXT://host.docker.internal:9092' },
      { ports: ['127.0.0.1:9092:9092'], extra_hosts: { 'host.docker.internal': 'host-gateway' } },
    ),
    [null, null],
    'host.docker.internal',
  ],
  ['an unset host', one(outside('${HOST_IP}:9092')), [null, true], 'HOST_IP'],
  ['an unset port', one(outside('localhost:${PORT}')), [null, null], 'PORT'],
  ['an unset list', one({ KAFKA_LISTENERS: '${ALL}' }), [null, null], 'ALL'],
  ['an outside host', one(outside('kafka.example.com:9092')), [null, true], 'kafka.example.com'],
  ['a listener on localhost', one(bound('localhost')), [false, true], 'bound only to localhost'],
  [
    'a listener in one of two networks',
    one(bound('kafka'), { networks: ['a', 'b'] }),
    [null, true],
    'several networks',
  ],
  ['the host’s network', one({}, { network_mode: 'host', ports: [] }), [null, null], 'network_mode'],
  ['an unknown image', one({}, { image: 'example/kafka' }), [null, null], 'example/kafka'],
  [
    'a command that sets listeners',
    one({}, { command: 'sh -c "KAFKA_LISTENERS=x /etc/kafka/docker/run"' }),
    [null, null],
    'command',
  ],
  ['a trailing comma', one(outside('localhost:9092,')), [null, null], 'differs between Kafka versions'],
  [
    'SASL',
    one({ KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: 'IN:PLAINTEXT,OUT:SASL_SSL,CONTROLLER:PLAINTEXT' }),
    [true, true],
    'SASL and TLS',
  ],
  [
    'a secure and a plain listener',
    one({
      ...outside('kafka:9092'),
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: 'IN:SSL,OUT:PLAINTEXT,CONTROLLER:PLAINTEXT',
    }),
    [false, true],
    'kafka:9092 The client',
  ],
  [
    'Apache’s sample file',
    compose({ kafka: { image: 'apache/kafka', ports: ['9092:9092'] } }),
    [true, false],
    'that container itself',
  ],
  [
    'confluent-local',
    compose({ kafka: { image: 'confluentinc/confluent-local', ports: ['9092:9092'] } }),
    [true, false],
    'PLAINTEXT_HOST',
  ],
  [
    'Confluent’s derived listeners',
    withZooKeeper(CONFLUENT, {
      [ADVERTISED]: 'PLAINTEXT://kafka:7000',
      KAFKA_BROKER_ID: '1001',
      KAFKA_RESERVED_BROKER_MAX_ID: '2000',
    }),
    [false, true],
    'kafka:7000',
  ],
  [
    'HOSTNAME_COMMAND',
    withZooKeeper(WURSTMEISTER, { HOSTNAME_COMMAND: 'hostname -i' }),
    [null, null],
    'HOSTNAME_COMMAND',
  ],
  ['Debezium’s defaults', withZooKeeper('quay.io/debezium/kafka:2.7', {}), [null, true], 'IP address'],
  [
    'replicas',
    withZooKeeper(WURSTMEISTER, { KAFKA_LISTENERS: 'PLAINTEXT://:9092' }, { ports: [], scale: 3 }),
    [false, true],
    'kafka:9092',
  ],
  [
    'one host port for three brokers',
    compose(threeNodes((id) => ({ [ADVERTISED]: `IN://k${id}:19092,OUT://localhost:8001` }))),
    [false, true],
    'reaches broker 1',
  ],
])('a file with %s gets its verdicts and no fault', (_, file, works, text) => {
  expect(predict(file)).toEqual({ works, text: expect.stringContaining(text), faults: [] });
});

test.each<[string, string]>([
  ['nonroutable', one(outside('0.0.0.0:9092'))],
  ['already allocated', compose(threeNodes(undefined, { ports: ['9092:9092'] }))],
  ['already allocated', withZooKeeper(CONFLUENT, PLAIN, { deploy: { replicas: 2 } })],
  ['inter-broker', compose(threeNodes(() => ({ KAFKA_INTER_BROKER_LISTENER_NAME: 'OUT' })))],
  ['already registered', withZooKeeper(CONFLUENT, PLAIN, { ports: [], scale: 2 })],
  ['1@broker:9093', one({ KAFKA_CONTROLLER_QUORUM_VOTERS: '1@broker:9093' })],
  ['1@kafka:9092', one({ KAFKA_CONTROLLER_QUORUM_VOTERS: '1@kafka:9092' })],
  ['1@kafka:9093', one(bound('', 'localhost'))],
  ['localhost:2181', withZooKeeper(CONFLUENT, { ...PLAIN, KAFKA_ZOOKEEPER_CONNECT: 'localhost:2181/a' })],
  ['zk:22181', withZooKeeper(CONFLUENT, { ...PLAIN, KAFKA_ZOOKEEPER_CONNECT: 'zk:22181' })],
  ['zk:2181', withZooKeeper(CONFLUENT, PLAIN, { networks: ['other'] })],
  ['unless KAFKA_ADVERTISED_LISTENERS', withZooKeeper(CONFLUENT, {})],
  ['if KAFKA_PORT', withZooKeeper(CONFLUENT, { ...PLAIN, KAFKA_PORT: '9092' })],
  ['unless KAFKA_LISTENERS', withZooKeeper(WURSTMEISTER, PLAIN)],
])('a cluster is broken by %s', (cause, file) => {
  expect(predict(file).faults).toEqual([expect.stringMatching(`^broken: .*${cause}`)]);
});

test.each<[string, string, (boolean | null)[]]>([
  ['ZooKeeper with the tag latest', withZooKeeper('confluentinc/cp-kafka', PLAIN), [false, false]],
  ['a rule of Kafka 3.9.0', one(bound('', '0.0.0.0'), { image: 'apache/kafka:3.9.0' }), [false, false]],
  ['invalid listeners in an unknown image', one(outside('0.0.0.0:9092'), { image: 'example/kafka' }), [false, false]],
  ['a listener on an outside address', one(bound('192.0.2.1')), [null, null]],
  ['quotes in a value', one({ [ADVERTISED]: '"IN://kafka:19092"' }), [null, null]],
])('no client is said to connect to a server that does not or may not start, because of %s', (_, file, works) => {
  expect(predict(file).works).toEqual(works);
});

describe('a mounted script', () => {
  const text = readFileSync(new URL('../../testing/cases/drill/unused-script.yml', import.meta.url), 'utf8');

  test('that nothing runs leaves the verdicts as they are without it', () => {
    expect(predict(text)).toEqual(predict(text.replaceAll(/.*entrypoint.*\n/g, '')));
    expect(predict(text).works).toEqual([false, true]);
  });

  test('that replaces a file of the image’s entry point leaves the connections undecided', () => {
    expect(predict(text.replaceAll(':/entrypoint.sh', ':/etc/kafka/docker/configure')).works).toEqual([null, null]);
  });
});

test.each<[object, (boolean | null)[]]>([
  [{ links: ['kafka:bus'], environment: { KAFKA_BROKERS: 'bus:19092' } }, [true]],
  [{ extra_hosts: ['gate=host-gateway'], environment: { BOOTSTRAP_SERVERS: 'gate:9092' } }, [false]],
  [{ command: 'tool --bootstrap-server kafka:9092' }, [false]],
  [{ environment: { BOOTSTRAP_SERVERS: 'kafka:9092,kafka:19092' } }, [null]],
  [{ environment: ['BOOTSTRAP_SERVERS'] }, [null]],
  [{ network_mode: 'service:kafka', environment: { BOOTSTRAP_SERVERS: 'localhost:9092' } }, [null]],
  [{ environment: { MQTT_BROKER: 'mqtt:1883', KAFKA_ZOOKEEPER_HOSTS: 'zk:2181' } }, []],
])('the service %j gets the verdicts %j', (app, works) => {
  expect(predict(compose({ kafka: kraftNode(), app: { image: 'app', ...app } })).works).toEqual([true, true, ...works]);
});

test.each([
  ['["9092:9092", "1:1"]', true],
  ['!override ["1:1"]', false],
  ['!reset []', false],
])('an override file with the ports %s gives the host the verdict %s', (ports, works) => {
  const override = `services:\n  kafka:\n    ports: ${ports}`;
  expect(predict({ 'compose.yml': one(), 'override.yml': override }).works).toEqual([works, true]);
});

describe('the containers of a scenario', () => {
  test('hold no secret', () => {
    const app = { image: 'app', environment: { KAFKA_BROKERS: 'kafka://me:hunter2@kafka:9092' } };
    const kafka = kraftNode(
      { ...outside('me:hunter2@x:1'), KAFKA_SSL_KEY_PASSWORD: 'hunter2' },
      { ports: ['${TOKEN:-hunter2}:9092'] },
    );
    expect(JSON.stringify(importTexts(compose({ kafka, app })).containers)).not.toContain('hunter2');
  });

  test('are kept in a link', () => {
    const { notes: _, ...scenario } = importTexts(one());
    const link = encodeLink(runOfScenario(scenario, 0));
    const decoded = decodeLink(link.ok ? link.link : link.reason);
    expect(decoded.ok && decoded.run.scenario.containers).toEqual(required(scenario.containers, 'containers'));
  });

  test('are rejected with a duplicate broker', () => {
    const { notes: _, containers, ...scenario } = importTexts(one());
    const brokers = containers?.brokers.flatMap((broker) => [broker, broker]);
    expect(parseScenario({ ...scenario, containers: { ...containers, brokers } })).toMatchObject({
      path: 'containers.brokers[1].brokerId',
    });
  });
});

test.each([
  [['kafka'], true],
  [{ kafka: { condition: 'service_started' } }, true],
  [{ kafka: { condition: 'service_healthy' } }, false],
])('a service with depends_on %j is warned about the start order: %s', (dependsOn, isWarned) => {
  const app = { image: 'example/app', depends_on: dependsOn, environment: { BOOTSTRAP_SERVERS: 'kafka:19092' } };
  const { works, text } = predict(compose({ kafka: kraftNode(), app }));
  expect([works[2], text.includes('before the broker is ready')]).toEqual([true, isWarned]);
});

test.each([
  ['an unset port', (text: string) => text.replaceAll('OUT://localhost:9092', 'OUT://localhost:${PORT}')],
  ['an image of its own', (text: string) => text.replaceAll(/apache\/kafka/g, 'example/server')],
])('brokers that advertise localhost to each other are broken even with %s', (_, change) => {
  const node = (id: number) =>
    kraftNode(
      { ...inside('localhost'), KAFKA_NODE_ID: String(id), KAFKA_CONTROLLER_QUORUM_VOTERS: '1@a:9093,2@b:9093' },
      { ports: [] },
    );
  expect(predict(change(compose({ a: node(1), b: node(2) }))).faults).toContainEqual(
    expect.stringMatching(/^broken: .*localhost/),
  );
});

test.each([
  ['devbox01', null],
  ['kafka-1', false],
])('the advertised name %s, which no container has, gives a container the verdict %s', (host, works) => {
  expect(predict(one(inside(host))).works[1]).toBe(works);
});

test('no version of Kafka starts with two listeners on one address', () => {
  const listeners = { KAFKA_LISTENERS: 'IN://0.0.0.0:9092,OUT://0.0.0.0:9092,CONTROLLER://:9093' };
  expect(predict(one(listeners, { image: 'apache/kafka:3.8.0' })).faults).toEqual([
    expect.stringMatching(/^broken: .*same port/),
  ]);
});
