import { fileURLToPath } from 'node:url';
import * as fc from 'fast-check';
import type { ConfigTexts } from '../../../engine/configs/config-def.ts';
import type { Release } from '../../../engine/kernel/release.ts';
import { buildNetwork } from '../../../engine/networks/build-network.ts';
import { dedicatedControllerError, resolveListeners } from '../../../engine/networks/listeners.ts';
import { outputOf } from '../java-process.ts';
import type { Checks } from '../report.ts';
import { isolatedJvm } from './jvm.ts';

const PROGRAM = fileURLToPath(new URL('ValidateListeners.java', import.meta.url));
const COMBINATIONS = 4000;
const MAP = 'PLAINTEXT:PLAINTEXT,HOST:PLAINTEXT,CONTROLLER:PLAINTEXT';
const KRAFT = { 'node.id': '1', 'controller.listener.names': 'CONTROLLER' };
const ROLES = {
  ZooKeeper: { 'broker.id': '1', 'zookeeper.connect': 'localhost:2181' },
  'broker-only': { ...KRAFT, 'process.roles': 'broker', 'controller.quorum.voters': '2@localhost:9093' },
  'controller-only': { ...KRAFT, 'process.roles': 'controller', 'controller.quorum.voters': '1@localhost:9093' },
  combined: { ...KRAFT, 'process.roles': 'broker,controller', 'controller.quorum.voters': '1@localhost:9093' },
};

const BOOTSTRAP_ITEMS = [
  ['localhost:9092', 'nowhere:9092', 'PLAINTEXT://localhost:9092', 'MY_HOST://localhost:1', '[::1]:9092', ':9092'],
  ['', ' ', 'localhost', 'localhost:', '9092', 'localhost:0', 'localhost:-1', 'localhost:65536', 'nowhere:99999999999'],
  ['"localhost:9092"', '"PLAINTEXT://localhost:9092', 'http://localhost:9092/', 'localhost:1 localhost:2'],
].flat();

interface Probe {
  readonly kind: string;
  readonly configs: ConfigTexts;
  readonly ours: string;
}

/** Compares our validation of generated listener configs and bootstrap servers with Kafka's, in one JVM. */
export async function checkValidation(release: Release, folder: string, checks: Checks): Promise<void> {
  const roles =
    release === '3.9' ? (['ZooKeeper'] as const) : (['broker-only', 'controller-only', 'combined'] as const);
  const ofRoles = await Promise.all(roles.map((role) => brokerProbes(release, role)));
  const probes = [...ofRoles.flat(), ...clientProbes(release)];
  const lines = await validateWithKafka(
    release,
    folder,
    probes.map(({ configs }) => configs),
  );
  const results = probes.map((probe, i) => ({ ...probe, theirs: lines[i] ?? '' }));
  for (const kind of new Set(probes.map((probe) => probe.kind))) {
    const own = results.filter((result) => result.kind === kind);
    const valid = own.filter(({ theirs }) => theirs.startsWith('starts'));
    const different = own.filter(({ theirs, ours }) => !keyPhrase(theirs).startsWith(keyPhrase(ours)));
    const examples = new Map(
      different.map(({ configs, theirs, ours }) => [
        [theirs, ours].map((text) => keyPhrase(text).slice(0, 80)).join(),
        `${JSON.stringify(configs)}\nKafka:     ${theirs}\nHighwater: ${ours}`,
      ]),
    );
    checks.check(
      `${own.length} ${kind} configs, of which ${valid.length} are valid, have Kafka's outcome and message`,
      different.length === 0 ? null : [`${different.length} differ`, ...[...examples.values()].slice(0, 8)].join('\n'),
    );
  }
}

/** Returns a line for each set of configs, which starts with `starts` or is Kafka's exception. */
export async function validateWithKafka(
  release: Release,
  folder: string,
  all: readonly ConfigTexts[],
): Promise<readonly string[]> {
  const output = await outputOf(
    ['java', ...isolatedJvm(release, folder), '-Dorg.slf4j.simpleLogger.defaultLogLevel=off', PROGRAM],
    { input: all.map((configs) => JSON.stringify(configs)).join('\n') },
  );
  return output.split('\n');
}

/** Removes Scala's prefix, and the quoted list of listeners, whose spaces and empty items we do not reproduce. */
function keyPhrase(message: string): string {
  return message
    .replace('requirement failed: ', '')
    .replace(/ from '.*': /, ': ')
    .replace(/, listeners: .*/, ',');
}

async function brokerProbes(release: Release, role: keyof typeof ROLES): Promise<readonly Probe[]> {
  const isController = role === 'combined';
  const samples = await fc.sample(fc.noBias(listenerConfigs(role)), { seed: 1, numRuns: COMBINATIONS });
  return [...new Set(samples.map((sample) => JSON.stringify(sample)))].map((text) => {
    const configs = JSON.parse(text) as ConfigTexts;
    if (role === 'controller-only')
      return {
        kind: role,
        configs: { ...ROLES[role], ...configs },
        ours: dedicatedControllerError(configs) ?? 'starts',
      };
    const result = resolveListeners(configs, { release, isController, hostname: 'kafka1' });
    const ours =
      typeof result === 'string'
        ? result
        : `starts: ${result.bound.length} bound, ${result.advertised.length} advertised, ${result.interBroker} between brokers`;
    return { kind: role, configs: { ...ROLES[role], ...configs }, ours };
  });
}

function clientProbes(release: Release): readonly Probe[] {
  const pairs = BOOTSTRAP_ITEMS.flatMap((first) => BOOTSTRAP_ITEMS.map((second) => `${first},${second}`));
  return [...BOOTSTRAP_ITEMS, ...pairs].flatMap((text) =>
    buildNetwork(
      [{ machine: 'client', networks: ['default'], configs: { 'bootstrap.servers': text } }],
      [],
      release,
    ).map(({ configs, startError, bootstrap }) => ({
      kind: 'client',
      configs,
      ours:
        startError === null
          ? `starts: ${bootstrap.length} servers`
          : `org.apache.kafka.common.config.ConfigException: ${startError}`,
    })),
  );
}

/** Draws the usual value `weight` times as often as any of the others. */
function mostly<Value>(weight: number, usual: fc.Arbitrary<Value>, others: readonly Value[]): fc.Arbitrary<Value> {
  return fc.oneof({ weight, arbitrary: usual }, { weight: 1, arbitrary: fc.constantFrom(...others) });
}

/** Draws a list of listeners, each of which is present with its own percentage. */
function listenerList(percentages: Readonly<Record<string, number>>): fc.Arbitrary<string | undefined> {
  const items = Object.entries(percentages).map(([usualName, percentage], i) => {
    const item = fc
      .tuple(
        mostly(20, fc.constant(usualName), [usualName.toLowerCase(), 'PLAINTEXT', 'SSL', 'OTHER', '']),
        fc.constantFrom('', '', 'kafka1', 'localhost', 'my_kafka', '0.0.0.0', '127.0.0.1', '[::1]'),
        mostly(4, fc.constant(9092 + i), [9092, 9092, 9092, 9093, 9093, 0, -1, 65_536]),
      )
      .map(([name, host, port]) => `${name}://${host}:${port}`);
    const odd = [
      '',
      'kafka1',
      'kafka1:9092',
      'HOST://kafka1',
      'HOST://$NAME:1',
      'HOST://:99999999999',
      'HOST://:1,HOST://:1',
    ];
    return fc.tuple(fc.nat(99), mostly(30, item, odd)).map(([draw, text]) => (draw < percentage ? [text] : []));
  });
  return fc.tuple(fc.tuple(...items), fc.constantFrom(',', ' , ')).map(([list, comma]) => list.flat().join(comma));
}

function listenerConfigs(role: keyof typeof ROLES): fc.Arbitrary<Record<string, string | undefined>> {
  const controller = role === 'combined' || role === 'controller-only' ? 90 : 10;
  const bound = role === 'controller-only' ? { PLAINTEXT: 10, HOST: 10 } : { PLAINTEXT: 95, HOST: 70 };
  const absent = fc.constant<string | undefined>(undefined);
  const maps = ['', 'PLAINTEXT:PLAINTEXT,HOST:SSL', MAP.toLowerCase(), ` ${MAP} , SSL : SSL,`, `,${MAP}`];
  const entries = ['OTHER', 'OTHER:', ':SSL', 'OTHER:TLS', 'OTHER:SASL_SSL', 'HOST:SSL', 'host:PLAINTEXT'];
  return fc.record({
    listeners: mostly(15, listenerList({ ...bound, CONTROLLER: controller }), [undefined]),
    'advertised.listeners': mostly(2, listenerList({ PLAINTEXT: 92, HOST: 50, CONTROLLER: 15 }), [undefined]),
    'listener.security.protocol.map': mostly(4, fc.constantFrom<string | undefined>(MAP, MAP, MAP, undefined), [
      ...maps,
      ...entries.map((entry) => `${MAP},${entry}`),
    ]),
    'inter.broker.listener.name': mostly(3, absent, ['PLAINTEXT', 'HOST', ' host ', 'CONTROLLER', 'OTHER', '']),
    'security.inter.broker.protocol': mostly(12, absent, ['PLAINTEXT', 'PLAINTEXT ', 'plaintext', 'SSL', 'HOST', '']),
    'controller.listener.names': mostly(6, absent, [
      ...['CONTROLLER', 'controller', 'PLAINTEXT', 'OTHER', 'SSL', ''].flatMap((name) => [name, `CONTROLLER,${name}`]),
      'HOST,CONTROLLER',
    ]),
  });
}
