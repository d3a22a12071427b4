import * as fc from 'fast-check';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import type { Codecs } from '../../engine/protocol/compression.ts';
import { decodeFile } from './decode-file.ts';
import type { DecodedFile, FileSpan } from './span.ts';

const SEGMENTS = fileURLToPath(new URL('../../testing/goldens/segments/', import.meta.url));
/** Without codecs, compressed records are reported as corrupt. */
const NO_CODECS: Codecs = { compress: () => new Uint8Array(), decompress: () => null };

interface Golden {
  readonly path: string;
  readonly bytes: Uint8Array;
}

const GOLDENS: readonly Golden[] = readdirSync(SEGMENTS)
  .filter((name) => statSync(SEGMENTS + name).isDirectory())
  .flatMap((dir) =>
    readdirSync(SEGMENTS + dir).map((name) => ({
      path: `${dir}/${name}`,
      bytes: new Uint8Array(readFileSync(`${SEGMENTS}${dir}/${name}`)),
    })),
  );
const PLAIN = GOLDENS.filter(({ path }) => !/gzip|snappy|lz4|zstd/.test(path));

/** Returns whether the spans cover every byte exactly once. */
function coversAll(spans: readonly FileSpan[], from: number, to: number): boolean {
  let at = from;
  for (const span of spans) {
    if (span.from !== at || span.to <= span.from) return false;
    if (span.decompressed !== true && span.children.length > 0 && !coversAll(span.children, span.from, span.to))
      return false;
    at = span.to;
  }
  return at === to;
}

interface SeenRecord {
  readonly offset: bigint;
  /** The key and value, or the control record type, as a comparable string. */
  readonly content: string;
}

function recordsOf(decoded: DecodedFile): SeenRecord[] {
  return decoded.spans
    .flatMap((batch) => batch.children)
    .flatMap((child) =>
      child.field === 'record' ? [{ offset: child.value.offset, content: JSON.stringify(child.value.text) }] : [],
    );
}

describe('files written by a real broker', () => {
  test('decode completely and without errors', () => {
    expect(PLAIN.length).toBeGreaterThan(30);
    for (const { path, bytes } of PLAIN) {
      const decoded = decodeFile(path, bytes, NO_CODECS);
      expect(decoded.problem, path).toBeNull();
      expect(decoded.kind, path).not.toBe('unknown');
      expect(coversAll(decoded.spans, 0, bytes.length), path).toBe(true);
      const moved = decodeFile(path, bytes, NO_CODECS, 1000);
      expect(coversAll(moved.spans, 1000, 1000 + bytes.length), path).toBe(true);
    }
  });

  test('decode to the records, aborted transactions, producers and epochs that the broker wrote', () => {
    const read = (path: string): DecodedFile =>
      decodeFile(path, GOLDENS.find((golden) => golden.path === path)?.bytes ?? new Uint8Array(), NO_CODECS);
    const txn = read('g-txn-0/00000000000000000004.log');
    expect(recordsOf(txn).some(({ content }) => content === '{"control":"ABORT"}')).toBe(true);
    expect(read('g-txn-0/00000000000000000004.txnindex').spans.map((span) => span.field)).toEqual([
      'abortedTxn',
      'abortedTxn',
    ]);
    expect(
      read('g-txn-0/00000000000000000004.snapshot').spans.filter((span) => span.field === 'producerEntry'),
    ).toHaveLength(2);
    expect(read('g-none-0/00000000000000000120.index').spans[0]).toMatchObject({
      field: 'indexEntry',
      value: { offset: 159n, position: 1499 },
    });
    expect(read('g-none-0/leader-epoch-checkpoint').spans).toMatchObject([
      { field: 'checkpointVersion', value: '0' },
      { field: 'checkpointCount', value: '1' },
      { field: 'epochEntry', value: { epoch: '0', startOffset: '0' } },
    ]);
    expect(read('g-none-0/partition.metadata').spans[1]).toMatchObject({
      field: 'topicId',
      value: 'cvXMsO8qR52gAHeD9V7_cw',
    });
  });
});

test('decode an active index as its entries followed by preallocated zeros', () => {
  for (const name of ['00000000000000000000.index', '00000000000000000000.timeindex']) {
    const entries = GOLDENS.find(({ path }) => path === `g-none-0/${name}`)?.bytes ?? new Uint8Array();
    const bytes = new Uint8Array(name.endsWith('.index') ? 10_485_760 : 10_485_756);
    bytes.set(entries);
    const { spans, problem: error } = decodeFile(name, bytes, NO_CODECS);
    expect({ problem: error, fields: spans.map((one) => one.field).slice(3) }).toEqual({
      problem: null,
      fields: ['preallocated'],
    });
    expect(coversAll(spans, 0, bytes.length)).toBe(true);
  }
});

test('report stale entries in a truncated active index as leftovers, not as corruption', () => {
  const bytes = new Uint8Array(80);
  const offsets = new DataView(bytes.buffer);
  for (const [i, offset] of [5, 9, 7, 11].entries()) offsets.setInt32(i * 8, offset);
  const { spans, problem: error } = decodeFile('orders-0/00000000000000000000.index', bytes, NO_CODECS);
  expect({ problem: error, fields: spans.map((one) => one.field) }).toEqual({
    problem: null,
    fields: ['indexEntry', 'indexEntry', 'leftover', 'preallocated'],
  });
  expect(coversAll(spans, 0, bytes.length)).toBe(true);
});

describe('corrupt files', () => {
  test('never throw or yield a wrong record when a golden file has a flipped bit or is truncated', () => {
    const faults: string[] = [];
    for (const { path, bytes } of PLAIN.filter((golden) => golden.bytes.length > 0)) {
      const sound = new Set(recordsOf(decodeFile(path, bytes, NO_CODECS)).map(({ content }) => content));
      const step = Math.max(1, Math.floor(bytes.length / 150));
      for (let at = 0; at < bytes.length; at += step) {
        const flipped = bytes.slice();
        flipped[at] = (flipped[at] ?? 0) ^ (1 << (at % 8));
        for (const bad of [flipped, bytes.slice(0, at)]) {
          const decoded = decodeFile(path, bad, NO_CODECS);
          if (!coversAll(decoded.spans, 0, bad.length)) faults.push(`${path}: a gap after a change at ${at}`);
          // The base offset, epoch and magic are outside the CRC, so record offsets may change but record content may
          // not.
          for (const { content } of recordsOf(decoded))
            if (!sound.has(content)) faults.push(`${path}: ${content} after a change at ${at}`);
        }
      }
    }
    expect(faults).toEqual([]);
  });

  test('are fully covered by spans for 10,000 random inputs of every file kind', async () => {
    const names = [
      '1.log',
      '1.index',
      '1.timeindex',
      '1.txnindex',
      '1.snapshot',
      'leader-epoch-checkpoint',
      'replication-offset-checkpoint',
      'meta.properties',
      'x',
    ];
    await fc.assert(
      fc.property(fc.constantFrom(...names), fc.uint8Array({ maxLength: 300 }), (name, bytes) =>
        coversAll(decodeFile(name, bytes, NO_CODECS).spans, 0, bytes.length),
      ),
      { numRuns: 10_000 },
    );
    expect(names).toHaveLength(9);
  });

  test("report Kafka's error and its byte position", () => {
    const golden = PLAIN.find(({ path }) => path === 'g-none-0/00000000000000000000.log');
    if (golden === undefined) throw new Error('a golden log expected');
    const flipped = golden.bytes.slice();
    flipped[70] = (flipped[70] ?? 0) ^ 1;
    expect(decodeFile(golden.path, flipped, NO_CODECS).problem).toMatchObject({ error: 'CORRUPT_MESSAGE', at: 0 });
    const cut = decodeFile(golden.path, golden.bytes.slice(0, golden.bytes.length - 1), NO_CODECS);
    expect(cut.problem).toMatchObject({
      error: 'CORRUPT_MESSAGE',
      reason: { reason: 'batchCut' },
    });
    expect(decodeFile('x/1.index', new Uint8Array(9), NO_CODECS).problem?.error).toBe('CorruptIndexException');
    expect(decodeFile('x/1.snapshot', new Uint8Array(20), NO_CODECS).problem?.error).toBe('CorruptSnapshotException');
    expect(decodeFile('x/leader-epoch-checkpoint', new Uint8Array([48, 10, 50, 10]), NO_CODECS).problem).toMatchObject({
      error: 'IOException',
    });
  });
});
