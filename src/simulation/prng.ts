import { drawAt, streamKey } from '../engine/kernel/random.ts';

/** A pseudo-random number generator for one seed and purpose. */
export interface Prng {
  below(bound: number): number;
}

export function createPrng(seed: number, purpose: string): Prng {
  const key = streamKey({ seed, owner: 'fault-generator', purpose });
  let n = 0;
  return { below: (bound) => drawAt(key, n++) % bound };
}

/** Returns a random item of a list that is not empty. Listing an item several times raises its odds. */
export function pick<T>(prng: Prng, items: readonly T[]): T {
  return items[prng.below(items.length)] as T;
}

/** Returns true with a probability of one in `n`. */
export function oneIn(prng: Prng, n: number): boolean {
  return prng.below(n) === 0;
}
