import { COMPRESS_NS_PER_KIB } from '../../engine/client/producer/compression.ts';
import { CODEC_NAMES, type CodecName } from '../../engine/kernel/codecs.ts';
import { BATCH_OVERHEAD_BYTES } from '../../engine/protocol/record-batch.ts';

/** The rows of the comparison. */
export const COMPARED_CODECS: readonly CodecName[] = CODEC_NAMES;

/** The size of a batch's header, which no codec compresses. */
export const HEADER_BYTES: number = BATCH_OVERHEAD_BYTES;

/** Returns the estimated CPU time that a codec needs to compress one KiB, in microseconds. */
export function cpuMicrosPerKib(codec: CodecName): number {
  return COMPRESS_NS_PER_KIB[codec] / 1000;
}
