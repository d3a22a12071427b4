import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { findConfig, type ConfigOwner } from '../../engine/configs/config-tables.ts';
import { validateConfigValue } from '../../engine/configs/validate-config-value.ts';
import { runProgram } from './java-process.ts';
import { withLauncher } from './launcher.ts';
import { propertyLines } from './server-properties.ts';
import { difference, type Checks } from './report.ts';

const pathOf = (name: string): string => fileURLToPath(new URL(name, import.meta.url));
const CALLS_MS = 180_000;

/**
 * The values that each config is validated with: valid and invalid ones of every type, and values just outside common
 * bounds.
 */
const PROBES = [
  '',
  ' ',
  'word',
  'TRUE',
  ' 7 ',
  '-3',
  '-2',
  '-1',
  '0',
  '1',
  '2',
  '9',
  '10',
  '13',
  '14',
  '18',
  '23',
  '0.3',
  '1.5',
  '1e3',
  '1023',
  '1024',
  '40000',
].concat([
  '3000000000',
  '9223372036854775807',
  '9223372036854775808',
  '*',
  '0:1,1:2',
  'delete,compact',
  'compact,word',
  'gzip',
  'all',
  'latest',
  'classic',
  '2.8',
  '3.0-IV1',
]);

/**
 * Compares Kafka's config definitions with the recorded ones and its validation with ours, and replays the recorded
 * calls against a real broker.
 */
export async function checkConfigs(classPath: string, folder: string, checks: Checks): Promise<void> {
  const definitions = java(classPath, [pathOf('KafkaConfigs.java'), 'definitions']);
  checks.check(
    'the table of configs is what Kafka defines',
    difference(definitions.out, readFileSync(pathOf('../../engine/protocol/spec/config-definitions.jsonl'), 'utf8')),
  );
  checkValidation(java(classPath, [pathOf('KafkaConfigs.java'), 'judge', ...PROBES]).out, checks);
  await checkCalls(classPath, folder, checks);
}

function java(classPath: string, args: readonly string[], input = ''): ReturnType<typeof runProgram> {
  return runProgram('java', ['-Dorg.slf4j.simpleLogger.defaultLogLevel=off', '-cp', classPath, ...args], {
    timeoutMs: CALLS_MS,
    input,
  });
}

/**
 * Validators that are not compared: we do not load classes, and a few KRaft and tiered storage configs have custom
 * validators.
 */
const SKIPPED_VALIDATORS = /^(non-null string|non-empty list|The default value of -1)/;

function checkValidation(verdicts: string, checks: Checks): void {
  const problems: string[] = [];
  let count = 0;
  for (const line of verdicts.split('\n').filter((text) => text !== '')) {
    const [owner, name, ...theirs] = JSON.parse(line) as [ConfigOwner, string, ...(string | null)[]];
    const def = findConfig(owner, name);
    if (def === undefined) problems.push(`${owner} ${name}: not known here`);
    else if (def.type !== 'CLASS' && !SKIPPED_VALIDATORS.test(def.valid ?? ''))
      PROBES.forEach((probe, i) => {
        count += 1;
        const ours = validateConfigValue(def, probe);
        if (ours !== (theirs[i] ?? null))
          problems.push(`${owner} ${name}=${probe}\nKafka:     ${theirs[i]}\nHighwater: ${ours}`);
      });
  }
  const title = `${count} values are judged as Kafka judges them, and in its words`;
  checks.check(
    title,
    count < 10_000
      ? `only ${count} could be compared`
      : problems.length === 0
        ? null
        : `${problems.length} are not\n${problems.slice(0, 5).join('\n')}`,
  );
}

/** Replays the recorded calls against a new single-broker cluster, configured as in the recording. */
async function checkCalls(classPath: string, folder: string, checks: Checks): Promise<void> {
  const recorded = readFileSync(pathOf('../goldens/configs/calls.jsonl'), 'utf8');
  const [first = '{}', ...lines] = recorded.trim().split('\n');
  const { server } = JSON.parse(first) as { readonly server: Readonly<Record<string, string>> };
  await withLauncher('3.9', folder, async (kafka) => {
    const [zooKeeperPort, brokerPort] = [await kafka.freePort(), await kafka.freePort()];
    const logDir = join(folder, 'broker');
    const site: Readonly<Record<string, string>> = {
      'zookeeper.connect': `127.0.0.1:${zooKeeperPort}`,
      listeners: `PLAINTEXT://127.0.0.1:${brokerPort}`,
      'log.dirs': logDir,
    };
    const { 'node.id': _, ...properties } = { ...server, ...site };
    await kafka.startZooKeeper(zooKeeperPort);
    await kafka.start(kafka.configure('Kafka', propertyLines(properties)));
    const calls = lines
      .map((line) => JSON.stringify({ ...(JSON.parse(line) as object), answer: undefined }))
      .join('\n');
    const { out, err } = java(classPath, [pathOf('KafkaAdmin.java'), `127.0.0.1:${brokerPort}`], `${calls}\n`);
    const asRecorded = Object.entries(site).reduce(
      (text, [name, here]) => text.replaceAll(here, server[name] ?? here),
      out,
    );
    checks.check(
      `${lines.length} calls about configs are answered as recorded`,
      out === '' ? err : difference(asRecorded.trim(), lines.join('\n')),
    );
  });
}
