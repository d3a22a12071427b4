import type { CodecName } from './codecs.ts';

/** The limits of a cluster's machines. Each broker has all of its own, and an omitted one is that of the timing profile. */
export interface Hardware {
  /** The speed of a broker's network card, in each direction. */
  readonly networkBytesPerSecond?: number;
  /** The sequential speed of a broker's disk, which reads and writes share. */
  readonly diskBytesPerSecond?: number;
  /** What each read from the disk costs apart from its bytes. Write-back is sorted, so it does not pay this. */
  readonly diskSeekMs?: number;
  /** The time of an fsync, apart from writing its data. */
  readonly diskFlushMs?: number;
  readonly pageCacheBytes?: number;
  /** The time for which a request occupies one of the `num.io.threads`, and what each of its bytes adds. */
  readonly requestMs?: number;
  readonly requestNsPerByte?: number;
  /** The time that a producer needs to compress one byte, by codec. */
  readonly compressionNsPerByte?: Readonly<Partial<Record<Exclude<CodecName, 'none'>, number>>>;
}
