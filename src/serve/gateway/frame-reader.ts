const PREFIX_BYTES = 4;
/** The first two bytes of a TLS handshake. */
const TLS_RECORD = 0x1603;

export type NextFrame =
  | { readonly kind: 'frame'; readonly bytes: Uint8Array }
  | { readonly kind: 'incomplete' }
  | { readonly kind: 'invalid'; readonly reason: string };

const INCOMPLETE: NextFrame = { kind: 'incomplete' };

/**
 * Splits a byte stream into length-prefixed frames (NetworkReceive). A frame within one chunk is not copied, and no
 * memory is reserved for bytes that have not arrived.
 */
export class FrameReader {
  bufferedBytes = 0;
  private chunks: Uint8Array[] = [];
  private readonly maxFrameBytes: number;

  constructor(maxFrameBytes: number) {
    this.maxFrameBytes = maxFrameBytes;
  }

  push(chunk: Uint8Array): void {
    this.chunks.push(chunk);
    this.bufferedBytes += chunk.length;
  }

  /** Removes and returns the next frame, including its prefix. */
  next(maxFrameBytes: number = this.maxFrameBytes): NextFrame {
    if (this.bufferedBytes < PREFIX_BYTES) return INCOMPLETE;
    const length = this.peekLength();
    if (length <= 0) return { kind: 'invalid', reason: `malformed request: its length is ${length}` };
    if (length >>> 16 === TLS_RECORD)
      return {
        kind: 'invalid',
        reason: 'the client uses TLS, but the cluster has no certificate; set one with --tls-cert or tls',
      };
    if (length + PREFIX_BYTES > maxFrameBytes)
      return {
        kind: 'invalid',
        reason: `a request of ${length} bytes exceeds the limit of ${maxFrameBytes}`,
      };
    return this.bufferedBytes < PREFIX_BYTES + length
      ? INCOMPLETE
      : { kind: 'frame', bytes: this.take(PREFIX_BYTES + length) };
  }

  private peekLength(): number {
    let length = 0;
    let count = 0;
    for (const chunk of this.chunks) {
      for (let i = 0; i < chunk.length && count < PREFIX_BYTES; i++, count++)
        length = (length << 8) | (chunk[i] as number);
      if (count === PREFIX_BYTES) break;
    }
    return length;
  }

  private take(sizeBytes: number): Uint8Array {
    const first = this.chunks[0] as Uint8Array;
    const source = first.length >= sizeBytes ? first : Buffer.concat(this.chunks, sizeBytes);
    let rest = sizeBytes;
    let usedCount = 0;
    for (const chunk of this.chunks) {
      if (chunk.length > rest) break;
      rest -= chunk.length;
      usedCount += 1;
    }
    this.chunks = this.chunks.slice(usedCount);
    if (rest > 0) this.chunks[0] = (this.chunks[0] as Uint8Array).subarray(rest);
    this.bufferedBytes -= sizeBytes;
    // The engine relies on `slice` making a copy, which a Buffer's does not.
    return new Uint8Array(source.buffer, source.byteOffset, sizeBytes);
  }
}
