import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { freePort } from '../../../.ci/ports.mjs';
import { runProgram } from './java-process.ts';
import { difference, type Checks } from './report.ts';

/** The MBean names and attributes of the kinds that Highwater charts, recorded from a real Kafka. */
const NAMES = fileURLToPath(new URL('../goldens/metrics/names.txt', import.meta.url));
const PROGRAM = fileURLToPath(new URL('KafkaMetricNames.java', import.meta.url));
const RUN_MS = 300_000;

const KINDS =
  /^kafka\.(server:type=(BrokerTopicMetrics,name=\w+ |ReplicaManager|ReplicaFetcherManager|DelayedOperationPurgatory|group-coordinator-metrics)|network:type=RequestMetrics,name=(RequestsPerSec|TotalTimeMs),request=(Produce|Fetch(Consumer|Follower))\b|controller:type=(KafkaController|ControllerEventManager|ControllerStats,name=Unclean)|coordinator\.group:|producer:type=producer-metrics|consumer:type=consumer-(coordinator|fetch-manager)-metrics)/;
const OTHER_ATTRIBUTES =
  / (\d+thPercentile|(Fifteen|Five)MinuteRate|MeanRate|Count|EventType|RateUnit|LatencyUnit|Max|Min|StdDev)$/;

/**
 * Compares the recorded metric names with those of a real broker, producer and consumer. With `records`, it re-records
 * them.
 */
export async function checkMetrics(
  site: { readonly classPath: string; readonly folder: string; readonly records: boolean },
  checks: Checks,
): Promise<void> {
  const args = [mkdtempSync(join(site.folder, 'metrics-')), String(await freePort()), String(await freePort())];
  const { status, out, err } = runProgram('java', ['-Xmx512m', '-cp', site.classPath, PROGRAM, ...args], {
    timeoutMs: RUN_MS,
  });
  if (status !== 0) throw new Error(`KafkaMetricNames: ${err.split('\n').slice(0, 8).join('\n')}`);
  const names = `${out
    .split('\n')
    .filter((line) => KINDS.test(line) && !OTHER_ATTRIBUTES.test(line))
    .join('\n')}\n`;
  if (site.records) writeFileSync(NAMES, names);
  checks.check('the recorded names of metrics are those of its JMX', difference(names, readFileSync(NAMES, 'utf8')));
}
