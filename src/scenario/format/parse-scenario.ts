import * as v from 'valibot';
import { NEEDS_KAFKA_4, validateProgramConfigs } from '../../engine/world/validate-config.ts';
import {
  ASSUMED_SETTINGS,
  FINDING_KINDS,
  type ClusterSpec,
  type Scenario,
  type TimedCommand,
  type Caption,
} from '../../engine/world/scenario.ts';
import { timingProfile } from '../../engine/world/timing-profile.ts';
import { validateClaims } from './validate-claims.ts';
import { toPlainJson, findJsonSyntaxError } from './json-syntax-error.ts';
import { unwrapJson } from './saved-text.ts';
import { featuresParser } from './parse-features.ts';
import { containersParser } from './parse-containers.ts';
import { claimParser } from './parse-claim.ts';
import { commandParser, instantMs, machineName, parserOf } from './parse-command.ts';
import {
  real,
  refine,
  integer,
  list,
  object,
  oneOf,
  optional,
  parseFailure,
  text,
  type Parsed,
  type Parser,
  parseWith,
  expected,
  flag,
} from './schema.ts';
import { brokerHost } from '../../engine/metadata/hosts.ts';
import {
  PARTITION_COUNT,
  REPLICATION_FACTOR,
  CONFIGS,
  ASSIGNMENT,
  PRODUCER_SPEC,
  CONSUMER_SPEC,
  PROCESSOR_SPEC,
  SHARE_CONSUMER_SPEC,
} from '../../engine/world/command-fields.ts';
import { LIMITS } from '../../engine/kernel/limits.ts';
import { scenarioFeatures } from '../../engine/world/scenario-features.ts';
import { validateModeFeatures } from '../../engine/protocol/features.ts';
import { controlPlaneHosts } from '../../engine/world/control-plane-spec.ts';
import { clientsOf } from '../../engine/world/client-kinds.ts';
import { localized } from './localized.ts';
import { RACK } from '../../engine/world/zone-spec.ts';
import type { LocalizedText } from '../../engine/kernel/language.ts';
import { APPLICATION_SPEC, DATABASE_SPEC } from '../../engine/world/application-fields.ts';
import { DATABASE_HOST } from '../../engine/client/database/database-state.ts';
import { NETWORK_SPEC } from '../../engine/world/network-spec.ts';
import { validateNetwork } from '../../engine/world/cluster-network.ts';
import { HARDWARE_SPEC } from '../../engine/world/hardware.ts';

export const MAX_MACHINES = 50;
export const MAX_TOPICS = 200;
const MAX_CONTROLLERS = 5;
export const MAX_FINDINGS = 200;
export const MAX_COMMANDS = 10_000;
/** The maximum length of a scenario file. */
export const MAX_SCENARIO_CHARS = 2_000_000;

/** A progress file may hold all that fits in localStorage, which is about five million characters. */
export const MAX_PROGRESS_CHARS = 4 * MAX_SCENARIO_CHARS;

const localizedText = (max: number): Parser<LocalizedText> => localized(text({ max }), {});
const timedCommand: Parser<TimedCommand> = object({ atMs: instantMs, command: commandParser });

const topicSpec = object({
  topic: text({ min: 1, max: LIMITS.nameChars }),
  partitionCount: parserOf(PARTITION_COUNT),
  replicationFactor: parserOf(REPLICATION_FACTOR),
  configs: optional(parserOf(CONFIGS)),
  assignment: optional(parserOf(ASSIGNMENT)),
});

const rack = optional(parserOf(RACK));

export const clusterParser: Parser<ClusterSpec> = refine(
  object({
    mode: oneOf('zookeeper', 'kraft'),
    zookeeperServers: optional(oneOf(1, 3, 5)),
    zookeeperRacks: optional(list(parserOf(RACK), MAX_CONTROLLERS)),
    crossZoneLatencyMs: optional(real({ min: 0, max: LIMITS.latencyMs })),
    controllers: optional(
      list(
        object({
          nodeId: integer({ min: 0, max: LIMITS.brokerId }),
          rack,
          observer: optional(flag),
          startMs: optional(instantMs),
        }),
        MAX_CONTROLLERS,
      ),
    ),
    dynamicQuorum: optional(flag),
    brokers: list(
      object({
        brokerId: integer({ min: 0, max: LIMITS.brokerId }),
        rack,
        startMs: optional(instantMs),
      }),
      MAX_MACHINES,
    ),
    rackAware: optional(flag),
    network: optional(parserOf(NETWORK_SPEC)),
    brokerConfigs: parserOf(CONFIGS),
    features: optional(featuresParser),
    timing: oneOf('classroom', 'kafka', 'fast'),
    hardware: optional(parserOf(HARDWARE_SPEC)),
    epochMs: integer({ min: 0, max: 8_640_000_000_000_000 }),
    idSeed: optional(integer({ min: 0, max: 2 ** 32 - 1 })),
    topics: list(topicSpec, MAX_TOPICS),
    producers: list(object({ name: machineName, rack, config: parserOf(PRODUCER_SPEC) }), MAX_MACHINES),
    consumers: list(object({ name: machineName, rack, config: parserOf(CONSUMER_SPEC) }), MAX_MACHINES),
    processors: optional(list(object({ name: machineName, rack, config: parserOf(PROCESSOR_SPEC) }), MAX_MACHINES)),
    shareConsumers: optional(
      list(object({ name: machineName, rack, config: parserOf(SHARE_CONSUMER_SPEC) }), MAX_MACHINES),
    ),
    applications: optional(list(object({ name: machineName, rack, config: parserOf(APPLICATION_SPEC) }), MAX_MACHINES)),
    database: optional(parserOf(DATABASE_SPEC)),
  }),
  (cluster) =>
    cluster.brokers.length === 0
      ? { path: 'brokers', reason: 'a cluster needs at least one broker' }
      : (validateControlPlane(cluster) ??
        validateRacks(cluster) ??
        validateMachineNames(cluster) ??
        validateNetwork(cluster) ??
        validateClusterConfigs(cluster)),
);

/** Checks that the control plane's fields and the feature switches fit the mode. */
function validateControlPlane(cluster: ClusterSpec): { path: string; reason: string } | null {
  const { mode, controllers, dynamicQuorum = false } = cluster;
  const feature = validateModeFeatures(cluster.features ?? {}, mode);
  if (feature !== null) return { path: `features.${feature.name}`, reason: feature.reason };
  if (mode === 'zookeeper' && (controllers !== undefined || dynamicQuorum))
    return { path: controllers === undefined ? 'dynamicQuorum' : 'controllers', reason: 'needs "mode": "kraft"' };
  if (controllers === undefined) return null;
  const duplicate = controllers.findIndex(
    ({ nodeId }, i) => controllers.findIndex((other) => other.nodeId === nodeId) < i,
  );
  if (duplicate >= 0)
    return {
      path: `controllers[${duplicate}].nodeId`,
      reason: `duplicate controller id ${controllers[duplicate]?.nodeId}`,
    };
  const observer = controllers.findIndex((controller) => controller.observer === true);
  if (observer >= 0 && !dynamicQuorum)
    return { path: `controllers[${observer}].observer`, reason: 'needs "dynamicQuorum": true' };
  const voterCount = controllers.filter((controller) => controller.observer !== true).length;
  return voterCount > 0 ? null : { path: 'controllers', reason: 'a quorum needs at least one voter' };
}

function validateRacks(cluster: ClusterSpec): { path: string; reason: string } | null {
  const { zookeeperRacks, controllers, brokers } = cluster;
  const serverCount = controlPlaneHosts(cluster).length;
  if (zookeeperRacks !== undefined && controllers !== undefined)
    return { path: 'zookeeperRacks', reason: 'cannot be combined with controllers; give each controller a "rack"' };
  if (zookeeperRacks !== undefined && zookeeperRacks.length !== serverCount)
    return { path: 'zookeeperRacks', reason: `needs one rack for each of the ${serverCount} servers` };
  const split = (controllers ?? []).findIndex(
    (one) =>
      one.rack !== undefined && brokers.some((broker) => broker.brokerId === one.nodeId && broker.rack !== one.rack),
  );
  return split < 0
    ? null
    : { path: `controllers[${split}].rack`, reason: 'differs from the rack of the broker on the same machine' };
}

/** Checks that host names are unique and that clients do not use server names. */
function validateMachineNames(cluster: ClusterSpec): { path: string; reason: string } | null {
  const taken = new Set(['admin', ...controlPlaneHosts(cluster)]);
  if (cluster.database !== undefined) taken.add(DATABASE_HOST);
  else if ((cluster.applications ?? []).length > 0)
    return { path: 'database', reason: 'is missing; applications need it, and it may be {}' };
  for (const [i, broker] of cluster.brokers.entries()) {
    if (taken.has(brokerHost(broker.brokerId)))
      return { path: `brokers[${i}].brokerId`, reason: `duplicate broker id ${broker.brokerId}` };
    taken.add(brokerHost(broker.brokerId));
  }
  for (const { name, path } of clientsOf(cluster)) {
    if (taken.has(name)) return { path: `${path}.name`, reason: `duplicate machine name ${JSON.stringify(name)}` };
    taken.add(name);
  }
  return null;
}

/** Returns the error that would stop the cluster from starting. A client with invalid configs fails inside the run. */
function validateClusterConfigs(cluster: ClusterSpec): { path: string; reason: string } | null {
  const profile = timingProfile(cluster.timing, cluster.mode);
  const { release } = scenarioFeatures({ cluster });
  const broker = validateProgramConfigs('broker', cluster.brokerConfigs, profile.brokerConfigs, release);
  if (broker !== null) return { path: `brokerConfigs.${broker.name}`, reason: broker.reason };
  const hasShareConsumers = (cluster.shareConsumers ?? []).length > 0;
  return hasShareConsumers && cluster.mode !== 'kraft'
    ? { path: 'shareConsumers[0].config.group', reason: NEEDS_KAFKA_4 }
    : null;
}

const captionsParser: Parser<readonly Caption[]> = refine(
  list(object({ atMs: instantMs, text: localizedText(1000), pauses: optional(flag) }), 200),
  (captions) => {
    const early = captions.findIndex(({ atMs }, i) => atMs <= (captions[i - 1]?.atMs ?? -1));
    return early < 0 ? null : { path: `[${early}].atMs`, reason: 'must be later than the caption before it' };
  },
);

const nodeNames = object({ machine: text({ min: 1, max: 60 }), names: list(text({ min: 1, max: 253 }), 10) });

/** A new format gets the next number, and every older format stays readable. */
const format: Parser<1> = v.literal(1, ({ input }) =>
  typeof input === 'number' && Number.isInteger(input) && input > 1
    ? `is ${input}, which needs a newer version of Highwater; this version supports format 1`
    : expected('1')({ input }),
);

export const scenarioParser: Parser<Scenario> = refine(
  object({
    format,
    name: refine(text({ min: 1, max: 60 }), (name) =>
      /^[a-z0-9]+(-[a-z0-9]+)*$/.test(name)
        ? null
        : { path: '', reason: 'must consist of lowercase letters and digits, separated by single hyphens' },
    ),
    title: localizedText(200),
    seed: integer({ min: 0, max: 4_294_967_295 }),
    cluster: clusterParser,
    commands: list(timedCommand, MAX_COMMANDS),
    text: optional(localizedText(LIMITS.textChars)),
    captions: optional(captionsParser),
    claims: list(claimParser, 1000),
    untilMs: instantMs,
    openMs: optional(instantMs),
    nodeNames: optional(list(nodeNames, MAX_MACHINES + MAX_CONTROLLERS)),
    containers: optional(containersParser),
    assumed: optional(list(oneOf(...ASSUMED_SETTINGS), ASSUMED_SETTINGS.length)),
    findings: optional(
      list(
        object({
          kind: oneOf(...FINDING_KINDS),
          text: localizedText(LIMITS.textChars),
          topic: optional(text({ max: LIMITS.nameChars })),
        }),
        MAX_FINDINGS,
      ),
    ),
  }),
  validateClaims,
);

/** Parses and validates an untrusted scenario. Kafka's own checks happen at run time. */
export function parseScenario(value: unknown): Parsed<Scenario> {
  return parseWith(scenarioParser, value);
}

/** Parses the text of a scenario file that has no cues. */
export function parseScenarioText(source: string): Parsed<Scenario> {
  const json = parseScenarioJson(source);
  return json.ok ? parseScenario(json.value) : json;
}

/** Returns the JSON value in the text of a scenario file. */
export function parseScenarioJson(source: string, maxChars: number = MAX_SCENARIO_CHARS): Parsed<unknown> {
  if (source.length > maxChars)
    return parseFailure('', `the file has ${source.length} characters; at most ${maxChars} are allowed`);
  const json = unwrapJson(source);
  const problem = findJsonSyntaxError(json, 'jsonc');
  if (problem !== null)
    return parseFailure('', `line ${problem.line}, column ${problem.column}: invalid JSON: ${problem.reason}`);
  let value: unknown;
  try {
    value = JSON.parse(toPlainJson(json));
  } catch (error) {
    return parseFailure('', `invalid JSON: ${error instanceof Error ? error.message : 'unknown error'}`);
  }
  return { ok: true, value };
}
