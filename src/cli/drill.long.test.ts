import { mkdtempSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { required } from '../engine/kernel/assert.ts';
import { highwater } from '../testing/built-command.ts';
import { compose, kraftNode, threeNodes } from '../testing/docker-questions/compose-files.ts';
import { codeBlocksOf } from '../testing/manual-examples.ts';
import { widthOf } from './aligned.ts';
import { runCli } from './cli.ts';

const CASES = fileURLToPath(new URL('../testing/cases/drill', import.meta.url));
const folder = mkdtempSync(join(tmpdir(), 'highwater-drill-'));
afterAll(() => rmSync(folder, { recursive: true }));

function filesOf(name: string): string[] {
  const path = join(CASES, name);
  return statSync(path).isDirectory() ? readdirSync(path).map((file) => join(path, file)) : [path];
}

async function run(...args: string[]) {
  const [out, err]: [string[], string[]] = [[], []];
  const status = await runCli(args, { out: (line) => out.push(line), err: (line) => err.push(line) });
  return { status, out: out.join('\n'), err: err.join('\n') };
}

const drill = (...args: string[]) => run('drill', ...args, '--jobs', '1');

test.each([
  ['msk.tf', 'msk.tf is Terraform'],
  ['helm-values.yaml', 'helm-values.yaml holds Helm values'],
  ['statefulset', 'kafka.yaml has Kubernetes manifests'],
  ['include.yml', 'refers to kafka/compose.yml'],
  ['topic-script/compose.yml', 'refers to ./topics.sh'],
])('%s gets no verdict, also through a scenario, and imports with a warning', async (name, reason) => {
  expect(await drill(...filesOf(name), '--json')).toEqual({ status: 2, out: '', err: expect.stringContaining(reason) });
  const scenario = join(folder, 'imported.json');
  const imported = await run('import', ...filesOf(name), '--output', scenario);
  expect([imported.status, imported.err.split('\n')[0]]).toEqual([0, expect.stringMatching(/^warning: /)]);
  expect(await drill(scenario)).toMatchObject({ status: 2, err: expect.stringContaining(reason) });
});

test.each([
  ['two-brokers.yaml', 'No group can join or commit', 6],
  ['invalid-value.yml', 'do not start: kafka1, kafka2, kafka3. Invalid value 7d', 4],
  ['advertised-localhost.yml', 'advertises localhost:9092 on the inter-broker listener', 4],
  ['listener-name', 'INTERNAL defined in inter.broker.listener.name not found', 4],
  ['old-version.yml', 'Before Kafka 3.7', 4],
  ['compose-profiles.yml', 'replication factor 3 and the cluster has 1 broker', 2],
])('%s fails in the baseline, and keeps its rows', async (name, cause, rowCount) => {
  const { status, out } = await drill(...filesOf(name), '--json');
  const report = JSON.parse(out) as { baseline: object; failures: { survived: boolean }[] };
  expect(status).toBe(1);
  expect(report).toMatchObject({
    survived: false,
    baseline: { survived: false, cause: expect.stringContaining(cause) },
  });
  expect(report.failures.map(({ survived }) => survived)).toEqual(Array.from({ length: rowCount }, () => false));
});

test('clients that cannot connect, or may not, are reported through a scenario and leave the exit status at 0', async () => {
  const [path, scenario] = [join(folder, 'compose.yml'), join(folder, 'connections.json')];
  const nodes = threeNodes((id) => ({ KAFKA_ADVERTISED_LISTENERS: `IN://k${id}:19092,OUT://\${HOST_IP}:800${id}` }));
  writeFileSync(path, compose({ ...nodes, app: { image: 'app', environment: { KAFKA_BROKERS: 'localhost:8001' } } }));
  await run('import', path, '--output', scenario);
  const { status, out } = await drill(scenario, '--json');
  const report = JSON.parse(out) as Record<string, unknown>;
  expect(status).toBe(0);
  expect(report['connections']).toEqual([
    {
      from: 'host',
      bootstrap: expect.stringContaining('localhost:8001'),
      works: null,
      reason: expect.stringContaining('HOST_IP'),
    },
    { from: 'container', bootstrap: 'k1:19092,k2:19092,k3:19092', works: true, reason: expect.any(String) },
  ]);
  expect(report).toMatchObject({
    serviceConnections: [{ service: 'app', works: false, reason: expect.stringContaining('use k1:19092') }],
    // Any listener for the host would have to replace the address with the variable, which may work.
    connectionFix: null,
  });
});

test.each(['en', 'ko'])('the report in %s has the bootstrap address and the lines to change', async (language) => {
  const path = join(folder, 'unpublished.yml');
  writeFileSync(path, compose({ kafka: kraftNode({}, { ports: [] }) }));
  expect((await drill(path, '--lang', language)).out).toMatch(/\(kafka:19092\)[^]*ports:\n +- "127.0.0.1:9092:9092"/);
});

test('two processes report the same as one', () => {
  const reportWith = (jobs: string): string =>
    highwater(['drill', ...filesOf('assumed-topic.yml'), '--json', '--jobs', jobs]).out;
  const report = reportWith('2');
  expect(JSON.parse(report)).toMatchObject({ replicatedFactor: 3, failures: { length: 4 } });
  expect(report).toBe(reportWith('1'));
});

test('zones without a rack are not survived', async () => {
  const { out } = await drill(...filesOf('zones-without-rack.yaml'), '--json');
  const { failures } = JSON.parse(out) as { failures: { kind: string; survived: boolean }[] };
  expect(failures.filter(({ survived }) => !survived).map(({ kind }) => kind)).toEqual(['zone', 'zone', 'zone']);
});

test('the verdict on client configs alone says that the cluster was assumed, and the JSON has the assumptions', async () => {
  const { status, out } = await drill(...filesOf('quarkus.properties'), '--json');
  expect(status).toBe(0);
  expect(JSON.parse(out)).toMatchObject({
    verdict: expect.stringContaining('The cluster was assumed, and with these settings it survives all 7 failures'),
    isClusterAssumed: true,
    connections: [],
    baseline: { kind: 'none', survived: true },
    assumptions: expect.arrayContaining([expect.stringContaining('SmallRye'), expect.stringContaining('serializers')]),
  });
});

test.each(['en', 'ko'])('the report in %s fits 100 columns, whatever the names', async (language) => {
  const zone = 'z'.repeat(59);
  const path = join(folder, 'long.txt');
  const topics = [1, 2, 3, 4, 5].map((i) => `Topic: ${'t'.repeat(40 * i)} Partition: 0 Leader: 1 Replicas: 1 Isr: 1`);
  writeFileSync(path, [`h:9092 (id: 1 rack: ${zone}) -> (`, ')', ...topics].join('\n'));
  const { out } = await drill(path, '--lang', language);
  expect(out).toContain(zone);
  expect(out.split('\n').filter((line) => widthOf(line) > 100 && !line.startsWith('  http'))).toEqual([]);
});

/** Drills files with these names and contents, expects each part of an excerpt in the report, and returns the status. */
async function drillExample(files: Readonly<Record<string, string>>, excerpt: string | undefined): Promise<number> {
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  const { status, out } = await drill(...Object.keys(files).map((name) => join(folder, name)));
  for (const part of required(excerpt, 'the page to show output').split('…\n')) expect(`${out}\n`).toContain(part);
  return status;
}

test('the example in docs/check/first-drill.md prints what the page shows, before and after its fix', async () => {
  const page = 'check/first-drill.md';
  const [server = '', fix = ''] = codeBlocksOf(page, 'properties');
  const [application = ''] = codeBlocksOf(page, 'yaml');
  const [failing, passing] = codeBlocksOf(page, 'text');
  const files = { 'server.properties': server, 'application.yml': application };
  expect(await drillExample(files, failing)).toBe(1);
  expect(await drillExample({ ...files, 'server.properties': server.replace(/.*\n$/, fix) }, passing)).toBe(0);
});

test('servers with mounted files get a verdict, and an assumed topic the one that docs/check/drill.md shows', async () => {
  const mounted = ['compose.yml', 'k1/server.properties', 'k2/server.properties', 'k3/server.properties'];
  expect((await drill(...mounted.map((name) => join(CASES, 'mounted', name)))).status).toBe(0);
  const [verdict = 'a verdict'] = codeBlocksOf('check/drill.md', 'text');
  expect(await drill(...filesOf('assumed-topic.yml'))).toMatchObject({
    status: 1,
    out: expect.stringContaining(verdict.trim()),
  });
});

test('the example in docs/check/listeners.md prints what the page shows', async () => {
  const page = 'check/listeners.md';
  const [file = ''] = codeBlocksOf(page, 'yaml');
  expect(await drillExample({ 'compose.yml': file }, codeBlocksOf(page, 'text')[0])).toBe(1);
});

test('a Compose file gets a verdict from the env_file beside it, and no command prints its secrets', async () => {
  const path = join(folder, 'with-env-file.yml');
  const topic = 'kafka-topics.sh --bootstrap-server kafka:9092 --create --topic orders';
  const services = {
    kafka: { image: 'apache/kafka:4.1.0', env_file: 'kafka.env', ports: ['9092:9092'] },
    topics: { image: 'apache/kafka:4.1.0', env_file: 'kafka.env', command: topic },
    shop: { image: 'example/shop', env_file: '.env' },
  };
  writeFileSync(path, JSON.stringify({ services }));
  const secrets = [
    'DATABASE_URL=postgres://shop:zqurl@db:5432/shop',
    'KAFKA_SSL_KEYSTORE_PASSWORD=zqstore',
    'KAFKA_LICENSE=zqlicense',
    'KAFKA_OPTS=-Dkey=zqoption',
    'KAFKA_SASL_JAAS_CONFIG=a.PlainLoginModule required password="zqjaas";',
    'KAFKA_SSL_KEYSTORE_KEY="-----BEGIN PRIVATE KEY-----\nzqpem\nzqpadded==\n-----END PRIVATE KEY-----"',
    'zqstray',
  ];
  const server = [
    'KAFKA_NODE_ID=1',
    'KAFKA_PROCESS_ROLES=broker,controller',
    'KAFKA_CONTROLLER_QUORUM_VOTERS=1@kafka:9093',
    'KAFKA_CONTROLLER_LISTENER_NAMES=CONTROLLER',
    'KAFKA_LISTENERS=PLAINTEXT://:9092,CONTROLLER://:9093',
    'KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://kafka:9092',
    'KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR=1',
  ];
  const application = [
    'SPRING_KAFKA_BOOTSTRAP_SERVERS=kafka:9092',
    'SPRING_KAFKA_PROPERTIES_BASIC_AUTH_USER_INFO=shop:zqauth',
    'SPRING_KAFKA_CONSUMER_GROUP_ID=${KAFKA_SSL_KEYSTORE_PASSWORD}',
    'KAFKA_BROKERS=kafka://shop:zqbroker@kafka:9092',
  ];
  writeFileSync(join(folder, 'kafka.env'), [...secrets, ...server].join('\n'));
  writeFileSync(join(folder, '.env'), [...secrets, ...application].join('\n'));
  const result = await drill(path, '--json');
  expect(result.status, result.err).toBe(1);
  expect(JSON.parse(result.out)).toMatchObject({ baseline: { survived: true } });
  expect(JSON.stringify([result, await drill(path), await run('import', path)])).not.toMatch(/zq[a-z]{3,8}\b/);
});
