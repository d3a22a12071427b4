import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { withLauncher } from './launcher.ts';
import { difference, type Checks } from './report.ts';
import type { Release } from '../../engine/kernel/release.ts';
import { SINGLE_BROKER } from './server-properties.ts';

/** The MBean names and attributes of the kinds that Highwater charts, recorded from a real Kafka. */
const NAMES: Readonly<Record<Release, string>> = {
  '3.9': fileURLToPath(new URL('../goldens/metrics/names.txt', import.meta.url)),
  '4.4': fileURLToPath(new URL('../goldens-kraft/metrics/names.txt', import.meta.url)),
};

const PROGRAM = fileURLToPath(new URL('KafkaMetricNames.java', import.meta.url));

const KINDS =
  /^kafka\.(server:type=(BrokerTopicMetrics,name=\w+ |ReplicaManager|ReplicaFetcherManager|DelayedOperationPurgatory|group-coordinator-metrics|KafkaRequestHandlerPool|(Produce|Fetch),client-id=)|network:type=RequestChannel,name=RequestQueueSize|network:type=RequestMetrics,name=(RequestsPerSec|(Total|RequestQueue|Local|Remote|ResponseSend|Throttle)TimeMs),request=(Produce|Fetch(Consumer|Follower))\b|controller:type=(KafkaController|ControllerEventManager|ControllerStats,name=Unclean)|coordinator\.group:|producer:type=producer-metrics|consumer:type=consumer-(coordinator|fetch-manager)-metrics)/;
const KRAFT_KINDS = /^kafka\.(server:type=(raft-metrics|broker-metadata-metrics)|controller:type=ControllerStats)/;
const OTHER_ATTRIBUTES =
  / (\d+thPercentile|(Fifteen|Five)MinuteRate|MeanRate|Count|EventType|RateUnit|LatencyUnit|Max|Min|StdDev)$/;

/**
 * Compares the recorded metric names with those of a real server, producer and consumer. With `records`, it re-records
 * them.
 */
export async function checkMetrics(
  setup: { readonly release: Release; readonly folder: string; readonly records: boolean },
  checks: Checks,
): Promise<void> {
  const { release } = setup;
  const output = await withLauncher(release, mkdtempSync(join(setup.folder, 'metrics-')), async (kafka) => {
    const { config, port } = await kafka.prepareSingleNode(['group.initial.rebalance.delay.ms=0', ...SINGLE_BROKER]);
    // The program embeds the server, so that it can read the MBeans without a JMX port.
    return kafka.runJava([PROGRAM, config, `127.0.0.1:${port}`]);
  });
  const names = `${output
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
