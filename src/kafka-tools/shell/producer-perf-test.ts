import { UsageError, type ToolOptions } from '../commands/tool-options.ts';
import type { ExitStatus } from '../output.ts';
import { propertiesOf, requireAlive, withClient, withoutAddress, exceptionText } from './clients.ts';
import { followTrace } from './host.ts';
import { advance, issue, ShellError, type Process } from './process.ts';

/** The highest rate of a simulated producer, which is used for `--throughput -1`. */
const MAX_RECORDS_PER_SECOND = 10_000;
const MAX_RECORDS = 100_000;
/** Every replica keeps its records in memory. */
const MAX_TOTAL_BYTES = 20_000_000;
const REPORT_INTERVAL_US = 5_000_000;

/**
 * Implements kafka-producer-perf-test.sh (ProducerPerformance) in virtual time. `Simplified:` a record's latency counts
 * from when it was due, even if a full buffer delayed its send().
 */
export function producerPerfTest(options: ToolOptions, process: Process): Promise<ExitStatus> {
  options.require('topic', 'num-records', 'throughput', 'record-size');
  const recordCount = options.number('num-records') ?? 0;
  const valueBytes = options.number('record-size') ?? 0;
  const throughput = options.number('throughput') ?? -1;
  if (recordCount < 1 || throughput === 0) throw new UsageError('--num-records and --throughput must not be 0.');
  if (recordCount > MAX_RECORDS || recordCount * valueBytes > MAX_TOTAL_BYTES)
    throw new ShellError(
      `${process.name}: a test may send at most ${MAX_RECORDS} records and ${MAX_TOTAL_BYTES} bytes. Lower --num-records or --record-size.`,
    );
  const recordsPerSecond = throughput < 0 ? MAX_RECORDS_PER_SECOND : Math.min(throughput, MAX_RECORDS_PER_SECOND);
  const configs = withoutAddress(
    propertiesOf(options, process, {
      files: ['producer.config', 'command-config'],
      inline: ['producer-props', 'command-property'],
    }),
  );
  const config = { configs, topic: options.one('topic') ?? '', recordsPerSecond: 0, keyCount: 0, valueBytes };
  return withClient(process, { type: 'addProducer', name: 'perf-producer', config }, async (client) => {
    const newEvents = followTrace(process.host);
    await issue(process, { type: 'alterProducer', client, workload: { recordsPerSecond, recordCount } });
    const latenciesMs: number[] = [];
    let startUs = process.host.nowUs();
    let window = { startUs, firstIndex: 0 };
    let endUs = startUs;
    let failedCount = 0;
    while (latenciesMs.length + failedCount < recordCount) {
      await advance(process);
      for (const { atUs, event } of await newEvents()) {
        if (event.client !== client) continue;
        if (event.type === 'CommandDone') startUs = atUs;
        if (event.type === 'RecordsFailed') {
          failedCount += event.recordCount;
          process.err(exceptionText(event));
        }
        if (event.type !== 'RecordsAcknowledged') continue;
        // A generated value starts with the record's number, such as `v-17`.
        const numbers = event.values.map((value) => Number(/-(\d+)/.exec(value)?.[1]));
        for (const number of numbers)
          latenciesMs.push(Math.max(0, (atUs - startUs) / 1000 - (number * 1000) / recordsPerSecond));
        endUs = atUs;
        if (atUs - window.startUs < REPORT_INTERVAL_US) continue;
        process.out(`${summary(latenciesMs.slice(window.firstIndex), atUs - window.startUs, valueBytes, 1)}.`);
        window = { startUs: atUs, firstIndex: latenciesMs.length };
      }
      process.countRecords(latenciesMs.length);
      requireAlive(process, client);
    }
    if (latenciesMs.length > 0)
      process.out(`${summary(latenciesMs, endUs - startUs, valueBytes, 2)}, ${percentiles(latenciesMs)}.`);
    return failedCount === 0 ? 0 : 1;
  });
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
