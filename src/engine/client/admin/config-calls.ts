import { compareTexts } from '../../kernel/order.ts';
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

/** Whose configs: one topic's, one broker's, or (`default`) the whole cluster's. Exactly one is named. */
export interface ConfiguredEntity {
  readonly topic?: string;
  readonly broker?: number | 'default';
}

/** What is set, taken back, and added to and taken out of lists. */
export interface ConfigAlteration {
  readonly set?: Readonly<Record<string, string>>;
  readonly remove?: readonly string[];
  readonly append?: Readonly<Record<string, string>>;
  readonly subtract?: Readonly<Record<string, string>>;
  /** Only asks whether it would be done. */
  readonly validateOnly?: boolean;
}

/** ConfigResource.Type and AlterConfigOp.OpType by number. */
const TOPIC = 2;
const BROKER = 4;
const SET = 0;
const DELETE = 1;
const APPEND = 2;
const SUBTRACT = 3;

function resourceOf({ topic, broker }: ConfiguredEntity): {
  readonly resourceType: number;
  readonly resourceName: string;
} {
  if (topic !== undefined) return { resourceType: TOPIC, resourceName: topic };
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

/** As `kafka-configs --alter` ends. */
export function alteredText({ topic, broker }: ConfiguredEntity): string {
  if (topic !== undefined) return `Completed updating config for topic ${topic}.`;
  return broker === 'default'
    ? 'Completed updating default config for brokers in the cluster.'
    : `Completed updating config for broker ${broker}.`;
}

/** As `kafka-configs --describe` prints it: what was set for this very entity while the cluster runs, or with `all` everything that it goes by. */
export function configsText(entity: ConfiguredEntity, body: DescribeConfigsResponse, all: boolean): string {
  const { topic, broker } = entity;
  const own: DescribedConfig['source'] =
    topic !== undefined
      ? 'DYNAMIC_TOPIC_CONFIG'
      : broker === 'default'
        ? 'DYNAMIC_DEFAULT_BROKER_CONFIG'
        : 'DYNAMIC_BROKER_CONFIG';
  const whose = topic === undefined ? `broker ${broker}` : `topic ${topic}`;
  const title =
    broker === 'default'
      ? 'Default configs for brokers in the cluster are:'
      : `${all ? 'All' : 'Dynamic'} configs for ${whose} are:`;
  const configs = (body.results[0]?.configs ?? []).filter(
    (config) => all || CONFIG_SOURCES[config.configSource] === own,
  );
  return [title, ...configs.sort((a, b) => compareTexts(a.name, b.name)).map(lineOf)].join('\n');
}

function lineOf({ name, value, isSensitive, synonyms }: DescribeConfigsResponseDescribeConfigsResourceResult): string {
  const others = synonyms
    .map((synonym) => `${CONFIG_SOURCES[synonym.source]}:${synonym.name}=${synonym.value}`)
    .join(', ');
  return `  ${name}=${value} sensitive=${isSensitive} synonyms={${others}}`;
}
