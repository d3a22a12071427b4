import { utf8Decode } from '../../engine/kernel/bytes.ts';
import { decodeEpochCheckpoint, decodeOffsetCheckpoint } from '../../engine/log/checkpoint-files.ts';
import { span, type Decoded, type FileDecodeError, type FileSpan, type ByteRange } from './span.ts';

/** The field that each `*-offset-checkpoint` file stores per partition. */
const CHECKPOINTS = {
  'replication-offset-checkpoint': 'highWatermark',
  'recovery-point-offset-checkpoint': 'recoveryPoint',
  'log-start-offset-checkpoint': 'logStartOffset',
  'cleaner-offset-checkpoint': 'cleanedOffset',
} as const;

export type OffsetCheckpointName = keyof typeof CHECKPOINTS;

export function isOffsetCheckpoint(name: string): name is OffsetCheckpointName {
  return Object.hasOwn(CHECKPOINTS, name);
}

type LineDecoder = (place: ByteRange, text: string, index: number) => FileSpan;

/** Returns one span per line, including its newline. */
function lineSpans(bytes: Uint8Array, origin: number, name: LineDecoder): FileSpan[] {
  const spans: FileSpan[] = [];
  let from = 0;
  while (from < bytes.length) {
    const newline = bytes.indexOf(10, from);
    const to = newline < 0 ? bytes.length : newline + 1;
    const text = utf8Decode(bytes.subarray(from, newline < 0 ? to : newline));
    spans.push(name({ from: origin + from, to: origin + to }, text, spans.length));
    from = to;
  }
  return spans;
}

/** Decodes an offset checkpoint: a version, a count, then lines of topic, partition and offset. */
export function offsetCheckpointSpans(
  bytes: Uint8Array,
  origin: number,
  file: { readonly name: OffsetCheckpointName; readonly path: string },
): Decoded {
  const spans = lineSpans(bytes, origin, (place, text, index) => {
    const [topic = '', partition = '', offset = ''] = text.split(' ');
    return index < 2
      ? heading(place, text, index)
      : span(place, CHECKPOINTS[file.name], { partition: `${topic}-${partition}`, offset });
  });
  return { spans, problem: decodeErrorOf(decodeOffsetCheckpoint(utf8Decode(bytes), file.path), origin) };
}

/** Decodes `leader-epoch-checkpoint`: a version, a count, then lines of epoch and start offset. */
export function epochCheckpointSpans(bytes: Uint8Array, origin: number, path: string): Decoded {
  const spans = lineSpans(bytes, origin, (place, text, index) => {
    const [epoch = '', startOffset = ''] = text.split(' ');
    return index < 2 ? heading(place, text, index) : span(place, 'epochEntry', { epoch, startOffset });
  });
  return { spans, problem: decodeErrorOf(decodeEpochCheckpoint(utf8Decode(bytes), path), origin) };
}

function heading(place: ByteRange, text: string, index: number): FileSpan {
  return span(place, index === 0 ? 'checkpointVersion' : 'checkpointCount', text);
}

function decodeErrorOf(
  read: { readonly ok: true } | { readonly ok: false; readonly message: string },
  at: number,
): FileDecodeError | null {
  return read.ok
    ? null
    : { error: 'IOException', reason: { reason: 'checkpoint', values: null }, at, kafkaMessage: read.message };
}

const PROPERTIES = {
  metadata: { version: 'metadataVersion', topic_id: 'topicId' },
  properties: { version: 'metaVersion', 'broker.id': 'brokerId', 'cluster.id': 'clusterId' },
} as const;

/** Decodes lines of `name=value` or `name: value`, and `#` comments. */
export function propertySpans(bytes: Uint8Array, origin: number, kind: keyof typeof PROPERTIES): Decoded {
  const known = new Map(Object.entries(PROPERTIES[kind]));
  const spans = lineSpans(bytes, origin, (place, text) => {
    const [, name = '', value = ''] = /^([^=:#\s]+)\s*[=:]\s*(.*)$/.exec(text) ?? [];
    if (name === '') return span(place, 'comment', text);
    const field = known.get(name);
    return field === undefined ? span(place, 'property', { name, text: value }) : span(place, field, value);
  });
  return { spans, problem: null };
}

/** Decodes `.kafka_cleanshutdown`, which is one line of JSON. */
export function jsonSpans(bytes: Uint8Array, origin: number): Decoded {
  return { spans: lineSpans(bytes, origin, (place, text) => span(place, 'cleanShutdown', text)), problem: null };
}
