import { displayedNsPerKib } from '../../engine/client/producer/compression.ts';
import { CODEC_NAMES, type CodecName } from '../../engine/kernel/codecs.ts';
import type { Hardware } from '../../engine/kernel/hardware.ts';
import { BATCH_OVERHEAD_BYTES } from '../../engine/protocol/record-batch.ts';

/** The rows of the comparison. */
export const COMPARED_CODECS: readonly CodecName[] = CODEC_NAMES;

/** The size of a batch's header, which no codec compresses. */
export const HEADER_BYTES: number = BATCH_OVERHEAD_BYTES;

/** Returns the microseconds of CPU time that a codec needs for one KiB on the hardware, or else the estimate. */
export function cpuMicrosPerKib(codec: CodecName, hardware: Hardware | undefined): number {
  return Math.round(displayedNsPerKib(codec, hardware?.compressionNsPerByte) / 100) / 10;
}
