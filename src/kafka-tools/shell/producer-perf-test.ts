import { LIMITS } from '../../engine/kernel/limits.ts';
import { UsageError, type ToolOptions } from '../commands/tool-options.ts';
import type { ExitStatus } from '../output.ts';
import {
  kafkaDefaults,
  propertiesOf,
  requireAlive,
  withMeasuringClient,
  withoutAddress,
  exceptionText,
} from './clients.ts';
import { followTrace } from './host.ts';
import { EXPIRED_NOTE, exceedsTestSize, MAX_TEST_SIZE, producerNote, type ProducerTest } from './perf-test-notes.ts';
import { advance, issue, ShellError, type Process } from './process.ts';

const REPORT_INTERVAL_US = 5_000_000;
/** This is below the bandwidth of a link, because without hardware a socket never blocks a producer with acks=0. */
const MAX_BYTES_PER_SECOND = 100_000_000;
/** The producer gets its metadata and its producer id in this time, which may need retries. */
const STARTUP_US = 1_000_000;

/** What a test has measured. */
interface Measurement {
  readonly latenciesMs: readonly number[];
  readonly startUs: number;
  readonly endUs: number;
  readonly failedCount: number;
  readonly hasExpired: boolean;
}

/**
 * Implements kafka-producer-perf-test.sh (ProducerPerformance) in virtual time. `Simplified:` only compression can take
 * CPU time, so fixed rates of records and bytes limit the tool. Its tests are far smaller than real ones, so
 * it leaves out two sources of noise: the producer's startup, and chance in the choice of partitions.
 * Each value starts with its number, which the invariants need.
 */
export function producerPerfTest(options: ToolOptions, process: Process): Promise<ExitStatus> {
  options.require('topic', 'num-records', 'throughput', 'record-size');
  const recordCount = options.number('num-records') ?? 0;
  const valueBytes = options.number('record-size') ?? 0;
  const throughput = options.number('throughput') ?? -1;
  if (recordCount < 1 || throughput === 0) throw new UsageError('--num-records and --throughput must not be 0.');
  if (valueBytes < 0) throw new UsageError('--record-size should be greater than zero');
  if (exceedsTestSize(recordCount, valueBytes))
    throw new ShellError(
      `${process.name}: a test may send at most ${MAX_TEST_SIZE}. Lower --num-records or --record-size.`,
    );
  const maxRate = Math.min(LIMITS.boundedRecordsPerSecond, MAX_BYTES_PER_SECOND / valueBytes);
  const isCapped = throughput < 0 || throughput > maxRate;
  const load = { recordsPerSecond: isCapped ? maxRate : throughput, recordCount, valueBytes };
  const config = {
    configs: configsOf(options, process),
    topic: options.one('topic') ?? '',
    recordsPerSecond: 0,
    keyCount: 0,
    valueBytes: 0,
    repeatable: true,
  };
  return withMeasuringClient(process, { type: 'addProducer', name: 'perf-producer', config }, async (client) => {
    await waitUntil(process, process.host.nowUs() + STARTUP_US);
    const { latenciesMs, startUs, endUs, failedCount, hasExpired } = await measure(process, client, load);
    // Kafka's throttler also waits after the last record, so a test never exceeds its throughput.
    const elapsedUs = Math.max(endUs - startUs, (recordCount * 1_000_000) / load.recordsPerSecond);
    await waitUntil(process, startUs + elapsedUs);
    process.out(`${summary(latenciesMs, elapsedUs, valueBytes, 2)}, ${percentiles(latenciesMs)}.`);
    const note = hasExpired ? EXPIRED_NOTE : failedCount > 0 ? null : producerNote({ ...load, isCapped, elapsedUs });
    if (note !== null) process.note(`${process.name}: ${note}`);
    return failedCount === 0 ? 0 : 1;
  });
}

async function waitUntil(process: Process, atUs: number): Promise<void> {
  while (process.host.nowUs() < atUs) await advance(process);
}

/** Starts the workload, and prints failures and periodic reports until every record is acknowledged or has failed. */
async function measure(
  process: Process,
  client: string,
  load: Pick<ProducerTest, 'recordsPerSecond' | 'recordCount' | 'valueBytes'>,
): Promise<Measurement> {
  requireAlive(process, client);
  const newEvents = followTrace(process.host);
  const workload = { ...load, randomPadding: true, reportsLatency: true };
  await issue(process, { type: 'alterProducer', client, workload });
  const latenciesMs: number[] = [];
  let startUs = process.host.nowUs();
  let window = { startUs, firstIndex: 0 };
  let endUs = startUs;
  let failedCount = 0;
  let hasExpired = false;
  while (latenciesMs.length + failedCount < load.recordCount) {
    await advance(process);
    for (const { atUs, event } of await newEvents()) {
      if (event.client !== client) continue;
      if (event.type === 'CommandDone') window.startUs = startUs = atUs;
      if (event.type === 'RecordsFailed') {
        failedCount += event.recordCount;
        // A record that has no partition has timed out in send(), before it reached the buffer.
        hasExpired ||= event.error === 'TimeoutException' && event.partition >= 0;
        endUs = atUs;
        process.err(exceptionText(event));
      }
      if (event.type !== 'RecordsAcknowledged') continue;
      for (const latencyMs of event.latenciesMs ?? []) latenciesMs.push(latencyMs);
      endUs = atUs;
      if (atUs - window.startUs < REPORT_INTERVAL_US) continue;
      process.out(`${summary(latenciesMs.slice(window.firstIndex), atUs - window.startUs, load.valueBytes, 1)}.`);
      window = { startUs: atUs, firstIndex: latenciesMs.length };
    }
    process.countRecords(latenciesMs.length);
    requireAlive(process, client);
  }
  return { latenciesMs, startUs, endUs, failedCount, hasExpired };
}

function configsOf(options: ToolOptions, process: Process): Record<string, string> {
  const stated = withoutAddress(
    propertiesOf(options, process, {
      files: ['producer.config', 'command-config'],
      inline: ['producer-props', 'command-property'],
    }),
  );
  const configs = { ...kafkaDefaults('producer', process), ...stated };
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
