/**
 * This file implements the LZ4 block format directly. The available synchronous libraries break the end-of-block rules,
 * and Kafka's decoder rejects their output.
 */
const MIN_MATCH = 4;
/** The last match must start at least this many bytes before the end, and the last bytes must be literals. */
const LAST_MATCH_BYTES = 12;
const LAST_LITERALS = 5;
const MAX_DISTANCE = 65_535;
const HASH_BITS = 14;
/** The search step grows after every 2^SKIP_TRIGGER consecutive misses. */
const SKIP_TRIGGER = 6;
const LENGTH_MASK = 15;

/** Returns the maximum compressed size of `sizeBytes` bytes. */
export function lz4BlockBound(sizeBytes: number): number {
  return sizeBytes + Math.floor(sizeBytes / 255) + 16;
}

/** Compresses at most 64 KiB into `target`; returns the block's size. */
export function compressLz4Block(source: Uint8Array, target: Uint8Array): number {
  const table = new Int32Array(1 << HASH_BITS).fill(-1);
  const matchLimit = source.length - LAST_MATCH_BYTES;
  const lengthLimit = source.length - LAST_LITERALS;
  let anchor = 0;
  let at = 0;
  let end = 0;
  let misses = 1 << SKIP_TRIGGER;
  while (at <= matchLimit) {
    const word = wordAt(source, at);
    const slot = hashAt(source, at);
    const candidate = table[slot] ?? -1;
    table[slot] = at;
    if (candidate < 0 || at - candidate > MAX_DISTANCE || wordAt(source, candidate) !== word) {
      at += misses++ >> SKIP_TRIGGER;
      continue;
    }
    misses = 1 << SKIP_TRIGGER;
    let length = MIN_MATCH;
    while (at + length < lengthLimit && source[candidate + length] === source[at + length]) length += 1;
    end = writeSequence(target, end, { source, from: anchor, to: at, distance: at - candidate, matchLength: length });
    at += length;
    anchor = at;
  }
  return writeSequence(target, end, { source, from: anchor, to: source.length, distance: 0, matchLength: 0 });
}

/**
 * Like `compressLz4Block`, but uses LZ4's high compression: it searches up to `attempts` hash chain entries for the
 * longest match, and defers a match if the next byte starts a longer one.
 */
export function compressLz4BlockHigh(source: Uint8Array, target: Uint8Array, attempts: number): number {
  const finder = newMatchFinder(source, attempts);
  const matchLimit = source.length - LAST_MATCH_BYTES;
  let anchor = 0;
  let end = 0;
  let match = matchLimit < 0 ? NO_MATCH : findMatch(finder, 0);
  for (let at = 0; at <= matchLimit;) {
    const next = at < matchLimit ? findMatch(finder, at + 1) : NO_MATCH;
    if (match.length === 0 || next.length > match.length) {
      at += 1;
      match = next;
      continue;
    }
    end = writeSequence(target, end, {
      source,
      from: anchor,
      to: at,
      distance: match.distance,
      matchLength: match.length,
    });
    at += match.length;
    anchor = at;
    if (at <= matchLimit) match = findMatch(finder, at);
  }
  return writeSequence(target, end, { source, from: anchor, to: source.length, distance: 0, matchLength: 0 });
}

interface Match {
  readonly distance: number;
  readonly length: number;
}

const NO_MATCH: Match = { distance: 0, length: 0 };

interface MatchFinder {
  readonly source: Uint8Array;
  readonly attempts: number;
  /**
   * The hash chains: the last position of each four-byte hash, and each position's predecessor with the same hash, or
   * -1.
   */
  readonly heads: Int32Array;
  readonly previous: Int32Array;
  /** All positions below this one have been added to the chains. */
  entered: number;
}

function newMatchFinder(source: Uint8Array, attempts: number): MatchFinder {
  return {
    source,
    attempts,
    heads: new Int32Array(1 << HASH_BITS).fill(-1),
    previous: new Int32Array(source.length),
    entered: 0,
  };
}

/** Returns the longest match for the bytes at `at`, preferring the nearest on a tie. */
function findMatch(finder: MatchFinder, at: number): Match {
  const { source, heads, previous } = finder;
  for (; finder.entered < at; finder.entered++) {
    const slot = hashAt(source, finder.entered);
    previous[finder.entered] = heads[slot] ?? -1;
    heads[slot] = finder.entered;
  }
  const lengthLimit = source.length - LAST_LITERALS;
  let best = NO_MATCH;
  let candidate = heads[hashAt(source, at)] ?? -1;
  for (let left = finder.attempts; left > 0 && candidate >= 0 && at - candidate <= MAX_DISTANCE; left--) {
    // A candidate can only be longer if it also matches at the end of the best match.
    if (source[candidate + best.length] === source[at + best.length]) {
      let length = 0;
      while (at + length < lengthLimit && source[candidate + length] === source[at + length]) length += 1;
      if (length >= MIN_MATCH && length > best.length) best = { distance: at - candidate, length };
    }
    candidate = previous[candidate] ?? -1;
  }
  return best;
}

function hashAt(source: Uint8Array, at: number): number {
  return Math.imul(wordAt(source, at), 0x9e3779b1) >>> (32 - HASH_BITS);
}

function wordAt(bytes: Uint8Array, at: number): number {
  return (bytes[at] ?? 0) | ((bytes[at + 1] ?? 0) << 8) | ((bytes[at + 2] ?? 0) << 16) | ((bytes[at + 3] ?? 0) << 24);
}

interface Sequence {
  readonly source: Uint8Array;
  readonly from: number;
  readonly to: number;
  /** 0 for the last sequence, which contains only literals. */
  readonly distance: number;
  readonly matchLength: number;
}

function writeSequence(
  target: Uint8Array,
  start: number,
  { source, from, to, distance, matchLength }: Sequence,
): number {
  const literals = to - from;
  const extra = distance === 0 ? 0 : matchLength - MIN_MATCH;
  target[start] = (Math.min(literals, LENGTH_MASK) << 4) | Math.min(extra, LENGTH_MASK);
  let end = writeLength(target, start + 1, literals);
  target.set(source.subarray(from, to), end);
  end += literals;
  if (distance === 0) return end;
  target[end] = distance & 255;
  target[end + 1] = distance >> 8;
  return writeLength(target, end + 2, extra);
}

function writeLength(target: Uint8Array, start: number, length: number): number {
  if (length < LENGTH_MASK) return start;
  let end = start;
  let rest = length - LENGTH_MASK;
  for (; rest >= 255; rest -= 255) target[end++] = 255;
  target[end++] = rest;
  return end;
}

/**
 * Decompresses a block into `target` at `start`. Returns the end offset, or -1 if the block is invalid or does not fit.
 */
export function decompressLz4Block(block: Uint8Array, target: Uint8Array, start: number): number {
  let at = 0;
  let end = start;
  while (at < block.length) {
    const token = block[at++] ?? 0;
    const literals = readLength(block, at, token >> 4);
    if (literals === null) return -1;
    at = literals.next;
    if (at + literals.length > block.length || end + literals.length > target.length) return -1;
    target.set(block.subarray(at, at + literals.length), end);
    at += literals.length;
    end += literals.length;
    if (at === block.length) return end;
    if (at + 2 > block.length) return -1;
    const distance = (block[at] ?? 0) | ((block[at + 1] ?? 0) << 8);
    const match = readLength(block, at + 2, token & LENGTH_MASK);
    if (match === null || distance === 0 || distance > end) return -1;
    at = match.next;
    const length = match.length + MIN_MATCH;
    if (end + length > target.length) return -1;
    // Copy byte by byte, because a match may overlap its own output.
    for (let i = 0; i < length; i++) target[end + i] = target[end + i - distance] ?? 0;
    end += length;
  }
  return -1;
}

function readLength(
  block: Uint8Array,
  start: number,
  nibble: number,
): { readonly length: number; readonly next: number } | null {
  if (nibble < LENGTH_MASK) return { length: nibble, next: start };
  let length = nibble;
  let at = start;
  for (;;) {
    const byte = block[at++];
    if (byte === undefined) return null;
    length += byte;
    if (byte < 255) return { length, next: at };
  }
}
