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
  tsElement,
  tsType,
  untagged,
  type Context,
} from './fields.ts';
import type { FieldSchema } from './schema.ts';

/** Generates the function that reads a struct. */
export function readCode(context: Context, name: string, fields: readonly FieldSchema[]): string[] {
  const flexible = flexibleExpression(context);
  const lines = [`function read${name}(reader: Reader, version: number): ${name} {`];
  for (const field of fields)
    lines.push(`  let ${property(field)}Value: ${tsType(context, field)} = ${defaultOf(context, field)};`);
  for (const field of fields)
    lines.push(
      ...guarded(untagged(context, field), [
        '{',
        ...fieldRead(context, field, { reader: 'reader', flexible: fieldFlexible(context, field, flexible) }).map(
          (line) => `  ${line}`,
        ),
        '}',
      ]),
    );
  if (flexible !== 'false') {
    const tagged = taggedFields(context, fields);
    const inner =
      tagged.length === 0
        ? ['readTags(reader, () => undefined);']
        : ['readTags(reader, (tag, part) => {', '  switch (tag) {'];
    for (const field of tagged)
      inner.push(
        `    case ${field.tag}: {`,
        ...fieldRead(context, field, { reader: 'part', flexible: 'true' }).map((line) => `      ${line}`),
        '      return;',
        '    }',
      );
    if (tagged.length > 0) inner.push('    default:', '      return;', '  }', '});');
    lines.push(...guarded(condition(context, context.flexible), inner));
  }
  lines.push('  void reader;', '  void version;', '  return {');
  for (const field of fields) lines.push(`    ${property(field)}: ${property(field)}Value,`);
  lines.push('  };', '}');
  return lines;
}

function fieldRead(context: Context, field: FieldSchema, source: { reader: string; flexible: string }): string[] {
  const variable = `${property(field)}Value`;
  const type = elementType(field);
  const nullable = isNullable(context, field);
  if (!isArray(field)) {
    // A null struct is -1, but 0 in a tagged field, where older releases of Highwater also wrote -1.
    if (PRIMITIVES[type] === undefined && nullable)
      return [
        `${variable} = readInt8(${source.reader}) < ${field.tag === undefined ? 0 : 1} ? null : ${valueRead(context, type, { ...source, nullable: false })};`,
      ];
    return [`${variable} = ${valueRead(context, type, { ...source, nullable })};`];
  }
  const element = tsElement(context, type);
  const lines = [`const ${property(field)}Count = readArrayLength(${source.reader}, ${source.flexible});`];
  const loop = [
    `const items: ${element}[] = [];`,
    `for (let i = 0; i < ${property(field)}Count; i++) items.push(${valueRead(context, type, { ...source, nullable: false })});`,
    `${variable} = items;`,
  ];
  if (nullable)
    lines.push(
      `if (${property(field)}Count < 0) ${variable} = null;`,
      'else {',
      ...loop.map((line) => `  ${line}`),
      '}',
    );
  else
    lines.push(
      `if (${property(field)}Count < 0) throw new DecodeError('${context.message}.${property(field)} may not be null');`,
      '{',
      ...loop.map((line) => `  ${line}`),
      '}',
    );
  return lines;
}

function valueRead(
  context: Context,
  type: string,
  source: { reader: string; flexible: string; nullable: boolean },
): string {
  const primitive = PRIMITIVES[type];
  if (primitive === undefined) return `read${context.message}${type}(${source.reader}, version)`;
  if (primitive.size !== null) return `read${primitive.suffix}(${source.reader})`;
  if (type === 'records') return `readRecords(${source.reader}, ${source.flexible})`;
  const nullable = source.nullable && (type === 'string' || type === 'bytes') ? 'Nullable' : '';
  return `read${nullable}${primitive.suffix}(${source.reader}, ${source.flexible})`;
}
