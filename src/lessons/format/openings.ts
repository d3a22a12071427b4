import type { Wait } from '../../scenario/format/cue.ts';

/** The producer has sent what it buffered while the cluster started, and writes at its normal rate. */
export const WRITING: Wait = { event: 'RecordsAcknowledged', afterMs: 8000 };

/** The consumer has read what was written before it joined, and keeps up. */
export const READING: Wait = { event: 'RecordsConsumed', afterMs: 8000 };
