import { assert } from '../../kernel/assert.ts';

/**
 * The distributions here use only basic arithmetic, which is bit-exact on all JavaScript engines, unlike their built-in
 * logarithms.
 */

const UINT32_RANGE = 4294967296;

/** Returns the natural logarithm of a positive number to about 15 digits. */
export function naturalLog(x: number): number {
  assert(x > 0, 'a positive number');
  let halvings = 0;
  let mantissa = x;
  while (mantissa > 1.5) {
    mantissa /= 2;
    halvings += 1;
  }
  while (mantissa < 0.75) {
    mantissa *= 2;
    halvings -= 1;
  }
  return logNearOne(mantissa) + halvings * LN_2;
}

/** Computes 2 artanh((x - 1) / (x + 1)), which converges quickly near 1. */
function logNearOne(x: number): number {
  const ratio = (x - 1) / (x + 1);
  let power = ratio;
  let sum = 0;
  for (let n = 1; n < 40; n += 2) {
    sum += power / n;
    power *= ratio * ratio;
  }
  return 2 * sum;
}

const LN_2 = logNearOne(2);

/** Returns e to the power of x. */
function exponential(x: number): number {
  let scaled = x;
  let squarings = 0;
  while (scaled > 0.5 || scaled < -0.5) {
    scaled /= 2;
    squarings += 1;
  }
  let term = 1;
  let sum = 1;
  for (let n = 1; n < 20; n++) {
    term *= scaled / n;
    sum += term;
  }
  for (let i = 0; i < squarings; i++) sum *= sum;
  return sum;
}

/** Converts a random draw to an exponentially distributed wait with mean 1, as in a Poisson process. */
export function exponentialWait(draw: number): number {
  return -naturalLog((draw + 0.5) / UINT32_RANGE);
}

/** Memoizes the cumulative sums of the weights 1, 1/2^s, 1/3^s, ... for each key count and skew. */
const zipfSums = new Map<string, Float64Array>();

function sumsOf(count: number, skew: number): Float64Array {
  const name = `${count} ${skew}`;
  let sums = zipfSums.get(name);
  if (sums === undefined) {
    sums = new Float64Array(count);
    let sum = 0;
    for (let i = 0; i < count; i++) {
      sum += exponential(-skew * naturalLog(i + 1));
      sums[i] = sum;
    }
    zipfSums.set(name, sums);
  }
  return sums;
}

/**
 * Converts a random draw to an index below `count`, where index n has weight 1/(n+1)^skew (Zipf). A skew of 0 is
 * uniform.
 */
export function zipf(draw: number, { count, skew }: { readonly count: number; readonly skew: number }): number {
  const sums = sumsOf(count, skew);
  const wanted = (draw / UINT32_RANGE) * (sums[count - 1] ?? 0);
  let low = 0;
  let high = count - 1;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((sums[middle] ?? 0) > wanted) high = middle;
    else low = middle + 1;
  }
  return low;
}
