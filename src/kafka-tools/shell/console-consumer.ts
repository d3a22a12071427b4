import type { ConsumedRecord } from '../../engine/client/trace.ts';
import type { ConsumerSpec } from '../../engine/world/command-fields.ts';
import { UsageError, type ToolOptions } from '../commands/tool-options.ts';
import type { ExitStatus } from '../output.ts';
import { logTime } from './admin-tools.ts';
import { propertiesOf, requireAlive, requireSupported, withClient, withoutAddress, exceptionText } from './clients.ts';
import { followTrace, type ClientEvent } from './host.ts';
import { deserializer, FormatError, type Deserializer, type RecordPart } from './deserializers.ts';
import { offsetsFormatter } from './offsets-formatter.ts';
import { advance, ShellError, type Process } from './process.ts';
import { replicaOn } from '../../projection/lookup.ts';
import type { Command } from '../../engine/world/command.ts';

const FORMAT_PROPERTIES = [
  'print.timestamp',
  'print.partition',
  'print.offset',
  'print.delivery',
  'print.headers',
  'print.key',
  'print.value',
  'key.separator',
  'headers.separator',
  'null.literal',
  'key.deserializer',
  'value.deserializer',
];

/** How long a consumer in a script keeps running after it has caught up, in place of the user's Ctrl-C. */
export const SCRIPT_LINGER_US = 10_000_000;
/** How long a consumer that cannot catch up waits for a record before its timeout starts. */
export const STALLED_US = 60_000_000;

/** Implements kafka-console-consumer.sh (ConsoleConsumer) with a consumer of its own. */
export function consoleConsumer(options: ToolOptions, process: Process): Promise<ExitStatus> {
  return printRecords(
    options,
    process,
    { type: 'addConsumer', name: 'console-consumer', config: consumerOf(options, process) },
    (client) => hasCaughtUp(process, client),
  );
}

/** Adds a console consumer of either kind, and prints its records. `isCaughtUp` tells when its timeout may start. */
export async function printRecords(
  options: ToolOptions,
  process: Process,
  addition: Extract<Command, { type: 'addConsumer' | 'addShareConsumer' }>,
  isCaughtUp: Consumption['isCaughtUp'],
): Promise<ExitStatus> {
  const format = propertiesOf(options, process, {
    files: ['formatter-config'],
    inline: ['property', 'formatter-property'],
  });
  requireSupported(format, FORMAT_PROPERTIES);
  const formatter = offsetsFormatter(options.one('formatter') ?? '', process);
  if (
    formatter === null &&
    !/(^|\.)DefaultMessageFormatter$/.test(options.one('formatter') ?? 'DefaultMessageFormatter')
  )
    throw new UsageError(
      `Highwater does not support --formatter ${options.one('formatter')}. Records are printed as text, or with org.apache.kafka.tools.consumer.OffsetsMessageFormatter.`,
    );
  const deserializerOf = (part: RecordPart): Deserializer =>
    deserializer(part, format[`${part}.deserializer`] ?? options.one(`${part}-deserializer`) ?? 'StringDeserializer');
  const style = { format, key: deserializerOf('key'), value: deserializerOf('value') };
  const { config } = addition;
  const timeoutMs = options.number('timeout-ms') ?? -1;
  const newEvents = followTrace(process.host);
  const progress = { count: 0 };
  const print = (partition: number, record: PrintedRecord): void => {
    progress.count++;
    process.write(formatter?.(record) ?? `${formatRecord(record, partition, style)}\n`);
  };
  const limits = { maxRecords: config.console?.maxRecords ?? null, timeoutUs: timeoutMs < 0 ? null : timeoutMs * 1000 };
  let hasStarted = false;
  try {
    return await withClient(process, addition, (client) => {
      hasStarted = true;
      return consume(process, { client, newEvents, print, progress, isCaughtUp, ...limits });
    });
  } catch (error) {
    if (error instanceof FormatError) return fail(process, error.message);
    throw error;
  } finally {
    if (hasStarted || process.signal.aborted) process.err(`Processed a total of ${progress.count} messages`);
  }
}

type PrintedRecord = ConsumedRecord & { readonly deliveryCount?: number };

interface Consumption {
  readonly client: string;
  readonly newEvents: () => Promise<readonly ClientEvent[]>;
  readonly print: (partition: number, record: PrintedRecord) => void;
  readonly progress: { readonly count: number };
  readonly isCaughtUp: (client: string, recordCount: number) => boolean;
  readonly maxRecords: number | null;
  readonly timeoutUs: number | null;
}

/**
 * Prints records until a limit is reached. `Simplified:` the timeout starts only once the consumer has caught up, because
 * in slow motion joining a group takes longer than the timeouts that tutorials use.
 */
async function consume(process: Process, consumption: Consumption): Promise<ExitStatus> {
  const { client, newEvents, print, progress, maxRecords, timeoutUs } = consumption;
  const { host } = process;
  let lastRecordUs = host.nowUs();
  let caughtUpUs = Infinity;
  for (;;) {
    for (const { atUs, event } of await newEvents()) {
      if (event.client !== client) continue;
      if (event.type === 'ConsumerFailed') return fail(process, exceptionText(event));
      if (event.type === 'ShareRecordProcessed' && event.record !== undefined) {
        print(event.partition, { ...event.record, deliveryCount: event.deliveryCount });
        lastRecordUs = atUs;
      }
      if (event.type !== 'RecordsConsumed' || event.records === undefined || event.records.length === 0) continue;
      for (const record of event.records) print(event.partition, record);
      lastRecordUs = atUs;
    }
    process.countRecords(progress.count);
    if (progress.count === maxRecords) return 0;
    requireAlive(process, client);
    const nowUs = host.nowUs();
    if (caughtUpUs === Infinity && consumption.isCaughtUp(client, progress.count)) caughtUpUs = nowUs;
    const idleSinceUs = Math.min(Math.max(caughtUpUs, lastRecordUs), lastRecordUs + STALLED_US);
    if (timeoutUs !== null && nowUs >= idleSinceUs + timeoutUs) {
      fail(process, 'org.apache.kafka.common.errors.TimeoutException');
      return 0;
    }
    const lingersFromUs = maxRecords === null ? Math.min(caughtUpUs, idleSinceUs) : idleSinceUs;
    if (!host.isInteractive && nowUs >= lingersFromUs + (timeoutUs ?? 0) + SCRIPT_LINGER_US) return 0;
    await advance(process);
  }
}

function fail(process: Process, exception: string): ExitStatus {
  process.err(
    `[${logTime(process.host)}] ERROR Error processing message, terminating consumer process:  (org.apache.kafka.tools.consumer.Console${process.name.includes('share') ? 'Share' : ''}Consumer)`,
  );
  process.err(exception);
  return 1;
}

/** Returns whether the consumer has partitions, and has reached the end of each. */
export function hasCaughtUp(process: Process, client: string): boolean {
  const positions = positionsOf(process, client);
  return positions.length > 0 && positions.every(({ isAtEnd }) => isAtEnd);
}

/** Returns a consumer's positions. One is at the end if it is at the end that the consumer last saw or that it may read. */
export function positionsOf(
  { host }: Process,
  client: string,
): readonly { readonly key: string; readonly position: number | null; readonly isAtEnd: boolean }[] {
  const view = host.view();
  const consumer = view.consumers.find((one) => one.host === client);
  return (consumer?.positions ?? []).map(({ key, position, highWatermark, leader }) => {
    const log = replicaOn(
      view.brokers.find(({ brokerId }) => brokerId === leader),
      key,
    );
    const end = consumer?.isolation === 'read_committed' ? log?.lastStableOffset : log?.highWatermark;
    return { key, position, isAtEnd: position !== null && (position === end || position === highWatermark) };
  });
}

/** Validates the options and returns the consumer that they describe (ConsoleConsumerOptions). */
function consumerOf(options: ToolOptions, process: Process): ConsumerSpec {
  const [topic = '', ...moreTopics] = topicsOf(options, process);
  const { 'group.id': configuredGroup, ...configs } = withoutAddress(
    propertiesOf(options, process, {
      files: ['consumer.config', 'command-config'],
      inline: ['consumer-property', 'command-property'],
    }),
  );
  const group = options.one('group') ?? configuredGroup;
  const partition = options.number('partition');
  const offset = options.one('offset')?.toLowerCase() ?? null;
  if (configuredGroup !== undefined && group !== configuredGroup)
    throw new UsageError(
      `The group ids provided in different places (directly using '--group', via '--consumer-property', or via '--consumer.config') do not match. Detected group ids: '${group}', '${configuredGroup}'`,
    );
  if (partition !== null && !options.has('topic'))
    throw new UsageError('The topic is required when partition is specified.');
  if (partition !== null && group !== undefined)
    throw new UsageError('Options group and partition cannot be specified together.');
  if (offset !== null && partition === null)
    throw new UsageError('The partition is required when offset is specified.');
  if (offset !== null && options.has('from-beginning'))
    throw new UsageError('Options from-beginning and offset cannot be specified together.');
  if (offset !== null && !/^(earliest|latest|\d{1,15})$/.test(offset))
    throw new UsageError(
      `The provided offset value '${offset}' is incorrect. Valid values are 'earliest', 'latest', or a non-negative long.`,
    );
  const reset = configs['auto.offset.reset'] ?? 'earliest';
  if (options.has('from-beginning') && reset !== 'earliest')
    throw new UsageError(
      `Can't simultaneously specify --from-beginning and 'auto.offset.reset=${reset}', please remove one option`,
    );
  if (options.has('from-beginning') || offset === 'earliest') configs['auto.offset.reset'] = 'earliest';
  configs['auto.offset.reset'] ??= 'latest';
  if (options.has('isolation-level')) configs['isolation.level'] = options.one('isolation-level') ?? '';
  if (group === undefined) configs['enable.auto.commit'] ??= 'false';
  const maxRecords = options.number('max-messages') ?? -1;
  return {
    configs,
    topic,
    ...(moreTopics.length === 0 ? {} : { moreTopics }),
    ...(partition === null ? { group: group ?? generatedGroup(process) } : { partitions: [partition] }),
    console: {
      ...(maxRecords < 0 ? {} : { maxRecords }),
      ...(/^\d/.test(offset ?? '') ? { startOffset: Number(offset) } : {}),
    },
  };
}

/** Returns an unused group id like the random one that Kafka's tool makes up. */
function generatedGroup({ host, clientNames }: Process): string {
  const taken = new Set(host.view().consumers.map(({ group }) => group));
  let number = (Math.floor(host.nowUs() / 1000) + clientNames.size) % 100_000;
  while (taken.has(`console-consumer-${number}`)) number++;
  return `console-consumer-${number}`;
}

/** Returns the topics to read. `Simplified:` a pattern is matched once, so it misses topics that are created later. */
function topicsOf(options: ToolOptions, { host, name }: Process): readonly string[] {
  const pattern = options.one('include') ?? options.one('whitelist');
  if (options.has('topic') === (pattern !== null))
    throw new UsageError('Exactly one of --include/--topic is required. ');
  if (pattern === null) return [options.one('topic') ?? ''];
  let expression: RegExp;
  try {
    expression = new RegExp(`^(?:${pattern})$`);
  } catch (error) {
    throw new UsageError(`${pattern} is an invalid regex.`, { cause: error });
  }
  const topics = host
    .view()
    .topics.flatMap(({ topic }) => (topic.startsWith('__') ? [] : (expression.exec(topic)?.[0] ?? [])));
  if (topics.length === 0) throw new ShellError(`${name}: no topic matches ${pattern}`);
  return topics;
}

interface RecordStyle extends Readonly<Record<RecordPart, Deserializer>> {
  readonly format: Readonly<Record<string, string>>;
}

/** Formats a record as DefaultMessageFormatter does. */
function formatRecord(record: PrintedRecord, partition: number, style: RecordStyle): string {
  const { format } = style;
  const isPrinted = (name: string): boolean =>
    (format[`print.${name}`] ?? String(name === 'value')).trim().toLowerCase() === 'true';
  const text = (value: string | null): string => value ?? format['null.literal'] ?? 'null';
  const headers = record.headers.map(({ key, value }) => `${key}:${text(value)}`);
  const columns = {
    timestamp: `${record.timestampType}:${record.timestampMs}`,
    partition: `Partition:${partition}`,
    offset: `Offset:${record.offset}`,
    delivery: `Delivery:${record.deliveryCount ?? 'NOT_PRESENT'}`,
    headers: headers.length === 0 ? 'NO_HEADERS' : headers.join(format['headers.separator'] ?? ','),
    key: isPrinted('key') ? text(style.key(record)) : '',
    value: isPrinted('value') ? text(style.value(record)) : '',
  };
  return Object.entries(columns)
    .filter(([name]) => isPrinted(name))
    .map(([, column]) => column)
    .join(format['key.separator'] ?? '\t');
}
