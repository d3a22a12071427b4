import { validateDynamicConfigs } from '../../configs/broker-conflicts.ts';
import { effectiveBrokerConfigs, type BrokerConfigSources } from '../../configs/broker-sources.ts';
import type { ConfigDef, ConfigTexts } from '../../configs/config-def.ts';
import { configTable, releaseOf } from '../../configs/config-tables.ts';
import type { BrokerId } from '../../kernel/units.ts';
import { validateTopicConfigs } from '../../log/log-config.ts';
import type { ErrorName } from '../../protocol/errors.ts';
import type { RequestFrameOf } from '../../protocol/wire.ts';
import type { Release } from '../../kernel/release.ts';
import { GROUP_CONFIGS, validateGroupConfigs } from '../../configs/group-configs.ts';
import { validateTopicName } from '../metadata/topic-name.ts';
import { validateClientMetricsConfigs } from '../../configs/client-metrics-configs.ts';

/** The ids of ConfigResource.Type. */
export const TOPIC_RESOURCE = 2;
export const BROKER_RESOURCE = 4;
export const BROKER_LOGGER_RESOURCE = 8;
export const CLIENT_METRICS_RESOURCE = 16;
export const GROUP_RESOURCE = 32;
/** The ids of AlterConfigOp.OpType. */
const SET = 0;
const DELETE = 1;
const APPEND = 2;
const SUBTRACT = 3;

/** A config change for one topic, one broker, or all brokers (a broker resource with an empty name). */
export interface Alteration {
  readonly resourceType: number;
  readonly resourceName: string;
  readonly operations: readonly { readonly name: string; readonly value: string | null; readonly operation: number }[];
  /** True for AlterConfigs, which replaces all configs, and false for IncrementalAlterConfigs. */
  readonly replacesAll: boolean;
}

/** The state of the broker that handles the request. */
export interface ConfigContext {
  readonly brokerId: BrokerId;
  readonly sources: BrokerConfigSources;
  knowsTopic(topic: string): boolean;
}

export type AlterOutcome = { readonly ok: true; readonly configs: ConfigTexts } | AlterError;
interface AlterError {
  readonly ok: false;
  readonly error: ErrorName;
  readonly message: string | null;
}

export function alterationsOf(
  frame: RequestFrameOf<'IncrementalAlterConfigs'> | RequestFrameOf<'AlterConfigs'>,
): readonly Alteration[] {
  if (frame.api === 'AlterConfigs')
    return frame.body.resources.map(({ resourceType, resourceName, configs }) => ({
      resourceType,
      resourceName,
      operations: configs.map(({ name, value }) => ({ name, value, operation: SET })),
      replacesAll: true,
    }));
  return frame.body.resources.map(({ resourceType, resourceName, configs }) => ({
    resourceType,
    resourceName,
    operations: configs.map(({ name, value, configOperation }) => ({ name, value, operation: configOperation })),
    replacesAll: false,
  }));
}

/**
 * Applies all operations to the stored configs and returns the result, or returns Kafka's error and applies none
 * (ConfigAdminManager.preprocess, then ZkAdminManager.incrementalAlterConfigs).
 */
export function alterConfigs(alteration: Alteration, stored: ConfigTexts, context: ConfigContext): AlterOutcome {
  const { resourceType, operations } = alteration;
  const names = operations.map(({ name }) => name);
  if (new Set(names).size < names.length) return alterError('INVALID_REQUEST', 'Error due to duplicate config keys');
  const nulls = operations
    .filter(({ value, operation }) => value === null && operation !== DELETE)
    .map(({ name }) => name);
  if (nulls.length > 0) return alterError('INVALID_REQUEST', `Null value not supported for : ${nulls.join(', ')}`);
  const before = alteration.replacesAll ? {} : stored;
  if (resourceType === TOPIC_RESOURCE) return alterTopic(alteration, before, context);
  if (resourceType === BROKER_RESOURCE) return alterBroker(alteration, before, context);
  if (resourceType === GROUP_RESOURCE && releaseOf(context.sources.staticConfigs) === '4.4')
    return alterGroup(alteration, before, context);
  if (resourceType === CLIENT_METRICS_RESOURCE && releaseOf(context.sources.staticConfigs) === '4.4')
    return alterClientMetrics(alteration, before);
  if (resourceType === CLIENT_METRICS_RESOURCE)
    return alterError(
      'INVALID_REQUEST',
      'AlterConfigs is only supported for topics and brokers, but resource type is CLIENT_METRICS',
    );
  return alterError('INVALID_REQUEST', `Unknown resource type ${resourceType}`);
}

/**
 * Alters a topic's configs. In ZooKeeper mode, the admin manager wraps the ConfigException for an unparsable value and returns other
 * errors unchanged.
 */
function alterTopic(alteration: Alteration, before: ConfigTexts, context: ConfigContext): AlterOutcome {
  const { resourceName } = alteration;
  if (resourceName === '') return alterError('INVALID_REQUEST', 'Default topic resources are not allowed.');
  const altered = applyOperations(alteration, before, releaseOf(context.sources.staticConfigs));
  if (!altered.ok) return altered;
  const invalid = validateTopicConfigs(altered.configs, effectiveBrokerConfigs(context.sources));
  // A KRaft controller validates the name and the configs before it looks for the topic.
  const isKRaft = releaseOf(context.sources.staticConfigs) === '4.4';
  const nameError = isKRaft ? validateTopicName(resourceName) : null;
  if (nameError !== null) return alterError('INVALID_TOPIC_EXCEPTION', nameError);
  if (!context.knowsTopic(resourceName) && (!isKRaft || invalid === null))
    return alterError('UNKNOWN_TOPIC_OR_PARTITION', `The topic '${resourceName}' does not exist.`);
  if (invalid === null) return altered;
  const resource = `ConfigResource(type=TOPIC, name='${resourceName}')`;
  return alterError(
    'INVALID_CONFIG',
    invalid.exception === 'ConfigException' && !isKRaft
      ? `Invalid config value for resource ${resource}: ${invalid.message}`
      : invalid.message,
  );
}

function alterGroup(alteration: Alteration, before: ConfigTexts, { sources }: ConfigContext): AlterOutcome {
  if (alteration.resourceName === '') return alterError('INVALID_REQUEST', 'Default group resources are not allowed.');
  const altered = applyOperations(alteration, before, '4.4');
  const message = altered.ok ? validateGroupConfigs(altered.configs, sources) : null;
  return message === null ? altered : alterError('INVALID_CONFIG', message);
}

function alterClientMetrics(alteration: Alteration, before: ConfigTexts): AlterOutcome {
  if (alteration.resourceName === '') return alterError('INVALID_REQUEST', "Subscription name can't be empty");
  const altered = applyOperations(alteration, before, '4.4');
  const invalid = altered.ok ? validateClientMetricsConfigs(altered.configs) : null;
  return invalid === null ? altered : alterError(...invalid);
}

function alterBroker(alteration: Alteration, before: ConfigTexts, context: ConfigContext): AlterOutcome {
  const { resourceName } = alteration;
  const { brokerId, sources } = context;
  const perBroker = resourceName !== '';
  if (perBroker && !/^[+-]?\d+$/.test(resourceName))
    return alterError('INVALID_REQUEST', `Node id must be an integer, but it is: ${resourceName}`);
  if (perBroker && Number(resourceName) !== brokerId)
    return alterError('INVALID_REQUEST', `Unexpected broker id, expected ${brokerId}, but received ${resourceName}`);
  const altered = applyOperations(alteration, before, releaseOf(context.sources.staticConfigs));
  if (!altered.ok) return altered;
  const after = effectiveBrokerConfigs({
    ...sources,
    [perBroker ? 'dynamicBrokerConfigs' : 'dynamicDefaultConfigs']: altered.configs,
  });
  const error = validateDynamicConfigs(altered.configs, {
    perBroker,
    before: effectiveBrokerConfigs(sources),
    after,
  });
  return error === null ? altered : alterError('INVALID_REQUEST', error);
}

/** Applies incremental operations to a set of configs (ConfigAdminManager.prepareIncrementalConfigs). */
function applyOperations(
  { resourceType, operations }: Alteration,
  before: ConfigTexts,
  release: Release,
): AlterOutcome {
  const configs = new Map(Object.entries(before));
  for (const { name, value, operation } of operations) {
    switch (operation) {
      case SET:
        configs.set(name, value ?? '');
        break;
      case DELETE:
        configs.delete(name);
        break;
      case APPEND:
      case SUBTRACT: {
        const def = definitionsOf(resourceType, release).find((one) => one.name === name);
        // Kafka 3.9 does not check that the name exists, so the client gets the resulting exception.
        if (def === undefined && release === '3.9') return alterError('UNKNOWN_SERVER_ERROR', null);
        const verb = operation === APPEND ? 'append' : 'subtract';
        if (def?.type !== 'LIST')
          return alterError(
            'INVALID_CONFIG',
            release === '4.4' && resourceType !== BROKER_RESOURCE
              ? `Can't ${verb.toUpperCase()} to key ${name} because its type is not LIST.`
              : `Config value ${verb} is not allowed for config key: ${name}`,
          );
        configs.set(name, changedList(configs.get(name) ?? def.defaultText ?? '', value ?? '', verb));
        break;
      }
      default:
        return alterError('INVALID_REQUEST', `Unknown operations type ${operation}`);
    }
  }
  return { ok: true, configs: Object.fromEntries(configs) };
}

function definitionsOf(resourceType: number, release: Release): readonly ConfigDef[] {
  if (resourceType === GROUP_RESOURCE) return GROUP_CONFIGS;
  // Kafka's controller has no definitions for these, so it treats none as a list.
  if (resourceType === CLIENT_METRICS_RESOURCE) return [];
  return configTable(resourceType === TOPIC_RESOURCE ? 'topic' : 'broker', release);
}

function changedList(before: string, elements: string, verb: 'append' | 'subtract'): string {
  const present = before === '' ? [] : before.split(',');
  const named = elements.split(',');
  return (
    verb === 'append'
      ? [...present, ...named.filter((element) => !present.includes(element))]
      : present.filter((element) => !named.includes(element))
  ).join(',');
}

function alterError(error: ErrorName, message: string | null): AlterError {
  return { ok: false, error, message };
}
