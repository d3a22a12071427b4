import { assert } from './assert.ts';

/** CompressionType's names, indexed by their id in a batch's attributes. */
export const CODEC_NAMES = ['none', 'gzip', 'snappy', 'lz4', 'zstd'] as const;
export type CodecName = (typeof CODEC_NAMES)[number];
export type CompressedCodecName = Exclude<CodecName, 'none'>;

/**
 * Synchronous, pure compression functions that produce the same bytes on every host (CompressionType, Compression).
 * They process a batch's records in the container format that Kafka's clients write. The host loads them before a run
 * starts.
 */
export interface Codecs {
  /** `level` is Kafka's `compression.<codec>.level`, or null for the default. */
  compress(codec: CompressedCodecName, records: Uint8Array, level: number | null): Uint8Array;
  /** Returns null if the bytes are corrupt or would decompress to more than `maxBytes`. */
  decompress(codec: CompressedCodecName, bytes: Uint8Array, maxBytes: number): Uint8Array | null;
}

/** Codecs that throw when called, for hosts and tests that use no compression. */
export const NO_CODECS: Codecs = {
  compress: (codec) => notLoaded(`to compress by ${codec}`),
  decompress: (codec) => notLoaded(`to open ${codec}`),
};

function notLoaded(operation: string): never {
  assert(false, `codecs loaded before the run, asked ${operation}`);
}
