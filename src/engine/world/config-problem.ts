import { duplicateLogDir, resolveLogDirs } from '../broker/contract/log-dirs.ts';
import { producerConflict } from '../client/producer/producer-settings.ts';
import { brokerConflict, valueProblem, type ConfigProblem } from '../configs/broker-conflicts.ts';
import type { ConfigTexts } from '../configs/config-def.ts';
import { configNumber, CONSUMER_DEFAULTS } from '../client/shared/client-configs.ts';
import { CONFIG_TABLES } from '../configs/config-tables.ts';

/** What a program refuses to start with. */
export type ConfiguredProgram = 'broker' | 'producer' | 'consumer';

/** Each broker has its own, from the cluster's list of brokers: one for all would be dropped in silence. */
const TOLD_ELSEWHERE = [
  'broker.id',
  'node.id',
  'broker.rack',
  'listeners',
  'advertised.listeners',
  'zookeeper.connect',
];

/**
 * Why a program would refuse to start with these configs, in the words of Kafka's ConfigException, with the config's name; null when it
 * starts. `base` are configs in force below the given ones. Names that Kafka does not know are taken, as Kafka takes them.
 */
export function configProblem(
  program: ConfiguredProgram,
  given: ConfigTexts,
  base: ConfigTexts = {},
): ConfigProblem | null {
  const invalid = valueProblem(CONFIG_TABLES[program], given);
  if (invalid !== null) return invalid;
  if (program === 'producer') return producerConflict(given, base);
  if (program === 'consumer') return consumerConflict({ ...base, ...given });
  if (program !== 'broker') return null;
  const told = TOLD_ELSEWHERE.find((name) => given[name] !== undefined);
  if (told !== undefined)
    return { name: told, reason: `${told} is told by the cluster's machines, not by a config for all brokers` };
  const texts = { ...base, ...given };
  return brokerConflict(texts) ?? logDirConflict(texts);
}

/** What ConsumerConfig and Heartbeat refuse of configs that are good by themselves. `Simplified:` `enable.auto.commit=true` without a group is taken, and does nothing. */
function consumerConflict(texts: ConfigTexts): ConfigProblem | null {
  const value = (name: string): number => configNumber(texts, CONSUMER_DEFAULTS, name);
  if (value('heartbeat.interval.ms') >= value('session.timeout.ms'))
    return { name: 'heartbeat.interval.ms', reason: 'Heartbeat must be set lower than the session timeout' };
  return null;
}

/** A directory that stands twice in the list (LogManager.createAndValidateLogDirs). */
function logDirConflict(texts: ConfigTexts): ConfigProblem | null {
  const reason = duplicateLogDir(resolveLogDirs(texts));
  return reason === null ? null : { name: 'log.dirs', reason };
}
