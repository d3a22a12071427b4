import { innerMap } from './inner-map.ts';
import { cleanedBelow } from './cleaned-below.ts';
import { partitionKey, type CheckerState, type Invariant } from './invariant.ts';
import { isRewritten } from './lost-tails.ts';
import { usesLegacyTruncation } from './legacy-truncation.ts';
import { isSameBatch, shadowLog, type ShadowBatch } from './shadow-logs.ts';
import { exempt } from './exemptions.ts';

/**
 * Checks that replicas with the same batch of the same leader epoch also agree on all earlier batches. By induction, it
 * is enough that each batch has the same predecessor on a follower as on the leader that wrote it.
 */
export function logMatching(): Invariant {
  /** The batch before each batch that a leader wrote, by partition, leader epoch and base offset. */
  const partitions = new Map<string, Map<number, Map<number, ShadowBatch>>>();
  return {
    id: 'log-matching',
    partitionTables: [partitions],
    events: ['RecordsAppended'],
    trim(checkerState) {
      for (const [key, epochs] of partitions) {
        const from = cleanedBelow(checkerState, key);
        for (const [leaderEpoch, predecessors] of epochs) {
          for (const [offset, { baseOffset }] of predecessors) {
            if (baseOffset >= from) break;
            predecessors.delete(offset);
          }
          if (predecessors.size === 0) epochs.delete(leaderEpoch);
        }
      }
    },
    onTrace(record, checkerState) {
      const { event } = record;
      if (event.type !== 'RecordsAppended') return;
      const key = partitionKey(event);
      const log = shadowLog(checkerState.logs, event.brokerId, event.topic, event.partition);
      const previous = log.at(-2);
      const predecessors = innerMap(innerMap(partitions, key), event.leaderEpoch);
      if (event.role === 'leader') {
        if (previous !== undefined) predecessors.set(event.baseOffset, previous);
        return;
      }
      const expected = predecessors.get(event.baseOffset);
      if (
        previous === undefined ||
        expected === undefined ||
        isSameBatch(previous, expected) ||
        mayDiffer(checkerState, key, [previous, expected])
      )
        return;
      if (exempt(checkerState, { 'legacy-truncation': usesLegacyTruncation(checkerState.features) }))
        return recordDivergence(checkerState, { at: record.id, key, fromOffset: previous.baseOffset });
      checkerState.violations.push({
        invariant: 'log-matching',
        at: record.id,
        detail: `${key}: before offset ${event.baseOffset} broker ${event.brokerId} holds another batch than the leader of epoch ${event.leaderEpoch} did`,
      });
    },
  };
}

/** Returns whether batches may differ because of compaction or an epoch that was written twice. */
function mayDiffer(checkerState: CheckerState, key: string, batches: readonly ShadowBatch[]): boolean {
  const from = cleanedBelow(checkerState, key);
  return batches.some((batch) =>
    exempt(checkerState, {
      'cleaned-offsets': batch.baseOffset < from,
      'rewritten-epoch': isRewritten(checkerState.lostTails, key, batch),
    }),
  );
}

/** Records a divergence caused by legacy truncation, once per partition. */
function recordDivergence(
  checkerState: CheckerState,
  found: { readonly at: CheckerState['losses'][number]['at']; readonly key: string; readonly fromOffset: number },
): void {
  const { at, key, fromOffset } = found;
  if (checkerState.diverged.has(key)) return;
  checkerState.diverged.add(key);
  checkerState.losses.push({ at, kind: 'truncation by an older rule', partition: key, fromOffset, recordCount: 0 });
}
