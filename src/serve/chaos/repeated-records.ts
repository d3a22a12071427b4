import { required } from '../../engine/kernel/assert.ts';
import type { InstantUs } from '../../engine/kernel/units.ts';
import { mergeAnomalies, type Anomaly } from './anomaly.ts';
import { groupBy } from './lists.ts';
import {
  collectSeries,
  indexRetriedRecords,
  isDelayed,
  MIN_DELAY_US,
  type Series,
  type Send,
  type TopicSeries,
} from './send-series.ts';
import { isStored, type SentBatch } from './sent-batch.ts';
import type { SentRecord } from './sent-records.ts';

export interface RepeatHistory {
  readonly batches: readonly SentBatch[];
  /** The result of `groupSuspectRecords` for the batches. */
  readonly groups: readonly (readonly SentRecord[])[];
  /** The times at which a consumer received an assignment, after which it may process records again. */
  readonly assignmentTimesUs: readonly InstantUs[];
}

/** The delays are taken for the cause if delayed sends are repeated this many times as often as prompt ones. */
const MIN_RATE_RATIO = 10;
/** A single repeat can coincide with a fault by chance. */
const MIN_RESENT_COUNT = 2;

/**
 * Finds the records that an application sent, and a log stored, with the key and value of an earlier one. The broker
 * cannot recognize them, because they have sequence numbers of their own. They are `resent`, which is a failure, if
 * both of these hold, and otherwise only `repeated`, which may be intended:
 *
 * 1. Each repeat in the series was created while its producer was still waiting for the send before it.
 * 2. The topic's records are repeated far more rarely, or never, when their results come promptly.
 *
 * | The application                                | 1     | 2     | Result                            |
 * | ---------------------------------------------- | ----- | ----- | --------------------------------- |
 * | sends an order again after waiting a second    | holds | holds | resent                            |
 * | sends the same heartbeat five times a second   | fails |       | repeated                          |
 * | does both with one producer                    |       | holds | orders resent, heartbeat repeated |
 * | sends every order twice, half a second apart   | holds | fails | repeated                          |
 * | sends an order again after a restart           | fails |       | repeated                          |
 *
 * A send time or an attempt number in the value makes a repeat differ from its original. The same two conditions are
 * therefore applied to records with equal keys. Those that meet them are `resentKey`, which may be intended too.
 */
export function findRepeatedRecords({ batches, groups, assignmentTimesUs }: RepeatHistory): Anomaly[] {
  const retried = indexRetriedRecords(groups);
  const anomalies = groupBy(batches.filter(isStored), ({ topic }) => topic).flatMap((stored) => {
    const equalRecords = collectSeries(stored, retried, 'keyValues');
    const resent = resentSeries(equalRecords, assignmentTimesUs);
    const resentKeys = [...resentSeries(collectSeries(stored, retried, 'keys'), assignmentTimesUs)];
    return [
      ...equalRecords.allSeries.flatMap((series) =>
        resent.has(series) ? [resentAnomaly('resent', series)] : repeatedAnomalies(series),
      ),
      ...resentKeys.filter(hasSeveralValues).map((series) => resentAnomaly('resentKey', series)),
    ];
  });
  return mergeAnomalies(anomalies);
}

/** Returns the series for which both conditions of `findRepeatedRecords` hold. */
function resentSeries(
  { allSeries, delayed, prompt }: TopicSeries,
  assignmentTimesUs: readonly InstantUs[],
): ReadonlySet<Series> {
  const afterWaiting = allSeries.filter((series) => followsWaiting(series, assignmentTimesUs));
  const isCausedByDelays = areDelaysTheCause({
    delayed,
    prompt,
    repeatedAfterWaiting: afterWaiting.length,
    repeatedThoughPrompt: allSeries.filter((series) => !isDelayed(originalOf(series))).length,
  });
  return new Set(isCausedByDelays ? afterWaiting : []);
}

function hasSeveralValues(series: Series): boolean {
  return series.some(({ keyValue }) => keyValue !== originalOf(series).keyValue);
}

function originalOf(series: Series): Send {
  return required(series[0], 'a series with a send');
}

/** Returns whether the first condition of `findRepeatedRecords` holds. */
function followsWaiting(series: Series, assignmentTimesUs: readonly InstantUs[]): boolean {
  return series.every((repeat, i) => {
    const earlier = series[i - 1];
    if (earlier === undefined) return true;
    const hasTimedOut = repeat.createdUs >= earlier.createdUs + MIN_DELAY_US && repeat.createdUs < earlier.confirmedUs;
    const wasNeverConfirmed = earlier.confirmedUs === Infinity && repeat.batch !== earlier.batch;
    // A consumer that writes what it reads repeats its records after a rebalance, as at-least-once delivery permits.
    const mayBeRedelivery = assignmentTimesUs.some((atUs) => atUs >= earlier.createdUs && atUs <= repeat.batch.sentUs);
    return (hasTimedOut || wasNeverConfirmed) && isSameProducer(earlier.batch, repeat.batch) && !mayBeRedelivery;
  });
}

/** The epoch does not count, because a transactional producer that reconnects keeps only its producer id. */
function isSameProducer(a: SentBatch, b: SentBatch): boolean {
  return a.restartCount === b.restartCount && a.clientId === b.clientId && a.producer?.id === b.producer?.id;
}

/**
 * Returns whether the second condition of `findRepeatedRecords` holds. For example, 150 of 400 delayed sends were
 * repeated, and none of 300 prompt ones. The rates are 150 / 400 and 1 / 301, so the first is 113 times as high.
 */
function areDelaysTheCause(
  counts: Readonly<Record<'delayed' | 'prompt' | 'repeatedAfterWaiting' | 'repeatedThoughPrompt', number>>,
): boolean {
  const { delayed, prompt, repeatedAfterWaiting, repeatedThoughPrompt } = counts;
  // One imaginary repeat keeps a handful of prompt sends from proving that the application never repeats a record.
  const promptRate = (repeatedThoughPrompt + 1) / (prompt + 1);
  return repeatedAfterWaiting >= Math.max(MIN_RESENT_COUNT, MIN_RATE_RATIO * promptRate * delayed);
}

function resentAnomaly(kind: 'resent' | 'resentKey', series: Series): Anomaly {
  const { batch, createdUs } = originalOf(series);
  const repeat = required(series[1], 'a series with a repeat');
  return { kind, batch, count: 1, wait: { fromUs: createdUs, untilUs: repeat.createdUs } };
}

function repeatedAnomalies(series: Series): Anomaly[] {
  return series.slice(1).map(({ batch }) => ({ kind: 'repeated', batch, count: 1 }));
}
