import { loadCodecs } from './load-codecs.ts';

/**
 * The codecs, loaded by top-level await for single-threaded hosts. Workers must await `loadCodecs` instead, because
 * they would miss messages that arrive during module loading.
 */
export const codecs = await loadCodecs();
