import type { TransitionTable } from '../../kernel/transition-table.ts';

/** The coordinator's state for a transactional id (TransactionState). */
export type TransactionState =
  | 'Empty'
  | 'Ongoing'
  | 'PrepareCommit'
  | 'PrepareAbort'
  | 'CompleteCommit'
  | 'CompleteAbort'
  | 'Dead'
  | 'PrepareEpochFence';

/**
 * The transaction state transitions, the inverse of TransactionState's valid previous states. Events are named after
 * their target.
 */
export const TRANSACTION_TRANSITIONS: TransitionTable<TransactionState> = {
  initial: 'Empty',
  states: {
    Empty: { on: { EMPTY: 'Empty', ONGOING: 'Ongoing', DEAD: 'Dead' } },
    Ongoing: {
      on: {
        ONGOING: 'Ongoing',
        PREPARE_COMMIT: 'PrepareCommit',
        PREPARE_ABORT: 'PrepareAbort',
        PREPARE_EPOCH_FENCE: 'PrepareEpochFence',
      },
    },
    PrepareCommit: { on: { COMPLETE_COMMIT: 'CompleteCommit' } },
    PrepareAbort: { on: { COMPLETE_ABORT: 'CompleteAbort' } },
    CompleteCommit: { on: { EMPTY: 'Empty', ONGOING: 'Ongoing', DEAD: 'Dead' } },
    CompleteAbort: { on: { EMPTY: 'Empty', ONGOING: 'Ongoing', DEAD: 'Dead' } },
    Dead: { on: {} },
    PrepareEpochFence: { on: { PREPARE_ABORT: 'PrepareAbort' } },
  },
};

const ENDED = { on: { ...TRANSACTION_TRANSITIONS.states.Empty.on, PREPARE_ABORT: 'PrepareAbort' } } as const;

/** With transactions version 2, a producer may abort without knowing whether its transaction has begun (KIP-890). */
export const TRANSACTION_V2_TRANSITIONS: TransitionTable<TransactionState> = {
  initial: 'Empty',
  states: { ...TRANSACTION_TRANSITIONS.states, Empty: ENDED, CompleteCommit: ENDED, CompleteAbort: ENDED },
};

/** The states, indexed by the id stored in records. */
export const STATE_IDS: readonly TransactionState[] = [
  'Empty',
  'Ongoing',
  'PrepareCommit',
  'PrepareAbort',
  'CompleteCommit',
  'CompleteAbort',
  'Dead',
  'PrepareEpochFence',
];

const EVENTS = {
  Empty: 'EMPTY',
  Ongoing: 'ONGOING',
  PrepareCommit: 'PREPARE_COMMIT',
  PrepareAbort: 'PREPARE_ABORT',
  CompleteCommit: 'COMPLETE_COMMIT',
  CompleteAbort: 'COMPLETE_ABORT',
  Dead: 'DEAD',
  PrepareEpochFence: 'PREPARE_EPOCH_FENCE',
} as const satisfies Record<TransactionState, string>;

export function eventTo(target: TransactionState): string {
  return EVENTS[target];
}
