import { alterationsOf, alterConfigs, type ConfigContext } from '../../engine/broker/configs/alter-configs.ts';
import { buildDescribeConfigsResponse } from '../../engine/broker/configs/describe-configs-response.ts';
import { exceptionName } from '../../engine/client/admin/exceptions.ts';
import { errorMessage } from '../../engine/client/shared/error-messages.ts';
import { effectiveBrokerConfigs, type BrokerConfigSources } from '../../engine/configs/broker-sources.ts';
import type { ConfigTexts } from '../../engine/configs/config-def.ts';
import { CONFIG_SOURCES, CONFIG_TYPES } from '../../engine/configs/describe-configs.ts';
import { validateTopicConfigs } from '../../engine/log/log-config.ts';
import { errorName, type ErrorName } from '../../engine/protocol/errors.ts';
import {
  alterConfigsRequest,
  alterConfigsRequestAlterConfigsResource,
} from '../../engine/protocol/generated/alter-configs-request.ts';
import {
  describeConfigsRequest,
  describeConfigsRequestDescribeConfigsResource,
} from '../../engine/protocol/generated/describe-configs-request.ts';
import type { DescribeConfigsResponse } from '../../engine/protocol/generated/describe-configs-response.ts';
import {
  incrementalAlterConfigsRequest,
  incrementalAlterConfigsRequestAlterConfigsResource,
} from '../../engine/protocol/generated/incremental-alter-configs-request.ts';
import type { RequestFrameOf } from '../../engine/protocol/wire.ts';
import { BadInput, runCheck, firstDifference, type Checker } from '../checker.ts';

/** An admin call with a real broker's response. The file's first line holds that broker's static configs. */
interface RecordedCall {
  readonly call: 'createTopic' | 'alter' | 'replace' | 'describe';
  readonly topic?: string;
  readonly resource?: readonly [string, string];
  readonly ops?: readonly (readonly [string, string, string | null])[];
  readonly configs?: Readonly<Record<string, string | null>>;
  readonly names?: readonly string[];
  readonly validateOnly?: boolean;
  readonly answer: CallResult;
}
type CallResult = Readonly<Record<string, string | null>>;

/** Replays `configs/calls.jsonl` in order, so that each call sees the effects of the earlier ones. */
export const configCallsChecker: Checker = {
  knows: (path) => path.endsWith('configs/calls.jsonl'),
  check(file, report) {
    const [first = '{}', ...lines] = new TextDecoder().decode(file.bytes).trim().split('\n');
    const { server } = JSON.parse(first) as { readonly server?: ConfigTexts };
    if (server === undefined) throw new BadInput('the first line must have the "server" properties of the recording');
    const broker = new ConfiguredBroker(server);
    lines.forEach((line, i) => {
      runCheck(report, `line ${i + 2}`, () => {
        const call = JSON.parse(line) as RecordedCall;
        const answer = broker.answer(call);
        const names = [...new Set([...Object.keys(call.answer), ...Object.keys(answer)])].sort();
        return firstDifference(names.map((name) => [name, call.answer[name] ?? 'nothing', answer[name] ?? 'nothing']));
      });
    });
  },
};

const RESOURCES: Readonly<Record<string, number>> = { TOPIC: 2, BROKER: 4, CLIENT_METRICS: 16 };
const OPERATIONS = ['SET', 'DELETE', 'APPEND', 'SUBTRACT'];
const HEADER = { kind: 'request', version: 0, correlationId: 0, clientId: 'admin', sizeBytes: 0 } as const;

/** A broker's config handling without a cluster. Changes take effect immediately. */
class ConfiguredBroker {
  private readonly topics = new Map<string, ConfigTexts>();
  private sources: BrokerConfigSources;

  constructor(staticConfigs: ConfigTexts) {
    this.sources = { staticConfigs, dynamicDefaultConfigs: {}, dynamicBrokerConfigs: {} };
  }

  answer(call: RecordedCall): CallResult {
    switch (call.call) {
      case 'createTopic':
        return this.createTopic(call.topic ?? '', call.configs ?? {});
      case 'describe':
        return this.describe(call);
      default:
        return this.alter(call);
    }
  }

  private get facts(): ConfigContext {
    return {
      brokerId: Number(this.sources.staticConfigs['broker.id']),
      sources: this.sources,
      knowsTopic: (topic) => this.topics.has(topic),
    };
  }

  private createTopic(topic: string, configs: Readonly<Record<string, string | null>>): CallResult {
    const nulls = Object.keys(configs).filter((name) => configs[name] === null);
    if (nulls.length > 0)
      return errorResult('INVALID_CONFIG', `Null value not supported for topic configs: ${nulls.join(',')}`);
    const error = validateTopicConfigs(configs as ConfigTexts, effectiveBrokerConfigs(this.sources));
    if (error !== null) return errorResult(error.error, error.message);
    this.topics.set(topic, configs as ConfigTexts);
    return {};
  }

  private alter(call: RecordedCall): CallResult {
    const [type = '', resourceName = ''] = call.resource ?? [];
    const resourceType = RESOURCES[type] ?? 0;
    const [alteration] = alterationsOf(frameOf(call, { resourceType, resourceName }));
    if (alteration === undefined) throw new BadInput('a resource is missing');
    const outcome = alterConfigs(alteration, this.stored(type, resourceName), this.facts);
    if (!outcome.ok) return errorResult(outcome.error, outcome.message);
    if (call.validateOnly === true) return {};
    if (type === 'TOPIC') this.topics.set(resourceName, outcome.configs);
    else
      this.sources = {
        ...this.sources,
        [resourceName === '' ? 'dynamicDefaultConfigs' : 'dynamicBrokerConfigs']: outcome.configs,
      };
    return {};
  }

  private stored(type: string, name: string): ConfigTexts {
    if (type === 'TOPIC') return this.topics.get(name) ?? {};
    return name === '' ? this.sources.dynamicDefaultConfigs : this.sources.dynamicBrokerConfigs;
  }

  private describe(call: RecordedCall): CallResult {
    const [type = '', resourceName = ''] = call.resource ?? [];
    const resources = [
      describeConfigsRequestDescribeConfigsResource({
        resourceType: RESOURCES[type] ?? 0,
        resourceName,
        configurationKeys: call.names ?? null,
      }),
    ];
    const frame: RequestFrameOf<'DescribeConfigs'> = {
      ...HEADER,
      api: 'DescribeConfigs',
      body: describeConfigsRequest({ resources, includeSynonyms: true }),
    };
    return formatDescribedConfigs(
      buildDescribeConfigsResponse(this.facts, frame, (topic) => this.topics.get(topic) ?? {}),
    );
  }
}

function frameOf(
  call: RecordedCall,
  resource: { readonly resourceType: number; readonly resourceName: string },
): RequestFrameOf<'IncrementalAlterConfigs'> | RequestFrameOf<'AlterConfigs'> {
  if (call.call === 'replace') {
    const configs = Object.entries(call.configs ?? {}).map(([name, value]) => ({ name, value }));
    return {
      ...HEADER,
      api: 'AlterConfigs',
      body: alterConfigsRequest({ resources: [alterConfigsRequestAlterConfigsResource({ ...resource, configs })] }),
    };
  }
  const configs = (call.ops ?? []).map(([operation, name, value]) => ({
    name,
    value,
    configOperation: OPERATIONS.indexOf(operation),
  }));
  const resources = [incrementalAlterConfigsRequestAlterConfigsResource({ ...resource, configs })];
  return { ...HEADER, api: 'IncrementalAlterConfigs', body: incrementalAlterConfigsRequest({ resources }) };
}

function errorResult(error: ErrorName, message: string | null): CallResult {
  return { error: exceptionName(error), message: message ?? errorMessage(error) };
}

/**
 * Formats each config on one line, such as `5000 DYNAMIC_TOPIC_CONFIG LONG {DYNAMIC_TOPIC_CONFIG:retention.ms=5000}`.
 */
function formatDescribedConfigs({ results }: DescribeConfigsResponse): CallResult {
  const [result] = results;
  if (result === undefined) return {};
  if (result.errorCode !== 0) return errorResult(errorName(result.errorCode), result.errorMessage);
  return Object.fromEntries(
    result.configs.map(({ name, value, configSource, readOnly, isSensitive, configType, synonyms }) => {
      const marks = `${readOnly ? ' read-only' : ''}${isSensitive ? ' sensitive' : ''}`;
      const others = synonyms
        .map((synonym) => `${CONFIG_SOURCES[synonym.source]}:${synonym.name}=${synonym.value}`)
        .join(', ');
      return [
        name,
        `${value} ${CONFIG_SOURCES[configSource]}${marks} ${CONFIG_TYPES[configType] ?? 'UNKNOWN'} {${others}}`,
      ];
    }),
  );
}
