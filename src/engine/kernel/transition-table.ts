import { assert } from './assert.ts';

/**
 * A state machine's transition table as plain data, which the UI also draws as a statechart. Events are named after
 * their target state.
 */
export interface TransitionTable<State extends string> {
  readonly initial: State;
  readonly states: Readonly<Record<State, { readonly on: Readonly<Partial<Record<string, State>>> }>>;
}

/** Returns the state after `event`, and asserts that the transition is legal. */
export function applyTransition<State extends string>(
  table: TransitionTable<State>,
  state: State,
  event: string,
): State {
  const next = table.states[state].on[event];
  assert(next !== undefined, `${event} to be legal in ${state}`);
  return next;
}

/** Returns whether `event` is legal in `state`. */
export function canTransition<State extends string>(
  table: TransitionTable<State>,
  state: State,
  event: string,
): boolean {
  return table.states[state].on[event] !== undefined;
}
