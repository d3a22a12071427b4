import { duplicateLogDir, resolveLogDirs } from '../broker/contract/log-dirs.ts';
import { producerConflict } from '../client/producer/producer-settings.ts';
import { brokerConflict, validateConfigValues, type ConfigError } from '../configs/broker-conflicts.ts';
import type { ConfigTexts } from '../configs/config-def.ts';
import { configNumber, CONSUMER_DEFAULTS, changedDefaults } from '../client/shared/client-configs.ts';
import { configTable, minimalServerConfigs } from '../configs/config-tables.ts';
import type { Release } from '../kernel/release.ts';
import type { ClientProgram } from '../machine/process-kinds.ts';
import { kafkaClientsOf, type ClientAddition } from './client-kinds.ts';
import type { TimingProfile } from './timing-profile.ts';
import { NOT_FOR_SHARE_CONSUMERS } from '../configs/share-consumer-configs.ts';

/** A program whose configs are validated at startup. */
export type ConfiguredProgram = 'broker' | 'producer' | 'consumer';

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
 * Returns the config name and Kafka's ConfigException message if a program would not start, and otherwise null. `base`
 * supplies the underlying configs. As in Kafka, unknown names are accepted.
 */
export function validateProgramConfigs(
  program: ConfiguredProgram,
  explicit: ConfigTexts,
  base: ConfigTexts = {},
  release: Release = '3.9',
): ConfigError | null {
  const invalid = validateConfigValues(configTable(program, release), explicit);
  if (invalid !== null) return invalid;
  if (program === 'producer') return producerConflict(explicit, { ...changedDefaults('producer', release), ...base });
  if (program === 'consumer')
    return (release === '4.4' ? protocolConflict(explicit) : null) ?? consumerConflict({ ...base, ...explicit });
  if (program !== 'broker') return null;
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

/** Returns the first error that would stop a client from starting, with the field of its `config` that has it. */
export function validateClientConfigs(
  client: ClientAddition,
  profile: TimingProfile,
  release: Release,
): (ConfigError & { readonly field: string }) | null {
  if (client.type === 'addShareConsumer') {
    const error = shareConsumerConflict(client.config.configs);
    if (error !== null) return { ...error, field: 'configs' };
  }
  for (const { library, field, configs } of kafkaClientsOf(client)) {
    const error = validateProgramConfigs(library, configs, profile[`${library}Configs`], release);
    if (error !== null) return { ...error, field };
  }
  return null;
}

/** Returns the program, marked to fail at its start if there is an error. An earlier mark is removed. */
export function withStartError(marked: ClientProgram, error: ConfigError | null): ClientProgram {
  const { startError: _, ...program } = marked;
  if (error === null) return program;
  return { ...program, startError: { error: error.exception ?? 'ConfigException', message: error.reason } };
}

/**
 * Returns the conflicts that ConsumerConfig and Heartbeat reject among individually valid configs. `Simplified:`
 * `enable.auto.commit=true` without a group is accepted and ignored.
 */
function consumerConflict(texts: ConfigTexts): ConfigError | null {
  const value = (name: string): number => configNumber(texts, CONSUMER_DEFAULTS, name);
  if (value('heartbeat.interval.ms') >= value('session.timeout.ms'))
    return {
      name: 'heartbeat.interval.ms',
      reason: 'Heartbeat must be set lower than the session timeout',
      exception: 'IllegalArgumentException',
    };
  return null;
}

/** Returns the error for a config that the chosen group protocol does not use (ConsumerConfig of Kafka 4). */
function protocolConflict(explicit: ConfigTexts): ConfigError | null {
  const protocol = (explicit['group.protocol'] ?? 'classic').trim().toUpperCase();
  const unused =
    protocol === 'CONSUMER'
      ? ['partition.assignment.strategy', 'heartbeat.interval.ms', 'session.timeout.ms']
      : ['group.remote.assignor'];
  const names = unused.filter((name) => (explicit[name] ?? '') !== '');
  const [name] = names;
  return name === undefined
    ? null
    : { name, reason: `${names.join(', ')} cannot be set when group.protocol=${protocol}` };
}

/** Returns the error for a duplicate log dir (LogManager.createAndValidateLogDirs). */
function logDirConflict(texts: ConfigTexts): ConfigError | null {
  const reason = duplicateLogDir(resolveLogDirs(texts));
  return reason === null ? null : { name: 'log.dirs', reason };
}

export const NEEDS_KAFKA_4 = 'Share groups need Kafka 4, and this cluster runs Kafka 3.9 with ZooKeeper.';

export function shareConsumerConflict(explicit: Readonly<Record<string, unknown>>): ConfigError | null {
  const names = NOT_FOR_SHARE_CONSUMERS.filter((name) => name in explicit);
  return names[0] === undefined
    ? null
    : { name: names[0], reason: `${names.join(', ')} cannot be set when using a share group.` };
}
