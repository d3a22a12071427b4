import type { InstantUs } from '../../engine/kernel/units.ts';

/** The time of a step, or why it cannot happen. Without a `rejection`, its event does not come. */
export type StepOutcome =
  | { readonly ok: true; readonly atUs: InstantUs }
  | { readonly ok: false; readonly rejection: string | null };

export function timeOf(outcome: StepOutcome | undefined): InstantUs | null {
  return outcome?.ok === true ? outcome.atUs : null;
}
