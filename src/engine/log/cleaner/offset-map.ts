import type { Offset } from '../../kernel/units.ts';

/** The size of a slot in Kafka's map: a key's MD5 and an offset. */
const SLOT_BYTES = 24;

/**
 * The latest offset of each key in the dirty range, mutable within one pass (SkimpyOffsetMap). `Simplified:` it stores
 * keys instead of their MD5, so there are no collisions. The capacity is the same as Kafka's.
 */
export interface OffsetMap {
  readonly offsets: Map<string, Offset>;
  readonly maxKeys: number;
  /** The last offset processed, initially -1. */
  latestOffset: Offset;
  /** True if a batch was unreadable. */
  unreadable: boolean;
}

/** A map of `log.cleaner.dedupe.buffer.size` bytes, filled up to `log.cleaner.io.buffer.load.factor`. */
export function newOffsetMap(bufferBytes: number, loadFactor: number): OffsetMap {
  return {
    offsets: new Map(),
    maxKeys: Math.floor(Math.floor(bufferBytes / SLOT_BYTES) * loadFactor),
    latestOffset: -1,
    unreadable: false,
  };
}

/** Records a key's offset, or returns false if the map is full. */
export function putOffset(map: OffsetMap, key: Uint8Array, offset: Offset): boolean {
  if (map.offsets.size >= map.maxKeys) return false;
  map.offsets.set(keyText(key), offset);
  map.latestOffset = offset;
  return true;
}

/** Returns a key's latest offset, or -1 if it is not in the map. */
export function latestOffsetOf(map: Readonly<OffsetMap>, key: Uint8Array): Offset {
  return map.offsets.get(keyText(key)) ?? -1;
}

/** Converts a key to a string with one character per byte. */
function keyText(key: Uint8Array): string {
  let text = '';
  for (const byte of key) text += String.fromCharCode(byte);
  return text;
}
