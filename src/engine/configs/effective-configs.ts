import { required } from '../kernel/assert.ts';
import { findConfig, type ConfigOwner, releaseOf } from './config-tables.ts';
import { configValueText, parseConfigValue, type ConfigDef, type ConfigTexts, type ConfigValue } from './config-def.ts';

/**
 * Returns a config's parsed value, falling back to Kafka's default and then to null. `texts` must already be validated.
 * A config that only the other release defines has that release's default.
 */
export function configValue(owner: ConfigOwner, name: string, texts: ConfigTexts): ConfigValue | null {
  const own = findConfig(owner, name, releaseOf(texts));
  const def =
    own ?? required(findConfig(owner, name) ?? findConfig(owner, name, '4.4'), `a ${owner} config called ${name}`);
  const text = (own === undefined ? null : texts[name]) ?? def.defaultText;
  if (text === null) return null;
  const parsed = parseConfigValue(name, def.type, text);
  return required(parsed.ok ? parsed.value : null, `a valid value of ${name}, got ${text}`);
}

export function numberConfig(owner: ConfigOwner, name: string, texts: ConfigTexts): number {
  const value = configValue(owner, name, texts);
  return required(typeof value === 'number' ? value : null, `a number for ${name}`);
}

export function flagConfig(owner: ConfigOwner, name: string, texts: ConfigTexts): boolean {
  return configValue(owner, name, texts) === true;
}

/**
 * Returns a topic config's default: the highest-precedence broker synonym that is set (such as `log.roll.ms` or
 * `log.roll.hours`), or else Kafka's default.
 */
export function topicConfigDefault(
  def: ConfigDef,
  brokerTexts: ConfigTexts,
): { readonly text: string; readonly source: 'broker' | 'default' } {
  for (const { name, factor } of def.synonyms ?? []) {
    const text = brokerTexts[name];
    if (text === undefined) continue;
    const scaled = factor === 1 ? text : String(Number(text) * factor);
    // Any negative retention means unlimited (KafkaConfig.logRetentionTimeMillis).
    return { text: def.name === 'retention.ms' && Number(scaled) < 0 ? '-1' : scaled, source: 'broker' };
  }
  return { text: def.defaultText ?? '', source: 'default' };
}

/** Returns a value in Kafka's canonical form: trimmed, lists without spaces, and integral doubles with `.0`. */
export function normalized(def: ConfigDef, text: string): string {
  const parsed = parseConfigValue(def.name, def.type, text);
  return parsed.ok ? configValueText(parsed.value, def.type) : text;
}
