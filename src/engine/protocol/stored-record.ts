import { type MessageCodec, DecodeError } from './codec.ts';

const VERSION_BYTES = 2;

/** Encodes a coordinator record key or value with an int16 version prefix (MessageUtil.toVersionPrefixedBytes). */
export function encodeStored<T>(codec: MessageCodec<T>, value: T, version: number): Uint8Array {
  const body = codec.encode(value, version);
  const bytes = new Uint8Array(VERSION_BYTES + body.length);
  bytes[0] = version >> 8;
  bytes[1] = version & 0xff;
  bytes.set(body, VERSION_BYTES);
  return bytes;
}

export function storedVersion(bytes: Uint8Array): number {
  return (((bytes[0] ?? 0) << 24) >> 16) | (bytes[1] ?? 0);
}

/** Decodes a version-prefixed key or value. Throws a DecodeError if it is malformed. */
export function decodeStored<T>(codec: MessageCodec<T>, bytes: Uint8Array): T {
  return codec.decode(bytes.subarray(VERSION_BYTES), storedVersion(bytes));
}

/** Encodes a key of Kafka 4, whose prefix is the type of the record. All such keys have version 0. */
export function encodeTypedKey<T>(codec: MessageCodec<T>, key: T, type: number): Uint8Array {
  const bytes = encodeStored(codec, key, 0);
  bytes[1] = type;
  return bytes;
}

export function decodeTypedKey<T>(codec: MessageCodec<T>, bytes: Uint8Array): T {
  return codec.decode(bytes.subarray(VERSION_BYTES), 0);
}

/** Returns null for undecodable bytes, because members may send arbitrary metadata. */
export function decodeOrNull<T>(codec: MessageCodec<T>, bytes: Uint8Array): T | null {
  try {
    return decodeStored(codec, bytes);
  } catch (error) {
    if (error instanceof DecodeError) return null;
    throw error;
  }
}
