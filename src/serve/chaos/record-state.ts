import { findLostRecords } from './lost-records.ts';
import { findOvertakenRecords } from './overtaken-records.ts';
import { isAcknowledged, isStored, writerOf, type SentBatch } from './sent-batch.ts';
import { firstAttempt, lastAttempt, type SentRecord } from './sent-records.ts';

export interface DeliveryHistory {
  readonly batches: readonly SentBatch[];
  /** The result of `groupSuspectRecords` for the batches. */
  readonly groups: readonly (readonly SentRecord[])[];
  /** The `restartCount` of the command's run that was observed to its own end, or null if there is none. */
  readonly finalRestartCount: number | null;
}

/** What is known about one record. These are the columns of the decision table in `delivery-anomalies.ts`. */
export interface RecordState {
  /** How often the log holds the record. With `outOfOrder` it does so once, behind a newer record of its producer. */
  readonly storage: 'never' | 'once' | 'outOfOrder' | 'repeatedly';
  /** The best response to any attempt. It is `notRequested` with acks=0, and `failed` after an error or no response. */
  readonly response: 'acknowledged' | 'acknowledgedThenLost' | 'notRequested' | 'rejectedAsInvalid' | 'failed';
  /** Whether the log holds another record with equal contents, which could be a retry that was not recognized. */
  readonly equalRecord: 'none' | 'storedLater' | 'storedAfterRestart' | 'storedOnOtherConnection';
  /** A producer gave up if its command ended by itself, or if a later batch for the partition was acknowledged. */
  readonly producer: 'gaveUp' | 'mayStillRetry';
}

/** The broker rejects such a record whatever the faults and retries, and the application gets the error. */
const INVALID_RECORD_ERRORS: ReadonlySet<string | null> = new Set([
  'MESSAGE_TOO_LARGE',
  'RECORD_LIST_TOO_LARGE',
  'INVALID_RECORD',
  'INVALID_TIMESTAMP',
]);

/** Returns the state of each suspect record outside a transaction, unless it succeeded at its only attempt. */
export function recordStates(history: DeliveryHistory): { record: SentRecord; state: RecordState }[] {
  const { batches, finalRestartCount } = history;
  const groups = history.groups.map((equal) => equal.filter((record) => !isTransactional(record)));
  const lost = new Set(groups.flatMap(findLostRecords));
  const overtaken = new Set(findOvertakenRecords(batches, groups.flat()));
  const lastAcknowledged = new Map(batches.filter(isAcknowledged).map((batch) => [writerOf(batch), batch]));

  function producerStateOf(last: SentBatch): RecordState['producer'] {
    const acknowledged = lastAcknowledged.get(writerOf(last));
    const hasMovedOn = acknowledged !== undefined && acknowledged.sentUs > last.endedUs;
    return hasMovedOn || last.restartCount === finalRestartCount ? 'gaveUp' : 'mayStillRetry';
  }

  return groups.flatMap((equal) => {
    const lastStored = equal.findLast((record) => storedCountOf(record) > 0);
    return equal.flatMap((record, i) => {
      // An application that repeats one value can have millions of these.
      if (hasSucceededAtOnce(record)) return [];
      const state: RecordState = {
        storage: storageOf(record, overtaken),
        response: responseOf(record, lost),
        equalRecord: equalRecordOf(record, { next: equal[i + 1], lastStored }),
        producer: producerStateOf(lastAttempt(record).batch),
      };
      return [{ record, state }];
    });
  });
}

function hasSucceededAtOnce(record: SentRecord): boolean {
  return record.length === 1 && record.every(({ batch }) => isAcknowledged(batch) && isStored(batch));
}

function isTransactional(record: SentRecord): boolean {
  return firstAttempt(record).batch.transaction !== null;
}

function storedCountOf(record: SentRecord): number {
  return record.filter(({ batch }) => isStored(batch)).length;
}

function storageOf(record: SentRecord, overtaken: ReadonlySet<SentRecord>): RecordState['storage'] {
  const count = storedCountOf(record);
  if (count === 0) return 'never';
  if (count > 1) return 'repeatedly';
  return overtaken.has(record) ? 'outOfOrder' : 'once';
}

function responseOf(record: SentRecord, lost: ReadonlySet<SentRecord>): RecordState['response'] {
  if (lost.has(record)) return 'acknowledgedThenLost';
  if (record.some(({ batch }) => isAcknowledged(batch))) return 'acknowledged';
  const { acks, error } = lastAttempt(record).batch;
  if (acks === 0) return 'notRequested';
  return INVALID_RECORD_ERRORS.has(error) ? 'rejectedAsInvalid' : 'failed';
}

/** Among the records with equal contents, `next` follows this one, and `lastStored` is the last one in the log. */
function equalRecordOf(
  record: SentRecord,
  { next, lastStored }: { readonly next: SentRecord | undefined; readonly lastStored: SentRecord | undefined },
): RecordState['equalRecord'] {
  if (lastStored === undefined) return 'none';
  const stored = firstAttempt(lastStored).batch;
  const last = lastAttempt(record).batch;
  // Equal records that were first sent in one batch are not retries of each other.
  if (stored !== firstAttempt(record).batch && stored.sentUs >= last.endedUs) {
    const isNextInSameRun = next !== undefined && firstAttempt(next).batch.restartCount === last.restartCount;
    return isNextInSameRun ? 'storedLater' : 'storedAfterRestart';
  }
  const mayHaveWaitedInSocket = last.error === null || last.error === 'NOT_LEADER_OR_FOLLOWER';
  return mayHaveWaitedInSocket && stored.connection !== last.connection ? 'storedOnOtherConnection' : 'none';
}
