import { BATCH_OVERHEAD_BYTES } from '../../protocol/record-batch.ts';
import { mapGet, mapSet } from '../../kernel/persistent-map.ts';
import type { CodecName } from '../../kernel/codecs.ts';
import type { Hardware } from '../../kernel/hardware.ts';
import type { ProducerBatch, ProducerState, Work } from './producer-state.ts';

/** The step sizes of CompressionRatioEstimator and the safety margin of MemoryRecordsBuilder. */
const IMPROVING_STEP = 0.005;
const DETERIORATING_STEP = 0.05;
const MARGIN = 1.05;

/** The compression totals since the process started. */
export interface CompressionStats {
  readonly batchCount: number;
  /** The record bytes before and after compression. */
  readonly recordBytes: number;
  readonly compressedBytes: number;
  readonly cpuUs: number;
}

export const NOTHING_COMPRESSED: CompressionStats = { batchCount: 0, recordBytes: 0, compressedBytes: 0, cpuUs: 0 };

/**
 * The approximate nanoseconds per KiB on one core, from the codecs' own benchmarks (zlib 6 about 40 MB/s, snappy 400,
 * lz4 600, zstd 3 about 300). `Simplified:` the cost ignores content and level. It is only displayed, and only for
 * a codec that the cluster's hardware omits, which takes no simulated time.
 */
export const COMPRESS_NS_PER_KIB: Readonly<Record<CodecName, number>> = {
  none: 0,
  gzip: 25_000,
  snappy: 2_500,
  lz4: 1_700,
  zstd: 3_400,
};

/** Returns the time that the hardware needs for a byte of the producer's codec, or undefined if it states none. */
export function hardwareNsPerByte({ config, settings }: ProducerState): number | undefined {
  const { codec } = settings.compression;
  return codec === 'none' ? undefined : config.compressionNsPerByte?.[codec];
}

/** Returns the CPU time to display for one KiB: that of the hardware if it has one, and otherwise the estimate. */
export function displayedNsPerKib(codec: CodecName, nsPerByte: Hardware['compressionNsPerByte']): number {
  const stated = codec === 'none' ? undefined : nsPerByte?.[codec];
  return stated === undefined ? COMPRESS_NS_PER_KIB[codec] : stated * 1024;
}

/** Returns the expected compression ratio of a topic's next batch. */
export function estimatedRatio(work: Work, topic: string): number {
  return work.state.settings.compression.codec === 'none' ? 1 : (mapGet(work.state.compressionRatios, topic) ?? 1);
}

/** Estimates a batch's size after compression (MemoryRecordsBuilder.estimatedBytesWritten). */
export function estimatedBytes(
  work: { readonly state: Pick<ProducerState, 'settings'> },
  batch: ProducerBatch,
): number {
  if (work.state.settings.compression.codec === 'none') return batch.sizeBytes;
  return BATCH_OVERHEAD_BYTES + Math.floor((batch.sizeBytes - BATCH_OVERHEAD_BYTES) * batch.estimatedRatio * MARGIN);
}

/** Updates the topic's ratio estimate and the totals after a batch is compressed. */
export function recordCompression(
  work: Work,
  topic: string,
  bytes: { readonly records: number; readonly compressed: number },
): void {
  const { codec } = work.state.settings.compression;
  if (codec === 'none' || bytes.records === 0) return;
  const before = mapGet(work.state.compressionRatios, topic) ?? 1;
  const observed = bytes.compressed / bytes.records;
  const after =
    observed > before ? Math.max(before + DETERIORATING_STEP, observed) : Math.max(before - IMPROVING_STEP, observed);
  work.state.compressionRatios = mapSet(work.state.compressionRatios, topic, after);
  const { batchCount, recordBytes, compressedBytes, cpuUs } = work.state.compressed;
  const nsPerKib = displayedNsPerKib(codec, work.state.config.compressionNsPerByte);
  work.state.compressed = {
    batchCount: batchCount + 1,
    recordBytes: recordBytes + bytes.records,
    compressedBytes: compressedBytes + bytes.compressed,
    cpuUs: cpuUs + Math.ceil((bytes.records * nsPerKib) / 1_024_000),
  };
}

/** Resets the topic's ratio estimate to 1 after a batch was too large for the broker (splitAndReenqueue). */
export function resetCompressionEstimate(work: Work, batch: ProducerBatch): void {
  if (work.state.settings.compression.codec !== 'none')
    work.state.compressionRatios = mapSet(work.state.compressionRatios, batch.topic, 1);
}
