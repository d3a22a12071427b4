import type { CodecName } from '../engine/kernel/codecs.ts';

/** The settings of a producer that the page shows and changes. */
export interface SenderConfigs {
  readonly batchSizeBytes: number;
  readonly lingerMs: number;
  readonly codec: CodecName;
  readonly bufferBytes: number;
  readonly maxInFlight: number;
  readonly acks: -1 | 0 | 1;
  readonly isIdempotent: boolean;
  readonly isTransactional: boolean;
  /** This is set if the cluster's machines have limits. */
  readonly isUnderLoad?: true;
  /** This is null for a processor, which sends what it reads. */
  readonly recordsPerSecond: number | null;
}
