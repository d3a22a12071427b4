import type { ConsumedRecord } from '../../engine/client/trace.ts';
import { base64Decode } from '../../engine/kernel/base64.ts';
import { UsageError } from '../commands/tool-options.ts';

/** A record that a formatter or deserializer cannot decode. The message is Java's exception. */
export class FormatError extends Error {}

export type RecordPart = 'key' | 'value';
export type Deserializer = (record: ConsumedRecord) => string | null;

/** The size of the big-endian integer that each class reads. */
const INTEGER_BYTES: ReadonlyMap<string, number> = new Map([
  ['ShortDeserializer', 2],
  ['IntegerDeserializer', 4],
  ['LongDeserializer', 8],
]);

/** Returns what turns a key or value into text, as Kafka's class does. Throws `UsageError` for an unsupported class. */
export function deserializer(part: RecordPart, className: string): Deserializer {
  const name = className.replace(/^.*\./, '');
  if (name === 'StringDeserializer') return (record) => record[part];
  const size = INTEGER_BYTES.get(name);
  if (size === undefined)
    throw new UsageError(
      `Highwater does not support --${part}-deserializer ${className}. Supported: StringDeserializer, ${[...INTEGER_BYTES.keys()].join(', ')}.`,
    );
  return (record) => {
    const bytes = recordBytes(record, part);
    if (bytes === null) return null;
    if (bytes.length !== size)
      throw new FormatError(
        `org.apache.kafka.common.errors.SerializationException: Size of data received by ${name} is not ${size}`,
      );
    const unsigned = bytes.reduce((sum, byte) => sum * 256n + BigInt(byte), 0n);
    return String(BigInt.asIntN(8 * size, unsigned));
  };
}

export function recordBytes(record: ConsumedRecord, part: RecordPart): Uint8Array | null {
  const text = (record.base64 ?? record)[part];
  return text === null ? null : record.base64 === undefined ? new TextEncoder().encode(text) : base64Decode(text);
}
