import { listIn, storedOffset, type SentBatch } from './sent-batches.ts';

/**
 * What went wrong with a record. An `interrupted` record was not stored when the command was killed or the observation
 * ended. An `ambiguous` one failed, and a later record with equal contents may or may not be its retry.
 */
export type AnomalyKind = 'lost' | 'neverStored' | 'duplicated' | 'reordered' | 'interrupted' | 'ambiguous' | 'invalid';

/** The broker rejects such a record whatever the faults and retries, and the application gets the error. */
const INVALID_RECORD_ERROR = /^(MESSAGE_TOO_LARGE|RECORD_LIST_TOO_LARGE|INVALID_RECORD|INVALID_TIMESTAMP)$/;

/** An anomaly of some records, with the attempt whose failure led to it. */
export interface Anomaly {
  readonly kind: AnomalyKind;
  readonly batch: SentBatch;
  readonly count: number;
}

/** One record, as the batches in which it was sent. */
interface SentRecord {
  readonly attempts: SentBatch[];
  readonly first: SentBatch;
  last: SentBatch;
}

/**
 * Compares what producers sent with what the logs kept. Losses with acks=all are left to the invariants.
 * `finalRestartCount` names the run of the command that was observed to its own end, and is null if there is none.
 */
export function findAnomalies(batches: readonly SentBatch[], finalRestartCount: number | null): Anomaly[] {
  const found = new Map<string, Anomaly>();
  const add = (kind: AnomalyKind, batch: SentBatch, count = 1): void => {
    const key = `${kind} ${batch.index}`;
    found.set(key, { kind, batch, count: count + (found.get(key)?.count ?? 0) });
  };
  for (const batch of batches)
    if (batch.acks === 0 && !isStored(batch)) add('neverStored', batch, batch.contents.length);

  for (const batch of lostWithAcksOne(batches)) add('lost', batch);

  const lastAcknowledged = new Map(batches.filter(isAcknowledged).map((batch) => [writerOf(batch), batch]));
  const wasGivenUp = (batch: SentBatch): boolean =>
    batch.restartCount === finalRestartCount || (lastAcknowledged.get(writerOf(batch))?.sentUs ?? 0) > batch.endedUs;
  const groups = recordsByContent(batches.filter(({ acks }) => acks !== 0)).map(joinResends);
  const isOvertaken = overtakingCheck(batches, groups.flat());
  for (const records of groups) {
    const lastStored = records.findLast(({ attempts }) => attempts.some(isStored))?.first;
    for (const [i, record] of records.entries()) {
      const { attempts, first, last } = record;
      const [stored, again] = attempts.filter(isStored);
      if (stored !== undefined && again !== undefined) add('duplicated', stored);
      if (stored !== undefined && stored !== first && isOvertaken(record, stored)) add('reordered', first);
      if (attempts.some(isAcknowledged)) continue;
      const mayBeResent = lastStored !== undefined && lastStored.sentUs >= last.endedUs && lastStored !== first;
      if (stored === undefined && INVALID_RECORD_ERROR.test(last.error ?? '')) add('invalid', last);
      else if (mayBeResent && records[i + 1]?.first.restartCount === last.restartCount && wasGivenUp(last))
        add('ambiguous', last);
      else if (stored === undefined && !mayBeResent && !isLateOriginal(last, lastStored))
        add(wasGivenUp(last) ? 'neverStored' : 'interrupted', last);
    }
  }
  return [...found.values()].sort((a, b) => a.batch.index - b.batch.index);
}

/**
 * Returns the batch of each acks=1 record that a later leader lacks. A client that has left a silent broker never reads
 * its acknowledgements, so a record that it has also sent on another connection is not lost.
 */
function lostWithAcksOne(batches: readonly SentBatch[]): SentBatch[] {
  const lost = batches.filter(isLost);
  const contents = new Set(lost.flatMap((batch) => batch.contents));
  const copies = new Map<string, SentBatch[]>();
  const keysOf = (batch: SentBatch, i: number): [string, string] => {
    const key = `${batch.restartCount} ${batch.contents[i]}`;
    return [key, `${key} ${batch.timestamps[i]}`];
  };
  for (const batch of batches.filter(isStored))
    for (const [i, content] of batch.contents.entries())
      if (contents.has(content)) for (const key of keysOf(batch, i)) listIn(copies, key).push(batch);
  return lost.flatMap((batch) =>
    batch.contents.flatMap((_, i) => {
      const [equal = [], identical = []] = keysOf(batch, i).map((key) => copies.get(key));
      // Several copies mean that the application repeats this record, so none of them proves a retry.
      const [copy, another] = identical.length > 0 ? identical : equal;
      const isRetry =
        copy !== undefined &&
        another === undefined &&
        copy.connection !== batch.connection &&
        (identical.length > 0 || copy.index > batch.index);
      return isRetry ? [] : [batch];
    }),
  );
}

function isStored(batch: SentBatch): boolean {
  return storedOffset(batch) !== null;
}

function isLost(batch: SentBatch): boolean {
  return batch.acks === 1 && isAcknowledged(batch) && batch.append !== null && !isStored(batch);
}

function hasFailed(batch: SentBatch): boolean {
  return !isAcknowledged(batch) || isLost(batch);
}

function isAcknowledged({ error }: SentBatch): boolean {
  return error === 'NONE';
}

/** A request to a silent broker can wait in its socket, and be read only after its retry on another connection. */
function isLateOriginal({ error, connection }: SentBatch, retry: SentBatch | undefined): boolean {
  return (
    retry !== undefined && retry.connection !== connection && (error === null || error === 'NOT_LEADER_OR_FOLLOWER')
  );
}

function writerOf({ restartCount, partition, producer, clientId }: SentBatch): string {
  return `${restartCount} ${partition} ${producer} ${clientId}`;
}

/** Returns whether a client may have considered a batch failed by the time at which it sent another. */
function mayRetry(failed: SentBatch, next: SentBatch): boolean {
  return (
    failed !== next &&
    hasFailed(failed) &&
    failed.restartCount === next.restartCount &&
    (failed.connection !== next.connection || (failed.endedUs <= next.sentUs && !isLost(failed)))
  );
}

/**
 * Returns the records whose contents were in a failed batch, grouped by those contents. A client library's retry is
 * recognized by its sequence number or, without idempotence, by its timestamp.
 */
function recordsByContent(batches: readonly SentBatch[]): SentRecord[][] {
  const failed = batches.filter(hasFailed);
  const groups = new Map<number, SentRecord[]>(failed.flatMap(({ contents }) => contents.map((one) => [one, []])));
  const retriable = new Map<string, SentRecord[]>();
  for (const batch of batches)
    for (const [i, content] of batch.contents.entries()) {
      const group = groups.get(content);
      if (group === undefined) continue;
      const key = `${content} ${batch.producer === null ? batch.timestamps[i] : batch.baseSequence + i} ${writerOf(batch)}`;
      const queue = retriable.get(key) ?? [];
      const isRetry = queue[0] !== undefined && (batch.producer !== null || mayRetry(queue[0].last, batch));
      const record = (isRetry ? queue.shift() : undefined) ?? { attempts: [], first: batch, last: batch };
      if (!isRetry) group.push(record);
      record.attempts.push(batch);
      record.last = batch;
      if (hasFailed(batch) || batch.producer !== null) listIn(retriable, key).push(record);
    }
  return [...groups.values()];
}

/** Joins records with equal contents if each was sent only after the one before had failed, as an application's retry is. */
function joinResends(records: readonly SentRecord[]): SentRecord[] {
  const byRun = new Map<number, SentRecord[]>();
  for (const record of records) listIn(byRun, record.first.restartCount).push(record);
  return [...byRun.values()].flatMap((ofRun) => {
    const [joined, ...later] = ofRun;
    if (joined === undefined || !later.every(({ first }, i) => mayRetry(ofRun[i]?.last ?? first, first))) return ofRun;
    return {
      attempts: ofRun.flatMap(({ attempts }) => attempts),
      first: joined.first,
      last: (later.at(-1) ?? joined).last,
    };
  });
}

/**
 * Returns a check of whether a newer record of the same producer is stored before a retried one. Producers can share a
 * client id, so only the connections that carried the retried record count.
 */
function overtakingCheck(
  batches: readonly SentBatch[],
  records: readonly SentRecord[],
): (record: SentRecord, stored: SentBatch) => boolean {
  const firstAttempts = new Map<SentBatch, number[]>();
  for (const { attempts, first } of records)
    for (const batch of attempts) listIn(firstAttempts, batch).push(first.index);
  const hasNewerRecord = (batch: SentBatch, than: SentBatch): boolean => {
    const indexes = firstAttempts.get(batch) ?? [];
    return indexes.length < batch.contents.length || indexes.some((index) => index > than.index);
  };
  const results = new Map<string, boolean>();
  return ({ attempts, first }, stored) => {
    const key = `${first.index} ${stored.index}`;
    const overtakes = (other: SentBatch): boolean =>
      other.partition === stored.partition &&
      attempts.some(({ connection }) => connection === other.connection) &&
      (storedOffset(other) ?? Infinity) < (storedOffset(stored) ?? 0) &&
      hasNewerRecord(other, first);
    const result = results.get(key) ?? batches.slice(first.index + 1, stored.index).some(overtakes);
    results.set(key, result);
    return result;
  };
}
