import { compareStrings } from '../../kernel/order.ts';
import { CONFIG_SOURCES, type DescribedConfig } from '../../configs/describe-configs.ts';
import {
  describeConfigsRequest,
  describeConfigsRequestDescribeConfigsResource,
  type DescribeConfigsRequest,
} from '../../protocol/generated/describe-configs-request.ts';
import type {
  DescribeConfigsResponse,
  DescribeConfigsResponseDescribeConfigsResourceResult,
} from '../../protocol/generated/describe-configs-response.ts';
import {
  incrementalAlterConfigsRequest,
  incrementalAlterConfigsRequestAlterableConfig,
  incrementalAlterConfigsRequestAlterConfigsResource,
  type IncrementalAlterConfigsRequest,
} from '../../protocol/generated/incremental-alter-configs-request.ts';
import type { CommandOutput } from '../command-result.ts';

/** The target of a config call: exactly one of a topic, a group, a broker or the cluster-wide `default`. */
export interface ConfiguredEntity {
  readonly topic?: string;
  readonly group?: string;
  readonly broker?: number | 'default';
}

/** The configs to set or remove, and the list values to append or subtract. */
export interface ConfigAlteration {
  readonly set?: Readonly<Record<string, string>>;
  readonly remove?: readonly string[];
  readonly append?: Readonly<Record<string, string>>;
  readonly subtract?: Readonly<Record<string, string>>;
  /** Validates the change without applying it. */
  readonly validateOnly?: boolean;
}

/** The ids of ConfigResource.Type and AlterConfigOp.OpType. */
const TOPIC = 2;
const BROKER = 4;
const GROUP = 32;
const SET = 0;
const DELETE = 1;
const APPEND = 2;
const SUBTRACT = 3;

function resourceOf({ topic, group, broker }: ConfiguredEntity): {
  readonly resourceType: number;
  readonly resourceName: string;
} {
  if (topic !== undefined) return { resourceType: TOPIC, resourceName: topic };
  if (group !== undefined) return { resourceType: GROUP, resourceName: group };
  return { resourceType: BROKER, resourceName: broker === undefined || broker === 'default' ? '' : String(broker) };
}

export function alterRequest(
  entity: ConfiguredEntity,
  { set, remove, append, subtract, validateOnly }: ConfigAlteration,
): IncrementalAlterConfigsRequest {
  const operations = (texts: Readonly<Record<string, string>> | undefined, configOperation: number) =>
    Object.entries(texts ?? {}).map(([name, value]) =>
      incrementalAlterConfigsRequestAlterableConfig({ name, configOperation, value }),
    );
  const configs = [
    ...operations(set, SET),
    ...(remove ?? []).map((name) =>
      incrementalAlterConfigsRequestAlterableConfig({ name, configOperation: DELETE, value: null }),
    ),
    ...operations(append, APPEND),
    ...operations(subtract, SUBTRACT),
  ];
  const resources = [incrementalAlterConfigsRequestAlterConfigsResource({ ...resourceOf(entity), configs })];
  return incrementalAlterConfigsRequest({ resources, validateOnly: validateOnly === true });
}

export function describeRequest(entities: readonly ConfiguredEntity[]): DescribeConfigsRequest {
  const resources = entities.map((entity) =>
    describeConfigsRequestDescribeConfigsResource({ ...resourceOf(entity), configurationKeys: null }),
  );
  return describeConfigsRequest({ resources, includeSynonyms: true });
}

/** Returns the type and name of an entity, as `kafka-configs` prints them. */
export function entityWords({ topic, group, broker }: ConfiguredEntity): readonly [type: string, name: string] {
  if (topic !== undefined) return ['topic', topic];
  return group === undefined ? ['broker', String(broker)] : ['group', group];
}

function ownSource({ topic, group, broker }: ConfiguredEntity): DescribedConfig['source'] {
  if (topic !== undefined) return 'DYNAMIC_TOPIC_CONFIG';
  if (group !== undefined) return 'DYNAMIC_GROUP_CONFIG';
  return broker === 'default' ? 'DYNAMIC_DEFAULT_BROKER_CONFIG' : 'DYNAMIC_BROKER_CONFIG';
}

/** Returns the final message of `kafka-configs --alter`. */
export function alteredText(entity: ConfiguredEntity): string {
  return entity.broker === 'default'
    ? 'Completed updating default config for brokers in the cluster.'
    : `Completed updating config for ${entityWords(entity).join(' ')}.`;
}

/**
 * Formats configs like `kafka-configs --describe`: the entity's own dynamic configs, or all effective configs with
 * `all`.
 */
export function configsOutput(entity: ConfiguredEntity, body: DescribeConfigsResponse, all: boolean): CommandOutput {
  const title =
    entity.broker === 'default'
      ? 'Default configs for brokers in the cluster are:'
      : `${all ? 'All' : 'Dynamic'} configs for ${entityWords(entity).join(' ')} are:`;
  const configs = (body.results[0]?.configs ?? []).filter(
    (config) => all || CONFIG_SOURCES[config.configSource] === ownSource(entity),
  );
  return {
    text: [title, ...configs.sort((a, b) => compareStrings(a.name, b.name)).map(lineOf)].join('\n'),
    result: { kind: 'configs', configs: Object.fromEntries(configs.map(({ name, value }) => [name, value])) },
  };
}

function lineOf({ name, value, isSensitive, synonyms }: DescribeConfigsResponseDescribeConfigsResourceResult): string {
  const others = synonyms
    .map((synonym) => `${CONFIG_SOURCES[synonym.source]}:${synonym.name}=${synonym.value}`)
    .join(', ');
  return `  ${name}=${value} sensitive=${isSensitive} synonyms={${others}}`;
}
