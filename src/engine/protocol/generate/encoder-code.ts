import {
  condition,
  defaultOf,
  elementType,
  fieldFlexible,
  flexibleExpression,
  guarded,
  isArray,
  isNullable,
  PRIMITIVES,
  property,
  taggedFields,
  untagged,
  type Context,
} from './fields.ts';
import { parseVersions, type FieldSchema } from './schema.ts';

/** Generates the functions that compute the size of a struct and of each tagged field. */
export function sizeCode(context: Context, name: string, fields: readonly FieldSchema[]): string[] {
  const flexible = flexibleExpression(context);
  const lines = [`function size${name}(value: ${name}, version: number): number {`, '  let size = 0;'];
  for (const field of fields)
    lines.push(
      ...guarded(untagged(context, field), fieldSize(context, field, fieldFlexible(context, field, flexible))),
    );
  if (flexible !== 'false') {
    const tagged = taggedFields(context, fields);
    const inner: string[] = [];
    if (tagged.length === 0) inner.push('size += 1;');
    else {
      inner.push('let tags = 0;');
      for (const field of tagged) {
        inner.push(
          `if (${taggedPresent(context, field)}) {`,
          '  tags += 1;',
          `  const part = ${tagSizeName(name, field)}(value, version);`,
          `  size += sizeOfUnsignedVarint(${field.tag}) + sizeOfUnsignedVarint(part) + part;`,
          '}',
        );
      }
      inner.push('size += sizeOfUnsignedVarint(tags);');
    }
    lines.push(...guarded(condition(context, context.flexible), inner));
  }
  lines.push('  void value;', '  void version;', '  return size;', '}');
  if (flexible !== 'false') {
    for (const field of taggedFields(context, fields)) {
      lines.push(
        '',
        `function ${tagSizeName(name, field)}(value: ${name}, version: number): number {`,
        '  let size = 0;',
      );
      lines.push(...fieldSize(context, field, 'true').map((line) => `  ${line}`));
      lines.push('  void value;', '  void version;', '  return size;', '}');
    }
  }
  return lines;
}

function fieldSize(context: Context, field: FieldSchema, flexible: string): string[] {
  const value = `value.${property(field)}`;
  const type = elementType(field);
  if (!isArray(field)) {
    if (PRIMITIVES[type] === undefined && isNullable(context, field))
      return [`size += 1 + (${value} === null ? 0 : ${valueSize(context, type, value, flexible)});`];
    return [`size += ${valueSize(context, type, value, flexible)};`];
  }
  const items = isNullable(context, field) ? `(${value} ?? [])` : value;
  const fixed = PRIMITIVES[type]?.size ?? null;
  const nullSafe = isNullable(context, field) ? `${value} === null ? -1 : ${value}.length` : `${value}.length`;
  if (fixed !== null) return [`size += sizeOfArrayLength(${nullSafe}, ${flexible}) + ${items}.length * ${fixed};`];
  return [
    `size += sizeOfArrayLength(${nullSafe}, ${flexible});`,
    `for (const item of ${items}) size += ${valueSize(context, type, 'item', flexible)};`,
  ];
}

function valueSize(context: Context, type: string, value: string, flexible: string): string {
  const primitive = PRIMITIVES[type];
  if (primitive === undefined) return `size${context.message}${type}(${value}, version)`;
  return primitive.size === null ? `sizeOf${primitive.suffix}(${value}, ${flexible})` : String(primitive.size);
}

/** Generates the function that writes a struct. */
export function writeCode(context: Context, name: string, fields: readonly FieldSchema[]): string[] {
  const flexible = flexibleExpression(context);
  const lines = [`function write${name}(writer: Writer, value: ${name}, version: number): void {`];
  for (const field of fields)
    lines.push(
      ...guarded(untagged(context, field), fieldWrite(context, field, fieldFlexible(context, field, flexible))),
    );
  if (flexible !== 'false') {
    const tagged = taggedFields(context, fields);
    const inner: string[] = [];
    if (tagged.length === 0) inner.push('writeUnsignedVarint(writer, 0);');
    else {
      inner.push(
        `writeUnsignedVarint(writer, ${tagged.map((field) => `(${taggedPresent(context, field)} ? 1 : 0)`).join(' + ')});`,
      );
      for (const field of tagged) {
        inner.push(
          `if (${taggedPresent(context, field)}) {`,
          `  writeUnsignedVarint(writer, ${field.tag});`,
          `  writeUnsignedVarint(writer, ${tagSizeName(name, field)}(value, version));`,
          ...fieldWrite(context, field, 'true').map((line) => `  ${line}`),
          '}',
        );
      }
    }
    lines.push(...guarded(condition(context, context.flexible), inner));
  }
  lines.push('  void writer;', '  void value;', '  void version;', '}');
  return lines;
}

function fieldWrite(context: Context, field: FieldSchema, flexible: string): string[] {
  const value = `value.${property(field)}`;
  const type = elementType(field);
  if (!isArray(field)) {
    if (PRIMITIVES[type] === undefined && isNullable(context, field))
      return [
        `if (${value} === null) writeInt8(writer, ${field.tag === undefined ? -1 : 0});`,
        'else {',
        '  writeInt8(writer, 1);',
        `  ${valueWrite(context, type, value, flexible)}`,
        '}',
      ];
    return [valueWrite(context, type, value, flexible)];
  }
  const nullSafe = isNullable(context, field) ? `${value} === null ? -1 : ${value}.length` : `${value}.length`;
  const items = isNullable(context, field) ? `${value} ?? []` : value;
  return [
    `writeArrayLength(writer, ${nullSafe}, ${flexible});`,
    `for (const item of ${items}) ${valueWrite(context, type, 'item', flexible)}`,
  ];
}

function valueWrite(context: Context, type: string, value: string, flexible: string): string {
  const primitive = PRIMITIVES[type];
  if (primitive === undefined) return `write${context.message}${type}(writer, ${value}, version);`;
  return primitive.size === null
    ? `write${primitive.suffix}(writer, ${value}, ${flexible});`
    : `write${primitive.suffix}(writer, ${value});`;
}

/** Generates the condition for writing a tagged field: it exists in this version and differs from its default. */
function taggedPresent(context: Context, field: FieldSchema): string {
  const value = `value.${property(field)}`;
  const when = condition(context, parseVersions(field.taggedVersions ?? field.versions));
  const type = elementType(field);
  let differs: string;
  if (field.default === 'null') differs = `${value} !== null`;
  else if (isArray(field))
    differs = isNullable(context, field) ? `(${value} === null || ${value}.length > 0)` : `${value}.length > 0`;
  else if (type === 'bytes') differs = `${value}.length > 0`;
  else if (PRIMITIVES[type] === undefined)
    differs = isNullable(context, field)
      ? `(${value} === null || !isDefault${context.message}${type}(${value}))`
      : `!isDefault${context.message}${type}(${value})`;
  else differs = `${value} !== ${defaultOf(context, field)}`;
  return when === null ? differs : `${when} && ${differs}`;
}

function tagSizeName(name: string, field: FieldSchema): string {
  return `sizeTag${name}${field.name}`;
}
