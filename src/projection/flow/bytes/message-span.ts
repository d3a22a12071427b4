import type { SpanKind } from '../../files/fields.ts';
import { span, type FileSpan, type Place } from '../../files/span.ts';

/** Colours of a message's fields, as those of files have them; the first that fits. */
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

/** One field of a message, by the name that Kafka or ZooKeeper gives it. */
export function leaf(place: Place, name: string, text: string): FileSpan {
  return {
    ...span(place, 'messageField', { name, text }),
    kind: KINDS.find(([pattern]) => pattern.test(name))?.[1] ?? 'value',
  };
}

/** A field with parts; `count` items of a list. */
export function group(
  place: Place,
  name: string,
  children: readonly FileSpan[],
  count: number | null = null,
): FileSpan {
  return span(place, 'messagePart', { name, count }, children);
}
