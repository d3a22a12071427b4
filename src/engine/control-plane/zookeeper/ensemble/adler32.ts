const MODULUS = 65521;
/** The most bytes that can be summed before either sum could exceed 2^32. */
const BYTES_BETWEEN_REDUCTIONS = 5552;

/**
 * Returns the Adler-32 of bytes [from, to) as a uint32, like java.util.zip.Adler32. ZooKeeper uses it for logs and
 * snapshots.
 */
export function adler32(bytes: Uint8Array, from = 0, to = bytes.length): number {
  let a = 1;
  let b = 0;
  for (let at = from; at < to;) {
    const end = Math.min(to, at + BYTES_BETWEEN_REDUCTIONS);
    for (; at < end; at++) {
      a += bytes[at] ?? 0;
      b += a;
    }
    a %= MODULUS;
    b %= MODULUS;
  }
  return ((b << 16) | a) >>> 0;
}
