import type { InstantUs } from '../../engine/kernel/units.ts';
import type { LostAcknowledgmentView } from '../machines-view.ts';
import { batchBefore, storedAppendsOf, type Append, type Batch } from './batch.ts';
import type { RecordHistory } from './record-history.ts';

/** The producer retries the batches of a closed connection within this time. */
const RETRIES_US = 10_000_000;

/** A retry that the latest leader has in addition to an earlier attempt. */
export interface Duplicate {
  readonly batch: Batch;
  readonly first: Append;
  readonly copy: Append;
}

export function duplicatesBefore(history: RecordHistory, untilUs: InstantUs): readonly Duplicate[] {
  return history.retriedBatches
    .filter(({ appends }) => appends.length > 1)
    .flatMap((batch) => {
      const [first, ...copies] = storedAppendsOf(batchBefore(batch, untilUs));
      return first === undefined ? [] : copies.map((copy) => ({ batch, first, copy }));
    });
}

/** Returns the latest acknowledgment that an injected fault has dropped, and what has become of its retry. */
export function lostAcknowledgmentBefore(history: RecordHistory, untilUs: InstantUs): LostAcknowledgmentView | null {
  const latest = history.retriedBatches
    .flatMap((batch) =>
      batch.attempts.flatMap(({ lostAcknowledgment: lost }) => (lost === null ? [] : { batch, ...lost })),
    )
    .filter(({ atUs }) => atUs < untilUs)
    .sort((a, b) => a.atUs - b.atUs)
    .at(-1);
  if (latest === undefined) return null;
  const { atUs, baseOffset: offset } = latest;
  const { client, key, recordCount, result } = batchBefore(latest.batch, untilUs);
  const retry = result?.type === 'acknowledged' ? { offset: result.baseOffset, atUs: result.atUs } : null;
  const lastUs = (retry?.atUs ?? atUs) + RETRIES_US;
  const duplicateCount = duplicatesBefore(history, untilUs)
    .filter(({ batch, copy }) => batch.client === client && atUs < copy.atUs && copy.atUs <= lastUs)
    .reduce((count, { batch }) => count + batch.recordCount, 0);
  return { client, key, offset, recordCount, atUs, duplicateCount, retry };
}
