import { readCode } from './decoder-code.ts';
import { sizeCode, writeCode } from './encoder-code.ts';
import {
  defaultOf,
  elementType,
  isArray,
  isNullable,
  lowerFirst,
  PRIMITIVES,
  property,
  tsType,
  type Context,
} from './fields.ts';
import { isEmpty, parseVersions, type FieldSchema, type MessageSchema } from './schema.ts';

/** Generates the module for one message: its interfaces, constructors and codec. */
export function messageFile(message: MessageSchema): string {
  const context: Context = {
    message: message.name,
    valid: parseVersions(message.validVersions),
    flexible: parseVersions(message.flexibleVersions),
    structs: new Map(),
    tagged: new Set(),
  };
  for (const common of message.commonStructs ?? []) context.structs.set(common.name, common.fields);
  collectStructs(context, message.fields);
  for (const common of message.commonStructs ?? []) collectStructs(context, common.fields);
  for (const field of [...message.fields, ...[...context.structs.values()].flat()])
    markTagged(context, field, field.tag !== undefined);
  const body: string[] = [];
  for (const [name, fields] of context.structs) body.push(structCode(context, `${message.name}${name}`, fields));
  body.push(structCode(context, message.name, message.fields));
  body.push(codecCode(context));
  const text = body.join('\n');
  return `${imports(text)}\n${text}`;
}

function imports(text: string): string {
  const names: string[] = [];
  const known = [
    'DecodeError',
    'ZERO_UUID',
    'decodeExact',
    'encodeExact',
    'readTags',
    'readArrayLength',
    'writeArrayLength',
    'sizeOfArrayLength',
    'sizeOfUnsignedVarint',
    'writeUnsignedVarint',
    'readNullableString',
    'readNullableBytes',
    'sizeOfString',
    'sizeOfBytes',
    'sizeOfRecords',
    ...Object.values(PRIMITIVES).flatMap((primitive) => [`read${primitive.suffix}`, `write${primitive.suffix}`]),
  ];
  for (const name of known) if (new RegExp(`\\b${name}\\b`).test(text)) names.push(name);
  const types = ['MessageCodec', 'Reader', 'Writer', 'RecordBatches'].filter((name) =>
    new RegExp(`\\b${name}\\b`).test(text),
  );
  return `import { ${[...names, ...types.map((name) => `type ${name}`)].join(', ')} } from '../codec.ts';\n`;
}

function collectStructs(context: Context, fields: readonly FieldSchema[]): void {
  for (const field of fields) {
    if (field.fields === undefined) continue;
    context.structs.set(elementType(field), field.fields);
    collectStructs(context, field.fields);
  }
}

/** Marks a tagged struct and its nested structs as needing a comparison with their defaults. */
function markTagged(context: Context, field: FieldSchema, tagged: boolean): void {
  const fields = context.structs.get(elementType(field));
  if (!tagged || fields === undefined || isArray(field)) return;
  context.tagged.add(`${context.message}${elementType(field)}`);
  for (const inner of fields) markTagged(context, inner, true);
}

function structCode(context: Context, name: string, fields: readonly FieldSchema[]): string {
  const create = lowerFirst(name);
  const lines = [`export interface ${name} {`];
  for (const field of fields) lines.push(`  readonly ${property(field)}: ${tsType(context, field)};`);
  lines.push('}', '');
  lines.push(
    `export function ${create}(${fields.length === 0 ? '_fields' : 'fields'}: Partial<${name}> = {}): ${name} {`,
    '  return {',
  );
  for (const field of fields)
    lines.push(
      `    ${property(field)}: fields.${property(field)} === undefined ? ${defaultOf(context, field)} : fields.${property(field)},`,
    );
  lines.push('  };', '}', '');
  lines.push(
    ...sizeCode(context, name, fields),
    '',
    ...writeCode(context, name, fields),
    '',
    ...readCode(context, name, fields),
    '',
  );
  if (context.tagged.has(name)) lines.push(...equalsDefaultCode(context, name, fields), '');
  return lines.join('\n');
}

function equalsDefaultCode(context: Context, name: string, fields: readonly FieldSchema[]): string[] {
  const tests = fields.map((field) => {
    const value = `value.${property(field)}`;
    if (field.default === 'null') return `${value} === null`;
    if (isArray(field))
      return isNullable(context, field) ? `${value} !== null && ${value}.length === 0` : `${value}.length === 0`;
    if (PRIMITIVES[elementType(field)] === undefined)
      return `isDefault${context.message}${elementType(field)}(${value})`;
    return `${value} === ${defaultOf(context, field)}`;
  });
  return [
    `export function isDefault${name}(value: ${name}): boolean {`,
    `  return ${tests.join(' && ') || 'true'};`,
    '}',
  ];
}

function codecCode(context: Context): string {
  const name = context.message;
  const flexibleFrom = isEmpty(context.flexible) ? context.valid.high + 1 : context.flexible.low;
  return [
    `export const ${lowerFirst(name)}Codec: MessageCodec<${name}> = {`,
    `  name: '${name}',`,
    `  validVersions: [${context.valid.low}, ${context.valid.high}],`,
    `  flexibleFrom: ${flexibleFrom},`,
    `  size: size${name},`,
    `  encode: (value, version) => encodeExact(size${name}(value, version), (writer) => write${name}(writer, value, version)),`,
    `  decode: (bytes, version) => decodeExact(bytes, (reader) => read${name}(reader, version)),`,
    '};',
    '',
  ].join('\n');
}
