import {
  CONFIG_SOURCES,
  CONFIG_TYPES,
  describeBrokerConfigs,
  describeClusterConfigs,
  describeTopicConfigs,
  type DescribedConfig,
} from '../../configs/describe-configs.ts';
import type { ConfigTexts } from '../../configs/config-def.ts';
import { errorCode, type ErrorName } from '../../protocol/errors.ts';
import type { DescribeConfigsRequestDescribeConfigsResource } from '../../protocol/generated/describe-configs-request.ts';
import {
  describeConfigsResponse,
  describeConfigsResponseDescribeConfigsResourceResult,
  describeConfigsResponseDescribeConfigsResult,
  describeConfigsResponseDescribeConfigsSynonym,
  type DescribeConfigsResponse,
  type DescribeConfigsResponseDescribeConfigsResult,
} from '../../protocol/generated/describe-configs-response.ts';
import type { RequestFrameOf } from '../../protocol/wire.ts';
import { validateTopicName } from '../metadata/topic-name.ts';
import {
  BROKER_LOGGER_RESOURCE,
  BROKER_RESOURCE,
  CLIENT_METRICS_RESOURCE,
  GROUP_RESOURCE,
  TOPIC_RESOURCE,
  type ConfigContext,
} from './alter-configs.ts';
import { describeGroupConfigs } from '../../configs/group-configs.ts';
import { releaseOf } from '../../configs/config-tables.ts';
import { describeClientMetricsConfigs } from '../../configs/client-metrics-configs.ts';
import { errorMessage } from '../../protocol/error-messages.ts';

type Resource = DescribeConfigsRequestDescribeConfigsResource;
type Described = readonly DescribedConfig[] | { readonly error: ErrorName; readonly message?: string };

/**
 * Builds a DescribeConfigs response (ConfigHelper.describeConfigs). `overridesOf` returns a resource's stored configs.
 * `Simplified:` there are no loggers, and `include_documentation` is ignored because the page has its own descriptions.
 */
export function buildDescribeConfigsResponse(
  context: ConfigContext,
  frame: RequestFrameOf<'DescribeConfigs'>,
  overridesOf: (name: string, resourceType: number) => ConfigTexts,
): DescribeConfigsResponse {
  const knownTypes = [TOPIC_RESOURCE, BROKER_RESOURCE, BROKER_LOGGER_RESOURCE, CLIENT_METRICS_RESOURCE];
  if (releaseOf(context.sources.staticConfigs) === '4.4') knownTypes.push(GROUP_RESOURCE);
  // One resource of an unknown type fails the whole request.
  const failure = frame.body.resources.every(({ resourceType }) => knownTypes.includes(resourceType))
    ? null
    : ({ error: 'INVALID_REQUEST', message: errorMessage('INVALID_REQUEST') } as const);
  const results = frame.body.resources.map((resource) =>
    resultOf(resource, failure ?? describe(context, resource, overridesOf), frame.body.includeSynonyms),
  );
  return describeConfigsResponse({ results });
}

function describe(
  context: ConfigContext,
  { resourceType, resourceName }: Resource,
  overridesOf: (name: string, resourceType: number) => ConfigTexts,
): Described {
  const { brokerId, sources } = context;
  if (resourceType === TOPIC_RESOURCE) {
    const error = validateTopicName(resourceName);
    if (error !== null) return { error: 'INVALID_TOPIC_EXCEPTION', message: error };
    if (!context.knowsTopic(resourceName)) return { error: 'UNKNOWN_TOPIC_OR_PARTITION' };
    return describeTopicConfigs(overridesOf(resourceName, resourceType), sources);
  }
  const invalid = (message: string): Described => ({ error: 'INVALID_REQUEST', message });
  if (resourceType === CLIENT_METRICS_RESOURCE && releaseOf(sources.staticConfigs) === '3.9')
    return invalid('Config type client-metrics is only supported on KRaft clusters');
  if (resourceType === CLIENT_METRICS_RESOURCE)
    return resourceName === ''
      ? invalid('Client metrics subscription name must not be empty')
      : describeClientMetricsConfigs(overridesOf(resourceName, resourceType));
  if (resourceType === GROUP_RESOURCE)
    return resourceName === ''
      ? invalid('Group name must not be empty')
      : describeGroupConfigs(overridesOf(resourceName, resourceType), sources);
  if (resourceType !== BROKER_RESOURCE) return invalid(`Unsupported resource type: ${resourceType}`);
  if (resourceName === '') return describeClusterConfigs(sources);
  if (!/^[+-]?\d+$/.test(resourceName)) return invalid(`Broker id must be an integer, but it is: ${resourceName}`);
  if (Number(resourceName) === brokerId) return describeBrokerConfigs(sources);
  return invalid(`Unexpected broker id, expected ${brokerId} or empty string, but received ${resourceName}`);
}

function resultOf(
  resource: Resource,
  described: Described,
  includeSynonyms: boolean,
): DescribeConfigsResponseDescribeConfigsResult {
  const { resourceType, resourceName, configurationKeys } = resource;
  const common = { resourceType, resourceName };
  if ('error' in described) {
    const { error, message } = described;
    return describeConfigsResponseDescribeConfigsResult({
      ...common,
      errorCode: errorCode(error),
      ...(message === undefined ? {} : { errorMessage: message }),
    });
  }
  const isAsked = (name: string): boolean =>
    configurationKeys === null || configurationKeys.length === 0 || configurationKeys.includes(name);
  const configs = described
    .filter((config) => isAsked(config.name))
    .map((config) =>
      describeConfigsResponseDescribeConfigsResourceResult({
        name: config.name,
        value: config.value,
        readOnly: config.readOnly,
        configSource: CONFIG_SOURCES.indexOf(config.source),
        isSensitive: config.sensitive,
        configType: CONFIG_TYPES.indexOf(config.type),
        documentation: null,
        synonyms: includeSynonyms
          ? config.synonyms.map(({ name, value, source }) =>
              describeConfigsResponseDescribeConfigsSynonym({ name, value, source: CONFIG_SOURCES.indexOf(source) }),
            )
          : [],
      }),
    );
  return describeConfigsResponseDescribeConfigsResult({ ...common, configs });
}
