import { required } from '../../engine/kernel/assert.ts';
import { mergeAnomalies, type Anomaly, type AnomalyKind } from './anomaly.ts';
import { recordStates, type DeliveryHistory, type RecordState } from './record-state.ts';
import { isAcknowledgedThenTruncated, isStored } from './sent-batch.ts';
import { firstAttempt, lastAttempt, type Attempt, type SentRecord } from './sent-records.ts';

type DeliveryOutcome = Exclude<AnomalyKind, 'resent' | 'repeated' | 'resentKey'> | 'delivered';

/**
 * The decision table for a record outside a transaction. The first row that matches decides, and a column that a row
 * omits can have any value. `record-state.ts` defines the columns. In the examples, A and B are different records, and
 * A' is another record with the contents of A. `delivery-anomalies.test.ts` plays each example.
 */
const DECISION_TABLE: readonly (readonly [when: Partial<RecordState>, outcome: DeliveryOutcome])[] = [
  // A leader that is cut off acknowledges A with acks=1 and dies. Its successor lacks A.
  [{ response: 'acknowledgedThenLost' }, 'lost'],

  // A is stored, but the response is lost. The producer has no idempotence, and its retry is stored too.
  [{ storage: 'repeatedly' }, 'duplicated'],

  // A is rejected, B is stored, and then the retry of A is stored. The log reads B, A.
  [{ storage: 'outOfOrder' }, 'reordered'],

  // A is rejected, and its retry is stored and acknowledged.
  [{ response: 'acknowledged' }, 'delivered'],

  // A is sent with acks=0. The producer cannot retry, so only the log counts.
  [{ response: 'notRequested', storage: 'never' }, 'neverStored'],
  [{ response: 'notRequested', storage: 'once' }, 'delivered'],

  // A is rejected with MESSAGE_TOO_LARGE. No fault caused that, and no retry could help.
  [{ response: 'rejectedAsInvalid', storage: 'never' }, 'invalid'],

  // A' is acknowledged, A fails, and another A' is acknowledged. The application evidently repeats these contents, so
  // the last one may be a retry or a new record. A may therefore be missing or, if it was stored, duplicated.
  [{ equalRecord: 'storedLater', producer: 'gaveUp' }, 'ambiguous'],

  // A is stored, but the response is lost, and the producer does not retry.
  [{ storage: 'once' }, 'delivered'],

  // The remaining records were neither acknowledged nor stored.

  // A is rejected, and the command is killed. After the restart it sends A', which is stored.
  [{ equalRecord: 'storedAfterRestart' }, 'delivered'],

  // As for `ambiguous`, but the command is killed before anything later is acknowledged, so nothing was given up.
  [{ equalRecord: 'storedLater', producer: 'mayStillRetry' }, 'delivered'],

  // A waits in the socket of a paused broker, while its retry is stored by the new leader. The broker resumes and
  // rejects A, so the original arrives after its retry and looks like a record of its own.
  [{ equalRecord: 'storedOnOtherConnection' }, 'delivered'],

  // A is rejected, and the producer goes on with B or exits.
  [{ equalRecord: 'none', producer: 'gaveUp' }, 'neverStored'],

  // A is rejected, and the command is killed before it can retry.
  [{ equalRecord: 'none', producer: 'mayStillRetry' }, 'interrupted'],
];

/** Compares what producers sent outside transactions with the logs. Losses with acks=all are left to the invariants. */
export function findDeliveryAnomalies(history: DeliveryHistory): Anomaly[] {
  return mergeAnomalies(
    recordStates(history).flatMap(({ record, state }): Anomaly[] => {
      const outcome = decideOutcome(state);
      return outcome === 'delivered'
        ? []
        : [{ kind: outcome, batch: attemptToReport(record, outcome).batch, count: 1 }];
    }),
  );
}

function decideOutcome(state: RecordState): DeliveryOutcome {
  const columns = Object.keys(state) as (keyof RecordState)[];
  const row = DECISION_TABLE.find(([when]) =>
    columns.every((column) => when[column] === undefined || when[column] === state[column]),
  );
  const [, outcome] = required(row, 'a row of the decision table for every state');
  return outcome;
}

/** Returns the attempt at which a record went wrong. The report looks for the fault that hit this attempt. */
function attemptToReport(record: SentRecord, outcome: Exclude<DeliveryOutcome, 'delivered'>): Attempt {
  switch (outcome) {
    case 'lost':
      return required(
        record.find(({ batch }) => isAcknowledgedThenTruncated(batch)),
        'a lost record to have a truncated attempt',
      );
    case 'duplicated':
      return required(
        record.find(({ batch }) => isStored(batch)),
        'a duplicated record to have a stored attempt',
      );
    case 'reordered':
      return firstAttempt(record);
    case 'neverStored':
    case 'interrupted':
    case 'ambiguous':
    case 'invalid':
      return lastAttempt(record);
  }
}
