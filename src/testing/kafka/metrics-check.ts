import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { freePort } from '../../../scripts/ports.mjs';
import { runProgram } from './java-process.ts';
import { difference, type Checks } from './report.ts';
import type { Release } from '../../engine/kernel/release.ts';
import { writeProperties, quorumProperties, SINGLE_BROKER } from './server-properties.ts';
import { kraftClusterId } from '../../engine/world/control-plane-spec.ts';

/** The MBean names and attributes of the kinds that Highwater charts, recorded from a real Kafka. */
const NAMES: Readonly<Record<Release, string>> = {
  '3.9': fileURLToPath(new URL('../goldens/metrics/names.txt', import.meta.url)),
  '4.4': fileURLToPath(new URL('../goldens-kraft/metrics/names.txt', import.meta.url)),
};

const PROGRAM = fileURLToPath(new URL('KafkaMetricNames.java', import.meta.url));
const RUN_MS = 300_000;

const KINDS =
  /^kafka\.(server:type=(BrokerTopicMetrics,name=\w+ |ReplicaManager|ReplicaFetcherManager|DelayedOperationPurgatory|group-coordinator-metrics)|network:type=RequestMetrics,name=(RequestsPerSec|TotalTimeMs),request=(Produce|Fetch(Consumer|Follower))\b|controller:type=(KafkaController|ControllerEventManager|ControllerStats,name=Unclean)|coordinator\.group:|producer:type=producer-metrics|consumer:type=consumer-(coordinator|fetch-manager)-metrics)/;
const KRAFT_KINDS = /^kafka\.(server:type=(raft-metrics|broker-metadata-metrics)|controller:type=ControllerStats)/;
const OTHER_ATTRIBUTES =
  / (\d+thPercentile|(Fifteen|Five)MinuteRate|MeanRate|Count|EventType|RateUnit|LatencyUnit|Max|Min|StdDev)$/;

/**
 * Compares the recorded metric names with those of a real server, producer and consumer. With `records`, it re-records
 * them.
 */
export async function checkMetrics(
  setup: { readonly classPath: string; readonly release: Release; readonly folder: string; readonly records: boolean },
  checks: Checks,
): Promise<void> {
  const { classPath, release } = setup;
  const folder = mkdtempSync(join(setup.folder, 'metrics-'));
  const [address, port] = [`127.0.0.1:${await freePort()}`, await freePort()];
  const config = writeProperties(join(folder, 'server.properties'), [
    ...(release === '3.9'
      ? ['broker.id=1', `zookeeper.connect=127.0.0.1:${port}`, `listeners=PLAINTEXT://${address}`]
      : [
          'node.id=1',
          'process.roles=broker,controller',
          `listeners=PLAINTEXT://${address},CONTROLLER://127.0.0.1:${port}`,
          ...quorumProperties(1, port),
        ]),
    `log.dirs=${join(folder, 'data')}`,
    'group.initial.rebalance.delay.ms=0',
    ...SINGLE_BROKER,
  ]);
  if (release === '4.4')
    runJava(classPath, ['kafka.tools.StorageTool', 'format', '-c', config, '-t', kraftClusterId({ seed: 1 })]);
  const zooKeeper = release === '3.9' ? [String(port), join(folder, 'zookeeper')] : [];
  const names = `${runJava(classPath, [PROGRAM, config, address, ...zooKeeper])
    .split('\n')
    .filter(
      (line) => (KINDS.test(line) || (release === '4.4' && KRAFT_KINDS.test(line))) && !OTHER_ATTRIBUTES.test(line),
    )
    .join('\n')}\n`;
  if (setup.records) writeFileSync(NAMES[release], names);
  checks.check(
    'the recorded names of metrics are those of its JMX',
    difference(names, readFileSync(NAMES[release], 'utf8')),
  );
}

/** Returns a Java program's output. Throws if it fails. */
function runJava(classPath: string, args: readonly string[]): string {
  const { status, out, err } = runProgram('java', ['-Xmx512m', '-cp', classPath, ...args], { timeoutMs: RUN_MS });
  if (status !== 0) throw new Error(`${args[0]}: ${err.split('\n').slice(0, 8).join('\n')}`);
  return out;
}
