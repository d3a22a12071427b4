import type { SpanKind } from '../../files/fields.ts';
import { span, type FileSpan, type ByteRange } from '../../files/span.ts';

/** Maps field names to the span colours used for files. The first match wins. */
const KINDS: readonly (readonly [RegExp, SpanKind])[] = [
  [/^len|length$|^count$|^_tagged/i, 'length'],
  [/epoch$/i, 'epoch'],
  [/offset$|watermark$|zxid/i, 'offset'],
  [/(time|ms|timestamp|timeout)$/i, 'timestamp'],
  [/producer|session|transactional/i, 'producer'],
  [/error|^err$/i, 'crc'],
  [/apikey$|apiversion$|correlationid|^xid$|^type$/i, 'attributes'],
  [/name$|topic|path|group|key$/i, 'key'],
];

/** Creates the span of one message field, under its Kafka or ZooKeeper name. */
export function leaf(place: ByteRange, name: string, text: string): FileSpan {
  return {
    ...span(place, 'messageField', { name, text }),
    kind: KINDS.find(([pattern]) => pattern.test(name))?.[1] ?? 'value',
  };
}

/** Creates the span of a struct, or of an array with `count` items. */
export function group(
  place: ByteRange,
  name: string,
  children: readonly FileSpan[],
  count: number | null = null,
): FileSpan {
  return span(place, 'messagePart', { name, count }, children);
}
