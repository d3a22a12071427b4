declare module 'snappyjs' {
  /** Compresses to one raw snappy block. */
  export function compress(bytes: Uint8Array): Uint8Array;
}
