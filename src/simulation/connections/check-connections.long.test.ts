import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { required } from '../../engine/kernel/assert.ts';
import { composeFile } from '../../kafka-tools/export/compose-file.ts';
import { realQuorumOf } from '../../kafka-tools/export/real-cluster.ts';
import { importTexts } from '../../kafka-tools/import/import.test-support.ts';
import { parseScenario } from '../../scenario/format/parse-scenario.ts';
import { compose, kraftNode, threeNodes, ZOOKEEPER } from '../../testing/docker-questions/compose-files.ts';
import { checkConnections } from './check-connections.ts';
import { clientOutcome, deploymentOf, HOST } from './client-routes.ts';
import type { ConnectionReport } from './connection-report.ts';
import { predictConnections } from './predict-connections.ts';
import { suggestFix } from './suggest-fix.ts';
import { seedCount } from '../../testing/sweep/seeds.ts';

const read = (path: string): string => readFileSync(new URL(`../../testing/${path}`, import.meta.url), 'utf8');
const check = (text: string): ConnectionReport =>
  required(checkConnections(importTexts(text)) ?? undefined, 'a report');
const verdicts = ({ connections }: Pick<ConnectionReport, 'connections'>) => connections.map(({ works }) => works);

/** Applies a report's fix as an override file, and expects the connections that it promised. */
function expectFixToWork(text: string, { fix }: ConnectionReport): void {
  expect(fix).not.toBeNull();
  const fixed = importTexts({ 'compose.yml': text, 'override.yml': fix?.lines ?? '' });
  expect(fixed.findings?.filter(({ kind }) => kind === 'broken' || kind === 'unread')).toEqual([]);
  expect(checkConnections(fixed)).toMatchObject({ connections: fix?.connections, fix: null });
  expect(fix?.connections.filter(({ works }) => works !== true)).toEqual([]);
}

const QUESTIONS = JSON.parse(read('docker-questions/questions.json')) as {
  file: string;
  from: string;
  service?: string;
}[];
const RESULTS: Readonly<Record<string, readonly [boolean | null, RegExp]>> = {
  'unpublished-port.yml': [false, /advertises 127.0.0.1:29092, but no broker publishes port 29092/],
  'docker-for-mac-name.yml': [null, /advertises docker.for.mac.localhost/],
  'random-host-port.yml': [false, /random port.*does not know the name events/],
  'no-listener-settings.yml': [false, /exits unless KAFKA_LISTENERS or KAFKA_ADVERTISED_HOST_NAME/],
  'advertised-localhost.yml': [false, /advertises localhost:9092.*that container itself/],
  'advertised-container-id.yml': [false, /does not know the name.*the container’s id/],
  'empty-advertised-host.yml': [false, /HOST has no advertised host name/],
  'host-uses-internal-listener.yml': [true, /Do not use localhost:9092.*advertises events:9092/],
  'container-bootstraps-localhost.yml': [false, /that container itself.*shares no network.*events:19092/],
  'client-starts-too-early.yml': [true, /may start before the broker is ready/],
};

test.each(QUESTIONS)('$file gets its result, and a fix that works if it fails', ({ file, from, service = null }) => {
  const [text, [works, reason]] = [read(`docker-questions/${file}`), required(RESULTS[file], 'a result')];
  const report = check(text);
  expect(report.connections.find((one) => one.from === from && one.service === service)).toMatchObject({
    works,
    reason: { en: expect.stringMatching(reason) },
  });
  if (works === false) expectFixToWork(text, report);
  else expect(report.fix).toBeNull();
});

test.each([
  ['advertised-localhost.yml', [false, false]],
  ['apache-prefix.yml', [false, true]],
  ['bitnami-prefix.yml', [false, true]],
  ['compose-profiles.yml', [false, true]],
  ['five-topics.yml', [false, true, true]],
  ['invalid-value.yml', [false, false]],
  ['old-version.yml', [false, true]],
])('%s, which publishes no port, gets the verdicts %j', (file, works) => {
  expect(verdicts(check(read(`cases/drill/${file}`)))).toEqual(works);
});

test.each(['zookeeper', 'dedicated', 'combined', 'dynamic'])(
  'the export of a %s cluster works from both places',
  (layout) => {
    const { cluster: imported } = importTexts(compose(threeNodes()));
    const cluster = {
      ...imported,
      dynamicQuorum: layout === 'dynamic',
      ...(layout === 'dedicated' ? { controllers: [{ nodeId: 101 }] } : {}),
    };
    const report = check(
      composeFile({
        ...cluster,
        title: 'Export',
        zookeeperServers: layout === 'zookeeper' ? 3 : 0,
        ...(layout === 'zookeeper' ? {} : { quorum: realQuorumOf({ cluster, seed: 1 }) }),
        brokers: cluster.brokers.map(({ brokerId }) => ({ brokerId, rack: null })),
        dynamicConfigs: [],
        topics: [{ topic: 'events', configs: {}, assignment: [[1, 2, 3]] }],
      }),
    );
    expect([verdicts(report), report.fix]).toEqual([[true, true, true, true, true], null]);
    expect(parseScenario(structuredClone(report).scenario).ok).toBe(true);
  },
);

test.each([
  [
    'Bind the listener to 0.0.0.0.',
    { kafka: kraftNode({ KAFKA_LISTENERS: 'IN://:19092,OUT://localhost:9092,CONTROLLER://:9093' }) },
  ],
  [
    'Advertise the service’s name to containers.',
    { kafka: kraftNode({ KAFKA_ADVERTISED_LISTENERS: 'IN://broker:19092,OUT://localhost:9092' }) },
  ],
  ['Add a listener for containers.', { kafka: { image: 'apache/kafka', ports: ['9092:9092'] } }],
  ['Use the containers’ listener between brokers.', threeNodes(() => ({ KAFKA_INTER_BROKER_LISTENER_NAME: 'OUT' }))],
])('the smallest fix is offered: %s', (summary, services) => {
  const report = check(compose(services));
  expect(report.fix?.summary.en).toBe(summary);
  expectFixToWork(compose(services), report);
});

test('a listener that no service is known to use keeps its address, and the host gets a new one', () => {
  const text = read('cases/drill/harmful-fix.yml');
  const report = check(text);
  expect(report.fix?.summary.en).toContain('Add a listener for the host.');
  expect(report.fix?.lines).toContain('PLAINTEXT://kafka:9092,TOOLS://kafka:9094,HOST://localhost:');
  expectFixToWork(text, report);
});

test('an outside address is kept, although the file does not decide whether it works', () => {
  const kafka = kraftNode({ KAFKA_ADVERTISED_LISTENERS: 'IN://kafka:19092,OUT://kafka.example.com:9092' });
  const app = { image: 'app', environment: { BOOTSTRAP_SERVERS: 'localhost:9092' } };
  expect(check(compose({ kafka, app })).fix?.lines).toContain('OUT://kafka.example.com:9092');
});

test('a broken control plane gets neither a run nor a fix', () => {
  const report = check(compose({ kafka: kraftNode({ KAFKA_CONTROLLER_QUORUM_VOTERS: '1@broker:9093' }) }));
  expect([verdicts(report), report.scenario, report.fix]).toEqual([[false, false], null, null]);
});

test('no plaintext listener is offered to a cluster that has only secure ones', () => {
  const kafka = kraftNode({
    KAFKA_LISTENERS: 'IN://:19092,CONTROLLER://:9093',
    KAFKA_ADVERTISED_LISTENERS: 'IN://kafka:19092',
    KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: 'IN:SSL,CONTROLLER:SSL',
  });
  const report = check(compose({ kafka }));
  expect([verdicts(report), report.fix]).toEqual([[false, true], null]);
});

const files = fc
  .record({
    image: fc.constantFrom(
      'apache/kafka:4.1.0',
      'confluentinc/cp-kafka:7.6.0',
      'bitnami/kafka:3.7',
      'wurstmeister/kafka',
      'debezium/kafka:2.7',
    ),
    ids: fc.constantFrom([1], [1, 2]),
    bound: fc.constantFrom(null, '', '0.0.0.0', 'localhost', 'k#'),
    advertised: fc.constantFrom('localhost:9092', 'localhost:800#', 'k#:9092', 'k#:800#', ':9092', '0.0.0.0:9092'),
    ports: fc.subarray(['9092:9092', '800#:9092', '700#:7000']),
    bootstrap: fc.constantFrom('k1:9092', 'localhost:9092', 'PLAINTEXT://k1:8001'),
  })
  .map(({ image, ids, bound, advertised, ports, bootstrap }) => {
    const isKRaft = image.startsWith('apache');
    const configs = {
      BROKER_ID: '#',
      ADVERTISED_LISTENERS: `PLAINTEXT://${advertised}`,
      ...(isKRaft
        ? {
            PROCESS_ROLES: 'broker,controller',
            CONTROLLER_LISTENER_NAMES: 'CONTROLLER',
            CONTROLLER_QUORUM_VOTERS: ids.map((id) => `${id}@k${id}:9093`).join(),
            LISTENERS: `PLAINTEXT://${bound ?? ''}:9092,CONTROLLER://:9093`,
          }
        : { ZOOKEEPER_CONNECT: 'zk:2181', LISTENERS: bound === null ? undefined : `PLAINTEXT://${bound}:9092` }),
    };
    const prefix = image.startsWith('bitnami') ? 'KAFKA_CFG_' : 'KAFKA_';
    const environment = Object.fromEntries(Object.entries(configs).map(([name, value]) => [prefix + name, value]));
    const broker = (id: number): unknown =>
      JSON.parse(JSON.stringify({ image, ports, environment }).replaceAll('#', String(id)));
    return compose({
      ...(isKRaft ? {} : { zk: ZOOKEEPER }),
      ...Object.fromEntries(ids.map((id) => [`k${id}`, broker(id)])),
      app: { image: 'app', environment: { BOOTSTRAP_SERVERS: bootstrap } },
    });
  });

test('any file with one listener gets verdicts that the run confirms, and lines that make it work', async () => {
  await fc.assert(
    fc.property(files, (text) => {
      const report = check(text);
      expect(verdicts(report)).not.toContain(null);
      expectFixToWork(text, report);
    }),
    { numRuns: seedCount({ ci: 10, sweep: 25 }) },
  );
});

const listener = fc.record({
  host: fc.constantFrom('k#', 'k#', 'localhost', '', 'broker', 'kafka.example.com'),
  advertisesHostPort: fc.boolean(),
  isPublished: fc.boolean(),
});

/** Draws one or two brokers with up to three listeners, of which the first always works between the brokers. */
const filesWithListeners = fc
  .tuple(fc.constantFrom([1], [1, 2]), fc.array(listener, { minLength: 1, maxLength: 2 }))
  .map(([ids, drawn]) => {
    const listeners = [{ host: 'k#', advertisesHostPort: false, isPublished: false }, ...drawn].map((one, i) => ({
      ...one,
      name: `L${i}`,
      port: 9000 + i,
      hostPort: ids.length === 1 ? `900${i}` : `80#${i}`,
    }));
    const each = (textOf: (one: (typeof listeners)[number]) => string): string => listeners.map(textOf).join();
    const node = kraftNode(
      {
        KAFKA_NODE_ID: '#',
        KAFKA_CONTROLLER_QUORUM_VOTERS: ids.map((id) => `${id}@k${id}:9093`).join(),
        KAFKA_LISTENERS: `${each(({ name, port }) => `${name}://:${port}`)},CONTROLLER://:9093`,
        KAFKA_ADVERTISED_LISTENERS: each(
          (one) => `${one.name}://${one.host}:${one.advertisesHostPort ? one.hostPort : one.port}`,
        ),
        KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: `${each(({ name }) => `${name}:PLAINTEXT`)},CONTROLLER:PLAINTEXT`,
        KAFKA_INTER_BROKER_LISTENER_NAME: 'L0',
      },
      { ports: listeners.flatMap(({ isPublished, hostPort, port }) => (isPublished ? `${hostPort}:${port}` : [])) },
    );
    const broker = (id: number): unknown => JSON.parse(JSON.stringify(node).replaceAll('#', String(id)));
    return compose(Object.fromEntries(ids.map((id) => [`k${id}`, broker(id)])));
  });

/** Returns each bootstrap address that works from the host or from a container, with that place. */
function workingAddresses(texts: Readonly<Record<string, string>>): readonly string[] {
  const containers = required(importTexts(texts).containers, 'containers');
  const deployment = deploymentOf(containers);
  const ports = [9000, 9001, 9002, 8011, 8012, 8021, 8022];
  const addresses = ['localhost', 'k1', 'k2'].flatMap((host) => ports.map((port) => `${host}:${port}`));
  return [HOST, containers.anyClient].flatMap((place) =>
    addresses
      .filter((address) => clientOutcome(deployment, place, address).works === true)
      .map((address) => `${address} from ${place.machine}`),
  );
}

test('every bootstrap address that works from some place still works from there after the fix', async () => {
  let fixCount = 0;
  await fc.assert(
    fc.property(filesWithListeners, (text) => {
      const fix = suggestFix(predictConnections(required(importTexts(text).containers, 'containers')));
      if (fix === null) return;
      fixCount++;
      expect(workingAddresses({ 'compose.yml': text, 'override.yml': fix.lines })).toEqual(
        expect.arrayContaining([...workingAddresses({ 'compose.yml': text })]),
      );
    }),
    { numRuns: seedCount({ ci: 25, sweep: 300 }) },
  );
  expect(fixCount).toBeGreaterThan(5);
});
