import * as fc from 'fast-check';
import type { ConfigTexts } from '../../../engine/configs/config-def.ts';
import type { Release } from '../../../engine/kernel/release.ts';
import { propertiesText, startFindings, type Settings } from '../../../kafka-tools/import/start.test-support.ts';
import { validateWithKafka } from '../listeners/validation-check.ts';
import type { Checks } from '../report.ts';

const FILE_COUNT = 3000;
const BROKER = 'PLAINTEXT://:9092';
const CONTROLLER = 'CONTROLLER://:9093';
const QUORUM = { 'node.id': '1', 'controller.listener.names': 'CONTROLLER', 'controller.quorum.voters': '1@a:9093' };

const SOUND: Readonly<Record<Release, readonly Settings[]>> = {
  '3.9': [{ 'broker.id': '1', 'zookeeper.connect': 'z:2181', listeners: BROKER }],
  '4.4': [
    { ...QUORUM, 'process.roles': 'broker,controller', listeners: `${BROKER},${CONTROLLER}` },
    { ...QUORUM, 'process.roles': 'controller', listeners: CONTROLLER },
    { ...QUORUM, 'process.roles': 'broker', 'controller.quorum.voters': '2@a:9093', listeners: BROKER },
  ],
};

type Change = readonly [config: string, value: string | undefined];

const changesOf = (config: string, values: readonly (string | undefined)[]): readonly Change[] =>
  values.map((value) => [config, value]);

const COMMON_CHANGES = [
  ...changesOf('broker.id', [undefined, '-1', '1', '2', '1001']),
  ...changesOf('listeners', [undefined, BROKER, CONTROLLER, `${BROKER},${CONTROLLER}`, 'A://:1']),
  ...changesOf('advertised.listeners', ['PLAINTEXT://a:9092', 'CONTROLLER://a:9093', 'PLAINTEXT://0.0.0.0:9092']),
  ...changesOf('controller.listener.names', [undefined, 'CONTROLLER', 'A']),
  ...changesOf('inter.broker.listener.name', ['PLAINTEXT', 'CONTROLLER', 'A']),
  ...changesOf('listener.security.protocol.map', [
    'PLAINTEXT:PLAINTEXT',
    'A:SSL,PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT',
    'PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT',
  ]),
];

/** These matter only in combination, so they are drawn apart from the other changes. */
const SASL_SETTINGS: fc.Arbitrary<Settings> = fc.record({
  'listener.security.protocol.map': fc.constantFrom(
    'PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT',
    'PLAINTEXT:PLAINTEXT,CONTROLLER:SASL_PLAINTEXT',
  ),
  'inter.broker.listener.name': fc.constantFrom(undefined, 'PLAINTEXT', 'PLAINTEXT'),
  'security.inter.broker.protocol': fc.constantFrom(undefined, undefined, undefined, 'PLAINTEXT', 'SASL_PLAINTEXT'),
  'sasl.mechanism.inter.broker.protocol': fc.constantFrom(undefined, 'PLAIN', 'plain'),
  'sasl.enabled.mechanisms': fc.constantFrom(undefined, 'PLAIN', 'GSSAPI, PLAIN'),
  'listener.name.plaintext.sasl.enabled.mechanisms': fc.constantFrom(undefined, 'PLAIN', 'SCRAM-SHA-256'),
  'listener.name.controller.sasl.enabled.mechanisms': fc.constantFrom(undefined, 'PLAIN'),
});

const CHANGES: Readonly<Record<Release, readonly Change[]>> = {
  '3.9': [
    ...COMMON_CHANGES,
    ...changesOf('reserved.broker.max.id', ['0', '2000']),
    ...changesOf('broker.id.generation.enable', ['false']),
  ],
  '4.4': [
    ...COMMON_CHANGES,
    ...changesOf('node.id', [undefined, '-1', '2', '1001']),
    ...changesOf('process.roles', ['broker', 'controller', 'controller, broker']),
    ...changesOf('controller.quorum.voters', [
      undefined,
      '1@a:9093,2@b:9093',
      '2@a:9093',
      'a:9093',
      '1@a',
      '1@a:1;2@b:1',
    ]),
    ...changesOf('controller.quorum.bootstrap.servers', ['a:9093', '1@a:9093', 'a']),
    ...changesOf('zookeeper.connect', ['z:2181']),
  ],
};

/** Compares whether the import says that a server.properties does not start with whether Kafka rejects it. */
export async function checkServerStart(release: Release, folder: string, checks: Checks): Promise<void> {
  const drawn = fc.tuple(
    fc.constantFrom(...SOUND[release]),
    fc.oneof(
      fc.array(fc.constantFrom(...CHANGES[release]), { maxLength: 3 }),
      SASL_SETTINGS.map((settings) => Object.entries(settings)),
    ),
  );
  const samples = await fc.sample(fc.noBias(drawn), { seed: 1, numRuns: FILE_COUNT });
  const texts = [
    ...new Set(samples.map(([sound, changes]) => propertiesText({ ...sound, ...Object.fromEntries(changes) }, 1))),
  ];
  const theirs = await validateWithKafka(release, folder, texts.map(configsOf));
  const different = texts.flatMap((text, i) => {
    const ours = startFindings({ 'server.properties': text });
    const starts = theirs[i]?.startsWith('starts') === true;
    return starts === !/^broken: These servers do not start/m.test(ours)
      ? []
      : `${text}\nKafka:     ${theirs[i]}\nHighwater: ${ours}`;
  });
  const validCount = theirs.filter((line) => line.startsWith('starts')).length;
  checks.check(
    `Kafka ${release} starts with the same ${validCount} of ${texts.length} server files as the import says`,
    different.length === 0 ? null : [`${different.length} differ`, ...different.slice(0, 8)].join('\n\n'),
  );
}

function configsOf(text: string): ConfigTexts {
  return Object.fromEntries(
    text.split('\n').map((line) => [line.slice(0, line.indexOf('=')), line.slice(line.indexOf('=') + 1)]),
  );
}
