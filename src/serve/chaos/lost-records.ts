import { listIn } from './lists.ts';
import { isAcknowledgedThenTruncated, isStored } from './sent-batch.ts';
import { timestampOf, type Attempt, type SentRecord } from './sent-records.ts';

/**
 * Returns the records, among some with equal contents, that were acknowledged with acks=1 and that a later leader lacks.
 *
 * A client that has left a silent broker never reads that broker's acknowledgement, and sends the record again on
 * another connection. Such a record is not lost. The retry is the only stored copy with the same timestamp or, if there
 * is none with that timestamp, the only stored copy at all, provided that it was sent later. Several copies mean that
 * the application repeats these contents, so that none of them proves a retry.
 */
export function findLostRecords(equalRecords: readonly SentRecord[]): SentRecord[] {
  const truncated = equalRecords.filter((record) => record.some(({ batch }) => isAcknowledgedThenTruncated(batch)));
  if (truncated.length === 0) return [];
  const copiesByRun = new Map<number, Attempt[]>();
  const copiesByTimestamp = new Map<string, Attempt[]>();
  for (const copy of equalRecords.flat().filter(({ batch }) => isStored(batch))) {
    listIn(copiesByRun, copy.batch.restartCount).push(copy);
    listIn(copiesByTimestamp, runAndTimestampOf(copy)).push(copy);
  }

  function wasRetried(attempt: Attempt): boolean {
    const { restartCount, connection, index } = attempt.batch;
    const withSameTimestamp = copiesByTimestamp.get(runAndTimestampOf(attempt));
    const copies = withSameTimestamp ?? copiesByRun.get(restartCount);
    const copy = copies?.length === 1 ? copies[0] : undefined;
    if (copy === undefined || copy.batch.connection === connection) return false;
    return withSameTimestamp !== undefined || copy.batch.index > index;
  }

  return truncated.filter((record) =>
    record.some((attempt) => isAcknowledgedThenTruncated(attempt.batch) && !wasRetried(attempt)),
  );
}

function runAndTimestampOf(attempt: Attempt): string {
  return `${attempt.batch.restartCount} ${timestampOf(attempt)}`;
}
