import { flagConfig, numberConfig } from '../../configs/effective-configs.ts';
import type { ConfigTexts } from '../log-config.ts';

/** The `log.cleaner.*` configs (CleanerConfig). `loadFactor` is the fraction of the offset map that may be filled. */
export interface CleanerConfig {
  readonly enable: boolean;
  readonly backoffMs: number;
  readonly dedupeBufferBytes: number;
  readonly loadFactor: number;
  readonly ioBufferBytes: number;
}

export const CLEANER_DEFAULTS = resolveCleanerConfig({});

/** Resolves the cleaner's config. There is one cleaner thread, so it gets all of the buffer memory. */
export function resolveCleanerConfig(texts: ConfigTexts): CleanerConfig {
  const number = (name: string): number => numberConfig('broker', name, texts);
  return {
    enable: flagConfig('broker', 'log.cleaner.enable', texts),
    backoffMs: number('log.cleaner.backoff.ms'),
    dedupeBufferBytes: number('log.cleaner.dedupe.buffer.size'),
    loadFactor: number('log.cleaner.io.buffer.load.factor'),
    // The memory is split between a read buffer and a write buffer.
    ioBufferBytes: number('log.cleaner.io.buffer.size') / 2,
  };
}
