import { required } from '../kernel/assert.ts';
import { findConfig, type ConfigOwner } from './config-tables.ts';
import { configValueText, parseConfigValue, type ConfigDef, type ConfigTexts, type ConfigValue } from './config-def.ts';

/** The value in force as Kafka reads it: what the texts say, else Kafka's default. Null where there is neither. The texts must have been judged. */
export function configValue(owner: ConfigOwner, name: string, texts: ConfigTexts): ConfigValue | null {
  const def = required(findConfig(owner, name), `a ${owner} config called ${name}`);
  const text = texts[name] ?? def.defaultText;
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

/** What a topic config is without an override: the strongest broker config that stands for it (`log.roll.ms`, `log.roll.hours`), else Kafka's default. */
export function standInFor(
  def: ConfigDef,
  brokerTexts: ConfigTexts,
): { readonly text: string; readonly source: 'broker' | 'default' } {
  for (const { name, factor } of def.synonyms ?? []) {
    const text = brokerTexts[name];
    if (text === undefined) continue;
    const scaled = factor === 1 ? text : String(Number(text) * factor);
    // Any negative time means that nothing is too old (KafkaConfig.logRetentionTimeMillis).
    return { text: def.name === 'retention.ms' && Number(scaled) < 0 ? '-1' : scaled, source: 'broker' };
  }
  return { text: def.defaultText ?? '', source: 'default' };
}

/** A text as Kafka tells it once it has read it: without blanks around it, lists without blanks between, whole doubles with `.0`. */
export function normalized(def: ConfigDef, text: string): string {
  const parsed = parseConfigValue(def.name, def.type, text);
  return parsed.ok ? configValueText(parsed.value, def.type) : text;
}
