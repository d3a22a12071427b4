import { elementType, isArray } from './fields.ts';
import { isEmpty, parseVersions, type FieldSchema, type MessageSchema } from './schema.ts';

/** Generates the field layout of each message as data, for tools that annotate encoded bytes. */
export function formatsFile(messages: readonly MessageSchema[], names: readonly string[]): string {
  const lines = [
    "import type { MessageFormat } from '../message-format.ts';",
    '',
    '/** By name: `FetchRequest`, `RequestHeader`. */',
  ];
  lines.push('export const MESSAGE_FORMATS: Readonly<Record<string, MessageFormat>> = {');
  for (const name of names) {
    const message = messages.find((one) => one.name === name);
    if (message !== undefined) lines.push(`  ${name}: ${JSON.stringify(formatOf(message))},`);
  }
  lines.push('};', '');
  return lines.join('\n');
}

function formatOf(message: MessageSchema): object {
  const flexible = parseVersions(message.flexibleVersions);
  const common = new Map((message.commonStructs ?? []).map((struct) => [struct.name, struct.fields]));
  return {
    flexibleFrom: isEmpty(flexible) ? null : flexible.low,
    fields: message.fields.map((field) => fieldOf(field, common)),
  };
}

function fieldOf(field: FieldSchema, common: ReadonlyMap<string, readonly FieldSchema[]>): object {
  const { low, high } = parseVersions(field.versions);
  const tagged = field.tag === undefined ? null : parseVersions(field.taggedVersions ?? field.versions);
  const fields = field.fields ?? common.get(elementType(field));
  return {
    name: field.name,
    type: elementType(field),
    ...(isArray(field) ? { isArray: true } : {}),
    // A nullable struct is preceded by a presence byte.
    ...(fields !== undefined && !isArray(field) && !isEmpty(parseVersions(field.nullableVersions))
      ? { isOptional: true }
      : {}),
    from: low,
    to: high,
    ...(tagged === null ? {} : { tag: field.tag, taggedFrom: tagged.low }),
    ...(fields === undefined ? {} : { fields: fields.map((inner) => fieldOf(inner, common)) }),
  };
}

const CONTROL_RECORDS = [
  'LeaderChangeMessage',
  'SnapshotHeaderRecord',
  'SnapshotFooterRecord',
  'KRaftVersionRecord',
  'VotersRecord',
];

/** Generates the field layouts of all records that a metadata log can hold. */
export function metadataFormatsFile(messages: readonly MessageSchema[]): string {
  const entry = (message: MessageSchema, key: number | string | undefined): string =>
    `  ${key}: ${JSON.stringify({ name: message.name, ...formatOf(message) })},`;
  return [
    "import type { RecordFormat } from '../message-format.ts';",
    '',
    '/** By the type id in the frame of a record. */',
    'export const METADATA_FORMATS: Readonly<Record<number, RecordFormat>> = {',
    ...messages.filter(({ type }) => type === 'metadata').map((message) => entry(message, message.apiKey)),
    '};',
    '',
    '/** The control records of Raft, by name. */',
    'export const CONTROL_FORMATS = {',
    ...messages.filter(({ name }) => CONTROL_RECORDS.includes(name)).map((message) => entry(message, message.name)),
    '} satisfies Readonly<Record<string, RecordFormat>>;',
    '',
  ].join('\n');
}
