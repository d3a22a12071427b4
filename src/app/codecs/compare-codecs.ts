import { CODEC_NAMES, type CodecName, type Codecs } from '../../engine/kernel/codecs.ts';
import { utf8Encode } from '../../engine/kernel/bytes.ts';
import { buildBatch, compressBatch, readRecords } from '../../engine/protocol/record-batch.ts';

/** The result of one codec. */
export interface CodecResult {
  readonly codec: CodecName;
  /** The total size of all batches including headers, as sent and stored. */
  readonly bytes: number;
  readonly batchCount: number;
  /** The median time for all batches on this device, or null for `none`. */
  readonly compressMs: number | null;
  readonly openMs: number | null;
}

export interface Comparison {
  readonly recordCount: number;
  readonly results: readonly CodecResult[];
}

export interface ComparisonInput {
  /** One record per line. Empty lines are skipped. */
  readonly text: string;
  readonly recordsPerBatch: number;
}

const TIMESTAMP_MS = 1_700_000_000_000;
/** Measurement runs repeat for this long, so that short and long texts are measured equally well. */
const MEASURE_MS = 60;
/** Each codec runs for this long before measurement, to warm up the JIT compiler. */
const WARM_UP_MS = 60;
/** Shorter texts are processed repeatedly up to this size, so that call overhead does not dominate. */
const MEASURED_BYTES = 256 * 1024;
const MAX_RUNS = 50;
const MIN_SAMPLE_MS = 4;
const MAX_REPEATS = 4096;
/** Text beyond this length is ignored. */
const MAX_COMPARED_CHARACTERS = 1_000_000;

const allocate = (sizeBytes: number): Uint8Array => new Uint8Array(sizeBytes);

/**
 * Batches the lines of a text as a producer would, and measures the size and time for each Kafka codec. Each result is
 * verified by decompressing it. `now` returns milliseconds.
 */
export function compareCodecs(
  { text, recordsPerBatch }: ComparisonInput,
  codecs: Codecs,
  now: () => number,
): Comparison {
  const lines = text
    .slice(0, MAX_COMPARED_CHARACTERS)
    .split('\n')
    .filter((line) => line !== '');
  const batches: Uint8Array[] = [];
  for (let at = 0; at < lines.length; at += recordsPerBatch)
    batches.push(batchOf(lines.slice(at, at + recordsPerBatch), at));
  return {
    recordCount: lines.length,
    results: CODEC_NAMES.map((codec) => measureCodec(codec, batches, { codecs, now })),
  };
}

function batchOf(lines: readonly string[], baseOffset: number): Uint8Array {
  const records = lines.map((line, i) => ({
    timestamp: TIMESTAMP_MS + baseOffset + i,
    key: null,
    value: utf8Encode(line),
    headers: [],
  }));
  return buildBatch(records, { baseOffset }, allocate);
}

function measureCodec(
  codec: CodecName,
  batches: readonly Uint8Array[],
  { codecs, now }: { readonly codecs: Codecs; readonly now: () => number },
): CodecResult {
  const context = { codecs, allocate };
  const compressed = batches.map((batch) => compressBatch(batch, { codec, level: null }, context));
  compressed.forEach((batch, i) => {
    const [read, plain] = [readRecords(batch, codecs), readRecords(batches[i] ?? batch, codecs)];
    if (!read.ok || !plain.ok || read.records.length !== plain.records.length)
      throw new Error(`${codec} did not restore the original data`);
  });
  const bytes = compressed.reduce((sum, batch) => sum + batch.length, 0);
  if (codec === 'none') return { codec, bytes, batchCount: batches.length, compressMs: null, openMs: null };
  const plainBytes = batches.reduce((sum, batch) => sum + batch.length, 0);
  const repeats = Math.max(1, Math.ceil(MEASURED_BYTES / Math.max(1, plainBytes)));
  return {
    codec,
    bytes,
    batchCount: batches.length,
    compressMs: measuredMs(batches, (batch) => compressBatch(batch, { codec, level: null }, context), { repeats, now }),
    openMs: measuredMs(compressed, (batch) => readRecords(batch, codecs), { repeats, now }),
  };
}

/** Returns the milliseconds needed for all batches after warm-up. */
function measuredMs(
  batches: readonly Uint8Array[],
  work: (batch: Uint8Array) => void,
  how: { readonly repeats: number; readonly now: () => number },
): number {
  const { repeats, now } = how;
  const all = (): void => {
    for (let i = 0; i < repeats; i++) batches.forEach(work);
  };
  const warmMs = now() + WARM_UP_MS;
  do all();
  while (now() < warmMs);
  return medianMs(all, now) / repeats;
}

function medianMs(work: () => void, now: () => number): number {
  const times: number[] = [];
  const endMs = now() + MEASURE_MS;
  let repeats = 1;
  do {
    const beganMs = now();
    for (let i = 0; i < repeats; i++) work();
    const elapsedMs = now() - beganMs;
    // Browser clocks are coarse, so very short work is repeated.
    if (elapsedMs < MIN_SAMPLE_MS && repeats < MAX_REPEATS) repeats *= 2;
    else times.push(elapsedMs / repeats);
  } while (times.length === 0 || (now() < endMs && times.length < MAX_RUNS));
  times.sort((a, b) => a - b);
  return times[Math.floor(times.length / 2)] ?? 0;
}
