import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { noteStrings } from '../kafka-tools/import/note-strings.ts';
import { temporaryPath } from '../testing/temporary-path.ts';
import { importPaths } from './import-paths.ts';

const SEVEN = 'KAFKA_NUM_PARTITIONS=7\n';

function compose(envFile: string, more = '') {
  return `services:\n  kafka:\n    image: apache/kafka:4.1.0\n    env_file: ${envFile}\n${more}`;
}

function project(files: Record<string, string | Buffer>) {
  const folder = temporaryPath('project');
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return folder;
}

function importOf(folder: string, ...others: string[]) {
  const { scenario, notes } = importPaths(['compose.yml', ...others].map((name) => join(folder, name)));
  return {
    partitions: scenario.cluster.brokerConfigs['num.partitions'],
    missing: notes.flatMap((note) => /refers to (\S+),/.exec(noteStrings(note).en)?.[1] ?? []),
  };
}

test.each<[string, Record<string, string | Buffer>]>([
  ['kafka.env', { 'kafka.env': SEVEN }],
  ['./env/../env/kafka.env', { 'env/kafka.env': SEVEN }],
  ['..kafka.env', { '..kafka.env': SEVEN }],
  ['${STAGE:-dev}.env', { 'dev.env': SEVEN }],
  ['[a/k.env, b/k.env]', { 'a/k.env': 'KAFKA_NUM_PARTITIONS=2', 'b/k.env': SEVEN }],
  ['[{ path: a.env, required: false }, { path: b.env, required: false }]', { 'a.env': SEVEN }],
  ['windows.env', { 'windows.env': Buffer.from('\uFEFF# Kafka\r\nexport KAFKA_NUM_PARTITIONS="7"\r\n', 'utf16le') }],
  ['variables.env', { 'variables.env': 'COUNT=7\nKAFKA_NUM_PARTITIONS=${COUNT:-2}' }],
])("env_file: %s is read from the Compose file's folder", (envFile, files) => {
  expect(importOf(project({ 'compose.yml': compose(envFile), ...files }))).toEqual({ partitions: '7', missing: [] });
});

test('no path and no symbolic link leads out of the folder', () => {
  const folder = project({ 'kafka.env': SEVEN, '../kafka.env': SEVEN, '../project-2/kafka.env': SEVEN });
  const outside = join(folder, '../kafka.env');
  symlinkSync(outside, join(folder, 'link.env'));
  symlinkSync(dirname(folder), join(folder, 'parent'));
  for (const path of ['../kafka.env', '../project-2/kafka.env', outside, 'link.env', 'parent/kafka.env']) {
    writeFileSync(join(folder, 'compose.yml'), compose(path));
    expect(importOf(folder)).toEqual({ partitions: undefined, missing: [path] });
  }
});

test.each(['absent.env', 'env', 'env/binary'])('the import names %s, which is no text file, as missing', (path) => {
  const folder = project({ 'compose.yml': compose(path), 'env/binary': Buffer.from([0xc3, 0x28, 0, 0xff, 0]) });
  expect(importOf(folder).missing).toEqual([path]);
});

test('a file on the command line replaces the one in the folder, and may be outside it', () => {
  const folder = project({ 'compose.yml': compose('a/k.env'), 'a/k.env': 'KAFKA_NUM_PARTITIONS=2', '../k.env': SEVEN });
  expect(importOf(folder, '../k.env').partitions).toBe('7');
});

test.each([
  ['.env', '7'],
  ['kafka.env', '2'],
])("only .env sets the Compose file's own variables: with %s the value is %s", (name, partitions) => {
  const environment = '    environment:\n      KAFKA_NUM_PARTITIONS: ${COUNT:-2}';
  const folder = project({ 'compose.yml': compose(name, environment), [name]: 'N=7\nCOUNT=${N}' });
  expect(importOf(folder).partitions).toBe(partitions);
});

test('the env_file of an extended service is beside the file of that service', () => {
  const folder = project({
    'compose.yml': 'services:\n  broker:\n    extends: { file: base/kafka.yml, service: kafka }',
    'k.env': 'KAFKA_NUM_PARTITIONS=2',
    'base/kafka.yml': compose('k.env'),
    'base/k.env': SEVEN,
  });
  expect(importOf(folder, 'base/kafka.yml').partitions).toBe('7');
});

test('a given file belongs to the entry that names it, and not to another with the same name', () => {
  const folder = project({ 'compose.yml': compose('[k.env, ../k.env]'), 'k.env': SEVEN, '../k.env': 'A=1' });
  expect(importOf(folder, '../k.env')).toEqual({ partitions: '7', missing: [] });
});

test("a database that shares the broker's env_file is no broker", () => {
  const folder = project({
    'compose.yml': compose('.env', '  db: { image: postgres, env_file: .env }'),
    '.env': 'KAFKA_NODE_ID=1\nKAFKA_PROCESS_ROLES=broker,controller',
  });
  expect(importPaths([join(folder, 'compose.yml')]).scenario.cluster.brokers).toHaveLength(1);
});

test('a value in single quotes reaches the application as it is', () => {
  const folder = project({
    'compose.yml': compose('[]', '  shop: { image: shop, env_file: shop.env, environment: { ACKS: 1 } }'),
    'shop.env': "SPRING_KAFKA_PRODUCER_ACKS='${ACKS}'",
  });
  const { producers } = importPaths([join(folder, 'compose.yml')]).scenario.cluster;
  expect(producers[0]?.config.configs['acks']).toBe('1');
});
