import { cleanedBelow } from './cleaned-below.ts';
import { isRewritten, wasLostInRecovery } from './lost-tails.ts';
import { batchAt, firstWithin, isSameBatch, shadowLog, type ShadowBatch } from './shadow-logs.ts';
import { partitionKey, type CheckerState, type Invariant } from './invariant.ts';
import { exempt } from './exemptions.ts';

/**
 * Checks that later leaders and all followers agree below their high watermarks with what a current leader committed.
 * Offsets that a leader wrote twice in one epoch after a power cut are exempt.
 */
export function committedPrefix(): Invariant {
  return {
    id: 'committed-prefix',
    events: ['HighWatermarkAdvanced'],
    onTrace(record, checkerState) {
      const { event } = record;
      if (event.type !== 'HighWatermarkAdvanced') return;
      const key = partitionKey(event);
      const log = shadowLog(checkerState.logs, event.brokerId, event.topic, event.partition);
      const committed = checkerState.committed.get(key) ?? [];
      const from = cleanedBelow(checkerState, key);
      const mayDiffer = (batch: ShadowBatch): boolean =>
        exempt(checkerState, {
          'cleaned-offsets': batch.baseOffset < from,
          'legacy-truncation': checkerState.diverged.has(key),
          'rewritten-epoch': isRewritten(checkerState.lostTails, key, batch),
        });
      const difference = firstDifference(log, committed, { from: event.previous, to: event.highWatermark, mayDiffer });
      // A replica in an old epoch still follows the history that an unclean election or a power cut has discarded, or
      // writes over what it has lost itself.
      const isDiscarded =
        isStale(checkerState, key, event.leaderEpoch) &&
        difference !== null &&
        exempt(checkerState, {
          'unclean-election': checkerState.unclean.has(key),
          'lost-commits': checkerState.lostCommitted.has(key),
          'lost-on-disk': [log, committed].some((one) =>
            wasLostInRecovery(checkerState.lostTails, key, batchAt(one, difference)),
          ),
        });
      if (difference !== null && !isDiscarded) {
        checkerState.violations.push({
          invariant: 'committed-prefix',
          at: record.id,
          detail: `${key} on broker ${event.brokerId} differs from what was committed at offset ${difference}`,
        });
      }
      if (event.role !== 'leader') return;
      if (isStale(checkerState, key, event.leaderEpoch))
        recordLateCommit(checkerState, key, { log, from: event.previous, to: event.highWatermark });
      else extend(checkerState, key, log, event.highWatermark);
    },
  };
}

/** Returns whether a leader epoch is older than the controller's latest. */
function isStale(checkerState: CheckerState, key: string, leaderEpoch: number): boolean {
  return leaderEpoch < (checkerState.isr.get(key)?.leaderEpoch ?? 0);
}

function firstDifference(
  log: readonly ShadowBatch[],
  committed: readonly ShadowBatch[],
  range: { from: number; to: number; mayDiffer: (batch: ShadowBatch) => boolean },
): number | null {
  let offset = range.from;
  while (offset < range.to) {
    const known = batchAt(committed, offset);
    const held = batchAt(log, offset);
    const differs = known !== null && held !== null && !isSameBatch(known, held);
    if (differs && !range.mayDiffer(known) && !range.mayDiffer(held)) return offset;
    const next = held?.endOffset ?? known?.endOffset ?? range.to;
    if (next <= offset) return offset;
    offset = next;
  }
  return null;
}

/** Records the batches that are now below the high watermark. */
function extend(checkerState: CheckerState, key: string, log: readonly ShadowBatch[], highWatermark: number): void {
  const committed = checkerState.committed.get(key) ?? [];
  let end = committed.at(-1)?.endOffset ?? 0;
  while (end < highWatermark) {
    const batch = log[firstWithin(log, end)];
    if (batch === undefined || batch.baseOffset >= highWatermark) break;
    // A leader lacks the offsets that were compacted or deleted before it copied them.
    if (batch.baseOffset > Math.max(end, cleanedBelow(checkerState, key))) break;
    committed.push(batch);
    end = batch.endOffset;
  }
  checkerState.committed.set(key, committed);
}

function recordLateCommit(
  checkerState: CheckerState,
  key: string,
  range: { readonly log: readonly ShadowBatch[]; readonly from: number; readonly to: number },
): void {
  const late = checkerState.committedLate.get(key) ?? [];
  checkerState.committedLate.set(key, [
    ...range.log.slice(firstWithin(range.log, range.from), firstWithin(range.log, range.to)),
    ...late,
  ]);
}
