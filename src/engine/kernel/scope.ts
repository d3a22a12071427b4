import type { StepContext } from './machine-contract.ts';

/**
 * The context and effect list that the functions of one step share. They take `(state, ..., scope)` and return the next
 * state. Effects run in list order.
 */
export interface Scope<Effect> {
  readonly context: StepContext;
  readonly effects: Effect[];
}
