import type { ConsumerSpec } from '../../engine/world/command-fields.ts';
import { UsageError, type ToolOptions } from '../commands/tool-options.ts';
import type { ExitStatus } from '../output.ts';
import { logTime } from './admin-tools.ts';
import {
  exceptionText,
  kafkaDefaults,
  propertiesOf,
  requireAlive,
  withMeasuringClient,
  withoutAddress,
} from './clients.ts';
import { hasCaughtUp, STALLED_US } from './console-consumer.ts';
import { followTrace } from './host.ts';
import { consumerNote, STALLED_NOTE } from './perf-test-notes.ts';
import { advance, type Process } from './process.ts';

const COLUMNS =
  'data.consumed.in.MB, MB.sec, data.consumed.in.nMsg, nMsg.sec, rebalance.time.ms, fetch.time.ms, fetch.MB.sec, fetch.nMsg.sec';

/** The totals up to a time. */
interface Progress {
  atUs: number;
  count: number;
  bytes: number;
  joinUs: number;
}

/** Implements kafka-consumer-perf-test.sh (ConsumerPerformance) in virtual time, with the console consumer's kind of timeout. */
export function consumerPerfTest(options: ToolOptions, process: Process): Promise<ExitStatus> {
  const { host } = process;
  const isKafka4 = host.view().run.mode === 'kraft';
  options.require('topic');
  const wanted = options.number('num-records') ?? options.number('messages') ?? 0;
  if (wanted < 1) throw new UsageError('--num-records or --messages is required, and must be at least 1.');
  const timeoutMs = options.number('timeout') ?? 10_000;
  const isDetailed = options.has('show-detailed-stats');
  const config = consumerOf(options, process);
  const newEvents = followTrace(host);
  const start: Progress = { atUs: host.nowUs(), count: 0, bytes: 0, joinUs: 0 };
  return withMeasuringClient(
    process,
    { type: 'addConsumer', name: 'perf-consumer', config },
    async (client): Promise<ExitStatus> => {
      if (!options.has('hide-header'))
        process.out(`${isDetailed ? 'time, threadId' : 'start.time, end.time'}, ${COLUMNS}`);
      const total = { ...start };
      let [reported, caughtUpUs] = [start, Infinity];
      while (total.count < wanted) {
        await advance(process);
        for (const { atUs, event } of await newEvents()) {
          if (event.client !== client || total.count >= wanted) continue;
          if (event.type === 'ConsumerFailed') throw new UsageError(exceptionText(event));
          if (event.type !== 'RecordsConsumed' || event.records === undefined) continue;
          total.atUs = atUs;
          total.count += event.records.length;
          for (const { key, value } of event.records)
            total.bytes += new TextEncoder().encode((key ?? '') + (value ?? '')).length;
          if (!isDetailed || atUs - reported.atUs < (options.number('reporting-interval') ?? 5000) * 1000) continue;
          process.out(`${timeOf(total, process)}, 0, ${figures(reported, total)}`);
          reported = { ...total };
        }
        if (total.count === 0 && !isAssigned(process, client)) total.joinUs = host.nowUs() - start.atUs;
        process.countRecords(total.count);
        requireAlive(process, client);
        if (caughtUpUs === Infinity && hasCaughtUp(process, client)) caughtUpUs = host.nowUs();
        if (host.nowUs() > Math.min(Math.max(caughtUpUs, total.atUs), total.atUs + STALLED_US) + timeoutMs * 1000)
          break;
      }
      if (total.count < wanted) {
        total.atUs = host.nowUs();
        process.out(
          `WARNING: Exiting before consuming the expected number of ${isKafka4 ? 'records' : 'messages'}: timeout (${timeoutMs} ms) exceeded. You can use the --timeout option to increase the timeout.`,
        );
      }
      if (!isDetailed) process.out(`${timeOf(start, process)}, ${timeOf(total, process)}, ${figures(start, total)}`);
      const note =
        total.count >= wanted
          ? consumerNote(total.atUs - start.atUs - total.joinUs)
          : caughtUpUs === Infinity && isAssigned(process, client)
            ? STALLED_NOTE
            : null;
      if (note !== null) process.note(`${process.name}: ${note}`);
      return 0;
    },
  );
}

function isAssigned({ host }: Process, client: string): boolean {
  return host.view().consumers.some((one) => one.host === client && one.positions.length > 0);
}

function consumerOf(options: ToolOptions, process: Process): ConsumerSpec {
  const { 'group.id': _overridden, ...configs } = withoutAddress(
    propertiesOf(options, process, { files: ['consumer.config', 'command-config'], inline: ['command-property'] }),
  );
  configs['auto.offset.reset'] = options.has('from-latest') ? 'latest' : 'earliest';
  configs['max.partition.fetch.bytes'] = options.one('fetch-size') ?? '1048576';
  const group = options.one('group') ?? `perf-consumer-${Math.floor(process.host.nowUs() / 1000) % 100_000}`;
  return {
    configs: { ...kafkaDefaults('consumer', process), ...configs },
    topic: options.one('topic') ?? '',
    group,
    console: {},
  };
}

function timeOf({ atUs }: Progress, { host }: Process): string {
  return logTime(host, atUs).replace(',', ':');
}

function figures(from: Progress, to: Progress): string {
  const [elapsedMs, joinMs] = [Math.round((to.atUs - from.atUs) / 1000), Math.round((to.joinUs - from.joinUs) / 1000)];
  const [megabytes, count, fetchMs] = [(to.bytes - from.bytes) / 2 ** 20, to.count - from.count, elapsedMs - joinMs];
  return [
    (to.bytes / 2 ** 20).toFixed(4),
    rate(megabytes, elapsedMs),
    to.count,
    rate(count, elapsedMs),
    joinMs,
    fetchMs,
    rate(megabytes, fetchMs),
    rate(count, fetchMs),
  ].join(', ');
}

function rate(amount: number, ms: number): string {
  return ((amount * 1000) / Math.max(1, ms)).toFixed(4);
}
