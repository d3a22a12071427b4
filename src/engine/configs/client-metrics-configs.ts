import type { ConfigDef, ConfigTexts } from './config-def.ts';
import type { DescribedConfig } from './describe-configs.ts';
import { normalized } from './effective-configs.ts';
import { validateConfigValue } from './validate-config-value.ts';

/**
 * The configs of a client metrics subscription (KIP-714). As in a Kafka without a telemetry plugin, they are stored, but
 * no client sends metrics. `Simplified:` the regular expressions in `match` are not validated.
 */
export const CLIENT_METRICS_CONFIGS: readonly ConfigDef[] = [
  { name: 'interval.ms', type: 'INT', defaultText: '300000', valid: null },
  { name: 'match', type: 'LIST', defaultText: '', valid: null },
  { name: 'metrics', type: 'LIST', defaultText: '', valid: null },
];

const MIN_INTERVAL_MS = 100;
const MAX_INTERVAL_MS = 3_600_000;
const SELECTOR = /^client_(instance_id|id|software_(name|version)|source_(address|port))\s*=[^=]+$/;

/** Returns the error for a subscription's first invalid config, or null (ClientMetricsConfigs.validate). */
export function validateClientMetricsConfigs(
  texts: ConfigTexts,
): readonly [error: 'INVALID_REQUEST' | 'INVALID_CONFIG', message: string] | null {
  const unknown = Object.keys(texts).find((name) => !CLIENT_METRICS_CONFIGS.some((def) => def.name === name));
  if (unknown !== undefined) return ['INVALID_REQUEST', `Unknown client metrics configuration: ${unknown}`];
  for (const def of CLIENT_METRICS_CONFIGS) {
    const text = texts[def.name];
    const message = text === undefined ? null : validateConfigValue(def, text);
    if (message !== null) return ['INVALID_CONFIG', message];
  }
  const intervalMs = Number(texts['interval.ms'] ?? MIN_INTERVAL_MS);
  if (intervalMs < MIN_INTERVAL_MS || intervalMs > MAX_INTERVAL_MS)
    return [
      'INVALID_REQUEST',
      `Invalid value ${intervalMs} for interval.ms, interval must be between 100 and 3600000 (1 hour)`,
    ];
  const illegal = texts['match']?.split(',').find((selector) => selector !== '' && !SELECTOR.test(selector.trim()));
  return illegal === undefined ? null : ['INVALID_CONFIG', `Illegal client matching pattern: ${illegal}`];
}

export function describeClientMetricsConfigs(texts: ConfigTexts): readonly DescribedConfig[] {
  return CLIENT_METRICS_CONFIGS.map((def) => {
    const { name, type } = def;
    const own = texts[name];
    const value = own === undefined ? def.defaultText : normalized(def, own);
    const source = own === undefined ? 'DEFAULT_CONFIG' : 'DYNAMIC_CLIENT_METRICS_CONFIG';
    return {
      name,
      value,
      source,
      readOnly: false,
      sensitive: false,
      type,
      synonyms: own === undefined ? [] : [{ name, value, source }],
    };
  });
}
