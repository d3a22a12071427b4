import { existsSync } from 'node:fs';
import { SHARE_STATE_TOPIC } from '../../engine/broker/metadata/internal-topics.ts';
import type { BrokerSetup } from './broker-check.ts';
import { START_MS } from './launcher.ts';
import { compareDumps } from './dump-check.ts';
import { HANDOVER_SHARE_GROUP, topicOf } from './handover.ts';
import { runProgram } from './java-process.ts';
import { type Checks, difference } from './report.ts';
import { join } from 'node:path';

/** Checks that Kafka's dump-log and ours decode a broker's share state alike. */
export function checkShareDump({ classPath, logDirs }: BrokerSetup, owner: string, checks: Checks): void {
  const files = logDirs
    .map((dir) => join(dir, `${SHARE_STATE_TOPIC}-0`, '00000000000000000000.log'))
    .filter((path) => existsSync(path));
  compareDumps(
    `${owner} share state`,
    { classPath, files, options: ['--share-group-state-decoder'], mainClass: 'org.apache.kafka.tools.DumpLogSegments' },
    checks,
  );
}

/** Checks that a real broker continues our share group with the records that it has not accepted. */
export function checkShareGroup({ classPath, address }: BrokerSetup, checks: Checks): void {
  const args = [
    '-cp',
    classPath,
    'org.apache.kafka.tools.consumer.ConsoleShareConsumer',
    '--bootstrap-server',
    address,
    '--group',
    HANDOVER_SHARE_GROUP,
    '--topic',
    topicOf('gzip'),
    '--timeout-ms',
    '15000',
  ];
  const { out } = runProgram('java', args, { timeoutMs: START_MS });
  checks.check(
    'the real broker delivers the records that our share group had left',
    difference(String(out.trimEnd().split('\n').length), '200'),
  );
}
