import { CODEC_NAMES, type CodecName, type Codecs } from '../../engine/kernel/codecs.ts';
import { buildBatch, compressBatch, sizeOfBatch, type RecordToWrite } from '../../engine/protocol/record-batch.ts';

/** The default of `batch.size`. A full batch holds this much before compression, whatever its codec. */
export const FULL_BATCH_BYTES = 16_384;

const TIMESTAMP_MS = 1_700_000_000_000;

/** The same records, encoded as one batch with each codec. */
export interface ComparedBatch {
  readonly recordCount: number;
  /** The size of the batch with its header, as it is sent and stored. */
  readonly sizeBytes: Readonly<Record<CodecName, number>>;
}

export interface Comparison {
  /** A batch of only the first value. */
  readonly single: ComparedBatch;
  /** A batch of as many values as fit. A first value that exceeds the limit gets a batch of its own, as in Kafka. */
  readonly batch: ComparedBatch;
  /** Whether the batch has reached its limit, instead of running out of values. */
  readonly isFull: boolean;
}

const allocate = (sizeBytes: number): Uint8Array => new Uint8Array(sizeBytes);

/** Encodes values as records without keys, a millisecond apart, with each codec. Returns null if there are none. */
export function compareCodecs(values: readonly Uint8Array[], codecs: Codecs): Comparison | null {
  if (values.length === 0) return null;
  const records = values.map((value, i) => ({ timestamp: TIMESTAMP_MS + i, key: null, value, headers: [] }));
  const fitting = records.slice(0, fittingCount(records));
  const batch = compareBatch(fitting, codecs);
  return {
    single: compareBatch(records.slice(0, 1), codecs),
    batch,
    isFull: fitting.length < records.length || batch.sizeBytes.none >= FULL_BATCH_BYTES,
  };
}

/** Returns how many of the first records fit in a batch, which is at least one. */
function fittingCount(records: readonly RecordToWrite[]): number {
  let [fits, exceeds] = [1, records.length + 1];
  while (exceeds - fits > 1) {
    const count = Math.floor((fits + exceeds) / 2);
    if (sizeOfBatch(records.slice(0, count)) <= FULL_BATCH_BYTES) fits = count;
    else exceeds = count;
  }
  return fits;
}

function compareBatch(records: readonly RecordToWrite[], codecs: Codecs): ComparedBatch {
  const plain = buildBatch(records, { baseOffset: 0 }, allocate);
  const sizes = CODEC_NAMES.map((codec) => [
    codec,
    compressBatch(plain, { codec, level: null }, { codecs, allocate }).length,
  ]);
  return { recordCount: records.length, sizeBytes: Object.fromEntries(sizes) as ComparedBatch['sizeBytes'] };
}
