import { loadCodecs } from '../../runtime/compression/load-codecs.ts';
import type { Codecs } from '../../engine/protocol/compression.ts';

/** Loads the codecs for the file viewer when a compressed batch may first be shown. */
export function fileCodecs(): Promise<Codecs> {
  return loadCodecs();
}

/** Placeholder codecs used during loading, which leave compressed batches undecoded. */
export const PLACEHOLDER_CODECS: Codecs = { compress: (_codec, records) => records, decompress: () => null };
