import type { Chart } from '../../kernel/chart.ts';

export type GroupState = 'Empty' | 'PreparingRebalance' | 'CompletingRebalance' | 'Stable' | 'Dead';

/**
 * GroupState's valid previous states, the other way round. A group begins empty; `PreparingRebalance` waits for joins, `CompletingRebalance` for the leader's
 * assignment. `Dead` ones are forgotten at once.
 */
export const GROUP_CHART: Chart<GroupState> = {
  initial: 'Empty',
  states: {
    Empty: { on: { PREPARING_REBALANCE: 'PreparingRebalance', DEAD: 'Dead' } },
    PreparingRebalance: { on: { COMPLETING_REBALANCE: 'CompletingRebalance', EMPTY: 'Empty', DEAD: 'Dead' } },
    CompletingRebalance: { on: { STABLE: 'Stable', PREPARING_REBALANCE: 'PreparingRebalance', DEAD: 'Dead' } },
    Stable: { on: { PREPARING_REBALANCE: 'PreparingRebalance', DEAD: 'Dead' } },
    Dead: { on: { DEAD: 'Dead' } },
  },
};
