import { unreachable } from '../kernel/assert.ts';
import { MAX_INT, MAX_LONG } from '../kernel/units.ts';

/** Config values by Kafka's name, as text. */
export type ConfigTexts = Readonly<Record<string, string>>;

/** A config's type, as ConfigDef prints it in its messages. */
export type ConfigType = 'BOOLEAN' | 'STRING' | 'INT' | 'SHORT' | 'LONG' | 'DOUBLE' | 'LIST' | 'CLASS' | 'PASSWORD';
export type ConfigValue = boolean | string | number | readonly string[];

/** One config as Kafka defines it (ConfigDef.ConfigKey). */
export interface ConfigDef {
  readonly name: string;
  readonly type: ConfigType;
  /** Kafka's default; null where there is none. */
  readonly defaultText: string | null;
  /**
   * The valid values as Kafka documents them, such as `[1,...]` or `[compact, delete]`. Null means any value of the
   * type.
   */
  readonly valid: string | null;
  /**
   * How a broker config can be updated at run time. Throttles are `dynamic-only` and cannot be set in the static file.
   */
  readonly update?: 'read-only' | 'per-broker' | 'cluster-wide' | 'dynamic-only';
  /** Hidden from Kafka's documentation and from DescribeConfigs. */
  readonly internal?: true;
  /** The broker configs that supply a topic config's default, in order of precedence. */
  readonly synonyms?: readonly ServerSynonym[];
}

/** A broker config that supplies a topic config's default. `factor` converts it to the topic config's unit. */
export interface ServerSynonym {
  readonly name: string;
  readonly factor: number;
}

export type ParsedValue =
  | { readonly ok: true; readonly value: ConfigValue }
  | { readonly ok: false; readonly message: string };

/**
 * Parses a value like ConfigDef.parseType, with ConfigException's messages. `Simplified:` any string is accepted as a
 * class name.
 */
export function parseConfigValue(name: string, type: ConfigType, text: string): ParsedValue {
  const trimmed = text.trim();
  switch (type) {
    case 'BOOLEAN': {
      const lower = trimmed.toLowerCase();
      if (lower === 'true' || lower === 'false') return { ok: true, value: lower === 'true' };
      return { ok: false, message: invalidValue(name, text, 'Expected value to be either true or false') };
    }
    case 'STRING':
    case 'CLASS':
    case 'PASSWORD':
      return { ok: true, value: trimmed };
    case 'INT':
      return parsedNumber(parseBounded(trimmed, MAX_INT), { name, text, type });
    case 'SHORT':
      return parsedNumber(parseBounded(trimmed, MAX_SHORT), { name, text, type });
    case 'LONG':
      return parsedNumber(parseLong(trimmed), { name, text, type });
    case 'DOUBLE':
      return parsedNumber(parseDouble(trimmed), { name, text, type });
    case 'LIST':
      return { ok: true, value: trimmed === '' ? [] : trimmed.split(/\s*,\s*/) };
    default:
      return unreachable(type);
  }
}

/** Formats a ConfigException message. */
export function invalidValue(name: string, value: string, reason: string): string {
  return `Invalid value ${value} for configuration ${name}: ${reason}`;
}

/** Formats a value as Java prints it, with lists in brackets and `.0` on integral doubles. */
export function printConfigValue(value: ConfigValue, type: ConfigType): string {
  return typeof value === 'object' ? `[${value.join(', ')}]` : configValueText(value, type);
}

/** Formats a value for DescribeConfigs (ConfigDef.convertToString). */
export function configValueText(value: ConfigValue, type: ConfigType): string {
  if (typeof value === 'object') return value.join(',');
  if (type === 'DOUBLE' && typeof value === 'number') return doubleText(value);
  return value === MAX_LONG ? '9223372036854775807' : String(value);
}

/**
 * Formats a number like Java's Double.toString, which uses scientific notation (`1.0E7`) outside [0.001, 10,000,000).
 */
export function doubleText(value: number): string {
  const size = Math.abs(value);
  const withPoint = (digits: string): string => (digits.includes('.') ? digits : `${digits}.0`);
  if (size === 0 || (size >= 0.001 && size < 10_000_000)) return withPoint(String(value));
  const [digits = '', exponent = ''] = value.toExponential().split('e');
  return `${withPoint(digits)}E${Number(exponent)}`;
}

const MAX_SHORT = 32_767;

function parsedNumber(
  value: number | null,
  source: { readonly name: string; readonly text: string; readonly type: ConfigType },
): ParsedValue {
  if (value !== null) return { ok: true, value };
  return { ok: false, message: invalidValue(source.name, source.text, `Not a number of type ${source.type}`) };
}

function parseBounded(text: string, max: number): number | null {
  if (!/^[+-]?\d+$/.test(text)) return null;
  const value = Number(text);
  return value > max || value < -max - 1 ? null : value;
}

function parseLong(text: string): number | null {
  const match = /^([+-]?)0*(\d+)$/.exec(text);
  const digits = match?.[2];
  if (digits === undefined) return null;
  const limit = match?.[1] === '-' ? '9223372036854775808' : '9223372036854775807';
  // Digits are compared as text because numbers above 2^53 lose precision.
  if (digits.length > limit.length || (digits.length === limit.length && digits > limit)) return null;
  return Number(text);
}

export function parseDouble(text: string): number | null {
  return /^[+-]?(\d+\.?\d*|\.\d+)([eE][+-]?\d+)?$/.test(text) ? Number(text) : null;
}
