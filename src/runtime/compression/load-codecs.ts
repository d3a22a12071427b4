import { unreachable } from '../../engine/kernel/assert.ts';
import type { Codecs } from '../../engine/protocol/compression.ts';
import { compressGzip, decompressGzip } from './gzip.ts';
import { compressLz4, decompressLz4 } from './lz4-frame.ts';
import { compressSnappy, decompressSnappy } from './snappy.ts';
import { compressZstd, decompressZstd, loadZstd } from './zstd.ts';

let loading: Promise<Codecs> | null = null;

/**
 * Loads the compression codecs once. The zstd codec is WebAssembly and loads asynchronously, so callers await this
 * before a run starts. The codecs themselves are synchronous.
 */
export function loadCodecs(): Promise<Codecs> {
  return (loading ??= loadZstd().then(() => CODECS));
}

/**
 * Returns the codecs for a run. Loading zstd dominates a Worker's start-up time, so it is skipped for runs that do not
 * use it.
 */
export function codecsFor({ usesZstd }: { readonly usesZstd: boolean }): Promise<Codecs> {
  return usesZstd ? loadCodecs() : Promise.resolve(CODECS);
}

const CODECS: Codecs = {
  compress: (codec, records, level) => {
    switch (codec) {
      case 'gzip':
        return compressGzip(records, level);
      case 'snappy':
        return compressSnappy(records);
      case 'lz4':
        return compressLz4(records, level);
      case 'zstd':
        return compressZstd(records, level);
      default:
        return unreachable(codec);
    }
  },
  decompress: (codec, bytes, maxBytes) => {
    switch (codec) {
      case 'gzip':
        return decompressGzip(bytes, maxBytes);
      case 'snappy':
        return decompressSnappy(bytes, maxBytes);
      case 'lz4':
        return decompressLz4(bytes, maxBytes);
      case 'zstd':
        return decompressZstd(bytes, maxBytes);
      default:
        return unreachable(codec);
    }
  },
};
