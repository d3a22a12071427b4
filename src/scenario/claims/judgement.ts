import type { Both } from './both.ts';

/** The result of evaluating a claim. */
export interface Judgement {
  readonly holds: boolean;
  /** A short description of the actual state, shown when the claim fails. */
  readonly found: Both;
}
