import { required } from '../../engine/kernel/assert.ts';
import { groupBy, listIn } from './lists.ts';
import { isAcknowledgedThenTruncated, isStored, mayLookFailed, writerOf, type SentBatch } from './sent-batch.ts';

/** A record at its position in one batch. */
export interface Attempt {
  readonly batch: SentBatch;
  readonly position: number;
}

/** One record, as the attempts to write it in the order of their arrival. There is at least one. */
export type SentRecord = readonly Attempt[];

export function firstAttempt(record: SentRecord): Attempt {
  return required(record[0], 'a record with an attempt');
}

export function lastAttempt(record: SentRecord): Attempt {
  return required(record.at(-1), 'a record with an attempt');
}

export function timestampOf({ batch, position }: Attempt): number {
  return required(batch.timestamps[position], 'a timestamp for each record');
}

/**
 * Returns the records whose contents were in a batch that did not succeed, in groups with equal contents and client ids.
 * All other records were sent once, and that attempt succeeded.
 */
export function groupSuspectRecords(batches: readonly SentBatch[]): SentRecord[][] {
  return groupBy(batches, ({ clientId }) => clientId).flatMap((ofClient) => {
    const failed = ofClient.filter((batch) => mayLookFailed(batch) || (batch.acks === 0 && !isStored(batch)));
    const suspects = new Map(failed.flatMap(({ contents }) => contents.map((content) => [content, [] as Attempt[]])));
    for (const batch of ofClient)
      for (const [position, content] of batch.contents.entries()) suspects.get(content)?.push({ batch, position });
    return [...suspects.values()].map((equal) => {
      const byRun = groupBy(joinClientRetries(equal), (record) => firstAttempt(record).batch.restartCount);
      return byRun.flatMap(joinApplicationRetries);
    });
  });
}

/**
 * Joins the attempts with equal contents that a client library made for the same record. Equal sequence numbers prove
 * that. Timestamps are not unique, so without idempotence a retry must also follow a failure.
 */
function joinClientRetries(attempts: readonly Attempt[]): SentRecord[] {
  const failedIdentities = new Set(attempts.filter(({ batch }) => mayLookFailed(batch)).map(identityOf));
  const records: Attempt[][] = [];
  /** The records that may still be retried, oldest first, by identity and writer. */
  const retriable = new Map<string, Attempt[][]>();
  for (const attempt of attempts) {
    if (!failedIdentities.has(identityOf(attempt))) {
      records.push([attempt]);
      continue;
    }
    const { batch } = attempt;
    const isIdempotent = batch.producer !== null;
    const queue = listIn(retriable, `${identityOf(attempt)} ${writerOf(batch)}`);
    const [oldest] = queue;
    const isRetry = oldest !== undefined && (isIdempotent || mayRetry(lastAttempt(oldest).batch, batch));
    const record = isRetry ? oldest : [];
    if (isRetry) queue.shift();
    else records.push(record);
    record.push(attempt);
    if (isIdempotent || mayLookFailed(batch)) queue.push(record);
  }
  return records;
}

/** Returns what a client library's retry of a record keeps: its sequence number or, without idempotence, its timestamp. */
function identityOf(attempt: Attempt): number {
  const { batch, position } = attempt;
  return batch.producer === null ? timestampOf(attempt) : batch.baseSequence + position;
}

/**
 * Joins the equal records of one run of the command if each was sent only after the one before had failed. That is an
 * application's own retry, which has a new sequence number and timestamp.
 */
function joinApplicationRetries(records: readonly SentRecord[]): readonly SentRecord[] {
  const isChain = records.every((record, i) => {
    const previous = records[i - 1];
    return previous === undefined || mayRetry(lastAttempt(previous).batch, firstAttempt(record).batch);
  });
  return isChain ? [records.flat()] : records;
}

/** Returns whether a client may have considered one batch failed by the time at which it sent the next. */
function mayRetry(earlier: SentBatch, next: SentBatch): boolean {
  // The unit that an application retries is then the transaction, and not the record.
  if (earlier.transaction !== null || next.transaction !== null) return false;
  if (earlier === next || !mayLookFailed(earlier)) return false;
  if (earlier.connection !== next.connection) return true;
  // A client that still uses the connection has read the response, whether that was an error or an acknowledgement.
  return earlier.endedUs <= next.sentUs && !isAcknowledgedThenTruncated(earlier);
}
