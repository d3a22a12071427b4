import { UsageError, splitArguments } from '../output.ts';

/** The supported options of kafka-dump-log.sh. */
export interface DumpOptions {
  readonly files: readonly string[];
  readonly printDataLog: boolean;
  /** The internal topic whose records are decoded, or null to print keys and values as text. */
  readonly decoder: 'offsets' | 'transaction-log' | 'share-group-state' | 'cluster-metadata' | null;
  readonly deepIteration: boolean;
  readonly skipRecordMetadata: boolean;
  readonly verifyIndexOnly: boolean;
  readonly indexSanityCheck: boolean;
  readonly maxMessageSize: number;
  readonly maxBytes: number;
}

export const MAX_INT = 2_147_483_647;
const DEFAULT_MAX_MESSAGE_SIZE = 5 * 1024 * 1024;
const UNSUPPORTED_DECODERS = ['--remote-log-metadata-decoder'];
const DECODER_CLASSES = ['--key-decoder-class', '--value-decoder-class'];
/** Kafka's default decoder class. */
const STRING_DECODER = 'org.apache.kafka.tools.api.StringDecoder';

/**
 * Parses the arguments of `dump-log`: files (positional, or comma-separated after `--files`) and the options of Kafka's
 * tool.
 */
export function parseDumpOptions(args: readonly string[]): DumpOptions {
  const { plain, options } = splitArguments(args, {
    withValue: ['--files', '--max-bytes', '--max-message-size', ...DECODER_CLASSES],
    without: [
      '--print-data-log',
      '--deep-iteration',
      '--skip-record-metadata',
      '--verify-index-only',
      '--index-sanity-check',
      '--offsets-decoder',
      '--transaction-log-decoder',
      '--share-group-state-decoder',
      '--cluster-metadata-decoder',
      ...UNSUPPORTED_DECODERS,
    ],
  });
  for (const name of UNSUPPORTED_DECODERS) {
    if (options.has(name))
      throw new UsageError(`${name} is not supported; --print-data-log prints keys and values as text`);
  }
  for (const name of DECODER_CLASSES) {
    const given = options.get(name);
    if (given !== undefined && given !== STRING_DECODER)
      throw new UsageError(`${name} supports only ${STRING_DECODER}, not ${JSON.stringify(given)}`);
  }
  const files = [...(options.get('--files')?.split(',') ?? []), ...plain];
  if (files.length === 0) throw new UsageError('dump-log needs a file, such as 00000000000000000000.log');
  const decoder =
    (['offsets', 'transaction-log', 'share-group-state', 'cluster-metadata'] as const).find((name) =>
      options.has(`--${name}-decoder`),
    ) ?? null;
  const printDataLog =
    options.has('--print-data-log') || decoder !== null || DECODER_CLASSES.some((name) => options.has(name));
  return {
    files,
    printDataLog,
    decoder,
    deepIteration: printDataLog || options.has('--deep-iteration'),
    skipRecordMetadata: options.has('--skip-record-metadata'),
    verifyIndexOnly: options.has('--verify-index-only'),
    indexSanityCheck: options.has('--index-sanity-check'),
    maxMessageSize: parseSize(options.get('--max-message-size'), '--max-message-size') ?? DEFAULT_MAX_MESSAGE_SIZE,
    maxBytes: parseSize(options.get('--max-bytes'), '--max-bytes') ?? MAX_INT,
  };
}

function parseSize(text: string | undefined, name: string): number | null {
  if (text === undefined) return null;
  const size = /^\d{1,10}$/.test(text) ? Number(text) : Number.NaN;
  if (!(size <= MAX_INT))
    throw new UsageError(`${name} must be a number of bytes from 0 to ${MAX_INT}, not ${JSON.stringify(text)}`);
  return size;
}
