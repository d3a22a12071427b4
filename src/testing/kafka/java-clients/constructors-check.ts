import { fileURLToPath } from 'node:url';
import type { ConfigDef, ConfigTexts, ConfigType } from '../../../engine/configs/config-def.ts';
import { configTable } from '../../../engine/configs/config-tables.ts';
import { RELEASE_VERSIONS, type Release } from '../../../engine/kernel/release.ts';
import { validateProgramConfigs, type ClientProgramName } from '../../../engine/world/validate-config.ts';
import { kafkaClassPath } from '../class-path.ts';
import type { Checks } from '../report.ts';
import { java } from './play-java.ts';

interface Probe {
  readonly program: ClientProgramName;
  readonly configs: ConfigTexts;
}

const RANGE_ASSIGNOR = 'org.apache.kafka.clients.consumer.RangeAssignor';
const NUMBERS = ['', '1.5', '-1', '0', ' +6 ', '50000', '2147483647', '3000000000'];

const PROBES: Readonly<Record<ConfigType, readonly string[]>> = {
  BOOLEAN: ['', 'yes', ' True ', 'FALSE'],
  SHORT: NUMBERS,
  INT: NUMBERS,
  LONG: NUMBERS,
  DOUBLE: NUMBERS,
  STRING: ['', ' ', 'a/b', '..'],
  PASSWORD: [''],
  CLASS: ['', ' StringSerializer ', 'org.apache.kafka.clients.Missing', ` ${RANGE_ASSIGNOR} `],
  LIST: ['', ',', 'range'],
};

const MORE_PROBES: Readonly<Record<string, readonly string[]>> = {
  'partition.assignment.strategy': [`${RANGE_ASSIGNOR} , ${RANGE_ASSIGNOR}`, `${RANGE_ASSIGNOR},`, 'RangeAssignor'],
  'partitioner.class': ['RoundRobinPartitioner', 'UniformStickyPartitioner', 'internals.DefaultPartitioner'].map(
    (name) => `org.apache.kafka.clients.producer.${name}`,
  ),
  'auto.offset.reset': ['PT1H', 'pt1h', 'P1W', '-PT1H', '+PT1H', 'PT1H-5M', 'PT1,5S', ''].map(
    (text) => `by_duration:${text}`,
  ),
};

/** The simulated clients have no security and no config providers, so these configs cannot stop them. */
const SKIPPED = /^(security|config)\.(protocol|providers)$/;

/**
 * These outcomes are not compared. A consumer's network thread must start within `default.api.timeout.ms`, which is a
 * race, and Kafka 3.9 hides the failure of a metrics reporter behind an exception in its clean-up.
 */
const ACCIDENTS = /^(TimeoutException: Consumer network thread|NullPointerException: .*clientTelemetryReporter)/;

/** Compares the Java constructors with our validation, for valid and invalid values of every client config. */
export function checkConstructors(release: Release, checks: Checks): void {
  const probes = probesOf(release);
  const source = fileURLToPath(new URL('ConstructClients.java', import.meta.url));
  const input = probes.map((probe) => `${JSON.stringify(probe)}\n`).join('');
  const outcomes = java(['-cp', kafkaClassPath(RELEASE_VERSIONS[release]), source], input).split('\n');
  const differences = probes.flatMap(({ program, configs }, i) => {
    const error = validateProgramConfigs(program, configs, {}, release);
    const ours = error === null ? 'starts' : `${error.exception ?? 'ConfigException'}: ${error.reason}`;
    return ours === outcomes[i] || ACCIDENTS.test(outcomes[i] ?? '')
      ? []
      : [`${program} ${JSON.stringify(configs)}\nJava:      ${outcomes[i]}\nHighwater: ${ours}`];
  });
  checks.check(
    `${probes.length} configs start or stop a client of Kafka ${release} as they do in Java`,
    differences.length === 0 ? null : `${differences.length} do not\n${differences.join('\n')}`,
  );
}

function probesOf(release: Release): readonly Probe[] {
  const clients: readonly Probe[] = [
    { program: 'producer', configs: {} },
    { program: 'producer', configs: { 'transactional.id': 'a' } },
    { program: 'consumer', configs: { 'group.id': 'g' } },
    { program: 'consumer', configs: { 'group.id': 'g', 'group.protocol': 'consumer' } },
    { program: 'consumerWithoutGroup', configs: {} },
    ...(release === '4.4' ? [{ program: 'shareConsumer', configs: { 'group.id': 'g' } } as const] : []),
  ];
  return clients.flatMap(({ program, configs }, i) =>
    configTable(program === 'producer' ? 'producer' : 'consumer', release)
      .filter(({ name }) => !SKIPPED.test(name) && !(program === 'consumerWithoutGroup' && name === 'group.id'))
      // All clients share these definitions.
      .filter(({ name }) => i === 0 || !/^(ssl|sasl)\./.test(name))
      .flatMap((def) => valuesOf(def).map((value) => ({ program, configs: { ...configs, [def.name]: value } }))),
  );
}

/** Returns the values for a config's type, and each of its choices in other spellings. */
function valuesOf({ name, type, valid }: ConfigDef): readonly string[] {
  const choices = type === 'STRING' ? (/\[(.*)]/.exec(valid ?? '')?.[1]?.split(', ') ?? []) : [];
  const spellings = choices.flatMap((choice) => [` ${choice.toLowerCase()} `, choice.toUpperCase()]);
  return [...PROBES[type], ...spellings, ...(MORE_PROBES[name] ?? [])];
}
