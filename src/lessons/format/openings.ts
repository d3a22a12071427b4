import type { Wait } from '../../scenario/format/cue.ts';

/** Released lesson links open at this time. A lesson opens later only if its cluster is not ready by then. */
const USUAL_OPENING_MS = 30_000;

/** The producer has sent what it buffered while the cluster started, and writes at its normal rate. */
export const WRITING: Wait = { event: 'RecordsAcknowledged', afterMs: 4000, notBeforeMs: USUAL_OPENING_MS };

/** The consumer has read what was written before it joined, and keeps up. */
export const READING: Wait = { event: 'RecordsConsumed', afterMs: 4000, notBeforeMs: USUAL_OPENING_MS };
