import type { CompressedCodecName } from '../kernel/codecs.ts';

export type { Codecs, CompressedCodecName } from '../kernel/codecs.ts';

/** A batch that decompresses to more than this is treated as corrupt. */
export const MAX_RECORDS_BYTES = 64 * 1024 * 1024;

/** Each codec's id in a batch's attributes. */
export const CODEC_IDS: Readonly<Record<CompressedCodecName, number>> = { gzip: 1, snappy: 2, lz4: 3, zstd: 4 };
