import { findConfig } from '../../engine/configs/config-tables.ts';
import { LIMITS } from '../../engine/kernel/limits.ts';
import { releaseOfMode } from '../../engine/world/scenario-features.ts';
import { timingProfile } from '../../engine/world/timing-profile.ts';
import { UsageError, type ToolOptions } from '../commands/tool-options.ts';
import type { ExitStatus } from '../output.ts';
import { propertiesOf, requireAlive, withMeasuringClient, withoutAddress, exceptionText } from './clients.ts';
import { followTrace } from './host.ts';
import { advance, issue, ShellError, type Process } from './process.ts';

const REPORT_INTERVAL_US = 5_000_000;
/** This is below the bandwidth of a link, because a simulated socket never blocks a producer with acks=0. */
const MAX_BYTES_PER_SECOND = 100_000_000;

/**
 * Implements kafka-producer-perf-test.sh (ProducerPerformance) in virtual time. `Simplified:` no CPU time is simulated,
 * so fixed rates of records and bytes limit the tool. Each value starts with its number, which the invariants need.
 */
export function producerPerfTest(options: ToolOptions, process: Process): Promise<ExitStatus> {
  options.require('topic', 'num-records', 'throughput', 'record-size');
  const recordCount = options.number('num-records') ?? 0;
  const valueBytes = options.number('record-size') ?? 0;
  const throughput = options.number('throughput') ?? -1;
  if (recordCount < 1 || throughput === 0) throw new UsageError('--num-records and --throughput must not be 0.');
  if (valueBytes < 0) throw new UsageError('--record-size should be greater than zero');
  // Every replica keeps its records in memory.
  if (recordCount > LIMITS.boundedRecords || recordCount * valueBytes > LIMITS.boundedBytes)
    throw new ShellError(
      `${process.name}: a test may send at most ${LIMITS.boundedRecords} records and ${LIMITS.boundedBytes} bytes. Lower --num-records or --record-size.`,
    );
  const recordsPerSecond = Math.min(
    throughput < 0 ? Infinity : throughput,
    LIMITS.boundedRecordsPerSecond,
    MAX_BYTES_PER_SECOND / valueBytes,
  );
  const stated = withoutAddress(
    propertiesOf(options, process, {
      files: ['producer.config', 'command-config'],
      inline: ['producer-props', 'command-property'],
    }),
  );
  const configs = withKafkaDefaults(stated, process);
  const config = { configs, topic: options.one('topic') ?? '', recordsPerSecond: 0, keyCount: 0, valueBytes: 0 };
  return withMeasuringClient(process, { type: 'addProducer', name: 'perf-producer', config }, async (client) => {
    const newEvents = followTrace(process.host);
    const workload = { recordsPerSecond, recordCount, valueBytes, randomPadding: true, reportsLatency: true };
    await issue(process, { type: 'alterProducer', client, workload });
    const latenciesMs: number[] = [];
    let startUs = process.host.nowUs();
    let window = { startUs, firstIndex: 0 };
    let endUs = startUs;
    let failedCount = 0;
    while (latenciesMs.length + failedCount < recordCount) {
      await advance(process);
      for (const { atUs, event } of await newEvents()) {
        if (event.client !== client) continue;
        if (event.type === 'CommandDone') window.startUs = startUs = atUs;
        if (event.type === 'RecordsFailed') {
          failedCount += event.recordCount;
          endUs = atUs;
          process.err(exceptionText(event));
        }
        if (event.type !== 'RecordsAcknowledged') continue;
        for (const latencyMs of event.latenciesMs ?? []) latenciesMs.push(latencyMs);
        endUs = atUs;
        if (atUs - window.startUs < REPORT_INTERVAL_US) continue;
        process.out(`${summary(latenciesMs.slice(window.firstIndex), atUs - window.startUs, valueBytes, 1)}.`);
        window = { startUs: atUs, firstIndex: latenciesMs.length };
      }
      process.countRecords(latenciesMs.length);
      requireAlive(process, client);
    }
    // Kafka's throttler also waits after the last record, so a test never exceeds its throughput.
    const elapsedUs = Math.max(endUs - startUs, (recordCount * 1_000_000) / recordsPerSecond);
    while (process.host.nowUs() < startUs + elapsedUs) await advance(process);
    process.out(`${summary(latenciesMs, elapsedUs, valueBytes, 2)}, ${percentiles(latenciesMs)}.`);
    return failedCount === 0 ? 0 : 1;
  });
}

/** Adds Kafka's defaults for the configs that slow motion changes, such as `linger.ms`. */
function withKafkaDefaults(stated: Readonly<Record<string, string>>, { host }: Process): Record<string, string> {
  const { timing, mode } = host.view().run;
  const defaults = Object.keys(timingProfile(timing).producerConfigs).map(
    (name) => [name, findConfig('producer', name, releaseOfMode(mode))?.defaultText ?? ''] as const,
  );
  const configs = { ...Object.fromEntries(defaults), ...stated };
  // Kafka raises a default delivery timeout that is too short for the other settings.
  const neededMs = Number(configs['linger.ms']) + Number(configs['request.timeout.ms']);
  return 'delivery.timeout.ms' in stated || !(neededMs > Number(configs['delivery.timeout.ms']))
    ? configs
    : { ...configs, 'delivery.timeout.ms': String(Math.min(neededMs, 2 ** 31 - 1)) };
}

/** Formats throughput and latency. Kafka prints one decimal in a periodic report and two in the total. */
function summary(latenciesMs: readonly number[], elapsedUs: number, valueBytes: number, decimals: 1 | 2): string {
  const count = latenciesMs.length;
  const rate = (count * 1_000_000) / Math.max(1, elapsedUs);
  const averageMs = latenciesMs.reduce((sum, one) => sum + one, 0) / count;
  const maxMs = Math.ceil(latenciesMs.reduce((max, one) => Math.max(max, one), 0));
  return `${count} records sent, ${rate.toFixed(decimals === 1 ? 1 : 6)} records/sec (${((rate * valueBytes) / 2 ** 20).toFixed(2)} MB/sec), ${averageMs.toFixed(decimals)} ms avg latency, ${maxMs.toFixed(decimals)} ms max latency`;
}

function percentiles(latenciesMs: readonly number[]): string {
  const sorted = latenciesMs.toSorted((a, b) => a - b);
  return [50, 95, 99, 99.9]
    .map((percent) => `${Math.round(sorted[Math.floor((sorted.length * percent) / 100)] ?? 0)} ms ${percent}th`)
    .join(', ');
}
