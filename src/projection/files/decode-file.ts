import { assert } from '../../engine/kernel/assert.ts';
import type { Codecs } from '../../engine/protocol/compression.ts';
import { offsetIndexSpans, timeIndexSpans, txnIndexSpans } from './index-spans.ts';
import { logSpans } from './log-spans.ts';
import { snapshotSpans } from './snapshot-spans.ts';
import { span, type DecodedFile, type FileKind } from './span.ts';
import {
  epochCheckpointSpans,
  isOffsetCheckpoint,
  jsonSpans,
  offsetCheckpointSpans,
  propertySpans,
} from './text-spans.ts';

/** Returns the kind of a file in a log directory from its name, ignoring suffixes such as `.deleted` and `.swap`. */
export function fileKindOf(path: string): FileKind {
  const name = nameOf(path);
  // A metadata snapshot consists of record batches, like a segment.
  if (name.endsWith('.log') || name.endsWith('.checkpoint')) return 'log';
  if (name.endsWith('.timeindex')) return 'timeindex';
  if (name.endsWith('.txnindex')) return 'txnindex';
  if (name.endsWith('.index')) return 'index';
  if (name.endsWith('.snapshot')) return 'snapshot';
  if (isOffsetCheckpoint(name)) return 'offsetCheckpoint';
  if (name === 'leader-epoch-checkpoint') return 'epochCheckpoint';
  if (name === 'partition.metadata') return 'metadata';
  if (name === 'meta.properties') return 'properties';
  return name === '.kafka_cleanshutdown' || name === 'quorum-state' ? 'json' : 'unknown';
}

/** Returns the file name without its directory or temporary suffixes. */
function nameOf(path: string): string {
  return (path.split('/').pop() ?? '').replace(/(\.(deleted|cleaned|swap|tmp))+$/, '');
}

/** Returns the base offset in a segment file's name, or 0 for other names. */
function baseOffsetOf(path: string): bigint {
  const digits = /(\d{1,20})\.[a-z.]+$/.exec(path)?.[1];
  return digits === undefined ? 0n : BigInt(digits);
}

/**
 * Decodes a file, or a part that starts at `from` (a batch boundary for a `.log`), into spans that cover every byte in
 * order. It never throws: undecodable bytes become a `broken` span, and the first error is reported with Kafka's name
 * for it.
 */
export function decodeFile(path: string, bytes: Uint8Array, codecs: Codecs, from = 0): DecodedFile {
  const kind = fileKindOf(path);
  switch (kind) {
    case 'log':
      return { kind, ...logSpans(bytes, from, codecs) };
    case 'index':
      return { kind, ...offsetIndexSpans(bytes, from, baseOffsetOf(path)) };
    case 'timeindex':
      return { kind, ...timeIndexSpans(bytes, from, baseOffsetOf(path)) };
    case 'txnindex':
      return { kind, ...txnIndexSpans(bytes, from) };
    case 'snapshot':
      return { kind, ...snapshotSpans(bytes, from) };
    case 'offsetCheckpoint': {
      const name = nameOf(path);
      assert(isOffsetCheckpoint(name), 'an offset checkpoint to have the name of one');
      return { kind, ...offsetCheckpointSpans(bytes, from, { name, path }) };
    }
    case 'epochCheckpoint':
      return { kind, ...epochCheckpointSpans(bytes, from, path) };
    case 'metadata':
    case 'properties':
      return { kind, ...propertySpans(bytes, from, kind) };
    case 'json':
      return { kind, ...jsonSpans(bytes, from) };
    case 'unknown':
      return {
        kind,
        spans:
          bytes.length === 0 ? [] : [span({ from, to: from + bytes.length }, 'foreign', { sizeBytes: bytes.length })],
        problem: null,
      };
  }
}
