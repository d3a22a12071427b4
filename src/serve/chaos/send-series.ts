import { required } from '../../engine/kernel/assert.ts';
import type { InstantUs } from '../../engine/kernel/units.ts';
import { listIn } from './lists.ts';
import { isAcknowledged, isStored, type SentBatch } from './sent-batch.ts';
import { firstAttempt, type SentRecord } from './sent-records.ts';

/** A stored record, with the time for which the application had to wait for its result. */
export interface Send {
  /** The batch of the first attempt. */
  readonly batch: SentBatch;
  readonly keyValue: number;
  readonly createdUs: InstantUs;
  /** Infinity if the producer never learnt that the record was stored, or that its transaction was committed. */
  readonly confirmedUs: InstantUs;
}

/** Sends with one identity, in the order of their arrival. There are at least two. */
export type Series = readonly Send[];

/** A topic's series, and how many of all its sends were delayed and prompt. */
export interface TopicSeries {
  readonly allSeries: readonly Series[];
  readonly delayed: number;
  readonly prompt: number;
}

/** The hashes by which two sends count as the same record. */
export type Identity = 'keyValues' | 'keys';

/** The records that had several attempts, by the batch and the position of each attempt. */
type RetriedRecords = ReadonlyMap<SentBatch, readonly (SentRecord | undefined)[]>;

/** A send is delayed if its result takes this long. No application's timeout is assumed to be shorter. */
export const MIN_DELAY_US = 100_000;

export function isDelayed({ createdUs, confirmedUs }: Send): boolean {
  return confirmedUs - createdUs >= MIN_DELAY_US;
}

export function indexRetriedRecords(groups: readonly (readonly SentRecord[])[]): RetriedRecords {
  const retried = new Map<SentBatch, (SentRecord | undefined)[]>();
  for (const record of groups.flatMap((equal) => equal.filter(({ length }) => length > 1)))
    for (const { batch, position } of record) listIn(retried, batch)[position] = record;
  return retried;
}

/** Returns the series in one topic's stored batches. */
export function collectSeries(stored: readonly SentBatch[], retried: RetriedRecords, identity: Identity): TopicSeries {
  const sendsByHash = new Map([...repeatedHashes(stored, identity)].map((hash) => [hash, [] as Send[]]));
  const creationTimes = new Map<SentBatch, readonly InstantUs[]>();

  function sendOf(record: SentRecord): Send {
    const { batch, position } = firstAttempt(record);
    const timesUs = creationTimes.get(batch) ?? creationTimesUs(batch);
    creationTimes.set(batch, timesUs);
    return {
      batch,
      keyValue: required(batch.keyValues[position], 'a hash for each record'),
      createdUs: required(timesUs[position], 'a creation time for each record'),
      confirmedUs: record.reduce(
        (earliestUs, attempt) => Math.min(earliestUs, confirmationUs(attempt.batch)),
        Infinity,
      ),
    };
  }

  const counts = { delayed: 0, prompt: 0 };
  for (const batch of stored)
    for (const [position, hash] of batch[identity].entries()) {
      const record = retried.get(batch)?.[position] ?? [{ batch, position }];
      // A record that its retries have stored several times is still one send.
      if (record.find((attempt) => isStored(attempt.batch))?.batch !== batch) continue;
      const send = sendOf(record);
      counts[isDelayed(send) ? 'delayed' : 'prompt'] += 1;
      sendsByHash.get(hash)?.push(send);
    }
  const allSeries = [...sendsByHash.values()].filter((sends) => sends.length > 1);
  for (const sends of allSeries) sends.sort((a, b) => a.batch.index - b.batch.index);
  return { allSeries, ...counts };
}

/** Returns the hashes that occur more than once. A sorted array needs a fraction of the memory of a map of all hashes. */
function repeatedHashes(batches: readonly SentBatch[], identity: Identity): Set<number> {
  const sorted = Float64Array.from(batches.flatMap((batch) => batch[identity])).sort();
  return new Set(sorted.filter((hash, i) => hash === sorted[i + 1]));
}

/**
 * Returns when each record of a batch was passed to the client library. During a fault, that can be long before the
 * batch arrives, so only the timestamps show it. A record is no older than the one before it, even if it has kept the
 * timestamp of its original. A timestamp from outside the run is an event time, and the arrival takes its place.
 */
function creationTimesUs({ timestamps, dateOffsetUs, sentUs, endedUs }: SentBatch): InstantUs[] {
  let latestUs = 0;
  return timestamps.map((timestamp) => {
    const stampedUs = timestamp * 1000 + dateOffsetUs;
    latestUs = Math.max(latestUs, stampedUs >= 0 && stampedUs <= endedUs ? stampedUs : sentUs);
    return latestUs;
  });
}

/** Returns when a producer stopped waiting for a batch that succeeded, or Infinity. With acks=0, it never waits. */
function confirmationUs(batch: SentBatch): InstantUs {
  if (batch.acks === 0) return -Infinity;
  return isAcknowledged(batch) && batch.transaction?.isConfirmed !== false ? batch.endedUs : Infinity;
}
