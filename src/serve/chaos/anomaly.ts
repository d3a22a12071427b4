import type { InstantUs } from '../../engine/kernel/units.ts';
import { required } from '../../engine/kernel/assert.ts';
import { groupBy } from './lists.ts';
import type { SentBatch } from './sent-batch.ts';

/** The anomalies that make a run fail. */
export const FAILURE_KINDS = ['lost', 'neverStored', 'duplicated', 'resent', 'reordered'] as const;

export type FailureKind = (typeof FAILURE_KINDS)[number];

/** What was wrong or doubtful about a record. `delivery-anomalies.ts` and `repeated-records.ts` define each kind. */
export type AnomalyKind = FailureKind | 'interrupted' | 'ambiguous' | 'invalid' | 'repeated' | 'resentKey';

/** An anomaly of some records of one batch. */
export interface Anomaly {
  readonly kind: AnomalyKind;
  /** The attempt that shows the anomaly, or whose failure led to it. */
  readonly batch: SentBatch;
  readonly count: number;
  /** For a `resent` record, the time from its creation to that of its repeat. */
  readonly wait?: { readonly fromUs: InstantUs; readonly untilUs: InstantUs };
}

/** Merges the anomalies that have the same kind and batch, and returns them in the order of their batches. */
export function mergeAnomalies(anomalies: readonly Anomaly[]): Anomaly[] {
  return groupBy(anomalies, ({ batch }) => batch.index)
    .flatMap((ofBatch) => groupBy(ofBatch, ({ kind }) => kind))
    .map((equal) => ({
      ...required(equal[0], 'a group with an anomaly'),
      count: equal.reduce((sum, { count }) => sum + count, 0),
    }))
    .sort((a, b) => a.batch.index - b.batch.index);
}
