import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { configsFile } from './configs-file.ts';
import { formatsFile, metadataFormatsFile } from './formats-file.ts';
import { mergedSchemas, readSchemas } from './merge-schemas.ts';
import { messageFile } from './message-file.ts';
import { parseVersions, type MessageSchema } from './schema.ts';
import { API_HANDLERS } from '../api-handlers.ts';
import type { Release } from '../../kernel/release.ts';
import { lowerFirst } from './fields.ts';

/**
 * Generates `protocol/generated/` from the message schemas and `configs/generated/` from the config definitions. It
 * writes one file per message, `apis.ts` for the APIs that the engine uses, and `all-messages.ts` for tests and tools.
 * Run it before compiling.
 */
const here = dirname(fileURLToPath(import.meta.url));
const target = join(here, '../generated');
const configsTarget = join(here, '../../configs/generated');
const readSpec = (name: string): string => readFileSync(join(here, '../spec', name), 'utf8');

/** Only these APIs are listed in the generated tables, so that the other messages stay out of the browser bundle. */
const ENGINE_APIS = Object.keys(API_HANDLERS);

/** The messages that groups store in `__consumer_offsets` and `__share_group_state`. */
const GROUP_RECORDS = /^(?:(?:OffsetCommit|GroupMetadata|ConsumerGroup\w+|Share\w+)(?:Key|Value)|ConsumerProtocol\w+)$/;

function fileName(message: string): string {
  return message.replace(/([a-z0-9])([A-Z])/g, '$1-$2').toLowerCase();
}

function main(): void {
  const messages = mergedSchemas();
  const files = new Map(messages.map((message) => [`${fileName(message.name)}.ts`, messageFile(message)]));
  files.set('apis.ts', apisFile(messages)).set('all-messages.ts', allMessagesFile(messages));
  const spoken = [
    'RequestHeader',
    'ResponseHeader',
    ...ENGINE_APIS.flatMap((api) => [`${api}Request`, `${api}Response`]),
  ];
  files.set('message-formats.ts', formatsFile(messages, spoken));
  files.set(
    'coordinator-formats.ts',
    formatsFile(
      messages,
      messages.map(({ name }) => name).filter((name) => GROUP_RECORDS.test(name)),
    ),
  );
  files.set('metadata-formats.ts', metadataFormatsFile(messages));
  mkdirSync(target, { recursive: true });
  for (const stale of readdirSync(target).filter((name) => !files.has(name)))
    rmSync(join(target, stale), { recursive: true });
  for (const [name, text] of files) writeIfChanged(join(target, name), text);
  mkdirSync(configsTarget, { recursive: true });
  const configs = { older: readSpec('config-definitions.jsonl'), newer: readSpec('config-definitions-4.4.jsonl') };
  writeIfChanged(join(configsTarget, 'kafka-configs.ts'), configsFile(configs));
  process.stdout.write(`protocol: ${messages.length} messages\n`);
}

/** Skips unchanged files, so that a concurrent or watching build is not disturbed. */
function writeIfChanged(path: string, text: string): void {
  if (!existsSync(path) || readFileSync(path, 'utf8') !== text) writeFileSync(path, text);
}

function apisFile(messages: readonly MessageSchema[]): string {
  const lines: string[] = [
    "import type { MessageCodec } from '../codec.ts';",
    "import type { Release } from '../../kernel/release.ts';",
  ];
  for (const api of ENGINE_APIS) {
    for (const side of ['Request', 'Response']) {
      const name = `${api}${side}`;
      lines.push(`import { ${codecName(name)}, type ${name} } from './${fileName(name)}.ts';`);
    }
  }
  const older = readSchemas('3.9');
  const keyOf = (api: string): number => messages.find((message) => message.name === `${api}Request`)?.apiKey ?? -1;
  lines.push('', `export type ApiName = ${ENGINE_APIS.map((api) => `'${api}'`).join(' | ')};`, '');
  lines.push('export interface RequestBodies {', ...ENGINE_APIS.map((api) => `  ${api}: ${api}Request;`), '}', '');
  lines.push('export interface ResponseBodies {', ...ENGINE_APIS.map((api) => `  ${api}: ${api}Response;`), '}', '');
  lines.push(
    'export const API_KEYS: Readonly<Record<ApiName, number>> = {',
    ...ENGINE_APIS.map((api) => `  ${api}: ${keyOf(api)},`),
    '};',
    '',
  );
  lines.push(
    '/** The lowest and highest version of each API in each release. An API that a release has removed is absent. */',
    'export const API_VERSIONS: Readonly<Record<Release, Partial<Record<ApiName, readonly [number, number]>>>> = {',
    versionsEntry('3.9'),
    versionsEntry('4.4'),
    '};',
    '',
    '/** The newest version of each API in Kafka 3.9. */',
    'export const LATEST_VERSIONS: Readonly<Record<ApiName, number>> = {',
    ...ENGINE_APIS.map(
      (api) => `  ${api}: ${parseVersions(older.find(({ name }) => name === `${api}Request`)?.validVersions).high},`,
    ),
    '};',
    '',
  );
  lines.push(
    'export const REQUEST_CODECS: { readonly [Api in ApiName]: MessageCodec<RequestBodies[Api]> } = {',
    ...ENGINE_APIS.map((api) => `  ${api}: ${codecName(`${api}Request`)},`),
    '};',
    '',
  );
  lines.push(
    'export const RESPONSE_CODECS: { readonly [Api in ApiName]: MessageCodec<ResponseBodies[Api]> } = {',
    ...ENGINE_APIS.map((api) => `  ${api}: ${codecName(`${api}Response`)},`),
    '};',
    '',
  );
  return lines.join('\n');
}

function versionsEntry(release: Release): string {
  const schemas = readSchemas(release);
  const ranges = ENGINE_APIS.flatMap((api) => {
    const request = schemas.find((message) => message.name === `${api}Request`);
    if (request === undefined) return [];
    const { low, high } = parseVersions(request.validVersions);
    return [`${api}: [${low}, ${request.latestVersionUnstable === true && high > low ? high - 1 : high}]`];
  });
  return `  '${release}': { ${ranges.join(', ')} },`;
}

function allMessagesFile(messages: readonly MessageSchema[]): string {
  const lines = ["import type { MessageCodec } from '../codec.ts';"];
  for (const message of messages)
    lines.push(
      `import { ${codecName(message.name)}, ${lowerFirst(message.name)} } from './${fileName(message.name)}.ts';`,
    );
  lines.push(
    '',
    'interface Entry<T> {',
    '  readonly codec: MessageCodec<T>;',
    '  readonly create: (fields?: Partial<T>) => T;',
    '}',
    '',
  );
  lines.push(
    'function entry<T>(codec: MessageCodec<T>, create: (fields?: Partial<T>) => T): Entry<T> {',
    '  return { codec, create };',
    '}',
    '',
  );
  lines.push('/** Every message of the table, by name. */', 'export const ALL_MESSAGES = {');
  for (const message of messages)
    lines.push(`  ${message.name}: entry(${codecName(message.name)}, ${lowerFirst(message.name)}),`);
  lines.push('};', '');
  return lines.join('\n');
}

function codecName(message: string): string {
  return `${lowerFirst(message)}Codec`;
}

main();
