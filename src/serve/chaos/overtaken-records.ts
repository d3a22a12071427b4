import { required } from '../../engine/kernel/assert.ts';
import { groupBy, listIn } from './lists.ts';
import { isStored, storedOffset, type SentBatch } from './sent-batch.ts';
import { firstAttempt, type SentRecord } from './sent-records.ts';

/**
 * Returns the records whose retry was stored behind a newer record of the same producer. Producers can share a client
 * id, so only the connections that carried the retried record count. `records` must include every retried record.
 */
export function findOvertakenRecords(batches: readonly SentBatch[], records: readonly SentRecord[]): SentRecord[] {
  const retried = records.filter((record) => record.length > 1);
  /** For each batch, the indexes of the batches in which its retried records were first sent. */
  const origins = new Map<SentBatch, number[]>();
  for (const record of retried)
    for (const { batch } of record) listIn(origins, batch).push(firstAttempt(record).batch.index);

  /** Returns whether a batch that arrived after `first` has a record that was first sent after `first`, too. */
  function hasNewerRecord(batch: SentBatch, first: SentBatch): boolean {
    const indexes = origins.get(batch);
    if (indexes === undefined || indexes.length < batch.contents.length) return true;
    return indexes.some((index) => index > first.index);
  }

  function isOvertaken(record: SentRecord): boolean {
    const first = firstAttempt(record).batch;
    const stored = record.find(({ batch }) => isStored(batch))?.batch;
    if (stored === undefined) return false;
    const offset = required(storedOffset(stored), 'a stored batch to have an offset');
    const connections = new Set(record.map(({ batch }) => batch.connection));
    return batches.slice(first.index + 1, stored.index).some((other) => {
      if (other.partition !== stored.partition || !connections.has(other.connection)) return false;
      const otherOffset = storedOffset(other);
      return otherOffset !== null && otherOffset < offset && hasNewerRecord(other, first);
    });
  }

  // Records that were sent in the same batches share their result, so it is computed once for them.
  return groupBy(retried, (record) => record.map(({ batch }) => batch.index).join())
    .filter(([record]) => isOvertaken(required(record, 'a group with a record')))
    .flat();
}
