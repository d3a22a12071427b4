import { parseProperties } from '../commands/properties.ts';
import { UsageError } from '../commands/tool-options.ts';
import { readFile } from './files.ts';
import { withEscapes } from './print-programs.ts';
import { ShellError, type Process } from './process.ts';
import { parseCount, parseFlags, type Flags } from './text-input.ts';

export const KCAT_USAGE = `Usage: kcat -P | -C | -L [options] [file ...]
  -b BROKERS     optional, because every address leads to the simulated cluster
  -t TOPIC       the topic
  -p PARTITION   one partition
  -K DELIMITER   separates the key from the value
  -D DELIMITER   separates records (default: \\n)
  -c COUNT       exit after this many records
  -Z             send empty keys and values as null, or print null as NULL
  -X NAME=VALUE  set a property of librdkafka; -F reads them from a file
  -q             print no remarks
Produce (-P) from standard input, or each file as one record:
  -k KEY         the key of all records
  -H NAME=VALUE  add a header
  -z CODEC       compress with gzip, snappy, lz4 or zstd
  -l             split the file into records
  -T             also print the input
Consume (-C):
  -o OFFSET      beginning (default), end, 5, -5 (before the end), s@TIME or e@TIME
  -e             exit at the end of the topic
  -f FORMAT      %t topic, %p partition, %o offset, %k key, %s value, %K and %S their sizes, %h headers, %T timestamp
  -J             print JSON
List the brokers, topics and partitions (-L):
  -J             print JSON`.split('\n');

const FLAGS = 'PCLb:t:p:K:D:c:ZX:F:qk:H:z:lTo:ef:JOuvEm:h';
export const KCAT_FLAGS: readonly string[] = (FLAGS.match(/\w/g) ?? []).map((letter) => `-${letter}`);

/** The properties of librdkafka that have an effect, with the names of the Java clients' configs. */
const CONFIGS: Readonly<Record<'producer' | 'consumer', Readonly<Record<string, string>>>> = {
  producer: {
    acks: 'acks',
    'request.required.acks': 'acks',
    'batch.size': 'batch.size',
    'client.id': 'client.id',
    'compression.codec': 'compression.type',
    'compression.type': 'compression.type',
    'delivery.timeout.ms': 'delivery.timeout.ms',
    'message.timeout.ms': 'delivery.timeout.ms',
    'enable.idempotence': 'enable.idempotence',
    'linger.ms': 'linger.ms',
    'queue.buffering.max.ms': 'linger.ms',
    'message.max.bytes': 'max.request.size',
    'request.timeout.ms': 'request.timeout.ms',
    retries: 'retries',
    'message.send.max.retries': 'retries',
    'retry.backoff.ms': 'retry.backoff.ms',
  },
  consumer: {
    'auto.offset.reset': 'auto.offset.reset',
    'client.id': 'client.id',
    'client.rack': 'client.rack',
    'fetch.min.bytes': 'fetch.min.bytes',
    'fetch.wait.max.ms': 'fetch.max.wait.ms',
    'isolation.level': 'isolation.level',
  },
};
const PROPERTIES = [
  ...new Set(Object.values(CONFIGS).flatMap((table) => Object.keys(table))),
  'partitioner',
  'bootstrap.servers',
  'metadata.broker.list',
];

export interface KcatOptions extends Flags {
  readonly properties: ReadonlyMap<string, string>;
  /** Null leaves the choice to the partitioner, or reads all partitions. */
  readonly partition: number | null;
  readonly maxRecords: number;
  readonly keyDelimiter: string | null;
  readonly delimiter: string;
}

export function parseKcatOptions(process: Process): KcatOptions {
  const { flags, operands } = parseFlags(process, FLAGS, 'XHo');
  if (['P', 'C', 'L'].filter((mode) => flags.has(mode)).length > 1)
    throw new UsageError('% ERROR: Do not mix modes: use one of -P, -C and -L');
  if (!flags.has('t') && !flags.has('L') && !flags.has('h')) throw new UsageError('Error: -t <topic> missing');
  const [file, partition = '-1', count, keyDelimiter] = ['F', 'p', 'c', 'K'].map((letter) => flags.get(letter));
  const stated = [
    ...Object.entries(parseProperties(file === undefined ? '' : readFile(process, file))),
    ...(flags.get('X')?.split('\n') ?? []).map((text) => text.split(/=(.*)/s)),
  ];
  const properties = new Map<string, string>();
  for (const [text = '', value] of stated) {
    const name = text.replace(/^topic\./, '');
    if (value === undefined || !PROPERTIES.includes(name))
      throw new ShellError(`${process.name}: -X ${text} is not supported. Set one of ${PROPERTIES.join(', ')}.`);
    properties.set(name, value);
  }
  const delimiter = unescaped(flags.get('D') ?? '\n');
  if (delimiter === '' || keyDelimiter === '') throw new UsageError('% ERROR: A delimiter must not be empty');
  return {
    flags,
    operands,
    properties,
    partition: partition === '-1' ? null : parseCount(process, partition),
    maxRecords: count === undefined ? Infinity : parseCount(process, count) || Infinity,
    keyDelimiter: keyDelimiter === undefined ? null : unescaped(keyDelimiter),
    delimiter,
  };
}

/** Returns the configs of a Java client that the properties set. */
export function clientConfigs({ properties }: KcatOptions, client: keyof typeof CONFIGS): Record<string, string> {
  return Object.fromEntries(
    [...properties].flatMap(([name, value]) => {
      const config = CONFIGS[client][name];
      return config === undefined ? [] : [[config, value]];
    }),
  );
}

/** Replaces escapes such as `\t` and `\x1f`. */
export function unescaped(text: string): string {
  return withEscapes(text).replaceAll(/\\x([\da-f]{1,2})/gi, (_, hex: string) =>
    String.fromCharCode(Number.parseInt(hex, 16)),
  );
}

/** Returns librdkafka's text for an error of a simulated client, or the client's own message if it has none. */
export function errorText({ error, message }: { readonly error: string; readonly message: string }): string {
  return ERROR_TEXTS.find(([pattern]) => pattern.test(error.replaceAll('_', '')))?.[1] ?? message;
}

const ERROR_TEXTS: readonly (readonly [RegExp, string])[] = [
  [/NotEnoughReplicasAfterAppend/i, 'Broker: Message(s) written to insufficient number of in-sync replicas'],
  [/NotEnoughReplicas/i, 'Broker: Not enough in-sync replicas'],
  [/(Message|Record)TooLarge/i, 'Broker: Message size too large'],
  [/InvalidTopic/i, 'Broker: Invalid topic'],
  [/InvalidRecord/i, 'Broker: Broker failed to validate record'],
  [/UnknownTopicOrPartition/i, 'Broker: Unknown topic or partition'],
  [/Timeout/i, 'Local: Message timed out'],
];
