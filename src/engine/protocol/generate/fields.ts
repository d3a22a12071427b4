import { intersect, isEmpty, parseVersions, type FieldSchema, type VersionRange } from './schema.ts';

/** The enclosing message's details, needed to generate one of its structs. */
export interface Context {
  readonly message: string;
  readonly valid: VersionRange;
  readonly flexible: VersionRange;
  /** Struct types by their name in the schema. */
  readonly structs: Map<string, readonly FieldSchema[]>;
  /** The structs used as tagged fields, which need an `isDefault` function. */
  readonly tagged: Set<string>;
}

/** For each primitive type: its TypeScript type, fixed size if any, codec function suffix and zero value. */
export const PRIMITIVES: Readonly<Record<string, { ts: string; size: number | null; suffix: string; zero: string }>> = {
  bool: { ts: 'boolean', size: 1, suffix: 'Bool', zero: 'false' },
  int8: { ts: 'number', size: 1, suffix: 'Int8', zero: '0' },
  int16: { ts: 'number', size: 2, suffix: 'Int16', zero: '0' },
  uint16: { ts: 'number', size: 2, suffix: 'Uint16', zero: '0' },
  int32: { ts: 'number', size: 4, suffix: 'Int32', zero: '0' },
  uint32: { ts: 'number', size: 4, suffix: 'Uint32', zero: '0' },
  int64: { ts: 'number', size: 8, suffix: 'Int64', zero: '0' },
  float64: { ts: 'number', size: 8, suffix: 'Float64', zero: '0' },
  uuid: { ts: 'string', size: 16, suffix: 'Uuid', zero: 'ZERO_UUID' },
  string: { ts: 'string', size: null, suffix: 'String', zero: "''" },
  bytes: { ts: 'Uint8Array', size: null, suffix: 'Bytes', zero: 'new Uint8Array(0)' },
  records: { ts: 'RecordBatches', size: null, suffix: 'Records', zero: 'null' },
};

export function elementType(field: FieldSchema): string {
  return field.type.startsWith('[]') ? field.type.slice(2) : field.type;
}

export function isArray(field: FieldSchema): boolean {
  return field.type.startsWith('[]');
}

export function isNullable(context: Context, field: FieldSchema): boolean {
  return field.type === 'records' || !isEmpty(intersect(parseVersions(field.nullableVersions), context.valid));
}

export function property(field: FieldSchema): string {
  return field.name.charAt(0).toLowerCase() + field.name.slice(1);
}

export function tsElement(context: Context, type: string): string {
  return PRIMITIVES[type]?.ts ?? `${context.message}${type}`;
}

export function tsType(context: Context, field: FieldSchema): string {
  const element = tsElement(context, elementType(field));
  const base = isArray(field) ? `readonly ${element}[]` : element;
  return isNullable(context, field) ? `${base} | null` : base;
}

export function defaultOf(context: Context, field: FieldSchema): string {
  if (field.default === 'null') return 'null';
  if (isArray(field)) return '[]';
  const type = elementType(field);
  const primitive = PRIMITIVES[type];
  if (primitive === undefined) return `${lowerFirst(context.message + type)}()`;
  if (field.default === undefined || field.default === null || field.default === '') return primitive.zero;
  if (type === 'string') return JSON.stringify(String(field.default));
  if (type === 'int64' && String(field.default) === '9223372036854775807') return '9223372036854775807';
  return String(field.default);
}

export function lowerFirst(text: string): string {
  return text.charAt(0).toLowerCase() + text.slice(1);
}

/** Generates a condition on `version`, or returns null if it always holds. */
export function condition(context: Context, range: VersionRange): string | null {
  const within = intersect(range, context.valid);
  if (isEmpty(within)) return 'false';
  const parts: string[] = [];
  if (within.low > context.valid.low) parts.push(`version >= ${within.low}`);
  if (within.high < context.valid.high) parts.push(`version <= ${within.high}`);
  return parts.length === 0 ? null : parts.join(' && ');
}

export function flexibleExpression(context: Context): string {
  const when = condition(context, context.flexible);
  return when === null ? 'true' : when === 'false' ? 'false' : `(${when})`;
}

export function untagged(context: Context, field: FieldSchema): string | null {
  const when = condition(context, parseVersions(field.versions));
  if (field.tag === undefined) return when;
  const tagged = condition(context, parseVersions(field.taggedVersions ?? field.versions));
  if (tagged === null || tagged === when) return 'false';
  return when === null ? `!(${tagged})` : `${when} && !(${tagged})`;
}

/**
 * Returns the expression for whether a field uses compact encoding. The header's client id never does (KIP-482), so
 * that any broker can read it.
 */
export function fieldFlexible(context: Context, field: FieldSchema, flexible: string): string {
  return context.message === 'RequestHeader' && field.name === 'ClientId' ? 'false' : flexible;
}

export function guarded(when: string | null, lines: readonly string[]): string[] {
  if (when === 'false') return [];
  if (when === null) return lines.map((line) => `  ${line}`);
  return [`  if (${when}) {`, ...lines.map((line) => `    ${line}`), '  }'];
}

export function taggedFields(context: Context, fields: readonly FieldSchema[]): FieldSchema[] {
  return fields
    .filter(
      (field) =>
        field.tag !== undefined &&
        condition(context, parseVersions(field.taggedVersions ?? field.versions)) !== 'false',
    )
    .sort((a, b) => (a.tag ?? 0) - (b.tag ?? 0));
}
