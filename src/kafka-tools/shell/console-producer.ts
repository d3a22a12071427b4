import type { Command } from '../../engine/world/command.ts';
import { UsageError, type ToolOptions } from '../commands/tool-options.ts';
import type { ExitStatus } from '../output.ts';
import { logTime } from './admin-tools.ts';
import { propertiesOf, requireAlive, requireSupported, withClient, withoutAddress, exceptionText } from './clients.ts';
import { followTrace } from './host.ts';
import { advance, issue, type Process } from './process.ts';

const READER_PROPERTIES = [
  'parse.key',
  'key.separator',
  'parse.headers',
  'headers.delimiter',
  'headers.separator',
  'headers.key.separator',
  'ignore.error',
  'null.marker',
];

/** The options that set a producer config (ConsoleProducer.producerProps). */
const CONFIG_OPTIONS = {
  'request-required-acks': 'acks',
  'batch-size': 'batch.size',
  'max-partition-memory-bytes': 'batch.size',
  'max-memory-bytes': 'buffer.memory',
  timeout: 'linger.ms',
  'max-block-ms': 'max.block.ms',
  'message-send-max-retries': 'retries',
  'retry-backoff-ms': 'retry.backoff.ms',
  'request-timeout-ms': 'request.timeout.ms',
  'metadata-expiry-ms': 'metadata.max.age.ms',
};

type Fields = Pick<Extract<Command, { type: 'produce' }>, 'key' | 'value' | 'headers'>;

/**
 * Implements kafka-console-producer.sh (ConsoleProducer) with a producer of its own. `Simplified:` configs have the
 * defaults of the run's other producers, not those of the tool.
 */
export function consoleProducer(options: ToolOptions, process: Process): Promise<ExitStatus> {
  options.require('topic');
  const topic = options.one('topic') ?? '';
  const properties = propertiesOf(options, process, {
    files: ['reader-config'],
    inline: ['property', 'reader-property'],
  });
  requireSupported(properties, READER_PROPERTIES);
  const configs = withoutAddress(
    propertiesOf(options, process, {
      files: ['producer.config', 'command-config'],
      inline: ['producer-property', 'command-property'],
    }),
  );
  for (const [option, config] of Object.entries(CONFIG_OPTIONS))
    if (options.has(option)) configs[config] = options.one(option) ?? '';
  if (options.has('compression-codec')) configs['compression.type'] = options.one('compression-codec') ?? 'gzip';
  const config = { configs, topic, recordsPerSecond: 0, keyCount: 0, valueBytes: 0 };
  return withClient(process, { type: 'addProducer', name: 'console-producer', config }, async (client) => {
    const results = trackResults(process, { client, topic });
    let sentCount = 0;
    const flush = async (): Promise<void> => {
      while (results.doneCount < sentCount) await results.next();
    };
    try {
      for (;;) {
        const reading = process.read();
        // A user sees failures while the prompt is waiting. A script must not depend on when its lines arrive.
        if (process.host.isInteractive) await watchUntil(reading, () => results.doneCount < sentCount, results.next);
        const line = await reading;
        if (line === null) break;
        requireAlive(process, client);
        const fields = parseRecord(line, sentCount + 1, properties);
        await issue(process, { type: 'produce', client, topic, partition: null, ...fields });
        process.countRecords(++sentCount);
        if (options.has('sync')) await flush();
      }
    } catch (error) {
      if (error instanceof UsageError) await flush();
      throw error;
    }
    await flush();
    return results.hasFailed ? 1 : 0;
  });
}

/** Repeats `step` while there is work, until the promise is settled. */
async function watchUntil(promise: Promise<unknown>, hasWork: () => boolean, step: () => Promise<void>): Promise<void> {
  const pending = Symbol('pending');
  // Yielding to the event loop first lets lines that are already queued arrive.
  const poll = (): Promise<unknown> => Promise.race([promise, new Promise((done) => setTimeout(done, 0, pending))]);
  while (hasWork() && (await poll()) === pending) await step();
}

/** Counts the records that were acknowledged or have failed, and prints the failures (ErrorLoggingCallback). */
function trackResults(process: Process, { client, topic }: { readonly client: string; readonly topic: string }) {
  const newEvents = followTrace(process.host);
  const results = {
    doneCount: 0,
    hasFailed: false,
    next: async (): Promise<void> => {
      await advance(process);
      for (const { event } of await newEvents()) {
        if (event.client !== client) continue;
        if (event.type === 'RecordsAcknowledged') results.doneCount += event.recordCount;
        if (event.type !== 'RecordsFailed' && event.type !== 'CommandRefused') continue;
        results.doneCount += event.type === 'RecordsFailed' ? event.recordCount : 1;
        results.hasFailed = true;
        process.err(
          `[${logTime(process.host)}] ERROR Error when sending message to topic ${topic} with error: (org.apache.kafka.clients.producer.internals.ErrorLoggingCallback)`,
        );
        process.err(exceptionText(event));
      }
      requireAlive(process, client);
    },
  };
  return results;
}

/** Splits a line into headers, key and value (LineMessageReader). */
function parseRecord(line: string, lineNumber: number, properties: Readonly<Record<string, string>>): Fields {
  const isOn = (name: string): boolean => properties[name]?.trim().toLowerCase() === 'true';
  const orNull = (text: string | null): string | null => (text === properties['null.marker'] ? null : text);
  const split = (text: string, separator: string, what: string): readonly [string | null, string] => {
    const at = text.indexOf(separator);
    if (at >= 0) return [text.slice(0, at), text.slice(at + separator.length)];
    if (isOn('ignore.error')) return [null, text];
    throw new UsageError(
      `org.apache.kafka.common.KafkaException: No ${what} found on line number ${lineNumber}: '${line}'`,
    );
  };
  const [headerText, rest] = isOn('parse.headers')
    ? split(line, properties['headers.delimiter'] ?? '\t', 'headers delimiter')
    : [null, line];
  const [key, value] = isOn('parse.key')
    ? split(rest, properties['key.separator'] ?? '\t', 'key separator')
    : [null, rest];
  const headers = orNull(headerText)
    ?.split(properties['headers.separator'] ?? ',')
    .map((pair) => {
      const [name, text] = split(pair, properties['headers.key.separator'] ?? ':', 'header key separator');
      return name === null ? { key: text, value: '' } : { key: name, value: text };
    });
  return { key: orNull(key), value: orNull(value), ...(headers === undefined ? {} : { headers }) };
}
