import { execFile } from 'node:child_process';
import { mkdtempSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { RELEASE_VERSIONS } from '../../../engine/kernel/release.ts';
import { kafkaClassPath } from '../class-path.ts';
import { withKafka } from '../differential/start-kafka.ts';
import { runProgram } from '../java-process.ts';
import { BROKER_CONFIGS, type ClientEvent, type Row } from './row.ts';

const SOURCES = fileURLToPath(new URL('.', import.meta.url));
const TIMEOUT_MS = 900_000;
const JVM_OPTIONS = [
  '-Xmx512m',
  '-XX:TieredStopAtLevel=1',
  '-XX:+UseSerialGC',
  '-Dorg.slf4j.simpleLogger.defaultLogLevel=off',
];

/** The fields and configs whose values name something in the cluster, which the rows must not share. */
const CLUSTER_NAMES = new Set(['topic', 'moreTopics', 'outputTopic', 'group', 'group.id', 'transactional.id']);

/** Plays the rows on Kafka's Java clients against a new broker, and returns the events of each row. */
export async function playJava(rows: readonly Row[], folder: string): Promise<readonly (readonly ClientEvent[])[]> {
  const classPath = compileApplications(folder);
  const input = rows.map((row, i) => `${scriptJson(row, prefixOf(i))}\n`).join('');
  let output = '';
  await withKafka(
    '4.4',
    folder,
    (_, { port }) => {
      const words = ['-cp', classPath, 'PlayRows', `127.0.0.1:${port}`];
      output = java(words, input);
      return Promise.resolve();
    },
    BROKER_CONFIGS,
  );
  return output
    .trim()
    .split('\n')
    .map((line, i) => JSON.parse(line.replaceAll(prefixOf(i), '')) as ClientEvent[]);
}

/** Plays one row on Kafka's Java clients against a running cluster, without blocking the thread that may serve it. */
export async function playJavaAgainst(
  row: Row,
  { classPath, bootstrap }: { readonly classPath: string; readonly bootstrap: string },
): Promise<readonly ClientEvent[]> {
  const words = [...JVM_OPTIONS, '-cp', classPath, 'PlayRows', bootstrap];
  const running = promisify(execFile)('java', words, { timeout: TIMEOUT_MS, maxBuffer: 1 << 28 });
  running.child.stdin?.end(`${scriptJson(row, '')}\n`);
  return JSON.parse((await running).stdout) as ClientEvent[];
}

/** Compiles the Java files of this folder, and returns the class path that has them and Kafka. */
export function compileApplications(folder: string): string {
  const classes = mkdtempSync(join(folder, 'classes-'));
  const classPath = `${kafkaClassPath(RELEASE_VERSIONS['4.4'])}:${classes}`;
  const sources = readdirSync(SOURCES).flatMap((name) => (name.endsWith('.java') ? [join(SOURCES, name)] : []));
  java(['-m', 'jdk.compiler/com.sun.tools.javac.Main', '-proc:none', '-cp', classPath, '-d', classes, ...sources]);
  return classPath;
}

function prefixOf(index: number): string {
  return `row${index}-`;
}

/** Returns a row as JSON, with a prefix on every name in the cluster. A blank name stays blank. */
function scriptJson({ topics, script, untilMs }: Row, prefix: string): string {
  const prefixed = (name: unknown): unknown => (typeof name === 'string' && name.trim() !== '' ? prefix + name : name);
  return JSON.stringify({ topics, script, untilMs }, (key, value: unknown) => {
    if (!CLUSTER_NAMES.has(key)) return value;
    return Array.isArray(value) ? value.map(prefixed) : prefixed(value);
  });
}

/** Runs Java and returns its standard output. Throws if it fails. */
export function java(words: readonly string[], input = ''): string {
  const { status, out, err } = runProgram('java', [...JVM_OPTIONS, ...words], { timeoutMs: TIMEOUT_MS, input });
  if (status !== 0) throw new Error(`Java exited with ${status}:\n${err}`);
  return out;
}
