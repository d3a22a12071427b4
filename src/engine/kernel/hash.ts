/**
 * The state of the trace hash, as two 32-bit words. It uses only integer operations, so every JavaScript engine gives
 * the same result.
 */
export interface TraceHashState {
  readonly a: number;
  readonly b: number;
}

export const INITIAL_HASH_STATE: TraceHashState = { a: 0x811c9dc5 | 0, b: 0x9e3779b9 | 0 };

/** Mixes a 32-bit word into the first half of the hash state, in the style of FNV-1a. */
export function mixA(half: number, word: number): number {
  const mixed = Math.imul(half ^ word, 0x01000193);
  return (mixed ^ (mixed >>> 15)) | 0;
}

export function mixB(half: number, word: number): number {
  const mixed = Math.imul(half ^ Math.imul(word, 0x85ebca6b), 0xc2b2ae35);
  return (mixed << 13) | (mixed >>> 19) | 0;
}

/** Combines the hash states of machines, in rank order, into 16 hex digits. */
export function combinedHash(machines: readonly TraceHashState[]): string {
  let a = 0;
  let b = 0;
  for (const hashState of machines) {
    a = mixA(a, hashState.a);
    b = mixB(b, hashState.b);
  }
  return hashStateToHex({ a, b });
}

/** Hashes a string with FNV-1a over its UTF-16 units, followed by `avalanche`. */
export function hashString(text: string): number {
  let hash = 0x811c9dc5 | 0;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return avalanche(hash);
}

/** Applies murmur3's finalizer, in which every input bit affects every output bit, and returns an int32. */
export function avalanche(word: number): number {
  let hash = word;
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return (hash ^ (hash >>> 16)) | 0;
}

/** Formats a hash state as 16 hex digits. */
export function hashStateToHex(hashState: TraceHashState): string {
  return hex8(hashState.a) + hex8(hashState.b);
}

function hex8(word: number): string {
  return (word >>> 0).toString(16).padStart(8, '0');
}
