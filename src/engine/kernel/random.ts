import { avalanche, hashString } from './hash.ts';
import type { Uuid } from './units.ts';

/** Identifies a random stream by the run's seed, its owner (a machine or a directed link) and its purpose. */
export interface Stream {
  readonly seed: number;
  readonly owner: string;
  readonly purpose: string;
}

/** The key of a stream, computed once and then used with `drawAt`. */
export function streamKey(stream: Stream): number {
  const seeded = avalanche((stream.seed | 0) ^ 0x2545f491);
  return avalanche(
    seeded ^ Math.imul(hashString(stream.owner), 0x9e3779b1) ^ Math.imul(hashString(stream.purpose), 0x7feb352d),
  );
}

/** Returns draw n of a stream as a uint32. It is a hash of the key and n, so no draw affects another. */
export function drawAt(key: number, n: number): number {
  return avalanche(avalanche(key ^ Math.imul(n + 1, 0x9e3779b1)) + Math.imul(n, 0x85ebca6b)) >>> 0;
}

/** Scales a uint32 to an integer in [0, bound). `bound` must be at most 2^21. */
export function scaleDraw(draw: number, bound: number): number {
  return Math.floor((draw / 4294967296) * bound);
}

/** Returns a random version 4 UUID in hex, like java.util.UUID. */
export function randomUuid(draw: () => number): Uuid {
  let hex = '';
  for (let i = 0; i < 4; i++) hex += draw().toString(16).padStart(8, '0');
  const variant = '89ab'.charAt(parseInt(hex.charAt(16), 16) & 3);
  return `${hex.slice(0, 12)}4${hex.slice(13, 16)}${variant}${hex.slice(17)}`;
}
