import { UsageError, type ToolOptions } from '../commands/tool-options.ts';
import type { ExitStatus } from '../output.ts';
import { logTime } from './admin-tools.ts';
import { propertiesOf, requireSupported, withoutAddress, exceptionText } from './clients.ts';
import type { Process } from './process.ts';
import { sendRecords, type InputRecord } from './send-records.ts';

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
  return sendRecords(process, {
    name: 'console-producer',
    topic,
    configs,
    isSync: options.has('sync'),
    read: () => process.read(),
    parse: (line, lineNumber) => parseRecord(line, lineNumber, properties),
    onFailure: (failure) => {
      process.err(
        `[${logTime(process.host)}] ERROR Error when sending message to topic ${topic} with error: (org.apache.kafka.clients.producer.internals.ErrorLoggingCallback)`,
      );
      process.err(exceptionText(failure));
    },
  });
}

/** Splits a line into headers, key and value (LineMessageReader). */
function parseRecord(line: string, lineNumber: number, properties: Readonly<Record<string, string>>): InputRecord {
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
  return { partition: null, key: orNull(key), value: orNull(value), ...(headers === undefined ? {} : { headers }) };
}
