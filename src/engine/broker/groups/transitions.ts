import type { TransitionTable } from '../../kernel/transition-table.ts';

export type GroupState = 'Empty' | 'PreparingRebalance' | 'CompletingRebalance' | 'Stable' | 'Dead';

/**
 * The group state transitions, the inverse of GroupState's valid previous states. `PreparingRebalance` waits for joins
 * and `CompletingRebalance` for the leader's assignment. A `Dead` group is removed immediately.
 */
export const GROUP_TRANSITIONS: TransitionTable<GroupState> = {
  initial: 'Empty',
  states: {
    Empty: { on: { PREPARING_REBALANCE: 'PreparingRebalance', DEAD: 'Dead' } },
    PreparingRebalance: { on: { COMPLETING_REBALANCE: 'CompletingRebalance', EMPTY: 'Empty', DEAD: 'Dead' } },
    CompletingRebalance: { on: { STABLE: 'Stable', PREPARING_REBALANCE: 'PreparingRebalance', DEAD: 'Dead' } },
    Stable: { on: { PREPARING_REBALANCE: 'PreparingRebalance', DEAD: 'Dead' } },
    Dead: { on: { DEAD: 'Dead' } },
  },
};
