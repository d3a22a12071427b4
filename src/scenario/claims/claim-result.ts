import type { Bilingual } from './bilingual.ts';

/** The result of evaluating a claim. */
export interface ClaimResult {
  readonly holds: boolean;
  /** A short description of the actual state, shown when the claim fails. */
  readonly found: Bilingual;
}
