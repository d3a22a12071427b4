import type { Hardware } from '../kernel/hardware.ts';
import { msToUs } from '../kernel/units.ts';
import type { MachineProfile } from '../machine/contract.ts';
import { field, type Field } from './fields.ts';

/** Below this speed, a broker cannot load its metadata and send its heartbeats in time. */
const MIN_BYTES_PER_SECOND = 10_000;
const MAX_BYTES_PER_SECOND = 100_000_000_000;
const MIN_PAGE_CACHE_BYTES = 65_536;
const MAX_PAGE_CACHE_BYTES = 1_000_000_000_000;
const READ_AHEADS_PER_CACHE = 32;
const MAX_OPERATION_MS = 1000;
const NS_PER_BYTE = field.optional(field.number(0, 1_000_000));
const SPEED = field.optional(field.integer(MIN_BYTES_PER_SECOND, MAX_BYTES_PER_SECOND));
const OPERATION_MS = field.optional(field.number(0, MAX_OPERATION_MS));

export const HARDWARE_SPEC: Field<Hardware> = field.object({
  networkBytesPerSecond: SPEED,
  diskBytesPerSecond: SPEED,
  diskSeekMs: OPERATION_MS,
  diskFlushMs: OPERATION_MS,
  pageCacheBytes: field.optional(field.integer(MIN_PAGE_CACHE_BYTES, MAX_PAGE_CACHE_BYTES)),
  requestMs: OPERATION_MS,
  requestNsPerByte: NS_PER_BYTE,
  compressionNsPerByte: field.optional(
    field.object({ gzip: NS_PER_BYTE, snappy: NS_PER_BYTE, lz4: NS_PER_BYTE, zstd: NS_PER_BYTE }),
  ),
});

/** Returns a cluster's hardware, or null if it sets no limit. */
export function hardwareOf({ hardware }: { readonly hardware?: Hardware }): Hardware | null {
  return hardware !== undefined && Object.keys(hardware).length > 0 ? hardware : null;
}

/** Returns a broker's profile with the disk and the memory of its hardware. */
export function withBrokerHardware(profile: MachineProfile): MachineProfile {
  if (profile.hardware === null) return profile;
  const { diskBytesPerSecond, diskFlushMs, pageCacheBytes } = profile.hardware;
  return {
    ...profile,
    deviceBytesPerSecond: diskBytesPerSecond ?? profile.deviceBytesPerSecond,
    deviceFlushUs: diskFlushMs === undefined ? profile.deviceFlushUs : msToUs(diskFlushMs),
    ...(pageCacheBytes === undefined ? {} : withMemory(profile, pageCacheBytes)),
  };
}

/** The dirty limits of Linux are percentages of the memory. The read-ahead must not evict its own pages. */
function withMemory({ readAheadKb }: MachineProfile, memoryBytes: number): Partial<MachineProfile> {
  const fittingKb = Math.floor(memoryBytes / 1024 / READ_AHEADS_PER_CACHE);
  return { memoryBytes, dirtyBackgroundBytes: 0, dirtyBytes: 0, readAheadKb: Math.min(readAheadKb, fittingKb) };
}

/** Returns the profile of another machine than a broker, which has flow control but no limits. */
export function withoutBrokerHardware(profile: MachineProfile): MachineProfile {
  return profile.hardware === null ? profile : { ...profile, hardware: {} };
}
