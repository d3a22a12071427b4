import { avalanche, hashString } from './hash.ts';
import type { Uuid } from './units.ts';

/** Which stream of chance: the run's seed, who draws (a machine or one directed link), and for what. */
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

/** Draw n of a stream, a uint32: a hash of key and n, so that no draw shifts another. */
export function drawAt(key: number, n: number): number {
  return avalanche(avalanche(key ^ Math.imul(n + 1, 0x9e3779b1)) + Math.imul(n, 0x85ebca6b)) >>> 0;
}

/** A uint32 scaled to an integer in [0, bound), bound at most 2^21. */
export function below(draw: number, bound: number): number {
  return Math.floor((draw / 4294967296) * bound);
}

/** 128 bits of chance in hexadecimal, with version 4 and variant set as java.util.UUID does. */
export function randomUuid(draw: () => number): Uuid {
  let hex = '';
  for (let i = 0; i < 4; i++) hex += draw().toString(16).padStart(8, '0');
  const variant = '89ab'.charAt(parseInt(hex.charAt(16), 16) & 3);
  return `${hex.slice(0, 12)}4${hex.slice(13, 16)}${variant}${hex.slice(17)}`;
}
