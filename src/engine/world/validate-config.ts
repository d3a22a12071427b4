import { duplicateLogDir, resolveLogDirs } from '../broker/contract/log-dirs.ts';
import {
  consumerConflict,
  grouplessConflict,
  memberConflict,
  producerConflict,
  shareConsumerConflict,
} from '../configs/client-conflicts.ts';
import { normalizeClientConfigs, validateClientValues } from '../configs/client-values.ts';
import { brokerConflict, validateConfigValues, type ConfigError } from '../configs/broker-conflicts.ts';
import type { ConfigTexts } from '../configs/config-def.ts';
import { configTable, minimalServerConfigs } from '../configs/config-tables.ts';
import type { Release } from '../kernel/release.ts';
import type { ClientProgram } from '../machine/process-kinds.ts';
import { kafkaClientsOf, type ClientAddition } from './client-kinds.ts';
import type { ConsumerSpec } from './command-fields.ts';
import type { TimingProfile } from './timing-profile.ts';

/** A program whose configs are validated at startup. */
export type ConfiguredProgram = 'broker' | 'producer' | 'consumer';

/** A kind of Java client. A `consumer` has a group, even if its configs do not name one. */
export type ClientProgramName = 'producer' | 'consumer' | 'consumerWithoutGroup' | 'shareConsumer';

/** These configs come from the cluster's broker list, so a shared value would be silently ignored. */
const PER_BROKER_CONFIGS = [
  'broker.id',
  'node.id',
  'broker.rack',
  'listeners',
  'advertised.listeners',
  'zookeeper.connect',
];

/**
 * Returns the config name and Kafka's error if a program would not start, and otherwise null. `base`
 * supplies the underlying configs. As in Kafka, unknown names are accepted.
 */
export function validateProgramConfigs(
  program: ConfiguredProgram | ClientProgramName,
  explicit: ConfigTexts,
  base: ConfigTexts = {},
  release: Release = '3.9',
): ConfigError | null {
  if (program !== 'broker') return validateClient(program, explicit, base, release);
  const invalid = validateConfigValues(configTable(program, release), explicit);
  if (invalid !== null) return invalid;
  const perBroker = [...PER_BROKER_CONFIGS, ...Object.keys(minimalServerConfigs(release))].find(
    (one) => explicit[one] !== undefined,
  );
  if (perBroker !== undefined)
    return {
      name: perBroker,
      reason: `${perBroker} is set for each broker and cannot be set for all brokers`,
    };
  const name = 'controller.quorum.election.timeout.ms';
  if (release === '4.4' && Number(explicit[name]) === 0)
    return { name, reason: `${name} must be above 0, or every election would time out at once` };
  const texts = { ...base, ...explicit, ...minimalServerConfigs(release) };
  return brokerConflict(texts) ?? logDirConflict(texts);
}

function validateClient(
  program: ClientProgramName,
  texts: ConfigTexts,
  base: ConfigTexts,
  release: Release,
): ConfigError | null {
  const library = program === 'producer' ? 'producer' : 'consumer';
  const stated = { explicit: normalizeClientConfigs(texts), base, release };
  if (program === 'shareConsumer')
    return shareConsumerConflict(stated) ?? validateClientValues(library, texts, release);
  const invalid = validateClientValues(library, texts, release);
  if (invalid !== null) return invalid;
  if (program === 'producer') return producerConflict(stated);
  return consumerConflict(stated) ?? (program === 'consumer' ? memberConflict(stated) : grouplessConflict(stated));
}

/** Returns the first error that would stop a client from starting, with the field of its `config` that has it. */
export function validateClientConfigs(
  client: ClientAddition,
  profile: TimingProfile,
  release: Release,
): (ConfigError & { readonly field: string }) | null {
  for (const { library, field, configs } of kafkaClientsOf(client)) {
    const program =
      client.type === 'addShareConsumer'
        ? 'shareConsumer'
        : client.type === 'addConsumer'
          ? consumerName(client.config)
          : library;
    const error = validateProgramConfigs(program, configs, profile[`${library}Configs`], release);
    if (error !== null) return { ...error, field };
  }
  return null;
}

/** Returns the kind of a consumer that is not a share consumer. */
export function consumerName({ group, configs }: Pick<ConsumerSpec, 'group' | 'configs'>): ClientProgramName {
  return (group ?? configs['group.id']) === undefined ? 'consumerWithoutGroup' : 'consumer';
}

/** Returns the program, marked to fail at its start if there is an error. An earlier mark is removed. */
export function withStartError(marked: ClientProgram, error: ConfigError | null): ClientProgram {
  const { startError: _, ...program } = marked;
  if (error === null) return program;
  return { ...program, startError: { error: error.exception ?? 'ConfigException', message: error.reason } };
}

/** Returns the error for a duplicate log dir (LogManager.createAndValidateLogDirs). */
function logDirConflict(texts: ConfigTexts): ConfigError | null {
  const reason = duplicateLogDir(resolveLogDirs(texts));
  return reason === null ? null : { name: 'log.dirs', reason };
}

export const NEEDS_KAFKA_4 = 'Share groups need Kafka 4, and this cluster runs Kafka 3.9 with ZooKeeper.';
