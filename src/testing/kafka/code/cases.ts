import type { Program, StatementName } from '../../../engine/client/application/statements.ts';
import type { ApiName } from '../../../engine/protocol/generated/apis.ts';
import { CONSUMER, pollLoop } from '../../../lessons/course/code/exercise.ts';

/** Selects the first case of the check that has this kind of fault, before this statement or for this API. */
export type FaultChoice =
  | { readonly kind: 'crash' | 'pause' | 'leaderFailure'; readonly before: StatementName }
  | { readonly kind: 'lostResponse'; readonly api: ApiName };

export interface ExtraCase {
  readonly id: string;
  readonly code: 'starting code' | 'solution' | { readonly name: string; readonly program: Program };
  readonly fault: FaultChoice;
}

/** Replaces the failure that the check shows for a starting code, where a race decides that one, with another failure. */
export const OTHER_FAILURES: Readonly<Record<string, FaultChoice>> = {
  'code-ignored-error': { kind: 'leaderFailure', before: 'send' },
};

const CHECK_THEN_INSERT = {
  name: 'check, then insert',
  program: [...CONSUMER, ...pollLoop({ perOrder: ['skipIfBilled', 'insertBill'], after: ['commitSync'] })],
};

/** The cases besides the failure of each starting code and its counterpart for the solution. */
export const EXTRA_CASES: readonly ExtraCase[] = [
  { id: 'code-exit-early', code: 'solution', fault: { kind: 'lostResponse', api: 'Produce' } },
  { id: 'code-reordering', code: 'starting code', fault: { kind: 'lostResponse', api: 'Produce' } },
  { id: 'code-reordering', code: 'solution', fault: { kind: 'lostResponse', api: 'Produce' } },
  { id: 'code-commit-first', code: 'solution', fault: { kind: 'crash', before: 'commitSync' } },
  { id: 'code-commit-first', code: 'solution', fault: { kind: 'lostResponse', api: 'OffsetCommit' } },
  { id: 'code-bill-once', code: 'solution', fault: { kind: 'pause', before: 'insertBillIfAbsent' } },
  { id: 'code-bill-once', code: CHECK_THEN_INSERT, fault: { kind: 'pause', before: 'insertBill' } },
  { id: 'code-dead-letter', code: 'solution', fault: { kind: 'crash', before: 'commitSync' } },
  { id: 'code-read-process-write', code: 'starting code', fault: { kind: 'pause', before: 'commitSync' } },
  { id: 'code-read-process-write', code: 'solution', fault: { kind: 'pause', before: 'sendOffsets' } },
  { id: 'code-read-process-write', code: 'solution', fault: { kind: 'lostResponse', api: 'EndTxn' } },
  { id: 'code-read-process-write', code: 'solution', fault: { kind: 'leaderFailure', before: 'send' } },
  { id: 'code-outbox', code: 'solution', fault: { kind: 'crash', before: 'dbCommit' } },
  { id: 'code-outbox', code: 'solution', fault: { kind: 'crash', before: 'deleteOutbox' } },
];

/** What a race decides in a case, so that it is not compared. The README explains each entry. */
export const RACES: Readonly<Record<string, 'rows' | 'exceptions'>> = {
  'code-reordering, starting code, leaderFailure': 'rows',
  'code-reordering, starting code, lostResponse': 'rows',
  'code-thread-pool, starting code, crash': 'rows',
  'code-thread-pool, solution, crash': 'rows',
  'code-read-process-write, solution, pause': 'exceptions',
};

/** The cases in which the application must outrun a timer. They run before the others, which would slow them down. */
export const TIMED_CASES: readonly string[] = [
  'code-exit-early, starting code, none',
  'code-thread-pool, starting code, crash',
];
