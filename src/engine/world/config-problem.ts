import { duplicateLogDir, resolveLogDirs } from '../broker/contract/log-dirs.ts';
import { producerConflict } from '../client/producer/producer-settings.ts';
import { brokerConflict, valueProblem, type ConfigProblem } from '../configs/broker-conflicts.ts';
import type { ConfigTexts } from '../configs/config-def.ts';
import { configNumber, CONSUMER_DEFAULTS } from '../client/shared/client-configs.ts';
import { CONFIG_TABLES } from '../configs/config-tables.ts';

/** A program whose configs are validated at startup. */
export type ConfiguredProgram = 'broker' | 'producer' | 'consumer';

/** These configs come from the cluster's broker list, so a shared value would be silently ignored. */
const TOLD_ELSEWHERE = [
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

/**
 * Returns the conflicts that ConsumerConfig and Heartbeat reject among individually valid configs. `Simplified:`
 * `enable.auto.commit=true` without a group is accepted and ignored.
 */
function consumerConflict(texts: ConfigTexts): ConfigProblem | null {
  const value = (name: string): number => configNumber(texts, CONSUMER_DEFAULTS, name);
  if (value('heartbeat.interval.ms') >= value('session.timeout.ms'))
    return { name: 'heartbeat.interval.ms', reason: 'Heartbeat must be set lower than the session timeout' };
  return null;
}

/** Returns the error for a duplicate log dir (LogManager.createAndValidateLogDirs). */
function logDirConflict(texts: ConfigTexts): ConfigProblem | null {
  const reason = duplicateLogDir(resolveLogDirs(texts));
  return reason === null ? null : { name: 'log.dirs', reason };
}
